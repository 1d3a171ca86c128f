package dev.shardwright.cluster.plan.spec;

import static java.util.stream.Collectors.joining;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.OverridableRule;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.answer.Reply.Answer;
import dev.shardwright.base.elasticsearch.answer.Reply.Failure;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFacts;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.UpgradeWatch.UpgradeReading;
import dev.shardwright.cluster.plan.bootstrap.BootstrapDecision;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.spec.UpgradeCheck.Findings;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Before the first node gets the next major version, the operator checks whether this version can start with the data
 * and the settings of the cluster. Until then it changes nothing, so the version in the spec can be set back at any
 * time. Without an answer, the upgrade does not start. When a node has the new version, it cannot be downgraded,
 * and there is no check.
 */
public final class UpgradeRule {
    /**
     * An older answer does not allow an upgrade. There is a new one every minute, so that the result of the check does not
     * change in between while something else prevents the upgrade.
     */
    static final Duration FRESH = Duration.ofMinutes(3);

    /** Elasticsearch may fail to answer for a moment. After this time, a user must do something. */
    private static final Duration GRACE_PERIOD = Duration.ofMinutes(1);

    private UpgradeRule() {}

    /** The result of a check that a user requested. */
    public record CheckResult(ConditionReason reason, Message content) {
        CheckResult(ConditionReason reason, String message) {
            this(reason, Message.of(message));
        }
    }

    /** Whether the facts for a check are needed: for an upgrade in the spec, or because a user requested a check. */
    public static boolean needsFacts(ElasticCluster cluster, Observation seen, BootstrapDecision bootstrap) {
        return bootstrap.isOver()
                && (cluster.getSpec().update().check() != null
                        || upgrade(cluster, seen).isPresent());
    }

    /** Whether the check names spec.image, together with all other obstacles. */
    static boolean namesImage(ElasticCluster cluster, Observation seen) {
        return upgrade(cluster, seen)
                .filter(upgrade -> UpgradeCheck.isImageOf(upgrade.running, cluster.getSpec()))
                .isPresent();
    }

    /** Why the upgrade in the spec does not start; empty if it may, or if there is none. */
    public static Optional<Problem> hold(
            ElasticCluster cluster, Observation seen, BootstrapDecision bootstrap, Instant now) {
        return bootstrap.isOver()
                ? upgrade(cluster, seen).flatMap(upgrade -> hold(upgrade, cluster, seen, now))
                : Optional.empty();
    }

    private static Optional<Problem> hold(Upgrade upgrade, ElasticCluster cluster, Observation seen, Instant now) {
        Optional<UpgradeReading> reading = seen.upgrade();
        if (reading.isEmpty()) {
            return checking(upgrade, "");
        }
        return switch (reading.get().reply()) {
            case Failure<UpgradeFacts> failure ->
                reading.get().since().isAfter(now.minus(GRACE_PERIOD))
                        ? checking(upgrade, " (" + failure.message() + ")")
                        : Optional.of(new Problem(
                                ConditionReason.UpgradeBlocked,
                                "spec.version: it is not known whether the cluster can run Elasticsearch "
                                        + upgrade.wanted + ": " + failure.message() + " " + advice(upgrade, seen)
                                        + ". To upgrade without this check, set update.ignoreRules: [UpgradeBlocked]"));
            case Answer<UpgradeFacts>(var facts) -> {
                Findings found = UpgradeCheck.of(cluster, upgrade.running, upgrade.wanted, facts);
                if (found.obstacles().isEmpty()) {
                    yield reading.get().at().isBefore(now.minus(FRESH)) ? checking(upgrade, "") : Optional.empty();
                }
                yield Optional.of(new Problem(
                        ConditionReason.UpgradeBlocked,
                        new Message(
                                "spec.version: the cluster cannot run Elasticsearch " + upgrade.wanted + " yet. "
                                        + text(found),
                                "The operator checks this every minute, and then upgrades. To stay with "
                                        + upgrade.running + ", set spec.version back",
                                found.remedies())));
            }
        };
    }

    /** Nodes of a hibernated cluster do not start before this is resolved, so that waiting does not help. */
    private static String advice(Upgrade upgrade, Observation seen) {
        return seen.pods().isEmpty()
                ? "No node runs that could answer. Set spec.version back to " + upgrade.running
                        + ", start the nodes (spec.hibernate: false), and then upgrade"
                : "The operator tries again every minute. To stay with " + upgrade.running + ", set spec.version back";
    }

    private static Optional<Problem> checking(Upgrade upgrade, String detail) {
        return Optional.of(new Problem(
                ConditionReason.CheckingUpgrade,
                "spec.version: the operator is checking whether the cluster can run Elasticsearch " + upgrade.wanted
                        + detail));
    }

    /** The result of the check in {@code update.check}; empty if there is none in the spec. */
    public static Optional<CheckResult> requested(ElasticCluster cluster, Observation seen) {
        return ElasticVersion.parse(cluster.getSpec().update().check()).map(wanted -> {
            String version = "Elasticsearch " + wanted + ": ";
            Optional<ElasticVersion> running = running(cluster, seen).min(Comparator.naturalOrder());
            if (running.isEmpty() || seen.upgrade().isEmpty()) {
                return new CheckResult(ConditionReason.CheckPending, version + "the check has not finished yet");
            }
            return switch (seen.upgrade().get().reply()) {
                case Failure<UpgradeFacts> failure ->
                    new CheckResult(ConditionReason.CheckPending, version + "not known yet. " + failure.message());
                case Answer<UpgradeFacts>(var facts) -> {
                    Findings found = UpgradeCheck.of(cluster, running.get(), wanted, facts);
                    yield new CheckResult(
                            found.obstacles().isEmpty() ? ConditionReason.NoObstacles : ConditionReason.ObstaclesFound,
                            new Message(version + text(found), "", found.remedies()));
                }
            };
        });
    }

    private static String text(Findings found) {
        List<String> obstacles = found.obstacles();
        String all = IntStream.range(0, obstacles.size())
                .mapToObj(i -> (obstacles.size() == 1 ? "" : "(" + (i + 1) + ") ") + obstacles.get(i))
                .collect(joining(". "));
        return (obstacles.isEmpty() ? "no obstacles found" : all)
                + (found.notes().isEmpty() ? "" : ". Note: " + String.join(". ", found.notes()));
    }

    private record Upgrade(ElasticVersion running, ElasticVersion wanted) {}

    /** The upgrade to another major version that the spec requires and no node has begun. */
    private static Optional<Upgrade> upgrade(ElasticCluster cluster, Observation seen) {
        Optional<ElasticVersion> wanted = ElasticVersion.parse(cluster.getSpec().version());
        if (wanted.isEmpty()
                || cluster.getSpec().update().ignoreRules().contains(OverridableRule.UpgradeBlocked)
                || ImageRule.isDeployed(cluster, seen)
                || running(cluster, seen)
                        .anyMatch(v -> v.major() >= wanted.get().major())) {
            return Optional.empty();
        }
        return running(cluster, seen)
                .min(Comparator.naturalOrder())
                .filter(lowest -> VersionPath.refusal(lowest, wanted.get()).isEmpty())
                .map(lowest -> new Upgrade(lowest, wanted.get()));
    }

    /** The versions that nodes run, or will run when their pods are created again. */
    private static Stream<ElasticVersion> running(ElasticCluster cluster, Observation seen) {
        Set<String> disproved = ImageRule.falseVersions(seen);
        return Stream.concat(
                ClusterSpecRule.running(cluster, seen),
                seen.versions().stream()
                        .filter(version -> !disproved.contains(version))
                        .flatMap(version -> ElasticVersion.parse(version).stream()));
    }
}
