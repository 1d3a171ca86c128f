package dev.shardwright.base.kubernetes.references;

import static dev.shardwright.base.kubernetes.references.Reference.Use.CONNECTION;
import static dev.shardwright.base.kubernetes.references.Reference.Use.OPERATOR;
import static dev.shardwright.base.kubernetes.references.Reference.Use.POD;
import static dev.shardwright.base.kubernetes.references.Reference.Use.RESTART;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.kubernetes.json.ClientJson;
import dev.shardwright.base.kubernetes.references.Reference.Use;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The fields in which the spec of each kind names other objects. A path leads through all items of a list. */
public final class ReferenceFields {
    private static final KubernetesSerialization JSON = ClientJson.serialization();

    private static final ReferenceFields CONTAINER = new ReferenceFields()
            .to("Secret", POD, "envFrom.secretRef.name", "env.valueFrom.secretKeyRef.name")
            .to("ConfigMap", POD, "envFrom.configMapRef.name", "env.valueFrom.configMapKeyRef.name");
    private static final ReferenceFields STORAGE = new ReferenceFields()
            .to("StorageClass", POD, "storageClassName")
            .to("VolumeAttributesClass", POD, "volumeAttributesClassName");
    private static final ReferenceFields VOLUME = new ReferenceFields()
            .to("Secret", POD, "secret.secretName", "projected.sources.secret.name")
            .to("Secret", POD, "csi.nodePublishSecretRef.name", "azureFile.secretName", "iscsi.secretRef.name")
            .to("ConfigMap", POD, "configMap.name", "projected.sources.configMap.name")
            .to("PersistentVolumeClaim", POD, "persistentVolumeClaim.claimName")
            .to("SecretProviderClass", POD, "csi.volumeAttributes.secretProviderClass")
            .with(STORAGE, "ephemeral.volumeClaimTemplate.spec.");
    private static final ReferenceFields POD_SPEC = new ReferenceFields()
            .to("Secret", POD, "imagePullSecrets.name")
            .to("ServiceAccount", POD, "serviceAccountName", "serviceAccount")
            .to("PriorityClass", POD, "priorityClassName")
            .to("RuntimeClass", POD, "runtimeClassName")
            .to("ResourceClaim", POD, "resourceClaims.resourceClaimName")
            .to("ResourceClaimTemplate", POD, "resourceClaims.resourceClaimTemplateName")
            .with(VOLUME, "volumes.")
            .with(CONTAINER, "initContainers.", "containers.");
    private static final ReferenceFields AUTHORITIES =
            new ReferenceFields().to("Secret", OPERATOR, "secretName").to("ConfigMap", OPERATOR, "configMapName");
    private static final ReferenceFields CLUSTER_REF =
            new ReferenceFields().to("ElasticCluster", OPERATOR, "clusterRef.name");
    private static final ReferenceFields ANY_CLUSTER = new ReferenceFields()
            .with(CLUSTER_REF, "")
            .to("Secret", CONNECTION, "external.credentialsSecretName", "external.caSecretName");
    private static final ReferenceFields REPOSITORY_REF =
            new ReferenceFields().to("SnapshotRepository", OPERATOR, "repositoryRef.name");
    private static final ReferenceFields S3 =
            new ReferenceFields().to("Secret", RESTART, "credentials.secretName", "caSecretName");

    private static final Map<String, ReferenceFields> KINDS = Map.ofEntries(
            Map.entry("Pod", POD_SPEC),
            Map.entry(
                    "ElasticCluster",
                    new ReferenceFields()
                            .to("Secret", OPERATOR, "auth.users.secretName", "auth.userFiles.secretName")
                            .to("Secret", OPERATOR, "auth.roles.secretName", "auth.elasticUser.secretName")
                            .to("Secret", OPERATOR, "http.tls.secretName", "http.tls.trustSecrets")
                            .to("Secret", OPERATOR, "transport.tls.secretName")
                            .to("Secret", OPERATOR, "certificates.authoritySecretName", "license.secretName")
                            .to("Secret", RESTART, "secureSettings.secretName")
                            .with(AUTHORITIES, "http.tls.clientCAs.", "transport.trustedCAs.")
                            .with(REPOSITORY_REF, "restoreFrom.")
                            .with(STORAGE, "nodePools.storage.")
                            .with(POD_SPEC, "podTemplate.spec.", "nodePools.podTemplate.spec.")),
            Map.entry(
                    "Kibana",
                    new ReferenceFields()
                            .to("Secret", RESTART, "encryptionKeysSecretName", "http.tls.secretName")
                            .to("Secret", RESTART, "secureSettings.secretName")
                            .with(ANY_CLUSTER, "")
                            .with(POD_SPEC, "podTemplate.spec.")),
            Map.entry(
                    "SnapshotRepository",
                    new ReferenceFields()
                            .to("Secret", RESTART, "azure.credentialsSecretName", "gcs.credentialsSecretName")
                            .with(S3, "s3.")
                            .with(ANY_CLUSTER, "")),
            Map.entry(
                    "SnapshotSchedule",
                    new ReferenceFields()
                            .with(REPOSITORY_REF, "template.spec.")
                            .with(STORAGE, "drill.throwAwayCluster.storage.")),
            Map.entry("Snapshot", REPOSITORY_REF),
            Map.entry(
                    "Restore",
                    new ReferenceFields()
                            .to("Snapshot", OPERATOR, "snapshotRef.name")
                            .with(CLUSTER_REF, "")
                            .with(REPOSITORY_REF, "")
                            .with(ANY_CLUSTER, "compareWith.")),
            Map.entry(
                    "Migration",
                    new ReferenceFields()
                            .to("Secret", RESTART, "source.s3Credentials.secretName", "target.s3Credentials.secretName")
                            .with(S3, "repository.s3.")
                            .with(ANY_CLUSTER, "source.", "target.")
                            .with(POD_SPEC, "podTemplate.spec.")),
            Map.entry(
                    "IndexLifecycle",
                    new ReferenceFields()
                            .to("SnapshotSchedule", OPERATOR, "requireSnapshot.scheduleName")
                            .with(ANY_CLUSTER, "")),
            Map.entry(
                    "ClusterContent",
                    new ReferenceFields().with(ANY_CLUSTER, "").with(POD_SPEC, "copyJob.podTemplate.spec.")),
            Map.entry("ElasticUser", CLUSTER_REF));

    record Field(List<String> path, String kind, Use use) {}

    private final List<Field> fields = new ArrayList<>();

    private ReferenceFields() {}

    /**
     * All references in a spec.
     *
     * @param spec that of one of our kinds or of a Pod, typed or as JSON. It need not be valid
     */
    public static List<Reference> in(String kind, Object spec) {
        JsonNode json = spec instanceof JsonNode given ? given : JSON.convertValue(spec, JsonNode.class);
        List<Reference> found = new ArrayList<>();
        of(kind).forEach(field -> collect(field, 0, "spec", json, json, found));
        return found;
    }

    /** The names of the objects of one kind that have one of these uses. */
    public static SortedSet<String> names(List<Reference> references, String kind, Use... uses) {
        return references.stream()
                .filter(reference ->
                        reference.kind().equals(kind) && List.of(uses).contains(reference.use()))
                .map(Reference::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static List<Field> of(String kind) {
        return KINDS.containsKey(kind) ? KINDS.get(kind).fields : List.of();
    }

    private static void collect(
            Field field, int depth, String path, JsonNode parent, JsonNode value, List<Reference> found) {
        if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                String item = path + "[" + value.get(i).path("name").asText(String.valueOf(i)) + "]";
                collect(field, depth, item, value, value.get(i), found);
            }
        } else if (depth < field.path().size()) {
            String step = field.path().get(depth);
            if (value.has(step)) {
                collect(
                        field,
                        depth + 1,
                        step.equals("name") ? path : path + "." + step,
                        value,
                        value.get(step),
                        found);
            }
        } else if (value.isTextual()) {
            List<String> keys = new ArrayList<>(parent.path("entries").findValuesAsText("key"));
            keys.addAll(parent.path("items").findValuesAsText("key"));
            if (parent.has("key")) {
                keys.add(parent.get("key").asText());
            }
            String namespace = parent.path("namespace").asText("");
            found.add(new Reference(
                    path,
                    field.kind(),
                    namespace,
                    value.asText(),
                    keys,
                    field.use(),
                    parent.path("optional").asBoolean()));
        }
    }

    private ReferenceFields to(String kind, Use use, String... paths) {
        for (String path : paths) {
            fields.add(new Field(List.of(path.split("[.]", -1)), kind, use));
        }
        return this;
    }

    private ReferenceFields with(ReferenceFields part, String... prefixes) {
        for (String prefix : prefixes) {
            part.fields.forEach(field -> to(field.kind(), field.use(), prefix + String.join(".", field.path())));
        }
        return this;
    }
}
