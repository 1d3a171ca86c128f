package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.answer.ErrorOrigin;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.OriginRule;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.integrity.DoubtRule;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.errors.Unreadable;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.repository.Evidence;
import dev.shardwright.snapshot.repository.RepositoryStatuses;
import dev.shardwright.snapshot.repository.plan.Registration;
import dev.shardwright.snapshot.restore.plan.preflight.Comparison;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the repository what a restore has shown about its snapshot: that data is unreadable, or that it was read.
 * Drills, proofs and the Restores of users count alike.
 */
public record RestoreEvidence(RestoreRun at, RestoreRecord record) {
    /**
     * Records a refusal of the restore as evidence if it is about reading the snapshot. Elasticsearch reads the
     * metadata of each index before it starts. Most other refusals are about the request.
     *
     * @throws FailedException if that read has failed, and may pass the next time
     */
    void refused(ErrorResponse why) {
        ErrorOrigin origin = OriginRule.ofRefusal(why);
        Set<String> indices = Set.copyOf(record.targets().values());
        if (origin == ErrorOrigin.REPOSITORY) {
            if (!isDeleted()) {
                unreadable(origin, indices, ErrorText.of(why));
            }
        } else if (isOfReading(why)) {
            unreadable(origin, indices, ErrorText.of(why));
            throw new FailedException(
                    RestoreReason.RestoreFailed,
                    origin.explain("nothing was restored: " + ErrorText.of(why))
                            + (at.terms().isIsolated()
                                    ? ""
                                    : at.terms().advising(". To try again, create a new Restore")));
        }
    }

    /** Records a refusal that is about reading these indices, when the restore goes on without them. */
    public void refusedPart(ErrorResponse why, Set<String> indices) {
        if (isOfReading(why)) {
            unreadable(OriginRule.ofRefusal(why), indices, ErrorText.of(why));
        }
    }

    /** Records a refusal that is about reading these indices, while the status does not name the snapshot yet. */
    public void refusedPart(ErrorResponse why, SnapshotInfo snapshot, Set<String> indices) {
        if (isOfReading(why)) {
            unreadable(OriginRule.ofRefusal(why), snapshot, indices, ErrorText.of(why));
        }
    }

    private static boolean isOfReading(ErrorResponse why) {
        return OriginRule.ofRefusal(why) == ErrorOrigin.REPOSITORY
                || why.type().equals("snapshot_exception")
                || why.isUnreadableFile();
    }

    /**
     * Records that these indices could not be read.
     *
     * @param indices their new names
     */
    public void unreadable(ErrorOrigin origin, Set<String> indices, String cause) {
        RestoreStatus status = at.status();
        DoubtRule.Source source = new DoubtRule.Source(
                record.place().snapshot(),
                Timestamps.parse(status.snapshotTime()).orElse(at.run().now()),
                Optional.ofNullable(status.snapshotSelection()));
        add(origin, source, namesInSnapshot(indices::contains), cause);
    }

    /** Records that these indices could not be read, while the status does not name the snapshot yet. */
    public void unreadable(ErrorOrigin origin, SnapshotInfo snapshot, Set<String> indices, String cause) {
        add(origin, SnapshotMetadata.source(snapshot, at.run().now()), new TreeSet<>(indices), cause);
    }

    private void add(ErrorOrigin origin, DoubtRule.Source source, Set<String> indices, String cause) {
        Optional<Evidence> evidence = origin.mayBeOfFiles() ? evidence() : Optional.empty();
        if (evidence.isEmpty() || (at.terms().mayLoseSnapshot() && isDeleted())) {
            return;
        }
        DoubtRule.Damage error = new DoubtRule.Damage(
                Names.withKind(at.restore()), at.run().now(), source, indices, ErrorText.steady(cause));
        if (origin.needsAnotherRead()) {
            evidence.get().addFailedRead(error);
            return;
        }
        // The cluster that writes does not know of a restore from a read-only repository.
        if (!evidence.get().used().getSpec().readOnly() || !isDeleted()) {
            evidence.get().add(error);
        }
    }

    /**
     * Records the result of the comparison of documents. A mismatch counts against the snapshot only if nothing else
     * explains it: applications can have changed an index that has its original name, and the cluster of
     * spec.compareWith can have newer documents.
     *
     * @param compared empty if the documents were not compared
     * @param isWhole false if the restore has left out a part of what its spec selects
     */
    public void compared(Optional<Comparison> compared, boolean isWhole) {
        if (compared.stream().allMatch(Comparison::agrees)) {
            read(isWhole);
            return;
        }
        Comparison comparison = compared.orElseThrow();
        RestoreSpec spec = at.spec();
        Set<String> differing = Stream.concat(comparison.counts().stream(), comparison.samples().differ().stream())
                .map(Mismatch::index)
                .collect(Collectors.toSet());
        boolean isUntouched = spec.rename() != null || at.terms().isIsolated();
        if (!differing.isEmpty() && spec.compareWith() == null && isUntouched) {
            unreadable(ErrorOrigin.REPOSITORY, differing, comparison.describe());
        }
    }

    /**
     * Records that the files of the restored indices could be read. Overwritten indices do not count, because
     * Elasticsearch reuses the files that they already have.
     */
    private void read(boolean isWhole) {
        Set<String> kept = record.inTheWay().keySet();
        Set<String> indices = namesInSnapshot(target -> !kept.contains(target));
        indices.removeAll(record.missing().keySet());
        boolean selectsAll = Features.selectsAllIndices(at.spec())
                && kept.isEmpty()
                && isWhole
                && record.missing().isEmpty();
        Instant start = Timestamps.parse(at.status().startedAt()).orElse(Instant.MIN);
        evidence()
                .ifPresent(evidence -> evidence.add(() -> at.cluster()
                        .require(api -> api.snapshot(
                                record.place().repository(), record.place().snapshot()))
                        .map(info -> new DoubtRule.Reading(
                                start,
                                SnapshotMetadata.source(info, Instant.MIN),
                                indices,
                                selectsAll
                                        || (isWhole
                                                && info.indices().stream()
                                                        .allMatch(index -> indices.contains(index)
                                                                || info.featureIndices()
                                                                        .contains(index)))))));
    }

    /** Whether the whole snapshot was deleted since the check, which explains missing files. */
    private boolean isDeleted() {
        var place = record.place();
        return at.cluster().ask(api -> api.snapshot(place.repository(), place.snapshot()))
                        instanceof Outcome.Accepted<Optional<SnapshotInfo>>(var info)
                && info.isEmpty();
    }

    private Set<String> namesInSnapshot(Predicate<String> byNewName) {
        return Stream.concat(record.targets().keySet().stream(), record.coverage().system().stream())
                .filter(index -> byNewName.test(record.targets().getOrDefault(index, index)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Optional<Evidence> evidence() {
        Optional<String> origin = at.references()
                .snapshot(at.restore())
                .map(snapshot -> snapshot.getSpec().repositoryRef().name());
        return at.references()
                .repository(at.restore())
                .or(this::recordedRepository)
                .map(used -> new Evidence(RepositoryStatuses.of(at.references().kubernetes()), used, origin));
    }

    /**
     * The SnapshotRepository at the place in the record. It is needed because the Snapshot that named the repository
     * can be deleted during the restore.
     */
    private Optional<SnapshotRepository> recordedRepository() {
        String namespace = at.restore().getMetadata().getNamespace();
        return RepositoryStatuses.of(at.references().kubernetes()).list(namespace).stream()
                .filter(repository -> Unreadable.in(repository).isEmpty()
                        && repository.getSpec().sharesClusterWith(record.place())
                        && Registration.name(repository).equals(record.place().repository()))
                .findFirst();
    }
}
