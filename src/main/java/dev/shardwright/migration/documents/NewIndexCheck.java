package dev.shardwright.migration.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.definition.MatchingTemplates;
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

/** The checks before an index is copied within its cluster. They change nothing. */
record NewIndexCheck(TargetCluster cluster, WantedCopies wanted) {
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
        refusal(copy, next).ifPresent(obstacles::add);
        streamTemplate(next.name()).ifPresent(obstacles::add);
        obstacles.addAll(rule.obstacles(ElasticVersion.parse(server.version())
                .map(ElasticVersion::major)
                .orElse(0)));
        long bytes = cluster.require(api -> api.layoutApi().primaryBytes(old));
        rule.lackOfRoom(bytes, cluster.ask(DataApi::capacity)).ifPresent(obstacles::add);
        return new DocumentCopy.Findings(obstacles, rule.remarks());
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
     * Why the server refuses the definition of the new index, by a simulation; empty if it does not. It also judges the
     * settings for after the switch, and the filters of the aliases. The aliases get other names for that, because
     * theirs are in use.
     */
    private Optional<String> refusal(WantedCopy copy, NewIndexBody next) {
        ObjectNode body = copy.body();
        body.withObjectProperty("settings").setAll(next.settings());
        ObjectNode aliases = body.putObject("aliases");
        next.aliasesAtSwitch(copy.source().aliases(), Set.of())
                .forEach((alias, options) -> aliases.set("shardwright-simulated-" + aliases.size(), options));
        if (cluster.ask(api -> api.layoutApi().tryIndex(body)) instanceof Outcome.Refused<Done>(var why)) {
            return Optional.of("Elasticsearch refuses the definition of " + copy.target() + ", or an alias of "
                    + copy.name() + " for it: " + TargetRefusal.cause(why) + ".");
        }
        return Optional.empty();
    }
}
