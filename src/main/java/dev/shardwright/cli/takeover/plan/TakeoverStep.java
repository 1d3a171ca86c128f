package dev.shardwright.cli.takeover.plan;

import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** What a takeover does next. The text is a line of its progress. */
public sealed interface TakeoverStep {
    String text();

    /** Creates an object, or changes it unless it has changed since it was read. */
    record Write(String text, HasMetadata object) implements TakeoverStep {}

    /** Writes an object. Proxies then need some time until they send no more requests to a pod. */
    record Reroute(String text, HasMetadata object) implements TakeoverStep {}

    /** Deletes an object unless it has changed since it was read. */
    record Delete(String text, HasMetadata object) implements TakeoverStep {}

    /** Flushes all indices, and tells the cluster to wait for the node instead of copying its shards. */
    record RegisterRestart(String text, String nodeId) implements TakeoverStep {}

    record ForgetShutdown(String text, String nodeId) implements TakeoverStep {}

    /** Flushes all indices, and lets the cluster allocate no replicas. */
    record HoldReplicas(String text) implements TakeoverStep {}

    record UpdateSettings(String text, SettingsUpdate update) implements TakeoverStep {}

    record RemoveSettings(String text, List<String> keys) implements TakeoverStep {}

    record ClearVotingExclusions(String text) implements TakeoverStep {}

    record RemoveDesiredNodes(String text) implements TakeoverStep {}

    /**
     * Waits for something that ends by itself.
     *
     * @param error what the wait gets instead; empty if nothing is known. A change of it does not count as progress.
     */
    record Wait(String text, String error) implements TakeoverStep {
        public Wait(String text) {
            this(text, "");
        }

        @Override
        public String line() {
            return "Waiting for " + text + (error.isEmpty() ? "" : ": " + error);
        }
    }

    /** Returns the line that the user sees. */
    default String line() {
        return text();
    }

    /** Stops at something that only a person can end. */
    record Blocked(String text) implements TakeoverStep {}

    record Finished(String text) implements TakeoverStep {}
}
