package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterSpecBuilder;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodePoolBuilder;
import dev.shardwright.api.NodeRole;
import dev.shardwright.api.snapshot.Drill.ThrowAwayCluster;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.OptionalPermission;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.pods.PodTemplateResources;
import dev.shardwright.base.kubernetes.pods.SharedPodTemplate;
import dev.shardwright.cluster.identity.SameStorageAccess;
import dev.shardwright.cluster.users.CopiedLogins;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans the temporary cluster of a drill and its repository. They are needed while the Restore is in progress. The
 * Restore is created first, because it is the record of the drill, and waits for both. If it does not exist any more,
 * they are deleted.
 *
 * @param isOpen whether there is something to do or to wait for
 * @param change the next change
 */
record TemporaryCluster(boolean isOpen, Optional<ScheduleChange> change) {
    static final String NOT_ALLOWED = OptionalPermission.DrillClusters.missing();

    private static final String POOL = "drill";

    /** The time for the cluster to form, and for its repository to become ready. */
    private static final Duration PREPARATION = Duration.ofHours(1);

    /** The drill that needs the cluster now. */
    static Optional<DrillRun> drill(ScheduleView view) {
        return view.drills().stream()
                .filter(d -> d.prefix().isEmpty() && d.isInProgress())
                .findFirst();
    }

    static TemporaryCluster of(ScheduleView view) {
        Optional<DrillRun> drill = drill(view);
        if (drill.isPresent()) {
            // Missing objects are not created again after the start: the Restore then fails.
            return new TemporaryCluster(
                    true, drill.get().hasStarted() ? Optional.empty() : creation(view, drill.get()));
        }
        Optional<HasMetadata> repository = own(view, repository(view));
        Optional<HasMetadata> cluster = own(view, cluster(view));
        return new TemporaryCluster(
                repository.isPresent() || cluster.isPresent(),
                // Without the permission, each attempt fails.
                view.mayDrill() ? deletion(repository).or(() -> deletion(cluster)) : Optional.empty());
    }

    private static Optional<ScheduleChange> creation(ScheduleView view, DrillRun drill) {
        Optional<String> obstacle = obstacle(view);
        if (obstacle.isPresent()) {
            return Optional.of(new ScheduleChange.Delete(drill.restore(), obstacle.get()));
        }
        // A Restore that has lost its status runs again, and can find the objects of a later drill.
        Optional<HasMetadata> ofAnother = Stream.<HasMetadata>concat(repository(view).stream(), cluster(view).stream())
                .filter(object -> !drill.hasCreated(view.schedule(), object))
                .findFirst();
        if (ofAnother.isPresent()) {
            return deletion(ofAnother);
        }
        if (cluster(view).isEmpty()) {
            return Optional.of(new ScheduleChange.Create(createCluster(view, drill.due())));
        }
        return repository(view).isEmpty()
                ? Optional.of(new ScheduleChange.Create(createRepository(view, drill.due())))
                : Optional.empty();
    }

    /**
     * A drill that waits for its repository, or whose recovery does not go on.
     *
     * @param until when it is ended, because it would keep its cluster running and all later drills from starting
     * @param why the message for the status
     */
    record Unprepared(DrillRun drill, Instant until, String why) {
        /** The clock of the API server can be behind that of the operator. */
        static Unprepared since(Instant start, DrillRun drill, String why) {
            return new Unprepared(drill, (start.isAfter(drill.due()) ? start : drill.due()).plus(PREPARATION), why);
        }
    }

    static Optional<Unprepared> unprepared(ScheduleView view) {
        Optional<RecoveryDrillRule> recovery = RecoveryDrillRule.of(view);
        if (recovery.isPresent()) {
            String why = "the recovery of the temporary cluster did not go on within an hour: "
                    + recovery.get().waitsFor();
            return recovery.get()
                    .idleSince()
                    .map(start -> Unprepared.since(start, recovery.get().drill(), why));
        }
        Optional<SnapshotRepository> repository =
                repository(view).filter(r -> DrillRun.isCreatedBy(view.schedule(), r));
        Optional<Instant> created =
                repository.flatMap(r -> Timestamps.parse(r.getMetadata().getCreationTimestamp()));
        Optional<String> blocker = repository.flatMap(RepositoryReadiness::blocker);
        if (created.isEmpty() || blocker.isEmpty()) {
            return Optional.empty();
        }
        return drill(view)
                .filter(drill -> !drill.hasStarted())
                .map(drill -> Unprepared.since(
                        created.get(),
                        drill,
                        "the temporary cluster could not read the snapshots within an hour: " + blocker.get()));
    }

    private static Optional<ScheduleChange> deletion(Optional<HasMetadata> object) {
        return object.filter(o -> !o.isMarkedForDeletion())
                .map(o -> new ScheduleChange.Delete(o, "the drill has ended"));
    }

    /** Why no such drill is possible now; empty if it is possible. */
    static Optional<String> obstacle(ScheduleView view) {
        if (view.schedule().getSpec().drill() == null
                || view.schedule().getSpec().drill().throwAwayCluster() == null) {
            return Optional.of("spec.drill.throwAwayCluster was removed");
        }
        if (!view.mayDrill()) {
            return Optional.of(NOT_ALLOWED);
        }
        for (Optional<? extends HasMetadata> object : List.of(cluster(view), repository(view))) {
            if (object.isPresent() && own(view, object).isEmpty()) {
                return Optional.of("the drill did not create " + Names.withKind(object.get())
                        + ", and needs this name: rename it or this schedule");
            }
        }
        if (view.repository().isEmpty()) {
            return Optional.of(view.repositoryState().message());
        }
        if (view.repository().get().getSpec().clusterRef() == null) {
            return Optional.of(
                    "spec.drill.throwAwayCluster needs a repository with clusterRef, because the temporary cluster"
                            + " gets the same configuration: use scratchIndices");
        }
        if (view.cluster().isEmpty()) {
            return Optional.of("the ElasticCluster of the repository does not exist: the temporary cluster needs its"
                    + " configuration");
        }
        Optional<String> login =
                cluster(view).isEmpty() ? copiedLogin(view.cluster().get()) : Optional.empty();
        return login.or(() -> requestAboveLimit(
                view.schedule().getSpec().drill().throwAwayCluster().resources()));
    }

    private static Optional<String> copiedLogin(ElasticCluster original) {
        return dataPool(original.getSpec()).flatMap(pool -> CopiedLogins.onCommandLine(original, pool)
                .map(setting -> "the command line in " + SharedPodTemplate.field(original, pool.name()) + " of "
                        + Names.withKind(original) + " sets " + setting
                        + ", which would open the temporary cluster to its clients. Move it to config"));
    }

    private static Optional<NodePool> dataPool(ElasticClusterSpec spec) {
        return spec.nodePools().stream().filter(NodePool::holdsShards).findFirst();
    }

    /** The API server accepts such a cluster, but none of its pods could be created. */
    private static Optional<String> requestAboveLimit(ResourceRequirements resources) {
        return Optional.ofNullable(resources).stream()
                .filter(r -> r.getRequests() != null && r.getLimits() != null)
                .flatMap(r -> r.getRequests().entrySet().stream())
                .filter(request -> Optional.ofNullable(resources.getLimits().get(request.getKey()))
                        .filter(limit -> Quantities.isMore(String.valueOf(request.getValue()), limit.toString()))
                        .isPresent())
                .map(request -> "spec.drill.throwAwayCluster.resources.requests." + request.getKey() + ": "
                        + request.getValue() + " is more than the limit. Lower it, or raise the limit")
                .findFirst();
    }

    static Optional<ElasticCluster> cluster(ScheduleView view) {
        return ScheduleView.named(RunName.temporary(view.name()), view.all().clusters());
    }

    static Optional<SnapshotRepository> repository(ScheduleView view) {
        return ScheduleView.named(RunName.temporary(view.name()), view.all().repositories());
    }

    private static Optional<HasMetadata> own(ScheduleView view, Optional<? extends HasMetadata> object) {
        return object.filter(o -> DrillRun.isCreatedBy(view.schedule(), o)).map(o -> o);
    }

    /** Creates the read-only repository with the same storage location. */
    private static SnapshotRepository createRepository(ScheduleView view, Instant due) {
        String name = RunName.temporary(view.name());
        SnapshotRepository repository = new SnapshotRepository();
        repository.setMetadata(DrillRun.metadata(view.schedule(), name, due));
        repository.getMetadata().getAnnotations().put(Labels.COPY_OF, view.repositoryName());
        repository.setSpec(TemporaryRepository.of(view).spec(name));
        return repository;
    }

    /** Creates the cluster. Its pool has the configuration of the first pool that holds shards, and its own size. */
    static ElasticCluster createCluster(ScheduleView view, Instant due) {
        ElasticCluster cluster = new ElasticCluster();
        cluster.setMetadata(DrillRun.metadata(view.schedule(), RunName.temporary(view.name()), due));
        cluster.setSpec(spec(
                view.schedule().getSpec().drill().throwAwayCluster(),
                view.cluster().orElseThrow(),
                TemporaryRepository.of(view).otherAzureClients()));
        cluster.setSpec(CopiedLogins.removedFrom(cluster));
        RecoveryDrillRule.of(view).flatMap(RecoveryDrillRule::restoreFrom).ifPresent(from -> {
            cluster.getMetadata().getAnnotations().put(Labels.ISOLATED, "true");
            cluster.setSpec(ElasticClusterSpecBuilder.builder(cluster.getSpec())
                    .restoreFrom(from)
                    .build());
        });
        return cluster;
    }

    private static ElasticClusterSpec spec(ThrowAwayCluster wanted, ElasticCluster original, Set<String> otherClients) {
        ElasticClusterSpec model = SharedPodTemplate.addTo(original).getSpec();
        Optional<NodePool> data = dataPool(model);
        NodePool pool = NodePoolBuilder.builder()
                .name(POOL)
                .replicas(wanted.replicas())
                .roles(List.of(NodeRole.MASTER, NodeRole.DATA, NodeRole.INGEST))
                .resources(wanted.resources())
                .storage(wanted.storage())
                .config(data.map(NodePool::config).orElse(Map.of()))
                .podTemplate(data.map(NodePool::podTemplate)
                        .map(PodTemplateResources::removedFrom)
                        .orElse(Map.of()))
                .build();
        return SameStorageAccess.of(original, model.temporary(pool), otherClients);
    }
}
