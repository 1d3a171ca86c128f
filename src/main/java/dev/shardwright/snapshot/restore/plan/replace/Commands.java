package dev.shardwright.snapshot.restore.plan.replace;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.snapshot.ReplacedIndex;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.kubernetes.Plural;
import dev.shardwright.base.kubernetes.ShortList;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.restore.plan.select.LatestChoiceRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands in the messages about existing indices. The plugin does not reach an external cluster. */
public record Commands(SnapshotLocation place, String namespace) {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:-]+");

    /** More names would make the message unreadable. */
    private static final int MOST_NAMES = 20;

    /** Whether {@link #restore} can name these indices. */
    boolean canRestore(Collection<String> indices) {
        return place.clusterRef() != null && indices.size() <= MOST_NAMES;
    }

    /** After a plain _latest it names no snapshot, so that the plugin asks if the newest one has lost documents. */
    String restore(RestoreSpec refused, Collection<String> indices, String... options) {
        List<String> words = new ArrayList<>(indices);
        if (!LatestChoiceRule.WANTED.equals(refused.snapshot()) || refused.latest() != null) {
            words.addAll(List.of("--snapshot", place.snapshot()));
        }
        if (refused.repositoryRef() != null) {
            words.addAll(List.of("--repository", refused.repositoryRef().name()));
        }
        words.addAll(List.of(options));
        return plugin("restore", words.stream());
    }

    /** A request about one index, with an optional body. */
    public String index(String method, String index, String action, String... body) {
        return request(method, "/" + UrlText.of(index) + action, body);
    }

    public String request(String method, String path, String... body) {
        Stream<String> words = Stream.concat(Stream.of(method, path), Stream.of(body));
        return place.clusterRef() == null ? words.collect(Collectors.joining(" ")) : plugin("es", words);
    }

    /** Several requests as one command, which ends at the first error. */
    public String inOrder(List<String> requests) {
        return String.join(place.clusterRef() == null ? ", then " : " && ", requests);
    }

    /** Says where the earlier documents of replaced indices are, and what to do with them. */
    public String describe(List<ReplacedIndex> replaced) {
        ReplacedIndex first = replaced.getFirst();
        List<String> copies = replaced.stream()
                .map(index -> index.copy() + " ("
                        + (index.documents() == null ? "not counted" : Plural.of(index.documents(), "document")) + ")")
                .toList();
        // The documents have passed the default pipeline before.
        String merge = "{\"conflicts\":\"proceed\",\"source\":{\"index\":" + new TextNode(first.copy())
                + "},\"dest\":{\"index\":" + new TextNode(first.index())
                + ",\"op_type\":\"create\",\"pipeline\":\"_none\"}}";
        return "The earlier documents are in " + ShortList.of(copies, 3)
                + (replaced.size() > 1 ? " (see status.replaced)" : "")
                + ". To add those whose IDs " + first.index() + " lacks: " + request("POST", "/_reindex?refresh", merge)
                + ". To delete that copy: " + index("DELETE", first.copy(), "");
    }

    private String plugin(String command, Stream<String> words) {
        return "kubectl shardwright " + command + " " + place.clusterRef().name() + " "
                + words.map(Commands::quoted).collect(Collectors.joining(" ")) + " -n " + namespace;
    }

    private static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
