package dev.shardwright.migration.plan.check;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.Cutover.AliasSwitch;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.migration.plan.TargetRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether a client that uses an alias reaches the same documents on the target as on the source.
 *
 * @param copies the name on the target of each selected index and data stream
 */
public record CopiedAliasesRule(
        Migration migration, Map<String, String> copies, ClusterNames source, ClusterNames target) {
    /**
     * What no further round corrects: the name of an alias is taken, or it has another index on the target. That index
     * is right if the source has it in the alias too, for example because an earlier Migration has copied it.
     *
     * @param own the indices of the target that this Migration has created. A round corrects their aliases
     */
    public List<Message> conflicts(Set<String> own) {
        List<Message> conflicts = takenNames();
        Set<String> ofCopies = new HashSet<>(copies.values());
        ofCopies.addAll(own);
        for (String alias : selectedAliases()) {
            Set<String> others = new TreeSet<>(target.behind(alias));
            others.removeAll(ofCopies);
            others.removeAll(source.behind(alias));
            if (!others.isEmpty()) {
                conflicts.add(otherIndices(alias, others));
            }
        }
        return conflicts;
    }

    /** The aliases that the target would refuse, because an index has their name. */
    public List<Message> takenNames() {
        List<Message> conflicts = new ArrayList<>();
        Set<String> ofCopies = new HashSet<>(copies.values());
        for (String alias : selectedAliases()) {
            if (target.has(alias) || ofCopies.contains(alias)) {
                conflicts.add(Message.of(
                        "alias " + alias + " of the source cannot be copied, because an index or a data stream of"
                                + " the target has this name. Move its documents to another name, and delete it"));
            }
        }
        return conflicts;
    }

    /** Why the target would refuse an entry of spec.cutover.aliases, or why clients would read more through it. */
    public List<Message> cutoverConflicts() {
        List<Message> conflicts = new ArrayList<>();
        List<AliasSwitch> wanted = cutoverAliases();
        for (AliasSwitch entry : wanted) {
            Set<String> others = new TreeSet<>(target.behind(entry.alias()));
            others.removeAll(copies.values());
            wanted.stream().filter(e -> e.alias().equals(entry.alias())).forEach(e -> others.remove(e.index()));
            if (!copies.containsValue(entry.index()) && !target.has(entry.index())) {
                conflicts.add(Message.of("spec.cutover.aliases: the target will have no index " + entry.index()
                        + ". Use the name of a copy: " + ShortList.of(copies.values(), 3)));
            } else if (copies.containsValue(entry.alias()) || target.has(entry.alias())) {
                conflicts.add(Message.of("spec.cutover.aliases: " + entry.alias()
                        + " is the name of an index on the target, so" + " it cannot be an alias. Remove this entry"));
            } else if (!others.isEmpty()) {
                conflicts.add(otherIndices(entry.alias(), others));
            }
        }
        return conflicts;
    }

    private Message otherIndices(String alias, Set<String> others) {
        return Message.of("alias " + alias + " has indices on the target that it does not have on the source: "
                        + ShortList.of(others) + ". Clients would read them too, and writes could fail")
                .followedBy(TargetRequest.of(
                        migration,
                        "Remove it there, which deletes no index",
                        "DELETE",
                        "/" + others.stream().limit(10).map(UrlText::of).collect(Collectors.joining(",")) + "/_alias/"
                                + UrlText.of(alias)));
    }

    /** The aliases through which clients will read less, because the user has not selected all of their indices. */
    public List<String> remarks() {
        List<String> partial = selectedAliases().stream()
                .filter(alias -> source.behind(alias).stream()
                        .anyMatch(index -> !copies.containsKey(index)
                                && !target.behind(alias).contains(index)))
                .toList();
        return partial.isEmpty()
                ? List.of()
                : List.of("these aliases also have indices that are not selected, so on the target they show fewer"
                        + " documents, and may lack their write index: " + ShortList.of(partial)
                        + ". To copy all, add their names to spec.indices");
    }

    /**
     * The first index whose aliases differ from those of its copy, in their names, filters, routing or write index. An
     * alias that the source does not have at all is left to the user.
     *
     * @param onSource the definitions, by index and alias. An index without aliases can be missing
     */
    public Optional<String> changedIndex(
            Map<String, Map<String, JsonNode>> onSource, Map<String, Map<String, JsonNode>> onTarget) {
        for (Map.Entry<String, String> index : copies.entrySet()) {
            if (source.streams().contains(index.getKey()) && !target.has(index.getValue())) {
                continue; // A copy of documents creates its data streams at the switch.
            }
            Map<String, JsonNode> wanted = new TreeMap<>(onSource.getOrDefault(index.getKey(), Map.of()));
            Map<String, JsonNode> found = new TreeMap<>(onTarget.getOrDefault(index.getValue(), Map.of()));
            found.keySet()
                    .removeIf(alias ->
                            !wanted.containsKey(alias) && source.behind(alias).isEmpty());
            for (AliasSwitch entry : cutoverAliases()) {
                if (entry.index().equals(index.getValue())) {
                    wanted.remove(entry.alias());
                    found.remove(entry.alias());
                }
            }
            if (!wanted.equals(found)) {
                return Optional.of(index.getKey());
            }
        }
        return Optional.empty();
    }

    private List<String> selectedAliases() {
        return source.aliases().keySet().stream()
                .filter(alias -> source.behind(alias).stream().anyMatch(copies::containsKey))
                .toList();
    }

    private List<AliasSwitch> cutoverAliases() {
        Cutover cutover = migration.getSpec().cutover();
        return cutover == null ? List.of() : cutover.aliases();
    }
}
