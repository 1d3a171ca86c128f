package dev.shardwright.cli.convert.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The name, labels and annotations of a resource. Those with which another tool keeps its records are not copied. */
public final class ResourceMetadata {
    private static final Pattern OF_TOOLS =
            Pattern.compile("kubectl.kubernetes.io/(last-applied-configuration|restartedAt)"
                    + "|(meta.)?helm.sh/(?!resource-policy).*|app.kubernetes.io/managed-by|argocd.argoproj.io/tracking-id"
                    + "|argocd.argoproj.io/instance|(kustomize|helm).toolkit.fluxcd.io/(name|namespace)"
                    + "|applyset.kubernetes.io/part-of|kapp.k14s.io/(app|association|identity|original.*)"
                    + "|(common|elasticsearch|kibana|association).k8s.elastic.co/(?!pause$).*"
                    + "|elasticsearch.alpha.elastic.co/autoscaling-status"
                    + "|eck.k8s.elastic.co/(orchestration-hints|client-authentication-required|license|watched"
                    + "|es-client-timeout|es-observer-interval|file-based-secure-settings)");
    private static final Pattern OF_ECK =
            Pattern.compile("(eck.k8s|eck.k8s.alpha|common.k8s|elasticsearch.alpha).elastic.co/.*");
    private static final Pattern KNOWN_FINALIZER = Pattern.compile(".*elastic.co.*|foregroundDeletion|orphan");
    private static final Pattern RESERVED =
            Pattern.compile(Pattern.quote(Names.GROUP) + "/.*|app.kubernetes.io/(name|instance|managed-by)");
    private static final int MOST_FOR_ALL_OBJECTS = 50;

    private ResourceMetadata() {}

    public static void skipServerFields(Field metadata) {
        metadata.skipAll(
                "name",
                "namespace",
                "uid",
                "resourceVersion",
                "generation",
                "creationTimestamp",
                "deletionTimestamp",
                "deletionGracePeriodSeconds",
                "selfLink",
                "managedFields",
                "finalizers",
                "ownerReferences");
        Stream.of("labels", "annotations")
                .flatMap(kind -> metadata.get(kind).entries().stream())
                .filter(entry -> OF_TOOLS.matcher(entry.key()).matches())
                .forEach(Field::skip);
    }

    public static ObjectNode resource(String kind, String name, Field document) {
        ObjectNode resource = JsonNodeFactory.instance.objectNode();
        resource.put("apiVersion", Names.GROUP + "/v1alpha1").put("kind", kind);
        ObjectNode metadata = resource.putObject("metadata").put("name", name);
        document.get("metadata", "namespace").text().ifPresent(namespace -> metadata.put("namespace", namespace));
        resource.putObject("spec");
        return resource;
    }

    public static void copy(Field metadata, ObjectNode resource) {
        if (!ValueList.of(metadata.get("finalizers").peek()).stream().allMatch(KNOWN_FINALIZER.asMatchPredicate())) {
            metadata.get("finalizers")
                    .warn(
                            "they are not copied, so nothing delays a deletion. Add them if their controller knows this kind");
        }
        Field annotations = metadata.get("annotations");
        for (String kind : List.of("labels", "annotations")) {
            List<String> wanted = annotations
                    .get("eck.k8s.alpha.elastic.co/propagate-" + kind)
                    .text()
                    .map(ValueList::split)
                    .orElse(List.of());
            for (Field entry : metadata.get(kind).entries()) {
                if (entry.key().endsWith("/propagate-annotations")) {
                    continue;
                }
                // Argo CD can mark its objects with this label, and prunes each that has it and is not in Git.
                if (entry.isLive() && entry.key().equals(Labels.INSTANCE)) {
                    entry.skip();
                    continue;
                }
                if (OF_ECK.matcher(entry.key()).matches()) {
                    instruction(entry);
                    continue;
                }
                resource.withObject("/metadata/" + kind)
                        .put(entry.key(), entry.text().orElse(""));
                if (wanted.contains("*") || wanted.contains(entry.key())) {
                    forAllObjects(entry, kind, resource);
                }
            }
        }
    }

    private static void instruction(Field annotation) {
        String name = annotation.key().substring(annotation.key().indexOf('/') + 1);
        switch (name) {
            case "managed", "pause", "pause-orchestration" -> {
                boolean stopsEck = annotation.peek().asText().equals(String.valueOf(!name.equals("managed")));
                // In a running resource, this is the first step of a move, and must not stop its next steps.
                if (stopsEck && !annotation.isLive()) {
                    annotation.warn("only ECK reads it. To stop this operator too, set paused: true");
                }
                annotation.skip();
            }
            case "autoscaling-spec" ->
                annotation.refuse("autoscaling ends, and the pools get a fixed size. Add autoscaling to data pools: it"
                        + " changes nodes and disks, but not CPU and memory");
            case "downward-node-labels" ->
                annotation.refuse("only ECK copies labels of the host to the pods. For zones, set placement.zoneKey");
            default ->
                annotation.refuse("only ECK reads it. Remove it, and see the fields of update in docs/reference.md");
        }
    }

    /** Adds a label or an annotation to spec.metadata. */
    public static void forAllObjects(Field entry, String kind, ObjectNode resource) {
        add(entry, "/spec/metadata/" + kind, resource);
    }

    /** Adds a label or an annotation to the map at this pointer. */
    public static void add(Field entry, String pointer, ObjectNode parent) {
        String value = entry.text().orElse("");
        JsonNode known = parent.at(pointer);
        if (RESERVED.matcher(entry.key()).matches()) {
            entry.refuse("the operator sets it on its objects. Select them by another label");
        } else if (known.size() >= MOST_FOR_ALL_OBJECTS
                || !known.path(entry.key()).asText(value).equals(value)) {
            entry.refuse("the new field has one value for each key, and at most " + MOST_FOR_ALL_OBJECTS
                    + " entries. Choose there what to keep");
        } else {
            parent.withObject(pointer).put(entry.key(), value);
        }
    }

    /** The name itself if it is valid, or else a similar one that is. */
    public static String validName(String name, int longest) {
        String valid =
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-").replaceAll("^-+|-+$", "");
        if (valid.length() <= longest && !valid.isEmpty()) {
            return valid;
        }
        String hash = "%04x".formatted(name.hashCode() & 0xffff);
        return (valid.substring(0, Math.min(valid.length(), longest - hash.length() - 1)) + "-" + hash)
                .replaceAll("^-", "");
    }

    /** The names of Services begin with it, and these must begin with a letter. */
    public static String resourceName(String name, int longest) {
        return validName(name.matches("(?s)[A-Za-z].*") ? name : "es-" + name, longest);
    }
}
