package dev.shardwright.cli.preview.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.SecureSettingsRef;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.directory.ClusterResources;
import dev.shardwright.base.kubernetes.apply.ClientKubernetesApi;
import dev.shardwright.base.kubernetes.errors.Unreadable;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.PreviewFinding;
import dev.shardwright.cli.preview.ResourceId;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.cli.preview.ResourceReport.Change;
import dev.shardwright.cli.preview.ResourceReportBuilder;
import dev.shardwright.cli.preview.explain.Forecast;
import dev.shardwright.cli.preview.files.OldFiles;
import dev.shardwright.cli.preview.kibana.KibanaChange;
import dev.shardwright.cli.preview.kibana.KibanaState;
import dev.shardwright.cli.preview.live.ApiServer.DeniedException;
import dev.shardwright.cli.preview.verdict.VerdictRule;
import dev.shardwright.cluster.actions.ClaimCheck;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The reports for one namespace: for each of our resources in the files, and for others whose pods the files change. */
final class NamespacePreview {
    private final LiveNamespace namespace;
    private final Installation installation;
    private final KubernetesAccess kubernetes;
    private final ApiServer api;
    private Quotas quotas; // read when needed

    NamespacePreview(LiveNamespace namespace, Installation installation, KubernetesAccess kubernetes) {
        this.namespace = namespace;
        this.installation = installation;
        this.kubernetes = kubernetes;
        this.api = namespace.files().api();
    }

    List<ResourceReport> reports() {
        List<ResourceReport> reports = new ArrayList<>();
        List<String> denied = new ArrayList<>();
        List<DryRun> affected = Stream.concat(
                        namespace.others(ElasticCluster.class, denied::add).stream()
                                .filter(this::isClusterAffected),
                        namespace.others(Kibana.class, denied::add).stream().filter(this::isKibanaAffected))
                .toList();
        if (!denied.isEmpty()) {
            reports.addAll(unseenEffects(denied.getFirst()));
        }
        for (DryRun run : namespace.runs()) {
            run.after().ifPresent(json -> namespace.files().checkConfigMapsOf(asFile(json), run.findings()));
            if (!run.is(ElasticCluster.class)) {
                run.after().ifPresent(json -> namespace.files().checkSecretsOf(asFile(json), run.findings()));
            }
            reports.add(report(run));
        }
        affected.stream()
                .map(this::report)
                .filter(report -> !report.pools().isEmpty()
                        || !report.blocked().isEmpty()
                        || !report.problems().isEmpty()
                        || report.change() == Change.UNKNOWN)
                .forEach(reports::add);
        return reports;
    }

    /**
     * Reports as unknown whether the changed repositories and the Secrets in the files restart pods. This is for a user
     * who may not list the clusters or Kibanas that they can affect.
     */
    private List<ResourceReport> unseenEffects(String denied) {
        String unknown = "whether it restarts pods of resources that are not in the files: " + denied;
        for (DryRun run : namespace.runs()) {
            if (run.is(SnapshotRepository.class) && run.change() != Change.UNCHANGED) {
                run.findings().change(Change.UNKNOWN).addUnchecked(unknown);
            }
        }
        return namespace.files().manifests().stream()
                .filter(manifest -> !manifest.id().kind().equals("ConfigMap"))
                .map(manifest -> ResourceReport.of(manifest.id()).build().unknown(unknown))
                .toList();
    }

    private ResourceReport report(DryRun run) {
        if (run.after().isPresent() && run.is(ElasticCluster.class)) {
            cluster(run);
        } else if (run.after().isPresent() && run.is(Kibana.class)) {
            kibana(run);
        }
        ResourceReport report = run.findings().build();
        if (run.after().isEmpty()
                || run.change() == Change.UNCHANGED
                || !report.problems().isEmpty()) {
            return report;
        }
        Function<ClusterRef, Optional<ClusterSpec>> running =
                name -> clusterOf(name).flatMap(this::clusterBefore);
        return new DueDeletions(namespace, kubernetes, running).addTo(judged(report, run), run);
    }

    private ResourceReport judged(ResourceReport report, DryRun run) {
        List<String> denied = new ArrayList<>();
        List<DryRun> related = new ArrayList<>(List.of(run));
        if (run.is(ClusterContent.class)) {
            related.addAll(namespace.known(ClusterContent.class, denied::add));
        } else if (run.is(IndexLifecycle.class)) {
            related.addAll(namespace.known(IndexLifecycle.class, why -> {}));
        } else if (run.is(SnapshotSchedule.class) || run.is(SnapshotRepository.class)) {
            related.addAll(namespace.known(SnapshotSchedule.class, why -> {}));
        }
        Map<ResourceId, JsonNode> before = new LinkedHashMap<>();
        Map<ResourceId, JsonNode> after = new LinkedHashMap<>();
        for (DryRun other : related) {
            other.before().ifPresent(json -> before.put(other.id(), json));
            other.after().ifPresent(json -> after.put(other.id(), json));
        }
        return new VerdictRule(run.id(), before, after)
                .addTo(denied.isEmpty() ? report : report.unknown("the templates of others: " + denied.getFirst()));
    }

    private void cluster(DryRun run) {
        ResourceReportBuilder findings = run.findings();
        Forecast forecast;
        try {
            ClusterSpec after = clusterAfter(run);
            List<String> unreadable = Unreadable.in(after.asked());
            if (!unreadable.isEmpty()) {
                findings.change(Change.UNKNOWN);
                findings.addUnchecked("what happens to the nodes: this command cannot read "
                        + String.join(", ", unreadable) + ". Use the command of the operator's version");
                return;
            }
            forecast = new ClusterPreview(clusterBefore(run), after, installation, findings)
                    .run(kubernetes, () -> schedules(run));
        } catch (DeniedException e) {
            findings.change(Change.UNKNOWN);
            findings.addUnchecked("the nodes as they run, and what blocks their change: " + e.getMessage());
            compareSpecs(run);
            return;
        }
        if (findings.problems().isEmpty()
                && !run.lacksNamespace()
                && !forecast.cluster().getSpec().hibernate()) {
            checkAdmission(forecast, findings);
        }
    }

    private void checkAdmission(Forecast forecast, ResourceReportBuilder findings) {
        AdmissionCheck admission = new AdmissionCheck(forecast, namespace.name(), api, findings);
        Map<String, PodSpec> pods = admission.tryPods(installation.registry());
        admission.checkPlaces(pods, new ClientKubernetesApi(kubernetes.client()));
        admission.tryLargerVolumes();
        admission.checkStorageClasses();
        admission.checkClients();
        try {
            new ClaimCheck(
                            new ClientKubernetesApi(kubernetes.client()),
                            namespace.files().live())
                    .check(forecast.cluster(), forecast.seen(), forecast.plan().pools())
                    .values()
                    .forEach(failure -> failure.reason()
                            .filter(reason -> reason == ConditionReason.NameTaken)
                            .ifPresent(reason -> findings.addProblems(PreviewFinding.of(reason, failure.message()))));
        } catch (DeniedException e) {
            findings.addUnchecked("whether other volume claims have the names of new nodes: " + e.getMessage());
        }
        try {
            if (quotas == null) {
                quotas = new Quotas(api.objects(ResourceQuota.class, namespace.name(), ""));
            }
            quotas.check(forecast, pods, findings);
        } catch (DeniedException e) {
            findings.addUnchecked("the quotas of the namespace: " + e.getMessage());
        }
    }

    /** Compares the specs before and after a dry run, as a preview without a cluster does. */
    private void compareSpecs(DryRun run) {
        List<Manifest> old = run.before().stream().map(this::asFile).toList();
        ResourceReport report = OldFiles.of(old, Instant.now())
                .compare(List.of(asFile(run.after().orElseThrow())))
                .getFirst();
        ResourceReportBuilder findings = run.findings().addProblems(report.problems());
        if (run.change() != Change.UNKNOWN) {
            findings.nodes(report.nodes()).pools(report.pools()).addBlocked(report.blocked());
            findings.addWarnings(report.warnings()).addNotes(report.notes()).addUnchecked(report.unchecked());
        }
    }

    private Manifest asFile(ObjectNode resource) {
        ObjectNode file = resource.deepCopy().retain("apiVersion", "kind", "metadata", "spec");
        file.withObjectProperty("metadata").retain("name", "namespace", "labels", "annotations");
        return Manifest.of(file, namespace.name());
    }

    private Optional<ClusterSpec> clusterBefore(DryRun run) {
        return namespace
                .before(run, ElasticCluster.class)
                .map(cluster -> new ClusterSpec(
                        cluster,
                        repositories(run, other -> namespace.before(other, SnapshotRepository.class)),
                        namespace.withoutFiles()));
    }

    private ClusterSpec clusterAfter(DryRun run) {
        return new ClusterSpec(
                namespace.after(run, ElasticCluster.class).orElseThrow(),
                repositories(run, other -> namespace.after(other, SnapshotRepository.class)),
                namespace.files());
    }

    private List<SnapshotRepository> repositories(
            DryRun cluster, Function<DryRun, Optional<SnapshotRepository>> state) {
        Consumer<String> denied = why -> cluster.findings()
                .addUnchecked("the keys and identities that SnapshotRepositories give to the nodes: " + why
                        + ". The preview can name restarts that do not happen");
        return ClusterResources.ranked(namespace.known(SnapshotRepository.class, denied).stream()
                .flatMap(run -> state.apply(run).stream())
                .filter(repository -> new ClusterRef(cluster.id().name())
                        .equals(repository.getSpec().clusterRef()))
                .toList());
    }

    private List<SnapshotSchedule> schedules(DryRun cluster) {
        Consumer<String> denied = why -> cluster.findings()
                .addUnchecked(
                        "whether a SnapshotSchedule allows a repository for the Snapshot before the upgrade: " + why);
        return namespace.known(SnapshotSchedule.class, denied).stream()
                .flatMap(run -> namespace.after(run, SnapshotSchedule.class).stream())
                .toList();
    }

    private boolean isClusterAffected(DryRun run) {
        ClusterSpec after = clusterAfter(run);
        return after.secrets().stream().anyMatch(namespace.files()::mayChangeSecret)
                || !specs(clusterBefore(run).orElseThrow()).equals(specs(after));
    }

    private static List<SnapshotRepositorySpec> specs(ClusterSpec cluster) {
        return cluster.repositories().stream().map(SnapshotRepository::getSpec).toList();
    }

    private boolean isKibanaAffected(DryRun run) {
        KibanaSpec spec = namespace.after(run, Kibana.class).orElseThrow().getSpec();
        return spec.secureSettings().stream()
                        .map(SecureSettingsRef::secretName)
                        .anyMatch(namespace.files()::mayChangeSecret)
                || clusterOf(spec.clusterRef())
                        .filter(cluster -> cluster.change() != Change.UNCHANGED)
                        .isPresent();
    }

    private void kibana(DryRun run) {
        Kibana kibana = namespace.after(run, Kibana.class).orElseThrow();
        Optional<KibanaState> before = namespace
                .before(run, Kibana.class)
                .map(old -> new KibanaState(
                        old,
                        clusterOf(old.getSpec().clusterRef())
                                .flatMap(cluster -> namespace.before(cluster, ElasticCluster.class)),
                        name -> kibanaSecret(name, namespace.withoutFiles(), run.findings())));
        KibanaState after = new KibanaState(
                kibana,
                clusterOf(kibana.getSpec().clusterRef())
                        .flatMap(DryRun::after)
                        .map(json -> api.typed(json, ElasticCluster.class))
                        .or(() -> before.flatMap(KibanaState::cluster)),
                name -> kibanaSecret(name, namespace.files(), run.findings()));
        KibanaChange.describe(before, after, run.findings());
    }

    /** A Secret that a Kibana uses; empty if it is not known. */
    private Optional<Secret> kibanaSecret(String name, FileObjects objects, ResourceReportBuilder findings) {
        String why;
        try {
            Optional<ResourceId> source = objects.hiddenSourceOf(name);
            if (source.isEmpty()) {
                return objects.secret(name);
            }
            why = source.get() + " hides its content";
        } catch (DeniedException e) {
            why = e.getMessage();
        }
        findings.addUnchecked("the Secret " + name + ": " + why);
        if (objects.mayChangeSecret(name)) {
            findings.change(Change.UNKNOWN);
        }
        return Optional.empty();
    }

    /** Finds the cluster of this name; empty if there is none, and also if the user may not list clusters. */
    private Optional<DryRun> clusterOf(ClusterRef name) {
        return namespace.known(ElasticCluster.class, denied -> {}).stream()
                .filter(run -> new ClusterRef(run.id().name()).equals(name))
                .findFirst();
    }
}
