package dev.shardwright.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.Legacy;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationDefinitions;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Definitions;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.migration.access.MigrationClusters;
import dev.shardwright.migration.access.MigrationReferences;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.plan.DefinitionPlan;
import dev.shardwright.migration.plan.IgnoredSettings;
import dev.shardwright.migration.snapshots.CopyRound;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Creates the pipelines, templates and policies that the target lacks. It asks both clusters each time, so it can be
 * repeated at any point. While the user must correct something, it creates nothing.
 */
record TargetPreparation(
        WorkflowRun<Migration, MigrationStatus> run, MigrationReferences references, MigrationClusters clusters) {
    @Legacy(upTo = "5b8961f7")
    static final Message BEGUN_EARLIER = Message.of(
            "an earlier release has begun this Migration without preparing the target, so it cannot switch",
            "Delete it and its copies on the target, and create it again. The source has all documents");

    private static final int MOST_IN_MESSAGE = 5;

    /**
     * The longest message that does not point to status.waitingFor for its whole text. A condition cuts its message at
     * 1,500 characters, which could be in the middle of a command.
     */
    private static final int LONGEST_WHOLE = 1_400;

    /** Why the fields about definitions and settings are not valid; empty if they are valid. */
    static Optional<String> problem(MigrationSpec spec) {
        MigrationDefinitions exceptions = TargetNeeds.exceptions(spec);
        return Stream.concat(
                        exceptions.include().stream()
                                .filter(text -> text.contains("*")
                                        || Definition.parse(text).isEmpty())
                                .map(text -> "spec.definitions.include: \"" + text + "\" must be kind/name without *"),
                        exceptions.skip().stream()
                                .filter(text -> !text.equals("*")
                                        && Definition.parse(text).isEmpty())
                                .map(text -> "spec.definitions.skip: \"" + text + "\" must be kind/name, or *"))
                .findFirst()
                .map(why -> why + ". The kinds are " + Arrays.toString(Definition.Kind.values()))
                .or(() -> IgnoredSettings.problem(spec));
    }

    /** Whether the last check has found everything. */
    boolean isReady() {
        return recorded().ready();
    }

    /** Whether a Migration without a cutover needs its source again after the copy. It may not exist any more. */
    boolean hasWorkAfterCopy() {
        return !isReady()
                && !TargetNeeds.exceptions(run.resource().getSpec()).skip().contains("*");
    }

    /** Prepares the target, and lets the workflow wait until it has what the indices need. */
    void require(SourceIndices source) {
        Optional<Message> obstacle = prepare(source);
        if (obstacle.isPresent()) {
            throw new WaitingException(MigrationReason.TargetNotPrepared, obstacle.get());
        }
    }

    /**
     * Creates what the target lacks. Returns what the user must correct; empty if the target now has what the indices
     * need.
     */
    Optional<Message> prepare(SourceIndices source) {
        Migration migration = run.resource();
        Optional<String> problem = problem(migration.getSpec());
        if (problem.isPresent()) {
            throw new WaitingException(MigrationReason.InvalidSpec, problem.get());
        }
        if (!isReady() && hasCopiesWithPolicies(migration)) {
            return Optional.of(BEGUN_EARLIER);
        }
        TargetNeeds needs = new TargetNeeds(migration, clusters, source);
        DefinitionPlan plan = needs.definitions();
        List<String> ofNodes = needs.nodeProblems(plan);
        if (!plan.problems().isEmpty() || !ofNodes.isEmpty()) {
            return Optional.of(
                    Message.stored(unresolved(recorded().copied(), plan.problems(), ofNodes), plan.remedies()));
        }
        Map<Definition, JsonNode> missing = new LinkedHashMap<>(plan.missing());
        if (migration.getSpec().cutover() == null
                && !migration.getSpec().copiesDocuments()
                && migration.getStatus().phase() != MigrationStatus.Phase.Restoring) {
            // These indices are restored with their policies, which must not work before the documents are counted.
            missing.keySet().removeIf(definition -> definition.kind() == Definition.Kind.LifecyclePolicy);
        }
        return create(missing, missing.size() == plan.missing().size());
    }

    /** Earlier releases restored the copies of a cutover with their policies. A policy that is created now could delete them. */
    @Legacy(upTo = "5b8961f7")
    private boolean hasCopiesWithPolicies(Migration migration) {
        return migration.getSpec().cutover() != null && new CopyRound(migration, references).hasKeptPolicies();
    }

    private Optional<Message> create(Map<Definition, JsonNode> missing, boolean isAll) {
        Set<String> copied = new TreeSet<>(recorded().copied());
        List<String> names = missing.keySet().stream().map(Definition::toString).toList();
        // While the target refuses the same definition again and again, the status stays as it is.
        if (!names.isEmpty() && !recorded().unresolved().contains(names.getFirst())) {
            write(false, Stream.concat(copied.stream(), names.stream()).toList(), List.of());
        }
        names.forEach(copied::remove);
        for (Map.Entry<Definition, JsonNode> next : missing.entrySet()) {
            Outcome<Done> outcome =
                    clusters.target().ask(api -> api.definitionApi().createDefinition(next.getKey(), next.getValue()));
            if (outcome instanceof Outcome.Refused<Done>(var why)) {
                return Optional.of(Message.of(unresolved(
                        copied,
                        Map.of(
                                next.getKey(),
                                "is refused by the target (" + ErrorText.of(why) + "): correct the cause, or create"
                                        + " another version of it there and skip it"),
                        List.of())));
            }
            copied.add(next.getKey().toString());
        }
        write(isAll, copied, List.of());
        return Optional.empty();
    }

    /** Records the problems, and returns their message. */
    private String unresolved(Collection<String> copied, Map<Definition, String> problems, List<String> ofNodes) {
        List<String> names =
                problems.keySet().stream().map(Definition::toString).toList();
        write(false, copied, names);
        return message(problems, ofNodes);
    }

    static String message(Map<Definition, String> problems, List<String> ofNodes) {
        List<String> parts = new ArrayList<>(ofNodes);
        problems.entrySet().stream()
                .limit(MOST_IN_MESSAGE)
                .forEach(problem -> parts.add(problem.getKey() + " " + problem.getValue()));
        if (!problems.isEmpty()) {
            parts.add("To continue with the target as it is, and accept what that does to the application, add to"
                    + " spec.definitions.skip: "
                    + ShortList.of(
                            problems.keySet().stream().map(Definition::toString).toList()));
        }
        String message = String.join(". ", parts);
        return message.length() > LONGEST_WHOLE ? "status.waitingFor has the whole text: " + message : message;
    }

    private void write(boolean ready, Collection<String> copied, List<String> unresolved) {
        run.write(run.resource().getStatus().toBuilder()
                .definitions(new Definitions(ready, List.copyOf(new TreeSet<>(copied)), unresolved))
                .build());
    }

    private Definitions recorded() {
        return Optional.ofNullable(run.resource().getStatus().definitions())
                .orElseGet(() -> new Definitions(false, null, null));
    }
}
