package dev.shardwright.cluster.status;

import dev.shardwright.api.AutoscalingStatus;
import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.base.capacity.CapacityRisk;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.cluster.autoscaling.ScaleReason;
import dev.shardwright.cluster.handover.plan.HandoverProgress;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.Membership;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.bootstrap.BootstrapView;
import dev.shardwright.cluster.plan.checks.FailedStep;
import dev.shardwright.cluster.plan.checks.MasterMajority;
import dev.shardwright.cluster.plan.checks.SpecComparison;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.volumes.VolumeAttributes;
import dev.shardwright.cluster.plan.volumes.VolumeSizes;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.verdict.plan.Referrer;
import io.fabric8.kubernetes.api.model.Pod;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one reconcile observed, planned and did: the input for status, events and metrics.
 *
 * @param cluster the cluster with the sizes that it must have now
 * @param sizes the sizes of autoscaled pools from now on
 * @param pollMode how often Elasticsearch is polled from now on: {@code STEADY} only when a poll has shown that nothing
 *     of a change is left in it
 * @param capacity whether the disks are large enough; empty if it is not known
 * @param unreadySince by node: since when Elasticsearch lists it while its pod is not ready
 * @param unattendedSince by the subject of an outage: since when nothing is under way that would end it
 * @param lastProgress when the cluster last came closer to its spec; empty if it waits for nothing
 * @param referrers the resources that refer to the cluster, and have a problem or are at work
 */
@RecordBuilder
public record ReconcileResult(
        ElasticCluster cluster,
        Observation seen,
        Plan plan,
        List<AutoscalingStatus> sizes,
        Credentials credentials,
        List<ApplyFailure> failures,
        PollMode pollMode,
        Optional<CapacityRisk> capacity,
        Map<String, Instant> unreadySince,
        Map<String, Instant> unattendedSince,
        Optional<LastProgress> lastProgress,
        StatusAdditions additions,
        Optional<HandoverProgress> handover,
        List<Referrer> referrers,
        Instant now) {

    /**
     * How near the end of a certificate must be to become a deadline. Later ones are left to a later reconcile, because
     * a requeue replaces the hourly one.
     */
    private static final Duration NEAR = Duration.ofMinutes(90);

    /** A result whose progress is not known yet. */
    public ReconcileResult(
            ElasticCluster cluster,
            Observation seen,
            Plan plan,
            List<AutoscalingStatus> sizes,
            Credentials credentials,
            List<ApplyFailure> failures,
            PollMode pollMode,
            Optional<CapacityRisk> capacity,
            Map<String, Instant> unreadySince,
            Instant now) {
        this(
                cluster,
                seen,
                plan,
                sizes,
                credentials,
                failures,
                pollMode,
                capacity,
                unreadySince,
                Map.of(),
                Optional.empty(),
                StatusAdditions.NONE,
                Optional.empty(),
                List.of(),
                now);
    }

    ReconcileResult withUnattended(Map<String, Instant> since) {
        return ReconcileResultBuilder.builder(this).unattendedSince(since).build();
    }

    ReconcileResult withProgress(LastProgress last) {
        return ReconcileResultBuilder.builder(this)
                .lastProgress(Optional.of(last))
                .build();
    }

    public ReconcileResult with(StatusAdditions report) {
        return ReconcileResultBuilder.builder(this).additions(report).build();
    }

    public ReconcileResult withHandover(Optional<HandoverProgress> progress) {
        return ReconcileResultBuilder.builder(this).handover(progress).build();
    }

    /** The handover for which the cluster refuses writes; empty if there is none. */
    public Optional<HandoverProgress> blockingHandover() {
        return handover.filter(progress -> progress.status().stage().blocks());
    }

    public ReconcileResult withReferrers(List<Referrer> found) {
        return ReconcileResultBuilder.builder(this).referrers(found).build();
    }

    /** Whether the Services have no endpoints, because the cluster is new, and may lack the data of a lost one. */
    public boolean awaitsData() {
        return AwaitedData.isMissing(cluster, seen, plan.bootstrap());
    }

    /** Whether it awaits data because it follows the backups of another cluster. That needs no end. */
    public boolean isStandby() {
        return awaitsData() && recovery().isStandby();
    }

    public RecoveryState recovery() {
        return RecoveryState.of(
                Optional.ofNullable(cluster.getSpec().restoreFrom()),
                additions.recovery(),
                awaitsData(),
                !nodes().missing().isEmpty());
    }

    /** The UUID of the cluster, or the last known one. */
    public Optional<String> uuid() {
        return plan.bootstrap().uuid().or(() -> Optional.ofNullable(cluster.getStatus())
                .map(ElasticClusterStatus::clusterUUID));
    }

    /** Whether Elasticsearch answers, or did so a moment ago. */
    public boolean answers() {
        return facts().isPresent();
    }

    /** Whether all nodes are in the cluster, none must be restarted, and no pool still grows for a recovery. */
    public boolean hasSettledNodes() {
        return plan.bootstrap().uuid().isPresent()
                && facts().isPresent()
                && nodes().missing().isEmpty()
                && plan.nodes().stream().allMatch(NodePlan::isDone)
                && sizes.stream().noneMatch(ScaleReason.Recovering::isOf);
    }

    /** Whether only a user can give the cluster a master again. */
    public boolean hasLostMasters() {
        return doubt().filter(MasterMajority::certain).isPresent()
                || plan.bootstrap()
                        .problem()
                        .filter(problem -> problem.reason() == ConditionReason.MastersClaimsMissing
                                || problem.reason() == ConditionReason.DataWithoutMasters)
                        .isPresent();
    }

    /**
     * Whether this reconcile has less information than the status already shows, because the operator has just started
     * and Elasticsearch has not answered yet.
     */
    public boolean isTooEarly() {
        return (seen.elasticsearch().equals(ElasticsearchFacts.NONE)
                        || untilFirstTimeoutCounts().isPresent())
                && cluster.getStatus() != null
                && cluster.getStatus().wasWritten()
                && !seen.statefulSets().isEmpty()
                && plan.bootstrap().state() == BootstrapStatus.State.Complete
                && plan.problems().stream().allMatch(p -> p.reason() == ConditionReason.CheckingUpgrade)
                && failures.isEmpty();
    }

    /**
     * The time until the status reports that no poll of this process was answered in time; empty if it does already. An
     * operator that starts is busy, so the cause can be its own, and the cluster gets as long as for any short outage.
     */
    public Optional<Duration> untilFirstTimeoutCounts() {
        ElasticsearchFacts facts = seen.elasticsearch();
        if (facts.known().isPresent()) {
            return Optional.empty();
        }
        return facts.pollFailure()
                .filter(failure -> failure.problem() == FailureKind.TIMED_OUT)
                .map(failure -> Duration.between(now, failure.since().plus(ElasticsearchFacts.SHORT_OUTAGE)))
                .filter(Duration::isPositive);
    }

    /** The times at which there is more to do or to report although nothing changes; also past ones. */
    public Stream<Instant> deadlines() {
        Stream<Instant> certificates = credentials.certificates().stream()
                .flatMap(certificate -> Timestamps.parse(certificate.notAfter()).stream())
                .filter(end -> end.isBefore(now.plus(NEAR)));
        return Stream.of(
                        plan.deadlines(seen),
                        new Findings(this).deadlines(),
                        PlannedChange.deadline(this).stream(),
                        certificates)
                .flatMap(moments -> moments);
    }

    StoredStatus stored() {
        return new StoredStatus(cluster);
    }

    Membership nodes() {
        return new Membership(cluster, plan);
    }

    /** The volumes that are smaller than the spec requires. */
    List<VolumeSizes.Growth> growing() {
        return plan.takesOver() ? List.of() : VolumeSizes.growing(cluster, seen, plan.nodes());
    }

    VolumeAttributes volumeAttributes() {
        return VolumeAttributes.of(cluster, plan.nodes());
    }

    /** Why the master nodes may be unable to elect a master. */
    Optional<MasterMajority> doubt() {
        return MasterMajority.doubt(cluster, seen, plan.bootstrap(), now);
    }

    /** The request of a change that has failed, if the plan still needs it. While polls fail too, it is only a symptom. */
    Optional<ElasticsearchFacts.StepFailure> failedStep() {
        return seen.elasticsearch().pollFailure().isPresent() ? Optional.empty() : FailedStep.current(seen, plan);
    }

    /** What the nodes run otherwise than the spec asks for. A recovery overrides settings on purpose. */
    Optional<Problem> difference() {
        return SpecComparison.of(cluster, plan)
                .filter(found -> found.reason() == ConditionReason.VersionDiffers || !awaitsData());
    }

    Remedies remedies() {
        return Remedies.of(cluster);
    }

    public boolean isRed() {
        return facts().filter(known -> known.health().status() == ClusterHealth.Status.RED)
                .isPresent();
    }

    /** Facts that are recent enough to be reported as the current state. */
    public Optional<ElasticsearchFacts.Known> facts() {
        return isShortOutage()
                ? seen.elasticsearch().known()
                : seen.elasticsearch().fresh(now, BootstrapView.FRESH);
    }

    /** Whether Elasticsearch stopped answering only a moment ago. The last state is then still reported. */
    public boolean isShortOutage() {
        return seen.elasticsearch().isShortOutage(now);
    }

    /** Whether the cluster is hibernated or will be: its nodes are missing because the user requested it. */
    boolean hibernates() {
        return plan.isHibernated();
    }

    /** Whether a cluster that must hibernate has no pods left. */
    boolean isHibernated() {
        return hibernates() && seen.pods().isEmpty();
    }

    /** The addresses and credentials for requests to the cluster. */
    public Target target(ElasticCluster cluster) {
        return target(cluster, RunningNode.toAsk(seen().pods()));
    }

    /** The addresses and credentials for requests to these pods. */
    public Target target(ElasticCluster cluster, List<Pod> pods) {
        String name = cluster.getMetadata().getName();
        return credentials()
                .target(
                        cluster,
                        pods.stream()
                                .flatMap(pod -> RunningNode.endpointOf(name, pod).stream())
                                .toList());
    }
}
