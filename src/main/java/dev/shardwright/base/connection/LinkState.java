package dev.shardwright.base.connection;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.workflow.NotKnownYetException;
import dev.shardwright.base.workflow.WaitingException;
import java.util.Optional;

/** The state of the cluster of a resource. It has the same meaning for all kinds. */
public sealed interface LinkState {
    /** Requests can be sent to the cluster. */
    record Usable(ClusterEndpoint endpoint) implements LinkState {}

    /** The operator has just started, and has not reconciled the ElasticCluster yet. Nothing follows from this. */
    record NotSeenYet() implements LinkState {}

    /**
     * The cluster is missing, has not formed, is hibernated, or its credentials cannot be used.
     *
     * @param reason which of these it is. It is the reason of the condition
     * @param explanation the cause, and what to do
     */
    record Unusable(Reason reason, Message explanation) implements LinkState {
        public Unusable(Reason reason, String message) {
            this(reason, Message.of(message));
        }

        /** The explanation as text, for a terminal or a log. */
        public String message() {
            return explanation.text();
        }
    }

    /** The cluster, if requests can be sent to it. */
    default Optional<ClusterEndpoint> asOptional() {
        return this instanceof Usable(var endpoint) ? Optional.of(endpoint) : Optional.empty();
    }

    /** Whether the cluster is unusable for this reason. */
    default boolean is(ConnectionReason reason) {
        return this instanceof Unusable unusable && unusable.reason() == reason;
    }

    /** The cluster, for a workflow. If requests cannot be sent to it, the workflow must wait. */
    default ClusterEndpoint require() {
        return switch (this) {
            case Usable(var endpoint) -> endpoint;
            case NotSeenYet() -> throw new NotKnownYetException();
            case Unusable(var reason, var message) -> throw new WaitingException(reason, message);
        };
    }

    /** For a workflow that can do some steps without the cluster, but none before its state is known. */
    default void requireSeen() {
        if (this instanceof NotSeenYet) {
            throw new NotKnownYetException();
        }
    }
}
