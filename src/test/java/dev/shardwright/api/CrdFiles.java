package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.kubernetes.references.NameReferences;
import dev.shardwright.base.kubernetes.status.DeploymentHealth;
import dev.shardwright.cli.preview.schema.Kinds;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.kubernetes.client.CustomResource;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The files that are generated from the types in {@code api}: the CRDs, the field reference, the tables of reasons, the
 * lists of the kubectl plugin, and the Argo CD settings. They are checked in. {@link GeneratedCrdTest} compares and
 * rewrites them.
 *
 * <p>Nearly everything comes from the annotations of the types. This class adds what the generator cannot express.
 */
final class CrdFiles {
    private static final String HEADER =
            "# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.\n";

    /** The longest name of an index. */
    private static final int LONGEST_NAME = 255;

    /** The longest host name. */
    private static final int LONGEST_HOST = 253;

    private static final int MOST_LABELS = 50;
    private static final int LONGEST_LABEL = 63;

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR));

    private CrdFiles() {}

    /** The content of each file, by path relative to the repository root. */
    static Map<Path, String> all() {
        List<ObjectNode> crds = List.of(
                crd(ElasticCluster.class, CrdFiles::finishElasticCluster),
                crd(SnapshotRepository.class, CrdFiles::finishSnapshotRepository),
                crd(Snapshot.class, CrdFiles::finishSnapshot),
                crd(SnapshotSchedule.class, CrdFiles::finishSnapshotSchedule),
                crd(Restore.class, CrdFiles::finishRestore),
                crd(Migration.class, CrdFiles::finishMigration),
                crd(Kibana.class, CrdFiles::finishKibana),
                crd(ElasticUser.class, CrdFiles::finishElasticUser),
                crd(IndexLifecycle.class, CrdFiles::finishIndexLifecycle),
                crd(ClusterContent.class, CrdFiles::finishClusterContent));
        Map<Path, String> files = new LinkedHashMap<>();
        crds.forEach(crd -> files.put(
                Path.of("deploy/crds/%s.yaml".formatted(crd.at("/metadata/name").asText())), HEADER + yaml(crd)));
        files.putAll(KindLists.files(crds, HEADER));
        files.putAll(KindPages.files(crds));
        files.putAll(ReasonLists.files());
        files.put(ReportedSpecs.FILE, HEADER + ReportedSpecs.of(specs()));
        files.put(NameReferences.FILE, HEADER + NameReferences.yaml());
        files.put(PluginAdvice.FILE, PluginAdvice.table());
        files.put(
                ArgoCdConfig.FILE,
                ArgoCdConfig.yaml(
                        files.get(ReasonLists.HEALTH),
                        crds.stream()
                                .map(crd -> crd.at("/spec/names/kind").asText())
                                .toList()));
        return files;
    }

    /** The type of the spec of each kind. */
    private static Map<String, Class<?>> specs() {
        Map<String, Class<?>> specs = new LinkedHashMap<>();
        Kinds.names()
                .forEach(kind -> specs.put(kind, typeArgument(Kinds.type(kind).orElseThrow(), 0)));
        return specs;
    }

    /** Adds the parts of the ElasticCluster schema that annotations cannot express. */
    private static void finishElasticCluster(SchemaEditor schema) {
        finish(schema)
                .listMap("spec.nodePools", "name")
                .listSet("spec.nodePools[].roles")
                .listSet("spec.plugins")
                .maxItemLength("spec.plugins", LONGEST_NAME)
                .listMap("spec.secureSettings", "secretName")
                .listMap("spec.auth.users", "secretName")
                .listMap("spec.auth.roles", "secretName")
                .listMap("spec.auth.userFiles", "secretName")
                .listMap("spec.auth.grants", "namespace")
                .maxItemLength("spec.auth.grants[].roles", LONGEST_NAME)
                .listSet("spec.http.service.pools")
                .maxItemLength("spec.http.service.pools", LONGEST_LABEL)
                .itemFormat("spec.http.service.loadBalancerSourceRanges", "cidr")
                .itemFormat("spec.nodePools[].service.loadBalancerSourceRanges", "cidr")
                .remove("spec.nodePools[].service", "pools")
                .withoutDefault("spec.nodePools[].service.type")
                .maxItemLength("spec.takeover.seedHosts", LONGEST_HOST)
                .listMap("status.plan", "node")
                .listMap("status.autoscaling", "pool")
                .maxItemLength("spec.http.tls.subjectAltNames", LONGEST_HOST)
                .listSet("spec.http.tls.trustSecrets")
                .maxItemLength("spec.http.tls.trustSecrets", LONGEST_HOST);
        metadata(schema, "spec.metadata");
        metadata(schema, "spec.nodePools[].storage.metadata");
        labels(schema, "spec.http.service");
        labels(schema, "spec.nodePools[].service");
        peers(schema, "spec.networkPolicy.httpFrom[]");
        resources(schema, "spec.nodePools[].resources");
    }

    private static void finishElasticUser(SchemaEditor schema) {
        finish(schema).listSet("spec.roles").maxItemLength("spec.roles", LONGEST_NAME);
    }

    private static void finishSnapshotRepository(SchemaEditor schema) {
        finish(schema).maxValueLength("spec.settings", LONGEST_NAME);
    }

    private static void finishSnapshot(SchemaEditor schema) {
        finish(schema)
                .maxItemLength("spec.indices", LONGEST_NAME)
                .maxItemLength("spec.featureStates", LONGEST_NAME)
                .fixedOnceStarted(
                        "the spec cannot change after the Snapshot has started, except for deletionPolicy: create a"
                                + " new Snapshot",
                        "repositoryRef",
                        "indices",
                        "includeGlobalState",
                        "featureStates",
                        "ignoreUnavailable",
                        "partial",
                        "samples");
    }

    private static void finishSnapshotSchedule(SchemaEditor schema) {
        finish(schema)
                .maxItemLength("spec.template.spec.indices", LONGEST_NAME)
                .maxItemLength("spec.template.spec.featureStates", LONGEST_NAME)
                .maxItemLength("spec.drill.indices", LONGEST_NAME);
        resources(schema, "spec.drill.throwAwayCluster.resources");
        metadata(schema, "spec.drill.throwAwayCluster.storage.metadata");
    }

    private static void finishRestore(SchemaEditor schema) {
        finish(schema)
                .maxItemLength("spec.indices", LONGEST_NAME)
                .maxItemLength("spec.featureStates", LONGEST_NAME)
                .maxItemLength("spec.ignoreIndexSettings", LONGEST_NAME);
    }

    private static void finishMigration(SchemaEditor schema) {
        finish(schema)
                .maxValueLength("spec.repository.settings", LONGEST_NAME)
                .maxItemLength("spec.indices", LONGEST_NAME)
                .maxItemLength("spec.ignoreIndexSettings", LONGEST_NAME)
                .maxItemLength("spec.definitions.include", LONGEST_NAME)
                .maxItemLength("spec.definitions.skip", LONGEST_NAME)
                .fixedOnceStarted(
                        "the spec cannot change after the Migration has started, except for cutover, definitions,"
                                + " ignoreIndexSettings, maxBytesPerSec and podTemplate: create a new Migration",
                        "source",
                        "target",
                        "method",
                        "dryRun",
                        "pods",
                        "newIndex",
                        "repository",
                        "indices",
                        "rename",
                        "indexSettings",
                        "verification");
    }

    private static void finishIndexLifecycle(SchemaEditor schema) {
        finish(schema).maxItemLength("spec.indices", LONGEST_NAME);
    }

    private static void finishClusterContent(SchemaEditor schema) {
        finish(schema);
        Stream.of(
                        "componentTemplates",
                        "indexTemplates",
                        "ingestPipelines",
                        "lifecyclePolicies",
                        "synonymSets",
                        "roles",
                        "roleMappings",
                        "indices")
                .forEach(field -> schema.mapOfAnyObjects("spec." + field));
    }

    /** The HTTP port has the same fields as that of an ElasticCluster, and behaves differently in some of them. */
    private static void finishKibana(SchemaEditor schema) {
        finish(schema)
                .listMap("spec.secureSettings", "secretName")
                .remove("spec.http.service", "pools")
                .itemFormat("spec.http.service.loadBalancerSourceRanges", "cidr")
                .remove("spec.http.tls", "clientAuthentication")
                .remove("spec.http.tls", "clientCAs")
                .remove("spec.http.tls", "trustSecrets")
                .replaceInRules(
                        "spec.http.tls", "(has(self.secretName) && !has(self.trustSecrets))", "has(self.secretName)")
                .replaceInRules("spec.http.tls", ", or prepare a change with trustSecrets", "")
                .maxItems("spec.http.tls.subjectAltNames", 50)
                .describe("spec.secureSettings[].secretName", "Name of a Secret in this namespace.")
                .describe(
                        "spec.external.credentialsSecretName",
                        "Secret with username and password: a user with the role kibana_system. Kibana refuses the user"
                                + " elastic. Its key url lists the addresses to which the password may be sent, one per"
                                + " line; scheme, host and port of external.url must be among them. Its key ca.crt contains"
                                + " the certificate authorities to trust (default: the public ones). Secrets that the"
                                + " operator created are refused.")
                .describe("spec.external.flavor", "Elasticsearch.")
                .describe("spec.http.service", "The Service <name>-kibana-http, at which users open Kibana.")
                .describe(
                        "spec.http.tls.disabled", "true: plain HTTP, for example behind a service mesh. Default false.")
                .describe(
                        "spec.http.tls.subjectAltNames",
                        "More host names and IP addresses for the certificate that the operator issues. It always has"
                                + " the names of the Service, localhost, and the host of publicBaseUrl.")
                .maxItemLength("spec.http.tls.subjectAltNames", LONGEST_HOST);
        metadata(schema, "spec.metadata");
        labels(schema, "spec.http.service");
        resources(schema, "spec.resources");
    }

    private static SchemaEditor finish(SchemaEditor schema) {
        conditions(schema, "status.conditions");
        return schema.required("", "spec").defaultValue("status", DeploymentHealth.defaultStatus());
    }

    /**
     * Requests and limits. In a pod, cpu can be a number such as 0.5, but no schema type allows both decimal numbers
     * and strings.
     */
    private static void resources(SchemaEditor schema, String path) {
        schema.remove(path, "claims")
                .describe(path + ".requests", "What the scheduler reserves, for example cpu: 500m, memory: 2Gi.")
                .describe(path + ".limits", "What the container may use at most, for example memory: 2Gi.")
                .maxValueLength(path + ".requests", 32)
                .maxValueLength(path + ".limits", 32)
                .onlyKnown(path + ".requests", "memory")
                .onlyKnown(path + ".limits", "memory");
    }

    private static void metadata(SchemaEditor schema, String path) {
        labels(schema, path);
        schema.maxProperties(path + ".annotations", MOST_LABELS);
    }

    private static void labels(SchemaEditor schema, String path) {
        schema.maxProperties(path + ".labels", MOST_LABELS).maxValueLength(path + ".labels", LONGEST_LABEL);
    }

    /** Describes the fields of a NetworkPolicyPeer, and requires those that Kubernetes requires. */
    private static void peers(SchemaEditor schema, String path) {
        schema.describe(path + ".podSelector", "Pods by their labels. Without namespaceSelector: in this namespace.")
                .describe(path + ".namespaceSelector", "Namespaces by their labels. {} selects all.")
                .describe(path + ".ipBlock", "Addresses outside of Kubernetes.")
                .describe(path + ".ipBlock.cidr", "A range, for example 10.0.0.0/8.")
                .describe(path + ".ipBlock.except", "Ranges in it that are left out.")
                .required(path + ".ipBlock", "cidr");
        for (String selector : List.of(path + ".podSelector", path + ".namespaceSelector")) {
            schema.describe(selector + ".matchLabels", "Labels that must have these values.")
                    .describe(selector + ".matchExpressions", "Requirements that must all be met.")
                    .describe(selector + ".matchExpressions[].key", "The key of a label.")
                    .describe(selector + ".matchExpressions[].operator", "In, NotIn, Exists or DoesNotExist.")
                    .describe(selector + ".matchExpressions[].values", "The values for In and NotIn.")
                    .required(selector + ".matchExpressions[]", "key", "operator");
        }
    }

    /** Gives conditions the rules and descriptions that metav1.Condition has. */
    private static void conditions(SchemaEditor schema, String path) {
        schema.listMap(path, "type")
                .required(path + "[]", "type", "status", "reason", "message", "lastTransitionTime")
                .describe(path + "[].type", "Name of the condition.")
                .describe(path + "[].status", "True, False or Unknown.")
                .describe(path + "[].reason", "The cause in one word, for machines.")
                .describe(path + "[].message", "What is wrong, where, and what to do.")
                .describe(path + "[].lastTransitionTime", "When status last changed.")
                .describe(path + "[].observedGeneration", "The metadata.generation to which the condition belongs.");
    }

    private static ObjectNode crd(Class<? extends CustomResource<?, ?>> type, Finish finish) {
        ObjectNode crd = generate(type);
        // When a CRD is deleted, the API server deletes all its resources. No deployment tool may delete it.
        ((ObjectNode) crd.get("metadata"))
                .putObject("annotations")
                .put("helm.sh/resource-policy", "keep")
                .put("argocd.argoproj.io/sync-options", "Delete=false,Prune=false")
                .put("kustomize.toolkit.fluxcd.io/prune", "disabled")
                .put("kapp.k14s.io/delete-strategy", "orphan")
                .put("client.lifecycle.config.k8s.io/deletion", "detach");
        ObjectNode version = (ObjectNode) crd.at("/spec/versions/0");
        SchemaEditor schema = new SchemaEditor((ObjectNode) version.at("/schema/openAPIV3Schema"));
        schema.describe("", description(type))
                .describe("spec", description(typeArgument(type, 0)))
                .describe("status", description(typeArgument(type, 1)));
        finish.accept(schema);
        schema.dropRepeatedRules();
        // The specs of these two cannot change once they run.
        if (type != Restore.class && type != Migration.class) {
            schema.mapsCanBeEmptied();
        }
        version.set("additionalPrinterColumns", printerColumns(type));
        return (ObjectNode) wholeNumbers(crd);
    }

    private static ObjectNode generate(Class<? extends CustomResource<?, ?>> type) {
        try {
            Path folder = Files.createTempDirectory("crds");
            try {
                new CRDGenerator()
                        .customResourceClasses(type)
                        .forCRDVersions("v1")
                        .inOutputDir(folder.toFile())
                        .generate();
                try (Stream<Path> files = Files.list(folder)) {
                    File only = files.findFirst().orElseThrow().toFile();
                    return (ObjectNode) YAML.readTree(only);
                }
            } finally {
                try (Stream<Path> files = Files.walk(folder)) {
                    files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The columns in the order of the annotations. The generator sorts them by path. */
    private static ArrayNode printerColumns(Class<?> type) {
        ArrayNode columns = YAML.createArrayNode();
        for (AdditionalPrinterColumn column : type.getAnnotationsByType(AdditionalPrinterColumn.class)) {
            ObjectNode node = columns.addObject()
                    .put("name", column.name())
                    .put("type", column.type().getValue())
                    .put("jsonPath", column.jsonPath());
            if (column.priority() > 0) {
                node.put("priority", column.priority());
            }
        }
        return columns;
    }

    private static Class<?> typeArgument(Class<?> customResource, int index) {
        var parent = (ParameterizedType) customResource.getGenericSuperclass();
        return (Class<?>) parent.getActualTypeArguments()[index];
    }

    private static String description(Class<?> type) {
        return type.getAnnotation(JsonClassDescription.class).value();
    }

    /** Writes 1 instead of 1.0 in the limits of integer fields. */
    private static JsonNode wholeNumbers(JsonNode node) {
        if (node.isDouble() && node.doubleValue() == Math.rint(node.doubleValue())) {
            return LongNode.valueOf(node.longValue());
        }
        if (node instanceof ObjectNode object) {
            object.properties().forEach(entry -> entry.setValue(wholeNumbers(entry.getValue())));
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, wholeNumbers(array.get(i)));
            }
        }
        return node;
    }

    private static String yaml(JsonNode node) {
        try {
            return YAML.writeValueAsString(node);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private interface Finish {
        void accept(SchemaEditor schema);
    }
}
