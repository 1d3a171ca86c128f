package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.api.content.CopyJobSpec;
import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSide;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationSpecBuilder;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.api.snapshot.NewIndex;
import dev.shardwright.base.elasticsearch.layout.IndexEntries;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.Digest;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.content.plan.objects.ObjectChange;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Observed;
import dev.shardwright.content.plan.objects.OwnerMark;
import dev.shardwright.content.plan.objects.Section;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which Migrations a ClusterContent needs for its indices with copyFrom, and which it deletes. */
public record CopyMigrations(ClusterContent content, Declared declared, OwnerRule owners, Observed.Indices indices) {
    /**
     * The settings of a new index while it is filled. It keeps its replicas, so that the loss of a node makes neither
     * the cluster red nor a backup partial.
     */
    private static final Map<String, Object> DURING_COPY = Map.of("refresh_interval", "-1");

    /**
     * The Migrations to create: those that do not exist yet, and whose templates are applied. One runs at a time in a
     * cluster, because each checks the room for itself alone.
     */
    public List<Migration> missing(ContentPlan plan) {
        Set<ObjectId> open = Stream.concat(
                        plan.changes().stream().map(ObjectChange::id),
                        plan.problems().stream().map(ObjectFinding::id))
                .collect(Collectors.toSet());
        return wanted().stream()
                .filter(copy -> indices.copies().stream()
                        .noneMatch(other -> nameOf(other).equals(nameOf(copy))
                                || other.getSpec()
                                        .newIndex()
                                        .name()
                                        .equals(copy.getSpec().newIndex().name())))
                .filter(copy -> content.getSpec().dryRun()
                        || Collections.disjoint(
                                open,
                                IndexRule.templatesOf(copy.getSpec().newIndex().name(), declared)))
                .limit(
                        content.getSpec().dryRun()
                                ? Long.MAX_VALUE
                                : indices.copies().stream().anyMatch(CopyMigrations::runs) ? 0 : 1)
                .toList();
    }

    private static boolean runs(Migration copy) {
        return !copy.getSpec().onlyChecks() && !Conditions.isTrue(copy, "Stalled");
    }

    /**
     * The Migrations to delete: those that have succeeded, or that the spec no longer has in this form. One that has
     * switched ends first, and a dry run ends no copy.
     */
    public List<Migration> surplus() {
        Set<Optional<String>> revisions = wanted().stream()
                .map(copy -> Labels.annotation(copy, Labels.REVISION))
                .collect(Collectors.toSet());
        return indices.copies().stream()
                .filter(copy ->
                        copy.getSpec().newIndex().content().equals(nameOf(content)) && !copy.isMarkedForDeletion())
                .filter(copy -> hasSwitched(copy)
                        ? copy.getStatus().phase() == Phase.Switched
                                && copy.getStatus().controlIndex() == null
                        : !revisions.contains(Labels.annotation(copy, Labels.REVISION))
                                && (copy.getSpec().onlyChecks()
                                        || !content.getSpec().dryRun()))
                .toList();
    }

    /** The Migrations that go on with another limit for their write block, each with its new cutover. */
    public List<Map.Entry<Migration, Cutover>> withChangedLimit() {
        return wanted().stream()
                .filter(wanted -> !wanted.getSpec().onlyChecks())
                .flatMap(wanted -> indices.copies().stream()
                        .filter(copy -> Labels.annotation(copy, Labels.REVISION)
                                        .equals(Labels.annotation(wanted, Labels.REVISION))
                                && !copy.isMarkedForDeletion()
                                && !hasSwitched(copy)
                                && !copy.getSpec()
                                        .cutover()
                                        .equals(wanted.getSpec().cutover()))
                        .map(copy -> Map.entry(copy, wanted.getSpec().cutover())))
                .toList();
    }

    public static boolean hasSwitched(Migration copy) {
        Phase phase = copy.getStatus() == null ? null : copy.getStatus().phase();
        return phase == Phase.StartingPolicies || phase == Phase.Switched;
    }

    private List<Migration> wanted() {
        CopyFromRule rule = new CopyFromRule(new AliasHolders(owners, declared, indices));
        List<Migration> wanted = new ArrayList<>();
        declared.in(Section.Indices).forEach((name, body) -> {
            ObjectId id = Section.Indices.named(name);
            if (owners.takenByRival(id).isEmpty()
                    && content.getSpec().clusterRef() != null
                    && rule.step(id, body) instanceof CopyFromRule.Copy(var source)) {
                wanted.add(migration(name, source, body));
            }
        });
        return wanted;
    }

    /**
     * The Migration that fills an index from its source. Its name follows from the old index, so no two Migrations ever
     * copy the same one.
     */
    private Migration migration(String index, String source, JsonNode body) {
        ClusterContentSpec spec = content.getSpec();
        ObjectNode definition = OwnerMark.on(Section.Indices, CopyFrom.removedFrom(body), owners.owner());
        if (body.hasNonNull(IndexEntries.DROP)) {
            definition.set(IndexEntries.DROP, body.get(IndexEntries.DROP));
        }
        body.path("aliases").properties().forEach(alias -> definition
                .withObjectProperty("aliases")
                .set(alias.getKey(), AliasDefinition.of(alias.getValue())));
        CopyJobSpec job = Objects.requireNonNullElse(spec.copyJob(), CopyJobSpec.DEFAULT);
        MigrationSide cluster = new MigrationSide(spec.clusterRef(), null, null, null, null);
        Migration migration = new Migration();
        migration.setMetadata(Ownership.metadata(content, "copy-" + Digest.shortOf(List.of(spec.clusterName(), source)))
                .addToAnnotations(
                        Labels.REVISION,
                        Digest.shortOf(List.of(
                                index,
                                source,
                                Bodies.digest(definition),
                                Bodies.digest(((ObjectNode) Bodies.of(job)).without("maxBlockSeconds")),
                                spec.dryRun())))
                .build());
        migration.setSpec(MigrationSpecBuilder.builder()
                .method(MigrationSpec.Method.Documents)
                .dryRun(spec.dryRun() ? true : null)
                .source(cluster)
                .target(cluster)
                .indices(List.of(source))
                .newIndex(new NewIndex(nameOf(content), index, definition.toString()))
                .indexSettings(DURING_COPY)
                .cutover(new Cutover(Cutover.Move.Proceed, null, null, job.blockSeconds()))
                .maxBytesPerSec(job.maxBytesPerSec())
                .podTemplate(job.podTemplate())
                .build());
        return migration;
    }

    private static String nameOf(HasMetadata resource) {
        return resource.getMetadata().getName();
    }
}
