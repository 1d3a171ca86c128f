package dev.shardwright.fakes;

import static dev.shardwright.fakes.FakeElasticsearch.accepted;
import static dev.shardwright.fakes.FakeElasticsearch.refused;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.index.SwapApi;
import dev.shardwright.base.elasticsearch.index.SwapApi.NewAlias;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of {@link FakeElasticsearch} that clones and swaps indices. */
public interface FakeSwap extends SwapApi {
    FakeElasticsearch cluster();

    /** Whether the running snapshots were started with partial: true. */
    default boolean takesPartialSnapshots() {
        return false;
    }

    /** Like MetadataCreateIndexService: the clone has the settings of its source, except the replicas. */
    @Override
    default Reply<Outcome<Done>> cloneIndex(String source, String target, Map<String, Optional<String>> settings) {
        FakeIndex from = cluster().indices.get(source);
        if (from == null) {
            return missing(source);
        }
        if (cluster().indices.containsKey(target)) {
            return refused(400, "resource_already_exists_exception", "index [" + target + "] already exists");
        }
        if (!from.isBlocked()) {
            return refused(500, "illegal_state_exception", "index " + source + " must be read-only to resize index");
        }
        cluster().change("clones " + source);
        FakeIndex clone = cluster().add(from.copy(target, cluster().newId()));
        clone.aliases.clear();
        clone.policyState = Optional.empty();
        clone.settings.put("index.number_of_replicas", "1");
        settings.forEach((key, value) -> clone.settings.compute(key, (same, inherited) -> value.orElse(null)));
        clone.hidden = clone.settings.containsKey("index.hidden");
        Collections.fill(clone.shards, from.allShardsStarted() ? FakeIndex.Shard.WAITING : FakeIndex.Shard.REFUSED);
        return accepted(new Done());
    }

    @Override
    default Reply<Outcome<Map<String, ObjectNode>>> aliasOptions(String index) {
        if (!cluster().indices.containsKey(index)) {
            return missing(index);
        }
        Map<String, ObjectNode> options = new TreeMap<>();
        cluster()
                .indices
                .get(index)
                .aliases
                .forEach((alias, isWriteIndex) ->
                        options.put(alias, JsonNodeFactory.instance.objectNode().put("is_write_index", isWriteIndex)));
        return Outcome.map(cluster().unblocked(List.of(index), "index.blocks.metadata"), done -> options);
    }

    /** Like MetadataIndexAliasesService: it deletes whatever has the name now, and a write block does not prevent that. */
    @Override
    default Reply<Outcome<Done>> swap(List<String> deleted, List<NewAlias> added) {
        for (String index : Stream.concat(deleted.stream(), added.stream().map(NewAlias::index))
                .toList()) {
            if (!cluster().indices.containsKey(index)) {
                return missing(index);
            }
            Reply<Outcome<Done>> allowed = cluster().hasWritableMetadata(index);
            if (!allowed.equals(accepted(new Done()))) {
                return allowed;
            }
        }
        for (NewAlias alias : added) {
            boolean hasWriteIndex = cluster().indices.values().stream()
                    .filter(other -> !other.name.equals(alias.index()) && !deleted.contains(other.name))
                    .anyMatch(other -> other.aliases.getOrDefault(alias.alias(), false));
            if (hasWriteIndex && alias.options().path("is_write_index").asBoolean()) {
                return refused(
                        500, "illegal_state_exception", "alias [" + alias.alias() + "] has more than one write index");
            }
            if (cluster().indices.containsKey(alias.alias()) && !deleted.contains(alias.alias())) {
                return refused(400, "invalid_alias_name_exception", "an index exists with the same name as the alias");
            }
        }
        // Only a snapshot that must be complete prevents a deletion.
        if (deleted.stream().anyMatch(inRunningSnapshots()::contains) && !takesPartialSnapshots()) {
            return refused(400, "snapshot_in_progress_exception", "Cannot delete indices that are being snapshotted");
        }
        cluster().change("deletes " + deleted);
        deleted.forEach(cluster().indices::remove);
        added.forEach(alias -> cluster()
                .indices
                .get(alias.index())
                .aliases
                .put(alias.alias(), alias.options().path("is_write_index").asBoolean()));
        return accepted(new Done());
    }

    @Override
    default Reply<Outcome<Done>> moveAliases(String from, List<String> removed, List<NewAlias> added) {
        if (!cluster().indices.containsKey(from)) {
            return missing(from);
        }
        Map<String, Boolean> aliases = cluster().indices.get(from).aliases;
        Map<String, Boolean> before = Map.copyOf(aliases);
        removed.forEach(aliases::remove);
        Reply<Outcome<Done>> reply = swap(List.of(), added);
        if (!reply.equals(accepted(new Done()))) {
            aliases.putAll(before);
        }
        return reply;
    }

    @Override
    default Reply<Outcome<Done>> reserveNames(String template, List<String> names) {
        if (cluster().reservations.entrySet().stream()
                .anyMatch(
                        other -> !other.getKey().equals(template) && !Collections.disjoint(other.getValue(), names))) {
            return refused(
                    400, "illegal_argument_exception", "index template has patterns of another with the same priority");
        }
        cluster().change("reserves " + names);
        cluster().reservations.put(template, names);
        return accepted(new Done());
    }

    @Override
    default Reply<Outcome<Done>> releaseNames(String template) {
        cluster().reservations.remove(template);
        return accepted(new Done());
    }

    @Override
    default Reply<Outcome<Set<String>>> indicesInRunningSnapshots() {
        return accepted(inRunningSnapshots());
    }

    private Set<String> inRunningSnapshots() {
        return cluster().snapshots.values().stream()
                .filter(snapshot -> snapshot.info(cluster().clock.instant()).state() == SnapshotInfo.State.IN_PROGRESS)
                .flatMap(snapshot -> snapshot.indices.keySet().stream())
                .collect(Collectors.toSet());
    }

    private static <T> Reply<Outcome<T>> missing(String index) {
        return refused(404, "index_not_found_exception", "no such index [" + index + "]");
    }
}
