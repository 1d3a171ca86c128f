package dev.shardwright.apiserver.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.cli.kubectl.OperatorLeases;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The resources that the tests of the console show. No operator runs: they are created with their status. */
final class Fleet {
    private static final ApiServer SERVER = ApiServer.shared();
    private static final Set<String> CREATED = new HashSet<>();

    private Fleet() {}

    /** Three namespaces with resources of each kind. */
    static synchronized void createAllKinds() throws IOException {
        if (!CREATED.add("fleet.yaml")) {
            return;
        }
        create(resource("fleet.yaml"));
        // The newest Lease counts, and other tests leave earlier ones.
        operatorSeenAt("logging", Instant.now().plus(Duration.ofDays(1)));
        for (String pool : List.of("data", "master")) {
            for (int i = 0; i < 3; i++) {
                createNode("search-" + pool + "-" + i, "worker-" + (2 * i + (pool.equals("data") ? 1 : 2)), pool);
            }
        }
    }

    /** The namespace on-call, with a cluster in each state. */
    static synchronized void createAllStates() throws IOException {
        if (CREATED.add("on-call.yaml")) {
            create(resource("on-call.yaml"));
        }
    }

    /** Creates or renews the Lease of an operator. */
    static void operatorSeenAt(String namespace, Instant time) {
        SERVER.client()
                .resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withName(OperatorLeases.NAME)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewSpec()
                        .withRenewTime(time.atZone(ZoneOffset.UTC))
                        .endSpec()
                        .build())
                .serverSideApply();
    }

    static void createCluster(String namespace, String name, String verdict) {
        create("""
                apiVersion: shardwright.dev/v1alpha1
                kind: ElasticCluster
                metadata: {name: %s, namespace: %s}
                spec: {version: 9.5.3, nodePools: [{name: a, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]}
                status: {observedGeneration: 1, verdict: %s}
                """.formatted(name, namespace, verdict));
    }

    static String resource(String name) throws IOException {
        try (InputStream file = Fleet.class.getResourceAsStream("/console/" + name)) {
            return new String(file.readAllBytes(), UTF_8);
        }
    }

    static void create(String manifests) {
        SERVER.client()
                .load(new ByteArrayInputStream(manifests.getBytes(UTF_8)))
                .items()
                .forEach(Fleet::create);
    }

    private static void create(HasMetadata resource) {
        SERVER.client().resource(resource).create();
        if (resource.getApiVersion().startsWith("shardwright.dev/")) {
            SERVER.client().resource(resource).patchStatus();
        }
    }

    /** Creates a pod and its volume claim. For search-data-0, also creates the claim of a removed node. */
    private static void createNode(String name, String host, String pool) {
        Map<String, String> labels =
                Map.of("app.kubernetes.io/managed-by", "shardwright", "shardwright.dev/cluster", "search");
        SERVER.client()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("shop")
                        .withLabels(labels)
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName(host)
                        .addNewContainer()
                        .withName("elasticsearch")
                        .withImage("elasticsearch")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        createVolume("data-" + name, pool.equals("data") ? "500Gi" : "10Gi", labels);
        if (name.equals("search-data-0")) {
            createVolume("data-search-old-0", "200Gi", labels);
        }
    }

    private static void createVolume(String name, String size, Map<String, String> labels) {
        HasMetadata claim = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("shop")
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName("fast")
                .withVolumeName("pv-" + name)
                .withNewResources()
                .withRequests(Map.of("storage", new Quantity(size)))
                .endResources()
                .endSpec()
                .withNewStatus()
                .withPhase("Bound")
                .withCapacity(Map.of("storage", new Quantity(size)))
                .endStatus()
                .build();
        SERVER.client().resource(claim).create();
        SERVER.client().resource(claim).patchStatus();
    }
}
