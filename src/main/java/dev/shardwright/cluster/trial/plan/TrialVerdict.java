package dev.shardwright.cluster.trial.plan;

import dev.shardwright.api.TrialStatus.State;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.ExitCause;
import dev.shardwright.cluster.observation.LogTail;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.PodWait;
import dev.shardwright.cluster.observation.WaitingCause;
import dev.shardwright.cluster.observation.watches.ObjectEvents;
import dev.shardwright.cluster.trial.resources.TrialPod;
import dev.shardwright.cluster.trial.resources.TrialRecord.Failure;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a trial pod shows about its template. It is Skipped only if the obstacle is one that a node would not have, or
 * that has nothing to do with the template. Every other pod in which Elasticsearch does not start has failed.
 *
 * @param content what the pod waits for, or the cause and what to do
 * @param staysUseful whether a failed pod may still start, or the message refers to its log
 * @param unexplained a failure that may come from the differences between a trial pod and a node
 */
public record TrialVerdict(State state, Message content, boolean staysUseful, Optional<Failure> unexplained) {
    private static final Duration SCHEDULING = Duration.ofMinutes(1);

    /** A registry can be busy for a moment. */
    private static final Duration PULLING = Duration.ofMinutes(1);

    /** A tool that applies several files can create a Secret or a ConfigMap after it has changed the cluster. */
    private static final Duration MISSING_OBJECT = Duration.ofSeconds(10);

    private static final Pattern MISSING =
            Pattern.compile("(secret|configmap) \"[^\"]*\" not found|couldn't find key|references non-existent");

    /** The scheduler names the first obstacle of each host. */
    private static final Pattern NO_HOST_FITS = Pattern.compile(
            "available: (\\d+ node\\(s\\) (didn't match Pod's node affinity/selector|had untolerated taint(\\(s\\)| \\{[^}]*}))(, )?)+([.]|$)");

    private static final Pattern DISPLACED =
            Pattern.compile("^(Terminated|NodeShutdown|Preempting):|^Evicted: .*The node (was low|had condition)");

    /** Times, addresses, durations and IDs. Other numbers, such as an HTTP status, tell two errors apart. */
    private static final Pattern OF_ONE_RUN =
            Pattern.compile("\\d+[-:./,T]\\d[-:./,T\\d]*|\\d{4,}|\\d+(?= ?(m?s|(milli)?seconds)\\b)");

    private static final Pattern PATH = Pattern.compile("[\\w.-]*/[\\w./-]*\\w");
    private static final Pattern LIMIT_OF_HOST =
            Pattern.compile("vm.max_map_count|max file descriptors|max number of threads");

    private static final int MOST_PATHS = 5;
    private static final int LONGEST_ERROR = 500;

    private TrialVerdict(State state, String message, boolean staysUseful) {
        this(state, Message.of(message), staysUseful, Optional.empty());
    }

    /** The whole text. A status needs the content. */
    public String message() {
        return content.text();
    }

    /** The verdict on a pod that is not being deleted. */
    public static TrialVerdict of(Pod pod, Observation seen, Instant now) {
        Duration age = Duration.between(Timestamps.created(pod), now);
        if (hasBooted(pod)) {
            return new TrialVerdict(State.Passed, "Elasticsearch has started in the trial pod", false);
        }
        if (lacksRoomOnItsHost(pod)) {
            return skipped("the host of the trial pod has no room for it: "
                    + pod.getStatus().getMessage());
        }
        for (ContainerStatus container : tried(pod)) {
            Optional<ContainerStateTerminated> end =
                    Optional.ofNullable(container.getState().getTerminated());
            if (end.isPresent() && lackedMemoryOfNode(pod, container.getName(), end.get())) {
                return skipped("container " + container.getName() + " needs more memory than a trial pod has");
            }
            if (end.isPresent() && TrialPod.isWrongVersion(container.getName(), end.get())) {
                return failed(pod, Message.of(end.get().getMessage().strip()));
            }
            Optional<Message> failure = Names.CONTAINER.equals(container.getName()) && end.isPresent()
                    ? Optional.of(new ExitCause(pod, Names.CONTAINER, end.get()).message())
                    : NodeCondition.failure(pod, container);
            if (failure.isPresent()) {
                return judged(pod, failure.get(), age).with(unexplainedFailure(pod, container));
            }
        }
        NodeCondition condition = NodeCondition.of(pod);
        if (condition.state() == NodeCondition.State.Failing && pod.getStatus().getReason() != null) {
            return failed(pod, condition.content().withRemedy(WaitingCause.events(pod)))
                    .with(Optional.of(Failure.withoutExit(
                            "",
                            lasting(pod.getStatus().getReason() + ": "
                                    + pod.getStatus().getMessage()))));
        }
        if (pod.getSpec().getNodeName() == null) {
            return withoutHost(pod, condition.message(), seen, age);
        }
        String waits = PodWait.describe(pod, seen, now).cause();
        if (MISSING.matcher(waits).find()) {
            return judged(pod, Message.of(waits), age);
        }
        if (now.isAfter(placed(pod).plus(TrialPod.LIMIT))) {
            String cause = "Elasticsearch has not started within " + TrialPod.LIMIT.toMinutes() + " minutes";
            return failed(pod, Message.of(cause + (waits.isEmpty() ? "" : ": " + waits), WaitingCause.events(pod)))
                    .with(unexplainedWait(pod));
        }
        return running("Elasticsearch starts in the trial pod " + name(pod) + (waits.isEmpty() ? "" : ": " + waits));
    }

    /** Full hosts only prevent the trial. If no host fits at all, a node would get none either. */
    private static TrialVerdict withoutHost(Pod pod, String ofScheduler, Observation seen, Duration age) {
        String why = ofScheduler.isEmpty() ? "" : ": " + ofScheduler;
        boolean isComing =
                seen.eventsOf(pod).stream().anyMatch(event -> ObjectEvents.HOST_IS_COMING.contains(event.reason()));
        if (age.compareTo(isComing ? TrialPod.LIMIT : SCHEDULING) <= 0) {
            return running(
                    "the trial pod " + name(pod) + " waits for a host" + (isComing ? " that an autoscaler adds" : why));
        }
        Optional<String> lack = Labels.annotation(pod, TrialPod.LACKS_PLACE);
        if (lack.isPresent()) {
            return new TrialVerdict(State.Failed, lack.get(), true);
        }
        Matcher obstacles = NO_HOST_FITS.matcher(ofScheduler);
        if (obstacles.find()) {
            return new TrialVerdict(State.Failed, "no host fits the changed pods" + why, true)
                    .with(Optional.of(Failure.withoutExit("", lasting(obstacles.group()))));
        }
        return skipped("the trial pod was not scheduled within " + (isComing ? "ten minutes" : "a minute") + why);
    }

    /** Whether the kubelet has ended the pod because of its host. That shows nothing. */
    public static boolean wasDisplaced(Pod pod) {
        return pod.getStatus() != null
                && DISPLACED
                        .matcher(pod.getStatus().getReason() + ": "
                                + pod.getStatus().getMessage())
                        .find();
    }

    /**
     * A missing image or object, a failed step of the operator or a limit of the host would also stop a node, even if the
     * running template has the same fault.
     */
    private static Optional<Failure> unexplainedFailure(Pod pod, ContainerStatus container) {
        String name = container.getName();
        ContainerStateTerminated end = container.getState().getTerminated();
        if (end == null && container.getLastState() != null) {
            end = container.getLastState().getTerminated();
        }
        if (end == null || TrialPod.isOfOperator(name)) {
            return Optional.empty();
        }
        String error = ExitCause.OUT_OF_MEMORY.equals(end.getReason())
                ? end.getReason()
                : LogTail.error(Objects.toString(end.getMessage(), "")).orElse("");
        boolean ofConfiguration = Names.CONTAINER.equals(name) && new ExitCause(pod, name, end).isOfConfiguration();
        if (ofConfiguration
                && LIMIT_OF_HOST.matcher(Objects.toString(end.getMessage(), "")).find()) {
            return Optional.empty();
        }
        List<String> paths = PATH.matcher(error)
                .results()
                .map(MatchResult::group)
                .distinct()
                .limit(MOST_PATHS)
                .toList();
        return Optional.of(new Failure(name, end.getExitCode(), lasting(error), paths, ofConfiguration));
    }

    /** The container that has started last may wait for something that only a node has. */
    private static Optional<Failure> unexplainedWait(Pod pod) {
        return tried(pod).reversed().stream()
                .filter(container -> container.getState().getRunning() != null)
                .findFirst()
                .filter(container -> !TrialPod.isOfOperator(container.getName()))
                .map(container -> Failure.withoutExit(container.getName(), ""));
    }

    private static String lasting(String error) {
        return ShortText.of(
                OF_ONE_RUN.matcher(error.replace(TrialPod.CONTROL, "")).replaceAll("#"), LONGEST_ERROR);
    }

    private TrialVerdict with(Optional<Failure> failure) {
        return new TrialVerdict(state, content, staysUseful, failure);
    }

    /** The times at which the verdict on a pod that does not change can become another one. */
    public static Stream<Instant> deadlines(Pod pod) {
        return Stream.concat(
                Stream.of(MISSING_OBJECT, SCHEDULING, PULLING, TrialPod.LIMIT).map(Timestamps.created(pod)::plus),
                Stream.of(placed(pod).plus(TrialPod.LIMIT)));
    }

    private static Instant placed(Pod pod) {
        return NodeCondition.changed("PodScheduled", pod).orElseGet(() -> Timestamps.created(pod));
    }

    /** A sidecar only has to be created: that shows that its image and its variables exist. */
    private static boolean hasBooted(Pod pod) {
        return NodeCondition.elasticsearchStatus(pod)
                        .filter(status -> Boolean.TRUE.equals(status.getReady()))
                        .isPresent()
                && NodeCondition.statuses(pod, false).stream()
                        .map(ContainerStatus::getState)
                        .allMatch(state -> state != null && state.getWaiting() == null);
    }

    /** The containers whose state counts. A sidecar does not run its own command, so its end means nothing. */
    private static List<ContainerStatus> tried(Pod pod) {
        return Stream.concat(
                        NodeCondition.statuses(pod, true).stream(),
                        NodeCondition.statuses(pod, false).stream().filter(status -> !isCreatedSidecar(status)))
                .filter(status -> status.getState() != null)
                .sorted(Comparator.comparing(status -> wasStopped(pod, status)))
                .toList();
    }

    /** After a container has failed, the kubelet stops the init containers that run beside it. They are not the cause. */
    private static boolean wasStopped(Pod pod, ContainerStatus status) {
        ContainerStateTerminated end = status.getState().getTerminated();
        return end != null
                && !ExitCause.OUT_OF_MEMORY.equals(end.getReason())
                && new ExitCause(pod, status.getName(), end).wasStoppedBySignal();
    }

    private static boolean isCreatedSidecar(ContainerStatus status) {
        ContainerState state = status.getState();
        return !Names.CONTAINER.equals(status.getName())
                && state != null
                && (state.getWaiting() == null
                        || "RunContainerError".equals(state.getWaiting().getReason()));
    }

    private static boolean lacksRoomOnItsHost(Pod pod) {
        return pod.getStatus() != null
                && Objects.toString(pod.getStatus().getReason(), "").startsWith("OutOf");
    }

    private static boolean lackedMemoryOfNode(Pod pod, String container, ContainerStateTerminated end) {
        if (ExitCause.OUT_OF_MEMORY.equals(end.getReason())) {
            return TrialPod.hasReducedLimit(pod, container);
        }
        return Names.CONTAINER.equals(container)
                && TrialPod.hasReducedHeap(pod)
                && new ExitCause(pod, container, end).ranOutOfHeap();
    }

    /** Some failures end by themselves, so they count only after a while. */
    private static TrialVerdict judged(Pod pod, Message failure, Duration age) {
        if (NodeCondition.onlyFailsToPull(pod)) {
            return age.compareTo(PULLING) > 0
                    ? new TrialVerdict(State.Failed, failure, true, Optional.empty())
                    : running(failure.cause());
        }
        boolean early = MISSING.matcher(failure.cause()).find() && age.compareTo(MISSING_OBJECT) <= 0;
        return early ? running(failure.cause()) : failed(pod, failure);
    }

    private static TrialVerdict failed(Pod pod, Message message) {
        return new TrialVerdict(State.Failed, message, message.text().contains(name(pod)), Optional.empty());
    }

    private static TrialVerdict skipped(String message) {
        return new TrialVerdict(State.Skipped, message, false);
    }

    private static TrialVerdict running(String message) {
        return new TrialVerdict(State.Running, message, false);
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getName();
    }
}
