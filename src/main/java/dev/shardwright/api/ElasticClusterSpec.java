package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The desired state of an ElasticCluster. */
@JsonClassDescription("The desired state of the cluster.")
@ValidationRule(
        value = "self.nodePools.exists(p, 'master' in p.roles && !('voting_only' in p.roles) && "
                + ElasticClusterSpec.HAS_NODES + ")",
        message = "nodePools: at least one pool needs the role master (without voting_only) and replicas above 0:"
                + " a cluster cannot work without a node that can be elected master",
        fieldPath = ".nodePools")
@ValidationRule(
        value = "self.nodePools.exists(p, ('data' in p.roles || 'data_content' in p.roles) && "
                + ElasticClusterSpec.HAS_NODES + ")",
        message = "nodePools: at least one pool needs the role data (or data_content) and replicas above 0",
        fieldPath = ".nodePools")
@ValidationRule(
        value = "!has(self.http) || !has(self.http.service) || !has(self.http.service.pools)"
                + " || self.http.service.pools.all(n, self.nodePools.exists(p, p.name == n))",
        message = "http.service.pools has a name that is not in nodePools: correct or remove it",
        fieldPath = ".http.service.pools")
@ValidationRule(
        value = "has(self.clusterName) == has(oldSelf.clusterName)"
                + " && (!has(self.clusterName) || self.clusterName == oldSelf.clusterName)",
        message = "clusterName cannot be changed, added or removed: nodes with different names do not join each other."
                + " To rename the cluster, delete this resource with volumeRetention: Retain, and apply it again with"
                + " the new name",
        fieldPath = ".clusterName")
@RecordBuilder
public record ElasticClusterSpec(
        @Reported
        @Required
        @Size(max = 20)
        @ValidationRule(
                value = "self.matches('" + SUPPORTED_VERSIONS + "')",
                messageExpression =
                        "'version ' + self + ' is not supported: use 7.17.x, 8.x.y or 9.x.y, for example 9.5.3'",
                message = "version is not supported: use 7.17.x, 8.x.y or 9.x.y, for example 9.5.3")
        @JsonPropertyDescription(
                "Version of Elasticsearch: 7.17.x, 8.x.y or 9.x.y, for example 9.5.3. It cannot be lowered. To go"
                        + " from 7.17 to 9, upgrade to 8.19 first. An upgrade needs a version that was released after"
                        + " the running one.")
        String version,

        @Reported
        @Size(min = 1, max = 500)
        @JsonPropertyDescription(
                "Image of Elasticsearch. Default: docker.elastic.co/elasticsearch/elasticsearch:<version>, or the same"
                        + " in the registry that the operator is configured with (CONTAINER_REGISTRY).")
        String image,

        @Reported
        @Size(max = 30)
        @ValidationRule(
                value = "self.all(p, p.matches('^[A-Za-z0-9][!-~]*$'))",
                message = "plugins: use names such as analysis-icu, or URLs of ZIP files")
        @JsonPropertyDescription("Elasticsearch plugins that an init container installs before each start of a node:"
                + " names of official plugins (analysis-icu), which are downloaded from artifacts.elastic.co, or URLs"
                + " of ZIP files (https://, http://, file://). Plugins in the image are kept.")
        List<String> plugins,

        @Reported
        @JsonPropertyDescription("Image (default): user 1000 and volume group 1000, as in the official image."
                + " Platform: the pods do not ask for a user or a volume group, and the platform sets them. Use this"
                + " on OpenShift.")
        PodUser podUser,

        @Reported
        @Required
        @Size(min = 1, max = 30)
        @JsonPropertyDescription("Pools of nodes. All nodes of a pool have the same configuration.")
        List<NodePool> nodePools,

        @Reported(Reported.As.SETTINGS)
        @SchemaFrom(type = Object.class)
        @PreserveUnknownFields
        @JsonPropertyDescription(
                "Settings in elasticsearch.yml for all pools, flat or nested. Settings that the operator sets"
                        + " itself (cluster.name, node.roles, discovery, TLS, ...) are refused: the condition"
                        + " Stalled names them.")
        Map<String, Object> config,

        @Reported @JsonPropertyDescription("How nodes are spread over hosts and zones.")
        Placement placement,

        @Reported @JsonPropertyDescription("Kernel settings of the hosts.")
        Kernel kernel,

        @Reported
        @ValidationRule(
                value = "!has(self.tls) || !has(self.tls.disabled) || !self.tls.disabled"
                        + " || ((!has(self.tls.clientAuthentication) || self.tls.clientAuthentication == 'None')"
                        + " && (!has(self.tls.clientCAs) || size(self.tls.clientCAs) == 0))",
                message =
                        "http.tls: clientAuthentication and clientCAs need TLS: remove them, or remove disabled: true")
        @JsonPropertyDescription("The HTTP port: certificate and Service.")
        Http http,

        @Reported
        @JsonPropertyDescription(
                "Additional users and roles. The password of the built-in user elastic is in the Secret"
                        + " <cluster>-elastic-user, unless elasticUser names another one.")
        Auth auth,

        @Reported
        @Size(max = 100)
        @JsonPropertyDescription("Secrets whose keys become entries of the Elasticsearch keystore, for example"
                + " s3.client.default.access_key. With entries, you select keys and rename them.")
        List<SecureSettingsRef> secureSettings,

        @Reported @JsonPropertyDescription("How nodes are restarted and replaced.")
        Update update,

        @Reported
        @JsonPropertyDescription(
                "true: the operator changes nothing in this cluster, but still updates the status, removes its own shutdown registrations and temporary settings, ends the access of ElasticUsers, and applies ClusterContents. Default false.")
        Boolean paused,

        @Reported
        @JsonPropertyDescription("true: all nodes are stopped at the same time, without draining, and their volumes"
                + " are kept. When it is false again, the nodes start with the same data. Default false.")
        Boolean hibernate,

        @Reported @JsonPropertyDescription("The certificate authorities that the operator creates for the cluster.")
        Certificates certificates,

        @Reported
        @Default("Retain")
        @JsonPropertyDescription(
                "Retain (default): deleting this resource keeps the volumes, and a resource of the same name"
                        + " adopts them. Delete: the volumes, and all data, are deleted with the resource.")
        VolumeRetention volumeRetention,

        @Reported @JsonPropertyDescription("The NetworkPolicy of the cluster.")
        NetworkPolicySpec networkPolicy,

        @Reported
        @JsonPropertyDescription(
                "Labels and annotations for every object that the operator creates for the cluster: pods, Services,"
                        + " Secrets, volume claims and others. A change restarts no node.")
        CommonMetadata metadata,

        @Reported
        @Size(min = 1, max = 253)
        @ValidationRule(
                value = "self.matches(r'^[^:\\pC\\pZ]+( +[^:\\pC\\pZ]+)*$') && !self.contains('${')",
                message = "clusterName cannot contain a colon, ${ or control characters, and cannot begin or end with"
                        + " a space")
        @JsonPropertyDescription("The setting cluster.name, which Elasticsearch shows to clients and in logs. Default:"
                + " the name of this resource. It cannot be changed, added or removed later. The names of Kubernetes"
                + " objects do not depend on it.")
        String clusterName,

        @Reported @JsonPropertyDescription("The port on which nodes talk to each other.")
        Transport transport,

        @Reported
        @JsonPropertyDescription("Set by the command takeover while the nodes of a running cluster move into this one.")
        Takeover takeover,

        @Reported
        @JsonPropertyDescription(
                "If the cluster forms on empty volumes, it gets its newest complete backup from this repository before"
                        + " it serves clients. If another snapshot may be better, it stops and asks you to choose. It has no effect"
                        + " on a cluster that has served, so keep it in Git from the first day. Default: a new cluster"
                        + " whose writable repository has backups of another one serves no client, and asks.")
        RestoreFrom restoreFrom,

        @Reported
        @JsonPropertyDescription(
                "The Secret with a paid license: the JSON file from Elastic, also one for ECK, as its only key or under"
                        + " the key license. It is installed without a restart, and again when it changes. Without this"
                        + " field, the cluster keeps the license that it has. A new cluster has the basic license.")
        SecretRef license,

        @Reported(Reported.As.OBJECT)
        @SchemaFrom(type = Object.class)
        @PreserveUnknownFields
        @JsonPropertyDescription("Changes to the pod template of all pools, as in nodePools[].podTemplate. A pool's own"
                + " podTemplate and resources are merged into it, and win. A change restarts the nodes.")
        Map<String, Object> podTemplate) {

    /** CEL: whether the pool p has nodes, or gets them from the old owner. */
    static final String HAS_NODES = "(p.replicas > 0 || has(p.autoscaling) || has(self.takeover))";

    /** The versions that the operator supports, as a regular expression for CEL. */
    public static final String SUPPORTED_VERSIONS = "^(7[.]17|[89][.](0|[1-9][0-9]?))[.](0|[1-9][0-9]?)$";

    public ElasticClusterSpec {
        plugins = Copies.of(plugins);
        podUser = podUser == null ? PodUser.Image : podUser;
        nodePools = Copies.of(nodePools);
        config = config == null ? Map.of() : config;
        placement = placement == null ? new Placement(null, null) : placement;
        podTemplate = podTemplate == null ? Map.of() : podTemplate;
        kernel = kernel == null ? new Kernel(null) : kernel;
        http = http == null ? new Http(null, null) : http;
        auth = auth == null ? new Auth(null, null, null, null, null) : auth;
        secureSettings = Copies.of(secureSettings);
        update = update == null ? new Update(null, null, null, null, null) : update;
        paused = Boolean.TRUE.equals(paused);
        hibernate = Boolean.TRUE.equals(hibernate);
        certificates = certificates == null ? new Certificates(null, null) : certificates;
        volumeRetention = volumeRetention == null ? VolumeRetention.Retain : volumeRetention;
        networkPolicy = networkPolicy == null ? new NetworkPolicySpec(null, null) : networkPolicy;
        metadata = metadata == null ? new CommonMetadata(null, null) : metadata;
        transport = transport == null ? new Transport(null, null) : transport;
    }

    /** The registry of the official images. */
    public static final String REGISTRY = "docker.elastic.co";

    /** The image to run: the one in the spec, or else the official one of the version in this registry. */
    public String image(String registry) {
        return image != null ? image : registry + official();
    }

    /** Whether this is the image to run, from any registry. */
    public boolean isImage(String running) {
        return image != null ? image.equals(running) : running.endsWith(official());
    }

    private String official() {
        return "/elasticsearch/elasticsearch:" + version;
    }

    public Optional<NodePool> pool(String name) {
        return nodePools.stream().filter(p -> p.name().equals(name)).findFirst();
    }

    /** A copy of this spec with other settings of the HTTP port. */
    public ElasticClusterSpec withHttp(Http other) {
        return ElasticClusterSpecBuilder.builder(this).http(other).build();
    }

    @SuppressWarnings("ReferenceEquality") // Equal pools can differ in the notation of quantities.
    public ElasticClusterSpec withPools(UnaryOperator<NodePool> change) {
        List<NodePool> changed = nodePools.stream().map(change).toList();
        return IntStream.range(0, changed.size()).allMatch(i -> changed.get(i) == nodePools.get(i))
                ? this
                : ElasticClusterSpecBuilder.builder(this).nodePools(changed).build();
    }

    /**
     * The spec of a temporary cluster with this pool. It has everything that indices of this cluster may need: version,
     * image, plugins, configuration, keystore and license. Of the ways to reach this cluster, it has only the demand for a client
     * certificate.
     */
    public ElasticClusterSpec temporary(NodePool pool) {
        return ElasticClusterSpecBuilder.builder()
                .version(version)
                .image(image)
                .plugins(plugins)
                .podUser(podUser)
                .nodePools(List.of(pool))
                .config(config)
                .kernel(kernel)
                .secureSettings(secureSettings)
                .license(license)
                .paused(false)
                .hibernate(false)
                .volumeRetention(VolumeRetention.Delete)
                .http(new Http(new HttpTls(null, null, null, http.tls().clientAuthentication(), null, null), null))
                .metadata(metadata)
                .build();
    }

    /** Whether nodes of another owner are moving into this cluster. */
    public boolean takesOver() {
        return takeover != null;
    }

    /** The number of nodes in the spec. */
    public int totalReplicas() {
        return nodePools.stream().mapToInt(NodePool::replicas).sum();
    }

    /** What happens to the volumes when the resource is deleted. */
    public enum VolumeRetention {
        /** The volume claims are kept, and a resource with the same name adopts them. */
        Retain,
        /** The volume claims are deleted with the resource. */
        Delete
    }
}
