package dev.shardwright.e2e.harness.takeover;

import dev.shardwright.e2e.harness.Helm;
import dev.shardwright.e2e.harness.Template;
import dev.shardwright.e2e.harness.TestNamespace;
import java.nio.file.Path;
import java.util.Map;

/** Installs Elastic's charts with Helm. */
record RealCharts(Path folder, TestNamespace namespace, Map<String, String> values) implements SourceOwner {
    @Override
    public String description() {
        return "Elastic's real charts in " + folder;
    }

    @Override
    public void installCluster() {
        install("logs", "elasticsearch");
    }

    @Override
    public void installKibana(SourceCluster cluster) {
        ChartManifests.createKibanaToken(namespace, cluster);
        install("ui", "kibana");
    }

    private void install(String release, String chart) {
        Helm.install(
                namespace, release, folder.resolve(chart), Template.fill("sources/values/" + chart + ".yaml", values));
    }
}
