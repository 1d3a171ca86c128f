package dev.shardwright.base.elasticsearch.layout;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.util.Digest;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The markers on an index and on its copy in the same cluster. They are a part of the indices, so each snapshot has the
 * state that fits its documents. The two settings are filters for an attribute that no node has, and have no effect.
 */
public final class CopyMarkers {
    /** The setting of a copy until it is finished. Its value is the name of the old index. */
    public static final String COPY_FROM = "index.routing.allocation.exclude.shardwright_copy_from";

    /** The setting of an old index whose writes are blocked for a copy. Its value is the name of the copy. */
    public static final String COPY_TO = "index.routing.allocation.exclude.shardwright_copy_to";

    /** The key in the _meta of a copy that lists all indices whose place it has taken. */
    public static final String EARLIER = "shardwright_copied_from";

    public static final String HIDDEN = "index.hidden";

    /** The settings that a copy has only while it is filled. */
    public static final List<String> WHILE_FILLED =
            List.of(COPY_FROM, HIDDEN, "index.refresh_interval", "index.gc_deletes");

    private static final String SWITCHED = ".shardwright.switched.";

    private static final String FOR_PATTERNS = ".shardwright-switch.";

    /** Two parts of this size and the text between them fit into the 255 bytes of a name. */
    private static final int LONGEST_PART = 117;

    private CopyMarkers() {}

    /** The indices whose place a copy has taken, from the _meta of its mappings. */
    public static List<String> earlier(JsonNode meta) {
        return meta.path(EARLIER).valueStream().map(JsonNode::asText).toList();
    }

    /** The hidden alias that a copy gets in the request that moves the aliases, and has until it is finished. */
    public static String switchedAlias(String copy) {
        return SWITCHED + Digest.shortOf(copy) + CopyName.END;
    }

    /**
     * The alias through which patterns find the current index while both are hidden. It begins and ends with the name
     * of the old index, so each pattern with a wildcard that matches this name matches the alias, too.
     */
    public static String patternAlias(String old) {
        String end = new StringBuilder(start(new StringBuilder(old).reverse().toString()))
                .reverse()
                .toString();
        return start(old) + FOR_PATTERNS + end;
    }

    private static String start(String name) {
        CharBuffer read = CharBuffer.wrap(name);
        StandardCharsets.UTF_8.newEncoder().encode(read, ByteBuffer.allocate(LONGEST_PART), true);
        return name.substring(0, read.position());
    }

    /** Whether an alias is such a marker, and not one of an application. */
    public static boolean isMarker(String alias) {
        return alias.startsWith(SWITCHED) || alias.contains(FOR_PATTERNS);
    }
}
