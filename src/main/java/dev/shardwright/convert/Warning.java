package dev.shardwright.convert;

/**
 * A field of the input that the output does not express. It never contains a secret value.
 *
 * @param field for example {@code spec.nodeSets[hot].config.path.data}
 * @param wayOut sentences that say what is lost and what to do
 */
public record Warning(SourceObject source, String field, String wayOut) {
    @Override
    public String toString() {
        return source + ": " + field + ": " + wayOut;
    }
}
