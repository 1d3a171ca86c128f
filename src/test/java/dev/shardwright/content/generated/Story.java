package dev.shardwright.content.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ContentFinding;
import dev.shardwright.content.ContentPasses;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** A ClusterContent, a part of a cluster, and random steps that change the one or the other. */
abstract class Story {
    final Server server;
    final Vocabulary words;
    final ContentPasses resource;

    ObjectNode spec = Server.json("existing: Adopt");

    private final List<String> steps = new ArrayList<>();

    Story(Server server, Vocabulary words) {
        this.server = server;
        this.words = words;
        this.resource = server.resource("generated", new TreeMap<>());
    }

    /** Creates what exists before the resource. */
    abstract void begin();

    /** Changes the spec or the cluster, and notes what the cluster has then. */
    abstract void change();

    /** Checks the first three properties. Returns whether everything declared is in effect. */
    abstract boolean judge();

    /** Removes all that the story has created. */
    abstract void end();

    /** One change, the passes of the operator, and the four properties. */
    final void step() {
        ObjectNode earlier = spec.deepCopy();
        change();
        if (!spec.equals(earlier) || resource.status() == null) {
            steps.add("spec " + spec);
            resource.edit(spec);
        }
        resource.settle().stream()
                .filter(write -> !write.matches("(record|status|event) .*"))
                .forEach(write -> steps.add("  operator: " + write));
        steps.add("  " + resource.ready().getReason() + ": " + resource.ready().getMessage());
        assertThat(resource.status().changes()).as("changes that do not end").isEmpty();
        assertThat(resource.ready().getStatus()).as("Ready").isEqualTo(judge() ? "True" : "False");
        assertThat(resource.pass()).as("the writes of a second pass").isEmpty();
    }

    /** A request of another client. It may be refused. */
    final boolean other(String method, String path, JsonNode body) {
        boolean isAccepted = server.send(method, path, body).isAccepted();
        steps.add(method + " " + path + " " + (body == null ? "" : body) + (isAccepted ? "" : " (refused)"));
        return isAccepted;
    }

    final void loseStatus() {
        steps.add("the resource loses its status");
        resource.resource.setStatus(null);
    }

    final boolean isStalled() {
        return resource.status() != null && !resource.status().problems().isEmpty();
    }

    static List<String> reasons(List<ContentFinding> findings, String object) {
        return findings.stream()
                .filter(finding -> finding.object().equals(object))
                .map(ContentFinding::reason)
                .toList();
    }

    final String describe() {
        return String.join("\n", steps) + "\nspec " + spec + "\nstatus " + Serialization.asJson(resource.status());
    }
}
