package dev.shardwright.convert;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.elasticsearch.ElasticVersion;
import dev.shardwright.kibana.plan.PodTemplateRule;
import dev.shardwright.kibana.plan.SettingsRule;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.Names;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts a Kibana resource of ECK. */
final class EckKibana {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TypeReference<Map<String, Object>> MAP = new TypeReference<>() {};
    private static final int LONGEST_NAME = 40;
    private static final int MOST_REPLICAS = 100;
    private static final int PORT = 5601;
    private static final Set<String> OWN_VOLUMES = Set.of("config", "http-certs", "data", "logs", "tmp");
    private static final Pattern SERVICE_OF_ECK = Pattern.compile("//([a-z0-9-]+)-es-http\\b");
    private static final Pattern URL = Pattern.compile("https?://[A-Za-z0-9.-]+(?::[0-9]{1,5})?(/[\\w.~/-]*)?");
    private static final List<String> ORDER = ValueList.split("version image replicas clusterRef external basePath"
            + " publicBaseUrl resources http secureSettings metadata config podTemplate");

    private final Field source;
    private final ObjectNode resource;
    private final ObjectNode spec;
    private final Settings settings = new Settings();

    private EckKibana(Field document) {
        Field named = document.get("metadata", "name");
        String name = ResourceMetadata.resourceName(named.requiredText(), LONGEST_NAME);
        if (!name.equals(named.requiredText())) {
            named.warn("this is not a valid name of a Kibana, so its name is " + name + ". Change it if you like");
        }
        source = document.get("spec");
        resource = ResourceMetadata.resource("Kibana", name, document);
        spec = resource.withObjectProperty("spec");
    }

    static ObjectNode convert(Field document, Input input) {
        EckFields.checkApiVersion(document);
        input.convert(document);
        EckKibana kibana = new EckKibana(document);
        ResourceMetadata.copy(document.get("metadata"), kibana.resource);
        return kibana.convert();
    }

    private ObjectNode convert() {
        EckFields.versionAndImage(source, spec);
        spec.put("replicas", source.get("count").integer(0, MOST_REPLICAS).orElse(0));
        settings.addAll(source.get("config"));
        cluster(source.get("elasticsearchRef"));
        address();
        ObjectNode service = ServiceFields.convert(source.get("http", "service"), PORT, resource);
        if (!service.isEmpty()) {
            spec.withObjectProperty("http").set("service", service);
        }
        EckFields.tls(source.get("http", "tls"), spec);
        EckFields.secureSettings(source.get("secureSettings"), spec);
        ObjectNode config = config();
        SourcePod pod = SourcePod.of(source.get("podTemplate"), KibanaNames.CONTAINER);
        Memory.resources(spec, pod.main().get("resources"), source.get("resources"));
        EckFields.checkInheritedMounts(pod);
        ObjectNode template = PodOverlay.of(
                pod, new PodOverlay.Target(KibanaNames.CONTAINER, OWN_VOLUMES, Set.of(), EckKibana::problems), config);
        if (!config.isEmpty()) {
            spec.set("config", config);
        }
        if (!template.isEmpty()) {
            spec.set("podTemplate", template);
        }
        FieldOrder.sort(spec, ORDER);
        return resource;
    }

    private static List<String> problems(JsonNode template) {
        if (template.toString().contains("kibana.k8s.elastic.co/")) {
            return List.of("the new pods do not have the labels of ECK. Add it to podTemplate with labels of your own");
        }
        return PodTemplateRule.problem(JSON.convertValue(template, MAP)).stream()
                .map(finding -> finding.message().replaceFirst("^spec.podTemplate: ", ""))
                .toList();
    }

    private void cluster(Field reference) {
        Optional<String> name = reference.get("name").text().map(ClusterDraft::nameOf);
        Optional<String> namespace = reference.get("namespace").text();
        String own = source.source().namespace();
        if (name.isPresent()
                && (namespace.isEmpty() || own.isEmpty() || namespace.get().equals(own))) {
            spec.putObject("clusterRef").put("name", name.get());
            if (namespace.isPresent() && own.isEmpty()) {
                reference
                        .get("namespace")
                        .warn("clusterRef is in the same namespace. Apply this Kibana in " + namespace.get());
            }
            return;
        }
        ObjectNode external = spec.putObject("external");
        String credentials = "Put url, ca.crt, and username and password of a user with the role kibana_system into a"
                + " Secret, and name it in external.credentialsSecretName";
        Optional<String> secret = reference.get("secretName").text();
        if (name.isPresent()) {
            external.put(
                    "url",
                    "https://" + Names.httpService(name.get()) + "." + namespace.get() + ".svc:" + Names.HTTP_PORT);
            reference.get("namespace").warn("a cluster in another namespace is external. " + credentials);
        } else if (secret.isPresent()) {
            external.put("url", "https://elasticsearch.invalid:9200").put("credentialsSecretName", secret.get());
            reference.get("secretName").warn("the address is in the Secret, which is not read. Set external.url to it");
        } else {
            Settings.Setting hosts =
                    settings.take("elasticsearch.hosts").orElseThrow(() -> reference.invalid("is missing"));
            external.put(
                    "url",
                    ValueList.of(hosts.value()).stream()
                            .filter(URL.asMatchPredicate())
                            .findFirst()
                            .orElseThrow(
                                    () -> hosts.field().invalid("must have an address such as https://search:9200")));
            hosts.refuse("its first address is external.url. " + credentials);
        }
    }

    private void address() {
        settings.peek("server.basePath")
                .filter(path -> path.text().matches("(/[A-Za-z0-9._~-]+)+"))
                .ifPresent(path -> {
                    settings.take(path.name());
                    spec.put("basePath", path.text());
                    if (settings.take("server.rewriteBasePath")
                            .filter(on -> on.is("true"))
                            .isEmpty()) {
                        path.refuse(
                                "Kibana gets server.rewriteBasePath: true. Let your proxy leave the path in requests");
                    }
                });
        settings.peek("server.publicBaseUrl").ifPresent(address -> {
            Matcher url = URL.matcher(address.text().replaceFirst("/$", ""));
            if (url.matches()
                    && Objects.toString(url.group(1), "")
                            .equals(spec.path("basePath").asText())) {
                settings.take(address.name());
                spec.put("publicBaseUrl", url.group());
            }
        });
    }

    private ObjectNode config() {
        settings.skipIf("server.port", String.valueOf(PORT));
        Optional<ElasticVersion> version =
                ElasticVersion.parse(spec.get("version").asText());
        ObjectNode config = settings.config(setting -> SettingsRule.problem(
                        "",
                        SettingsRule.names(
                                JSON.convertValue(spec.objectNode().set(setting.name(), setting.value()), MAP)),
                        version)
                .map(finding -> finding.message().replaceFirst("^: ", "")));
        for (Settings.Setting setting : settings.list()) {
            Matcher service = SERVICE_OF_ECK.matcher(config.path(setting.name()).toString());
            if (service.find()) {
                setting.refuse("it is copied, but names the Service of ECK. When that is gone, write "
                        + Names.httpService(ClusterDraft.nameOf(service.group(1))));
            }
        }
        return config;
    }
}
