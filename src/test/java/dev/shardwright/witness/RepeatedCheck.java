package dev.shardwright.witness;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/** Checks one claim until it is true, has ended, or has been false for too long. */
final class RepeatedCheck {
    private static final Duration POLL = Duration.ofSeconds(1);

    private final Claim claim;
    private final Kubernetes kubernetes;
    private final Supplier<Optional<PlainObject>> read;
    private final Duration patience;
    private final Instant began = Instant.now();
    private PlainObject resource;
    private String earlierObjection = "";

    RepeatedCheck(
            Claim claim,
            Kubernetes kubernetes,
            PlainObject resource,
            Supplier<Optional<PlainObject>> read,
            Duration patience) {
        this.claim = claim;
        this.kubernetes = kubernetes;
        this.resource = resource;
        this.read = read;
        this.patience = patience;
    }

    /** A line for the log. Throws an AssertionError if the claim is false. */
    String result() {
        return Awaitility.await()
                .forever()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .until(this::attempt, Optional::isPresent)
                .orElseThrow();
    }

    /** Checks once; the result is empty if another attempt must follow. */
    private Optional<String> attempt() {
        try {
            claim.check().accept(kubernetes, resource);
            return Optional.of("true (" + elapsed().toMillis() + " ms" + earlierObjection + ")");
        } catch (OutOfReach e) {
            return Optional.of("not checked: " + e.getMessage());
        } catch (Objection e) {
            return judge(e);
        } catch (RuntimeException e) {
            return judge(Objection.forNow(e.toString()));
        }
    }

    /** An objection counts only if the resource makes the claim before and after it, for the same spec. */
    private Optional<String> judge(Objection objection) {
        Optional<PlainObject> now = read.get().filter(later -> later.hasSpecOf(resource) && claim.isMadeBy(later));
        if (now.isEmpty()) {
            return Optional.of("no longer claimed (" + objection.getMessage() + ")");
        }
        if (objection.isLasting() || elapsed().compareTo(patience) >= 0) {
            throw new AssertionError("%s %s says %s, but %s"
                    .formatted(claim.kind(), resource.name(), claim.inWords(), objection.getMessage()));
        }
        resource = now.get();
        earlierObjection = "; before that, " + objection.getMessage();
        return Optional.empty();
    }

    private Duration elapsed() {
        return Duration.between(began, Instant.now());
    }
}
