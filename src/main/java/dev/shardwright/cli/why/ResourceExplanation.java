package dev.shardwright.cli.why;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.FindingStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.kubectl.KubectlJson;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.logs.ContainerRun;
import dev.shardwright.cli.status.ContentObject;
import dev.shardwright.cli.status.RecoveryParts;
import dev.shardwright.cli.status.ShownVerdict;
import dev.shardwright.cli.terminal.Age;
import dev.shardwright.cli.terminal.Printable;
import dev.shardwright.cli.terminal.TextTable;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The screen of why: the verdict, each problem with what to do, running work, nodes, backups and events. */
final class ResourceExplanation {
    private static final int EVENTS = 8;
    private static final String ADVICE = "ActionRecommended";
    private static final List<String> PROBLEM_IF_TRUE =
            List.of("Reconciling", "CapacityAtRisk", "Overridden", "Expired");

    /**
     * The conditions that get no advice while the resource is blocked. They only follow from what blocks it, and their
     * own advice would be to wait.
     */
    private static final List<String> CONSEQUENCES = List.of("Ready", "Reconciling", "Bootstrapped");

    private final StoredResource resource;
    private final Optional<String> downFor;
    private final UserKubectl kubectl;
    private final ElasticClusterStatus cluster;
    private final List<Condition> problems;
    private final List<NodePlanStatus> waiting;
    private final List<ContentObject> objects;
    private final ReasonAdvice advice;

    private final PrintedMessages printed = new PrintedMessages();
    private final StringBuilder screen = new StringBuilder();

    ResourceExplanation(StoredResource resource, Optional<String> downFor, UserKubectl kubectl) {
        this.resource = resource;
        this.downFor = downFor;
        this.kubectl = kubectl.in(resource.namespace());
        cluster = resource.clusterStatus();
        problems = resource.conditions().stream()
                .filter(ResourceExplanation::isProblem)
                .toList();
        waiting = cluster.plan().stream()
                .filter(node -> node.blockedBy() != null || !"Member".equals(node.state()))
                .toList();
        objects = ContentObject.of(resource);
        advice = new ReasonAdvice(resource, kubectl);
    }

    private static boolean isProblem(Condition condition) {
        if (condition.getType().equals("Stalled")) {
            return !condition.getReason().equals("NoActionNeeded");
        }
        return !condition.getReason().equals("Paused")
                && condition.getStatus().equals("True") == PROBLEM_IF_TRUE.contains(condition.getType());
    }

    String text(List<JsonNode> pods, List<JsonNode> budgets, List<JsonNode> events) {
        String next = addVerdict();
        addConditions();
        addOtherResources(next);
        addNodes();
        section(
                "Nodes that have crashed within a day, and run again",
                pods.stream().flatMap(this::crash));
        addBudgets(budgets);
        addObjects("Not applied (reasons: docs/reasons.md#clustercontent)", "problem");
        addObjects("Changes that are not made yet", "change");
        addObjects("Warnings", "warning");
        addBackups();
        addEvents(events);
        return screen.toString();
    }

    /** Adds the verdict to the screen, and returns the command for the next step; an empty text if there is none. */
    private String addVerdict() {
        ShownVerdict verdict = ShownVerdict.of(resource, downFor, kubectl);
        boolean isOutdated = ShownVerdict.doubt(resource, downFor).isPresent();
        boolean hasVerdict = resource.id().isCluster() || isOutdated || resource.isTrue("Stalled");
        String line = hasVerdict ? verdict.state() + ": " + cause(verdict, isOutdated) : stateWithoutVerdict();
        if (isOutdated && !problems.isEmpty()) {
            line += ". The status below is the last one";
        }
        String name = resource.id().name();
        if (!line.isEmpty()) {
            add(name + ": " + line);
            printed.add(line);
        }
        if (resource.isPaused() && !verdict.state().equals("Paused")) {
            add(name + " is paused: the operator applies no change. To continue: "
                    + kubectl.advised("resume", resource.id().toString()));
        }
        String next = hasVerdict ? Printable.message(verdict.command()) : "";
        if (!next.isEmpty() && !next.equals(kubectl.advised("why", resource.id().toString()))) {
            add("Next: " + next);
            printed.add(next);
        }
        return next;
    }

    /** The whole cause, of which the verdict has one line. */
    private String cause(ShownVerdict line, boolean isOutdated) {
        Verdict verdict = cluster.verdict();
        return shown(
                isOutdated || verdict == null || verdict.message() == null
                        ? line.cause()
                        : (verdict.resource() == null ? "" : verdict.resource() + ": ") + verdict.message());
    }

    /** A text of the status, ready to print. */
    private String shown(String message) {
        return kubectl.inContext(resource, Printable.message(message));
    }

    private String stateWithoutVerdict() {
        if (!progress().isEmpty()) {
            return progress();
        }
        if (resource.isPaused()
                || !problems.isEmpty()
                || objects.stream().anyMatch(object -> !object.group().equals("change"))) {
            return "";
        }
        String result = resource.message("Succeeded").isEmpty()
                ? kubectl.message(resource, "Ready")
                : kubectl.message(resource, "Succeeded");
        return "nothing blocks it" + (result.isEmpty() ? "" : ". " + result);
    }

    private String progress() {
        if (resource.id().kind() == OwnKind.Snapshot) {
            SnapshotStatus status = resource.status(SnapshotStatus.class);
            return progress(status.percent(), status.eta());
        }
        if (resource.id().kind() == OwnKind.Restore) {
            RestoreStatus status = resource.status(RestoreStatus.class);
            return progress(status.percent(), status.eta());
        }
        return "";
    }

    private String progress(Integer done, String eta) {
        int percent = done == null ? 0 : done;
        boolean runs = !resource.reason("Succeeded").isEmpty()
                && !resource.isTrue("Succeeded")
                && !resource.isFalse("Succeeded");
        return runs && (percent > 0 || eta != null) ? percent + " %" + (eta == null ? "" : ", " + eta + " left") : "";
    }

    private void addConditions() {
        Optional<Condition> stalled = problems.stream()
                .filter(problem -> problem.getType().equals("Stalled"))
                .findFirst();
        String stalledReason = stalled.map(Condition::getReason).orElse("");
        // Advice is also in the findings, one for each.
        if (stalled.isPresent()
                && (!stalledReason.equals(ADVICE) || cluster.findings().isEmpty())) {
            String message = printed.take(kubectl.message(resource, "Stalled"));
            String toDo = toDo("Stalled", stalledReason);
            if (resource.isTrue("Stalled")) {
                addParagraph(title(stalled.get()), message, toDo);
            } else {
                addUnlessEmpty(title(stalledReason, stalledReason), message, toDo);
            }
        }
        for (FindingStatus finding : cluster.findings()) {
            String message = printed.take(shown(finding.message()));
            if (!message.isEmpty()) {
                addParagraph(title(finding.reason(), stalledReason), message, toDo("Stalled", finding.reason()));
            }
        }
        boolean isBlocked = resource.isTrue("Stalled") || stalledReason.equals("WaitingForRepository");
        Set<String> reasons = new HashSet<>(Set.of(stalledReason));
        for (Condition problem : problems) {
            if (reasons.add(problem.getReason())) {
                addUnlessEmpty(
                        title(problem),
                        isSummary(problem) ? "" : printed.take(kubectl.message(resource, problem.getType())),
                        isBlocked && CONSEQUENCES.contains(problem.getType())
                                ? ""
                                : toDo(problem.getType(), problem.getReason()));
            }
        }
    }

    /** Whether the message of a condition of a cluster only sums up those of its nodes or its findings. */
    private boolean isSummary(Condition problem) {
        boolean hasCause = resource.isTrue("Stalled") && !cluster.findings().isEmpty();
        return switch (problem.getReason()) {
            case "ChangesPending" -> hasCause || !waiting.isEmpty();
            case "HealthRed" ->
                cluster.findings().stream().anyMatch(finding -> "ShardsNotAllocated".equals(finding.reason()));
            default -> hasCause && problem.getType().equals("Ready");
        };
    }

    private String toDo(String condition, String reason) {
        String text = advice.of(condition, reason, printed);
        return text.equals("wait") && !progress().isEmpty() ? "" : text;
    }

    private static String title(Condition condition) {
        String since = condition.getLastTransitionTime();
        return condition.getType() + " is " + condition.getStatus() + " for " + Age.of(since) + ", since " + since
                + ": " + condition.getReason();
    }

    private String title(String reason, String stalledReason) {
        if (ADVICE.equals(reason)) {
            return "Advice:";
        }
        return (stalledReason.equals(reason) && !resource.isTrue("Stalled") ? "Waiting: " : "Also: ") + reason;
    }

    private void addUnlessEmpty(String title, String message, String toDo) {
        if (!message.isEmpty() || !toDo.isEmpty()) {
            addParagraph(title, message, toDo);
        }
    }

    private void addParagraph(String title, String message, String toDo) {
        add("\n" + title + indented(message) + (toDo.isEmpty() ? "" : "\n  What to do: " + toDo));
        printed.add(toDo);
    }

    private List<Verdict.Problem> others() {
        return cluster.verdict() == null ? List.of() : cluster.verdict().problems();
    }

    private void addOtherResources(String next) {
        section("Problems of its other resources", others().stream().map(other -> {
            String message = shown(other.message());
            String why = (other.namespace() == null ? kubectl : kubectl.in(other.namespace()))
                    .advised("why", other.resource());
            return other.resource()
                    + (other.reason() == null ? "" : ": " + other.reason())
                    + indented(printed.contains(message) ? "" : message)
                    + indented(next.equals(why) ? "" : "See: " + why);
        }));
        section(
                "Running",
                cluster.work().stream()
                        .map(work -> (work.resource() == null ? "" : work.resource() + ": ") + shown(work.message()))
                        .filter(work -> !printed.contains(work)));
    }

    /**
     * Adds the nodes that wait. If several in a row have the same message, it is shown once, after the last of them.
     */
    private void addNodes() {
        List<String> messages =
                waiting.stream().map(node -> shown(node.message())).toList();
        section(
                "Nodes that wait (rules: docs/waits.md#the-rules)",
                IntStream.range(0, waiting.size()).mapToObj(i -> {
                    NodePlanStatus node = waiting.get(i);
                    boolean isShared =
                            i + 1 < messages.size() && messages.get(i).equals(messages.get(i + 1));
                    return node.node() + ", " + Printable.message(node.state())
                            + (node.intent() == null || node.intent() == NodePlanStatus.Intent.Keep
                                    ? ""
                                    : ", " + node.intent())
                            + (node.blockedBy() == null ? "" : ", blocked by " + node.blockedBy())
                            + indented(
                                    isShared || isExplained(node) || printed.contains(messages.get(i))
                                            ? ""
                                            : messages.get(i));
                }));
        messages.forEach(printed::add);
    }

    /** Whether the verdict or a finding has what this node waits for. That about an unhealthy node has only its own answer. */
    private boolean isExplained(NodePlanStatus node) {
        return "Paused".equals(node.blockedBy())
                || ("Stalled".equals(node.blockedBy()) && resource.isTrue("Stalled"))
                || cluster.findings().stream()
                        .filter(finding -> !"NodeUnhealthy".equals(finding.reason()))
                        .anyMatch(finding ->
                                List.of(finding.subject().split(",", -1)).contains(node.node()));
    }

    /**
     * Returns a line for a node that has crashed within a day, and runs again. One that does not run again is left out,
     * because the conditions report it.
     */
    private Stream<String> crash(JsonNode pod) {
        String name = KubectlJson.name(pod);
        return pod.at("/status/containerStatuses")
                .valueStream()
                .filter(container -> container.path("name").asText().equals(Names.CONTAINER)
                        && container.path("state").has("running"))
                .map(container -> new ContainerRun(container.path("lastState")))
                .filter(run -> run.hasFailed() && run.endedWithinADay())
                .map(run -> name + " " + run.ending() + ". See: "
                        + kubectl.advised("logs", resource.id().toString(), name, "--previous"));
    }

    private void addBudgets(List<JsonNode> budgets) {
        String blocking = budgets.stream()
                .filter(budget -> budget.at("/status/disruptionsAllowed").asInt(-1) == 0)
                .map(KubectlJson::name)
                .collect(Collectors.joining(" "));
        if (!blocking.isEmpty() && problems.isEmpty() && waiting.isEmpty()) {
            add("\nThese PodDisruptionBudgets allow no eviction now: " + blocking
                    + ". See docs/hosts.md#when-kubernetes-may-evict-a-pod");
        }
    }

    private void addObjects(String title, String group) {
        section(
                title,
                objects.stream()
                        .filter(object -> object.group().equals(group))
                        .map(object -> object.reason() + " " + kubectl.inContext(resource, object.text())));
    }

    private void addBackups() {
        RecoveryStatus recovery = cluster.recovery();
        if (recovery != null && recovery.state() != null && !recovery.state().isOpen()) {
            addParagraph(
                    "Result of spec.restoreFrom when the cluster was created: " + recovery.state(),
                    printed.take(shown(recovery.message())),
                    "");
        }
        RecoveryPoint point = cluster.recoveryPoint();
        if (point == null) {
            return;
        }

        addParagraph(
                "Recovery after a loss, from SnapshotRepository " + point.repository() + ": "
                        + resource.text("/status/recoveryPoint/outcome")
                        + (Boolean.TRUE.equals(point.untilNextRun()) ? ", until the next run" : ""),
                printed.take(shown(point.message())),
                "");
        if (point.snapshot() != null) {
            addPart(
                    "Snapshot",
                    Printable.message(point.snapshot())
                            + (point.startedAt() == null ? "" : ", " + Age.of(point.startedAt()) + " old"));
        }
        addPart("Overdue at", Printable.message(point.overdueAt()));
        addPart("Earlier run with more documents", Printable.message(point.fuller()));
        addList("Missing", point.missing());
        addList("Excluded", point.excluded());
        addList("Newer than the snapshot", point.newer());
        addList("Unreadable snapshots", point.unreadable());
        addPart("What to do", printed.take(shown(point.action())));
    }

    private void addList(String label, RecoveryPoint.Parts parts) {
        if (parts != null && !printed.contains(label + ": " + RecoveryParts.text(parts))) {
            addPart(label, RecoveryParts.text(parts));
        }
    }

    private void addPart(String label, String text) {
        if (!text.isEmpty()) {
            add("  " + label + ": " + text);
        }
    }

    private void addEvents(List<JsonNode> events) {
        if (!events.isEmpty()) {
            add("\nLast events:");
        }
        events.stream()
                .sorted(Comparator.comparing(
                        event -> event.path("lastTimestamp").asText("")))
                .skip(Math.max(0, events.size() - EVENTS))
                .forEachOrdered(event -> {
                    String message = shown(event.path("message").asText());
                    add(cell(event, "lastTimestamp", 20)
                            + cell(event, "type", 7)
                            + cell(event, "reason", 24)
                            + (printed.take(message).isEmpty() ? "(see above)" : message));
                });
    }

    private static String cell(JsonNode event, String field, int width) {
        return TextTable.padded(Printable.line(event.path(field).asText("-")), width) + "   ";
    }

    private void section(String title, Stream<String> items) {
        String body = items.map(item -> "\n  " + item).collect(Collectors.joining());
        if (!body.isEmpty()) {
            add("\n" + title + ":" + body);
        }
    }

    private static String indented(String text) {
        return text.isEmpty() ? "" : "\n    " + text;
    }

    private void add(String lines) {
        screen.append(lines).append('\n');
    }
}
