package dev.shardwright.preview.loss;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.cluster.resources.PodChanges;
import dev.shardwright.preview.Loss;
import dev.shardwright.preview.Loss.Of;
import dev.shardwright.preview.ResourceReport;
import dev.shardwright.preview.ResourceReportBuilder;
import dev.shardwright.preview.schema.FieldEffect;
import dev.shardwright.preview.schema.SpecField;
import dev.shardwright.snapshot.schedule.RetentionPreview;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides what a change of one resource loses. A change of a destructive field is a loss unless it is known to be safe.
 *
 * @param before the spec; a missing node for a new resource
 * @param after the spec; a missing node for a deleted one
 */
public record LossRule(String kind, JsonNode before, JsonNode after) {
    /** Adds the losses and the changed fields to a report. Fields that restart pods are among the causes of its pools. */
    public ResourceReport addTo(ResourceReport report) {
        if (!report.problems().isEmpty()) {
            return report;
        }
        List<String> fields = before.isMissingNode() || after.isMissingNode()
                ? List.of()
                : SpecField.changed(kind, before, after).stream()
                        .filter(field -> report.pools().isEmpty() || field.effect() != FieldEffect.RESTARTING)
                        .flatMap(LossRule::lines)
                        .toList();
        return ResourceReportBuilder.builder(report).fields(fields).build().losing(losses());
    }

    /** Values of free content can be secrets. */
    private static Stream<String> lines(SpecField field) {
        return field.entries().isEmpty()
                ? Stream.of(PodChanges.described(field.path(), "", field.before(), field.after())
                        .text())
                : field.entries().stream()
                        .map(entry -> entry.path()
                                + (entry.before().isMissingNode()
                                        ? ": added"
                                        : entry.after().isMissingNode() ? ": removed" : ": changed"));
    }

    public List<Loss> losses() {
        if (kind.equals("ClusterContent")) {
            return ContentLosses.of(before, after);
        }
        if (after.isMissingNode()) {
            return ofDeletion().toList();
        }
        if (after.path("dryRun").asBoolean()) {
            return List.of();
        }
        return SpecField.changed(kind, before, after).stream()
                .filter(field -> field.effect() == FieldEffect.DESTRUCTIVE)
                .flatMap(this::of)
                .distinct()
                .toList();
    }

    private Stream<Loss> ofDeletion() {
        return switch (kind) {
            case "ElasticCluster" ->
                unless(retains(before.path("volumeRetention")), Of.volumes, "its volumes are deleted");
            case "Snapshot" ->
                unless(
                        retains(before.path("deletionPolicy")),
                        Of.snapshots,
                        "spec.deletionPolicy: the snapshot is deleted from the repository");
            case "ElasticUser" -> Stream.of(new Loss(Of.access, "its password and its API keys end"));
            case "Migration" ->
                unless(
                        !before.path("cutover").has("service"),
                        Of.access,
                        "spec.cutover.service: clients can lose this Service");
            case "Restore" ->
                unless(
                        !overwrites(before),
                        Of.indices,
                        "if it still runs, the indices that it overwrites can stay incomplete");
            default -> Stream.empty();
        };
    }

    private Stream<Loss> of(SpecField field) {
        return switch (kind) {
            case "Restore" -> ofRestore();
            case "IndexLifecycle" -> ofLifecycle(field);
            case "Migration" ->
                unless(
                        after.at("/cutover/move").asText("Wait").equals("Wait")
                                && !field.before().isArray(),
                        Of.access,
                        "spec.cutover: writes are blocked, and clients move to the other cluster");
            case "SnapshotRepository" -> ofRepository(field);
            default -> before.isMissingNode() ? Stream.empty() : ofExisting(field);
        };
    }

    private Stream<Loss> ofExisting(SpecField field) {
        String at = field.path() + ": ";
        return switch (field.name()) {
            case "volumeRetention" ->
                unless(retains(field.after()), Of.volumes, at + "from now on, deleting the resource deletes all data");
            case "nodePools.storage.replaceLostVolumeAfter" ->
                unless(
                        field.after().isMissingNode(),
                        Of.volumes,
                        at + "the volume of a lost host is given up after this time");
            case "deletionPolicy" ->
                unless(
                        field.after().asText().equals("Retain") || !retains(field.before()),
                        Of.snapshots,
                        at + "the snapshot is no longer always kept");
            case "encryptionKeysSecretName" ->
                Stream.of(new Loss(Of.definitions, at + "with other keys, Kibana cannot read its encrypted objects"));
            case "rotateEvery" ->
                unless(field.after().isMissingNode(), Of.access, at + "a credential that is older ends");
            default ->
                kind.equals("SnapshotSchedule")
                        ? ofSchedule(field)
                        : unless(onlyAdds(field), Of.access, at + "logins or their rights can end");
        };
    }

    private Stream<Loss> ofRestore() {
        boolean hasFeatures = after.path("featureStates").valueStream().anyMatch(name -> !name.asText()
                .equals("none"));
        return Stream.of(
                        unless(
                                !overwrites(after),
                                Of.indices,
                                "spec.conflict: existing indices are overwritten, and lose what was written since the snapshot"),
                        unless(
                                !hasFeatures,
                                Of.access,
                                "spec.featureStates: the data of these features is replaced, such as users, keys or dashboards"),
                        unless(
                                !after.path("includeGlobalState").asBoolean(),
                                Of.definitions,
                                "spec.includeGlobalState: settings, templates, pipelines and policies are replaced"))
                .flatMap(losses -> losses);
    }

    private Stream<Loss> ofLifecycle(SpecField field) {
        boolean isSafe =
                switch (field.name()) {
                    case "rules.deleteAfter", "rules.closeAfter", "rules.optimizeAfter" -> Ages.isNotShorter(field);
                    case "requireSnapshot.proof" -> field.after().asBoolean();
                    case "requireSnapshot.scheduleName" -> field.before().isMissingNode();
                    case "allowDeletionWithoutSnapshot" -> !field.after().asBoolean();
                    case "dryRun", "paused" -> !field.before().asBoolean();
                    default -> false;
                };
        boolean deletes = after.path("rules").has("deleteAfter")
                && !Set.of("rules.closeAfter", "rules.optimizeAfter").contains(field.name());
        return unless(
                isSafe || after.path("paused").asBoolean(),
                deletes ? Of.indices : Of.access,
                deletes
                        ? "indices are deleted that would have stayed longer"
                        : "more indices are closed or blocked for writes");
    }

    private Stream<Loss> ofSchedule(SpecField field) {
        boolean counts = after.path("retention").has("maxCount");
        boolean expires = counts || after.path("retention").has("maxAge");
        boolean isSafe =
                switch (field.name()) {
                    case "retention.maxCount" ->
                        field.after().asInt(Integer.MAX_VALUE) >= field.before().asInt(Integer.MAX_VALUE);
                    case "retention.minCount" ->
                        before.has("retention")
                                && (!expires
                                        || field.after().asInt(1)
                                                >= field.before().asInt(1));
                    case "retention.maxAge" -> Ages.isNotShorter(field);
                    case "schedule" ->
                        !counts
                                || RetentionPreview.isNotMoreOften(
                                        field.before().asText(), field.after().asText());
                    case "suspend" -> !expires || !field.before().asBoolean();
                    case "template.spec.deletionPolicy" ->
                        field.after().asText().equals("Retain") || !retains(field.before());
                    default -> !expires;
                };
        return unless(
                isSafe,
                Of.snapshots,
                field.path()
                        + (field.name().startsWith("template.")
                                ? ": the snapshots that stay can lack what those of today have"
                                : ": snapshots are deleted that would have stayed longer"));
    }

    private Stream<Loss> ofRepository(SpecField field) {
        String secondWriter = field.path() + ": if another cluster still writes here, all snapshots can be damaged";
        return switch (field.name()) {
            case "allowSecondWriter" -> unless(!field.after().asBoolean(), Of.snapshots, secondWriter);
            case "succeeds" ->
                unless(
                        field.after().isMissingNode(),
                        Of.snapshots,
                        secondWriter + ". Retention takes over the earlier ones");
            case "readOnly" ->
                unless(
                        !field.before().asBoolean(),
                        Of.snapshots,
                        field.path() + ": retention can delete snapshots here");
            default ->
                unless(
                        before.isMissingNode(),
                        Of.snapshots,
                        field.path() + ": the snapshots at the old location are out of reach");
        };
    }

    private static boolean overwrites(JsonNode restore) {
        return !restore.path("conflict").asText("Fail").equals("Fail")
                && !restore.path("dryRun").asBoolean();
    }

    static boolean retains(JsonNode policy) {
        return policy.asText("Retain").equals("Retain");
    }

    private static boolean onlyAdds(SpecField field) {
        return field.after().isArray()
                ? field.after()
                        .valueStream()
                        .toList()
                        .containsAll(field.before().valueStream().toList())
                : field.before().isMissingNode() && field.path().contains("[");
    }

    private static Stream<Loss> unless(boolean isSafe, Of of, String message) {
        return isSafe ? Stream.empty() : Stream.of(new Loss(of, message));
    }
}
