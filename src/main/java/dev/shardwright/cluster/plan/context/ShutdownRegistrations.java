package dev.shardwright.cluster.plan.context;

import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import java.util.Locale;
import java.util.stream.Stream;

/** Reads the registrations of the node shutdown API, and tells those of the operator from those of other clients. */
public final class ShutdownRegistrations {
    /** The reason with which the operator registers a restart. For a pod that moves, more text follows it. */
    public static final String RESTART = "shardwright: rolling restart";

    /** The reason with which the operator registers a removal. */
    public static final String REMOVAL = "shardwright: removal";

    private static final int LONGEST_REASON = 100;

    private ShutdownRegistrations() {}

    /** The registrations of all clients; empty if they were not read. */
    public static Stream<Shutdowns.Entry> all(ElasticsearchFacts.Details details) {
        return details.shutdowns() instanceof Shutdowns.Registered(var entries) ? entries.stream() : Stream.empty();
    }

    /** Whether the operator created a registration. It does not change those of others. */
    public static boolean isOurs(Shutdowns.Entry entry) {
        return isOurRestart(entry) || isOurRemoval(entry);
    }

    public static boolean isOurRestart(Shutdowns.Entry entry) {
        return entry.reason().startsWith(RESTART) && entry.type().equalsIgnoreCase("restart");
    }

    public static boolean isOurRemoval(Shutdowns.Entry entry) {
        return entry.reason().equals(REMOVAL) && entry.type().equalsIgnoreCase("remove");
    }

    /** The part of a node's message that describes the registration of another client, and how to remove it. */
    public static Message describeForeign(Shutdowns.Entry shutdown, Remedies remedies) {
        return Message.of(
                "another client has registered its shutdown (type "
                        + shutdown.type().toLowerCase(Locale.ROOT) + ", reason \""
                        + ShortText.of(shutdown.reason(), LONGEST_REASON) + "\")",
                remedies.plugin(
                        "When the registration is no longer needed, remove it",
                        "es",
                        "DELETE",
                        "/_nodes/" + shutdown.nodeId() + "/shutdown"));
    }
}
