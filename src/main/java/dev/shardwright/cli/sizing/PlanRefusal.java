package dev.shardwright.cli.sizing;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.capacity.InvalidInputException;
import dev.shardwright.cli.sizing.calculation.SearchData;
import dev.shardwright.cli.sizing.calculation.TimeBasedData;
import dev.shardwright.cli.sizing.calculation.WorkingInput;
import java.util.ArrayList;
import java.util.List;

/** Refuses input whose cluster would exceed a limit, and names the options with which it would not. */
final class PlanRefusal {
    private PlanRefusal() {}

    static void check(TimeBasedData asked) {
        try {
            asked.cluster();
        } catch (InvalidInputException e) {
            throw new InvalidInputException(e.getMessage() + ". "
                    + WorkingInput.near(asked)
                            .map(found -> advice(asked, found))
                            .orElse("Use a shorter --retention, or fewer --replicas"));
        }
    }

    static void check(SearchData asked) {
        try {
            asked.cluster();
        } catch (InvalidInputException e) {
            SearchData other = WorkingInput.near(asked);
            List<String> options = new ArrayList<>();
            if (!other.shardSize().equals(asked.shardSize())) {
                options.add(option(PlanOption.ShardSize, other.shardSize()));
            }
            if (!other.nodeDisk().equals(asked.nodeDisk())) {
                options.add(option(PlanOption.NodeDisk, other.nodeDisk().orElseThrow()));
            }
            throw new InvalidInputException(e.getMessage() + ". It works with " + String.join(" ", options));
        }
    }

    /** An option with a size, exactly and as one word. */
    static String option(PlanOption option, ByteSize size) {
        return option.flag() + " " + size.asOption();
    }

    private static String advice(TimeBasedData asked, WorkingInput.Found found) {
        TimeBasedData other = found.data();
        List<String> options = new ArrayList<>();
        if (found.clusters() > 1) {
            options.add(option(PlanOption.Daily, other.daily()));
        }
        if (other.period() != asked.period()) {
            options.add(PlanOption.IndexPeriod.flag() + " " + other.period());
        }
        if (!other.nodeDisk().equals(asked.nodeDisk())) {
            options.add(option(PlanOption.NodeDisk, other.nodeDisk()));
        }
        List<String> parts = new ArrayList<>();
        if (!options.isEmpty()) {
            parts.add("with " + String.join(" ", options));
        }
        if (!other.primariesPerNode().equals(asked.primariesPerNode())) {
            parts.add("without " + PlanOption.PrimariesPerNode.flag());
        }
        return "It works " + (found.clusters() > 1 ? "as " + found.clusters() + " clusters, each " : "")
                + String.join(" and ", parts);
    }
}
