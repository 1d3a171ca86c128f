package dev.shardwright.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.connection.ErrorText;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.content.ContentApi;
import dev.shardwright.elasticsearch.content.StoredIndex;
import dev.shardwright.elasticsearch.content.StoredSettings;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads what a plan needs: one list for each section that the spec or the record has. */
record ContentReader(TargetCluster cluster) {

    Observed read(Declared declared, ContentRecord record, Set<String> fileRoles) {
        Set<Section> sections = EnumSet.noneOf(Section.class);
        Stream.concat(declared.bodies().keySet().stream(), record.ids().stream())
                .forEach(id -> sections.add(id.section()));
        return reread(
                sections,
                declared,
                record,
                new Observed(Map.of(), Map.of(), Observed.Indices.NONE, Map.of(), fileRoles));
    }

    /** An earlier observation, in which these sections are read again. */
    Observed reread(Set<Section> sections, Declared declared, ContentRecord record, Observed before) {
        Map<Section, Map<String, JsonNode>> objects = new HashMap<>(before.objects());
        Map<Section, String> unavailable = new HashMap<>(before.unavailable());
        Map<String, JsonNode> temporary = before.temporary();
        Observed.Indices indices = before.indices();
        for (Section section : sections) {
            if (section == Section.Settings) {
                StoredSettings settings = require(ContentApi::clusterSettings);
                objects.put(section, settings.persistent());
                temporary = settings.temporary();
            } else if (section == Section.Indices) {
                indices = indices(declared.in(section), record);
            } else {
                switch (cluster.ask(
                        api -> api.contentApi().objects(section.kind().orElseThrow()))) {
                    case Outcome.Accepted<Optional<Map<String, JsonNode>>>(var all) ->
                        all.ifPresentOrElse(
                                found -> objects.put(section, found),
                                () -> unavailable.put(
                                        section, "the cluster has no API for " + section.field() + ": remove them"));
                    case Outcome.Refused<Optional<Map<String, JsonNode>>>(var why) ->
                        unavailable.put(
                                section, "the cluster does not list " + section.field() + ": " + ErrorText.of(why));
                }
            }
        }
        return new Observed(objects, temporary, indices, unavailable, before.fileRoles());
    }

    private Observed.Indices indices(Map<String, JsonNode> declared, ContentRecord record) {
        Map<String, StoredIndex> existing = byName(List.copyOf(declared.keySet()), ContentApi::indices);
        List<String> withAliases = declared.keySet().stream()
                .filter(name -> !declared.get(name).path("aliases").isEmpty())
                .filter(name -> existing.containsKey(name) && existing.get(name).isAccessible())
                .toList();
        List<String> aliases = declared.values().stream()
                .flatMap(body -> body.path("aliases").propertyStream().map(Map.Entry::getKey))
                .toList();
        boolean mayCreate = declared.keySet().stream()
                .anyMatch(name -> !existing.containsKey(name) && !record.hasApplied(Section.Indices.named(name)));
        return new Observed.Indices(
                existing,
                byName(withAliases, ContentApi::aliasesOf),
                byName(aliases, ContentApi::indicesWith),
                mayCreate ? require(ContentApi::deletedIndices) : Map.of());
    }

    private <T> Map<String, T> byName(
            List<String> names, BiFunction<ContentApi, List<String>, Reply<Outcome<Map<String, T>>>> request) {
        return names.isEmpty() ? Map.of() : require(api -> request.apply(api, names));
    }

    private <T> T require(Function<ContentApi, Reply<Outcome<T>>> request) {
        return cluster.require(api -> request.apply(api.contentApi()));
    }
}
