package dev.shardwright.takeover.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.takeover.objects.DataKey;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.Metadata;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.objects.Selectors;
import io.fabric8.kubernetes.api.model.ConfigMapKeySelector;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A StatefulSet of the old owner, and what its pods read from variables and mounted files. */
public record NodeSet(SourceKind kind, StatefulSet statefulSet, Container container, Namespace namespace) {
    private static final String HOME = "/usr/share/elasticsearch";

    /** The result is empty if no known source has created the StatefulSet. */
    public static Optional<NodeSet> of(StatefulSet set, Namespace namespace) {
        if (Metadata.labels(set).containsKey(Labels.CLUSTER)) {
            return Optional.empty();
        }
        for (Container container : set.getSpec().getTemplate().getSpec().getContainers()) {
            Optional<SourceKind> kind = kindOf(set, container);
            if (kind.isPresent()) {
                return Optional.of(new NodeSet(kind.get(), set, container, namespace));
            }
        }
        return Optional.empty();
    }

    /** It uses the marks that convert uses, but takes no StatefulSet for Elastic's chart that only resembles it. */
    private static Optional<SourceKind> kindOf(StatefulSet set, Container container) {
        boolean hasUsualName = container.getName().equals(Names.CONTAINER);
        if (isOfEck(set)) {
            return hasUsualName ? Optional.of(SourceKind.ECK) : Optional.empty();
        }
        List<String> variables = container.getEnv().stream().map(EnvVar::getName).toList();
        // A release with one node has no list of hosts.
        if (variables.contains("ELASTICSEARCH_CLUSTER_HOSTS")
                || (hasUsualName && variables.contains("ELASTICSEARCH_CLUSTER_NAME"))
                || (hasUsualName && variables.contains("ELASTICSEARCH_IS_DEDICATED_NODE"))) {
            return Optional.of(SourceKind.BITNAMI);
        }
        boolean marked = Metadata.annotations(set).containsKey("esMajorVersion")
                || Metadata.labels(set).getOrDefault("chart", "").startsWith("elasticsearch");
        return marked && variables.contains("node.name") ? Optional.of(SourceKind.ELASTIC_CHART) : Optional.empty();
    }

    public static boolean isOfEck(HasMetadata object) {
        return "elasticsearch".equals(Metadata.labels(object).get("common.k8s.elastic.co/type"));
    }

    public String name() {
        return Metadata.name(statefulSet);
    }

    public int replicas() {
        return Objects.requireNonNullElse(statefulSet.getSpec().getReplicas(), 1);
    }

    public List<String> podNames() {
        return IntStream.range(0, replicas())
                .mapToObj(ordinal -> name() + "-" + ordinal)
                .toList();
    }

    public PodSpec podSpec() {
        return statefulSet.getSpec().getTemplate().getSpec();
    }

    public Map<String, String> podLabels() {
        return new TreeMap<>(statefulSet.getSpec().getTemplate().getMetadata().getLabels());
    }

    public Map<String, String> selector() {
        return Selectors.of(statefulSet);
    }

    public boolean selects(Pod pod) {
        return Selectors.matches(statefulSet.getSpec().getSelector(), Metadata.labels(pod));
    }

    /** Returns the name of the headless Service in which the pods publish their names. */
    public String serviceName() {
        return Objects.requireNonNullElse(statefulSet.getSpec().getServiceName(), "");
    }

    public Optional<VolumeMount> dataMount() {
        String path = setting("path.data").orElse(kind == SourceKind.BITNAMI ? "/bitnami/elasticsearch/data" : HOME + "/data");
        return container.getVolumeMounts().stream()
                .filter(mount -> mount.getMountPath().equals(path))
                .findFirst();
    }

    /** Returns the name of the claim template of the data folder, unless the data is on another kind of volume. */
    public Optional<String> claimTemplate() {
        List<String> templates = statefulSet.getSpec().getVolumeClaimTemplates().stream()
                .map(Metadata::name)
                .toList();
        return dataMount().map(VolumeMount::getName).filter(templates::contains);
    }

    public long user() {
        if (container.getSecurityContext() != null && container.getSecurityContext().getRunAsUser() != null) {
            return container.getSecurityContext().getRunAsUser();
        }
        if (podSpec().getSecurityContext() != null && podSpec().getSecurityContext().getRunAsUser() != null) {
            return podSpec().getSecurityContext().getRunAsUser();
        }
        return 1000;
    }

    public int httpPort() {
        return port("http.port",  Names.HTTP_PORT);
    }

    public int transportPort() {
        return port("transport.port",  Names.TRANSPORT_PORT);
    }

    private int port(String setting, int usual) {
        return setting(setting)
                .filter(text -> text.matches("[0-9]{1,5}"))
                .map(Integer::valueOf)
                .orElse(usual);
    }

    public Optional<String> variable(String name) {
        Optional<EnvVar> defined = definition(name);
        if (defined.isPresent()) {
            Optional<DataKey> key = key(defined.get());
            return key.isPresent() ? key.get().text(namespace) : Optional.ofNullable(defined.get().getValue());
        }
        return container.getEnvFrom().reversed().stream()
                .flatMap(source -> key(source, name).stream())
                .flatMap(key -> key.text(namespace).stream())
                .findFirst();
    }

    /** Returns a variable, or the file that the variable with the suffix _FILE names. */
    Optional<String> variableOrFile(String name) {
        return variable(name).or(() -> variable(name + "_FILE").flatMap(this::file).flatMap(key -> key.text(namespace)));
    }

    /** Returns the key from which a variable gets its value when a pod starts. */
    public Optional<DataKey> keyOf(String variable) {
        return definition(variable).flatMap(NodeSet::key);
    }

    /** Of several definitions of a variable, Kubernetes uses the last. */
    private Optional<EnvVar> definition(String name) {
        return container.getEnv().reversed().stream()
                .filter(variable -> variable.getName().equals(name))
                .findFirst();
    }

    private static Optional<DataKey> key(EnvVar variable) {
        if (variable.getValueFrom() == null) {
            return Optional.empty();
        }
        SecretKeySelector secret = variable.getValueFrom().getSecretKeyRef();
        if (secret != null) {
            return Optional.of(DataKey.ofSecret(secret.getName(), secret.getKey()));
        }
        ConfigMapKeySelector map = variable.getValueFrom().getConfigMapKeyRef();
        return map == null ? Optional.empty() : Optional.of(DataKey.ofConfigMap(map.getName(), map.getKey()));
    }

    private static Optional<DataKey> key(EnvFromSource source, String variable) {
        String prefix = Objects.requireNonNullElse(source.getPrefix(), "");
        if (!variable.startsWith(prefix)) {
            return Optional.empty();
        }
        String key = variable.substring(prefix.length());
        return Optional.of(source.getSecretRef() != null
                ? DataKey.ofSecret(source.getSecretRef().getName(), key)
                : DataKey.ofConfigMap(source.getConfigMapRef().getName(), key));
    }

    /** Returns a setting as the image derives it from variables and files. Commas separate the entries of a list. */
    public Optional<String> setting(String name) {
        if (kind == SourceKind.BITNAMI) {
            return new BitnamiSettings(this).find(name);
        }
        Optional<DataKey> yml = kind == SourceKind.ECK
                ? Optional.of(DataKey.ofSecret(name() + "-es-config", "elasticsearch.yml"))
                : file("elasticsearch.yml");
        String inCapitals = "ES_SETTING_" + name.replace("_", "__").replace('.', '_').toUpperCase(Locale.ROOT);
        return variable(name).or(() -> variable(inCapitals)).or(() -> settingIn(yml, name));
    }

    Optional<String> settingIn(Optional<DataKey> yml, String name) {
        return yml.flatMap(key -> key.text(namespace)).flatMap(Json::readYaml).flatMap(all -> find(all, name));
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

    /** Returns where a file comes from. A relative path begins in the configuration folder. */
    public Optional<DataKey> file(String path) {
        Optional<VolumeMount> found = mount(path);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        VolumeMount mount = found.get();
        String rest = absolute(path).substring(folder(mount).length());
        String inVolume = (subPath(mount) + rest).replaceFirst("^/", "");
        return podSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals(mount.getName()))
                .flatMap(volume -> keys(volume, inVolume).stream())
                .filter(key -> key.text(namespace).isPresent())
                .findFirst();
    }

    /** Kubernetes never updates a file that is mounted with a subPath. */
    public boolean isUpdated(String path) {
        return mount(path).filter(mount -> subPath(mount).isEmpty()).isPresent();
    }

    /** Returns the keys that can be at this path of a volume. */
    private static List<DataKey> keys(Volume volume, String path) {
        List<DataKey> keys = new ArrayList<>();
        if (volume.getSecret() != null) {
            keys.add(DataKey.ofSecret(volume.getSecret().getSecretName(), keyAt(volume.getSecret().getItems(), path)));
        }
        if (volume.getConfigMap() != null) {
            keys.add(DataKey.ofConfigMap(volume.getConfigMap().getName(), keyAt(volume.getConfigMap().getItems(), path)));
        }
        if (volume.getProjected() == null) {
            return keys;
        }
        for (VolumeProjection part : volume.getProjected().getSources()) {
            if (part.getSecret() != null) {
                keys.add(DataKey.ofSecret(part.getSecret().getName(), keyAt(part.getSecret().getItems(), path)));
            }
            if (part.getConfigMap() != null) {
                keys.add(DataKey.ofConfigMap(part.getConfigMap().getName(), keyAt(part.getConfigMap().getItems(), path)));
            }
        }
        return keys;
    }

    private static String keyAt(List<KeyToPath> items, String path) {
        return items.stream()
                .filter(item -> item.getPath().equals(path))
                .map(KeyToPath::getKey)
                .findFirst()
                .orElse(path);
    }

    private Optional<VolumeMount> mount(String path) {
        return container.getVolumeMounts().stream()
                .filter(mount -> (absolute(path) + "/").startsWith(folder(mount) + "/"))
                .max(Comparator.comparingInt(mount -> folder(mount).length()));
    }

    private static String folder(VolumeMount mount) {
        return mount.getMountPath().replaceFirst("/$", "");
    }

    private static String subPath(VolumeMount mount) {
        return Objects.requireNonNullElse(mount.getSubPath(), "");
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
        return Metadata.title(statefulSet);
    }
}
