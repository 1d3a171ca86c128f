package dev.shardwright.cluster.plan.nodes;

import static dev.shardwright.api.NodePlanStatus.Intent.Create;
import static dev.shardwright.api.NodePlanStatus.Intent.Keep;
import static dev.shardwright.api.NodePlanStatus.Intent.Remove;
import static dev.shardwright.api.NodePlanStatus.Intent.Restart;

import dev.shardwright.api.AutoscalingStatus;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.Advice;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.PodWait;
import dev.shardwright.cluster.observation.SizeAdvice;
import dev.shardwright.cluster.observation.WaitingCause;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.RestartReason;
import dev.shardwright.cluster.plan.context.ShutdownRegistrations;
import dev.shardwright.cluster.resources.revision.ChangedField;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Additional texts for the message of a node. */
final class NodeMessages {
    /** The status has a message for each node. */
    private static final int LONGEST_CHANGES = 250;

    private NodeMessages() {}

    /** What the node itself waits for, or why it fails. */
    static Message of(NodeView node, PlanContext s) {
        Message own = own(node, s);
        Optional<NodePool> pool = autoscaled(node, s);
        if (pool.isEmpty() || own.cause().isEmpty()) {
            return own;
        }
        Message adapted = own.withCause(cause -> SizeAdvice.inPool(cause, pool.get()));
        if (!isNew(node, s)) {
            return adapted;
        }
        return SizeAdvice.toGoWithout(pool.get(), node.ordinal())
                .map(advice -> adapted.withCause(cause -> Advice.join(cause, advice)))
                .orElse(adapted);
    }

    private static Optional<NodePool> autoscaled(NodeView node, PlanContext s) {
        return s.cluster().getSpec().pool(node.pool()).filter(pool -> pool.scalesItself() && !s.takesOver());
    }

    /** Whether neither a node nor one with a higher number has joined, so that a smaller pool would lose nothing. */
    private static boolean isNew(NodeView node, PlanContext s) {
        List<String> added = Stream.ofNullable(s.cluster().getStatus())
                .flatMap(status -> status.autoscaling().stream())
                .map(AutoscalingStatus::addedNode)
                .toList();
        return !node.is(Remove)
                && !s.cluster().getSpec().hibernate()
                && s.nodes().stream()
                        .filter(other -> other.pool().equals(node.pool()) && other.ordinal() >= node.ordinal())
                        .allMatch(other ->
                                other.member().isEmpty() && (!other.hasBeenMember() || added.contains(other.name())));
    }

    private static Message own(NodeView node, PlanContext s) {
        if (node.is(Create)) {
            return Message.of(refusal(node, s)
                    .map(f -> Advice.after(WaitingCause.ofCreation(f.message())))
                    .orElse(""));
        }
        if (node.is(Keep) && s.cluster().getSpec().hibernate() && node.pod().isEmpty()) {
            return Message.of("stopped: spec.hibernate is true, and its volume is kept");
        }
        Optional<Shutdowns.Entry> shutdown = node.unreadyBecauseOf();
        if (shutdown.isPresent()) {
            return join(unready(shutdown.get(), s), node.condition().content());
        }
        return reloadsSecureSettings(node, s) ? Message.of("reloads the changed secure settings") : ofPod(node, s);
    }

    /** If a claim has no volume, the message of the scheduler is only a consequence. */
    private static Message ofPod(NodeView node, PlanContext s) {
        Message wait =
                node.pod().map(pod -> PodWait.describe(pod, s.seen(), s.now())).orElse(Message.of(""));
        Message own = node.condition().content();
        if (node.condition().state() != State.Scheduling || wait.cause().isEmpty()) {
            return join(own, wait);
        }
        return own.cause().contains("unbound immediate PersistentVolumeClaims") ? wait : join(wait, own);
    }

    private static Message unready(Shutdowns.Entry shutdown, PlanContext s) {
        if (ShutdownRegistrations.isOurs(shutdown)) {
            return Message.of("is not ready while its " + (shutdown.isRemoval() ? "removal" : "restart")
                    + " is registered in Elasticsearch");
        }
        return ShutdownRegistrations.describeForeign(shutdown, s.remedies()).withCause("is not ready because "::concat);
    }

    private static boolean reloadsSecureSettings(NodeView node, PlanContext s) {
        return node.is(Keep)
                && node.isUp()
                && !s.cluster().getSpec().paused()
                && s.seen()
                        .secureSettingsChange()
                        .filter(change -> node.pod()
                                .filter(pod -> !SecureSettingsReload.has(pod, change))
                                .isPresent())
                        .isPresent();
    }

    /** Why a node must change, and what it waits for. A changed spec is no fault and has a long text, so it comes last. */
    static Message blocked(Message wait, NodeView node, PlanContext s) {
        Message reason = Message.of(reason(node, s));
        return node.is(Restart) && node.restartsForSpec() ? join(wait, reason) : join(reason, wait);
    }

    private static String reason(NodeView node, PlanContext s) {
        return switch (node.intent()) {
            case Restart -> node.restart().map(RestartReason::blockedMessage).orElse("") + changes(node, s);
            case Remove ->
                autoscaled(node, s)
                        .map(pool -> "autoscaling keeps its pool at " + Plural.of(pool.replicas(), "node"))
                        .orElseGet(() -> join(
                                        Message.of("it is no longer in the spec"),
                                        Message.of(RemovedPools.advice(node, s)))
                                .text());
            default -> "";
        };
    }

    /** The step that is in progress for a node that no rule blocks. */
    static String step(NodeView node, PlanContext s) {
        return switch (node.intent()) {
            case Restart -> node.restart().map(RestartReason::stepMessage).orElse("") + changes(node, s);
            case Remove ->
                s.takesOver() ? "is being stopped without a drain, and its volume is kept" : "is being removed";
            default -> "";
        };
    }

    /** What the plan says about a node, with what the node itself says. Why it does not start comes first. */
    static Message withOwn(Message planned, NodeView node, PlanContext s) {
        boolean isDown = node.fails() || node.condition().state() == State.Scheduling;
        return isDown ? join(of(node, s), planned) : join(planned, of(node, s));
    }

    static Message join(Message first, Message second) {
        return Message.join(
                "; ",
                Stream.of(first, second).filter(part -> !part.cause().isEmpty()).toList());
    }

    private static Optional<Observation.CreationFailure> refusal(NodeView node, PlanContext s) {
        return Optional.ofNullable(s.seen()
                .creationFailures()
                .get(Names.statefulSet(s.cluster().getMetadata().getName(), node.pool())));
    }

    private static String changes(NodeView node, PlanContext s) {
        return node.changes().isEmpty()
                ? otherImage(node, s)
                : " (" + ShortText.of(ChangedField.summary(node.changes()), LONGEST_CHANGES) + ")";
    }

    private static String otherImage(NodeView node, PlanContext s) {
        ElasticClusterSpec spec = s.cluster().getSpec();
        String wanted = spec.image() == null ? "version " + spec.version() : spec.image();
        return node.pod().stream()
                .flatMap(p -> p.getSpec().getContainers().stream())
                .filter(c -> c.getName().equals(Names.CONTAINER) && !spec.isImage(c.getImage()))
                .map(c -> " (" + c.getImage() + ", the spec has " + wanted + ")")
                .findFirst()
                .orElse("");
    }
}
