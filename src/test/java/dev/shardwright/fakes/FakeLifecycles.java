package dev.shardwright.fakes;

import static dev.shardwright.fakes.FakeElasticsearch.accepted;
import static dev.shardwright.fakes.FakeElasticsearch.refused;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of {@link FakeElasticsearch} about ILM and the rollover of data streams. No policy runs. */
public interface FakeLifecycles extends IndexApi, LifecycleApi {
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
    default Reply<Outcome<Done>> moveToStep(String name, PolicyState from, Optional<String> to) {
        FakeIndex index = cluster().indices.get(name);
        if (index == null || !index.policyState.equals(Optional.of(from))) {
            return refused(400, "illegal_argument_exception", "index [" + name + "] is at another step");
        }
        cluster().change("moves " + name + " to " + to.orElse("the start") + " of " + from.action());
        index.policyState = Optional.of(new PolicyState(
                from.policy(),
                from.action(),
                to.orElse("first"),
                Optional.of(cluster().clock.instant()),
                from.ageFrom()));
        return accepted(new Done());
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
    default Reply<Outcome<String>> rollOverStream(String name) {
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
        cluster()
                .streams
                .replaceAll(old -> old.name().equals(name)
                        ? new DataStreamInfo(
                                name,
                                Stream.concat(old.indices().stream(), Stream.of(next))
                                        .toList(),
                                old.failures(),
                                old.hidden(),
                                old.system(),
                                old.managed())
                        : old);
        return accepted(next);
    }
}
