package dev.shardwright.base.elasticsearch.index;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The requests with which one index takes the place of another. They need Elasticsearch 7.11. */
public interface SwapApi {
    /**
     * Creates an index from the files of one that is blocked for writes, and does not wait for its shards. The new index
     * has no aliases, and no template applies to it.
     *
     * @param settings those that differ from the source; an empty value is the default
     */
    Reply<Outcome<Done>> cloneIndex(String source, String target, Map<String, Optional<String>> settings);

    /** The aliases of an index by name, each with its filter, routing and flags. */
    Reply<Outcome<Map<String, ObjectNode>>> aliasOptions(String index);

    /** Deletes indices and adds aliases to others in one step. Nothing is changed if one of the indices is missing. */
    Reply<Outcome<Done>> swap(List<String> deleted, List<NewAlias> added);

    /** Takes these aliases off an index, and adds aliases to others, in one step. */
    Reply<Outcome<Done>> moveAliases(String from, List<String> removed, List<NewAlias> added);

    /**
     * Adds an index template with which only a clone or a restore can create indices of these names. It is refused if
     * another reservation has one of the names.
     */
    Reply<Outcome<Done>> reserveNames(String template, List<String> names);

    /** Deletes the template that {@link #reserveNames} has added, if it exists. */
    Reply<Outcome<Done>> releaseNames(String template);

    /** The indices of the snapshots that are being taken. They cannot be deleted. */
    Reply<Outcome<Set<String>>> indicesInRunningSnapshots();

    /** The settings with which no search is partial, and their values. */
    Reply<Map<String, String>> partialResultsToTurnOff();

    /** An alias to add, with the options of {@link #aliasOptions}. */
    record NewAlias(String index, String alias, ObjectNode options) {}
}
