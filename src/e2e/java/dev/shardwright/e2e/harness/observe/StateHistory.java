package dev.shardwright.e2e.harness.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.e2e.harness.observe.ObservedState.ClusterState;
import dev.shardwright.e2e.harness.observe.ObservedState.NodeState;
import dev.shardwright.e2e.harness.observe.ObservedState.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Assertions on the states that a {@link StatePoller} observed. */
public final class StateHistory {
    private static final String MASTER = "master";

    private final List<ObservedState> states;

    StateHistory(List<ObservedState> states) {
        assertThat(states).as("observed states").isNotEmpty();
        this.states = List.copyOf(states);
    }

    /** Asserts that no index was ever red. */
    public StateHistory neverRed() {
        assertThat(elastic().filter(e -> !e.red().isEmpty()).toList())
                .as("states in which the cluster was red")
                .isEmpty();
        return this;
    }

    /** Asserts that the status and Elasticsearch together reported exactly one cluster UUID. */
    public StateHistory oneUuid() {
        Set<String> seen = elastic().map(ClusterState::uuid).collect(Collectors.toSet());
        states.forEach(m -> m.uuid().ifPresent(seen::add));
        assertThat(seen).as("UUIDs seen").hasSize(1);
        return this;
    }

    /** Asserts that every answer of Elasticsearch listed a master-eligible node. */
    public StateHistory neverWithoutMasters() {
        assertThat(elastic()
                        .filter(e -> e.nodes().values().stream()
                                .noneMatch(n -> n.roles().contains(MASTER)))
                        .toList())
                .as("states without a master-eligible node")
                .isEmpty();
        return this;
    }

    /** Asserts that no dedicated master ran a newer version than any other node. Checks pods and cluster members. */
    public StateHistory noMasterNewerThanData(String masterPool) {
        for (ObservedState state : states) {
            noneNewer(
                    state,
                    state.pods().values().stream()
                            .filter(p -> p.pool().equals(masterPool))
                            .map(PodState::version),
                    state.pods().values().stream()
                            .filter(p -> !p.pool().equals(masterPool))
                            .map(PodState::version));
            state.elastic()
                    .map(e -> e.nodes().values())
                    .ifPresent(nodes -> noneNewer(
                            state,
                            nodes.stream()
                                    .filter(n -> n.roles().contains(MASTER))
                                    .map(NodeState::version),
                            nodes.stream()
                                    .filter(n -> !n.roles().contains(MASTER))
                                    .map(NodeState::version)));
        }
        return this;
    }

    private static void noneNewer(ObservedState state, Stream<String> masters, Stream<String> others) {
        Comparator<ElasticVersion> order = Comparator.naturalOrder();
        Optional<ElasticVersion> newest =
                masters.flatMap(v -> ElasticVersion.parse(v).stream()).max(order);
        Optional<ElasticVersion> oldest =
                others.flatMap(v -> ElasticVersion.parse(v).stream()).min(order);
        if (newest.isPresent() && oldest.isPresent()) {
            assertThat(newest.get())
                    .as("newest master compared with the oldest other node at " + state.at())
                    .isLessThanOrEqualTo(oldest.get());
        }
    }

    /** Asserts that none of these pods was restarted or replaced. */
    public StateHistory neverRestarted(Predicate<String> names) {
        Map<String, Set<String>> incarnations = incarnations(names);
        assertThat(incarnations).as("observed pods").isNotEmpty();
        assertThat(incarnations)
                .allSatisfy((pod, seen) -> assertThat(seen).as(pod).hasSize(1));
        return this;
    }

    /** The total number of restarts and replacements of these pods. */
    public int restarts(Predicate<String> names) {
        return incarnations(names).values().stream().mapToInt(s -> s.size() - 1).sum();
    }

    private Map<String, Set<String>> incarnations(Predicate<String> names) {
        Map<String, Set<String>> incarnations = new TreeMap<>();
        states.forEach(m -> m.pods().forEach((name, pod) -> {
            if (names.test(name)) {
                incarnations.computeIfAbsent(name, n -> new HashSet<>()).add(pod.incarnation());
            }
        }));
        return incarnations;
    }

    /** Asserts that at most {@code limit} of these pods were {@link Outages down} at the same time. */
    public StateHistory neverDown(int limit, Set<String> pods) {
        Outages outages = new Outages(states, pods);
        for (int i = 0; i < states.size(); i++) {
            assertThat(outages.at(i))
                    .as("pods down in the last of %s", states.subList(Math.max(0, i - 3), i + 1))
                    .hasSizeLessThanOrEqualTo(limit);
        }
        return this;
    }

    /** Asserts that all of these nodes were cluster members at the same time, at least once. */
    public StateHistory sawTogether(String... nodes) {
        assertThat(elastic().map(e -> e.nodes().keySet()))
                .as("members in each state")
                .anySatisfy(members -> assertThat(members).contains(nodes));
        return this;
    }

    /** Asserts that every answer of Elasticsearch listed at least this number of nodes. */
    public StateHistory neverFewerMembers(int nodes) {
        assertThat(elastic().map(e -> e.nodes().keySet()))
                .as("members in each state")
                .allSatisfy(members -> assertThat(members).hasSizeGreaterThanOrEqualTo(nodes));
        return this;
    }

    /** The longest time without an answer that named a master. */
    public Duration longestWithoutMaster() {
        Duration longest = Duration.ZERO;
        Instant last = null;
        for (ObservedState state : states) {
            boolean master = state.elastic().filter(e -> !e.master().isEmpty()).isPresent();
            if (last != null) {
                Duration since = Duration.between(last, state.at());
                longest = since.compareTo(longest) > 0 ? since : longest;
            }
            last = master ? state.at() : last;
        }
        return longest;
    }

    /** Whether Elasticsearch ever had that setting. */
    public boolean saw(String setting) {
        return elastic().anyMatch(e -> e.settings().containsKey(setting));
    }

    private Stream<ClusterState> elastic() {
        return states.stream().flatMap(m -> m.elastic().stream());
    }
}
