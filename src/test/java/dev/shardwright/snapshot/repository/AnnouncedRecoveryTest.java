package dev.shardwright.snapshot.repository;

import static dev.shardwright.snapshot.repository.LostCluster.ALL;
import static dev.shardwright.snapshot.repository.LostCluster.NO_CACHE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.base.elasticsearch.selection.Expressions;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A cluster lives through a random history, and is then lost with all that the operator knew about it. */
class AnnouncedRecoveryTest {
    private static final int STORIES = SuiteShare.ALL ? 300 : 60;

    @Test
    void recoveryDoesWhatTheStatusHasAnnounced() {
        long first = Long.getLong("seed", 1);
        Map<RecoveryPoint.Outcome, Long> outcomes = LongStream.range(first, first + STORIES)
                .mapToObj(seed -> new History(seed).liveAndRecover())
                .collect(Collectors.groupingBy(outcome -> outcome, Collectors.counting()));
        assertThat(outcomes.get(RecoveryPoint.Outcome.Restores)).isGreaterThan(STORIES / 5);
        assertThat(outcomes.get(RecoveryPoint.Outcome.Stops)).isGreaterThan(STORIES / 10);
        assertThat(outcomes).containsKey(RecoveryPoint.Outcome.StartsEmpty);
    }

    private static final class History {
        private final String seed;
        private final Random random;
        private final LostCluster living = new LostCluster();
        private final Map<String, Integer> sizes = new TreeMap<>(Map.of("orders", 100, "cache-1", 20));
        private String ofSchedule = ALL;
        private int hour;

        History(long seed) {
            this.seed = "seed " + seed;
            this.random = new Random(new SplittableRandom(seed).nextLong());
        }

        RecoveryPoint.Outcome liveAndRecover() {
            String fields = any(List.of("", "", "", "schedule: nightly", "before: '" + LostCluster.at(200) + "'"));
            living.writer = FakeElasticsearch.UUID;
            living.restored = random.nextBoolean() ? SnapshotMetadata.NEVER : null;
            living.point(fields);
            for (int steps = random.nextInt(70); steps > 0; steps--) {
                step();
                if (random.nextInt(8) == 0) {
                    living.point(fields);
                }
            }
            sizes.keySet().forEach(name -> living.world.cluster.add(new FakeIndex(name, name, 1, Map.of())));
            living.point(fields);
            // A snapshot that has disappeared during one read is skipped in the next.
            RecoveryPoint announced = living.point(fields);

            if (announced.outcome() == RecoveryPoint.Outcome.Unknown) {
                assertThat(living.world.ready().getMessage()).as(seed).contains("cannot be read");
                assertThat(announced.action()).as(seed).isNotNull();
                return announced.outcome();
            }

            LostCluster next = new LostCluster();
            next.world.kubernetes.clusterUuid = Optional.of("next");
            next.world.cluster.snapshots.putAll(living.world.cluster.snapshots);
            RecoveryChoice choice = next.choice(fields);

            assertThat(choice.snapshot())
                    .as(seed)
                    .isEqualTo(announced.outcome() == RecoveryPoint.Outcome.Restores ? announced.snapshot() : null);
            assertThat(choice.snapshots() == 0)
                    .as(seed)
                    .isEqualTo(announced.outcome() == RecoveryPoint.Outcome.StartsEmpty);
            if (choice.snapshot() != null) {
                assertLossWasAnnounced(announced, living.world.cluster.snapshots.get(choice.snapshot()), fields);
            } else if (choice.snapshots() > 0) {
                assertThat(announced.action()).as(seed).contains("would stop");
            }
            return announced.outcome();
        }

        /** This judges by the history, and not by the rule. */
        private void assertLossWasAnnounced(RecoveryPoint announced, FakeSnapshot taken, String fields) {
            assertThat(Stream.of(announced.missing(), announced.excluded(), announced.newer())
                            .filter(Objects::nonNull)
                            .flatMap(parts -> parts.names().stream()))
                    .as(seed)
                    .filteredOn(name -> !name.equals("global state"))
                    .containsExactlyInAnyOrderElementsOf(sizes.keySet().stream()
                            .filter(name -> !taken.indices.containsKey(name))
                            .toList());
            if (fields.isEmpty()) {
                assertThat(living.world.cluster.snapshots.values())
                        .as(seed)
                        .filteredOn(other -> other.outcome != SnapshotInfo.State.FAILED
                                && !other.indices.isEmpty()
                                && other.start.isAfter(taken.start))
                        .hasSizeLessThan(2)
                        .noneMatch(other -> other.outcome == SnapshotInfo.State.SUCCESS);
            }
        }

        private void step() {
            hour += 1 + random.nextInt(20);
            sizes.replaceAll((name, size) -> size + random.nextInt(10));
            List<FakeSnapshot> all = List.copyOf(living.world.cluster.snapshots.values());
            switch (random.nextInt(24)) {
                case 0, 1, 2 ->
                    sizes.putIfAbsent(any(List.of("orders", "invoices", "logs", "cache-1")), random.nextInt(200));
                case 3 -> sizes.keySet().removeIf(name -> random.nextBoolean());
                case 4 -> ofSchedule = patterns();
                case 5 -> manual().globalState = random.nextBoolean();
                case 6 -> manual().metadata.clear();
                case 7 -> run("hourly", "orders");
                case 8 ->
                    run("nightly", ofSchedule).outcome =
                            any(List.of(SnapshotInfo.State.PARTIAL, SnapshotInfo.State.FAILED));
                case 9 ->
                    all.stream()
                            .filter(one -> random.nextInt(4) == 0)
                            .forEach(one -> living.world.cluster.snapshots.remove(one.name));
                case 10 -> all.stream().filter(one -> random.nextInt(10) == 0).forEach(one -> one.unreadable = true);
                case 11 -> living.world.restartOperator();
                case 12 -> living.writer = "cluster" + hour;
                default -> run("nightly", ofSchedule);
            }
        }

        private FakeSnapshot run(String schedule, String patterns) {
            return living.run(schedule, hour, patterns, selected(patterns));
        }

        private FakeSnapshot manual() {
            String patterns = patterns();
            return living.manual("manual" + hour, hour, patterns, selected(patterns));
        }

        private String patterns() {
            return any(List.of(ALL, ALL, NO_CACHE, NO_CACHE, "orders"));
        }

        private String selected(String patterns) {
            return sizes.entrySet().stream()
                    .filter(index -> new Expressions(List.of(patterns.split(" ", -1))).selects(index.getKey(), false))
                    .map(Object::toString)
                    .collect(Collectors.joining(" "));
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }
    }
}
