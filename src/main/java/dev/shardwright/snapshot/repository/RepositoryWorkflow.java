package dev.shardwright.snapshot.repository;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.External;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.repository.StorageAuthorities;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotApi.VerifiedNode;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.NotKnownYetException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.cluster.recovery.plan.RepositoryAccess;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import dev.shardwright.snapshot.recovery.choice.RecoveryChoiceFactory;
import dev.shardwright.snapshot.recovery.succession.CopyRule;
import dev.shardwright.snapshot.recovery.succession.Predecessor;
import dev.shardwright.snapshot.recovery.succession.Succession;
import dev.shardwright.snapshot.repository.plan.Diagnosis;
import dev.shardwright.snapshot.repository.plan.DurabilityRule;
import dev.shardwright.snapshot.repository.plan.OwnRegistrations;
import dev.shardwright.snapshot.repository.plan.Registration;
import dev.shardwright.snapshot.repository.plan.Registration.Usability;
import dev.shardwright.snapshot.repository.plan.RepositoryStatusFactory;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.steps.SnapshotCatalogReader;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The check of a repository, from top to bottom: it is registered, every node verifies it, and a snapshot is read. The check is repeated after
 * ten minutes, and earlier if something has changed.
 */
final class RepositoryWorkflow implements Workflow<SnapshotRepositoryStatus> {
    /** After this time, a failed check is repeated, because a key or a bucket may have been corrected. */
    private static final Duration RETRY = Duration.ofSeconds(30);
    /** After this time, a check without an answer is repeated. */
    private static final Duration RETRY_WITHOUT_ANSWER = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final String NO_CREDENTIALS = "";

    private final WorkflowRun<SnapshotRepository, SnapshotRepositoryStatus> run;
    private final RepositoryReferences references;
    private final TargetCluster cluster;
    private final Memory memory;
    private final Registration wanted;
    private final RecoveryState recovery;
    private final RepositoryAccess access;
    private Duration retry = RETRY;

    /** What the status does not contain. It is lost when the operator restarts. */
    static final class Memory {
        /** The digest of the last registration that was sent; empty if none was sent yet. */
        private String sent = "";

        /** Whether the cluster has accepted the last registration that was sent. */
        private boolean isAccepted;

        /** The doubt of which the cluster has a copy. */
        private Optional<Doubt> marked = Optional.empty();

        private Optional<Verification> verification = Optional.empty();

        private final SnapshotCatalogReader catalog = new SnapshotCatalogReader();
        private final OtherRepositoriesReader others = new OtherRepositoriesReader();
        private final RecoveryPointWatch recoveryPoint = new RecoveryPointWatch();
        private final RedIndicesWatch redIndices = new RedIndicesWatch();
    }

    /**
     * The last verification.
     *
     * @param cluster the UUID of the cluster. One that was created again has the same node names, but no registration
     * @param nodes the names of the nodes; empty if an earlier process of the operator has verified the repository. Then the
     *     status has their number
     * @param pods see {@link #podsWithAccess}
     */
    private record Verification(
            String credentials, Optional<String> cluster, Optional<Set<String>> nodes, Set<String> pods) {}

    RepositoryWorkflow(
            WorkflowRun<SnapshotRepository, SnapshotRepositoryStatus> run,
            RepositoryReferences references,
            TargetClusters clusters,
            Memory memory) {
        this.run = run;
        this.references = references;
        this.cluster = clusters.at(() -> references.cluster(run.resource()), run::check);
        this.memory = memory;
        this.wanted = Registration.of(run.resource());
        this.recovery = references.recovery(run.resource());
        this.access = RepositoryAccess.of(run.resource().getSpec(), recovery);
    }

    @Override
    public void run() {
        references.cluster(run.resource()).requireSeen();
        try {
            new RepositoryPrerequisites(run.resource(), references, access).check();
            if (!recovery.equals(references.recovery(run.resource()))) {
                run.repeatAfter(POLL); // The checks were made for another state.
                return;
            }
            if (access == RepositoryAccess.RECOVERY_ONLY) {
                if (recovery.declared().isEmpty() && !wanted.isReadOnly()) {
                    reportPredecessor();
                } else {
                    serveRecovery();
                }
                return;
            }
            forgetWriterAfterHandover();
            copyDoubt();
            if (!isVerified()) {
                boolean isNew = register();
                memory.recoveryPoint.holdRetention(run, references);
                if (isNew || !isVerifiedByEarlierProcess()) {
                    verify();
                } else {
                    memory.verification =
                            Optional.of(new Verification(NO_CREDENTIALS, clusterUuid(), Optional.empty(), Set.of()));
                }
            }
            run.write(report().unchanged());
            Optional<Duration> whileRed = memory.redIndices.update(run, references, cluster, memory.catalog);
            Optional<Duration> again = memory.recoveryPoint.update(run, references, cluster, memory.catalog);
            run.repeatAfter(Stream.concat(whileRed.stream(), again.stream())
                    .reduce(verifiedFor().orElse(POLL), BinaryOperator.minBy(Comparator.naturalOrder())));
        } catch (FailedException e) {
            run.write(memory.recoveryPoint.withdraw(
                    report().failed(e.reason(), e.explanation()), run.resource(), references, run.now()));
            run.repeatAfter(retry);
        } catch (WaitingException e) {
            run.write(waiting(e));
            run.repeatAfter(RETRY_WITHOUT_ANSWER);
        }
    }

    /** Tells a new cluster without spec.restoreFrom whether another one has left backups here. */
    private void reportPredecessor() {
        // A cluster whose new claims were bound to its old volumes has its registration already.
        if (registration().filter(wanted::writesThereToo).isEmpty()) {
            registerReadOnly();
        }
        String uuid = clusterUuid().orElseThrow(NotKnownYetException::new);
        run.write(report().restoring(
                        Optional.of(Predecessor.in(catalog(), uuid)
                                .request(RecoveryState.request(uuid))
                                .observedGeneration(run.resource().getMetadata().getGeneration())
                                .build()),
                        false));
        run.repeatAfter(RETRY);
    }

    private void serveRecovery() {
        if (wanted.isOfOthers()) {
            register();
        } else {
            registerReadOnly();
        }
        require(api -> api.verifyRepository(wanted.name()));
        String uuid = clusterUuid().orElseThrow(NotKnownYetException::new);
        Optional<RestoreFrom> awaited = recovery.awaited(run.resource());
        if (awaited.isEmpty()) {
            run.write(report().restoring(Optional.empty(), recovery.isStandby()));
            run.repeatAfter(RepositoryStatusFactory.VERIFICATION_PERIOD);
            return;
        }
        RestoreFrom from = awaited.get();
        SnapshotCatalog catalog = catalog();
        RecoveryChoice choice = RecoveryChoiceFactory.of(
                        catalog,
                        memory.others.read(run.resource(), from, references, cluster),
                        WantedSnapshot.forRecovery(from),
                        cluster.ask(api -> api.identity()),
                        run.resource().getSpec().readOnly(),
                        recovery.isStandby(),
                        run.now())
                .request(RecoveryState.request(uuid, from))
                .failedAttempts(recovery.failedAttempts())
                .observedGeneration(run.resource().getMetadata().getGeneration())
                .build();
        SnapshotRepositoryStatus status = report().restoring(Optional.of(choice), recovery.isStandby());
        run.write(
                recovery.isStandby()
                        ? new StandbyBackups(run.resource(), references, from, uuid).withAge(status, catalog, run.now())
                        : status);
        run.repeatAfter(
                choice.snapshot() == null || recovery.isStandby()
                        ? RETRY
                        : RepositoryStatusFactory.VERIFICATION_PERIOD);
    }

    /**
     * Registers the repository read-only, unless it already is: Elasticsearch refuses to replace a registration while a
     * restore uses it.
     */
    private void registerReadOnly() {
        SnapshotRepositoryStatus status = report().inProgress(
                        RepositoryReason.CheckingLocation,
                        "checking which cluster has written to this storage location");
        if (registration()
                .filter(found -> wanted.readOnly().isShownAs(found, false))
                .isEmpty()) {
            send(wanted.readOnly(), status);
        } else {
            run.write(status.withOwnRegistrations(
                    OwnRegistrations.of(run.resource()).with(wanted.readOnly()).digests()));
        }
    }

    /**
     * Registers the repository read-only when a handover was given up, so that it is checked who has written there since. Only such
     * a registration sees the snapshots of the other site, and Elasticsearch refuses it while the handover blocks.
     */
    private void forgetWriterAfterHandover() {
        boolean wasHandedOver = Conditions.find(run.resource(), RepositoryStatusFactory.READY)
                .filter(ConnectionReason.ClusterHandedOver::isOf)
                .isPresent();
        if (wasHandedOver
                && !wanted.isOfOthers()
                && registration()
                        .filter(found -> wanted.isShownAs(found, false))
                        .isPresent()) {
            send(wanted.readOnly(), run.resource().getStatus());
        }
    }

    private void copyDoubt() {
        Optional<Doubt> doubt = Doubt.in(run.resource());
        try {
            if (!doubt.equals(memory.marked)) {
                doubt.ifPresent(new DoubtMarks(cluster)::write);
                memory.marked = doubt;
            }
        } catch (WaitingException e) {
            // The next check tries again. A missing copy must not stop snapshots and restores.
        }
    }

    /** Whether the last verification is still valid for the same settings, credentials, cluster and nodes. */
    private boolean isVerified() {
        return verifiedFor().isPresent()
                && memory.verification
                        .filter(last -> last.credentials().equals(credentials())
                                && last.cluster().equals(clusterUuid())
                                && !hasNewPods(last)
                                && last.nodes()
                                        .filter(n -> !n.containsAll(members()))
                                        .isEmpty())
                        .isPresent();
    }

    /**
     * Whether pods have started that the last verification did not include. They count only after a rolling change has
     * ended, because a verification would fail for the node that stops.
     */
    private boolean hasNewPods(Verification last) {
        return !last.pods().containsAll(podsWithAccess())
                && references.changing(run.resource()).isEmpty();
    }

    /** The UIDs of the ready pods, if a new pod can change the result: it can have other files in a directory, or other keys. */
    private Set<String> podsWithAccess() {
        return wanted.isDirectory() || !credentials().equals(NO_CREDENTIALS)
                ? references.readyPods(run.resource())
                : Set.of();
    }

    /**
     * Whether a verification from before the operator's start is still valid. That holds only if it depends on no
     * credentials and no pods: the status does not record these, and they may have changed since.
     */
    private boolean isVerifiedByEarlierProcess() {
        return memory.verification.isEmpty()
                && verifiedFor().isPresent()
                && credentials().equals(NO_CREDENTIALS)
                && podsWithAccess().isEmpty();
    }

    private Optional<Duration> verifiedFor() {
        return report().verifiedFor(RepositoryStatusFactory.VERIFICATION_PERIOD);
    }

    /** Registers the repository if the cluster has no registration that it can use. Returns whether it was necessary. */
    private boolean register() {
        run.write(report().inProgress(
                        RepositoryReason.ReadingRegistration,
                        "reading the registration of the repository from the cluster"));
        Optional<RepositoryInfo> found = registration();
        if (isUsable(found)) {
            if (wanted.isOfOthers() && found.isPresent()) {
                new RepositoryPrerequisites(run.resource(), references, access).checkExisting(found.get());
            }
            return false;
        }
        if (found.filter(wanted::writesThereToo).isEmpty()) {
            checkOtherWriters();
        }
        if (keepsOmittedSettings() && found.filter(wanted::lacksSettingOf).isPresent()) {
            require(api -> new RegistrationRequests(OwnRegistrations.of(run.resource()))
                    .remove(api, wanted.name(), "it is registered again with fewer settings"));
        }
        send(wanted, report().inProgress(RepositoryReason.Registering, "registering the repository"));
        Optional<RepositoryInfo> registered = registration();
        if (!isUsable(registered)) {
            throw new FailedException(RepositoryReason.NotRegistered, wanted.difference(registered));
        }
        return true;
    }

    /**
     * Whether the server may keep settings that a new registration omits. OpenSearch 3 can merge new settings into the
     * registered ones, so that a removed path or limit stays in effect.
     */
    private boolean keepsOmittedSettings() {
        External external = run.resource().getSpec().external();
        return external != null && external.flavor() == External.Flavor.OpenSearch;
    }

    /**
     * Before a cluster writes to a storage location for the first time, the operator checks who has written there last. For
     * this, the repository is registered read-only, so that nothing can be damaged.
     */
    private void checkOtherWriters() {
        Optional<String> uuid = clusterUuid();
        if (uuid.isEmpty() || wanted.isReadOnly()) {
            return;
        }
        registerReadOnly();
        SnapshotCatalog catalog = catalog();
        refuseCopy(catalog, Optional.empty());
        Optional<Succession> succession = Succession.ofOtherWriter(catalog, uuid.get())
                .map(last -> new Succession(
                        run.resource(),
                        uuid.get(),
                        recovery.isRestored() ? references.home(run.resource()) : Optional.empty(),
                        new Marks(cluster).restores()));
        Optional<EarlierSnapshots> earlier = succession.flatMap(rule -> rule.decide(catalog));
        run.write(run.resource().getStatus().toBuilder()
                .earlier(earlier.orElse(null))
                .build());
        if (earlier.isPresent() && !earlier.get().succeeded()) {
            retry = RepositoryStatusFactory.VERIFICATION_PERIOD;
            throw new FailedException(
                    RepositoryReason.SecondWriter,
                    succession
                            .orElseThrow()
                            .refusal(catalog, earlier.get())
                            .withCause(new Marks(cluster)
                                    .unreadableRestore()
                                    .map(why -> why + ". Also, ")
                                    .orElse("")::concat));
        }
        List<String> unknown = earlier.isEmpty() ? Succession.ofUnknownWriter(catalog) : List.of();
        if (!unknown.isEmpty()) {
            throw new FailedException(RepositoryReason.NotVerified, Succession.unknownWriter(unknown));
        }
    }

    /**
     * Stops a copy of the cluster that has written here. Its volumes have the writable registration of the original,
     * which is replaced, so that ILM and SLM delete nothing either.
     *
     * @param writable the registration, if the cluster has a writable one
     */
    private void refuseCopy(SnapshotCatalog catalog, Optional<RepositoryInfo> writable) {
        Optional<Message> refusal = clusterUuid()
                .filter(uuid -> access == RepositoryAccess.WRITER)
                .flatMap(uuid -> new CopyRule(
                                run.resource(),
                                uuid,
                                references.home(run.resource()),
                                references.snapshots(run.resource()))
                        .refusal(catalog));
        if (refusal.isEmpty()) {
            return;
        }
        if (writable.filter(found -> wanted.isShownAs(found, false)).isPresent()) {
            send(
                    wanted.readOnly(),
                    report().failed(RepositoryReason.SecondWriter, refusal.get()),
                    Registration.of(wanted.name(), writable.get()));
        }
        retry = RepositoryStatusFactory.VERIFICATION_PERIOD;
        throw new FailedException(RepositoryReason.SecondWriter, refusal.get());
    }

    private SnapshotCatalog catalog() {
        return memory.catalog.read(cluster, wanted.name(), require(api -> api.listSnapshots(wanted.name())));
    }

    /**
     * Sends a registration. The status contains it before, so that it is known later who has made it.
     *
     * @param replaced those that it may replace, although this resource has not made them
     */
    private void send(Registration registration, SnapshotRepositoryStatus status, Registration... replaced) {
        OwnRegistrations own =
                OwnRegistrations.of(run.resource()).with(replaced).with(registration);
        run.write(status.withOwnRegistrations(own.digests()));
        memory.sent = registration.digest();
        memory.isAccepted = false;
        require(api -> new RegistrationRequests(own).register(api, registration));
        memory.isAccepted = true;
    }

    private void verify() {
        run.write(report().inProgress(RepositoryReason.Verifying, "all nodes are verifying the repository"));
        Instant start = run.now();
        String credentials = credentials();
        Optional<String> uuid = clusterUuid();
        Set<String> pods = podsWithAccess();
        Set<String> nodes = require(api -> api.verifyRepository(wanted.name())).stream()
                .map(VerifiedNode::name)
                .collect(Collectors.toSet());
        // The result is valid only for the registration that the cluster has after the verification.
        Optional<RepositoryInfo> registered = registration();
        if (!isUsable(registered)) {
            throw new WaitingException(RepositoryReason.NotRegistered, wanted.difference(registered));
        }
        Registration found = Registration.of(wanted.name(), registered.get());
        Optional<String> notDurable = whyNotDurable(found, nodes);
        DoubtCheck doubts =
                new DoubtCheck(run, cluster, wanted.storage(registered.get().uuid()));
        Optional<String> read = read(found, notDurable, doubts);
        // A cluster cannot change its place while this process checks it, so the first verification is enough.
        boolean isFirst = memory.verification.flatMap(Verification::nodes).isEmpty();
        if (isFirst && read.isPresent() && !found.isReadOnly() && uuid.isPresent()) {
            refuseCopy(catalog(), registered);
        }
        Optional<Doubt> doubt = doubts.afterCheck(read);
        // After the last request, because a node can join meanwhile.
        Set<String> missing = new TreeSet<>(members());
        missing.removeAll(nodes);
        if (nodes.isEmpty() || !missing.isEmpty()) {
            throw new WaitingException(
                    RepositoryReason.NotVerifiedByAllNodes,
                    missing.isEmpty()
                            ? "no node has verified the repository yet"
                            : "these nodes have not verified the repository yet: " + String.join(", ", missing));
        }
        memory.verification = Optional.of(new Verification(credentials, uuid, Optional.of(nodes), pods));
        run.write(
                report()
                        .verified(start, nodes.size(), registered.get(), own(registered.get()), read, notDurable, doubt)
                        .toBuilder()
                        .failedRead(doubts.failedReadAfterCheck(read).orElse(null))
                        .build());
    }

    /**
     * Reads a snapshot as a check, and returns its name; empty if there is none. If the storage does not last, a
     * failure names that first, because it is the probable cause.
     */
    private Optional<String> read(Registration found, Optional<String> notDurable, DoubtCheck doubts) {
        Optional<String> known = report().readSnapshot();
        try {
            return new ReadCheck(cluster, found, memory.catalog, doubts::unreadable).read(known);
        } catch (FailedException e) {
            throw notDurable.isEmpty()
                    ? e
                    : new FailedException(e.reason(), notDurable.get() + ". Now " + e.getMessage());
        }
    }

    /**
     * Why the directory of the repository would not outlast its node. A read-only one is not checked, because it can be
     * a copy, for example one that an init container makes.
     */
    private Optional<String> whyNotDurable(Registration found, Set<String> nodes) {
        if (!found.isDirectory() || found.isReadOnly()) {
            return Optional.empty();
        }
        List<Pod> pods = references.readPods(run.resource()).stream()
                .filter(pod -> nodes.contains(pod.getMetadata().getName()))
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
        if (pods.isEmpty()) {
            return Optional.empty();
        }
        String location = found.settings().get("location");
        // Only the nodes know path.repo for sure: it can come from variables, and can be relative itself.
        Map<String, List<String>> paths = cluster.ask(DataApi::repositoryPaths);
        for (Pod pod : pods) {
            String node = pod.getMetadata().getName();
            Path directory = DurabilityRule.resolve(location, paths.getOrDefault(node, List.of()))
                    .orElseThrow(() -> new WaitingException(
                            RepositoryReason.NotVerifiedByAllNodes,
                            "node " + node + " has not reported its path.repo"));
            Optional<String> problem = new DurabilityRule(pod).problem(directory);
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }

    /**
     * The registrations of this resource, with the form in which the server shows the one that it has accepted. That
     * can be another form than was sent, and also belongs to this resource.
     */
    private OwnRegistrations own(RepositoryInfo shown) {
        OwnRegistrations own = OwnRegistrations.of(run.resource());
        return memory.isAccepted && memory.sent.equals(wanted.digest()) && wanted.isShownAs(shown, true)
                ? own.with(Registration.of(wanted.name(), shown))
                : own;
    }

    private Optional<RepositoryInfo> registration() {
        return cluster.ask(api -> api.repository(wanted.name()));
    }

    /**
     * Whether the registration in the cluster can be used as it is. Throws a FailedException if it belongs to another
     * client and has another purpose, or if it is missing and only another client may make it.
     */
    private boolean isUsable(Optional<RepositoryInfo> found) {
        String sent = memory.sent.isEmpty() ? run.resource().getStatus().registered() : memory.sent;
        OwnRegistrations own = OwnRegistrations.of(run.resource());
        return switch (Usability.of(wanted, found, own, wanted.digest().equals(sent))) {
            case Usable -> true;
            case MayBeRegistered -> {
                if (wanted.isOfOthers()) {
                    throw new FailedException(RepositoryReason.RegistrationMissing, wanted.missing());
                }
                yield false;
            }
            case Taken -> throw new FailedException(RepositoryReason.NameTaken, wanted.taken(found.orElseThrow()));
        };
    }

    private <T> T require(Function<DataApi, Reply<Outcome<T>>> request) {
        return switch (cluster.ask(request)) {
            case Outcome.Accepted<T>(var value) -> value;
            case Outcome.Refused<T>(var why) -> throw refused(Diagnosis.of(why));
        };
    }

    /**
     * The exception for a refused request: a failure, or a wait if the nodes still have to restart. They load
     * credentials when they start, and until then the storage service sees the earlier ones, or none.
     */
    private RuntimeException refused(Diagnosis diagnosis) {
        if (diagnosis.reason() == RepositoryReason.MissingPlugin) {
            return new FailedException(
                    diagnosis.reason(),
                    diagnosis.message()
                            + references
                                    .changing(run.resource())
                                    .map(nodes -> ". If you have just added it, see ElasticCluster "
                                            + RepositoryStatusFactory.cluster(run.resource()) + ": " + nodes)
                                    .orElse(""));
        }
        Optional<String> changing = references.changing(run.resource());
        if (changing.isEmpty() || !diagnosis.mayComeFromOldCredentials()) {
            return new FailedException(diagnosis.reason(), diagnosis.message());
        }
        String restart =
                "nodes load the credentials of a repository when they restart, and some have not restarted yet."
                        + " See ElasticCluster " + RepositoryStatusFactory.cluster(run.resource()) + ": "
                        + changing.get();
        if (diagnosis.reason() == RepositoryReason.UnknownClient
                || (diagnosis.reason() == RepositoryReason.CertificateNotTrusted
                        && StorageAuthorities.secretName(run.resource()).isPresent())) {
            return new WaitingException(RepositoryReason.ClusterChanging, restart);
        }
        return new FailedException(
                diagnosis.reason(), diagnosis.message() + ". If you have just corrected them: " + restart);
    }

    private Optional<String> clusterUuid() {
        return references.clusterUuid(run.resource());
    }

    private Set<String> members() {
        return references.members(run.resource());
    }

    private String credentials() {
        return references
                .credentials(run.resource())
                .map(secret -> Digest.shortOf(secret.getData()))
                .orElse(NO_CREDENTIALS);
    }

    @Override
    public SnapshotRepositoryStatus waiting(WaitingException why) {
        return report().unknown(why.reason(), why.explanation());
    }

    private RepositoryStatusFactory report() {
        return new RepositoryStatusFactory(
                run.resource(), wanted, members().size(), memory.verification.isEmpty(), run.now());
    }
}
