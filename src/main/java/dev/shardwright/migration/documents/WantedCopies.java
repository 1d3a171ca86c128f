package dev.shardwright.migration.documents;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.layout.IndexBodies;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.elasticsearch.selection.Selection;
import dev.shardwright.base.util.Json;
import dev.shardwright.migration.documents.plan.IndexTranslation;
import dev.shardwright.migration.documents.plan.NewIndexBody;
import dev.shardwright.migration.documents.plan.VectorRule;
import dev.shardwright.migration.documents.plan.WantedCopy;
import dev.shardwright.migration.plan.IgnoredSettings;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.restore.plan.select.IndexRenaming;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads what the selected indices of the source become on the target. */
record WantedCopies(MigrationSpec spec, TargetCluster source, VectorRule vectors) {
    /** Whether the copies get the mappings, settings and aliases of their sources. A declared index has its own. */
    boolean followSource() {
        return spec.newIndex() == null;
    }

    Selection selection() {
        return source.require(
                api -> Selection.on(api, TestCopies.excludedFrom(spec.indices()), Selection::followingIlm));
    }

    /** The copies of the selected indices, without the closed ones. The indices of a data stream come oldest first. */
    List<WantedCopy> of(Selection selection) {
        return of(selection, index -> true);
    }

    /** The copies of only those selected indices that are needed, so that no other mappings are read. */
    List<WantedCopy> of(Selection selection, Predicate<String> isNeeded) {
        if (!followSource()) {
            return replacement(selection, isNeeded);
        }
        IndexRenaming renamed = new IndexRenaming(Optional.ofNullable(spec.rename()));
        Map<String, Optional<String>> streams = new LinkedHashMap<>();
        new TreeMap<>(selection.members())
                .forEach((stream, members) ->
                        members.forEach(member -> streams.put(member, Optional.of(renamed.of(stream)))));
        Set<String> open = selection.indices().stream()
                .filter(IndexDetails::open)
                .map(IndexDetails::name)
                .filter(isNeeded)
                .collect(Collectors.toCollection(TreeSet::new));
        open.forEach(index -> streams.putIfAbsent(index, Optional.empty()));
        streams.keySet().retainAll(open);
        IgnoredSettings ignored = IgnoredSettings.of(spec);
        ObjectNode meanwhile = meanwhile();
        List<WantedCopy> copies = new ArrayList<>();
        source.require(api -> api.layoutApi().layouts(List.copyOf(streams.keySet())))
                .forEach(layout -> {
                    String index = layout.name();
                    Optional<String> stream = streams.get(index);
                    String name =
                            stream.isPresent() ? WantedCopy.nameOfMember(renamed.ofMember(index)) : renamed.of(index);
                    IndexTranslation translation = IndexTranslation.of(layout, ignored::contains);
                    vectors.keepVectors(translation, layout);
                    copies.add(new WantedCopy(layout, translation, name, stream, meanwhileOf(translation, meanwhile)));
                });
        return copies;
    }

    /** The one copy of a Migration within a cluster; none while its old index is missing or closed. */
    private List<WantedCopy> replacement(Selection selection, Predicate<String> isNeeded) {
        String old = spec.indices().getFirst();
        if (!isNeeded.test(old)
                || selection.indices().stream()
                        .noneMatch(index -> index.open() && index.name().equals(old))) {
            return List.of();
        }
        IndexDefinition layout = source.require(api -> api.layoutApi().layout(old));
        IndexTranslation translation = newIndex().duringCopy(layout);
        vectors.keepVectors(translation, layout);
        return List.of(new WantedCopy(layout, translation, spec.newIndex().name(), Optional.empty(), meanwhile()));
    }

    NewIndexBody newIndex() {
        return newIndex(spec, source);
    }

    static NewIndexBody newIndex(MigrationSpec spec, TargetCluster cluster) {
        return NewIndexBody.of(spec.newIndex(), cluster.require(api -> api.layoutApi()
                .fromTemplates(spec.newIndex().name())));
    }

    /** The settings of the copies during the first copy, flat. */
    ObjectNode meanwhile() {
        return IndexBodies.flatSettings(
                Json.tree(Objects.requireNonNullElse(spec.indexSettings(), RestoreSpec.FASTEST_SETTINGS)));
    }

    /**
     * The settings of one index during the first copy. It keeps its replicas if its writes wait for several shard
     * copies: the server refuses an index whose writes would wait for more copies than it has.
     */
    private static ObjectNode meanwhileOf(IndexTranslation index, ObjectNode meanwhile) {
        return index.settings().path("index.write.wait_for_active_shards").asInt() > 1
                ? meanwhile.deepCopy().without("index.number_of_replicas")
                : meanwhile;
    }
}
