package dev.shardwright.witness;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/**
 * Checks what the status of a resource claims, as its user would. It shares no code with the operator, so that the two
 * cannot have the same mistake.
 */
public final class Witness {
    /** The documentation gives nodes two minutes to load a changed password or certificate. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final Duration POLL = Duration.ofSeconds(1);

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
                String result = verdict(claim, kubernetes, resource, read, PATIENCE);
                log.accept("  witness: %s %s, %s: %s".formatted(kind, name, claim.inWords(), result));
            }
        }
    }

    /** An objection counts only if the resource makes the claim before and after it, for the same spec. */
    static String verdict(
            Claim claim,
            Kubernetes kubernetes,
            PlainObject resource,
            Supplier<Optional<PlainObject>> read,
            Duration patience) {
        Instant began = Instant.now();
        AtomicReference<PlainObject> latest = new AtomicReference<>(resource);
        AtomicReference<String> earlier = new AtomicReference<>("");
        Optional<String> verdict = Awaitility.await()
                .forever()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .until(
                        () -> {
                            Objection objection;
                            try {
                                claim.check().accept(kubernetes, latest.get());
                                long millis =
                                        Duration.between(began, Instant.now()).toMillis();
                                return Optional.of("true (" + millis + " ms" + earlier.get() + ")");
                            } catch (OutOfReach e) {
                                return Optional.of("not checked: " + e.getMessage());
                            } catch (RuntimeException e) {
                                objection = e instanceof Objection known ? known : Objection.forNow(e.toString());
                            }
                            latest.set(read.get()
                                    .filter(now -> now.hasSpecOf(resource) && claim.isMadeBy(now))
                                    .orElse(null));
                            if (latest.get() == null) {
                                return Optional.of("no longer claimed (" + objection.getMessage() + ")");
                            }
                            if (objection.isLasting() || !Instant.now().isBefore(began.plus(patience))) {
                                throw new AssertionError("%s %s says %s, but %s"
                                        .formatted(
                                                claim.kind(),
                                                resource.name(),
                                                claim.inWords(),
                                                objection.getMessage()));
                            }
                            earlier.set("; before that, " + objection.getMessage());
                            return Optional.<String>empty();
                        },
                        Optional::isPresent);
        return verdict.orElseThrow();
    }
}
