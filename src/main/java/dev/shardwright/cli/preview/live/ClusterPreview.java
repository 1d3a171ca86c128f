package dev.shardwright.cli.preview.live;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.preview.PreviewFinding;
import dev.shardwright.cli.preview.ResourceReport.Change;
import dev.shardwright.cli.preview.ResourceReportBuilder;
import dev.shardwright.cli.preview.explain.Forecast;
import dev.shardwright.cli.preview.explain.RestartCauses;
import dev.shardwright.cli.preview.explain.UpdateNotes;
import dev.shardwright.cli.preview.live.ApiServer.DeniedException;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.observation.watches.KubernetesNodes;
import dev.shardwright.cluster.resources.revision.SecureSettingsChange;
import dev.shardwright.cluster.security.Credentials;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Reads all that the operator would observe for one ElasticCluster, and plans its current and its changed spec. */
final class ClusterPreview {
    private final Optional<ClusterSpec> before;
    private final ClusterSpec after;
    private final Installation installation;
    private final ResourceReportBuilder findings;
    private final Map<String, String> zones;

    /** Why the Secrets were not read. */
    private Optional<String> denied = Optional.empty();

    /** Can throw a DeniedException, like {@link #run}, if the user may not read the objects of the cluster. */
    ClusterPreview(
            Optional<ClusterSpec> before,
            ClusterSpec after,
            Installation installation,
            ResourceReportBuilder findings) {
        this.before = before;
        this.after = after;
        this.installation = installation;
        this.findings = findings;
        String name = after.asked().getMetadata().getName();
        this.zones = after.files().live().list(ConfigMap.class, after.asked()).stream()
                .filter(map -> map.getMetadata().getName().equals(Names.zones(name)))
                .findFirst()
                .map(ConfigMap::getData)
                .orElse(Map.of());
    }

    /** Adds the changes of the nodes to the findings, and returns the plan for the changed spec. */
    Forecast run(KubernetesAccess kubernetes, Supplier<List<SnapshotSchedule>> schedules) {
        Observation found = new ReadState(Map.of(), zones, ElasticsearchReading.NONE).observe(after);
        Optional<ClusterSecrets> oldSecrets;
        ClusterSecrets secrets;
        try {
            oldSecrets = before.map(spec -> secrets(spec, found));
            secrets = secrets(after, found);
        } catch (DeniedException e) {
            denied = Optional.of(e.getMessage());
            OptionalInt generation = KeystoreGeneration.of(before.orElse(after), found);
            oldSecrets = before.map(spec -> ClusterSecrets.unread(generation));
            secrets = ClusterSecrets.unread(nextGeneration(generation));
        }
        Optional<Forecast> current = oldSecrets.map(old -> plan(before.orElseThrow(), old, ElasticsearchReading.NONE));
        Forecast changed = plan(after, secrets, ElasticsearchReading.NONE);
        if (changed.needsElasticsearch()) {
            changed = plan(after, secrets, poll(changed, oldSecrets.orElse(secrets), kubernetes));
        }
        ClusterChanges.describe(
                current,
                changed,
                new RestartCauses(before.orElse(after).sources(found), after.sources(found)),
                findings);
        describeSecrets(secrets, current, changed);
        if (findings.problems().isEmpty()) {
            findings.addNotes(
                    UpdateNotes.of(changed, before.orElse(after).repositories(), after.repositories(), schedules));
        }
        checkZoneKey();
        current.ifPresent(this::compareWithOperator);
        return changed;
    }

    private ClusterSecrets secrets(ClusterSpec spec, Observation found) {
        return ClusterSecrets.read(spec, found, installation.reloadsSecureSettings(), Instant.now());
    }

    /** Other Secrets or keys almost always have other content. */
    private OptionalInt nextGeneration(OptionalInt current) {
        boolean changes = before.map(spec -> !spec.keystoreSources().equals(after.keystoreSources()))
                .orElse(current.isEmpty() && !after.keystoreSecrets().isEmpty());
        return changes ? OptionalInt.of(current.orElse(0) + 1) : current;
    }

    private Forecast plan(ClusterSpec spec, ClusterSecrets secrets, ElasticsearchReading reading) {
        Observation found = new ReadState(secrets.named(), zones, reading).observe(spec);
        return Forecast.of(spec.draft(found), found, secrets.keystore(), Instant.now());
    }

    private ElasticsearchReading poll(Forecast forecast, ClusterSecrets secrets, KubernetesAccess kubernetes) {
        List<Pod> pods = RunningNode.toAsk(forecast.seen().pods());
        if (pods.isEmpty()) {
            return ElasticsearchReading.withoutNodes();
        }
        if (denied.isPresent()) {
            return ElasticsearchReading.failed(denied.get() + ", and one of them has the password for Elasticsearch");
        }
        ElasticCluster running = before.orElse(after).asked();
        Credentials credentials = secrets.access().orElseThrow();
        return ElasticsearchReading.forwarded(
                running.getMetadata(),
                pods,
                kubernetes,
                nodes -> ElasticsearchReading.read(forecast, credentials.target(running, nodes)),
                ElasticsearchReading::failed);
    }

    private void describeSecrets(ClusterSecrets secrets, Optional<Forecast> current, Forecast changed) {
        secrets.access().stream()
                .flatMap(credentials -> credentials.warnings().stream())
                .forEach(warning -> findings.addWarnings(PreviewFinding.of(warning.reason(), warning.message())));
        List<String> unknown = after.secrets().stream()
                .filter(name ->
                        denied.isPresent() || after.files().hiddenSourceOf(name).isPresent())
                .toList();
        for (String name : unknown) {
            List<PreviewFinding> certain = new ArrayList<>(findings.problems());
            changed.plan().problems().stream()
                    .filter(problem -> problem.secret().equals(name))
                    .map(problem -> PreviewFinding.of(problem.reason(), problem.message()))
                    .forEach(problem -> certain.removeIf(problem::equals));
            findings.problems(certain);
            findings.addUnchecked("the Secret " + name + ": "
                    + denied.orElseGet(() -> after.files().hiddenSourceOf(name).orElseThrow() + " hides its content"));
            if (after.keystoreSecrets().contains(name) && after.files().mayChangeSecret(name) && findings.nodes() > 0) {
                findings.change(Change.UNKNOWN);
                findings.addUnchecked("whether the nodes restart: they do if the Secret " + name + " changes");
            }
        }
        boolean restarts = current.filter(plan ->
                        !plan.seen().secureSettings().equals(changed.seen().secureSettings()))
                .isPresent();
        if (restarts && !installation.isKnown()) {
            findings.addUnchecked("whether the operator reloads secure settings (SECURE_SETTINGS_RELOAD): its"
                    + " Deployment cannot be read. The preview assumes that the nodes restart");
        } else if (restarts && denied.isPresent()) {
            findings.addUnchecked("whether the keystore changes, and whether the nodes can reload it: " + denied.get()
                    + ". The preview assumes that they restart");
        }
        Optional<SecureSettingsChange> reload = changed.seen().secureSettingsChange();
        if (reload.isPresent()
                && !reload.equals(current.flatMap(plan -> plan.seen().secureSettingsChange()))) {
            findings.addNotes(
                    "running nodes reload the changed secure settings; only one that fails to do so restarts");
        }
    }

    private void checkZoneKey() {
        String key = after.asked().getSpec().placement().zoneKey();
        if (key == null || installation.zoneKeys().contains(key)) {
            return;
        }
        if (installation.isKnown()) {
            findings.addProblems(PreviewFinding.of(
                    ConditionReason.NotAllowed, KubernetesNodes.notAllowed(key, installation.zoneKeys())));
        } else {
            findings.addUnchecked(
                    "whether the operator allows the zone key " + key + " (ZONE_KEYS): its Deployment cannot be read");
        }
    }

    /** The operator may have a version that knows more fields, or inputs that the user cannot read. */
    private void compareWithOperator(Forecast current) {
        ElasticCluster live = current.cluster();
        boolean isDone = live.getStatus() != null
                && Objects.equals(
                        live.getStatus().observedGeneration(),
                        live.getMetadata().getGeneration())
                && live.getStatus().plan().stream().noneMatch(node -> node.intent() == Intent.Restart);
        if (isDone && current.with(Intent.Restart).findAny().isPresent()) {
            findings.addUnchecked("whether the pending restarts are real: the status has none. Use the command of"
                    + " the operator's version");
        }
    }
}
