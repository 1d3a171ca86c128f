package dev.shardwright.witness;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Checks what the status of a resource claims, as its user would. It shares no code with the operator, so that the two
 * cannot have the same mistake.
 */
public final class Witness {
    /** The documentation gives nodes two minutes to load a changed password or certificate. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Kubernetes kubernetes;
    private final Consumer<String> log;

    public Witness(KubernetesClient client, Consumer<String> log) {
        this.kubernetes = new Kubernetes(client);
        this.log = log;
    }

    /** Throws an AssertionError if the resource makes a claim that is not true. */
    public void check(String kind, String namespace, String name) {
        Supplier<Optional<PlainObject>> read = () -> kubernetes.find(kind, namespace, name);
        PlainObject resource = read.get().orElse(null);
        if (resource == null) {
            return;
        }
        for (Claim claim : Claim.ALL) {
            if (claim.isMadeBy(resource)) {
                String result = new RepeatedCheck(claim, kubernetes, resource, read, PATIENCE).result();
                log.accept("  witness: %s %s, %s: %s".formatted(kind, name, claim.inWords(), result));
            }
        }
    }
}
