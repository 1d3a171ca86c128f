package dev.shardwright.base.elasticsearch.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.elasticsearch.answer.FlatSettings;
import dev.shardwright.base.elasticsearch.http.Request;
import dev.shardwright.base.kubernetes.Remedies;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The settings that were set through the API of a cluster. */
public record DynamicSettings(
        FlatSettings persistent, @JsonProperty("transient") FlatSettings temporary) {
    /** The pattern for all settings that an upgrade has archived. */
    public static final List<String> ARCHIVED = List.of("archived.*");

    /** The request for them, with the value that is in force. */
    public static Request<Map<String, String>> request() {
        return Request.get(
                "/_cluster/settings?master_timeout=3s&flat_settings=true",
                DynamicSettings.class,
                DynamicSettings::inForce);
    }

    /** The command with which a user removes these settings. */
    public static Remedy removal(String description, Collection<String> names, Remedies remedies) {
        String nulls =
                names.stream().map(name -> new TextNode(name) + ": null").collect(Collectors.joining(", ", "{", "}"));
        return remedies.plugin(
                description,
                "es",
                "PUT",
                "/_cluster/settings",
                "{\"persistent\": " + nulls + ", \"transient\": " + nulls + "}");
    }

    private Map<String, String> inForce() {
        Map<String, String> all = new HashMap<>(persistent.values());
        all.putAll(temporary.values());
        return Map.copyOf(all);
    }
}
