package dev.shardwright.snapshot.datadrop;

import dev.shardwright.api.Remedy;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortText;
import java.util.Optional;

/**
 * A snapshot has less than half of the data of earlier ones.
 *
 * @param fullest the one of them with most data
 * @param before the last one of them
 * @param command restores the data; empty if the plugin has none for this cluster
 */
public record Drop(
        MeasuredSnapshot fullest, MeasuredSnapshot before, MeasuredSnapshot after, Optional<Remedy> command) {
    Drop(MeasuredSnapshot fullest, MeasuredSnapshot before, MeasuredSnapshot after) {
        this(fullest, before, after, Optional.empty());
    }

    public Drop with(Optional<Remedy> restore) {
        return new Drop(fullest, before, after, restore);
    }

    /** Describes the drop. The event and the recovery point both use this text. */
    public Message describe() {
        Message drop = Message.of(
                "The earlier snapshot " + name(fullest) + " has " + Amounts.describe(fullest.data(), after.data())
                        + ", and " + name(after) + " has " + Amounts.describe(after.data(), fullest.data())
                        + (before.name().equals(fullest.name())
                                ? ""
                                : ". The last one with more than twice as much is " + name(before) + ", with "
                                        + Amounts.describe(before.data(), after.data())));
        return command.map(drop::withRemedy).orElseGet(() -> drop.withAdvice(fields()));
    }

    private String fields() {
        return "If data was deleted by mistake, create a Restore of its indices, with spec.repositoryRef.name: "
                + fullest.resource().getSpec().repositoryRef().name() + " and spec.snapshot: " + name(fullest);
    }

    private static String name(MeasuredSnapshot snapshot) {
        return ShortText.of(snapshot.name(), 255);
    }
}
