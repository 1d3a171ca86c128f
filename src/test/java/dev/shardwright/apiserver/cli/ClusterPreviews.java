package dev.shardwright.apiserver.cli;

import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.cli.convert.text.Documents;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.cli.preview.live.LiveCluster;

/** Runs the preview of the ElasticCluster es against an API server. */
public final class ClusterPreviews {
    private ClusterPreviews() {}

    public static ResourceReport of(ApiServer server, String namespace, String spec) {
        String yaml = "apiVersion: shardwright.dev/v1alpha1\nkind: ElasticCluster\nmetadata: {name: es}\nspec:\n"
                + spec.indent(2);
        try (LiveCluster cluster =
                new LiveCluster(KubernetesAccess.of(server.client("preview/" + namespace), namespace), namespace)) {
            return cluster.compare(Manifest.allIn(Documents.parse(yaml).list(), namespace))
                    .getFirst();
        }
    }
}
