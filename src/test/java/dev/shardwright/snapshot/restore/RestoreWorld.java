package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.VerificationResult;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.fakes.SimulatedResource;
import dev.shardwright.server.KindWorkflows;
import dev.shardwright.snapshot.restore.controller.Purpose;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import dev.shardwright.snapshot.verification.DocumentCount;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.IndexOrigin;
import dev.shardwright.snapshot.verification.PackedJson;
import dev.shardwright.snapshot.verification.Sample;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A Restore, its cluster, and what it refers to, in virtual time. One shard is copied after another. */
@SuppressWarnings("this-escape") // The fake only stores the reference, and reads it when a workflow runs.
public class RestoreWorld extends SimulatedResource<Restore, RestoreStatus> {
    private static final ClusterEndpoint OTHER = new ClusterEndpoint("ns/other", RestoreResources.ENDPOINT.target());

    public final CheckedCluster cluster;
    /** The cluster of spec.compareWith. */
    final FakeElasticsearch other = new FakeElasticsearch(clock);

    public final FakeWorkflowKubernetes kubernetes = new FakeWorkflowKubernetes(operator);
    final List<String> leftBehind = new ArrayList<>();
    public Optional<Snapshot> snapshot = Optional.of(RestoreResources.snapshot("True"));
    Optional<SnapshotRepository> repository = Optional.of(RestoreResources.repository("True"));
    public Optional<Counts> counts = Optional.empty();

    public RestoreWorld(CheckedCluster cluster, String... spec) {
        this(cluster, 1, spec);
        stopAfter(3600);
    }

    public RestoreWorld(CheckedCluster cluster, long seed, String... spec) {
        super(new SimulatedOperator(cluster.clock, seed), RestoreResources.restore(spec));
        this.cluster = cluster;
        cluster.mayChange = () -> status().startedAt() != null;
        kubernetes.secondLink = new LinkState.Usable(OTHER);
        kubernetes.show(Snapshot.class, () -> snapshot.stream());
        kubernetes.show(SnapshotRepository.class, () -> repository.stream());
        kubernetes.show(ConfigMap.class, this::countsFile);
        copyShards();
    }

    private void copyShards() {
        clock.after(shardStepMillis(), () -> {
            cluster.copyShards();
            copyShards();
        });
    }

    /** The time until the next shard changes its state, in milliseconds. */
    int shardStepMillis() {
        return 1_000;
    }

    /** Adds two indices to the snapshot: a with 3 documents, and b with 5. */
    public final void storeTwoIndices() {
        Map<String, IndexCount> expected = new TreeMap<>();
        Map.of("a", 3, "b", 5).forEach((name, documents) -> {
            FakeIndex index = new FakeIndex(name, name + "0", 2, Map.of("index.number_of_replicas", "1"));
            for (int i = 0; i < documents; i++) {
                index.write("d" + i, "" + i);
            }
            cluster.stored.put(name, index);
            expected.put(
                    name,
                    IndexCount.exactly(new DocumentCount(index.uuid, documents, documents))
                            .withSamples(index.documents.values().stream()
                                    .map(Sample::of)
                                    .toList()));
        });
        counts = Optional.of(new Counts(CheckedCluster.SNAPSHOT, List.of("a", "b"), expected));
    }

    /** Runs the workflow; false when it was stopped before its end. */
    public final boolean restore() {
        boolean hasFinished = restoreUnchecked();
        if (hasFinished && !cluster.created.isEmpty()) {
            checkEveryNewIndexIsReported();
        }
        return hasFinished;
    }

    /** The same for a Restore that may send several requests to restore. */
    final boolean restoreUnchecked() {
        return run(this::workflow);
    }

    /** The indices that are new in the cluster are exactly those that were verified or listed with a reason. */
    private void checkEveryNewIndexIsReported() {
        if (!Set.of("Verified", "PartlyVerified", "StateRestored")
                .contains(succeeded().getReason())) {
            return;
        }
        VerificationResult result = status().verification();
        List<Mismatch> listed = result.mismatchesConfigMap() == null
                ? result.notCompared()
                : List.of(new PackedJson("mismatches.json")
                        .read(
                                (ConfigMap) kubernetes.stored(ConfigMap.class).get(result.mismatchesConfigMap()),
                                Mismatch[].class)
                        .known()
                        .orElseThrow());
        assertThat(listed).allSatisfy(index -> assertThat(index.message()).isNotBlank());
        Set<String> reported = new TreeSet<>(cluster.matchesSnapshot.keySet());
        listed.forEach(index -> reported.remove(index.index()));
        assertThat(result.indices()).as("seed %d", operator.seed()).isBetween(reported.size(), cluster.created.size());
        listed.forEach(index -> reported.add(index.index()));
        assertThat(reported).as("verified or listed, seed %d", operator.seed()).isEqualTo(cluster.created);
        assertThat(succeeded().getReason().equals("Verified")).isEqualTo(listed.isEmpty());
    }

    /** Adds an index to the snapshot, and not to the counts. */
    public final FakeIndex store(String name, int documents) {
        FakeIndex index = new FakeIndex(name, name + "0", 1, Map.of("index.number_of_replicas", "1"));
        for (int i = 0; i < documents; i++) {
            index.write("d" + i, "" + i);
        }
        cluster.stored.put(name, index);
        return index;
    }

    /** Counts what the snapshot has until now, as a Snapshot does. */
    public final void countStored() {
        Map<String, IndexCount> expected = new TreeMap<>();
        for (IndexDetails details : storedIndices()) {
            FakeIndex index = cluster.stored.get(details.name());
            expected.put(
                    index.name,
                    IndexCount.exactly(new DocumentCount(index.uuid, index.documents.size(), index.operations))
                            .withSamples(index.documents.values().stream()
                                    .map(Sample::of)
                                    .toList())
                            .from(IndexOrigin.of(details, Set.of())));
        }
        Set<String> names = new TreeSet<>(expected.keySet());
        Map<String, List<String>> members = new TreeMap<>();
        stored().streams.stream().filter(stream -> !stream.system()).forEach(stream -> {
            members.put(stream.name(), stream.all());
            stream.all().forEach(names::remove);
            names.add(stream.name());
        });
        counts = CountsFile.read(CountsFile.of(
                new ObjectMeta(),
                new Counts(CheckedCluster.SNAPSHOT, List.copyOf(names), expected, "2026-05-01T10:59:00Z")
                        .withStreams(members)));
    }

    private List<IndexDetails> storedIndices() {
        return cluster.stored.values().stream()
                .filter(index -> !index.system)
                .map(FakeIndex::details)
                .toList();
    }

    public final FakeSnapshot stored() {
        return cluster.snapshots.get(CheckedCluster.SNAPSHOT);
    }

    /** Runs the Restore to its end, and returns the message. */
    public final String endsWith(String reason) {
        assertThat(restore()).as("%s", status().conditions()).isTrue();
        assertThat(succeeded().getReason()).as(succeeded().getMessage()).isEqualTo(reason);
        assertThat(cluster.violations).isEmpty();
        return succeeded().getMessage();
    }

    /** Runs the workflow for a Restore that has finished. */
    public final boolean complete() {
        return run(run -> workflow(run).forItsStatus());
    }

    /** Runs the deletion workflow. */
    public final boolean delete() {
        return run(run -> new RestoreDeletion(workflow(run), (restore, what) -> leftBehind.add(what)));
    }

    private TargetClusters clusters() {
        DataApi connection = operator.clientFor(cluster);
        return new TargetClusters(where -> where.equals(OTHER) ? operator.clientFor(other) : connection);
    }

    public final RestoreStatus status() {
        return Optional.ofNullable(resource.getStatus()).orElseGet(RestoreStatus::none);
    }

    public final Condition succeeded() {
        return status().conditions().getFirst();
    }

    /** Sets the status to this step and record, so that the workflow continues from there. */
    public final void at(RestoreStatus.Step step, RestoreRecord record) {
        resource = RestoreResources.with(
                resource,
                RestoreStatus.none().toBuilder()
                        .step(step)
                        .startedAt(instant().toString())
                        .record(record.text())
                        .build());
    }

    /** What the steps of a workflow share, for a test of one step. */
    final RestoreRun oneRun() {
        List<RestoreRun> runs = new ArrayList<>();
        run(run -> {
            runs.add(workflow(run).at);
            return KindWorkflows.nothing();
        });
        return runs.getFirst();
    }

    private RestoreWorkflow workflow(WorkflowRun<Restore, RestoreStatus> run) {
        return Purpose.workflow(run, new RestoreReferences(kubernetes), clusters());
    }

    /** The ConfigMap of {@link #counts}, which the Snapshot owns. */
    private Stream<ConfigMap> countsFile() {
        if (snapshot.isEmpty() || counts.isEmpty()) {
            return Stream.empty();
        }
        ObjectMeta metadata =
                Ownership.metadata(snapshot.get(), "nightly-counts").build();
        return Stream.of(CountsFile.of(metadata, counts.get()));
    }

    /** Gives the ElasticCluster a limit on recoveries in its spec. */
    public final void configureRate(String rate) {
        kubernetes.add(Serialization.unmarshal("""
                metadata: {name: es, namespace: ns}
                spec: {version: 8.19.0, config: {%s: %s}, nodePools: [{name: all}]}
                """.formatted(RecoveryRate.SETTING, rate), ElasticCluster.class));
    }

    /** Lets the cluster wait for its data, or serve clients. */
    public final void setRecovery(boolean isOpen, boolean lacksNodes) {
        Optional<RestoreFrom> from =
                Optional.of(Serialization.unmarshal("repositoryRef: {name: r}", RestoreFrom.class));
        kubernetes.recovery = new RecoveryState(from, isOpen, false, from, 0, lacksNodes);
    }
}
