package dev.shardwright.snapshot.restore.plan.lifecycle;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.RestoreStatus.Lifecycles;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.restore.plan.record.AgeHoldRule;
import dev.shardwright.snapshot.restore.plan.replace.Commands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;

/** Collects what a Restore leaves unmanaged, and writes the one command that resumes all of it. */
public final class LifecycleReport {
    /**
     * The most characters of a path in the command. Elasticsearch refuses a first line of a request of more than 4 kB.
     */
    private static final int LONGEST_PATH = 3_500;

    private static final int LISTED = 3;

    /** The most characters of the command in a condition. The rest of its length is for the result. */
    public static final int LONGEST_IN_MESSAGE = 800;

    public static final String RESUME = "To resume the lifecycle, which can delete old indices at once";

    private final Commands commands;
    private final SortedSet<String> unmanaged = new TreeSet<>();
    private final Map<Change, List<String>> changes = new LinkedHashMap<>();
    private final List<List<String>> requests = new ArrayList<>();
    private final Map<String, List<String>> sentences = new LinkedHashMap<>();

    /**
     * A change of settings that resumes the lifecycle of indices.
     *
     * @param isBlocked whether the indices refuse it until a block is lifted. They come last, so that they stop no
     *     others
     */
    private record Change(String body, boolean isBlocked) {}

    public LifecycleReport(Commands commands) {
        this.commands = commands;
    }

    /**
     * Reports an index that no lifecycle manages now, and adds the change that resumes it to the command.
     *
     * @param policy the one that was removed; empty if only the age of the index is held
     */
    public void unmanaged(IndexDetails index, Optional<String> policy, boolean isBlocked) {
        ObjectNode settings = JsonNodeFactory.instance.objectNode();
        policy.ifPresent(name -> settings.put(PolicyState.POLICY, name));
        if (AgeHoldRule.isHeld(index)) {
            settings.put(PolicyState.AGE_FROM, AgeHoldRule.released(index));
        }
        unmanaged.add(index.name());
        changes.computeIfAbsent(new Change(settings.toString(), isBlocked), first -> new ArrayList<>())
                .add(index.name());
        if (isBlocked) {
            say("Lift the read-only or metadata block of %s first", index.name());
        }
    }

    public void rolledOver(String stream) {
        say("New documents of %s go to a new index, whose lifecycle goes on", stream);
    }

    public void outsideStream(String stream, String index) {
        say("ILM took %s out of the data stream during the snapshot. Its searches find them after the command", index);
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putArray("actions")
                .addObject()
                .putObject("add_backing_index")
                .put("data_stream", stream)
                .put("index", index);
        requests.add(List.of("POST", "/_data_stream/_modify", body.toString()));
    }

    public void lacksPolicy(String policy) {
        say("The cluster has no ILM policy %s", policy);
    }

    public void lacksTemplate(String stream) {
        say("Data stream %s cannot roll over until an index template with data_stream matches its name", stream);
    }

    public void templateUnknown(String stream) {
        say("The index templates cannot be read, so it is not known whether %s can roll over", stream);
    }

    public void templateHasNoPolicy(String stream) {
        say("New indices of %s have no lifecycle, because the index template names none", stream);
    }

    /**
     * Reports a data stream whose rollover was refused.
     *
     * @param why the refusal, for example for lack of an index template
     */
    public void notRolledOver(String stream, String why) {
        say("New documents of %s go to a restored index, because the rollover was refused", stream);
        say("Elasticsearch says: %s", ShortText.of(why, 200));
    }

    /**
     * Reports an index for which ILM cannot finish an interrupted action.
     *
     * @param why the refusal of a change that a recovery makes for an interrupted action
     */
    public void notResumed(String index, String why) {
        say("ILM cannot finish the action that the snapshot has interrupted for %s", index);
        say("Elasticsearch says: %s", ShortText.of(why, 200));
    }

    public void aliasStands(String alias) {
        say("Alias %s does not roll over meanwhile", alias);
    }

    /**
     * Reports a rollover alias without a write index, and adds the request that gives it one to the command.
     *
     * @param index the restored index that still has its policy, and waits for this rollover
     */
    public void aliasLacksWriteIndex(String alias, String index) {
        say("ILM cannot roll over %s, because its rollover alias has no write index", index);
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("is_write_index", true);
        requests.add(List.of("PUT", "/" + UrlText.of(index) + "/_alias/" + UrlText.of(alias), body.toString()));
    }

    /**
     * Reports a data stream whose lifecycle stays disabled, and adds the request that enables it to the command.
     *
     * @param lifecycle its fields. The request replaces all of them
     */
    public void disabled(String stream, ObjectNode lifecycle) {
        say("The lifecycle of data stream %s stays disabled, so that it deletes no restored index", stream);
        requests.add(List.of(
                "PUT",
                "/_data_stream/" + UrlText.of(stream) + "/_lifecycle",
                lifecycle.deepCopy().put("enabled", true).toString()));
    }

    /**
     * Reports an index that ILM may not have finished.
     *
     * @param index the result of a shrink or downsampling whose source begins its policy again
     */
    public void unfinishedResult(String index) {
        say(
                "ILM may not have finished %s, and begins again with the index that each was made from. Delete a copy"
                        + " if that index has its documents",
                index);
    }

    public void unfinishedCopy(String index) {
        say(IlmResumptionRule.UNFINISHED_COPY, index);
    }

    public void downsampledTwice(String index) {
        say(
                "ILM begins again with %s, and fails at the first downsampling: delete them yourself when they are due",
                index);
    }

    /**
     * Reports an index that an IndexLifecycle can delete, because its age could not be held.
     *
     * @param index one that refuses the setting for its age, as each index of OpenSearch does
     */
    public void notHeld(String index) {
        say("An IndexLifecycle can delete %s for their age: exclude them in its spec.indices", index);
    }

    public void notPrepared(String index) {
        say("ILM may fail for %s, because a change of its settings was refused", index);
    }

    private void say(String sentence, String name) {
        List<String> names = sentences.computeIfAbsent(sentence, first -> new ArrayList<>());
        if (!names.contains(name)) {
            names.add(name);
        }
    }

    /** The report for the status; empty if all that was managed still is. */
    public Optional<Lifecycles> status() {
        List<String> all = new ArrayList<>();
        if (!unmanaged.isEmpty()) {
            all.add("No lifecycle deletes or moves these restored indices: " + ShortList.of(unmanaged, LISTED));
        }
        sentences.forEach((sentence, names) -> all.add(sentence.formatted(ShortList.of(names, LISTED))));
        List<List<String>> resume = new ArrayList<>(requests);
        changes.keySet().stream()
                .sorted(Comparator.comparing(Change::isBlocked))
                .forEach(change ->
                        paths(changes.get(change)).forEach(path -> resume.add(List.of("PUT", path, change.body()))));
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new Lifecycles(
                        String.join(". ", all), resume.isEmpty() ? null : commands.inOrder(resume), steps(resume)));
    }

    private List<Remedy> steps(List<List<String>> resume) {
        return commands.inOrder(resume).length() > LONGEST_IN_MESSAGE ? List.of() : commands.steps(RESUME, resume);
    }

    /**
     * The paths of the requests that change the settings of these indices. They ignore missing ones, because a user may
     * delete some of the indices before the others are resumed.
     */
    private static List<String> paths(List<String> indices) {
        List<StringJoiner> paths = new ArrayList<>();
        for (String index : indices) {
            if (paths.isEmpty() || paths.getLast().length() + UrlText.of(index).length() > LONGEST_PATH) {
                paths.add(new StringJoiner(",", "/", "/_settings?ignore_unavailable=true"));
            }
            paths.getLast().add(UrlText.of(index));
        }
        return paths.stream().map(StringJoiner::toString).toList();
    }
}
