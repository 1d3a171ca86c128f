package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.snapshot.ObjectName;
import dev.shardwright.api.snapshot.RestoreSpec;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Objects;
import java.util.Set;

/** Where a cluster that forms on empty volumes gets its data. */
public record RestoreFrom(
        @Reported
        @Required
        @JsonPropertyDescription("A SnapshotRepository of this cluster. No node starts before it exists.")
        RepositoryRef repositoryRef,

        @Reported
        @Size(min = 1, max = 253)
        @ValidationRule(value = ObjectName.RULE, message = ObjectName.MESSAGE)
        @JsonPropertyDescription(
                "The SnapshotSchedule or SLM policy whose last complete run is restored, also if it selects some indices."
                        + " Snapshots of other schedules then stop no recovery. Default: the newest snapshot that the"
                        + " operator took of all indices, with or without exclusions.")
        String schedule,

        @Reported
        @Size(max = 40)
        @ValidationRule(
                value = RestoreSpec.Latest.TIME,
                message = "restoreFrom.before" + RestoreSpec.Latest.TIME_MESSAGE)
        @JsonPropertyDescription(
                "Only snapshots that had ended at this time, for example 2026-11-22T09:30:00Z. It counts for"
                        + " one recovery: if the backups show a later one, the next recovery stops, unless the repository is read-only. Remove it afterwards.")
        String before,

        @Reported
        @Size(max = 40)
        @ValidationRule(
                value = RestoreSpec.Latest.TIME,
                message = "restoreFrom.since" + RestoreSpec.Latest.TIME_MESSAGE)
        @JsonPropertyDescription(
                "Snapshots that began before this time are neither restored nor compared. Set it after"
                        + " you have deleted all documents, or started an empty cluster, on purpose. It can stay in the manifest.")
        String since,

        @Reported
        @Size(min = 1, max = 255)
        @JsonPropertyDescription(
                "Name of the snapshot to restore: in the repository, or of the Snapshot that took it, if only one had this name. It overrides schedule, before and since."
                        + " It counts for one recovery: if the backups show one after this snapshot and after the time in before, the next"
                        + " recovery stops, unless the repository is read-only. Remove it afterwards.")
        String snapshot,

        @Reported
        @JsonPropertyDescription(
                "What happens if the repository has no snapshot at all. StartEmpty: the cluster starts without"
                        + " data. Wait: it waits for one. Default: Wait for a read-only repository or with snapshot, and beside"
                        + " retained volumes of this cluster; otherwise StartEmpty.")
        IfNone ifNone,

        @Reported
        @JsonPropertyDescription(
                "true: all features in the snapshot are restored, with users, API keys and watches. false: not security"
                        + " and fleet; from a read-only repository, only those that are known to have no readable"
                        + " credentials. Default: false for a read-only repository, otherwise true.")
        Boolean includeSecurity,

        @Reported
        @JsonPropertyDescription(
                "true: a new cluster is a standby. It restores each new backup over the last one, and serves no client."
                        + " Removing the field promotes it, which cannot be taken back. It has no effect on a cluster that"
                        + " has served clients. Default: false.")
        Boolean follow) {

    /**
     * The features that are known to have no readable credentials. Kibana is one of them, because it encrypts its
     * secrets with a key that is in no snapshot.
     */
    private static final Set<String> WITHOUT_CREDENTIALS = Set.of(
            "enrich", "geoip", "kibana", "machine_learning", "searchable_snapshots", "synonyms", "tasks", "transform");

    /**
     * Turns {@code follow: false} into null, so that both ways to write false give the same digest as a spec from
     * before the field existed.
     */
    public RestoreFrom {
        follow = Boolean.TRUE.equals(follow) ? follow : null;
    }

    /** What happens if the repository has no snapshot. */
    public enum IfNone {
        StartEmpty,
        Wait
    }

    /** What a cluster without this field would ask of a repository. */
    public static RestoreFrom defaults(HasMetadata repository) {
        return new RestoreFrom(
                new RepositoryRef(repository.getMetadata().getName()), null, null, null, null, null, null, null);
    }

    /**
     * Whether the cluster waits, instead of starting empty, if the repository has no snapshot.
     *
     * @param isCopy whether the repository is read-only
     */
    public boolean waitsIfNone(boolean isCopy) {
        return ifNone == null ? (isCopy || snapshot != null) : ifNone == IfNone.Wait;
    }

    /**
     * Whether a recovery restores this feature, by includeSecurity or its default.
     *
     * @param isCopy whether the repository is read-only
     */
    public boolean restoresFeature(String feature, boolean isCopy) {
        return Objects.requireNonNullElse(includeSecurity, !isCopy)
                || (isCopy
                        ? WITHOUT_CREDENTIALS.contains(feature)
                        : !Set.of("security", "fleet").contains(feature));
    }

    public boolean names(HasMetadata repository) {
        return repositoryRef.name().equals(repository.getMetadata().getName());
    }

    /** The message if no repository of the cluster has this name. */
    public String describeMissingRepository() {
        return "there is no SnapshotRepository " + repositoryRef.name()
                + " whose clusterRef names this cluster. Apply it together with the cluster, or correct the name";
    }

    public boolean follows() {
        return follow != null;
    }

    /** Returns a copy without follow. This copy counts once a promotion has begun, also if follow is set again. */
    public RestoreFrom withoutFollow() {
        return new RestoreFrom(repositoryRef, schedule, before, since, snapshot, ifNone, includeSecurity, null);
    }
}
