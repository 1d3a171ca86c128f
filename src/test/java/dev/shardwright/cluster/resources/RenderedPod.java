package dev.shardwright.cluster.resources;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Optional;
import java.util.OptionalInt;

/** The pod template of a new revision, for a cluster with one pool. */
record RenderedPod(PodTemplateSpec template) {
    static RenderedPod of(String version, String poolFields) {
        return of(version, poolFields, "", OptionalInt.empty());
    }

    static RenderedPod of(String version, String poolFields, String clusterFields, OptionalInt secureSettings) {
        ElasticCluster cluster = Fixtures.cluster("""
                version: %s
                nodePools:
                - name: all
                  replicas: 1
                  roles: [master, data]
                  storage: {size: 1Gi}
                """.formatted(version) + poolFields.indent(2) + clusterFields);
        return new RenderedPod(Revision.of(
                        cluster,
                        cluster.getSpec().nodePools().getFirst(),
                        secureSettings,
                        ElasticClusterSpec.REGISTRY,
                        hash -> Optional.empty())
                .template());
    }

    /** The field of a pool that changes these fields of the Elasticsearch container. */
    static String container(String fields) {
        return "podTemplate: {spec: {containers: [{name: elasticsearch, " + fields + "}]}}";
    }

    Container elasticsearch() {
        return template.getSpec().getContainers().getFirst();
    }

    Optional<Container> initContainer(String name) {
        return template.getSpec().getInitContainers().stream()
                .filter(c -> c.getName().equals(name))
                .findFirst();
    }

    Optional<String> file(String name) {
        return Optional.ofNullable(template.getMetadata().getAnnotations().get(Labels.FILE + name));
    }
}
