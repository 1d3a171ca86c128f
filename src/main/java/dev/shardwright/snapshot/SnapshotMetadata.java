package dev.shardwright.snapshot;

import dev.shardwright.kubernetes.Names;

/** What the operator writes into the metadata of a snapshot. */
public final class SnapshotMetadata {
    /** The UID of the Snapshot. Another Snapshot of the same name has another UID. */
    public static final String UID = Names.GROUP + "/uid";

    /** UUID of the Elasticsearch cluster that took it. */
    public static final String CLUSTER = Names.GROUP + "/cluster";

    /** When its indices were counted before it was started, as the record of the counts says. */
    public static final String COUNTED = Names.GROUP + "/counted";

    /** The indices whose names do not show to which data stream they belong. */
    public static final String MEMBERS = Names.GROUP + "/members";

    private SnapshotMetadata() {}
}
