package dev.shardwright.fakes;

import static dev.shardwright.fakes.FakeElasticsearch.accepted;
import static dev.shardwright.fakes.FakeElasticsearch.refused;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.index.IndexApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.LifecycleApi;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of {@link FakeElasticsearch} about ILM and the rollover of data streams. No policy runs. */
public interface FakeLifecycles extends IndexApi, LifecycleApi {
    String FIRST_STEP = "first";

    FakeElasticsearch cluster();

    @Override
    default Reply<Optional<Set<String>>> lifecyclePolicies() {
        return Reply.answer(cluster().features.lifecyclePolicies());
    }

    @Override
    default Reply<Outcome<Optional<ObjectNode>>> streamLifecycle(String stream) {
        return accepted(cluster()
                .streamLifecycles
                .getOrDefault(
                        stream,
                        Optional.of(JsonNodeFactory.instance.objectNode().put("data_retention", "7d")))
                .map(ObjectNode::deepCopy));
    }

    @Override
    default Reply<Outcome<Map<String, PolicyState>>> policyStates(List<String> indices) {
        return accepted(cluster().indices.values().stream()
                .filter(index -> indices.contains(index.name) && index.policyState.isPresent())
                .collect(Collectors.toMap(index -> index.name, index -> index.policyState.orElseThrow())));
    }

    @Override
    default Reply<Outcome<Done>> putStreamLifecycle(String stream, ObjectNode lifecycle) {
        cluster().streamLifecycles.put(stream, Optional.of(lifecycle.deepCopy().without("enabled")));
        return enableStreamLifecycle(stream, lifecycle.path("enabled").asBoolean(true));
    }

    @Override
    default Reply<Outcome<Boolean>> arePoliciesRunning() {
        return accepted(cluster().runsPolicies);
    }

    @Override
    default Reply<Boolean> isStopped(HandoverStatus.Policies policies) {
        return Reply.answer(
                policies == HandoverStatus.Policies.ILM ? !cluster().runsPolicies : !cluster().runsSnapshotPolicies);
    }

    @Override
    default Reply<Boolean> isChangingRepository() {
        return Reply.answer(cluster().snapshots.values().stream()
                .anyMatch(snapshot -> cluster().clock.instant().isBefore(snapshot.end)));
    }

    @Override
    default Reply<Boolean> isWriting() {
        return Reply.answer(cluster().indices.values().stream().anyMatch(index -> !index.writesInProgress.isEmpty()));
    }

    @Override
    default Reply<Outcome<Done>> moveToStep(String name, PolicyState from, Optional<String> to) {
        FakeIndex index = cluster().indices.get(name);
        if (index == null || !index.policyState.equals(Optional.of(from))) {
            return refused(400, "illegal_argument_exception", "index [" + name + "] is at another step");
        }
        if (cluster().failingRequests.contains("_ilm/move/" + name)) {
            return refused(400, "illegal_argument_exception", "unable to determine concrete step key");
        }
        cluster().change("moves " + name + " to " + to.orElse("the start") + " of " + from.action());
        index.policyState = Optional.of(new PolicyState(
                from.policy(),
                from.action(),
                to.orElse(FIRST_STEP),
                Optional.of(cluster().clock.instant()),
                from.ageFrom()));
        return accepted(new Done());
    }

    /** Like DataStream: the index becomes the oldest. */
    @Override
    default Reply<Outcome<Done>> addBackingIndex(String stream, String index, Optional<String> replaced) {
        cluster().change("adds " + index + " to " + stream);
        changeMembers(
                stream,
                old -> Stream.concat(Stream.of(index), old.filter(member -> !replaced.equals(Optional.of(member)))));
        return accepted(new Done());
    }

    private void changeMembers(String name, UnaryOperator<Stream<String>> change) {
        cluster()
                .streams
                .replaceAll(old -> old.name().equals(name)
                        ? new DataStreamInfo(
                                name,
                                change.apply(old.indices().stream()).toList(),
                                old.failures(),
                                old.hidden(),
                                old.system(),
                                old.managed())
                        : old);
    }

    @Override
    default Reply<Outcome<String>> rollOverAs(String alias, String name) {
        return rollOverAlias(alias, Optional.of(name));
    }

    /** Like MetadataRolloverService: an alias needs a write index, and the flag moves to the new one. */
    private Reply<Outcome<String>> rollOverAlias(String alias, Optional<String> name) {
        for (FakeIndex old : List.copyOf(cluster().indices.values())) {
            if (old.aliases.getOrDefault(alias, false)) {
                cluster().change("rolls over " + alias);
                int number = Integer.parseInt(old.name.substring(old.name.lastIndexOf('-') + 1));
                FakeIndex next = new FakeIndex(
                        name.map(given -> given.replace("{now/d}", "2026.05.01").replaceAll("[<>]", ""))
                                .orElse("%s-%06d".formatted(alias, number + 1)),
                        cluster().newId(),
                        1,
                        Map.of());
                name.ifPresent(given -> next.settings.put("index.provided_name", given));
                old.aliases.put(alias, false);
                next.aliases.put(alias, true);
                cluster().add(next);
                return accepted(next.name);
            }
        }
        return refused(
                400, "illegal_argument_exception", "rollover target [" + alias + "] does not point to a write index");
    }

    /** Like IndexLifecycleTransition: three settings go with the state. */
    @Override
    default Reply<Outcome<Done>> removePolicy(String name) {
        cluster().change("removes the policy of " + name);
        FakeIndex index = cluster().indices.get(name);
        index.policyState = Optional.empty();
        Stream.of("name", "indexing_complete", "rollover_alias")
                .forEach(key -> index.settings.remove("index.lifecycle." + key));
        return accepted(new Done());
    }

    /** Like MetadataRolloverService: the new index needs a template. */
    @Override
    default Reply<Outcome<String>> rollOverTarget(String name) {
        if (cluster().indices.values().stream().anyMatch(index -> index.aliases.containsKey(name))) {
            return rollOverAlias(name, Optional.empty());
        }
        Map<String, String> template = cluster().streamTemplates.get(name);
        if (template == null) {
            return refused(
                    400,
                    "illegal_argument_exception",
                    "no matching index template found for data stream [" + name + "]");
        }
        cluster().change("rolls over " + name);
        String next =
                ".ds-%s-2026.05.01-%06d".formatted(name, 100 + cluster().indices.size());
        cluster().add(new FakeIndex(next, cluster().newId(), 1, template));
        changeMembers(name, old -> Stream.concat(old, Stream.of(next)));
        return accepted(next);
    }
}
