package dev.shardwright.cli.preview.live;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleSpec;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.data.HttpData;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.preview.Loss;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.cli.preview.outlook.RetentionPreview;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.security.Credentials;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Names the snapshots and indices that a changed resource deletes now, by the plans of the operator. */
record DueDeletions(
        LiveNamespace namespace, KubernetesAccess kubernetes, Function<ClusterRef, Optional<ClusterSpec>> clusters) {
    ResourceReport addTo(ResourceReport report, DryRun run) {
        try {
            if (run.is(SnapshotSchedule.class)) {
                return snapshots(report, run);
            }
            boolean isHarmless = report.losses().isEmpty() && report.notJudged().isEmpty();
            if (!run.is(IndexLifecycle.class) || isHarmless) {
                return report;
            }
            IndexLifecycle changed = namespace.after(run, IndexLifecycle.class).orElseThrow();
            return changed.getSpec().rules().deleteAfter() == null ? report : indices(report, changed.getSpec());
        } catch (ApiServer.DeniedException | WaitingException e) {
            return unnamed(report, e.getMessage());
        }
    }

    private ResourceReport snapshots(ResourceReport report, DryRun run) {
        List<Snapshot> all = namespace.files().api().objects(Snapshot.class, namespace.name(), "");
        Instant now = Instant.now();
        List<String> due = new ArrayList<>(RetentionPreview.expired(
                namespace.after(run, SnapshotSchedule.class).orElseThrow(), all, now));
        namespace
                .before(run, SnapshotSchedule.class)
                .ifPresent(old -> due.removeAll(RetentionPreview.expired(old, all, now)));
        return named(report, Loss.Of.snapshots, due);
    }

    private ResourceReport indices(ResourceReport report, IndexLifecycleSpec spec) {
        Optional<ClusterSpec> found = clusters.apply(spec.clusterRef());
        if (found.isEmpty()) {
            return unnamed(
                    report, "its cluster is external, or was not found. With spec.dryRun: true, the status names them");
        }
        ElasticCluster cluster = found.get().asked();
        Observation seen = new ReadState(Map.of(), Map.of(), ElasticsearchReading.NONE).observe(found.get());
        List<Pod> pods = RunningNode.toAsk(seen.pods());
        if (pods.isEmpty()) {
            return unnamed(report, "no node runs");
        }
        Credentials access = ClusterSecrets.read(found.get(), seen, false, Instant.now())
                .access()
                .orElseThrow();
        return ElasticsearchReading.forwarded(
                cluster.getMetadata(),
                pods,
                kubernetes,
                nodes -> named(report, Loss.Of.indices, expired(spec, access.target(cluster, nodes))),
                why -> unnamed(report, why));
    }

    private static List<String> expired(IndexLifecycleSpec spec, Target target) {
        try (HttpData data = new HttpData(target)) {
            ClusterEndpoint endpoint = new ClusterEndpoint(spec.clusterRef().name(), target);
            return LifecyclePreview.expired(spec, new TargetClusters(any -> data).at(endpoint), Instant.now());
        }
    }

    private static ResourceReport named(ResourceReport report, Loss.Of of, List<String> names) {
        return names.isEmpty() ? report : report.losing(new Loss(of, "due for deletion now", names));
    }

    private static ResourceReport unnamed(ResourceReport report, String why) {
        return report.unknown("what is deleted now: " + why);
    }
}
