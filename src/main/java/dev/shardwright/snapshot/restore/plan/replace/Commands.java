package dev.shardwright.snapshot.restore.plan.replace;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.ReplacedIndex;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.restore.plan.select.LatestChoiceRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands in the messages about existing indices. For an external cluster they are plain requests, because the
 * plugin does not reach it.
 */
public record Commands(SnapshotLocation place, String namespace) {
    /** The most indices in a command. More names would make the message unreadable. */
    private static final int MOST_NAMES = 20;

    /** Whether {@link #restore} can name these indices. */
    boolean canRestore(Collection<String> indices) {
        return place.clusterRef() != null && indices.size() <= MOST_NAMES;
    }

    /**
     * The command that restores these indices in place of the refused Restore. After a plain _latest it names no
     * snapshot, so that the plugin asks if the newest one has lost documents.
     */
    Message restore(String description, RestoreSpec refused, Collection<String> indices, String... options) {
        List<String> words = new ArrayList<>(indices);
        if (!LatestChoiceRule.WANTED.equals(refused.snapshot()) || refused.latest() != null) {
            words.addAll(List.of("--snapshot", place.snapshot()));
        }
        if (refused.repositoryRef() != null) {
            words.addAll(List.of("--repository", refused.repositoryRef().name()));
        }
        words.addAll(List.of(options));
        if (!refused.wantsAliases()) {
            words.add("--no-aliases");
        }
        return plugin(description, "restore", words.toArray(String[]::new));
    }

    /** A request about one index, with an optional body. */
    public Message index(String description, String method, String index, String action, String... body) {
        return request(description, method, "/" + UrlText.of(index) + action, body);
    }

    public Message request(String description, String method, String path, String... body) {
        return Remedies.request(
                namespace,
                place.clusterRef(),
                description,
                Stream.concat(Stream.of(method, path), Stream.of(body)).toArray(String[]::new));
    }

    /** The plugin's command {@code why} for the cluster; nothing for an external cluster. */
    Message why(String description) {
        return plugin(description, "why");
    }

    /** The plugin's command that lists the snapshots; nothing for an external cluster. */
    public Message snapshots(String description) {
        return plugin(description, "snapshots");
    }

    /** Several requests as one command, which ends at the first error. */
    public String inOrder(List<List<String>> requests) {
        return place.clusterRef() == null
                ? requests.stream().map(words -> String.join(" ", words)).collect(Collectors.joining(", then "))
                : steps("", requests).stream().map(Remedy::text).collect(Collectors.joining(" && "));
    }

    /** Several requests as numbered remedies; none for an external cluster. */
    public List<Remedy> steps(String goal, List<List<String>> requests) {
        List<Remedy> steps = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            String number = requests.size() == 1 ? "" : " (step " + (i + 1) + " of " + requests.size() + ")";
            steps.addAll(plugin(goal + number, "es", requests.get(i).toArray(String[]::new))
                    .remedies());
        }
        return steps;
    }

    /** Says where the earlier documents of replaced indices are, and what to do with them. */
    public Message describe(List<ReplacedIndex> replaced) {
        ReplacedIndex first = replaced.getFirst();
        List<String> copies = replaced.stream()
                .map(index -> index.copy() + " ("
                        + (index.documents() == null ? "not counted" : Plural.of(index.documents(), "document")) + ")")
                .toList();
        // The documents have passed the default pipeline before.
        String merge = "{\"conflicts\":\"proceed\",\"source\":{\"index\":" + new TextNode(first.copy())
                + "},\"dest\":{\"index\":" + new TextNode(first.index())
                + ",\"op_type\":\"create\",\"pipeline\":\"_none\"}}";
        return Message.of("The earlier documents are in " + ShortList.of(copies, 3)
                        + (replaced.size() > 1 ? " (see status.replaced)" : ""))
                .followedBy(request(
                        "To add those whose IDs " + first.index() + " lacks", "POST", "/_reindex?refresh", merge))
                .followedBy(
                        index("To delete that copy, and the documents that only it has", "DELETE", first.copy(), ""));
    }

    private Message plugin(String description, String command, String... words) {
        return place.clusterRef() == null
                ? Message.NONE
                : Message.of(
                        "", new Remedies(namespace, place.clusterRef().name()).plugin(description, command, words));
    }
}
