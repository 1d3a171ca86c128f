package dev.shardwright.migration.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.definition.MatchingTemplates;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.migration.documents.plan.NewIndexBody;
import dev.shardwright.migration.documents.plan.NewIndexRule;
import dev.shardwright.migration.documents.plan.TargetRefusal;
import dev.shardwright.migration.documents.plan.WantedCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The checks of the index that takes the place of another one in its cluster. */
record NewIndexCheck(TargetCluster cluster, WantedCopies wanted) {
    /** The checks before the start. They change nothing. */
    DocumentCopy.Findings of(String old, ServerIdentity server) {
        List<WantedCopy> copies = wanted.of(wanted.selection());
        if (copies.isEmpty()) {
            return new DocumentCopy.Findings(List.of(IndexSwitch.notOpen(old)), List.of());
        }
        WantedCopy copy = copies.getFirst();
        NewIndexBody next = wanted.newIndex();
        NewIndexRule rule = new NewIndexRule(copy.source(), next);
        List<String> obstacles = new ArrayList<>(copy.translation().refusals());
        if (cluster.ask(DataApi::dataStreams).stream()
                .anyMatch(stream -> stream.all().contains(old))) {
            obstacles.add("Index " + old + " belongs to a data stream. Change its template, and roll it over.");
        }
        switch (simulate(copy, next)) {
            case Outcome.Accepted<JsonNode>(var stored) ->
                rule.lackingEntries(stored)
                        .filter(why -> copy.translation().refusals().isEmpty())
                        .ifPresent(obstacles::add);
            case Outcome.Refused<JsonNode>(var why) ->
                obstacles.add("Elasticsearch refuses the definition of " + copy.target() + ", or an alias of "
                        + copy.name() + " for it: " + TargetRefusal.cause(why) + ".");
        }
        streamTemplate(next.name()).ifPresent(obstacles::add);
        obstacles.addAll(rule.obstacles(ElasticVersion.parse(server.version())
                .map(ElasticVersion::major)
                .orElse(0)));
        long bytes = cluster.require(api -> api.layoutApi().primaryBytes(old));
        rule.lackOfRoom(bytes, cluster.ask(DataApi::capacity)).ifPresent(obstacles::add);
        return new DocumentCopy.Findings(
                obstacles, WantedCopy.aboutInference(copies).stream().toList());
    }

    /**
     * Gives the new index the dynamic fields that the old one has now, before a round copies their documents.
     *
     * @return the obstacle if it lacks other entries, and is left as it is
     */
    Optional<String> beforeRound(IndexDefinition old) {
        NewIndexRule rule = new NewIndexRule(old, wanted.newIndex());
        IndexDefinition stored = layout(rule.next().name());
        Optional<String> lacking = rule.lackingEntries(stored.body());
        ObjectNode mappings = rule.withDynamicFields(stored.mappings());
        if (lacking.isEmpty() && !mappings.equals(stored.mappings())) {
            cluster.require(api -> api.layoutApi().putMapping(stored.name(), mappings));
        }
        return lacking;
    }

    /** The obstacle if the new index lacks entries of the old one. A write block does not keep these from changing. */
    Optional<String> beforeSwitch(String old) {
        NewIndexBody next = wanted.newIndex();
        return new NewIndexRule(layout(old), next)
                .lackingEntries(layout(next.name()).body());
    }

    private IndexDefinition layout(String index) {
        return cluster.require(api -> api.layoutApi().layout(index));
    }

    /**
     * The obstacle if the name of the new index matches a template for data streams. The index would get the policy and
     * the pipeline of such a template.
     */
    private Optional<String> streamTemplate(String index) {
        Map<String, JsonNode> templates = cluster.require(
                        api -> api.definitionApi().definitions(Definition.Kind.IndexTemplate))
                .orElse(Map.of());
        return MatchingTemplates.winner(templates, index)
                .filter(name -> templates.get(name).has("data_stream"))
                .map(name -> "The name " + index + " matches the index template " + name
                        + ", which is for data streams. Choose another name.");
    }

    /**
     * The definition that the server would store for the new index, or why it refuses it. It also judges the
     * settings for after the switch, and the filters of the aliases. The aliases get other names for that, because
     * theirs are in use.
     */
    private Outcome<JsonNode> simulate(WantedCopy copy, NewIndexBody next) {
        ObjectNode body = copy.body();
        body.withObjectProperty("settings").setAll(next.settings());
        ObjectNode aliases = body.putObject("aliases");
        next.aliasesAtSwitch(copy.source().aliases(), Set.of())
                .forEach((alias, options) -> aliases.set("shardwright-simulated-" + aliases.size(), options));
        return cluster.ask(api -> api.layoutApi().tryIndex(body));
    }
}
