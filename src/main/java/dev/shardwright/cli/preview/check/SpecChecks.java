package dev.shardwright.cli.preview.check;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HasCluster;
import dev.shardwright.api.Reason;
import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.LifecycleReason;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.ScheduleReason;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.connection.ExternalCluster;
import dev.shardwright.base.connection.directory.IdentitySupport;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.cli.preview.PreviewFinding;
import dev.shardwright.cli.preview.Resources;
import dev.shardwright.cli.validation.ContentSpecCheck;
import dev.shardwright.cli.validation.KibanaSpecCheck;
import dev.shardwright.lifecycle.plan.ParsedSpec;
import dev.shardwright.migration.MigrationSpecCheck;
import dev.shardwright.snapshot.repository.plan.RepositorySpecCheck;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreSpecCheck;
import dev.shardwright.snapshot.schedule.plan.ParsedSchedule;
import dev.shardwright.user.plan.AdmissionRule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Asks the code of each kind for the problems of a spec. The baseline does that for the pods of an ElasticCluster and of a
 * Kibana, because their rules depend on what runs.
 *
 * @param earlier the resource before the change
 */
record SpecChecks(Resources resources, Supplier<Optional<HasMetadata>> earlier) {

    /**
     * Returns the problems of the spec of a resource, with those of the external clusters that it names.
     *
     * @param exists whether it is known that the resource exists already
     */
    List<PreviewFinding> problems(HasMetadata resource, boolean exists) {
        List<ResourceFinding> problems = new ArrayList<>(ofKind(resource));
        if (resource instanceof Kibana kibana && !exists) {
            KibanaSpecCheck.ofNewKeys(kibana, resources.beside(Kibana.class, kibana))
                    .ifPresent(problems::add);
        }
        clusters(resource).forEach((field, cluster) -> {
            if (cluster.external() != null) {
                ExternalCluster.problem(cluster.external())
                        .ifPresent(why ->
                                problems.add(ResourceFinding.stalled(ConnectionReason.InvalidSpec, field + "." + why)));
            }
        });
        return problems.stream().map(PreviewFinding::of).toList();
    }

    /** The parts of a spec that can have the address of an external cluster, by their field. */
    private static Map<String, HasCluster> clusters(HasMetadata resource) {
        return switch (resource) {
            case CustomResource<?, ?> own when own.getSpec() instanceof HasCluster spec -> Map.of("spec", spec);
            case Migration migration ->
                new TreeMap<>(Map.of(
                        "spec.source",
                        migration.getSpec().source(),
                        "spec.target",
                        migration.getSpec().target()));
            case Restore restore
            when restore.getSpec().compareWith() != null ->
                Map.of("spec.compareWith", restore.getSpec().compareWith());
            default -> Map.of();
        };
    }

    private List<ResourceFinding> ofKind(HasMetadata resource) {
        return switch (resource) {
            case SnapshotRepository repository -> repository(repository);
            case SnapshotSchedule schedule ->
                stalled(ScheduleReason.InvalidSchedule, ParsedSchedule.of(schedule.getSpec()).problems().stream());
            case Restore restore -> restore(restore);
            case Migration migration -> invalid(MigrationSpecCheck.problem(migration));
            case IndexLifecycle lifecycle ->
                stalled(LifecycleReason.InvalidSpec, ParsedSpec.of(lifecycle.getSpec()).problems().stream());
            case ClusterContent content -> content(content);
            case Kibana kibana ->
                KibanaSpecCheck.ofExternalLogin(kibana, name -> resources.secret(kibana, name)).stream()
                        .toList();
            case ElasticUser user -> user(user);
            default -> List.of();
        };
    }

    private List<ResourceFinding> content(ClusterContent content) {
        List<ResourceFinding> problems = new ArrayList<>(ContentSpecCheck.problems(
                content.getSpec(), () -> earlier.get().map(old -> ((ClusterContent) old).getSpec())));
        resources
                .cluster(content, content.getSpec())
                .flatMap(cluster -> ContentSpecCheck.ofVersion(
                        content.getSpec(), cluster.getSpec().version()))
                .ifPresent(problems::add);
        return problems;
    }

    private List<ResourceFinding> repository(SnapshotRepository repository) {
        return RepositorySpecCheck.problems(
                repository,
                resources.beside(SnapshotRepository.class, repository),
                resources
                        .cluster(repository, repository.getSpec())
                        .map(cluster -> new IdentitySupport(cluster.getSpec().version(), false)));
    }

    private List<ResourceFinding> restore(Restore restore) {
        RestoreSpec spec = restore.getSpec();
        List<ResourceFinding> problems = new ArrayList<>(invalid(RestoreSpecCheck.of(spec)));
        Optional<RepositoryRef> reference = spec.repositoryRef() != null
                ? Optional.of(spec.repositoryRef())
                : resources
                        .find(Snapshot.class, restore, spec.snapshotRef().name())
                        .map(snapshot -> snapshot.getSpec().repositoryRef());
        reference
                .flatMap(found -> resources.find(SnapshotRepository.class, restore, found.name()))
                .ifPresent(repository -> problems.addAll(invalid(RestoreSpecCheck.ofRepository(spec, repository))));
        return problems;
    }

    private List<ResourceFinding> user(ElasticUser user) {
        // A user without a namespace can be applied to that of its cluster, where it needs no grant.
        Optional<ElasticCluster> cluster = user.getMetadata().getNamespace().isEmpty()
                ? Optional.empty()
                : resources.find(
                        ElasticCluster.class,
                        user.clusterNamespace(),
                        user.getSpec().clusterRef().name());
        return (cluster.isPresent() ? AdmissionRule.refusal(cluster.get(), user) : AdmissionRule.invalid(user))
                .stream().toList();
    }

    private static List<ResourceFinding> invalid(Optional<String> problem) {
        return stalled(RestoreReason.InvalidSpec, problem.stream());
    }

    private static List<ResourceFinding> stalled(Reason reason, Stream<String> problems) {
        return problems.map(message -> ResourceFinding.stalled(reason, message)).toList();
    }
}
