package dev.shardwright.cli.convert.draft;

import static dev.shardwright.cluster.resources.pod.ForeignParts.ECK_FILES;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.LiteralPasswords;
import dev.shardwright.cli.convert.source.SourcePod;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns what the mappings have left of a pod into a podTemplate that the operator accepts. */
final class PodOverlay {
    /** Variables that ECK sets, and that settings or other variables can refer to. */
    private static final Map<String, String> POD_FIELDS = new TreeMap<>(Map.of(
            "POD_NAME", "metadata.name",
            "POD_IP", "status.podIP",
            "NODE_NAME", "spec.nodeName",
            "NAMESPACE", "metadata.namespace"));

    /**
     * What the operator says about a podTemplate.
     *
     * @param container the name of its main container
     * @param volumes the names of its own volumes
     * @param variables the variables of its main container
     * @param problems why it refuses a podTemplate
     */
    record Target(
            String container, Set<String> volumes, Set<String> variables, Function<JsonNode, List<String>> problems) {}

    private final SourcePod pod;
    private final Target target;

    private PodOverlay(SourcePod pod, Target target) {
        this.pod = pod;
        this.target = target;
    }

    /** @param config the settings, which can refer to variables */
    static ObjectNode of(SourcePod pod, Target target, JsonNode config) {
        PodOverlay overlay = new PodOverlay(pod, target);
        overlay.skipDefaults();
        overlay.refuseWhatCannotRun();
        overlay.refusePasswordsInScripts();
        overlay.renameVolumes();
        overlay.refuseMountsWithoutVolume();
        overlay.refuseWhatTheOperatorRefuses();
        overlay.refuseMountsWithoutVolume();
        overlay.skipVolumesWithoutMount();
        ObjectNode template = overlay.template(Set.of());
        pod.template().skip();
        overlay.addVariablesOfEck(template, config);
        return template;
    }

    private void skipDefaults() {
        Field spec = pod.spec();
        spec.get("dnsPolicy").skipIf("ClusterFirst");
        spec.get("restartPolicy").skipIf("Always");
        spec.get("schedulerName").skipIf("default-scheduler");
        spec.get("serviceAccount").skipIf(spec.peek().path("serviceAccountName").asText());
        for (Field container : pod.containers()) {
            container.get("terminationMessagePath").skipIf("/dev/termination-log");
            container.get("terminationMessagePolicy").skipIf("File");
        }
        pod.main().get("name").replace(TextNode.valueOf(target.container()));
        for (String name : target.variables()) {
            Field variable = pod.variable(name);
            if (variable.peek().at("/valueFrom/fieldRef/fieldPath").asText().equals(POD_FIELDS.get(name))) {
                variable.skip();
            }
        }
    }

    private void refuseWhatCannotRun() {
        for (Field container : pod.containers()) {
            if (container.name().isEmpty()) {
                throw container.get("name").invalid("is missing");
            }
            if (container.name().startsWith("elastic-internal-")) {
                ScriptSummary.refuse(container, "it changes a container of ECK, which does not exist here. Remove it");
                continue;
            }
            for (Field variable : container.get("env").items()) {
                if (LiteralPasswords.inSetting(variable.name(), variable.peek().path("value"))) {
                    variable.refuse("it has a password or a key, which is not printed. Put it into a Secret, and add"
                            + " the variable to podTemplate with valueFrom.secretKeyRef");
                }
            }
        }
        pod.spec().get("containers").items().stream()
                .filter(container ->
                        !container.equals(pod.main()) && !container.get("image").exists())
                .forEach(container -> ScriptSummary.refuse(
                        container,
                        "it has no image. Set one, or name it " + target.container() + " to change that container"));
    }

    /** Another container is left out as a whole, because it would do something else without its command. */
    private void refusePasswordsInScripts() {
        String wayOut = "it has a password or a key, which is not printed. Put that into a Secret, and add this to"
                + " podTemplate with a reference to the Secret";
        Predicate<Field> hasPassword = field -> LiteralPasswords.inScript(field.key(), field.rest());
        for (Field container : pod.containers()) {
            Stream.of("command", "args", "lifecycle", "readinessProbe", "livenessProbe", "startupProbe")
                    .map(container::get)
                    .filter(hasPassword)
                    .map(field -> container.equals(pod.main()) ? field : container)
                    .distinct()
                    .forEach(part -> ScriptSummary.refuse(part, wayOut));
        }
        pod.template().get("metadata", "annotations").entries().stream()
                .filter(hasPassword)
                .forEach(annotation -> annotation.refuse(wayOut));
    }

    private void renameVolumes() {
        for (Field volume : pod.spec().get("volumes").items()) {
            if (target.volumes().contains(volume.name())) {
                TextNode free = TextNode.valueOf("own-" + volume.name());
                volume.get("name").replace(free);
                mounts().filter(mount -> mount.name().equals(volume.name()))
                        .forEach(mount -> mount.get("name").replace(free));
            }
        }
    }

    private void refuseMountsWithoutVolume() {
        mounts().filter(mount -> !pod.volumeOf(mount).exists())
                .filter(mount -> !mount.rest().path("name").asText().equals(Names.DATA_VOLUME)
                        || !target.container().equals(Names.CONTAINER))
                .toList()
                .forEach(mount -> mount.refuse("the new pods do not have this volume. Add both to podTemplate"));
    }

    private void skipVolumesWithoutMount() {
        Set<String> mounted = mounts().map(Field::name).collect(Collectors.toSet());
        Set<String> before = pod.spec().peek().findValues("volumeMounts").stream()
                .flatMap(JsonNode::valueStream)
                .map(mount -> mount.path("name").asText())
                .collect(Collectors.toSet());
        for (Field volume : pod.spec().get("volumes").items()) {
            if (mounted.contains(volume.name())) {
                continue;
            }
            if (before.contains(volume.name())) {
                volume.skip();
            } else if (volume.name().matches("(elastic|kibana-).*")) {
                volume.refuse("no container mounts it, and the operator does not replace its own volumes. Add it to"
                        + " podTemplate with a mount");
            }
        }
    }

    /** Adds the parts one by one, so that each problem costs only the part that causes it. */
    private void refuseWhatTheOperatorRefuses() {
        if (problems(Set.of()).isEmpty()) {
            return;
        }
        List<Field> parts = parts();
        Set<Field> later = new HashSet<>(parts);
        for (Field part : parts) {
            later.remove(part);
            problems(later).stream().findFirst().ifPresent(problem -> ScriptSummary.refuse(part, problem));
        }
    }

    private List<String> problems(Set<Field> without) {
        ObjectNode template = template(without);
        return template.toString().contains(ECK_FILES)
                ? List.of("the files of ECK in " + ECK_FILES + " do not exist here. Remove it, or mount your own")
                : target.problems().apply(template);
    }

    /** Mounts come before init containers, which the operator accepts only with some mounts. */
    private List<Field> parts() {
        Field metadata = pod.template().get("metadata");
        Stream<Field> ofMain =
                pod.main().entries().stream().filter(field -> !field.key().equals("name"));
        return Stream.of(metadata.entries().stream(), ofMain, pod.spec().entries().stream())
                .flatMap(Function.identity())
                .flatMap(field -> switch (field.key()) {
                    case "labels", "annotations", "securityContext" -> field.entries().stream();
                    case "env",
                            "volumeMounts",
                            "volumes",
                            "containers",
                            "initContainers",
                            "topologySpreadConstraints" -> field.items().stream();
                    default -> Stream.of(field);
                })
                .filter(part -> !part.equals(pod.main()))
                .toList();
    }

    private ObjectNode template(Set<Field> without) {
        Set<Field> all = new HashSet<>(without);
        if (pod.main().rest(without).size() == 1) {
            all.add(pod.main());
        }
        return pod.template().rest(all) instanceof ObjectNode rest ? rest : JsonNodeFactory.instance.objectNode();
    }

    private Stream<Field> mounts() {
        return pod.containers().stream().flatMap(container -> container.get("volumeMounts").items().stream());
    }

    private void addVariablesOfEck(ObjectNode template, JsonNode config) {
        String users = config + pod.main().peek().toString();
        POD_FIELDS.forEach((name, path) -> {
            boolean needed = users.contains("${" + name + "}") || users.contains("$(" + name + ")");
            if (needed
                    && !target.variables().contains(name)
                    && !pod.variable(name).exists()) {
                // A variable can refer only to those before it.
                mainOf(template, target.container())
                        .withArray("env")
                        .insertObject(0)
                        .put("name", name)
                        .withObject("/valueFrom/fieldRef")
                        .put("fieldPath", path);
            }
        });
    }

    static ObjectNode mainOf(ObjectNode template, String name) {
        ArrayNode containers = template.withArray("/spec/containers");
        return containers
                .valueStream()
                .filter(container -> container.path("name").asText().equals(name))
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseGet(() -> containers.insertObject(0).put("name", name));
    }
}
