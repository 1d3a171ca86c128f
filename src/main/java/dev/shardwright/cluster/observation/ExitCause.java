package dev.shardwright.cluster.observation;

import dev.shardwright.api.Remedy;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.resources.pod.PodFiles;
import dev.shardwright.cluster.trial.resources.TrialPod;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Why a container has ended, and what to do. The text is the same in each phase of a crash loop. */
public record ExitCause(Pod pod, String container, ContainerStateTerminated ended) {
    public static final String OUT_OF_MEMORY = "OOMKilled";

    private static final int LONGEST = 500;

    /** The exit code of Java with ExitOnOutOfMemoryError. */
    private static final int JAVA_MEMORY = 3;
    /** Elasticsearch ends with it if the host or the configuration is not suitable. */
    private static final int BOOTSTRAP_CHECK = 78;

    private static final int KILLED = 137;
    private static final int STOPPED = 143;

    private static final Pattern JAVA_MEMORY_ERROR = Pattern.compile("java\\.lang\\.OutOfMemoryError: ([^\\n\"\\\\]*)");
    private static final Pattern NO_CONSTANT = Pattern.compile("No enum constant [\\w.]+[.](\\w+)");
    private static final Pattern OF_CONFIGURATION =
            Pattern.compile("setting|log4j2|bootstrap check|memory|" + NO_CONSTANT.pattern());
    private static final Pattern OF_HEAP = Pattern.compile("Java heap space|GC overhead");
    private static final Pattern OF_LOGGING = Pattern.compile("log4j\\.core\\.config\\.|LogConfigurator\\.configure");
    private static final Pattern OF_JAVA = Pattern.compile(
            "starting java failed|Could not create the Java Virtual Machine|during initialization of VM");

    /** The cause in the first sentence, then what to do. */
    public Message message() {
        if (OUT_OF_MEMORY.equals(ended.getReason())) {
            return Message.of(subject() + " needed more memory than its limit"
                    + limit().map(" of "::concat).orElse("") + " (OOMKilled). Increase the limit"
                    + (isElasticsearch() ? " in nodePools[].resources, or reduce nodePools[].heap" : ""));
        }
        if (isElasticsearch()) {
            return ofElasticsearch();
        }
        return LogTail.error(log())
                .map(error -> withLog(subject() + ": " + ShortText.of(error, LONGEST)))
                .orElseGet(this::unknown);
    }

    /** A cause for which there is no advice, and where to read more. */
    public Message withLog(String cause) {
        return Message.of(Advice.join(cause, "The container " + ending()), logCommand());
    }

    private Message ofElasticsearch() {
        if (wasStoppedBySignal()) {
            return Message.of(
                    "Elasticsearch was stopped by a signal (exit code " + exitCode()
                            + "). Check liveness probes in the podTemplate and the memory of the host",
                    WaitingCause.events(pod));
        }
        if (ranOutOfHeap()) {
            return Message.of("Elasticsearch ran out of Java heap"
                    + PodFiles.heap(pod).map(heap -> " (" + heap + ")").orElse("")
                    + ". Increase nodePools[].heap and the memory limit");
        }
        return cause().map(cause -> Advice.forElasticsearch(cause)
                        .map(advice -> Message.of(Advice.join(cause, advice)))
                        .orElseGet(() -> withLog(cause)))
                .orElseGet(this::unknown);
    }

    /** Whether Elasticsearch has ended because of its settings or its memory. A host that lacks memory sends a signal. */
    public boolean isOfConfiguration() {
        if (OUT_OF_MEMORY.equals(ended.getReason()) || wasStoppedBySignal() || ranOutOfHeap()) {
            return true;
        }
        if (OF_LOGGING.matcher(log()).find() || OF_JAVA.matcher(log()).find()) {
            return true;
        }
        return LogTail.error(log())
                .map(error -> OF_CONFIGURATION.matcher(error).find())
                .orElse(exitCode() == BOOTSTRAP_CHECK);
    }

    public boolean wasStoppedBySignal() {
        return exitCode() == KILLED || exitCode() == STOPPED;
    }

    public boolean ranOutOfHeap() {
        Matcher memory = JAVA_MEMORY_ERROR.matcher(log());
        // The termination log can have an earlier error that the node has survived.
        return memory.find() ? OF_HEAP.matcher(memory.group(1)).find() : exitCode() == JAVA_MEMORY;
    }

    private Optional<String> cause() {
        Optional<String> error = LogTail.error(log()).map(ExitCause::shorter);
        String detail = error.map(": "::concat).orElse("");
        if (OF_LOGGING.matcher(log()).find()) {
            return Optional.of("log4j2.properties is not valid" + detail);
        }
        if (OF_JAVA.matcher(log()).find()) {
            return Optional.of("Java does not start" + detail);
        }
        if (detail.contains("must not contain any index level settings")) {
            List<String> keys = PodFiles.indexSettings(pod);
            return Optional.of(
                    "a node does not accept index level settings" + (keys.isEmpty() ? "" : ": " + ShortList.of(keys)));
        }
        Matcher constant = NO_CONSTANT.matcher(detail);
        if (constant.find()) {
            return Optional.of(
                    "a setting does not accept the value " + constant.group(1).toLowerCase(Locale.ROOT)
                            + PodFiles.settingsWithValue(pod, constant.group(1)).stream()
                                    .map(": "::concat)
                                    .findFirst()
                                    .orElse(""));
        }
        if (error.isEmpty() && exitCode() == BOOTSTRAP_CHECK) {
            return Optional.of("a bootstrap check failed"
                    + LogTail.cutMessage(log()).map(end -> ": …" + shorter(end)).orElse(""));
        }
        return error;
    }

    /** The text of an error without the general parts of common errors. */
    private static String shorter(String error) {
        return ShortText.of(
                error.replaceAll(
                                " please check that any required plugins[^;]*|starting java failed with \\[\\d+] ?", "")
                        .replaceAll(" (did you mean [^?]*\\?)", " ($1)"),
                LONGEST);
    }

    private Message unknown() {
        return Message.of(subject() + " " + ending() + ", and the end of its log does not say why", logCommand());
    }

    private boolean isElasticsearch() {
        return container.equals(Names.CONTAINER);
    }

    private String subject() {
        return isElasticsearch() ? "Elasticsearch" : "container " + container;
    }

    private String ending() {
        return "ended with exit code " + exitCode();
    }

    private int exitCode() {
        return Objects.requireNonNullElse(ended.getExitCode(), 0);
    }

    private String log() {
        return Objects.requireNonNullElse(ended.getMessage(), "");
    }

    private String podName() {
        return pod.getMetadata().getName();
    }

    private Remedy logCommand() {
        List<String> words = new ArrayList<>(List.of("logs", podName(), "-c", container));
        if (!TrialPod.is(pod)) {
            words.add("--previous");
        }
        return Remedies.kubectl(pod, "To see its log", words.toArray(String[]::new));
    }

    private Optional<String> limit() {
        return pod.getSpec().getContainers().stream()
                .filter(c -> c.getName().equals(container) && c.getResources() != null)
                .map(c -> c.getResources().getLimits())
                .filter(Objects::nonNull)
                .map(limits -> limits.get("memory"))
                .filter(Objects::nonNull)
                .map(Quantity::toString)
                .findFirst();
    }
}
