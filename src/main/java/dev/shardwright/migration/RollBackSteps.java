package dev.shardwright.migration;

import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.plan.MarkedIndicesRule;
import dev.shardwright.migration.plan.MigrationStatusFactory;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The steps of a Migration that let the source accept writes again: an interruption, and a roll-back. */
final class RollBackSteps {
    private final MigrationContext context;

    RollBackSteps(MigrationContext context) {
        this.context = context;
    }

    /** Lets the source accept writes again. The Migration then waits. */
    void interruptCutover() {
        allowWrites(
                context.status().blockedIndices(), remark -> context.report().reopened());
    }

    void rollBack() {
        if (!context.status().blockedIndices().isEmpty()) {
            keepSecretsIfPossible();
        }
        openSource();
        context.cutover().undoSwitch();
        boolean mayHaveWrites = context.status().switchedAt() != null && context.move() == Cutover.Move.RollBack;
        context.write(context.report().rolledBack(mayHaveWrites ? new TargetWrites(context).remark() : ""));
    }

    /**
     * Keeps the Secrets again, which were released after a switch. A failure is ignored, because the source may still
     * be reachable.
     */
    private void keepSecretsIfPossible() {
        try {
            context.references().keepSecrets(context.migration());
        } catch (WaitingException | KubernetesClientException e) {
            // If a Secret is missing, the next request to its cluster says so.
        }
    }

    /**
     * Switches the application to the source, then allows writes to the source. This does not depend on the target. A
     * Service of another owner, or one that was never switched, is not changed.
     */
    void openSource() {
        if (context.status().switchedAt() != null) {
            Optional<Service> service = context.references().service(context.migration());
            if (service.isPresent() && !context.traffic().isTaken(service)) {
                context.traffic().pointingTo(context.spec().source(), service).ifPresent(context.references()::apply);
            }
        }
        List<String> blocked = context.status().blockedIndices();
        if (!blocked.isEmpty()) {
            MarkedIndicesRule.Accepted<String> accepted = MigrationStatusFactory.isFromMark(context.migration())
                    ? context.earlier().ownBlocks(blocked)
                    : MarkedIndicesRule.Accepted.whole(blocked);
            allowWrites(accepted.own(), remark -> context.report().writable(accepted.remark() + remark));
        }
    }

    /**
     * Allows writes to these indices, writes the status, and then releases the Secrets. They are needed until the
     * status says that the source accepts writes.
     */
    private void allowWrites(List<String> indices, Function<String, MigrationStatus> open) {
        List<String> kept = List.of();
        if (!context.status().blockedIndices().isEmpty()) {
            kept = context.clusters().allowWrites(indices);
            context.cutover().markOpen();
            if (!MigrationStatusFactory.isBlockConfirmed(context.migration())) {
                // A busy master can set the block after the request has timed out, but not after the mark.
                kept = context.clusters().allowWrites(indices);
            }
        }
        context.write(open.apply(
                kept.isEmpty()
                        ? ""
                        : ". ILM has begun to shrink or downsample these indices of the source, so they keep the write"
                                + " block that it needs: " + ShortList.of(kept)));
        context.references().releaseSecrets(context.migration());
    }
}
