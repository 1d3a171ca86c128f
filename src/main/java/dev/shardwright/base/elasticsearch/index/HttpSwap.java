package dev.shardwright.base.elasticsearch.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.MalformedAnswerException;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.http.ExactNameClient;
import dev.shardwright.base.elasticsearch.http.Limits.Kind;
import dev.shardwright.base.elasticsearch.http.Request;
import dev.shardwright.base.elasticsearch.index.SwapApi.NewAlias;
import dev.shardwright.base.elasticsearch.settings.HttpPartialResults;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends the requests of {@link SwapApi}. */
public interface HttpSwap extends SwapApi {
    String TIMEOUTS = "?master_timeout=20s&timeout=20s";

    /**
     * The priority of a template that reserves names. It is above those of users' templates, and small enough to be
     * exact in each JSON library.
     */
    long RESERVATION_PRIORITY = 9_000_000_000_000_000L;

    /** The connection to the cluster. */
    ExactNameClient client();

    @Override
    default Reply<Map<String, String>> partialResultsToTurnOff() {
        return HttpPartialResults.read(client()::ask).then(reading -> Reply.answer(reading.toTurnOff()));
    }

    @Override
    default Reply<Outcome<Done>> cloneIndex(String source, String target, Map<String, Optional<String>> settings) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ObjectNode values = body.putObject("settings");
        settings.forEach((key, value) -> values.put(key, value.orElse(null)));
        String path =
                "/" + UrlText.of(source) + "/_clone/" + UrlText.of(target) + TIMEOUTS + "&wait_for_active_shards=0";
        return client().askRefusable(Kind.SLOW, Request.put(path, body), source, target);
    }

    @Override
    default Reply<Outcome<Map<String, ObjectNode>>> aliasOptions(String index) {
        return client().askRefusable(
                        Kind.SLOW,
                        Request.getMap("/" + UrlText.of(index) + "/_alias", Aliases.class, byIndex -> {
                            MalformedAnswerException.require(
                                    byIndex.keySet().equals(Set.of(index)), "it is not about this index");
                            return byIndex.get(index).aliases();
                        }),
                        index);
    }

    @Override
    default Reply<Outcome<Done>> swap(List<String> deleted, List<NewAlias> added) {
        ArrayNode actions = JsonNodeFactory.instance.arrayNode();
        deleted.forEach(index -> actions.addObject().putObject("remove_index").put("index", index));
        return addAliases(added, actions, deleted);
    }

    @Override
    default Reply<Outcome<Done>> moveAliases(String from, List<String> removed, List<NewAlias> added) {
        ArrayNode actions = JsonNodeFactory.instance.arrayNode();
        removed.forEach(alias ->
                actions.addObject().putObject("remove").put("index", from).put("alias", alias));
        return addAliases(added, actions, List.of(from));
    }

    /**
     * Adds aliases with one request.
     *
     * @param others further actions of the same request, about these indices
     */
    private Reply<Outcome<Done>> addAliases(List<NewAlias> added, ArrayNode others, List<String> indices) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode actions = body.putArray("actions");
        added.forEach(alias -> actions.addObject()
                .set(
                        "add",
                        alias.options().deepCopy().put("index", alias.index()).put("alias", alias.alias())));
        actions.addAll(others);
        Request<Done> request = Request.post("/_aliases" + TIMEOUTS, body.toString(), Swapped.class, answer -> {
            MalformedAnswerException.require(answer.acknowledged(), "not every node has acknowledged the change");
            return new Done();
        });
        return client().askRefusable(
                        Kind.SLOW,
                        request,
                        Stream.concat(indices.stream(), added.stream().map(NewAlias::index))
                                .toArray(String[]::new));
    }

    /**
     * Reserves the names with an index template for data streams. Such a template forbids to create an index of its
     * names, and this one also forbids the automatic creation of the data stream.
     */
    @Override
    default Reply<Outcome<Done>> reserveNames(String template, List<String> names) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("priority", RESERVATION_PRIORITY)
                .put("allow_auto_create", false);
        names.forEach(body.putArray("index_patterns")::add);
        body.putObject("data_stream");
        body.putObject("_meta").put("description", "Reserves these names while a Restore replaces their indices.");
        return client().askRefusable(Kind.SLOW, Request.put(templatePath(template), body), template);
    }

    @Override
    default Reply<Outcome<Done>> releaseNames(String template) {
        Request<Done> request = Request.deleteUnconfirmed(templatePath(template))
                .accepting(error -> error.is(404, "index_template_missing_exception")
                                || error.is(404, "resource_not_found_exception")
                        ? Optional.of(new Done())
                        : Optional.empty());
        return client().askRefusable(Kind.SLOW, request, template);
    }

    @Override
    default Reply<Outcome<Set<String>>> indicesInRunningSnapshots() {
        String path = "/_snapshot/_status?master_timeout=20s&filter_path=snapshots.indices.*.shards_stats.total";
        return client().ask(Request.get(path, Running.class, Running::indices)
                .as(Kind.SLOW)
                .refusable());
    }

    private static String templatePath(String template) {
        return "/_index_template/" + UrlText.of(template) + "?master_timeout=20s";
    }

    /** An index in the answer of the alias API. */
    record Aliases(Map<String, ObjectNode> aliases) {}

    /** The answer to a change of aliases. */
    record Swapped(boolean acknowledged) {}

    /** The status of the running snapshots. The filter leaves nothing if there are none. */
    record Running(Optional<List<Entry>> snapshots) {
        record Entry(Map<String, JsonNode> indices) {}

        Set<String> indices() {
            return snapshots.stream()
                    .flatMap(List::stream)
                    .flatMap(snapshot -> snapshot.indices().keySet().stream())
                    .collect(Collectors.toSet());
        }
    }
}
