package dev.shardwright.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The advice to create index templates that come before those of the target. Elasticsearch writes its own templates again
 * at an upgrade, so only another template lasts.
 */
final class OwnTemplates {
    /**
     * The most characters of a template that the advice prints. The status repeats the message, which can have three of
     * these commands, and stays below 50 kB with this limit.
     */
    private static final int LONGEST_BODY = 3_000;

    /** The date or the number at the end of a name, with its first digit and all further digits of its first part. */
    private static final Pattern NUMBERED = Pattern.compile("(.*?[-_.])(\\d)(\\d*+)[-_.\\d]*+");

    private final Migration migration;
    private final Set<String> names;
    private final Set<Long> priorities = new HashSet<>();

    /**
     * Notes the names and priorities that are taken.
     *
     * @param templates the index templates of the target
     */
    OwnTemplates(Migration migration, Map<String, JsonNode> templates) {
        this.migration = migration;
        this.names = new HashSet<>(templates.keySet());
        templates.values().forEach(one -> priorities.add(one.path("priority").asLong()));
    }

    /**
     * The pattern for the next indices of a series. It keeps the first digit of a year or of a counter with leading zeros,
     * so that it does not take a data stream such as logs-app-default from its template.
     */
    static String series(String index) {
        Matcher name = NUMBERED.matcher(index);
        if (!name.matches()) {
            return index;
        }
        return name.group(1) + (name.group(3).length() >= 3 ? name.group(2) : "") + "*";
    }

    /**
     * The advice to create one template for these patterns. Each call gives another name and priority: the server
     * refuses equal priorities for patterns that overlap.
     *
     * @param above the priority of the template that applies now
     * @param wanted what the source gives to these names, by its templates ofSource
     */
    Message advice(Collection<String> patterns, long above, NextIndex wanted, List<Definition> ofSource) {
        long priority = above + 1;
        while (!priorities.add(priority)) {
            priority++;
        }
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        patterns.forEach(body.putArray("index_patterns")::add);
        body.put("priority", priority);
        wanted.stream().ifPresent(options -> body.set("data_stream", options));
        if (!wanted.content().isEmpty()) {
            body.set("template", wanted.content());
        }
        if (body.toString().length() > LONGEST_BODY) {
            return Message.of(
                    "",
                    "To prevent that, create an index template on the target with the priority " + priority
                            + ", the patterns "
                            + ShortList.of(patterns) + ", and all that the source has for these names"
                            + (ofSource.isEmpty()
                                    ? ""
                                    : " in "
                                            + ShortList.of(ofSource.stream()
                                                    .map(Definition::toString)
                                                    .toList())));
        }
        return TargetRequest.of(
                migration,
                "To prevent that for " + ShortList.of(patterns)
                        + ", create a template of your own with a higher priority",
                "PUT",
                "/_index_template/" + UrlText.of(freeName()),
                body.toString());
    }

    private String freeName() {
        String prefix = migration.getMetadata().getName() + "-";
        int number = 1;
        while (!names.add(prefix + number)) {
            number++;
        }
        return prefix + number;
    }
}
