package dev.shardwright.snapshot;

import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.Digest;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.trust.DoubtRule;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    /** Identifies spec.indices. It begins with * for the whole cluster. */
    public static final String SELECTION = Names.GROUP + "/selection";

    /** Is "true" if spec.indices selects the whole cluster except some indices. Releases up to 04fea0f7 did not write it. */
    public static final String EXCLUDES = Names.GROUP + "/excludes";

    /** Identifies the Kubernetes, the namespace and the name of the ElasticCluster that took it. */
    public static final String HOME = Names.GROUP + "/home";

    /** The numbers of its documents: see CarriedCounts. */
    public static final String COUNTS = Names.GROUP + "/counts";

    /** What it has although spec.indices does not name it: see {@link HiddenData}. */
    public static final String HIDDEN = Names.GROUP + "/hidden";

    /** Key for what a restore does not bring back by itself: the notes, or their digest. */
    public static final String NOTES = Names.GROUP + "/notes";

    /** The limit of Elasticsearch for all metadata. */
    public static final int MOST_BYTES = 1024;

    /** The name of a run, and the beginning of its UID. */
    private static final Pattern OF_SCHEDULE = Pattern.compile("(.+)-[0-9]{8}-[0-9]{6}-[0-9a-f]{8}");

    private SnapshotMetadata() {}

    /** The schedule that has taken a snapshot. */
    public static Optional<String> schedule(String snapshot) {
        return Optional.of(OF_SCHEDULE.matcher(snapshot))
                .filter(Matcher::matches)
                .map(name -> name.group(1));
    }

    /** The name of the Snapshot for a snapshot of the operator, which has a part of the UID in addition. */
    public static String resourceName(String snapshot) {
        return snapshot.replaceFirst("-[0-9a-f]{8}$", "");
    }

    /** The value of {@link #SELECTION}. */
    public static String selection(List<String> indices) {
        boolean isOfCluster = indices.isEmpty()
                || (indices.contains("*") && indices.stream().noneMatch(pattern -> pattern.startsWith("-")));
        return (isOfCluster ? DoubtRule.OF_CLUSTER : "") + Digest.shortOf(indices);
    }

    /** Whether these patterns select every index that they do not exclude, and do not exclude all. */
    public static boolean selectsByDefault(List<String> indices) {
        return indices.lastIndexOf("*") > indices.lastIndexOf("-*");
    }

    /** @param unknownStart is used if the server does not report the start */
    public static DoubtRule.Source source(SnapshotInfo snapshot, Instant unknownStart) {
        return new DoubtRule.Source(
                snapshot.name(),
                snapshot.start().orElse(unknownStart),
                Optional.ofNullable(snapshot.metadata().get(SELECTION)),
                schedule(snapshot.name()).isPresent(),
                Set.copyOf(snapshot.indices()));
    }
}
