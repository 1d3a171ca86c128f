package dev.shardwright.cli.sizing;

import java.util.List;
import java.util.Locale;

/** The options of {@code plan}. */
enum PlanOption {
    Daily(Use.TimeBased, "SIZE", "100GB", "data that is written in a day, without replicas"),
    Retention(Use.TimeBased, "TIME", "30d", "how long it is kept: 30d, 12w, 36mo, 3y"),
    IndexPeriod(Use.TimeBased, "PERIOD", "month", "each day, week, month or year has its own index (default: day)"),
    PrimariesPerNode(
            Use.TimeBased,
            "NUMBER",
            "1",
            "primaries of an index on each data node, at least (default: 2, or fewer for little data)"),
    NoExtraReplica(Use.TimeBased, null, null, "keep spare room free, instead of using it for one more replica"),
    SearchSize(Use.Search, "SIZE", "500GB", "data of the index, without replicas"),
    ShardSize(Use.Search, "SIZE", "25GB", "the largest shard that is fast enough: measure it on one node"),
    NodeDisk(Use.Both, "SIZE", "2TB", "disk of a data node (needed with --daily)"),
    NodeMemory(Use.Both, "SIZE", "64GB", "memory of a data node (needed with --search-size)"),
    Heap(Use.Both, "SIZE", "30GB", "the part of it for Java (at most half; default: half, up to 31GB)"),
    Replicas(Use.Both, "NUMBER", "1", "copies of each primary (default: 1)"),
    Prices(Use.Both, "FILE", "prices.yaml", "also calculate the cost, with the prices in this file"),
    Output(Use.Both, "FORMAT", "yaml", "text (default), json, or yaml: an ElasticCluster for kubectl apply"),
    Help(Use.Both, null, null, "show this help");

    enum Use {
        TimeBased,
        Search,
        Both
    }

    private final Use use;
    private final String placeholder;
    private final String example;
    private final String description;

    PlanOption(Use use, String placeholder, String example, String description) {
        this.use = use;
        this.placeholder = placeholder;
        this.example = example;
        this.description = description;
    }

    /** All names of the option, for example {@code -o} and {@code --output}. */
    List<String> names() {
        return switch (this) {
            case Output -> List.of("-o", flag());
            case Help -> List.of("-h", flag());
            default -> List.of(flag());
        };
    }

    Use use() {
        return use;
    }

    boolean hasValue() {
        return placeholder != null;
    }

    /** The long name of the option, for example {@code --node-disk}. */
    String flag() {
        return "-" + name().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** The option with a typical value, for example {@code --node-disk 2TB}. */
    String example() {
        return flag() + (hasValue() ? " " + example : "");
    }

    String help() {
        String usage = String.join(", ", names());
        return "  " + (hasValue() ? usage + " " + placeholder : usage) + " ".repeat(Math.max(1, 30 - length(usage)))
                + description + "\n";
    }

    private int length(String usage) {
        return usage.length() + (hasValue() ? 1 + placeholder.length() : 0);
    }
}
