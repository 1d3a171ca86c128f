package dev.shardwright.simulation.backups;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.RequiredSnapshot;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.StoredMessages;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks each deletion against what Restores have reported. It does not use the rules of the operator. */
final class BackupGuarantees {
    static final String LOST = "its documents are lost";

    private final BackupNamespace namespace;
    private final SharedFilesCluster cluster;
    private final IndexLifecycle lifecycle;
    private final Set<String> reported = new HashSet<>();

    /** The indices that a Restore has reported as unreadable, and that nobody has read since. */
    private final Set<String> unread = new TreeSet<>();

    /** The missing files of those attempts. */
    private final Set<String> knownLost = new TreeSet<>();

    /** The missing files that the last failed restore of each copy has met. */
    private final Map<String, List<String>> missed = new HashMap<>();

    /** Snapshot and index of each successful read. */
    private final Set<List<String>> read = new HashSet<>();

    /** The indices for which a Restore has run while the disk was full. */
    private final Set<String> metFullDisk = new HashSet<>();

    /** The indices of each snapshot that were read since the last failure; null if one was read completely. */
    private Map<String, Set<String>> readSinceFailure;

    private final Set<String> violations = new LinkedHashSet<>();

    BackupGuarantees(BackupNamespace namespace, IndexLifecycle lifecycle) {
        this.namespace = namespace;
        this.cluster = namespace.cluster;
        this.lifecycle = lifecycle;
        cluster.onRead = this::afterRead;
        cluster.beforeChange = this::beforeChange;
        namespace.afterStatus = this::afterStatus;
    }

    Set<String> violations() {
        return violations;
    }

    void filesAreBack() {
        knownLost.clear();
        missed.clear();
    }

    private void afterRead(FakeIndex copy, boolean isWhole) {
        ShardRecovery.Source source = copy.source.orElseThrow();
        if (isWhole) {
            unread.remove(source.index());
            if (readSinceFailure != null && cluster.snapshots.containsKey(source.snapshot())) {
                Set<String> indices = readSinceFailure.computeIfAbsent(source.snapshot(), name -> new HashSet<>());
                indices.add(source.index());
                if (indices.equals(
                        cluster.snapshots.get(source.snapshot()).indices.keySet())) {
                    readSinceFailure = null;
                }
            }
            read.add(List.of(source.snapshot(), source.index()));
        } else {
            missed.put(
                    copy.name,
                    SharedFilesCluster.files(copy).stream()
                            .filter(cluster.lost::contains)
                            .toList());
        }
    }

    private void afterStatus(HasMetadata resource) {
        if (resource instanceof Restore restore) {
            if (cluster.disk.available() == BackupStory.FREE_WHEN_FULL) {
                metFullDisk.addAll(restore.getSpec().indices());
            }
            Matcher failed = Pattern.compile("could not restore shard 0 of (\\S+):")
                    .matcher(StoredMessages.readable(
                            restore.getStatus().conditions().getFirst().getMessage()));
            if (failed.find() && reported.add(restore.getMetadata().getUid())) {
                unread.add(cluster.indices
                        .get(failed.group(1))
                        .source
                        .orElseThrow()
                        .index());
                readSinceFailure = new HashMap<>();
                knownLost.addAll(missed.getOrDefault(failed.group(1), List.of()));
            }
        }
        if (resource instanceof SnapshotSchedule schedule && Conditions.isTrue(schedule, "Protected")) {
            requireNoEvidence("says Protected");
        }
    }

    private void beforeChange(String what) {
        if (what.startsWith("deletes snapshot ")
                && cluster.snapshots
                                .get(last(what))
                                .info(cluster.clock.instant())
                                .state()
                        != SnapshotInfo.State.FAILED) {
            requireNoEvidence(what);
        }
        if (what.startsWith("deletes index app-")) {
            requireNoEvidence(what);
            checkSnapshotOf(cluster.indices.get(last(what)));
        }
    }

    private void checkSnapshotOf(FakeIndex index) {
        String snapshot = namespace.all(Snapshot.class).stream()
                .filter(found -> found.getMetadata()
                        .getName()
                        .equals(lifecycle.getStatus().current().snapshot()))
                .findFirst()
                .orElseThrow()
                .getStatus()
                .snapshot();
        FakeIndex stored = cluster.snapshots.get(snapshot).indices.get(index.name);
        if (!stored.documents.equals(index.documents)
                || SharedFilesCluster.files(stored).stream().anyMatch(knownLost::contains)) {
            violations.add("deletes " + index.name + ": " + LOST);
        }
        RequiredSnapshot required = lifecycle.getSpec().requireSnapshot();
        boolean mustBeRead = required.waitsForRoom() || (required.readsBack() && !metFullDisk.contains(index.name));
        if (mustBeRead && !read.contains(List.of(snapshot, index.name))) {
            violations.add("deletes " + index.name + " without a proof");
        }
    }

    /** An index that the cluster no longer has cannot be read from a newer snapshot. */
    private void requireNoEvidence(String what) {
        if (readSinceFailure != null || unread.stream().anyMatch(cluster.indices::containsKey)) {
            violations.add(what + " although " + unread + " could not be read");
        }
    }

    private static String last(String words) {
        return words.substring(words.lastIndexOf(' ') + 1);
    }
}
