package dev.shardwright.cluster.handover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.HandoverStatus.Policies;
import dev.shardwright.api.HandoverStatus.Stage;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.apply.KubernetesApi;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.cluster.handover.plan.HandoverProgress;
import dev.shardwright.cluster.handover.plan.LastBackupRule;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The requests for the stored stage of a handover. Each step can be repeated, and the status records its result before the next
 * one begins.
 *
 * @param notes stores what the last backup can no longer store under the block
 */
record HandoverSteps(
        ElasticCluster resource,
        HandoverStatus status,
        Handovers.BackupNotes notes,
        TargetCluster cluster,
        KubernetesApi api) {
    /** It refuses new writes, new indices and changes of settings. It is persistent, so that it outlasts a restart. */
    static final String BLOCK = "cluster.blocks.read_only";

    private static final String BLOCK_THAT_ALLOWS_DELETIONS = "cluster.blocks.read_only_allow_delete";
    private static final String OTHER_SNAPSHOT = "waiting until no other snapshot is being taken or deleted";
    private static final String SUCCEEDED = "Succeeded";

    /** Does the next step, and blocks until its requests are answered. */
    HandoverProgress next() {
        try {
            return switch (status.stage()) {
                case Checking -> check();
                case Saving -> status.backup() == null ? block() : save();
                case Done -> watch();
                case GivingUp -> giveUp();
                case Refused, GivenUp -> HandoverProgress.stored(status);
            };
        } catch (WaitingException e) {
            return failed(e.explanation(), e.reason() == ConnectionReason.Refused);
        } catch (KubernetesClientException e) {
            return refused(status, e);
        }
    }

    static HandoverProgress refused(HandoverStatus status, KubernetesClientException e) {
        return HandoverProgress.of(
                status, Message.of("the API server refused a step: " + Rejection.message(e)), Rejection.is(e));
    }

    private HandoverProgress failed(Message why, boolean needsUser) {
        return switch (status.stage()) {
            case Checking -> HandoverProgress.at(Stage.Refused, status, why.cause());
            // A cluster that does not answer changes nothing about its backup, and has its own findings.
            case Done -> HandoverProgress.stored(status);
            default -> HandoverProgress.of(status, why, needsUser);
        };
    }

    /** Refuses a cluster with a block of a user, which giving up would remove. Records what runs, and will be stopped. */
    private HandoverProgress check() {
        StoredSettings settings = cluster.require(DataApi::storedSettings);
        Optional<String> foreign = Stream.of(BLOCK, BLOCK_THAT_ALLOWS_DELETIONS)
                .filter(key -> isTrue(settings.persistent().get(key))
                        || settings.temporary().containsKey(key))
                .findFirst();
        if (foreign.isPresent()) {
            return HandoverProgress.at(
                    Stage.Refused,
                    status,
                    "the cluster already has the setting " + foreign.get() + ". Remove it first");
        }
        List<Policies> running = Stream.of(Policies.values())
                .filter(policies -> !cluster.ask(api -> api.isStopped(policies)))
                .toList();
        return HandoverProgress.at(
                Stage.Saving, status.toBuilder().stopped(running).build(), "blocking writes");
    }

    /** Sets the block, and names the last backup when no write runs. ILM and SLM cannot be stopped under the block. */
    private HandoverProgress block() {
        if (!isBlocked()) {
            runPolicies(false);
            if (cluster.ask(DataApi::isChangingRepository)) {
                return HandoverProgress.of(status, OTHER_SNAPSHOT + ". Writes go on until then");
            }
            notes.store(cluster);
            cluster.require(api -> api.putPersistentSettings(Map.of(BLOCK, new TextNode("true"))));
            if (!isBlocked()) {
                return failed(Message.of("the transient setting " + BLOCK + " overrides the block", "Remove it"), true);
            }
        }
        return nameAtRest()
                .map(name -> HandoverProgress.of(status.toBuilder().backup(name).build(), "starting Snapshot " + name))
                .orElseGet(() -> HandoverProgress.of(status, "waiting for the writes that began before the block"));
    }

    private HandoverProgress save() {
        LastBackupRule rule = new LastBackupRule(resource, status);
        Snapshot backup = api.read(rule.snapshot()).orElseGet(() -> api.create(rule.snapshot()));
        Optional<Condition> result = Conditions.find(backup, SUCCEEDED);
        if (!rule.isGenuine(backup)) {
            return failed(again(Message.of("Snapshot " + status.backup() + " was changed, or is being deleted")), true);
        }
        if (result.isEmpty()) {
            return HandoverProgress.of(status, "starting Snapshot " + status.backup());
        }
        Message progress = Message.of(result.get()).withCause(("Snapshot " + status.backup() + ": ")::concat);
        return switch (result.get().getStatus()) {
            case "True" -> compare(backup);
            case "False" -> failed(again(progress), true);
            default -> HandoverProgress.of(status, progress, Conditions.isTrue(backup, "Stalled"));
        };
    }

    private Message again(Message why) {
        return why.withRemedy(
                Remedies.kubectl(resource, "To take the last backup again", "delete", "essnap", status.backup()));
    }

    /** Ends the handover if nothing was written since the backup began, and no other snapshot still writes to a repository. */
    private HandoverProgress compare(Snapshot backup) {
        Optional<String> now = nameAtRest();
        if (!isBlocked() || !now.equals(Optional.of(status.backup()))) {
            return HandoverProgress.of(
                    status.toBuilder().backup(null).build(),
                    "the cluster may have accepted writes since Snapshot " + status.backup()
                            + " began, so another one follows");
        }
        if (cluster.ask(DataApi::isChangingRepository)) {
            return HandoverProgress.of(status, OTHER_SNAPSHOT);
        }
        String name = backup.getStatus().snapshot();
        return HandoverProgress.at(
                Stage.Done,
                status.toBuilder().snapshot(name).build(),
                "snapshot " + name + " has each confirmed write");
    }

    /** Takes the claim about the last backup back if a user has removed the block. No new one is taken: the other site may write. */
    private HandoverProgress watch() {
        if (status.snapshot() == null || isBlocked()) {
            return HandoverProgress.stored(status);
        }
        return HandoverProgress.of(
                status.toBuilder().snapshot(null).build(),
                Message.of(
                        "the setting " + BLOCK + " was removed, so the last backup can lack writes",
                        "If the other site serves, save this cluster's data (docs/second-site.md#the-way-back)"),
                true);
    }

    private HandoverProgress giveUp() {
        cluster.require(api -> api.resetPersistentSettings(Set.of(BLOCK)));
        runPolicies(true);
        return HandoverProgress.at(Stage.GivenUp, status, "the cluster accepts writes, and takes backups again");
    }

    /**
     * The name of the backup for the indices as they are; empty while a shard works on a write. A shard checks the block when it
     * begins a request, and its task exists before that. So under the block, no task means that no write can follow.
     */
    private Optional<String> nameAtRest() {
        boolean isWriting = cluster.ask(DataApi::isWriting);
        List<IndexDetails> indices = cluster.require(api -> api.indices(List.of()));
        List<String> compared = LastBackupRule.compared(indices).stream()
                .map(IndexDetails::name)
                .toList();
        if (isWriting) {
            // A request with refresh=wait_for ends only with the next refresh, and its index may have none.
            cluster.attempt(api -> api.refresh(compared));
            return Optional.empty();
        }
        Map<String, IndexOperations> operations =
                compared.isEmpty() ? Map.of() : cluster.require(api -> api.operations(compared));
        List<String> unknown = LastBackupRule.unknown(indices, operations);
        if (!unknown.isEmpty()) {
            throw new WaitingException(
                    ConnectionReason.UnexpectedAnswer, "waiting for the primary shards of " + ShortList.of(unknown, 5));
        }
        return Optional.of(new LastBackupRule(resource, status).name(indices, operations));
    }

    private boolean isBlocked() {
        StoredSettings settings = cluster.require(DataApi::storedSettings);
        return isTrue(settings.persistent().get(BLOCK)) && !settings.temporary().containsKey(BLOCK);
    }

    private static boolean isTrue(JsonNode setting) {
        return setting != null && setting.asBoolean();
    }

    private void runPolicies(boolean run) {
        for (Policies policies : status.stopped()) {
            cluster.require(
                    api -> policies == Policies.ILM ? api.runLifecyclePolicies(run) : api.runSnapshotPolicies(run));
        }
    }
}
