package dev.shardwright.operator.metrics;

import static dev.shardwright.operator.metrics.MetricsText.labels;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.SecretRef;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.snapshot.ProvenRecovery;
import dev.shardwright.api.snapshot.ScheduledRun;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus.FollowedTimes;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.api.user.ElasticUserStatus;
import dev.shardwright.base.integrity.SnapshotTrust;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metrics of resources. They are calculated from the status when they are read, so there is nothing to update. */
final class ResourceMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceMetrics.class);

    private static final String SCHEDULE = "shardwright_snapshot_schedule_";
    private static final String POINT = "shardwright_recovery_point_";
    private static final String CONTENT = "shardwright_cluster_content_";
    private static final String USER = "shardwright_elastic_user_";

    private static final List<Metric<?>> METRICS = List.of(
            new Metric<>(
                    "shardwright_resource_condition",
                    "1 for the current status and reason of each condition of a resource.",
                    CustomResource.class,
                    ResourceMetrics::conditions),
            new Metric<>(
                    "shardwright_node_plan",
                    "1 for each node of an ElasticCluster: what the operator does with it, and which rule blocks that.",
                    ElasticCluster.class,
                    ResourceMetrics::plan),
            new Metric<>(
                    "shardwright_plan_nodes",
                    "Number of nodes of an ElasticCluster, by what the operator does with them and the blocking rule.",
                    ElasticCluster.class,
                    ResourceMetrics::planCounts),
            new Metric<>(
                    "shardwright_snapshot_repository_ready",
                    "1 if every node can use a SnapshotRepository, 0 if one cannot or if that is not known.",
                    SnapshotRepository.class,
                    ResourceMetrics::ready),
            new Metric<>(
                    "shardwright_snapshot_repository_in_doubt",
                    "1 if all snapshots of a SnapshotRepository are in doubt, and it is not read-only.",
                    SnapshotRepository.class,
                    repository -> Stream.of(new Sample(
                            namesOfResource(repository),
                            (SnapshotTrust.ofNext(repository).isInDoubt()
                                            && !repository.getSpec().readOnly())
                                    ? 1
                                    : 0))),
            new Metric<>(
                    "shardwright_blocked_standby_resource",
                    "1 for the SnapshotRepository and the running Restore of a standby whose refreshes are blocked.",
                    ElasticCluster.class,
                    ResourceMetrics::ofBlockedStandby),
            new Metric<>(
                    "shardwright_autoscaling_replicas",
                    "Number of nodes that autoscaling has chosen for a pool of an ElasticCluster.",
                    ElasticCluster.class,
                    ResourceMetrics::sizes),
            new Metric<>(
                    "shardwright_certificate_expiration_timestamp_seconds",
                    "When a certificate of an ElasticCluster expires, in seconds since 1970.",
                    ElasticCluster.class,
                    ResourceMetrics::certificates),
            new Metric<>(
                    "shardwright_certificate_lifetime_seconds",
                    "For how long a certificate of an ElasticCluster is valid in all.",
                    ElasticCluster.class,
                    ResourceMetrics::lifetimes),
            new Metric<>(
                    "shardwright_license_expiration_timestamp_seconds",
                    "When the license of an ElasticCluster expires, in seconds since 1970.",
                    ElasticCluster.class,
                    ResourceMetrics::license),
            new Metric<>(
                    "elasticsearch_clusterinfo_version_info",
                    "The lowest Elasticsearch version of the nodes in a cluster.",
                    ElasticCluster.class,
                    ResourceMetrics::version),
            new Metric<>(
                    POINT + "outcome",
                    "1 for what a recovery would do if an ElasticCluster were lost now.",
                    ElasticCluster.class,
                    cluster -> point(cluster)
                            .map(point -> new Sample(
                                    names(cluster) + ","
                                            + labels("outcome", point.outcome().name()),
                                    1))),
            new Metric<>(
                    POINT + "timestamp_seconds",
                    "When the snapshot began that a recovery would take or offer first, in seconds since 1970.",
                    ElasticCluster.class,
                    cluster -> pointWithSnapshot(cluster)
                            .flatMap(point -> Timestamps.parse(point.startedAt()).stream())
                            .map(start -> new Sample(names(cluster), start.getEpochSecond()))),
            new Metric<>(
                    POINT + "missing",
                    "Indices, data streams and features that this snapshot lacks, although nobody has excluded them.",
                    ElasticCluster.class,
                    cluster -> pointWithSnapshot(cluster)
                            .map(point -> point.missing() == null
                                    ? 0
                                    : point.missing().count())
                            .map(count -> new Sample(names(cluster), count))),
            new Metric<>(
                    POINT + "action_needed",
                    "1 if the recovery point of an ElasticCluster needs an action, and not only the next run. Otherwise 0.",
                    ElasticCluster.class,
                    cluster -> point(cluster).map(point -> new Sample(names(cluster), point.needsAction() ? 1 : 0))),
            new Metric<>(
                    SCHEDULE + "kept",
                    "Snapshots of a SnapshotSchedule that succeeded, are kept, and are not in doubt.",
                    SnapshotSchedule.class,
                    schedule -> count(
                            schedule,
                            status -> status.inDoubt() == null
                                    ? status.kept()
                                    : Integer.valueOf(status.kept() - status.inDoubt()))),
            new Metric<>(
                    SCHEDULE + "last_success_timestamp_seconds",
                    "When the newest successful snapshot of a SnapshotSchedule ended, in seconds since 1970.",
                    SnapshotSchedule.class,
                    schedule -> latest(schedule, status -> Stream.of(status.lastSuccess()))),
            new Metric<>(
                    SCHEDULE + "last_failure_timestamp_seconds",
                    "When a run of a SnapshotSchedule last failed or was skipped, in seconds since 1970.",
                    SnapshotSchedule.class,
                    schedule -> latest(schedule, status -> Stream.of(status.lastFailure(), status.lastMissed()))),
            new Metric<>(
                    SCHEDULE + "last_proof_timestamp_seconds",
                    "When a drill of a SnapshotSchedule last found all documents, in seconds since 1970.",
                    SnapshotSchedule.class,
                    schedule -> latest(schedule, status -> Stream.of(status.lastProof()))),
            new Metric<>(
                    SCHEDULE + "proven_recovery_timestamp_seconds",
                    "When a drill of a SnapshotSchedule last proved a recovery, in seconds since 1970.",
                    SnapshotSchedule.class,
                    schedule -> provenRecovery(
                            schedule, proof -> Timestamps.parse(proof.at()).map(Instant::getEpochSecond))),
            new Metric<>(
                    SCHEDULE + "proven_recovery_duration_seconds",
                    "How long the last proven recovery took, from the creation of its cluster until it served clients.",
                    SnapshotSchedule.class,
                    schedule -> provenRecovery(schedule, proof -> Optional.ofNullable(proof.seconds()))),
            new Metric<>(
                    SCHEDULE + "overdue_timestamp_seconds",
                    "When the last success is older than twice the time between two runs, in seconds since 1970.",
                    SnapshotSchedule.class,
                    ResourceMetrics::overdue),
            new Metric<>(
                    CONTENT + "declared_objects",
                    "Objects and settings in the spec of a ClusterContent.",
                    ClusterContent.class,
                    content -> count(content, ClusterContentStatus::declared)),
            new Metric<>(
                    CONTENT + "applied_objects",
                    "Objects and settings of a ClusterContent that need no change, and have no problem.",
                    ClusterContent.class,
                    content -> count(content, ClusterContentStatus::applied)),
            new Metric<>(
                    USER + "issued_timestamp_seconds",
                    "When the password or API key of an ElasticUser was written to its Secret, in seconds since 1970.",
                    ElasticUser.class,
                    user -> time(user, ElasticUserStatus::issued)),
            new Metric<>(
                    USER + "next_rotation_timestamp_seconds",
                    "When the password or API key of an ElasticUser is replaced, in seconds since 1970.",
                    ElasticUser.class,
                    user -> time(user, ElasticUserStatus::nextRotation)));

    private ResourceMetrics() {}

    /** A metric, and its samples for one resource. */
    private record Metric<R>(String name, String help, Class<R> kind, Function<R, Stream<Sample>> samples) {
        void write(List<? extends CustomResource<?, ?>> resources, MetricsText text) {
            text.metric(name, "gauge", help);
            resources.stream()
                    .filter(kind::isInstance)
                    .map(kind::cast)
                    .flatMap(resource -> samples(resource).stream())
                    .forEach(sample -> text.sample(name, sample.value, sample.labels));
        }

        /** Users can edit the status. One that is not valid must not hide the metrics of other resources. */
        private List<Sample> samples(R resource) {
            try {
                return samples.apply(resource).toList();
            } catch (RuntimeException e) {
                LOG.debug("{} of a resource cannot be calculated", name, e);
                return List.of();
            }
        }
    }

    private record Sample(String labels, double value) {}

    static void write(List<? extends CustomResource<?, ?>> resources, MetricsText text) {
        METRICS.forEach(metric -> metric.write(resources, text));
    }

    private static Stream<Sample> conditions(CustomResource<?, ?> resource) {
        return resource.getStatus() instanceof HasConditions status
                ? status.conditions().stream()
                        .map(condition -> new Sample(
                                labels(
                                        "kind", resource.getKind(),
                                        "namespace", resource.getMetadata().getNamespace(),
                                        "name", resource.getMetadata().getName(),
                                        "type", condition.getType(),
                                        "status", condition.getStatus(),
                                        "reason", Objects.requireNonNullElse(condition.getReason(), "")),
                                1))
                : Stream.empty();
    }

    /** A hibernated cluster has no nodes, and none is missing. */
    private static Stream<Sample> plan(ElasticCluster cluster) {
        return cluster.getSpec() == null || cluster.getSpec().hibernate()
                ? Stream.empty()
                : status(cluster)
                        .map(ElasticClusterStatus::plan)
                        .flatMap(List::stream)
                        .map(node -> new Sample(names(cluster) + "," + plan(node), 1));
    }

    private static String plan(NodePlanStatus node) {
        return labels(
                "name", node.node(),
                "intent", String.valueOf(node.intent()),
                "state", Objects.requireNonNullElse(node.state(), ""),
                "rule", Objects.requireNonNullElse(node.blockedBy(), "none"));
    }

    private static Stream<Sample> planCounts(ElasticCluster cluster) {
        Map<String, Long> counts = status(cluster)
                .map(ElasticClusterStatus::plan)
                .flatMap(List::stream)
                .filter(node -> node.node() != null)
                .map(node -> labels(
                        "intent", String.valueOf(node.intent()),
                        "rule", Objects.requireNonNullElse(node.blockedBy(), "none")))
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(count -> new Sample(
                        namesOfResource(cluster) + "," + count.getKey(),
                        count.getValue().doubleValue()));
    }

    private static Stream<Sample> ready(SnapshotRepository repository) {
        boolean ready = status(repository)
                .flatMap(status -> status.conditions().stream())
                .anyMatch(condition -> "Ready".equals(condition.getType()) && "True".equals(condition.getStatus()));
        return Stream.of(new Sample(namesOfResource(repository), ready ? 1 : 0));
    }

    private static Stream<Sample> sizes(ElasticCluster cluster) {
        return status(cluster)
                .map(ElasticClusterStatus::autoscaling)
                .flatMap(List::stream)
                .map(pool -> new Sample(
                        bothNames(cluster) + "," + labels("pool", pool.pool(), "reason", pool.reason()),
                        pool.replicas()));
    }

    private static Stream<Sample> certificates(ElasticCluster cluster) {
        return status(cluster)
                .map(ElasticClusterStatus::certificates)
                .flatMap(List::stream)
                .flatMap(certificate -> Timestamps.parse(certificate.notAfter()).stream()
                        .map(end -> new Sample(
                                bothNames(cluster) + "," + labels("certificate", certificate.name()),
                                end.getEpochSecond())));
    }

    private static Stream<Sample> lifetimes(ElasticCluster cluster) {
        return status(cluster)
                .map(ElasticClusterStatus::certificates)
                .flatMap(List::stream)
                .flatMap(certificate -> Timestamps.parse(certificate.notBefore())
                        .flatMap(begin -> Timestamps.parse(certificate.notAfter())
                                .map(end -> new Sample(
                                        bothNames(cluster) + "," + labels("certificate", certificate.name()),
                                        end.getEpochSecond() - begin.getEpochSecond())))
                        .stream());
    }

    private static Stream<Sample> license(ElasticCluster cluster) {
        String secret = Optional.ofNullable(cluster.getSpec())
                .map(ElasticClusterSpec::license)
                .map(SecretRef::secretName)
                .orElse("");
        return status(cluster)
                .flatMap(status -> Stream.ofNullable(status.license()))
                .filter(license -> license.type() != null)
                .flatMap(license -> Timestamps.parse(license.notAfter()).stream()
                        .map(end -> new Sample(
                                names(cluster) + "," + labels("type", license.type(), "secret", secret),
                                end.getEpochSecond())));
    }

    private static Stream<Sample> version(ElasticCluster cluster) {
        return status(cluster)
                .filter(status -> status.version() != null && status.clusterUUID() != null)
                .map(status -> new Sample(
                        names(cluster) + ","
                                + labels("cluster_uuid", status.clusterUUID(), "version", status.version()),
                        1));
    }

    private static Stream<RecoveryPoint> point(ElasticCluster cluster) {
        return status(cluster)
                .map(ElasticClusterStatus::recoveryPoint)
                .filter(point -> point != null && point.outcome() != null);
    }

    /** Without a snapshot, a count of 0 would claim that nothing is missing. */
    private static Stream<RecoveryPoint> pointWithSnapshot(ElasticCluster cluster) {
        return point(cluster).filter(point -> point.startedAt() != null);
    }

    private static Stream<Sample> latest(
            SnapshotSchedule schedule, Function<SnapshotScheduleStatus, Stream<ScheduledRun>> runs) {
        return status(schedule).flatMap(runs).flatMap(run -> at(run).stream()).max(Comparator.naturalOrder()).stream()
                .map(time -> new Sample(namesOfResource(schedule), time.getEpochSecond()));
    }

    private static Stream<Sample> provenRecovery(
            SnapshotSchedule schedule, Function<ProvenRecovery, Optional<Long>> field) {
        return status(schedule)
                .flatMap(status -> Optional.ofNullable(status.lastProvenRecovery()).flatMap(field).stream())
                .map(value -> new Sample(namesOfResource(schedule), value));
    }

    private static Stream<Sample> overdue(SnapshotSchedule schedule) {
        return status(schedule).flatMap(status -> Stream.of(
                        overdue(status.lastSuccess(), status.followed(), status.lastScheduled(), status.nextRun())
                                .map(time -> sample(schedule, "snapshot", time)),
                        overdue(
                                        status.lastProof(),
                                        status.followedDrill(),
                                        status.lastDrillScheduled(),
                                        status.nextDrill())
                                .map(time -> sample(schedule, "drill", time)))
                .flatMap(Optional::stream));
    }

    private static Sample sample(SnapshotSchedule schedule, String what, Instant time) {
        return new Sample(namesOfResource(schedule) + "," + labels("what", what), time.getEpochSecond());
    }

    /** Empty before the first run, and while no further run is due. */
    private static Optional<Instant> overdue(ScheduledRun success, FollowedTimes times, String last, String next) {
        return at(success)
                .or(() -> Optional.ofNullable(times).flatMap(since -> Timestamps.parse(since.since())))
                .flatMap(good -> Timestamps.parse(last).flatMap(from -> Timestamps.parse(next)
                        .map(to -> good.plus(Duration.between(from, to).multipliedBy(2)))));
    }

    private static Optional<Instant> at(ScheduledRun run) {
        return Optional.ofNullable(run).flatMap(r -> Timestamps.parse(r.at()));
    }

    private static <S> Stream<Sample> count(CustomResource<?, S> resource, Function<S, Integer> field) {
        return status(resource)
                .map(field)
                .filter(Objects::nonNull)
                .map(count -> new Sample(namesOfResource(resource), count));
    }

    /** The repository and the refresh of a blocked standby. Other alerts leave them out, because StandbyBehind has their problem. */
    private static Stream<Sample> ofBlockedStandby(ElasticCluster cluster) {
        if (Conditions.find(cluster, ConditionType.Stalled.name())
                .filter(ConditionReason.RefreshBlocked::isOf)
                .isEmpty()) {
            return Stream.empty();
        }
        String namespace = cluster.getMetadata().getNamespace();
        return Stream.concat(
                        Stream.ofNullable(cluster.getSpec().restoreFrom())
                                .map(from -> labels(
                                        "kind",
                                        "SnapshotRepository",
                                        "name",
                                        from.repositoryRef().name())),
                        Stream.ofNullable(cluster.getStatus().recovery().restore())
                                .map(refresh -> labels("kind", "Restore", "name", refresh)))
                .map(resource -> new Sample(labels("namespace", namespace) + "," + resource, 1));
    }

    private static <S> Stream<Sample> time(CustomResource<?, S> resource, Function<S, String> field) {
        return status(resource)
                .map(field)
                .flatMap(text -> Timestamps.parse(text).stream())
                .map(time -> new Sample(namesOfResource(resource), time.getEpochSecond()));
    }

    private static <S> Stream<S> status(CustomResource<?, S> resource) {
        return Stream.ofNullable(resource.getStatus());
    }

    /** As in the metrics of elasticsearch_exporter, where {@code name} is a node. */
    static String names(ElasticCluster cluster) {
        return labels(
                "namespace", cluster.getMetadata().getNamespace(),
                "cluster", cluster.getMetadata().getName());
    }

    /** One release named the cluster in the label {@code name}, and the next one in {@code cluster}. */
    private static String bothNames(ElasticCluster cluster) {
        return names(cluster) + "," + labels("name", cluster.getMetadata().getName());
    }

    private static String namesOfResource(CustomResource<?, ?> resource) {
        return labels(
                "namespace", resource.getMetadata().getNamespace(),
                "name", resource.getMetadata().getName());
    }
}
