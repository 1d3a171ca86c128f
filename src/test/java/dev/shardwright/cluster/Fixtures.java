package dev.shardwright.cluster;

import dev.shardwright.api.AutoscalingStatus;
import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterSpecBuilder;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.TrialPolicy;
import dev.shardwright.api.Update;
import dev.shardwright.api.UpdateBuilder;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.elasticsearch.upgrade.Deprecations;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Node;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Votes;
import dev.shardwright.cluster.observation.UpgradeWatch.UpgradeReading;
import dev.shardwright.cluster.resources.revision.Revision;
import dev.shardwright.cluster.security.Credentials;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** ElasticCluster resources and Elasticsearch facts for tests. */
public final class Fixtures {
    public static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    public static final String UUID = "q1w2e3r4t5y6u7i8o9p0aA";
    public static final String OTHER_UUID = "-therUuidThatBeginsOd_";
    public static final String UID = "uid-of-the-resource";

    public static final String SPEC = """
            version: 8.19.21
            nodePools:
            - {name: master, replicas: 3, roles: [master], storage: {size: 1Gi}}
            - {name: data, replicas: 2, roles: [data, ingest], storage: {size: 1Gi}}
            """;

    public static final List<String> MASTERS = List.of("es-master-0", "es-master-1", "es-master-2");
    public static final List<String> NODES =
            List.of("es-master-0", "es-master-1", "es-master-2", "es-data-0", "es-data-1");

    /** Specs by their YAML, because tests read the same ones thousands of times. */
    private static final Map<String, ElasticClusterSpec> SPECS = new ConcurrentHashMap<>();

    private Fixtures() {}

    /** The facts for an upgrade check, with these indices and enough disk space. */
    public static UpgradeFacts upgradeFacts(UpgradeFacts.Index... indices) {
        return new UpgradeFacts(
                List.of(indices),
                new ClusterCapacity(
                        List.of(),
                        new ClusterCapacity.Watermark.None(),
                        new ClusterCapacity.Watermark.None(),
                        1000,
                        0,
                        "all"),
                new Deprecations.Reported(List.of()),
                Set.of());
    }

    /** A successful reading at the given time. */
    public static UpgradeReading read(Instant at, UpgradeFacts facts) {
        return new UpgradeReading(at, at, Reply.answer(facts));
    }

    /** Three masters and two data nodes, just applied. */
    public static ElasticCluster cluster() {
        return cluster(SPEC);
    }

    /** A new cluster with the name "es" and the given YAML spec. It has trials only if the spec says so. */
    public static ElasticCluster cluster(String spec) {
        ElasticCluster cluster = new ElasticCluster();
        cluster.setMetadata(new ObjectMetaBuilder()
                .withNamespace("ns")
                .withName("es")
                .withUid(UID)
                .withGeneration(1L)
                .build());
        cluster.setSpec(SPECS.computeIfAbsent(
                spec, yaml -> withoutTrials(Serialization.unmarshal(yaml, ElasticClusterSpec.class))));
        return cluster;
    }

    /**
     * A copy of a spec with update.trial: Never, unless it has this field. Then the other rules decide about restarts.
     */
    public static ElasticClusterSpec withoutTrials(ElasticClusterSpec spec) {
        Update update = spec.update();
        return update.trial() != null
                ? spec
                : ElasticClusterSpecBuilder.builder(spec)
                        .update(UpdateBuilder.builder(update)
                                .trial(TrialPolicy.Never)
                                .build())
                        .build();
    }

    /** The default spec with further fields. */
    public static ElasticCluster clusterWith(String moreFields) {
        return cluster(SPEC + moreFields);
    }

    /** One pool of one node, with further fields of the pool. */
    public static ElasticCluster clusterOfPool(String poolFields) {
        return cluster("""
                version: 8.19.21
                nodePools:
                - name: all
                  replicas: 1
                  roles: [master, data]
                  storage: {size: 1Gi}
                """ + poolFields.indent(2));
    }

    /** Sets a status with the cluster UUID and a completed bootstrap. */
    public static ElasticCluster formed(ElasticCluster cluster) {
        return withStatus(
                cluster, UUID, new BootstrapStatus(BootstrapStatus.State.Complete, MASTERS, "2026-04-01T00:00:00Z"));
    }

    /** Like {@link #formed}, with the version that the nodes run. */
    public static ElasticCluster formedOf(ElasticCluster cluster, String version) {
        return formedOf(cluster, version, List.of());
    }

    static ElasticCluster formedOf(ElasticCluster cluster, String version, List<NodePlanStatus> plan) {
        cluster.setStatus(ElasticClusterStatusBuilder.builder()
                .observedGeneration(1L)
                .health("green")
                .version(version)
                .clusterUUID(UUID)
                .nodes("5/5")
                .bootstrap(new BootstrapStatus(BootstrapStatus.State.Complete, MASTERS, "2026-04-01T00:00:00Z"))
                .plan(plan)
                .build());
        return cluster;
    }

    /** Sets a status with the initial master nodes and a bootstrap in progress. */
    public static ElasticCluster forming(ElasticCluster cluster) {
        return withStatus(cluster, null, new BootstrapStatus(BootstrapStatus.State.Forming, MASTERS, null));
    }

    public static ElasticCluster withStatus(ElasticCluster cluster, String uuid, BootstrapStatus bootstrap) {
        cluster.setStatus(ElasticClusterStatusBuilder.builder()
                .observedGeneration(1L)
                .health("green")
                .version(uuid == null ? null : "8.19.21")
                .clusterUUID(uuid)
                .nodes("5/5")
                .bootstrap(bootstrap)
                .build());
        return cluster;
    }

    /** Sets the autoscaling sizes in the status, and keeps its other fields. */
    public static ElasticCluster recording(ElasticCluster cluster, List<AutoscalingStatus> sizes) {
        ElasticClusterStatus s = cluster.getStatus();
        cluster.setStatus(ElasticClusterStatusBuilder.builder()
                .observedGeneration(s.observedGeneration())
                .health(s.health())
                .version(s.version())
                .clusterUUID(s.clusterUUID())
                .nodes(s.nodes())
                .waitingFor(s.waitingFor())
                .bootstrap(s.bootstrap())
                .plan(s.plan())
                .trials(s.trials())
                .autoscaling(sizes)
                .certificates(s.certificates())
                .conditions(s.conditions())
                .build());
        return cluster;
    }

    /** Empty credentials. */
    public static Credentials noCredentials() {
        return new Credentials(
                List.of(),
                name -> Optional.empty(),
                "",
                List.of(),
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                List.of(),
                false,
                List.of(),
                List.of());
    }

    /** Fresh facts of a green cluster. */
    public static ElasticsearchFacts green(List<String> nodes) {
        return facts(known(UUID, nodes, ClusterHealth.Status.GREEN));
    }

    /** The facts after a successful poll. */
    public static ElasticsearchFacts facts(Known known) {
        return new ElasticsearchFacts(Optional.of(known), Optional.empty());
    }

    /** The facts after a failed poll that followed successful ones. */
    public static ElasticsearchFacts failedPoll(FailureKind problem) {
        return new ElasticsearchFacts(
                Optional.of(known(UUID, NODES, ClusterHealth.Status.GREEN)),
                Optional.of(new PollFailure(problem, "it is so", NOW.minusSeconds(30), NOW)));
    }

    /** Facts that are one second old. */
    public static Known known(String uuid, List<String> nodes, ClusterHealth.Status status) {
        return known(NOW.minusSeconds(1), "es", uuid, true, nodes, status);
    }

    public static Known known(
            Instant at,
            String clusterName,
            String uuid,
            boolean committed,
            List<String> nodes,
            ClusterHealth.Status status) {
        int lacking = status == ClusterHealth.Status.GREEN ? 0 : 2;
        return new Known(
                at,
                clusterName,
                Optional.ofNullable(uuid),
                committed,
                nodes.stream().findFirst(),
                nodes.stream()
                        .map(n -> new Node(n, "id-" + n, Optional.of("8.19.21"), roles(n), Map.of()))
                        .toList(),
                new Votes(List.of(), List.of()),
                new ClusterHealth(clusterName, status, false, nodes.size(), nodes.size(), 10, 0, 1, lacking, 0, 0),
                Optional.empty(),
                WriteBlocks.NONE,
                Optional.empty(),
                List.of());
    }

    private static List<String> roles(String node) {
        return node.contains("master") ? List.of("master") : List.of("data", "ingest");
    }

    /** Returns the list with one more element. */
    public static List<String> and(List<String> all, String more) {
        return Stream.concat(all.stream(), Stream.of(more)).toList();
    }

    /** The revision for the spec, without secure settings. */
    public static Revision revision(ElasticCluster cluster, NodePool pool, Optional<PodTemplateSpec> frozen) {
        return Revision.of(cluster, pool, OptionalInt.empty(), ElasticClusterSpec.REGISTRY, hash -> frozen);
    }
}
