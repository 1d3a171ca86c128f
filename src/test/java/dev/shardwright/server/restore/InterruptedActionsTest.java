package dev.shardwright.server.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.ConnectionPool;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.cluster.security.realm.OperatorRole;
import dev.shardwright.server.NeedsModules;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.snapshot.restore.IlmResumption;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmFacts;
import dev.shardwright.snapshot.restore.plan.lifecycle.IlmResumptionRule;
import dev.shardwright.times.SuiteShare;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What the real ILM does with indices whose snapshot has them in the middle of an action. A Restore runs its workflow.
 * For a recovery and a Migration, the test restores the indices as they do, and calls the rule that they share.
 */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@NeedsModules({"x-pack-ilm", "x-pack-ccr", "data-streams"})
@DisplayName("Interrupted actions of ILM")
class InterruptedActionsTest {
    private static final int DOCUMENTS = 7;
    private static final String MERGE = "\"forcemerge\": {\"max_num_segments\": 1}";
    private static final String SHRINK = "\"shrink\": {\"number_of_shards\": 1}";

    /** The indices are named after their steps. */
    private static final List<Step> WAITS = List.of(
            new Step(MERGE, "segment-count"),
            new Step(MERGE, "check-not-write-index"),
            new Step("\"allocate\": {\"number_of_replicas\": 0}", "check-allocation"));

    private static final List<Step> INTERRUPTED = List.of(
            new Step(MERGE, "forcemerge"),
            new Step("\"set_priority\": {\"priority\": 3}", "set_priority"),
            new Step(SHRINK, "check-shrink-allocation"),
            new Step(SHRINK, "aliases"));

    private record Step(String action, String name) {}

    enum After {
        RESTORE,
        RECOVERY,
        MIGRATION
    }

    private Site site;
    private ServerClient api;

    @BeforeEach
    void cluster(Site given) {
        site = given;
        api = site.elastic();
        setting("indices.lifecycle.poll_interval", "1s");
        setting("indices.lifecycle.history_index_enabled", "false");
        site.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: es}\nfs: {location: " + site.folder("backups") + "}");
    }

    @AfterEach
    void startIlm() {
        api.send("POST", "/_ilm/start", null);
    }

    @Test
    @DisplayName("ILM alone ends a wait, and no other step")
    void withoutTheOperator() {
        saveEachStep();

        startIlm();
        restoreByRequest("");

        WAITS.forEach(step -> awaitEnd(step.name()));
        assertThat(INTERRUPTED).noneMatch(step -> step(step.name()).equals("complete"));
        assertThat(step("forcemerge")).isEqualTo("forcemerge");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("each action ends, and its index has its documents")
    void eachActionEnds(After after) {
        saveEachStep();

        restore(after);

        Stream.concat(WAITS.stream(), INTERRUPTED.stream()).forEach(step -> awaitEnd(step.name()));
        assertThat(indices()).hasSize(WAITS.size() + INTERRUPTED.size());
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName(
            "a shrunk index beside its source is used by a Migration, replaced by a recovery, and named by a Restore")
    void shrinkWithItsResult(After after) {
        String result = saveShrinkWithResult("shrink");
        indices().forEach(index -> api.send("DELETE", "/" + index, null));

        String message = restore(after);

        site.until("the end of the shrink", () -> !indices().contains("day"));
        awaitEnd("day");
        assertThat(indices()).hasSize(after == After.RESTORE ? 2 : 1);
        assertThat(indices().contains(result)).isEqualTo(after != After.RECOVERY);
        assertThat(message.contains("may not have finished " + result)).isEqualTo(after == After.RESTORE);
    }

    @Test
    @DisplayName("a Restore under another name spares the live shrunk index, which a new start of the action deletes")
    void renamedBesideTheLiveResult() {
        String result = saveShrinkWithResult("shrink");
        startIlm();
        site.until("the end of the shrink", () -> !indices().contains("day"));
        awaitEnd("day");

        restoreByResource("indices: [day]\nrename: {pattern: day, replacement: earlier}\nlifecyclePolicies: Remove");
        api.send("PUT", "/earlier/_settings", "{\"index.lifecycle.name\": \"day\"}");
        site.until("the end of the shrink", () -> !indices().contains("earlier"));
        awaitEnd("earlier");
        assertThat(api.count(result)).isEqualTo(DOCUMENTS);

        restoreByRequest("""
                "indices": "day", "rename_pattern": "day", "rename_replacement": "moved",
                "ignore_index_settings": ["index.lifecycle.name"]""");
        assertThat(api.refusal("POST", "/_ilm/move/moved", move("moved", "shrink", "")))
                .contains("not associated with");
        api.send("PUT", "/moved/_settings", "{\"index.lifecycle.name\": \"day\"}");
        api.send("POST", "/_ilm/move/moved", move("moved", "shrink", ""));
        site.until("ILM deletes the live index", () -> !indices().contains(result));
    }

    @Test
    @DisplayName("Keep is refused beside the live shrunk index, by which ILM would replace the restored one")
    void renamedAtAStepThatIlmEndsByItself() {
        String result = saveShrinkWithResult("shrunk-shards-allocated");
        startIlm();
        site.until("the end of the shrink", () -> !indices().contains("day"));
        awaitEnd("day");

        String renamed = "indices: [day]\nrename: {pattern: day, replacement: earlier}\nlifecyclePolicies: ";
        site.apply("Restore", "kept", "snapshotRef: {name: all}\n" + renamed + "Keep");
        site.await(Restore.class, "kept", "Succeeded", "False", "IndexConflict");
        assertThat(indices()).containsExactly(result);

        restoreByResource(renamed + "Remove");
        api.send("PUT", "/earlier/_settings", "{\"index.lifecycle.name\": \"day\"}");

        site.until("the end of the shrink", () -> !indices().contains("earlier"));
        assertThat(indices()).hasSize(2).contains(result);
        awaitEnd("earlier");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("a data stream whose last index has rolled over keeps the documents that are written later")
    void streamWithoutItsNewIndex(After after) {
        String first = streamWhoseLastIndexHasRolledOver();
        save();
        api.send("DELETE", "/_data_stream/events", null);

        restore(after);
        writeEvent();
        expireEvents();

        site.until("the end of the first index", () -> !indices().contains(first));
        assertThat(api.count("events")).isEqualTo(1);
    }

    @Test
    @DisplayName("ILM alone deletes that whole data stream")
    void streamWithoutTheOperator() {
        streamWhoseLastIndexHasRolledOver();

        startIlm();
        expireEvents();

        site.until(
                "the end of the stream",
                () -> api.exchange("GET", "/_data_stream/events", null).status() == 404);
    }

    // ---- what the snapshot has

    /** Saves one index at each step, deletes them, and leaves ILM stopped. */
    private void saveEachStep() {
        List<Step> steps = Stream.concat(WAITS.stream(), INTERRUPTED.stream()).toList();
        steps.forEach(step -> create(step.name(), step.action()));
        stopIlm();
        for (Step step : steps) {
            String action = step.action().substring(1, step.action().indexOf('"', 1));
            api.send("POST", "/_ilm/move/" + step.name(), move(step.name(), action, step.name()));
            policy(step.name(), "0s", step.action());
        }
        save();
        steps.forEach(step -> api.send("DELETE", "/" + step.name(), null));
    }

    /** Saves the index day at this step after its result was made, leaves ILM stopped, and returns that result. */
    private String saveShrinkWithResult(String step) {
        create("day", SHRINK);
        setting("cluster.routing.allocation.enable", "none");
        policy("day", "0s", SHRINK);
        site.until("the result", () -> indices().size() == 2);
        // ILM stops only after this step, which ends when the shards of the result have started.
        api.send("POST", "/_ilm/stop", null);
        setting("cluster.routing.allocation.enable", "all");
        stopIlm();
        api.get("/_cluster/health?wait_for_status=green");
        api.send("POST", "/_ilm/move/day", move("day", "shrink", step));
        save();
        return api.get("/day/_ilm/explain").findPath("shrink_index_name").asText();
    }

    /** Leaves ILM stopped, and returns the only index. */
    private String streamWhoseLastIndexHasRolledOver() {
        eventsPolicy("1000d");
        api.send("PUT", "/_index_template/events", """
                {"index_patterns": ["events"], "data_stream": {},
                 "template": {"settings": {"number_of_replicas": 0, "index.lifecycle.name": "events"}}}""");
        writeEvent();
        String first = api.get("/_data_stream/events").findPath("index_name").asText();
        site.until("the first step", () -> step(first).equals("check-rollover-ready"));
        stopIlm();
        api.send("PUT", "/" + first + "/_settings", "{\"index.lifecycle.indexing_complete\": true}");
        api.send("POST", "/_ilm/move/" + first, """
                {"current_step": {"phase": "hot", "action": "rollover", "name": "check-rollover-ready"},
                 "next_step": {"phase": "hot", "action": "complete", "name": "complete"}}""");
        return first;
    }

    private void create(String index, String action) {
        policy(index, "1000d", action);
        api.send("PUT", "/" + index, """
                {"settings": {"number_of_shards": 2, "number_of_replicas": 0, "index.lifecycle.name": "%s"}}""".formatted(index));
        api.index(index, DOCUMENTS);
        site.until("the first step of " + index, () -> step(index).equals("complete"));
    }

    private void policy(String name, String age, String action) {
        api.send("PUT", "/_ilm/policy/" + name, """
                {"policy": {"phases": {"warm": {"min_age": "%s", "actions": {%s}}}}}""".formatted(age, action));
    }

    private void eventsPolicy(String deleteAfter) {
        api.send("PUT", "/_ilm/policy/events", """
                {"policy": {"phases": {"hot": {"actions": {"rollover": {"max_docs": 1000}}},
                  "delete": {"min_age": "%s", "actions": {"delete": {}}}}}}""".formatted(deleteAfter));
    }

    private void expireEvents() {
        eventsPolicy("0s");
    }

    private void writeEvent() {
        api.send("POST", "/events/_doc?refresh", "{\"@timestamp\": \"2026-01-01T00:00:00Z\"}");
    }

    /** The request that moves an index to a step of the phase warm, or to the start of the action if that is empty. */
    private String move(String index, String action, String step) {
        var now = api.get("/_cluster/state/metadata/" + index).findPath("ilm");
        return """
                {"current_step": {"phase": %s, "action": %s, "name": %s}, "next_step": {"phase": "warm", "action": "%s"%s}}""".formatted(
                        now.get("phase"),
                        now.get("action"),
                        now.get("step"),
                        action,
                        step.isEmpty() ? "" : ", \"name\": \"" + step + "\"");
    }

    private void save() {
        site.apply("Snapshot", "all", "repositoryRef: {name: backups}\nincludeGlobalState: false");
        site.await(Snapshot.class, "all", "Succeeded", "True", "Completed");
    }

    // ---- how it comes back

    /** Restores all indices with their policies, lets ILM go on, and returns the message of a Restore. */
    private String restore(After after) {
        if (after != After.RECOVERY) {
            startIlm();
        }
        if (after == After.RESTORE) {
            return restoreByResource("lifecyclePolicies: Keep");
        }
        restoreByRequest("\"ignore_index_settings\": [\"index.routing.allocation.require._id\"]");
        try (ConnectionPool pool = new ConnectionPool(InstantSource.system())) {
            TargetCluster cluster =
                    pool.clusters().at(new ClusterEndpoint(Site.CLUSTER, site.operatorLogin(OperatorRole.SNAPSHOTS)));
            IlmResumption ilm = new IlmResumption(cluster);
            IlmFacts.After facts = after == After.RECOVERY
                    ? new IlmFacts.After.Recovery(Instant.MAX, Map.of(), Set.of())
                    : new IlmFacts.After.Migration(Instant.now(), indices(), indices());
            // As in a Migration, a move is tried again if ILM has changed the step meanwhile.
            site.until("the changes", () -> {
                var states = cluster.require(client -> client.policyStates(List.copyOf(indices())));
                List<IndexDetails> all = cluster.require(DataApi::listIndices).readable();
                return ilm.make(new IlmResumptionRule(ilm.read(facts, all, states)).changes())
                        .isEmpty();
            });
        }
        startIlm();
        return "";
    }

    private String restoreByResource(String more) {
        // status.startedAt has whole seconds, and must be later than the saved step.
        long saved = Instant.now().getEpochSecond();
        site.until("the next second", () -> Instant.now().getEpochSecond() > saved);
        site.apply("Restore", "back", "snapshotRef: {name: all}\n" + more);
        // ILM can replace an index at any time, so the witness could not count it.
        site.until("the Restore", () -> site.get(Restore.class, "back").hasFinished());
        var result = site.condition(Restore.class, "back", "Succeeded").orElseThrow();
        assertThat(result.getStatus()).as(result.getMessage()).isEqualTo("True");
        return result.getMessage();
    }

    private void restoreByRequest(String fields) {
        String snapshot = site.get(Snapshot.class, "all").getStatus().snapshot();
        api.send("POST", "/_snapshot/backups/" + snapshot + "/_restore?wait_for_completion", "{" + fields + "}");
    }

    // ---- the cluster

    private void stopIlm() {
        api.send("POST", "/_ilm/stop", null);
        site.until("ILM stops", () -> api.get("/_ilm/status").toString().contains("STOPPED"));
    }

    private void setting(String key, String value) {
        api.send("PUT", "/_cluster/settings", "{\"persistent\": {\"%s\": \"%s\"}}".formatted(key, value));
    }

    /** A shrunk index has the name of its source as an alias. */
    private void awaitEnd(String name) {
        site.until("the end of the policy of " + name, () -> {
            var explained = api.get("/" + name + "/_ilm/explain");
            return explained.findPath("phase").asText().equals("warm")
                    && explained.findPath("step").asText().equals("complete");
        });
        assertThat(api.count(name)).as(name).isEqualTo(DOCUMENTS);
    }

    private String step(String index) {
        return api.get("/" + index + "/_ilm/explain").findPath("step").asText();
    }

    private Set<String> indices() {
        return api.get("/_cat/indices/*,-.*,.ds-events*?format=json").findValuesAsText("index").stream()
                .collect(Collectors.toSet());
    }
}
