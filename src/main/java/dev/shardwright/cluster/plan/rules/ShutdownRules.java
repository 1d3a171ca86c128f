package dev.shardwright.cluster.plan.rules;

import static dev.shardwright.api.NodePlanStatus.Intent.Remove;

import dev.shardwright.base.elasticsearch.answer.ServerState;
import dev.shardwright.base.elasticsearch.cluster.DynamicSettings;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.handover.plan.HandoverRule;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.context.ShutdownRegistrations;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Rules for the last step of a running node: its shutdown is registered, and Elasticsearch has prepared it. */
final class ShutdownRules {
    private static final Pattern OF_MEMORY = Pattern.compile("heap|resources|breaker");

    private ShutdownRules() {}

    static Optional<Message> restartNotRegistered(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (!canBeRegistered(node, s)
                || node.shutdown().filter(ShutdownRegistrations::isOurRestart).isPresent()) {
            return Optional.empty();
        }
        // A registration only saves the copying of shards. The earlier rules have shown that the restart is safe.
        if (s.details().shutdowns() instanceof Shutdowns.Refused
                && node.changes().stream()
                        .anyMatch(change -> OF_MEMORY.matcher(change.path()).find())) {
            return Optional.empty();
        }
        if (node.isRegisteredByOthers()) {
            // A node has only one registration. If it keeps the pod unready, the message of the node has the details.
            return Optional.of(
                    node.isKeptUnreadyByOthers()
                            ? Message.of("its restart cannot be registered")
                            : ShutdownRegistrations.describeForeign(
                                            node.shutdown().orElseThrow(), s.remedies())
                                    .withCause("its restart cannot be registered, because "::concat));
        }
        return Optional.of(notRegistered("restart", s));
    }

    /** The registration of another client has the same effect on a node without shards. */
    static Optional<Message> removalNotRegistered(NodeView node, PlanContext s, PlannedChanges chosen) {
        boolean registered = node.isRegisteredByOthers()
                || node.shutdown().filter(ShutdownRegistrations::isOurRemoval).isPresent();
        return registered || !canBeRegistered(node, s) ? Optional.empty() : Optional.of(notRegistered("removal", s));
    }

    static Optional<Message> shutdownInProgress(NodeView node, PlanContext s, PlannedChanges chosen) {
        Optional<Shutdowns.Entry> unfinished = node.shutdown().filter(entry -> !entry.complete());
        if (unfinished.isPresent() && !node.idle() && canBeRegistered(node, s)) {
            return Optional.of(Message.of(
                    "waits for Elasticsearch to report its shutdown as complete (registered at "
                            + unfinished.get().since().truncatedTo(ChronoUnit.SECONDS)
                            + "): machine learning needs up to ten minutes to move its jobs, and newer versions also wait for"
                            + " snapshots",
                    "To stop the node anyway, set update.ignoreRules: [ShutdownInProgress]",
                    s.remedies().plugin("To see what it waits for", "es", "GET", "/_nodes/shutdown")));
        }
        return node.is(Remove)
                ? RemovalRules.higherOrdinalStillRuns(node, s, chosen).map(Message::of)
                : Optional.empty();
    }

    /** Only a node that is in the cluster has an ID, which the registration needs. For one that stops, it is too late. */
    private static boolean canBeRegistered(NodeView node, PlanContext s) {
        return node.member().isPresent()
                && !RemovalRules.stops(node, s)
                && !(s.details().shutdowns() instanceof Shutdowns.Unsupported);
    }

    private static Message notRegistered(String what, PlanContext s) {
        if (s.details().shutdowns() instanceof Shutdowns.Refused) {
            return Message.of("its " + what + " cannot be registered, because " + ServerState.HeapFull.describe());
        }
        if (s.details().shutdowns() instanceof Shutdowns.Blocked) {
            List<String> settings = s.facts().orElseThrow().writeBlocks().settings();
            String cause = "its " + what + " cannot be registered while ";
            if (HandoverRule.inStatus(s.cluster())
                    .filter(handover -> handover.stage().blocks())
                    .isPresent()) {
                return Message.of(cause + "the cluster refuses writes for its handover");
            }
            return settings.isEmpty()
                    ? Message.of(cause + "the cluster is read-only")
                    : Message.of(
                            cause + String.join(" and ", settings) + " is true",
                            DynamicSettings.removal("To remove the block", settings, s.remedies()));
        }
        return Message.of(PendingStep.describe(
                s, "its " + what + " is not registered", "its " + what + " is being registered with Elasticsearch"));
    }
}
