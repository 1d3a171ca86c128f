package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.elasticsearch.answer.ErrorResponse;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.trust.ReadErrors;
import dev.shardwright.workflow.FailedException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks that the snapshots of a repository can be read. The verification of Elasticsearch does not show this: it uses
 * files of its own, creates a missing directory again, and succeeds if a repository is marked as corrupted.
 *
 * <p>A list reads a file for each snapshot. So one snapshot is read again and again, and a list only when it is gone.
 *
 * @param found the registration in the cluster
 * @param isExternal such a server may be unable to sort and limit a list
 * @param damaged is called with an error that names a missing or damaged file
 */
record ReadCheck(TargetCluster cluster, Registration found, boolean isExternal, Consumer<String> damaged) {

    /**
     * Reads a snapshot, and returns its name; empty if there is none.
     *
     * @param known the snapshot that the last check has read
     * @throws FailedException if the repository cannot be read
     */
    Optional<String> read(Optional<String> known) {
        // The client sends no name that could be a pattern, such as -a.
        if (known.filter(name -> Character.isLetterOrDigit(name.charAt(0)))
                .filter(this::canRead)
                .isPresent()) {
            return known;
        }
        Optional<String> newest = list().stream()
                .filter(snapshot -> snapshot.state() != SnapshotInfo.State.IN_PROGRESS) // these are not read from files
                .max(Comparator.comparing(snapshot -> snapshot.start().orElse(Instant.MIN)))
                .map(SnapshotInfo::name);
        if (newest.isEmpty() && known.isPresent() && found.hidesMissingLocation()) {
            throw new FailedException(
                    SnapshotReason.NotVerified,
                    "the directory " + found.settings().get("location") + " had snapshots, and now it is empty or"
                            + " missing. To fix: mount the volume with the snapshots again. If they were deleted on"
                            + " purpose, take a new one, or delete this SnapshotRepository and create it again");
        }
        return newest;
    }

    private boolean canRead(String snapshot) {
        return cluster.ask(api -> api.snapshot(found.name(), snapshot))
                        instanceof Outcome.Accepted<Optional<SnapshotInfo>>(var info)
                && info.isPresent();
    }

    /** A list also fails if a snapshot is deleted at that moment, so there is a second attempt. */
    private List<SnapshotInfo> list() {
        Outcome<List<SnapshotInfo>> first = askForList();
        return switch (first instanceof Outcome.Refused<List<SnapshotInfo>> ? askForList() : first) {
            case Outcome.Accepted<List<SnapshotInfo>>(var snapshots) -> snapshots;
            case Outcome.Refused<List<SnapshotInfo>>(var why) ->
                throw unreadable(
                        why,
                        first instanceof Outcome.Refused<List<SnapshotInfo>>(var earlier)
                                && earlier.reason().equals(why.reason()));
        };
    }

    /** Asks for more than one snapshot, because the newest may be in progress. */
    private Outcome<List<SnapshotInfo>> askForList() {
        return cluster.ask(api -> isExternal
                ? api.snapshots(found.name())
                : api.newestSnapshots(found.name(), RepositoryWorkflow.NEWEST));
    }

    /** @param isRepeated whether both attempts had this error. Two deletions can fail them with different ones */
    private FailedException unreadable(ErrorResponse why, boolean isRepeated) {
        Diagnosis diagnosis = Diagnosis.of(why);
        if (isRepeated
                && diagnosis.reason() == SnapshotReason.NotVerified
                && ReadErrors.namesDamage(diagnosis.message())) {
            damaged.accept(diagnosis.message());
        }
        return new FailedException(
                diagnosis.reason(),
                "the snapshots cannot be read: " + diagnosis.message()
                        + ". If files in the storage location were deleted,"
                        + " put them back, or delete the damaged snapshot. Elasticsearch reads the location anew when the"
                        + " repository is registered again: DELETE /_snapshot/" + found.name()
                        + " deletes no snapshot");
    }
}
