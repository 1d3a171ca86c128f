package dev.shardwright.snapshot.schedule;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRef;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.kubernetes.cache.CacheIndex;
import dev.shardwright.kubernetes.cache.InformerConfigurations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The caches with the resources that schedules need. They contain objects immediately after the operator has created
 * them.
 */
final class RelatedResources {
    private final InformerEventSource<Snapshot, SnapshotSchedule> snapshots;
    private final InformerEventSource<Restore, SnapshotSchedule> restores;
    private final InformerEventSource<SnapshotRepository, SnapshotSchedule> repositories;
    private final InformerEventSource<ElasticCluster, SnapshotSchedule> clusters;

    RelatedResources(EventSourceContext<SnapshotSchedule> context) {
        snapshots = source(Snapshot.class, RelatedResources::isRelated, context);
        restores = source(Restore.class, RelatedResources::isRelated, context);
        repositories = source(SnapshotRepository.class, RelatedResources::isRelated, context);
        clusters = source(ElasticCluster.class, this::isRelated, context);
    }

    List<EventSource<?, SnapshotSchedule>> sources() {
        return List.of(snapshots, restores, repositories, clusters);
    }

    /** The resources in the schedule's namespace, from the caches. */
    ScheduleView.Objects of(SnapshotSchedule schedule) {
        return new ScheduleView.Objects(
                all(snapshots, schedule),
                all(restores, schedule),
                all(repositories, schedule),
                all(clusters, schedule));
    }

    /** The resources in the namespace, from the API server. Used before each change that cannot be undone. */
    static ScheduleView.Objects live(KubernetesClient client, String namespace) {
        return new ScheduleView.Objects(
                live(client, namespace, Snapshot.class),
                live(client, namespace, Restore.class),
                live(client, namespace, SnapshotRepository.class),
                live(client, namespace, ElasticCluster.class));
    }

    /** Adds an object that was just created to the caches. */
    void remember(HasMetadata made) {
        ResourceID id = ResourceID.fromResource(made);
        switch (made) {
            case Snapshot snapshot -> snapshots.handleRecentResourceCreate(id, snapshot);
            case Restore restore -> restores.handleRecentResourceCreate(id, restore);
            case SnapshotRepository repository -> repositories.handleRecentResourceCreate(id, repository);
            case ElasticCluster cluster -> clusters.handleRecentResourceCreate(id, cluster);
            default -> throw new IllegalArgumentException("schedules make no " + made.getKind());
        }
    }

    /** The Snapshots of its runs, and others with one of their names. */
    private static boolean isRelated(SnapshotSchedule schedule, Snapshot snapshot) {
        return isNamedAfter(schedule, snapshot.getMetadata().getName());
    }

    /** The Restores of its drills, and others that read one of its snapshots. */
    private static boolean isRelated(SnapshotSchedule schedule, Restore restore) {
        return isNamedAfter(schedule, restore.getMetadata().getName())
                || Optional.ofNullable(restore.getSpec().snapshotRef())
                        .map(SnapshotRef::name)
                        .or(() -> Optional.ofNullable(restore.getSpec().snapshot()))
                        .filter(name -> isNamedAfter(schedule, name))
                        .isPresent();
    }

    /** The repository of its runs, and that of its drills. */
    private static boolean isRelated(SnapshotSchedule schedule, SnapshotRepository repository) {
        return repository.getMetadata().getName().equals(repository(schedule)) || isTemporary(schedule, repository);
    }

    /** The temporary cluster of its drills, and the cluster of its repository. */
    private boolean isRelated(SnapshotSchedule schedule, ElasticCluster cluster) {
        return isTemporary(schedule, cluster)
                || repositories
                        .get(new ResourceID(
                                repository(schedule), schedule.getMetadata().getNamespace()))
                        .map(r -> r.getSpec().clusterRef())
                        .filter(ref -> ref.name().equals(cluster.getMetadata().getName()))
                        .isPresent();
    }

    private static String repository(SnapshotSchedule schedule) {
        return schedule.getSpec().template().spec().repositoryRef().name();
    }

    private static boolean isTemporary(SnapshotSchedule schedule, HasMetadata object) {
        return object.getMetadata()
                .getName()
                .equals(RunName.temporary(schedule.getMetadata().getName()));
    }

    private static boolean isNamedAfter(SnapshotSchedule schedule, String name) {
        return name.startsWith(schedule.getMetadata().getName() + "-");
    }

    /**
     * A list contains only objects that the informer has received. Single requests also find objects that were just
     * written.
     */
    private static <T extends HasMetadata> List<T> all(
            InformerEventSource<T, SnapshotSchedule> source, SnapshotSchedule schedule) {
        return Stream.concat(
                        CacheIndex.inNamespace(source, schedule.getMetadata().getNamespace())
                                .map(ResourceID::fromResource),
                        source.getSecondaryResources(schedule).stream().map(ResourceID::fromResource))
                .distinct()
                .flatMap(id -> source.get(id).stream())
                .toList();
    }

    private static <T extends HasMetadata> List<T> live(KubernetesClient client, String namespace, Class<T> kind) {
        return client.resources(kind).inNamespace(namespace).list().getItems();
    }

    private static <T extends HasMetadata> InformerEventSource<T, SnapshotSchedule> source(
            Class<T> kind, BiPredicate<SnapshotSchedule, T> concerns, EventSourceContext<SnapshotSchedule> context) {
        return new InformerEventSource<>(
                InformerConfigurations.on(kind, SnapshotSchedule.class)
                        .withName(kind.getSimpleName())
                        .withSecondaryToPrimaryMapper(object -> affected(kind.cast(object), concerns, context))
                        .withOnUpdateFilter((after, before) -> kind != ElasticCluster.class || isOther(after, before))
                        .build(),
                context);
    }

    /** Only the existence and the spec of a cluster are important for schedules, and not its status. */
    private static boolean isOther(HasMetadata after, HasMetadata before) {
        return !Objects.equals(
                        after.getMetadata().getGeneration(),
                        before.getMetadata().getGeneration())
                || !Objects.equals(
                        after.getMetadata().getUid(), before.getMetadata().getUid());
    }

    private static <T extends HasMetadata> Set<ResourceID> affected(
            T object, BiPredicate<SnapshotSchedule, T> concerns, EventSourceContext<SnapshotSchedule> context) {
        return CacheIndex.inNamespace(context.getPrimaryCache(), object.getMetadata().getNamespace())
                .filter(schedule -> concerns.test(schedule, object))
                .map(ResourceID::fromResource)
                .collect(Collectors.toSet());
    }
}
