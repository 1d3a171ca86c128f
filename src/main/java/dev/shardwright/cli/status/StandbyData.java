package dev.shardwright.cli.status;

import dev.shardwright.api.StandbyStatus;
import dev.shardwright.cli.terminal.Age;
import dev.shardwright.cli.terminal.Printable;

/** The data of a standby, in words. */
public final class StandbyData {
    private StandbyData() {}

    public static String text(StandbyStatus standby) {
        if (standby.snapshot() == null) {
            return "no complete refresh is recorded";
        }
        return snapshot(standby.snapshot(), standby.startedAt())
                + (standby.unfinished() == null
                        ? ""
                        : ". " + StandbyStatus.describeUnfinished(Printable.message(standby.unfinished())))
                + (standby.unusable().isEmpty()
                        ? ""
                        : ". These lack a shard: " + Printable.message(String.join(", ", standby.unusable())));
    }

    /** A snapshot with the age of its data. */
    public static String snapshot(String name, String startedAt) {
        return "snapshot " + Printable.message(name) + ", which began " + Age.of(startedAt) + " ago";
    }
}
