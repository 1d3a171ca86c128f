package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** How many nodes may change at the same time. */
@RecordBuilder
public record Update(
        @Reported
        @Min(1)
        @Max(Integer.MAX_VALUE)
        @Default("1")
        @JsonPropertyDescription("How many nodes may be unavailable at the same time for planned changes. Default 1.")
        Integer maxUnavailable,

        @Reported
        @Min(0)
        @Max(Integer.MAX_VALUE)
        @Default("1")
        @JsonPropertyDescription("How many additional nodes may exist while pools are replaced. Default 1.")
        Integer maxSurge,

        @Reported
        @Size(max = 100)
        @JsonPropertyDescription("Change this to any new text to start a rolling restart of all nodes.")
        String restartTrigger,

        @Reported
        @Size(max = 10)
        @JsonPropertyDescription(
                "Rules of the plan to ignore (the names in status.plan[].blockedBy), and UpgradeBlocked for the check"
                        + " before an upgrade to another major version. This can make data"
                        + " unavailable, and can lose data of shards with a single copy. Remove the entries when"
                        + " the change is done. The condition Overridden lists them.")
        List<OverridableRule> ignoreRules,

        @Reported
        @Size(max = 20)
        @ValidationRule(
                value = "self.matches('" + ElasticClusterSpec.SUPPORTED_VERSIONS + "')",
                message = "update.check: use a version such as 9.5.3")
        @JsonPropertyDescription(
                "A version of Elasticsearch, for example 9.5.3: the operator checks whether the cluster"
                        + " could be upgraded to it, and changes nothing. The condition Upgradeable has the result: no obstacles"
                        + " found, or what they are and what to do. It is checked again every minute until you remove this field.")
        String check,

        @Reported
        @Min(0)
        @Max(600)
        @JsonPropertyDescription("How many seconds a node goes on serving requests after its pod was deleted or"
                + " evicted, so that Services and load balancers can remove it first. Default 15. With 0, it stops at"
                + " once. The termination grace period of the pods is 120 s plus this time. A change restarts the"
                + " nodes.")
        Integer stopDelaySeconds,

        @Reported
        @JsonPropertyDescription("Auto (the default): before the first running node stops for a changed pod template,"
                + " the operator starts Elasticsearch from it in a trial pod. If that fails, no node stops. An image"
                + " of unknown version also waits if it could not be tried. Required: each such change waits. Never:"
                + " nodes restart without a trial.")
        TrialPolicy trial,

        @Reported
        @JsonPropertyDescription("Whether the first node gets a new version, which cannot be undone, only after a"
                + " Snapshot has succeeded. Not set: yes, if the cluster has a writable SnapshotRepository. true: also"
                + " without one, so the upgrade then waits. false: none is taken. The Snapshot has the whole cluster if"
                + " restoreFrom or a SnapshotSchedule that excludes nothing names a repository, and otherwise what your"
                + " schedule saves. It stays until you delete it.")
        Boolean snapshotBeforeUpgrade,

        @Reported
        @Min(0)
        @Max(MAX_MIN_READY_SECONDS)
        @JsonPropertyDescription("How many seconds the nodes that have a change must have been ready before the next"
                + " node restarts for it. A crash starts the time again, so a change that fails under load stops at its"
                + " first node. Repairs and reverts do not wait. Default 0.")
        Integer minReadySeconds) {

    /** The highest value of minReadySeconds. It keeps the time short in which an upgrade has nodes of two versions. */
    public static final int MAX_MIN_READY_SECONDS = 3600;

    /**
     * Creates an Update with the defaults for the stop delay, the trial, the snapshot before an upgrade and
     * minReadySeconds.
     */
    public Update(
            Integer maxUnavailable,
            Integer maxSurge,
            String restartTrigger,
            List<OverridableRule> ignoreRules,
            String check) {
        this(maxUnavailable, maxSurge, restartTrigger, ignoreRules, check, null, null, null, null);
    }

    public Update {
        maxUnavailable = maxUnavailable == null ? 1 : maxUnavailable;
        maxSurge = maxSurge == null ? 1 : maxSurge;
        ignoreRules = Copies.of(ignoreRules).stream().distinct().toList();
    }

    /**
     * Returns minReadySeconds, or 0 if it is not set. The field itself stays null, so that a stored spec does not get
     * it.
     */
    public long minReadySecondsOrZero() {
        return minReadySeconds == null ? 0 : minReadySeconds;
    }
}
