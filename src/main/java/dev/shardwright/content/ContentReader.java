package dev.shardwright.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.content.plan.Declared;
import dev.shardwright.content.plan.objects.ContentRecord;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Observed;
import dev.shardwright.content.plan.objects.Section;
import dev.shardwright.content.plan.synonyms.SynonymSets;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads what a plan needs: one list for each section that the spec or the record has. */
record ContentReader(TargetCluster cluster) {

    Observed read(Declared declared, ContentRecord record, Set<String> fileRoles, List<Migration> copies) {
        Set<Section> sections = EnumSet.noneOf(Section.class);
        ids(declared, record).forEach(id -> sections.add(id.section()));
        return reread(
                sections,
                declared,
                record,
                new Observed(Map.of(), Map.of(), Observed.Indices.none(copies), Map.of(), fileRoles));
    }

    /** Whether an index, an alias or a data stream has this name. */
    boolean isIndexName(String name) {
        return !cluster.require(api -> api.contentApi().indices(List.of(name))).isEmpty()
                || !cluster.require(api -> api.contentApi().indicesWith(List.of(name)))
                        .isEmpty();
    }

    boolean hasAlias(String index) {
        return cluster.require(api -> api.contentApi().aliasesOf(List.of(index))).values().stream()
                .anyMatch(aliases -> !aliases.isEmpty());
    }

    private static Stream<ObjectId> ids(Declared declared, ContentRecord record) {
        return Stream.concat(declared.bodies().keySet().stream(), record.ids().stream())
                .distinct();
    }

    /** An earlier observation, in which these sections are read again. */
    Observed reread(Set<Section> sections, Declared declared, ContentRecord record, Observed before) {
        Map<Section, Map<String, JsonNode>> objects = new HashMap<>(before.objects());
        Map<Section, String> unavailable = new HashMap<>(before.unavailable());
        Map<String, JsonNode> temporary = before.temporary();
        Observed.Indices indices = before.indices();
        for (Section section : sections) {
            if (section == Section.Settings) {
                StoredSettings settings =
                        cluster.require(api -> api.contentApi().clusterSettings());
                objects.put(section, settings.persistent());
                temporary = settings.temporary();
            } else if (section == Section.Indices) {
                indices = new IndexReader(cluster, declared.in(section), record).read(indices.copies());
            } else {
                List<String> names = ids(declared, record)
                        .filter(id -> id.section() == section)
                        .map(ObjectId::name)
                        .toList();
                switch (cluster.ask(
                        api -> api.contentApi().objects(section.kind().orElseThrow(), names))) {
                    case Outcome.Accepted<Optional<Map<String, JsonNode>>>(var all) -> {
                        objects.put(section, all.orElse(Map.of()));
                        if (all.isEmpty()) {
                            unavailable.put(
                                    section,
                                    section == Section.Synonyms
                                            ? SynonymSets.NEEDED_VERSION
                                            : "the cluster has no API for " + section.field() + ": remove them");
                        }
                    }
                    case Outcome.Refused<Optional<Map<String, JsonNode>>>(var why) -> {
                        objects.remove(section);
                        unavailable.put(
                                section, "the cluster does not list " + section.field() + ": " + ErrorText.of(why));
                    }
                }
            }
        }
        return new Observed(objects, temporary, indices, unavailable, before.fileRoles());
    }
}
