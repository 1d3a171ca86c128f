package dev.shardwright.snapshot.restore.plan.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.layout.DatedSeries;
import dev.shardwright.base.elasticsearch.layout.OriginalIndex;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.util.Digest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The indices that a Restore replaces, and the names of all that it creates for that.
 *
 * @param id the same for a Restore that comes back without its status
 * @param indices the existing indices, by the names of their successors in the snapshot
 * @param concealed true if the names are those of {@link CopyName}; null if an earlier release has begun the work
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Replacement(String id, Map<String, Existing> indices, Boolean concealed) {
    /**
     * The setting that has the ID on each index whose write block this Restore must lift. It is an allocation filter
     * without effect, because no node has this attribute.
     */
    public static final String BLOCKED_BY = "index.routing.allocation.exclude.shardwright_replace";

    public static final String WRITE_BLOCK = "index.blocks.write";
    public static final String HIDDEN = "index.hidden";
    public static final String POLICY = "index.lifecycle.name";

    /**
     * Captures the last 50 characters of a name, which usually tell it from similar ones. More may not fit: a name can
     * have 255 bytes, and a character four.
     */
    private static final String END_OF_NAME = "(?s)^.*?(.{1,50})\\z";

    public Replacement {
        indices = Collections.unmodifiableMap(new TreeMap<>(indices));
    }

    /**
     * An index as it was before the restore.
     *
     * @param series null unless it is the write index of a series with date math
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Existing(String name, String uuid, boolean hidden, DatedSeries series) {
        /**
         * Records an index as it is now.
         *
         * @param aliases those of the cluster
         */
        public static Existing of(IndexDetails index, List<AliasInfo> aliases) {
            return new Existing(
                    index.name(),
                    index.uuid(),
                    index.hiddenByOwner(),
                    DatedSeries.of(OriginalIndex.of(index, aliases)).orElse(null));
        }
    }

    /** The name of the index template that reserves the names. */
    public String label() {
        return "shardwright-replace-" + id;
    }

    /**
     * The alias that shows that the swap is done. A role for it could read the restored indices, so it has a name of
     * {@link CopyName} unless an earlier release has begun the work.
     */
    public String alias() {
        return concealed == null ? label() : CopyName.REPLACE.of(id);
    }

    /** Gives the indices of the snapshot their temporary names. */
    public NewRestore.Renaming renaming() {
        return new NewRestore.Renaming(END_OF_NAME, name(CopyName.REPLACE, id));
    }

    public String temporaryName(String source) {
        return source.replaceAll(END_OF_NAME, renaming().replacement());
    }

    /** The name of a clone that is only tried. */
    public String trialName() {
        return concealed == null ? label() + ".trial" : CopyName.REPLACE.of("trial", id);
    }

    /** The temporary name of each index, by its name in the snapshot. */
    public Map<String, String> targets() {
        return indices.keySet().stream().collect(Collectors.toMap(source -> source, this::temporaryName));
    }

    /** The name of the clone that keeps the documents of an existing index. */
    public String keptName(Existing index) {
        return index.name().replaceAll(END_OF_NAME, name(CopyName.KEPT, Digest.shortOf(List.of(id, index.uuid()))));
    }

    private String name(CopyName kind, String digest) {
        return concealed == null ? kind.earlierPrefix() + digest + "-$1" : kind.of(digest, "$1");
    }

    /**
     * A copy without the dated series, for a record from a mark. Its writer must not choose the index that takes the
     * next writes.
     */
    public Replacement withoutSeries() {
        Map<String, Existing> plain = new TreeMap<>(indices);
        plain.replaceAll((source, index) -> new Existing(index.name(), index.uuid(), index.hidden(), null));
        return new Replacement(id, plain, concealed);
    }

    public List<String> names() {
        return indices.values().stream().map(Existing::name).toList();
    }

    public boolean hasBlocked(IndexDetails index) {
        return id.equals(index.settings().get(BLOCKED_BY));
    }

    boolean isWhole() {
        return id != null
                && indices.values().stream()
                        .allMatch(index -> index != null && index.name() != null && index.uuid() != null);
    }
}
