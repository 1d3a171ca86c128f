package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.RecoveryChoiceBuilder;
import dev.shardwright.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.EarlierVersionRule;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.SnapshotChoice;
import dev.shardwright.snapshot.catalog.SnapshotChoiceRule;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import dev.shardwright.snapshot.verification.CarriedCounts;
import java.util.Optional;

/** Writes down the choice for a cluster that waits for its data. */
final class RecoveryChoiceReport {
    private RecoveryChoiceReport() {}

    static RecoveryChoiceBuilder of(SnapshotCatalog catalog, WantedSnapshot wanted, ServerIdentity server) {
        RecoveryChoiceBuilder report = RecoveryChoiceBuilder.builder().snapshots(catalog.size());
        if (catalog.size() == 0) {
            return report;
        }
        SnapshotChoice choice = SnapshotChoiceRule.choose(catalog, wanted);
        Optional<String> tooNew = choice.best().flatMap(new EarlierVersionRule(catalog, wanted, server)::refusal);
        if (tooNew.isPresent()) {
            return report.message(tooNew.get());
        }
        return switch (choice) {
            case SnapshotChoice.NoneFits none -> report.message(none.why());
            case SnapshotChoice.Unclear unclear -> report.message(unclear.why());
            case SnapshotChoice.Taken(var chosen, var notes, var earlier) ->
                report.snapshot(chosen.name())
                        .partial(!chosen.isComplete())
                        .globalState(chosen.hasGlobalState())
                        .featureStates(chosen.summary().featureStates())
                        .counted(chosen.isComplete()
                                && !CarriedCounts.in(chosen.info()).isEmpty())
                        .alternatives(
                                earlier.stream().map(CatalogEntry::describe).toList())
                        .message(notes.isEmpty() ? null : String.join(". ", notes));
        };
    }
}
