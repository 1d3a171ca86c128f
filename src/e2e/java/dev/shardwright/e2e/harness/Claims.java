package dev.shardwright.e2e.harness;

import dev.shardwright.witness.Witness;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * Gives each resource to the {@link Witness} after a test has waited for its green status. The waits of the harness do
 * this themselves. The benchmark does not run as a test, so it has no witness.
 */
public final class Claims {
    private static final ThreadLocal<Claims> OF_TEST = new InheritableThreadLocal<>();

    private final Witness witness;
    private final boolean measures;
    private final Set<Claimant> postponed = new CopyOnWriteArraySet<>();

    private record Claimant(String kind, String namespace, String name) {}

    private Claims(Witness witness, boolean measures) {
        this.witness = witness;
        this.measures = measures;
    }

    /** If the test counts requests or compares times, the checks wait for {@link #checkPostponed}. */
    static void begin(Witness witness, boolean measures) {
        OF_TEST.set(new Claims(witness, measures));
    }

    /** Fails the test if the status of this resource claims something that its user does not get. */
    public static void check(TestNamespace namespace, Class<?> kind, String name) {
        Claims claims = OF_TEST.get();
        if (claims == null) {
            return;
        }
        if (claims.measures) {
            claims.postponed.add(new Claimant(kind.getSimpleName(), namespace.name(), name));
        } else {
            claims.witness.check(kind.getSimpleName(), namespace.name(), name);
        }
    }

    /** Runs at the end of each test. A test that deletes its resources earlier calls it after its measurement. */
    public static void checkPostponed() {
        Claims claims = OF_TEST.get();
        claims.postponed.forEach(one -> claims.witness.check(one.kind(), one.namespace(), one.name()));
        claims.postponed.clear();
    }
}
