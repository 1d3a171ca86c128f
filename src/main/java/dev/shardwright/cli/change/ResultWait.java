package dev.shardwright.cli.change;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.FindingStatus;
import dev.shardwright.cli.kubectl.KubectlFailure;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.AtExit;
import dev.shardwright.cli.terminal.CommandFailure;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads a resource once a second, and prints its progress, until the result is there. It fails if the resource, or what it waits
 * for, needs a person.
 *
 * @param remains whole sentences that say what becomes of the request after such a failure
 * @param harmless the reasons of Stalled that do not hold the result
 */
public record ResultWait(UserKubectl kubectl, ResourceName id, String remains, Set<ConditionReason> harmless) {
    /**
     * How long a wait tolerates a problem that the change may cure, after the last progress. The operator replaces a node
     * that hangs after 45 seconds, and a pod can need as long to stop.
     */
    private static final int SECONDS_FOR_CURE = 120;

    /** A wait for a change of a spec. */
    public ResultWait(UserKubectl kubectl, ResourceName id, Set<ConditionReason> harmless) {
        this(kubectl, id, "The request stays, and takes effect when the cause is corrected.", harmless);
    }

    public ResultWait(UserKubectl kubectl, ResourceName id, String remains) {
        this(kubectl, id, remains, Set.of());
    }

    /**
     * Waits until the resource has the result, and returns it. Ctrl-C ends only the wait, and prints how to follow the operator.
     *
     * @param isDone gets only a status that is about the current spec, and can throw a failure
     * @param earlier the resource before a change that can be the cure of its problem. That problem gets some time to
     *     end
     */
    public StoredResource until(
            Predicate<StoredResource> isDone,
            Function<StoredResource, String> progress,
            Optional<StoredResource> earlier) {
        String known = earlier.filter(before -> before.isTrue("Stalled"))
                .map(before -> before.reason("Stalled"))
                .orElse("");
        AtomicReference<StoredResource> result = new AtomicReference<>();
        AtExit.during(() -> result.set(poll(isDone, progress, known)), () -> kubectl.computer()
                .warn("\nOnly the waiting has ended: the operator continues. " + follow()));
        return result.get();
    }

    private StoredResource poll(
            Predicate<StoredResource> isDone, Function<StoredResource, String> progress, String knownProblem) {
        OperatorWatch watch = new OperatorWatch(kubectl);
        DependencyWatch dependencies = new DependencyWatch(kubectl);
        // A line that comes again is no progress: a node that crashes repeats its steps.
        Set<String> steps = new HashSet<>();
        int uncured = 0;
        while (true) {
            StoredResource now = read();
            if (now.isCurrent()) {
                if (isDone.test(now)) {
                    return now;
                }
                String step = kubectl.inContext(now, progress.apply(now));
                if (steps.add(step)) {
                    uncured = 0;
                }
                if (isHeld(now) && (!now.reason("Stalled").equals(knownProblem) || ++uncured > SECONDS_FOR_CURE)) {
                    throw failure(NeededAction.ofStalled(kubectl, now));
                }
                watch.show(step, kubectl.computer()::print);
                Optional<NeededAction> action = dependencies.neededAction(now);
                if (action.isPresent()) {
                    throw failure(action.get());
                }
            }
            Optional<String> absence = watch.absence(now);
            if (absence.isPresent()) {
                throw new CommandFailure(absence.get() + ".\n" + remains + "\nCheck that the operator runs: "
                        + kubectl.advised("version"));
            }
            kubectl.computer().sleep().accept(OperatorWatch.POLL);
        }
    }

    /** Stalled has only the reason of the first finding, so a harmless one must not hide the others. */
    private boolean isHeld(StoredResource now) {
        if (!now.isTrue("Stalled")) {
            return false;
        }
        if (harmless.stream().noneMatch(reason -> reason.name().equals(now.reason("Stalled")))) {
            return true;
        }
        List<String> found = now.clusterStatus().findings().stream()
                .map(FindingStatus::reason)
                .toList();
        return Stream.of(ConditionReason.values())
                .filter(reason -> found.contains(reason.name()) && !harmless.contains(reason))
                .anyMatch(reason -> reason.status().equals("True"));
    }

    private CommandFailure failure(NeededAction action) {
        return new CommandFailure(action.cause() + "\n" + remains + "\n" + action.wayOut());
    }

    private StoredResource read() {
        try {
            return kubectl.read(id);
        } catch (KubectlFailure e) {
            throw new CommandFailure(e.getMessage() + "\nThe result is not known. " + follow(), e);
        }
    }

    private String follow() {
        return "To follow it: " + kubectl.advised("status", id.toString(), "--watch");
    }
}
