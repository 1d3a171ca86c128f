package dev.shardwright.snapshot;

import static java.util.stream.Collectors.joining;

import dev.shardwright.api.Legacy;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.integrity.DoubtRule;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.util.Digest;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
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

    /** Is "true" if spec.indices selects the whole cluster except some indices. Earlier releases did not write it. */
    @Legacy(upTo = "04fea0f7", partly = true)
    public static final String EXCLUDES = Names.GROUP + "/excludes";

    /** Identifies the Kubernetes, the namespace and the name of the ElasticCluster that took it. */
    public static final String HOME = Names.GROUP + "/home";

    /**
     * When the last Restore of all indices or the recovery began in its cluster, or {@link #NEVER}. Earlier releases
     * did not write it.
     */
    @Legacy(upTo = "629cba45", partly = true)
    public static final String RESTORED = Names.GROUP + "/restored";

    public static final String NEVER = "never";

    /** Identifies the SnapshotSchedules that its cluster had. Earlier releases did not write it. */
    @Legacy(upTo = "629cba45", partly = true)
    public static final String SCHEDULES = Names.GROUP + "/schedules";

    /** The sizes of autoscaled pools: see {@link RecordedSizes}. Earlier releases did not write it. */
    @Legacy(upTo = "629cba45", partly = true)
    public static final String SIZES = Names.GROUP + "/sizes";

    /** Is "true" if it has the name of a schedule's run, but a user has taken it. No retention deletes it then. */
    public static final String MANUAL = Names.GROUP + "/manual";

    /** Is "true" for the last backup of a handover. No run of a schedule has its writes. */
    public static final String HANDOVER = Names.GROUP + "/handover";

    /** The runs that a user has taken out of retention: see KeptRuns. */
    public static final String KEPT = Names.GROUP + "/kept";

    /** The numbers of its documents: see CarriedCounts. */
    public static final String COUNTS = Names.GROUP + "/counts";

    /** What it has although spec.indices does not name it: see {@link HiddenData}. */
    public static final String HIDDEN = Names.GROUP + "/hidden";

    /** Key for what a restore does not bring back by itself: the notes, or their digest. */
    public static final String NOTES = Names.GROUP + "/notes";

    /** The limit of Elasticsearch for all metadata. */
    public static final int MOST_BYTES = 1024;

    private static final String RUN = "(.+)-[0-9]{8}-[0-9]{6}";

    /**
     * Matches the name of a schedule's snapshot: the name of its Snapshot resource, followed by the beginning of the
     * UID.
     */
    private static final Pattern OF_SCHEDULE = Pattern.compile(RUN + "-[0-9a-f]{8}");

    /** The room that stays for the numbers of documents: enough for one sum of all indices, and one of the hidden data. */
    private static final int FOR_COUNTS = 100;

    private SnapshotMetadata() {}

    /**
     * Adds an entry unless the metadata would become too large. Only for entries without which a snapshot can still be
     * restored.
     */
    public static void putIfItFits(Map<String, String> metadata, String key, String value) {
        metadata.put(key, value);
        if (Serialization.asJson(metadata).getBytes(StandardCharsets.UTF_8).length > MOST_BYTES - FOR_COUNTS) {
            metadata.remove(key);
        }
    }

    /** The value of {@link #SCHEDULES}. */
    public static String schedules(Collection<String> names) {
        return names.stream().map(SnapshotMetadata::abbreviation).sorted().collect(joining(","));
    }

    /** Whether the cluster had this schedule when it took a snapshot, or this is not known. */
    public static boolean mayHaveSchedule(Map<String, String> metadata, String name) {
        return !metadata.containsKey(SCHEDULES) || metadata.get(SCHEDULES).contains(abbreviation(name));
    }

    private static String abbreviation(String schedule) {
        return Digest.ofText(schedule).substring(0, 5);
    }

    /** The schedule that has taken a snapshot. */
    public static Optional<String> schedule(String snapshot) {
        Matcher name = OF_SCHEDULE.matcher(snapshot);
        return name.matches() ? Optional.of(name.group(1)) : Optional.empty();
    }

    /** Whether a Snapshot has the name of a run, although no schedule has created it. The command backup names them so. */
    public static boolean imitatesRun(Snapshot snapshot) {
        return snapshot.getMetadata().getName().matches(RUN)
                && Labels.label(snapshot, Labels.SCHEDULE).isEmpty();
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

    /**
     * Describes a snapshot for the {@link DoubtRule}.
     *
     * @param unknownStart is used if the server does not report the start
     */
    public static DoubtRule.Source source(SnapshotInfo snapshot, Instant unknownStart) {
        return new DoubtRule.Source(
                snapshot.name(),
                snapshot.start().orElse(unknownStart),
                Optional.ofNullable(snapshot.metadata().get(SELECTION)),
                schedule(snapshot.name()).isPresent(),
                Set.copyOf(snapshot.indices()));
    }
}
