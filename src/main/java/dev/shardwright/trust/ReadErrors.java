package dev.shardwright.trust;

import java.util.regex.Pattern;

/** What an error of Elasticsearch says about the files in a repository. */
public final class ReadErrors {
    private static final Pattern OF_FILES = Pattern.compile(
            "no[ _]?such[ _]?(file|key)|blob object .*not found|key does not exist|BlobNotFound|snapshot_?missing_?exception"
                    + "|corrupt_?(index|state)|checksum failed|codec (header|footer)|hardware problem|InvalidObjectState",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern OF_OTHERS = Pattern.compile(
            "Unable to execute HTTP request|Connection (refused|reset|pool shut down)|timed out|unknown ?host|Premature end of"
                    + "|Status Code: (429|5[0-9][0-9])|Unable to load .*credentials|No space left|Data too large"
                    + "|node_left|failed to create index|failed to update mapping",
            Pattern.CASE_INSENSITIVE);

    private ReadErrors() {}

    /** Whether it says that a file is missing or damaged. */
    public static boolean namesDamage(String error) {
        return OF_FILES.matcher(error).find();
    }

    /** A shard that cannot be restored counts against its snapshot, unless the network or the node is the known cause. */
    public static boolean countsAgainstSnapshot(String errorOfShard) {
        return namesDamage(errorOfShard) || !OF_OTHERS.matcher(errorOfShard).find();
    }
}
