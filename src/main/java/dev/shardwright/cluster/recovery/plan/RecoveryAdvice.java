package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a user should do after a recovery that has opened the Services with less than everything. It has no side effects. */
public final class RecoveryAdvice {
    /** The most characters in a list of names. */
    private static final int LONGEST_LIST = 300;

    private RecoveryAdvice() {}

    /**
     * The recommended actions.
     *
     * @param failures why parts of the pause have not ended, as far as that is known
     * @param restores those that the cluster owns
     */
    public static List<Message> of(RecoveryStatus status, Map<Paused, String> failures, List<Restore> restores) {
        List<Message> advice = new ArrayList<>();
        if (status.state().isOpen()) {
            return advice;
        }
        for (Restore restore : restores) {
            if (restore.getMetadata().getName().equals(status.restore())
                    && !restore.isMarkedForDeletion()
                    && restore.getStatus() != null
                    && !restore.getStatus().leftOut().isEmpty()) {
                advice.add(aboutLeftOut(restore));
            }
        }
        for (Paused part : status.paused()) {
            advice.add(Message.of(aboutPause(part) + ". The operator repeats its request"
                    + (failures.containsKey(part) ? ": " + ShortText.of(failures.get(part), 200) : "")));
        }
        return advice;
    }

    /**
     * The advice to remove spec.restoreFrom.follow; empty if it is not set. Call this only for a cluster that is no
     * standby.
     */
    public static Optional<String> aboutFollow(ElasticCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().restoreFrom())
                .filter(RestoreFrom::follows)
                .map(from ->
                        "spec.restoreFrom.follow has no effect, because this cluster has served clients, or has begun its"
                                + " recovery without it. Remove it, also in Git, or the cluster comes back as a standby after a loss. To make it a standby, see"
                                + " docs/second-site.md#the-way-back");
    }

    private static Message aboutLeftOut(Restore restore) {
        List<LeftOut> parts = restore.getStatus().leftOut();
        List<String> pipelines = parts.stream()
                .flatMap(part -> part.pipelines().stream())
                .distinct()
                .toList();
        return Message.of(
                "the recovery from snapshot " + restore.getStatus().snapshot() + " did not bring back "
                        + list(parts.stream().map(LeftOut::subject).toList())
                        + " as it was (" + ShortText.of(parts.getFirst().message(), 200) + ")"
                        + (pipelines.isEmpty() ? "" : ". These pipelines need it, and fail: " + list(pipelines)),
                aboutEnrich(parts)
                        + "See status.leftOut of the Restore, and docs/disaster-recovery.md#what-a-recovery-has-left-out",
                Remedies.kubectl(
                        restore,
                        "When it is back, or if you do not need it",
                        "delete",
                        "esrestore",
                        restore.getMetadata().getName()));
    }

    /**
     * The advice for enrich data that was left out. Running the policy creates its index with the alias, and only a
     * restart of the nodes builds the pipelines again.
     */
    private static String aboutEnrich(List<LeftOut> parts) {
        List<String> policies = parts.stream()
                .filter(part -> "enrich".equals(part.feature()))
                .map(part -> part.enrichPolicy().orElse("<name>"))
                .distinct()
                .toList();
        if (policies.isEmpty()) {
            return "";
        }
        boolean isOne = policies.size() == 1 && !policies.contains("<name>");
        return (isOne
                        ? "Run its policy again (POST /_enrich/policy/" + policies.getFirst() + "/_execute)"
                        : "Run each enrich policy again (POST /_enrich/policy/<name>/_execute)")
                + ", and then restart the nodes with spec.update.restartTrigger. ";
    }

    private static String list(List<String> names) {
        int most = names.size();
        while (most > 1 && String.join(", ", names.subList(0, most)).length() > LONGEST_LIST) {
            most--;
        }
        return ShortList.of(names, most);
    }

    private static String aboutPause(Paused part) {
        return switch (part) {
            case Lifecycles -> "ILM is still stopped since the recovery: send POST /_ilm/start";
            case Watches -> "Watcher may still be stopped since the recovery: send POST /_watcher/_start";
            case Settings ->
                "transient settings of the recovery may still pause tasks and lifecycles: see GET /_cluster/settings";
        };
    }
}
