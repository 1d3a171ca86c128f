package dev.shardwright.snapshot.repository.plan;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.RecoveryChoiceBuilder;
import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.ScheduleReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatusBuilder;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.base.integrity.SnapshotTrust;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.base.util.Plural;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Creates the status of a repository.
 *
 * @param members the number of nodes that must verify it
 * @param isFirstCheck whether this process of the operator has not checked it yet
 */
public record RepositoryStatusFactory(
        SnapshotRepository resource, Registration wanted, int members, boolean isFirstCheck, Instant now) {
    /** A verification is repeated after this time. */
    public static final Duration VERIFICATION_PERIOD = Duration.ofMinutes(10);

    public static final String READY = "Ready";
    private static final String RESTORING = "the repository is only read until its new cluster serves clients";
    private static final Set<RepositoryReason> STEPS = Set.of(
            RepositoryReason.ReadingRegistration,
            RepositoryReason.CheckingLocation,
            RepositoryReason.Registering,
            RepositoryReason.Verifying);
    /** While the repository is verified again, the earlier result is valid for this time. */
    private static final Duration WHILE_VERIFYING = VERIFICATION_PERIOD.plusMinutes(2);
    /**
     * How long the earlier result stays valid after a start of the operator, when the check has waited for the first
     * reconcile of its cluster.
     */
    private static final Duration AFTER_A_START = VERIFICATION_PERIOD.multipliedBy(2);

    /** The repository cannot be used. */
    public SnapshotRepositoryStatus failed(Reason reason, Message message) {
        return unread(with("False", reason, message));
    }

    public SnapshotRepositoryStatus restoring(Optional<RecoveryChoice> choice, boolean isStandby) {
        return unknown(
                        isStandby ? ConnectionReason.ClusterIsStandby : ConnectionReason.ClusterRestoring,
                        Message.of(RESTORING))
                .toBuilder()
                .recovery(choice.orElse(null))
                .earlier(null)
                .recoveryPoint(null)
                .build();
    }

    public SnapshotRepositoryStatus unknown(Reason reason, Message message) {
        return unread(with("Unknown", reason, message));
    }

    /**
     * Marks the snapshot in status.recovery as outdated. It is not removed, because the result of a running recovery
     * quotes its notes. The choice for red indices is removed, because nothing keeps it current.
     */
    private static SnapshotRepositoryStatus unread(SnapshotRepositoryStatus status) {
        RecoveryChoice recovery = status.recovery() == null
                ? null
                : RecoveryChoiceBuilder.builder(status.recovery())
                        .observedGeneration(null)
                        .build();
        return status.toBuilder().recovery(recovery).redIndices(null).build();
    }

    /**
     * The check is in progress. A recent result for the same spec stays in the condition until there is a new one, also if the
     * last check had to wait: its reason is not written again with each attempt.
     */
    public SnapshotRepositoryStatus inProgress(RepositoryReason reason, String message) {
        boolean isKnown =
                verifiedFor(isFirstCheck ? AFTER_A_START : WHILE_VERIFYING).isPresent()
                        || ready().filter(c -> !c.getStatus().equals("True")
                                        && !isStep(c)
                                        && generation().equals(c.getObservedGeneration()))
                                .isPresent();
        return isKnown ? unchanged() : unknown(reason, Message.of(message));
    }

    /** Whether the check is in progress, and has no result yet. */
    public static boolean isStep(Condition ready) {
        return STEPS.stream().anyMatch(step -> step.isOf(ready));
    }

    /** The earlier result is still valid, also for the current generation of the resource. */
    public SnapshotRepositoryStatus unchanged() {
        Condition ready = ready().orElseThrow();
        String found = resource.getStatus().verifiedMessage();
        boolean showsCheck = found != null && RepositoryReadiness.isVerified(resource);
        return with(ready.getStatus(), ready::getReason, showsCheck ? Message.of(found) : Message.of(ready));
    }

    /**
     * Every node has verified the repository.
     *
     * @param found the registration in the cluster
     * @param own the registrations of this resource
     * @param read the snapshot that was read; empty if there is none
     * @param notDurable why its storage does not last
     */
    public SnapshotRepositoryStatus verified(
            Instant at,
            int nodes,
            RepositoryInfo found,
            OwnRegistrations own,
            Optional<String> read,
            Optional<String> notDurable,
            Optional<Doubt> doubt) {
        Registration shown = Registration.of(wanted.name(), found);
        String others = own.include(wanted.name(), found)
                ? ""
                : ". This resource did not register the repository: the operator uses the existing registration,"
                        + " and does not change or remove it. To let this resource register it: DELETE /_snapshot/"
                        + wanted.name()
                        + ", which deletes no snapshot";
        String proof = Plural.of(nodes, "node has", "nodes have")
                + (resource.getSpec().readOnly() || shown.isReadOnly()
                        ? " read from it"
                        : " written to it and read from it")
                + (read.isEmpty() && shown.hidesMissingLocation()
                        ? ". The directory has no snapshot, or does not exist"
                        : "");
        String writesTo = wanted.isOfOthers()
                ? WriteLocation.registered(resource, found)
                        .map(writer -> writer.location().text())
                        .orElse(null)
                : null;
        String message = notDurable.orElse(proof + others);
        return next().uuid(found.uuid().orElse(null))
                .verifiedAt(Timestamps.text(at))
                .verifiedNodes(nodes)
                .verifiedMessage(message)
                .readSnapshot(read.orElse(null))
                .writesTo(writesTo)
                .doubt(doubt.orElse(null))
                .checkRequestedBy(null)
                .recovery(null)
                .registered(wanted.digest())
                .ownRegistrations(own.digests())
                .conditions(
                        notDurable.isPresent()
                                ? conditions("False", RepositoryReason.StorageNotDurable, Message.of(message), doubt)
                                : conditions("True", RepositoryReason.Verified, Message.of(message), doubt))
                .build();
    }

    /**
     * How long the verification in the status is still valid. The result is empty if it has expired, or if it is for
     * another registration or fewer nodes.
     */
    public Optional<Duration> verifiedFor(Duration lasts) {
        if (written().isEmpty()
                || RepositoryReadiness.isCheckRequested(resource)
                || !RepositoryReadiness.isVerified(resource)) {
            return Optional.empty();
        }
        SnapshotRepositoryStatus status = written().get();
        boolean coversAllNodes = status.verifiedNodes() != null && status.verifiedNodes() >= members;
        if (!wanted.digest().equals(status.registered()) || !coversAllNodes) {
            return Optional.empty();
        }
        return Timestamps.parse(status.verifiedAt())
                .map(at -> Duration.between(now, at.plus(lasts)))
                .filter(Duration::isPositive);
    }

    /** The snapshot that the last check of the same registration has read. */
    public Optional<String> readSnapshot() {
        return written()
                .filter(s -> wanted.digest().equals(s.registered()))
                .map(SnapshotRepositoryStatus::readSnapshot);
    }

    private SnapshotRepositoryStatus with(String ready, Reason reason, Message message) {
        return next().ownRegistrations(OwnRegistrations.of(resource).digests())
                .conditions(conditions(ready, reason, message, Doubt.in(resource)))
                .build();
    }

    private SnapshotRepositoryStatusBuilder next() {
        return written()
                .map(SnapshotRepositoryStatusBuilder::builder)
                .orElseGet(SnapshotRepositoryStatusBuilder::builder)
                .observedGeneration(generation())
                .cluster(cluster(resource))
                .type(wanted.type())
                .repository(wanted.name());
    }

    private List<Condition> conditions(String ready, Reason reason, Message message, Optional<Doubt> doubt) {
        List<Condition> results = new ArrayList<>(List.of(Conditions.of(resource, now, READY, ready, reason, message)));
        // It stays ready: a damaged backup is still worth writing to, and only a restore can clear it.
        doubt.filter(Doubt::awaitsReading)
                .ifPresent(open -> results.add(Conditions.of(
                        resource,
                        now,
                        SnapshotTrust.CONDITION,
                        "False",
                        ScheduleReason.SnapshotsInDoubt,
                        SnapshotTrust.describe(open, resource))));
        return StalledRule.with(resource, now, results);
    }

    private Optional<SnapshotRepositoryStatus> written() {
        return Optional.ofNullable(resource.getStatus());
    }

    private Optional<Condition> ready() {
        return Conditions.find(resource, READY);
    }

    private Long generation() {
        return resource.getMetadata().getGeneration();
    }

    /** The name of an ElasticCluster, or the host of an external cluster. */
    public static String cluster(SnapshotRepository resource) {
        SnapshotRepositorySpec spec = resource.getSpec();
        return spec.clusterRef() != null
                ? spec.clusterRef().name()
                : host(spec.external().url());
    }

    /** The host of a URL; the whole text if it is not valid. */
    private static String host(String url) {
        try {
            return BaseUrl.of(url).host();
        } catch (IllegalArgumentException e) {
            return url;
        }
    }
}
