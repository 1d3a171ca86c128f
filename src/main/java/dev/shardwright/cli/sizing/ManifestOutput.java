package dev.shardwright.cli.sizing;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.cli.sizing.calculation.ClusterSize;
import dev.shardwright.cli.sizing.calculation.NodeMemory;
import java.util.stream.Collectors;

/** A plan as an ElasticCluster and an IndexLifecycle. A text and not objects, because it has comments. */
final class ManifestOutput {
    private static final String CLUSTER = """
            # For %s:
            # %s
            %s# Settings of each index: %s
            # Before you apply it, choose a name and a version.
            apiVersion: shardwright.dev/v1alpha1
            kind: ElasticCluster
            metadata:
              name: planned
            spec:
              version: 9.5.3
              placement:
                spread: Required   # each node needs its own host, so that a lost host is only one lost node
              nodePools:
            """;

    private static final String POOL = """
                - name: %s
                  replicas: %d
                  roles: [%s]
                  heap: %s
                  resources:
                    requests: {cpu: "%s", memory: %s}
                    limits: {memory: %s}
                  storage: {size: %s}
            """;

    private static final String LIFECYCLE = """
            ---
            # Correct the names of the indices, and that of a SnapshotSchedule for this cluster: only indices in its newest
            # snapshot are deleted. Nothing is changed before you set dryRun to false.
            apiVersion: shardwright.dev/v1alpha1
            kind: IndexLifecycle
            metadata:
              name: planned
            spec:
              clusterRef: {name: planned}
              indices: ["logs-*"]
              age: {pattern: %s}
              rules: {%s}
              requireSnapshot: {scheduleName: nightly}
              dryRun: true
            """;

    /** The roles of a data node. Kibana needs the last two. */
    private static final String DATA_ROLES = "data, ingest, remote_cluster_client, transform";

    private ManifestOutput() {}

    static String of(PlanReport report) {
        return cluster(report)
                + report.indexRules()
                        .map(rules -> LIFECYCLE.formatted(
                                rules.date(),
                                rules.ages().entrySet().stream()
                                        .map(rule -> rule.getKey() + ": " + rule.getValue())
                                        .collect(Collectors.joining(", "))))
                        .orElse("");
    }

    private static String cluster(PlanReport report) {
        ClusterSize size = report.size();
        String notes =
                report.notes().stream().map(note -> "# Note: " + note + "\n").collect(Collectors.joining());
        String cluster = CLUSTER.formatted(report.purpose(), report.summary(), notes, report.indexSettings());
        ByteSize memory = size.nodeMemory().total();
        ByteSize heap = size.nodeMemory().heap();
        if (size.dedicatedMasters() == 0) {
            return cluster + pool("node", size.dataNodes(), "master, " + DATA_ROLES, heap, memory, size.nodeDisk());
        }
        ByteSize masterMemory = size.masterMemory();
        return cluster
                + pool(
                        "master",
                        size.dedicatedMasters(),
                        "master",
                        NodeMemory.of(masterMemory).heap(),
                        masterMemory,
                        ClusterSize.MASTER_DISK)
                + pool("data", size.dataNodes(), DATA_ROLES, heap, memory, size.nodeDisk());
    }

    private static String pool(String name, long nodes, String roles, ByteSize heap, ByteSize memory, ByteSize disk) {
        return POOL.formatted(
                name,
                nodes,
                roles,
                heap.quantity(),
                Figure.number(NodeMemory.cpus(memory)),
                memory.quantity(),
                memory.quantity(),
                disk.quantity());
    }
}
