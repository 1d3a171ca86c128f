package dev.shardwright.content.plan.objects;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.base.kubernetes.Message;
import java.util.List;
import java.util.stream.Stream;

/**
 * A problem of an object, or a warning about it.
 *
 * @param edit the entry of spec.indices that solves it; null if there is none
 * @param requests what a user can send to the cluster, in this order
 * @param remedies the commands of kubectl that help
 */
public record ObjectFinding(
        ObjectId id,
        ContentReason reason,
        String message,
        String edit,
        List<AdvisedRequest> requests,
        List<Remedy> remedies) {
    /**
     * A request that a user can send to the cluster, and what it is for.
     *
     * @param words the method, the path, and the body if there is one
     */
    public record AdvisedRequest(String purpose, List<String> words) {}

    public ObjectFinding(ObjectId id, ContentReason reason, String message) {
        this(id, reason, message, null, List.of(), List.of());
    }

    public ObjectFinding(ObjectId id, ContentReason reason, Message message) {
        this(id, reason, message.withoutRemedies().text(), null, List.of(), message.remedies());
    }

    public ObjectFinding withEdit(String entry) {
        return new ObjectFinding(id, reason, message, entry, requests, remedies);
    }

    public ObjectFinding withRequest(String purpose, String... words) {
        List<AdvisedRequest> all = Stream.concat(
                        requests.stream(), Stream.of(new AdvisedRequest(purpose, List.of(words))))
                .toList();
        return new ObjectFinding(id, reason, message, edit, all, remedies);
    }
}
