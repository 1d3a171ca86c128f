package dev.shardwright.takeover.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.takeover.objects.DataKey;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.objects.Selectors;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A StatefulSet of the old owner, and what its pods read from variables and mounted files. */
public record NodeSet(SourceKind kind, KubeObject statefulSet, JsonNode container, Namespace namespace) {
    private static final String POD = "/spec/template/spec";
    private static final String HOME = "/usr/share/elasticsearch";

    /** Empty if no known source has created it. */
    public static Optional<NodeSet> of(KubeObject set, Namespace namespace) {
        if (set.labels().containsKey(Labels.CLUSTER)) {
            return Optional.empty();
        }
        boolean eck = isOfEck(set);
        for (JsonNode container : set.at(POD + "/containers")) {
            Set<String> variables = new HashSet<>(container.path("env").findValuesAsText("name"));
            if (eck && container.path("name").asText().equals("elasticsearch")) {
                return Optional.of(new NodeSet(SourceKind.ECK, set, container, namespace));
            } else if (!eck && variables.contains("ELASTICSEARCH_CLUSTER_HOSTS")) {
                return Optional.of(new NodeSet(SourceKind.BITNAMI, set, container, namespace));
            } else if (!eck
                    && variables.contains("node.name")
                    && set.annotations().containsKey("esMajorVersion")) {
                return Optional.of(new NodeSet(SourceKind.ELASTIC_CHART, set, container, namespace));
            }
        }
        return Optional.empty();
    }

    public static boolean isOfEck(KubeObject object) {
        return "elasticsearch".equals(object.labels().get("common.k8s.elastic.co/type"));
    }

    public String name() {
        return statefulSet.name();
    }

    public int replicas() {
        return statefulSet.at("/spec/replicas").asInt(1);
    }

    public List<String> podNames() {
        return IntStream.range(0, replicas())
                .mapToObj(ordinal -> name() + "-" + ordinal)
                .toList();
    }

    public Map<String, String> podLabels() {
        return Json.texts(statefulSet.at("/spec/template/metadata/labels"));
    }

    public Map<String, String> selector() {
        return Json.texts(statefulSet.at("/spec/selector/matchLabels"));
    }

    public boolean selects(KubeObject pod) {
        return Selectors.matches(statefulSet.at("/spec/selector"), pod.labels());
    }

    public JsonNode dataMount() {
        String path = kind == SourceKind.BITNAMI
                ? "/bitnami/elasticsearch/data"
                : setting("path.data").orElse(HOME + "/data");
        return Json.entry(container.path("volumeMounts"), "mountPath", path);
    }

    /** The name of the claim template of the data folder; empty if the data is on another kind of volume. */
    public Optional<String> claimTemplate() {
        return statefulSet
                .at("/spec/volumeClaimTemplates")
                .valueStream()
                .map(template -> template.at("/metadata/name").asText())
                .filter(dataMount().path("name").asText()::equals)
                .findFirst();
    }

    public int user() {
        return container
                .at("/securityContext/runAsUser")
                .asInt(statefulSet.at(POD + "/securityContext/runAsUser").asInt(1000));
    }

    public int httpPort() {
        return port("http.port", "ELASTICSEARCH_HTTP_PORT_NUMBER", Names.HTTP_PORT);
    }

    public int transportPort() {
        return port("transport.port", "ELASTICSEARCH_TRANSPORT_PORT_NUMBER", Names.TRANSPORT_PORT);
    }

    private int port(String setting, String variable, int usual) {
        return setting(setting)
                .or(() -> variable(variable))
                .filter(text -> text.matches("[0-9]{1,5}"))
                .map(Integer::valueOf)
                .orElse(usual);
    }

    public Optional<String> variable(String name) {
        JsonNode variable = Json.entry(container.path("env"), "name", name);
        JsonNode secret = variable.at("/valueFrom/secretKeyRef");
        if (secret.isObject()) {
            return new DataKey(
                            Kind.SECRET,
                            secret.path("name").asText(),
                            secret.path("key").asText())
                    .text(namespace);
        }
        return Optional.ofNullable(variable.path("value").textValue()).or(() -> container
                .path("envFrom")
                .valueStream()
                .flatMap(from -> Stream.of(
                        new DataKey(Kind.SECRET, from.at("/secretRef/name").asText(), name),
                        new DataKey(
                                Kind.CONFIG_MAP, from.at("/configMapRef/name").asText(), name)))
                .flatMap(key -> key.text(namespace).stream())
                .findFirst());
    }

    /** A setting from a variable of its name, or from elasticsearch.yml. The entries of a list have commas between them. */
    public Optional<String> setting(String name) {
        Optional<DataKey> yml = kind == SourceKind.ECK
                ? Optional.of(new DataKey(Kind.SECRET, name() + "-es-config", "elasticsearch.yml"))
                : file("elasticsearch.yml");
        return variable(name).or(() -> yml.flatMap(key -> key.text(namespace))
                .flatMap(Json::readYaml)
                .flatMap(all -> find(all, name)));
    }

    private static Optional<String> find(JsonNode map, String name) {
        JsonNode value = map.path(name);
        if (value.isArray()) {
            return Optional.of(value.valueStream().map(JsonNode::asText).collect(Collectors.joining(",")));
        }
        return value.isValueNode()
                ? Optional.of(value.asText())
                : map.propertyStream()
                        .filter(part -> name.startsWith(part.getKey() + "."))
                        .flatMap(part -> find(
                                part.getValue(), name.substring(part.getKey().length() + 1))
                                .stream())
                        .findFirst();
    }

    /** Where a file comes from. A relative path begins in the configuration folder. */
    public Optional<DataKey> file(String path) {
        return mount(path).flatMap(mount -> {
            String rest = absolute(path).substring(folder(mount).length());
            String inVolume = (mount.path("subPath").asText() + rest).replaceFirst("^/", "");
            JsonNode volume = Json.entry(
                    statefulSet.at(POD + "/volumes"), "name", mount.path("name").asText());
            return Stream.concat(
                            Stream.of(volume), volume.at("/projected/sources").valueStream())
                    .flatMap(part -> Stream.of(
                            key(Kind.SECRET, part.path("secret"), inVolume),
                            key(Kind.CONFIG_MAP, part.path("configMap"), inVolume)))
                    .filter(key -> key.text(namespace).isPresent())
                    .findFirst();
        });
    }

    /** Kubernetes never updates a file that is mounted with a subPath. */
    public boolean isUpdated(String path) {
        return mount(path)
                .filter(mount -> mount.path("subPath").asText().isEmpty())
                .isPresent();
    }

    private static DataKey key(Kind kind, JsonNode source, String path) {
        String name = source.path("secretName").asText(source.path("name").asText());
        return new DataKey(
                kind,
                name,
                Json.entry(source.path("items"), "path", path).path("key").asText(path));
    }

    private Optional<JsonNode> mount(String path) {
        return container
                .path("volumeMounts")
                .valueStream()
                .filter(mount -> (absolute(path) + "/").startsWith(folder(mount) + "/"))
                .max(Comparator.comparingInt(mount -> folder(mount).length()));
    }

    private static String folder(JsonNode mount) {
        return mount.path("mountPath").asText().replaceFirst("/$", "");
    }

    private String absolute(String path) {
        String config = kind == SourceKind.BITNAMI ? "/opt/bitnami/elasticsearch/config/" : HOME + "/config/";
        return path.startsWith("/") ? path : config + path;
    }

    public NodeSecurity security() {
        return new NodeSecurity(this);
    }

    @Override
    public String toString() {
        return statefulSet.toString();
    }
}
