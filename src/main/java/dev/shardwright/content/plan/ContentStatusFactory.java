package dev.shardwright.content.plan;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.content.ClusterContentStatusBuilder;
import dev.shardwright.api.content.ContentChange;
import dev.shardwright.api.content.ContentFinding;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.content.plan.effect.WriteWarnings;
import dev.shardwright.content.plan.objects.ContentRecord;
import dev.shardwright.content.plan.objects.ObjectChange;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Section;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the status of a ClusterContent. Its lists and messages are limited, so that it stays small. */
public record ContentStatusFactory(ClusterContent resource, Instant now, WriteWarnings ofWrites) {
    public static final String READY = "Ready";

    private static final int LISTED = 50;
    private static final int LONGEST_NAME = 280;
    private static final int LONGEST_MESSAGE = 600;

    /**
     * The most characters of edits and requests in one list of findings. The status and the spec must fit into one
     * object of 1.5 MB.
     */
    private static final int MOST_OF_ADVICE = 300_000;

    /** The reasons that the condition Ready names last, in this order. All other problems are named before these. */
    private static final List<ContentReason> LAST = List.of(
            ContentReason.DependencyNotApplied,
            ContentReason.NotUsable,
            ContentReason.IndexStarting,
            ContentReason.Copying);

    public ContentStatusFactory(ClusterContent resource, Instant now) {
        this(resource, now, new WriteWarnings(resource.getStatus()));
    }

    /** The status when the whole resource is refused. */
    public ClusterContentStatus refused(ContentReason reason, String message) {
        return with(
                before().declared(null)
                        .applied(null)
                        .changes(List.of())
                        .problems(List.of())
                        .warnings(List.of()),
                "False",
                reason,
                message);
    }

    /** The status while it is not known what the cluster has. */
    public ClusterContentStatus waiting(Reason reason, Message message) {
        return with(before(), reason instanceof ConnectionReason link ? link.status() : "Unknown", reason, message);
    }

    /** The status while the changes of the plan are about to be made. */
    public ClusterContentStatus applying(Declared declared, ContentPlan plan) {
        return with(recorded(declared, plan), "False", ContentReason.Applying, "applying " + changed(plan.changes()));
    }

    /**
     * The status of a dry run, with what would change. A dry run claims nothing, so the status keeps its settings and
     * indices.
     */
    public ClusterContentStatus dryRun(Declared declared, ContentPlan plan) {
        ClusterContentStatusBuilder status = listed(declared, plan);
        String changes = plan.changes().isEmpty()
                ? (plan.problems().isEmpty() ? "nothing would change" : "only copies would run")
                : "these would change: " + changed(plan.changes());
        String copies = plan.problems().stream()
                .map(copy -> ". " + name(copy.id()) + ": " + copy.message())
                .collect(Collectors.joining());
        return plan.problems().stream().allMatch(problem -> problem.reason() == ContentReason.Copying)
                ? with(status, "True", ContentReason.DryRun, "spec.dryRun is true, and " + changes + copies)
                : stalled(status, plan);
    }

    /**
     * The status at the end of a pass, from the plan that remains.
     *
     * @param restore why the remaining changes are not made; empty if they are tried again soon
     */
    public ClusterContentStatus result(Declared declared, ContentPlan plan, Optional<RestoreRule.Wait> restore) {
        if (restore.isPresent() && !plan.changes().isEmpty()) {
            boolean hasWritten = restore.get().onlyIndices();
            return with(
                    hasWritten ? recorded(declared, plan) : listed(declared, plan),
                    "False",
                    ContentReason.WaitingForRestore,
                    restore.get().message() + ". These wait: " + changed(plan.changes()));
        }
        if (restore.isPresent()
                && plan.problems().stream().allMatch(problem -> problem.reason() == ContentReason.Copying)
                && !plan.problems().isEmpty()) {
            return with(
                    recorded(declared, plan),
                    "False",
                    ContentReason.WaitingForRestore,
                    restore.get().message() + ". These wait: "
                            + names(plan.problems().stream().map(ObjectFinding::id)));
        }
        if (!plan.problems().isEmpty()) {
            return stalled(recorded(declared, plan), plan);
        }
        if (!plan.changes().isEmpty()) {
            return applying(declared, plan);
        }
        List<ObjectId> warned = Stream.concat(plan.warnings().stream(), ofWrites.all().stream())
                .map(ObjectFinding::id)
                .toList();
        String warnings = warned.isEmpty() ? "" : ". See status.warnings for " + names(warned.stream());
        return with(
                recorded(declared, plan),
                "True",
                ContentReason.Applied,
                "the objects and settings of the spec are applied: " + declared.size() + warnings);
    }

    private ClusterContentStatus stalled(ClusterContentStatusBuilder status, ContentPlan plan) {
        List<ObjectFinding> causesFirst = plan.problems().stream()
                .sorted(Comparator.comparing(problem -> LAST.indexOf(problem.reason())))
                .toList();
        ObjectFinding first = causesFirst.getFirst();
        Message message =
                listed(plan.problems()).get(plan.problems().indexOf(first)).message();
        List<ObjectFinding> others = causesFirst.subList(1, causesFirst.size());
        String more = others.isEmpty()
                ? ""
                : ". See status.problems for " + names(others.stream().map(ObjectFinding::id));
        return with(
                status,
                "False",
                first.reason(),
                message.withCause(
                        cause -> name(first.id()) + ": " + (more.isEmpty() ? cause : ShortText.clause(cause) + more)));
    }

    /** The objects of these changes, for a message. */
    public static String changed(List<ObjectChange> changes) {
        return names(changes.stream().map(ObjectChange::id));
    }

    private static String names(Stream<ObjectId> ids) {
        return ShortList.of(ids.distinct().map(ContentStatusFactory::name).toList(), 5);
    }

    private ClusterContentStatusBuilder recorded(Declared declared, ContentPlan plan) {
        ContentRecord record = plan.record();
        return listed(declared, plan)
                .clusterUUID(record.clusterUuid())
                .settings(record.ids().stream()
                        .filter(id -> id.section() == Section.Settings)
                        .map(ObjectId::name)
                        .toList())
                .indices(record.ids().stream()
                        .filter(id -> id.section() == Section.Indices && record.hasApplied(id))
                        .map(ObjectId::name)
                        .toList());
    }

    private ClusterContentStatusBuilder listed(Declared declared, ContentPlan plan) {
        long open = Stream.concat(
                        plan.changes().stream().map(ObjectChange::id),
                        plan.problems().stream().map(ObjectFinding::id))
                .filter(declared::has)
                .distinct()
                .count();
        List<Listed> problems = listed(plan.problems().stream().limit(LISTED).toList());
        List<Listed> warnings = listed(plan.warnings().stream().limit(LISTED).toList());
        return before().declared(declared.size())
                .applied(declared.size() - (int) open)
                .changes(plan.changes().stream()
                        .map(change -> new ContentChange(change.action().name(), name(change.id())))
                        .distinct()
                        .limit(LISTED)
                        .toList())
                .problems(findings(problems))
                .warnings(findings(warnings))
                .remedies(Stream.concat(problems.stream(), warnings.stream())
                        .flatMap(one -> one.message().remedies().stream())
                        .toList());
    }

    /** A finding with the message and the edit for which its list has room. */
    private record Listed(ObjectFinding finding, Message message, String edit) {}

    private static List<ContentFinding> findings(List<Listed> all) {
        return all.stream()
                .map(one -> new ContentFinding(
                        name(one.finding().id()),
                        one.finding().reason().name(),
                        one.message().text(),
                        one.edit()))
                .toList();
    }

    private List<Listed> listed(List<ObjectFinding> all) {
        List<Listed> listed = new ArrayList<>();
        int room = MOST_OF_ADVICE;
        for (ObjectFinding finding : all) {
            Message message = Message.of(ShortText.of(finding.message(), LONGEST_MESSAGE));
            String edit = finding.edit() != null && finding.edit().length() <= room && listed.size() < LISTED
                    ? finding.edit()
                    : null;
            if (edit != null) {
                room -= edit.length();
                message = message.withRemedy(Remedies.kubectl(
                        resource,
                        "To print that entry of spec.indices with the whole definition",
                        "get",
                        "escontent",
                        resource.getMetadata().getName(),
                        "-o",
                        "jsonpath={.status.problems[" + listed.size() + "].edit}"));
            }
            Message commands = commands(finding);
            // A command is in its message, and twice in status.remedies.
            int size = 3 * commands.text().length();
            if (size <= room) {
                room -= size;
                message = message.followedBy(commands);
            }
            listed.add(new Listed(finding, message, edit));
        }
        return listed;
    }

    private Message commands(ObjectFinding finding) {
        Message commands = new Message("", "", finding.remedies());
        for (ObjectFinding.AdvisedRequest request : finding.requests()) {
            commands = commands.followedBy(Remedies.request(
                    resource.getMetadata().getNamespace(),
                    resource.getSpec().clusterRef(),
                    request.purpose(),
                    request.words().toArray(String[]::new)));
        }
        return commands;
    }

    private static String name(ObjectId id) {
        return shortened(id.toString(), LONGEST_NAME);
    }

    private static String shortened(String text, int longest) {
        return text.codePointCount(0, text.length()) <= longest
                ? text
                : text.substring(0, text.offsetByCodePoints(0, longest - 3)) + "...";
    }

    private ClusterContentStatusBuilder before() {
        return resource.getStatus() == null
                ? ClusterContentStatusBuilder.builder()
                : ClusterContentStatusBuilder.builder(resource.getStatus());
    }

    private ClusterContentStatus with(ClusterContentStatusBuilder status, String ready, Reason reason, String message) {
        return with(status, ready, reason, Message.of(message));
    }

    private ClusterContentStatus with(
            ClusterContentStatusBuilder status, String ready, Reason reason, Message message) {
        List<Condition> conditions =
                StalledRule.with(resource, now, List.of(Conditions.of(resource, now, READY, ready, reason, message)));
        List<ContentFinding> ofPlan = status.build().warnings();
        return status.observedGeneration(resource.getMetadata().getGeneration())
                .cluster(resource.getSpec().clusterName())
                .warnings(Stream.concat(
                                ofPlan.stream().filter(warning -> !WriteWarnings.isOne(warning)),
                                findings(listed(ofWrites.all())).stream())
                        .distinct()
                        .limit(LISTED)
                        .toList())
                .conditions(conditions)
                .build();
    }
}
