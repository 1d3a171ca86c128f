package dev.shardwright.e2e.harness.observe;

import dev.shardwright.e2e.harness.observe.ObservedState.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the pods that are down in each observed state: missing or not ready.
 *
 * <p>A pod also fails its probe while it goes on running: all pods do until a new master is elected, which takes longer
 * than three probes on a busy machine. Nobody stopped such a pod. So it counts only if another pod is deleted although
 * it has been unready for long enough to be noticed.
 */
public record Outages(List<ObservedState> states, Set<String> pods) {
    private static final Duration NOTICED = Duration.ofSeconds(5);

    public Set<String> at(int index) {
        Set<String> down = new TreeSet<>();
        for (String name : pods) {
            List<String> beside = deletionBegins(name, index) ? unreadyBeside(name, index) : List.of();
            if (!beside.isEmpty()) {
                down.add(name);
                down.addAll(beside);
            } else if (!isReady(name, index) && lapseSince(name, index).isEmpty()) {
                down.add(name);
            }
        }
        return down;
    }

    /** The other pods that were unready before and after a deletion. One that is ready again may have allowed it. */
    private List<String> unreadyBeside(String deleted, int index) {
        return pods.stream()
                .filter(other -> !other.equals(deleted) && isNoticedLapse(other, index - 1) && !isReady(other, index))
                .toList();
    }

    private boolean deletionBegins(String name, int index) {
        return index > 0
                && pod(name, index - 1)
                        .filter(before -> !before.leaving())
                        .filter(before -> same(before, name, index)
                                .filter(now -> !now.leaving())
                                .isEmpty())
                        .isPresent();
    }

    private boolean isNoticedLapse(String name, int index) {
        return lapseSince(name, index)
                .filter(since -> since.plus(NOTICED).isBefore(states.get(index).at()))
                .isPresent();
    }

    /** Since when a pod is not ready that was ready before and is ready again later, without a restart. */
    private Optional<Instant> lapseSince(String name, int index) {
        return pod(name, index)
                .filter(pod -> !pod.ready() && nextReady(pod, name, index, 1).isPresent())
                .flatMap(pod -> nextReady(pod, name, index, -1))
                .map(last -> states.get(last + 1).at());
    }

    /** The nearest state in one direction in which the same pod is ready. */
    private Optional<Integer> nextReady(PodState pod, String name, int from, int direction) {
        for (int i = from; i >= 0 && i < states.size() && same(pod, name, i).isPresent(); i += direction) {
            if (isReady(name, i)) {
                return Optional.of(i);
            }
        }
        return Optional.empty();
    }

    private boolean isReady(String name, int index) {
        return pod(name, index).filter(PodState::ready).isPresent();
    }

    private Optional<PodState> same(PodState pod, String name, int index) {
        return pod(name, index).filter(other -> other.incarnation().equals(pod.incarnation()));
    }

    private Optional<PodState> pod(String name, int index) {
        return Optional.ofNullable(states.get(index).pods().get(name));
    }
}
