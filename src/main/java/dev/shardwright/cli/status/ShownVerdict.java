package dev.shardwright.cli.status;

import dev.shardwright.api.Verdict;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import java.util.Optional;

/**
 * The verdict of the operator, unless its status cannot be trusted.
 *
 * @param command the next step, for the context of the user; or empty
 * @param last the verdict that cannot be trusted; or empty
 */
public record ShownVerdict(String state, String cause, String command, String last) {
    private static final String UNKNOWN = "Unknown";

    /**
     * Returns the verdict to show for a resource. Its state is Unknown if the status can be outdated.
     *
     * @param downFor for how long no operator has run
     */
    public static ShownVerdict of(StoredResource resource, Optional<String> downFor, UserKubectl kubectl) {
        // The state is a text here, because a newer operator can have one that this program does not know.
        String state = resource.text("/status/verdict/state");
        Optional<Verdict> verdict = Optional.ofNullable(resource.clusterStatus().verdict());
        String cause = verdict.map(Verdict::cause).orElse("");
        UserKubectl inNamespace = kubectl.in(resource.namespace());
        Optional<String> doubt = doubt(resource, downFor);
        if (doubt.isPresent()) {
            String last = state + (state.isEmpty() || cause.isEmpty() ? "" : ": " + cause);
            return new ShownVerdict(UNKNOWN, doubt.get(), inNamespace.advised("version"), last);
        }
        if (!state.isEmpty()) {
            return new ShownVerdict(
                    state,
                    cause,
                    kubectl.inContext(resource, verdict.map(Verdict::command).orElse("")),
                    "");
        }
        // Only a cluster has a verdict.
        if (resource.isTrue("Stalled")) {
            String why = inNamespace.advised("why", resource.id().toString());
            return new ShownVerdict(Verdict.State.NeedsAction.name(), resource.message("Stalled"), why, "");
        }
        return new ShownVerdict(UNKNOWN, "the status has no verdict", inNamespace.advised("version"), "");
    }

    /** Why the status can be outdated. */
    public static Optional<String> doubt(StoredResource resource, Optional<String> downFor) {
        if (!resource.hasStatus()) {
            return Optional.of("the operator has not written a status yet");
        }
        if (downFor.isPresent()) {
            return Optional.of("the operator has not run for " + downFor.get() + ", so the rest can be outdated");
        }
        return resource.isCurrent()
                ? Optional.empty()
                : Optional.of(
                        "the operator has not read the last change of the spec yet. If that takes over a minute, check that it runs");
    }

    int exitCode() {
        return switch (state) {
            case "Healthy", "Working", "Stopped", "Paused" -> 0;
            case "Degraded" -> 2;
            case "NeedsAction" -> 3;
            case "Unavailable" -> 4;
            default -> 5;
        };
    }
}
