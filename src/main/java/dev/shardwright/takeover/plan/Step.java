package dev.shardwright.takeover.plan;

import dev.shardwright.takeover.objects.KubeObject;
import java.util.List;

/** What a takeover does next. The text is a line of its progress. */
public sealed interface Step {
    String text();

    /** Creates an object, or replaces it unless it has changed since it was read. */
    record Write(String text, KubeObject object) implements Step {}

    /** A write after which proxies need some time to send no more requests to a pod. */
    record Reroute(String text, KubeObject object) implements Step {}

    /** Deletes an object unless it has changed since it was read. */
    record Delete(String text, KubeObject object) implements Step {}

    /** Flushes all indices, and tells the cluster to wait for the node instead of copying its shards. */
    record RegisterRestart(String text, String nodeId) implements Step {}

    record ForgetShutdown(String text, String nodeId) implements Step {}

    /** Flushes all indices, and lets the cluster allocate no replicas. */
    record HoldReplicas(String text) implements Step {}

    record RemoveSettings(String text, List<String> keys) implements Step {}

    record ClearVotingExclusions(String text) implements Step {}

    record RemoveDesiredNodes(String text) implements Step {}

    /** Something that ends by itself. */
    record Wait(String text) implements Step {}

    /** Something that only a person can end. */
    record Blocked(String text) implements Step {}

    record Finished(String text) implements Step {}
}
