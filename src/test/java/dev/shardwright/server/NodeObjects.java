package dev.shardwright.server;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/** What Kubernetes would have if a server were an ElasticCluster with one node, and a volume for its repositories. */
final class NodeObjects {
    private NodeObjects() {}

    static List<HasMetadata> of(String namespace, ServerProcess server) {
        ElasticCluster cluster = SiteKubernetes.JSON.unmarshal(
                """
                metadata: {namespace: %s, name: %s}
                spec:
                  version: %s
                  config: {path.repo: ["%s"]}
                  nodePools: [{name: node, replicas: 1, roles: [master, data, ingest], storage: {size: 2Gi}}]
                status: {clusterUUID: "%s"}
                """.formatted(namespace, server.name(), server.version(), server.repositories(), server.uuid()),
                ElasticCluster.class);
        Pod pod = SiteKubernetes.JSON.unmarshal(
                """
                metadata: {namespace: %s, name: %s}
                spec:
                  containers: [{name: elasticsearch, volumeMounts: [{name: snapshots, mountPath: "%s"}]}]
                  volumes: [{name: snapshots, persistentVolumeClaim: {claimName: snapshots}}]
                status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
                """.formatted(namespace, server.node(), server.repositories()), Pod.class);
        pod.getMetadata().getLabels().putAll(Labels.selector(server.name()));
        pod.getMetadata().getLabels().put(Labels.POOL, "node");
        return List.of(cluster, pod);
    }
}
