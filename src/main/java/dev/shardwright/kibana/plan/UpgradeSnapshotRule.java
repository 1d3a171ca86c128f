package dev.shardwright.kibana.plan;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.kubernetes.status.Conditions;
import dev.shardwright.trust.TrustRule;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides whether Kibana can be upgraded. The new version changes the saved objects, and only a snapshot can undo this. So
 * one is taken first, if the cluster has a repository for it.
 */
public sealed interface UpgradeSnapshotRule {
    /** There is a snapshot, or no repository. */
    record Proceed() implements UpgradeSnapshotRule {}

    /** A Snapshot must be created in this repository. */
    record Take(String repository) implements UpgradeSnapshotRule {}

    /** Kibana keeps its version. */
    record Hold(KibanaFinding why) implements UpgradeSnapshotRule {}

    /**
     * Decides what an upgrade does about its Snapshot.
     *
     * @param taken the Snapshot, if it exists
     * @param repositories the repositories of the cluster, the oldest first
     */
    static UpgradeSnapshotRule decide(String name, Optional<Snapshot> taken, List<SnapshotRepository> repositories) {
        if (taken.isPresent()) {
            String repository = taken.get().getSpec().repositoryRef().name();
            return of(
                    name,
                    taken.get(),
                    repositories.stream()
                            .filter(r -> r.getMetadata().getName().equals(repository))
                            .findFirst());
        }
        List<SnapshotRepository> writable =
                repositories.stream().filter(r -> !r.getSpec().readOnly()).toList();
        if (writable.isEmpty()) {
            return new Proceed();
        }
        return writable.stream()
                .filter(r -> TrustRule.ofNext(r).isGood())
                .findFirst()
                .<UpgradeSnapshotRule>map(r -> new Take(r.getMetadata().getName()))
                .orElseGet(() -> failed("the saved objects of Kibana cannot be saved before the upgrade: "
                        + TrustRule.ofNext(writable.getFirst()).why() + ". Correct it"));
    }

    private static UpgradeSnapshotRule of(String name, Snapshot snapshot, Optional<SnapshotRepository> repository) {
        Optional<Condition> succeeded = Conditions.find(snapshot, "Succeeded");
        return switch (succeeded.map(Condition::getStatus).orElse("Unknown")) {
            case "True" -> {
                TrustRule trust = TrustRule.of(snapshot, repository);
                // The repository is not checked while the nodes restart for the same upgrade.
                yield trust.isGood() || trust.level() == TrustRule.Level.Unchecked
                        ? new Proceed()
                        : failed("Snapshot " + name + " may not bring the saved objects of Kibana back: " + trust.why()
                                + ". To take another one, delete this Snapshot");
            }
            case "False" ->
                failed("Snapshot " + name + ", which saves the saved objects of Kibana before the upgrade, failed: "
                        + succeeded.get().getMessage() + ". To try again, delete this Snapshot");
            default ->
                new Hold(new KibanaFinding(
                        KibanaReason.TakingSnapshot,
                        "Snapshot " + name + " saves the saved objects of Kibana before the upgrade"
                                + succeeded.map(c -> ": " + c.getMessage()).orElse(""),
                        succeeded.map(c -> progress(c, snapshot)).orElse(null)));
        };
    }

    private static String progress(Condition succeeded, Snapshot snapshot) {
        return succeeded.getReason() + "/"
                + Objects.requireNonNullElse(snapshot.getStatus().percent(), 0);
    }

    private static UpgradeSnapshotRule failed(String message) {
        return new Hold(new KibanaFinding(
                KibanaReason.SnapshotFailed,
                message + ", or set snapshotBeforeUpgrade: false to upgrade without a Snapshot"));
    }
}
