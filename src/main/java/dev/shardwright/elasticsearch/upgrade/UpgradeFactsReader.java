package dev.shardwright.elasticsearch.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.elasticsearch.answer.FailureKind;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Outcome.Accepted;
import dev.shardwright.elasticsearch.answer.Outcome.Refused;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.answer.Reply.Failure;
import dev.shardwright.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.elasticsearch.cluster.DynamicSettings;
import dev.shardwright.elasticsearch.data.HttpData;
import dev.shardwright.elasticsearch.http.Limits.Kind;
import dev.shardwright.elasticsearch.http.Request;
import dev.shardwright.elasticsearch.index.IndexDetails;
import dev.shardwright.elasticsearch.target.Target;
import java.util.List;
import java.util.Optional;

/** Reads {@link UpgradeFacts}. Each of its requests blocks for at most a minute. */
public final class UpgradeFactsReader {
    private UpgradeFactsReader() {}

    /** The facts. If one part of them is missing, there are none, and the message names the request. */
    public static Reply<UpgradeFacts> read(Target target) {
        try (HttpData cluster = new HttpData(target)) {
            return read(cluster);
        }
    }

    public static Reply<UpgradeFacts> read(HttpData cluster) {
        return indices(cluster).then(indices -> named("disks and allocation settings", cluster.capacity())
                .then(capacity -> readRest(cluster, indices, capacity)));
    }

    private static Reply<UpgradeFacts> readRest(
            HttpData cluster, List<UpgradeFacts.Index> indices, ClusterCapacity capacity) {
        return named("GET /_cluster/settings", cluster.client().ask(DynamicSettings.request()))
                .then(settings -> named("GET /_migration/deprecations", deprecations(cluster))
                        .then(deprecations ->
                                Reply.answer(new UpgradeFacts(indices, capacity, deprecations, settings.keySet()))));
    }

    private static Reply<List<UpgradeFacts.Index>> indices(HttpData cluster) {
        Reply<Outcome<List<IndexDetails>>> read =
                Outcome.then(cluster.catalogReader().indicesWithoutAliases(), all -> all.requiring(index -> true));
        return named("settings of the indices", read).then(outcome -> switch (outcome) {
            case Accepted<List<IndexDetails>>(var all) ->
                Reply.answer(all.stream().map(UpgradeFacts.Index::of).toList());
            case Refused<List<IndexDetails>>(var why) ->
                Reply.failure(FailureKind.UNEXPECTED, "settings of the indices: " + why.type() + ": " + why.reason());
        });
    }

    /** The API belongs to a module that some distributions do not have. */
    private static Reply<Deprecations> deprecations(HttpData cluster) {
        return cluster.client()
                .ask(Request.getMap("/_migration/deprecations", JsonNode.class, DeprecationsJson::read)
                        .as(Kind.SLOW)
                        .accepting(error -> error.isNoSuchRequest()
                                ? Optional.of(new Deprecations.Unsupported())
                                : Optional.empty()));
    }

    private static <T> Reply<T> named(String request, Reply<T> reply) {
        return reply instanceof Failure<T>(FailureKind problem, String message)
                ? Reply.failure(problem, request + ": " + message)
                : reply;
    }
}
