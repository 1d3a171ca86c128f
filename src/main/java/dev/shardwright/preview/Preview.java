package dev.shardwright.preview;

import dev.shardwright.preview.ResourceReport.Change;
import java.util.List;
import java.util.Set;

/**
 * What applying the files does.
 *
 * @param compared whether there was a cluster or an old file to compare with
 * @param unchecked what could not be found out about any resource
 */
public record Preview(boolean compared, List<ResourceReport> reports, List<String> unchecked) {
    /** The kinds that have pods, or that can change the pods of a cluster. */
    private static final Set<String> WITH_PODS = Set.of("ElasticCluster", "Kibana", "SnapshotRepository");

    /** The results of a preview, in the order of their importance. */
    public enum Result {
        Invalid,
        Disruptive,
        /** It is not known whether nodes restart. */
        Unknown,
        NoRestart,
        /** Nothing was compared. */
        Valid
    }

    public Result result() {
        return reports.stream().map(this::of).min(Result::compareTo).orElse(compared ? Result.NoRestart : Result.Valid);
    }

    public Result of(ResourceReport report) {
        if (!report.problems().isEmpty()) {
            return Result.Invalid;
        }
        if (report.pools().stream().anyMatch(pool -> pool.action().disrupts())) {
            return Result.Disruptive;
        }
        if (!compared) {
            return Result.Valid;
        }
        return report.change() == Change.UNKNOWN
                        && WITH_PODS.contains(report.id().kind())
                ? Result.Unknown
                : Result.NoRestart;
    }
}
