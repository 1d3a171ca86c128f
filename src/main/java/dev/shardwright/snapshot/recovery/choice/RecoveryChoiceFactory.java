package dev.shardwright.snapshot.recovery.choice;

import dev.shardwright.api.snapshot.RecoveryChoiceBuilder;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.snapshot.RecordedSizes;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import dev.shardwright.snapshot.verification.CarriedCounts;
import java.time.Instant;
import java.util.Optional;

/**
 * Creates status.recovery of a repository: the snapshot for a cluster that waits for its data, or why none is chosen.
 */
public final class RecoveryChoiceFactory {
    private RecoveryChoiceFactory() {}

    /**
     * Chooses the snapshot, and describes the choice or why the recovery stops.
     *
     * @param isCopy whether the repository is read-only
     * @param isRefresh whether the cluster stays a standby after the restore
     */
    public static RecoveryChoiceBuilder of(
            SnapshotCatalog catalog,
            OtherRepositories others,
            WantedSnapshot wanted,
            ServerIdentity server,
            boolean isCopy,
            boolean isRefresh,
            Instant now) {
        RecoveryChoiceBuilder report = RecoveryChoiceBuilder.builder().snapshots(catalog.size());
        OneRecoveryRule once = OneRecoveryRule.of(catalog, others, isCopy);
        RecoveryDecision decision = RecoveryChoiceRule.choose(catalog, others, wanted, once);
        Optional<String> stop = decision.snapshot()
                .flatMap(new VersionTooOldRule(catalog, wanted, server)::refusal)
                .map(why -> why + decision.besideName())
                .or(isRefresh ? decision::whyNoRefresh : decision::why);
        if (stop.isEmpty() && !isRefresh) {
            stop = decision.snapshot().flatMap(chosen -> once.inFuture(chosen, wanted, now));
        }
        if (stop.isPresent()) {
            // The number is left out if it is 0, because the cluster would take that as permission to start empty.
            return report.snapshots(catalog.size() == 0 ? null : catalog.size()).message(stop.get());
        }
        if (decision.snapshot().isEmpty()) {
            return report;
        }
        CatalogEntry chosen = decision.snapshot().get();
        return report.snapshot(chosen.name())
                .startedAt(Timestamps.text(chosen.start()))
                .partial(!chosen.isComplete())
                .globalState(chosen.hasGlobalState())
                .featureStates(chosen.summary().featureStates())
                .counted(chosen.isComplete() && !CarriedCounts.in(chosen.info()).isEmpty())
                .poolSizes(RecordedSizes.in(chosen.info().metadata()))
                .alternatives(decision.earlier().stream().map(once::offer).toList())
                .message(decision.notes().isEmpty() ? null : String.join(". ", decision.notes()));
    }
}
