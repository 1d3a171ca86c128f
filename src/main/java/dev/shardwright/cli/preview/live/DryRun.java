package dev.shardwright.cli.preview.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.kubernetes.errors.ApiErrors;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cli.kubeconfig.JsonRequests.Resources;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.PreviewFinding;
import dev.shardwright.cli.preview.ResourceId;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.cli.preview.ResourceReport.Change;
import dev.shardwright.cli.preview.ResourceReportBuilder;
import dev.shardwright.cli.preview.live.ApiServer.DeniedException;
import dev.shardwright.cli.preview.schema.Kinds;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One of our resources before and after its manifest is applied.
 *
 * @param before empty if it does not exist, or cannot be read
 * @param after from the API server if possible; empty if it refuses the manifest
 * @param findings its report, to which each check adds
 */
record DryRun(
        ResourceId id,
        Change change,
        Optional<ObjectNode> before,
        Optional<ObjectNode> after,
        ResourceReportBuilder findings,
        boolean lacksNamespace) {
    private static final String NOT_ASKED = "whether the API server accepts it: ";
    private static final int NAMED = 5;

    DryRun {
        findings.change(change);
    }

    boolean is(Class<? extends HasMetadata> kind) {
        return id.kind().equals(HasMetadata.getKind(kind));
    }

    /** The result for a resource that is not in the files. */
    static DryRun unchanged(ResourceId id, ObjectNode live) {
        return new DryRun(id, Change.UNCHANGED, Optional.of(live), Optional.of(live), ResourceReport.of(id), false);
    }

    /** @param newNamespace whether the files contain its namespace */
    static DryRun of(Manifest manifest, Resources kind, ApiServer api, boolean newNamespace) {
        ResourceId id = manifest.id();
        ObjectNode file = manifest.inNamespace();
        file.remove("status");
        ResourceReportBuilder findings = ResourceReport.of(id);
        Optional<ObjectNode> live;
        try {
            live = api.get(kind, id.name());
        } catch (DeniedException e) {
            findings.addUnchecked(NOT_ASKED + e.getMessage());
            findings.addUnchecked("which fields of the existing resource stay or change: " + e.getMessage()
                    + ". The preview uses only the file");
            return new DryRun(id, Change.UNKNOWN, Optional.empty(), Optional.of(file), findings, false);
        }
        Optional<ObjectNode> after = Optional.of(
                live.map(old -> ApplyMethod.of(old).result(old, file)).orElse(file));
        try {
            after = Optional.of(
                    live.isEmpty()
                            ? api.tryCreate(kind, withoutServerFields(file))
                            : update(live.get(), file, kind, api));
        } catch (DeniedException e) {
            findings.addUnchecked(NOT_ASKED + e.getMessage() + ", which a dry run needs too");
        } catch (KubernetesClientException e) {
            if (ApiErrors.isNotFound(e) && live.isEmpty()) {
                notFound(id, Rejection.message(e), newNamespace, findings);
                return new DryRun(id, Change.NEW, live, after, findings, true);
            } else if (Rejection.is(e) || Rejection.isNamespaceTerminating(e)) {
                findings.addProblems(PreviewFinding.of(ConditionReason.Rejected, refusal(Rejection.message(e))));
                Change change = live.isEmpty() ? Change.NEW : Change.CHANGED;
                return new DryRun(id, change, live, Optional.empty(), findings, false);
            } else {
                findings.addUnchecked(NOT_ASKED + Rejection.message(e));
            }
        }
        if (live.isEmpty()) {
            return new DryRun(id, Change.NEW, live, after, findings, false);
        }
        describe(live.get(), file, after.get(), findings);
        return new DryRun(id, Change.between(id, live.get(), after.get()), live, after, findings, false);
    }

    private static ObjectNode update(ObjectNode live, ObjectNode file, Resources kind, ApiServer api) {
        ApplyMethod method = ApplyMethod.of(live);
        String name = live.at("/metadata/name").asText();
        return method.manager().isPresent()
                ? api.tryApply(
                        kind, name, withoutServerFields(file), method.manager().get())
                : api.tryMerge(kind, name, method.patch(file));
    }

    /** A manifest that was exported from a cluster has these fields. */
    private static ObjectNode withoutServerFields(ObjectNode file) {
        ObjectNode copy = file.deepCopy();
        copy.withObjectProperty("metadata").remove(List.of("resourceVersion", "uid", "managedFields"));
        return copy;
    }

    private static void notFound(ResourceId id, String message, boolean newNamespace, ResourceReportBuilder findings) {
        if (!message.startsWith("namespaces ")) {
            findings.addProblems(new PreviewFinding(
                    "CrdMissing",
                    "Kubernetes does not know the kind " + id.kind() + ": install the operator and its CRDs first"));
        } else if (newNamespace) {
            findings.addUnchecked(NOT_ASKED + "the namespace " + id.namespace() + " does not exist yet");
        } else {
            findings.addProblems(new PreviewFinding(
                    "NamespaceMissing",
                    "metadata.namespace: there is no namespace " + id.namespace() + ": create it, or choose another"));
        }
    }

    /** The manifest fits the CRD of this command, so a field that the API server does not know is a newer one. */
    private static String refusal(String message) {
        boolean unknown = message.contains("unknown field") || message.contains("field not declared in schema");
        String cause = message.replaceFirst("^\\S+ \"[^\"]*\" is invalid: ", "");
        return unknown
                ? cause + ". The installed CRD is older than this command: upgrade the operator and its CRDs first"
                : cause;
    }

    private static void describe(ObjectNode live, ObjectNode file, ObjectNode after, ResourceReportBuilder findings) {
        if (live.path("metadata").has("deletionTimestamp")) {
            findings.addBlocked("it is being deleted: apply it again when it is gone");
        }
        List<String> kept = new ArrayList<>();
        JsonNode schema = Kinds.schema(Kinds.type(live.path("kind").asText()).orElseThrow());
        addKept("spec", schema.at("/properties/spec"), file.path("spec"), after.path("spec"), kept);
        if (!kept.isEmpty()) {
            findings.addNotes(ShortList.of(kept, NAMED) + ": not in the file, and kept, because an apply removes only"
                    + " the fields that it has set");
        }
    }

    /** The defaults of the CRD are in no file. */
    private static void addKept(String path, JsonNode schema, JsonNode file, JsonNode after, List<String> kept) {
        if (after.isObject()) {
            after.forEachEntry((name, value) ->
                    addKept(path + "." + name, schema.path("properties").path(name), file.path(name), value, kept));
        } else if (file.isMissingNode()
                && !after.toString().equals(schema.path("default").toString())) {
            kept.add(path);
        }
    }
}
