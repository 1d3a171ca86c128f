package dev.shardwright.e2e.endurance;

import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a status must say about a fault that does not end by itself.
 *
 * @param unnoticed for how long Elasticsearch itself may not know of the fault
 */
record Diagnosis(Installation shop, String fault, Duration unnoticed, Pattern expected) {

    private static final Duration PROMISED = Duration.ofMinutes(2);

    /** A late diagnosis is a finding too, but the round can then go on. */
    private static final Duration PATIENCE = Duration.ofMinutes(6);

    /** Looks in the findings of a Stalled cluster, each as "reason subject: message". */
    Optional<MatchResult> awaitInCluster(BooleanSupplier hasEnded) {
        return await(
                () -> Stream.of(shop.observer().cluster())
                        .filter(cluster -> Api.is(cluster, "Stalled"))
                        .flatMap(cluster -> cluster.at("/status/findings").valueStream())
                        .map(finding -> "%s %s: %s"
                                .formatted(
                                        finding.path("reason").asText(),
                                        finding.path("subject").asText(),
                                        finding.path("message").asText())),
                hasEnded);
    }

    /** Empty if something else has ended the fault before, such as a rolling restart. */
    Optional<MatchResult> await(Supplier<Stream<String>> messages, BooleanSupplier hasEnded) {
        Instant began = Instant.now();
        AtomicReference<Optional<MatchResult>> found = new AtomicReference<>(Optional.empty());
        Waiting.until(
                "a status that names " + fault,
                PATIENCE,
                () -> "Stalled is " + Api.condition(shop.observer().cluster(), "Stalled"),
                () -> {
                    found.set(messages.get()
                            .flatMap(message -> expected.matcher(message).results())
                            .findFirst());
                    return found.get().isPresent() || hasEnded.getAsBoolean();
                });
        Duration time = Duration.between(began, Instant.now());
        if (time.compareTo(PROMISED.plus(unnoticed)) > 0) {
            shop.history().finding("for " + time.toSeconds() + " s, no status named " + fault);
        }
        if (found.get().isPresent()) {
            shop.history().longest("time until a status named " + fault, time);
        }
        return found.get();
    }
}
