package dev.shardwright.snapshot.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.repository.plan.RepositoryStatusFactory;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The bucket that a lost cluster has left, as the repository of a new cluster reads it. */
public final class LostCluster {
    public static final String ALL = "*";
    public static final String NO_CACHE = "* -cache-*";
    static final String EXCLUDES = "shardwright.dev/excludes";

    public final RepositoryWorld world = new RepositoryWorld(Repositories.repo("backups"));
    /** The UUID of the cluster that takes the next snapshots. */
    public String writer = "lost";

    /** Its Kubernetes, namespace and name. */
    String home = "here";

    /** What it records about its last whole restore. With null, it records as little as an earlier release. */
    String restored;

    public static Instant at(int hour) {
        return Instant.parse("2025-01-01T00:00:00Z").plus(Duration.ofHours(hour));
    }

    public FakeSnapshot run(String schedule, int hour, String patterns, String indices) {
        String stamp =
                DateTimeFormatter.ofPattern("-uuuuMMdd-HHmmss", Locale.ROOT).format(at(hour).atOffset(ZoneOffset.UTC));
        return manual(schedule + stamp, hour, patterns, indices);
    }

    /** @param indices names with sizes, such as "orders=120 cache-1=10" */
    public FakeSnapshot manual(String name, int hour, String patterns, String indices) {
        FakeSnapshot snapshot =
                new FakeSnapshot(name + "-0123abcd", new TreeMap<>(), at(hour), at(hour).plusSeconds(60));
        snapshot.globalState = true;
        snapshot.metadata.put(SnapshotMetadata.CLUSTER, writer);
        snapshot.metadata.put(SnapshotMetadata.HOME, home);
        if (restored != null) {
            snapshot.metadata.put(SnapshotMetadata.RESTORED, restored);
            snapshot.metadata.put(
                    SnapshotMetadata.SCHEDULES,
                    SnapshotMetadata.schedules(world.schedules.stream()
                            .map(schedule -> schedule.getMetadata().getName())
                            .toList()));
        }
        snapshot.metadata.put(SnapshotMetadata.SELECTION, SnapshotMetadata.selection(List.of(patterns.split(" "))));
        if (patterns.startsWith("* -")) {
            snapshot.metadata.put(EXCLUDES, "true");
        }
        for (String entry : indices.isEmpty() ? new String[0] : indices.split(" ", -1)) {
            String[] parts = entry.split("=", -1);
            FakeIndex index = new FakeIndex(parts[0], "uuid-" + parts[0], 1, Map.of());
            index.system = parts[0].startsWith(".security");
            snapshot.indices.put(parts[0], index);
            snapshot.sizes.put(parts[0], Long.parseLong(parts[1]));
        }
        world.cluster.snapshots.put(snapshot.name, snapshot);
        return snapshot;
    }

    /** A cluster whose snapshots have all records of today. */
    static LostCluster ofToday() {
        LostCluster cluster = new LostCluster();
        cluster.restored = SnapshotMetadata.NEVER;
        return cluster;
    }

    /** Creates or replaces a SnapshotSchedule. */
    void schedule(String name, String patterns, String repository) {
        schedule(name, patterns, repository, "0 2 * * *");
    }

    void schedule(String name, String patterns, String repository, String cron) {
        deleteSchedule(name);
        world.schedules.add(Serialization.unmarshal(
                """
                metadata: {name: %s, namespace: ns, generation: 1}
                spec:
                  schedule: '%s'
                  template: {spec: {repositoryRef: {name: %s}, indices: ['%s']}}
                """.formatted(name, cron, repository, patterns.replace(" ", "','")), SnapshotSchedule.class));
    }

    void deleteSchedule(String name) {
        world.schedules.removeIf(schedule -> schedule.getMetadata().getName().equals(name));
    }

    /** A snapshot of SLM, or without a policy one of another client. */
    FakeSnapshot foreign(String name, String policy, int hour, String indices) {
        FakeSnapshot snapshot = manual(name, hour, ALL, indices);
        snapshot.metadata.clear();
        if (!policy.isEmpty()) {
            snapshot.metadata.put("policy", policy);
        }
        return snapshot;
    }

    /** Gives the cluster a second repository, whose condition Ready has this status and reason. */
    SnapshotRepository second(String status, String reason) {
        SnapshotRepository second = Serialization.unmarshal("""
                metadata: {name: second, namespace: ns, uid: second, generation: 1, creationTimestamp: '2026-05-02T00:00:00Z'}
                spec: {clusterRef: {name: es}, fs: {location: /second}}
                status: {verifiedAt: x, conditions: [{type: Ready, status: '%s', reason: %s}]}
                """.formatted(status, reason), SnapshotRepository.class);
        world.second.repositories.put(RepositoryWorld.SECOND, new RepositoryInfo("fs", Optional.empty(), Map.of()));
        world.others.clear();
        world.others.add(second);
        return second;
    }

    FakeSnapshot inSecond(FakeSnapshot snapshot) {
        second("True", "Verified");
        world.second.snapshots.put(snapshot.name, world.cluster.snapshots.remove(snapshot.name));
        return snapshot;
    }

    /** Records as many documents as each index has bytes. */
    static FakeSnapshot counted(FakeSnapshot snapshot) {
        Map<String, IndexCount> counts = new TreeMap<>();
        snapshot.sizes.forEach((index, size) ->
                counts.put(index, Serialization.unmarshal("operations: 1\nbefore: " + size, IndexCount.class)));
        CarriedCounts.text(new Counts("", List.of(), counts), Map.of())
                .ifPresent(text -> snapshot.metadata.put(SnapshotMetadata.COUNTS, text));
        return snapshot;
    }

    public static RestoreFrom from(String fields) {
        return Serialization.unmarshal("repositoryRef: {name: backups}\n" + fields, RestoreFrom.class);
    }

    void becomeCopy() {
        world.resource.setSpec(Serialization.unmarshal(
                "--- {clusterRef: {name: es}, fs: {location: /snap}, readOnly: true}", SnapshotRepositorySpec.class));
    }

    void assertTakes(FakeSnapshot snapshot) {
        RecoveryChoice choice = choice("");
        assertThat(choice.snapshot()).as(choice.message()).isEqualTo(snapshot.name);
    }

    /** The recovery stops, names the candidates, and one edit chooses each. */
    void assertAsks(String fields, FakeSnapshot... candidates) {
        RecoveryChoice choice = choice(fields);
        assertThat(choice.snapshot()).isNull();
        Matcher time =
                Pattern.compile("also set spec.restoreFrom.(before: \".*?\")").matcher(choice.message());
        String edit = fields + (time.find() ? "\n" + time.group(1) : "") + "\nsnapshot: ";
        for (FakeSnapshot candidate : candidates) {
            assertThat(choice.message()).contains(candidate.name, "spec.restoreFrom.snapshot");
            assertThat(choice(edit + candidate.name).snapshot()).isEqualTo(candidate.name);
        }
    }

    /** What the running cluster announces after the next check of its repository. */
    RecoveryPoint point(String fields) {
        world.kubernetes.recovery = new RecoveryState(Optional.of(from(fields)), false, false);
        world.reconcileAfter(RepositoryStatusFactory.VERIFICATION_PERIOD);
        return world.resource.getStatus().recoveryPoint();
    }

    public RecoveryChoice choice(String fields) {
        world.kubernetes.recovery = new RecoveryState(Optional.of(from(fields)), true, false);
        world.reconcile();
        return world.resource.getStatus().recovery();
    }
}
