package dev.shardwright.cluster.resources.pod;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.HttpTls;
import dev.shardwright.api.MaxMapCount;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodeRole;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.Member;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.pods.TlsPolicy;
import dev.shardwright.base.kubernetes.pods.YmlSettings;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Elasticsearch settings that only the operator sets: their values, and what users can use instead. The list is used for
 * all places where a user can set them: config, environment variables, command line and keystore.
 */
public final class OwnedSettings {
    /**
     * The only setting of the file realm that config can have. The realm then has the name that Elasticsearch gives it by
     * default, so that its users own the API keys that they have created in such a cluster.
     */
    public static final String DEFAULT_FILE_REALM = "xpack.security.authc.realms.file.default_file.order";

    public static final String ROLES = "node.roles";

    private static final String CLIENT_AUTHENTICATION = "xpack.security.http.ssl.client_authentication";

    private static final SortedMap<String, String> KEYS = new TreeMap<>();
    private static final SortedMap<String, String> PREFIXES = new TreeMap<>();

    /** Elasticsearch treats force.x as x, and x.0 as the first entry of the list x. */
    private static final Pattern OTHER_FORMS = Pattern.compile("^force[.]|([.][0-9]+)+$");

    static {
        KEYS.put("cluster.name", "use clusterName; the default is metadata.name");
        KEYS.put("discovery.type", "not needed: the operator forms clusters of any size, also with one node");
        KEYS.put("cluster.initial_master_nodes", "the operator sets it, only while the cluster forms");
        KEYS.put("node.name", "it is the name of the pod");
        KEYS.put(ROLES, "use nodePools[].roles");
        KEYS.put("node.master", "use nodePools[].roles");
        KEYS.put("node.data", "use nodePools[].roles");
        KEYS.put("node.ingest", "use nodePools[].roles");
        KEYS.put("node.ml", "use nodePools[].roles");
        KEYS.put("node.transform", "use nodePools[].roles");
        KEYS.put("node.voting_only", "use nodePools[].roles");
        KEYS.put("node.remote_cluster_client", "use nodePools[].roles");
        KEYS.put("node.attr.zone", "use placement.zoneKey");
        KEYS.put("node.attr." + ClusterSettings.DRAIN_ATTRIBUTE, "the operator needs it to drain nodes");
        KEYS.put("node.attr." + Member.POD_ATTRIBUTE, "the operator needs it to recognize restarted nodes");
        KEYS.put("node.store.allow_mmap", "use kernel.maxMapCount.mode: DisableMmap");
        KEYS.put("network.host", "nodes listen on all addresses of their pod");
        KEYS.put("network.bind_host", "nodes listen on all addresses of their pod");
        KEYS.put("network.publish_host", "nodes publish the address of their pod");
        KEYS.put("path.data", "data is stored on the volume of the node");
        KEYS.put("path.logs", "logs go to the container's output");
        KEYS.put("http.port", "it is 9200");
        KEYS.put("http.publish_host", "nodes publish the address of their pod");
        KEYS.put("http.host", "nodes listen on all addresses of their pod");
        KEYS.put("http.bind_host", "nodes listen on all addresses of their pod");
        KEYS.put("transport.port", "it is 9300");
        KEYS.put("transport.publish_host", "nodes publish the address of their pod");
        KEYS.put("transport.host", "nodes listen on all addresses of their pod");
        KEYS.put("transport.bind_host", "nodes listen on all addresses of their pod");
        KEYS.put("readiness.port", "the readiness probe uses it");
        KEYS.put(
                "xpack.security.enabled",
                "security is always on (for requests without a password, set xpack.security.authc.anonymous.roles;"
                        + " for plain HTTP, set http.tls.disabled)");
        KEYS.put("xpack.security.authc.reserved_realm.enabled", "users come from the file realm; use auth.users");
        KEYS.put(CLIENT_AUTHENTICATION, "use http.tls.clientAuthentication");
        KEYS.put("xpack.security.http.ssl.certificate_authorities", "use http.tls.clientCAs");
        KEYS.put("xpack.security.transport.ssl.certificate_authorities", "use transport.trustedCAs");
        PREFIXES.put("resource.reload.", "nodes need it to reload renewed certificates");
        PREFIXES.put("discovery.", "nodes find each other through the headless Service");
        PREFIXES.put("xpack.security.http.ssl.", "use http.tls");
        PREFIXES.put(
                "xpack.security.transport.ssl.",
                "use transport.tls.secretName, or certificates.authoritySecretName for your own authority");
        PREFIXES.put("xpack.security.authc.realms.file.", "use auth.users and auth.roles");
    }

    private static final String AWARENESS = "cluster.routing.allocation.awareness.attributes";

    private OwnedSettings() {}

    /** All of them, with what to use instead. A name that ends with * stands for all names with this prefix. */
    public static SortedMap<String, String> all() {
        SortedMap<String, String> all = new TreeMap<>(KEYS);
        all.put(AWARENESS, "placement.zoneKey sets it, if it is in the spec");
        PREFIXES.forEach((prefix, why) -> all.put(prefix + "*", why));
        return all;
    }

    /**
     * Why a user may not set a setting, and what to use instead; empty if it is allowed.
     *
     * @param name its name with dots, in any form that Elasticsearch accepts
     * @param zones whether the spec has a zone key. Then the operator sets allocation awareness
     */
    public static Optional<String> why(String name, boolean zones) {
        return name.equals(DEFAULT_FILE_REALM) || TlsPolicy.isSetting(name)
                ? Optional.empty()
                : whyOutsideConfig(name, zones);
    }

    /**
     * Why a user may not set a setting in a variable, on the command line or in the keystore; empty if it is allowed.
     */
    public static Optional<String> whyOutsideConfig(String name, boolean zones) {
        if (name.contains("${")) {
            return Optional.of("a placeholder in a name can stand for any setting");
        }
        String key = OTHER_FORMS.matcher(name).replaceAll("");
        if (zones && key.equals(AWARENESS)) {
            return Optional.of("placement.zoneKey sets it");
        }
        if (TlsPolicy.isSetting(key)) {
            return Optional.of("write " + key + " as one list in config, where the operator can check it");
        }
        String exact = KEYS.get(key);
        if (exact != null) {
            return Optional.of(exact);
        }
        return PREFIXES.entrySet().stream()
                .filter(e -> key.startsWith(e.getKey()) || (key + ".").equals(e.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** The values that the operator writes to the elasticsearch.yml of a pool. */
    static Map<String, Object> values(ElasticCluster cluster, NodePool pool) {
        ElasticClusterSpec spec = cluster.getSpec();
        Map<String, Object> owned = new TreeMap<>();
        owned.put("cluster.name", cluster.clusterName());
        owned.put("node.name", "${POD_NAME}");
        // The operator drains nodes by this attribute. Administrators use other attributes in their filters.
        owned.put("node.attr." + ClusterSettings.DRAIN_ATTRIBUTE, "${POD_NAME}");
        owned.put("node.attr." + Member.POD_ATTRIBUTE, "${POD_UID}");
        owned.put(ROLES, pool.roles().stream().map(NodeRole::elasticsearchName).toList());
        owned.put("network.host", "0.0.0.0");
        owned.put("network.publish_host", "${POD_IP}");
        owned.put("http.port", Names.HTTP_PORT);
        owned.put("transport.port", Names.TRANSPORT_PORT);
        if (!SeedHosts.areInFile(pool)) {
            owned.put("discovery.seed_hosts", SeedHosts.address(cluster));
        }
        if (ReadinessPort.exists(spec.version())) {
            owned.put("readiness.port", Names.READINESS_PORT);
        }
        if (spec.kernel().maxMapCount().mode() == MaxMapCount.Mode.DisableMmap) {
            owned.put("node.store.allow_mmap", false);
        }
        if (spec.placement().zoneKey() != null) {
            owned.put(AWARENESS, "zone");
        }
        // A node with two file realms does not start.
        boolean hasDefaultName = Stream.of(spec.config(), pool.config())
                .anyMatch(config -> YmlSettings.flatten(config).containsKey(DEFAULT_FILE_REALM));
        owned.put(hasDefaultName ? DEFAULT_FILE_REALM : "xpack.security.authc.realms.file.file1.order", -100);
        security(owned, spec.http().tls());
        return owned;
    }

    /** Whether the nodes from a template refuse clients without a certificate. */
    public static boolean requiresClientCertificates(PodTemplateSpec template) {
        return PodFiles.settings(template)
                .flatMap(yml -> YmlSettings.read(yml, CLIENT_AUTHENTICATION, String.class))
                .filter("required"::equals)
                .isPresent();
    }

    private static void security(Map<String, Object> owned, HttpTls tls) {
        owned.put("xpack.security.enabled", true);
        // The user elastic is defined in the file realm, with the password in the Secret.
        owned.put("xpack.security.authc.reserved_realm.enabled", false);
        owned.put("xpack.security.transport.ssl.enabled", true);
        owned.put("xpack.security.transport.ssl.verification_mode", "certificate");
        owned.put("xpack.security.transport.ssl.certificate", PodPaths.TRANSPORT_CERTS + "/tls.crt");
        owned.put("xpack.security.transport.ssl.key", PodPaths.TRANSPORT_CERTS + "/tls.key");
        owned.put("xpack.security.transport.ssl.certificate_authorities", PodPaths.TRANSPORT_CERTS + "/ca.crt");
        owned.put("xpack.security.http.ssl.enabled", tls.enabled());
        if (tls.enabled()) {
            owned.put("xpack.security.http.ssl.certificate", PodPaths.HTTP_CERTS + "/tls.crt");
            owned.put("xpack.security.http.ssl.key", PodPaths.HTTP_CERTS + "/tls.key");
        }
        if (tls.asksClients()) {
            owned.put(CLIENT_AUTHENTICATION, tls.clientAuthentication().name().toLowerCase(Locale.ROOT));
            owned.put(
                    "xpack.security.http.ssl.certificate_authorities",
                    PodPaths.CLIENT_CERTIFICATE + "/" + Names.CLIENT_AUTHORITIES);
        }
    }
}
