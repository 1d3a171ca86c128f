package dev.shardwright.migration.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.SwapApi;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.documents.plan.WantedCopy;
import dev.shardwright.snapshot.restore.plan.select.IndexRenaming;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Makes data streams of the copies of backing indices. */
record TargetStreams(MigrationSpec spec, TargetCluster source, TargetCluster target) {

    /**
     * The data stream gets a new write index from its template. It can be repeated.
     *
     * @param copied the indices of the target that are copies
     */
    void assemble(List<WantedCopy> copies, Set<String> copied) {
        Map<String, List<String>> members = new TreeMap<>();
        for (WantedCopy copy : copies) {
            if (copy.stream().isPresent() && copied.contains(copy.target())) {
                members.computeIfAbsent(copy.stream().get(), first -> new ArrayList<>())
                        .add(copy.target());
            }
        }
        if (members.isEmpty()) {
            return;
        }
        Map<String, List<String>> existing = target.ask(DataApi::dataStreams).stream()
                .collect(Collectors.toMap(DataStreamInfo::name, DataStreamInfo::indices));
        members.forEach((stream, indices) -> {
            if (!existing.containsKey(stream)) {
                target.require(api -> api.layoutApi().createDataStream(stream));
            }
            List<String> missing = indices.stream()
                    .filter(index -> !existing.getOrDefault(stream, List.of()).contains(index))
                    .toList();
            if (!missing.isEmpty()) {
                copyLifecycle(stream);
                target.require(api -> api.layoutApi().addBackingIndices(stream, missing));
            }
        });
        copyAliases(members.keySet());
    }

    /**
     * A data stream can have another lifecycle than its template. This comes before the old indices, which the retention of
     * the template could delete. Without a lifecycle on the source, a template that the user has skipped decides.
     */
    private void copyLifecycle(String stream) {
        IndexRenaming renamed = new IndexRenaming(Optional.ofNullable(spec.rename()));
        DataStreamInfo original = source.ask(DataApi::dataStreams).stream()
                .filter(candidate -> renamed.of(candidate.name()).equals(stream))
                .findFirst()
                .orElseThrow(() -> new WaitingException(
                        ConnectionReason.UnexpectedAnswer, "the source no longer lists the data stream for " + stream));
        Optional<ObjectNode> wanted = source.require(api -> api.streamLifecycle(original.name()));
        if (wanted.isPresent()) {
            target.require(api -> api.putStreamLifecycle(stream, wanted.get().put("enabled", original.managed())));
        } else if (skipped().stream().noneMatch(TargetStreams::canSkipTemplates)
                && target.require(api -> api.streamLifecycle(stream))
                        .filter(lifecycle -> lifecycle.has("data_retention"))
                        .isPresent()) {
            target.require(api -> api.enableStreamLifecycle(stream, false));
        }
    }

    private List<String> skipped() {
        return spec.definitions() == null ? List.of() : spec.definitions().skip();
    }

    private static boolean canSkipTemplates(String pattern) {
        return pattern.equals("*") || pattern.startsWith("IndexTemplate/") || pattern.startsWith("ComponentTemplate/");
    }

    /** The data streams for which the target will have no template. That of the source is copied only for the old name. */
    List<String> obstacles(Set<String> ofSource) {
        if (ofSource.isEmpty()) {
            return List.of();
        }
        IndexRenaming renamed = new IndexRenaming(Optional.ofNullable(spec.rename()));
        List<JsonNode> templates = new ArrayList<>(templates(target).values());
        templates(source).forEach((name, template) -> {
            String definition = Definition.Kind.IndexTemplate.named(name).toString();
            if (ofSource.stream().anyMatch(stream -> isFor(template, stream))
                    && skipped().stream().noneMatch(pattern -> Wildcards.match(pattern, definition))) {
                templates.add(template);
            }
        });
        return ofSource.stream()
                .map(renamed::of)
                .filter(stream -> templates.stream().noneMatch(template -> isFor(template, stream)))
                .sorted()
                .map(stream -> "the target will have no template for the data stream " + stream
                        + ": create an index template with data_stream for this name there")
                .toList();
    }

    private static Map<String, JsonNode> templates(TargetCluster cluster) {
        return cluster.require(api -> api.definitionApi().definitions(Definition.Kind.IndexTemplate))
                .orElse(Map.of());
    }

    private static boolean isFor(JsonNode template, String stream) {
        return template.has("data_stream")
                && template.path("index_patterns")
                        .valueStream()
                        .anyMatch(pattern -> Wildcards.match(pattern.asText(), stream));
    }

    /** Only Elasticsearch has aliases of data streams. */
    private void copyAliases(Set<String> streams) {
        IndexRenaming renamed = new IndexRenaming(Optional.ofNullable(spec.rename()));
        List<SwapApi.NewAlias> aliases = new ArrayList<>();
        source.ask(DataApi::aliases).stream()
                .map(AliasInfo::index)
                .distinct()
                .filter(name -> streams.contains(renamed.of(name)))
                .forEach(stream -> source.require(api -> api.aliasOptions(stream))
                        .forEach((alias, options) ->
                                aliases.add(new SwapApi.NewAlias(renamed.of(stream), alias, options))));
        if (!aliases.isEmpty()) {
            target.require(api -> api.swap(List.of(), aliases));
        }
    }
}
