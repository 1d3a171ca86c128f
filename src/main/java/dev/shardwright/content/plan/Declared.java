package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Section;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The objects and settings of a spec.
 *
 * @param bodies those that are valid. The body of a setting is its value
 * @param invalid the others
 * @param mayCopy whether the spec may use copyFrom
 */
public record Declared(Map<ObjectId, JsonNode> bodies, Map<ObjectId, ObjectFinding> invalid, boolean mayCopy) {
    public static final Declared NOTHING = new Declared(Map.of(), Map.of(), false);

    private static final int MOST_BYTES = 1 << 20;

    public static Declared of(ClusterContentSpec spec) {
        Map<ObjectId, JsonNode> bodies = new TreeMap<>();
        Map<ObjectId, ObjectFinding> invalid = new TreeMap<>();
        for (Section section : Section.values()) {
            JsonNode all = Bodies.of(section.in(spec));
            for (Map.Entry<String, JsonNode> object :
                    section == Section.Settings ? Bodies.flat(all) : all.properties()) {
                ObjectId id = section.named(object.getKey());
                JsonNode body = section == Section.Policies ? policy(object.getValue()) : object.getValue();
                ContentSpecRule.problem(id, body, spec.clusterRef() != null)
                        .ifPresent(problem -> invalid.put(id, problem));
                if (section == Section.Indices) {
                    ContentSpecRule.invalidCopy(id.name(), all, spec.clusterRef() != null)
                            .ifPresent(why ->
                                    invalid.putIfAbsent(id, new ObjectFinding(id, ContentReason.InvalidSpec, why)));
                }
                if (bodies.put(id, body) != null) {
                    invalid.put(
                            id,
                            new ObjectFinding(
                                    id,
                                    ContentReason.InvalidSpec,
                                    "it is declared twice, flat and nested: remove one"));
                }
            }
        }
        bodies.keySet().removeAll(invalid.keySet());
        return new Declared(bodies, invalid, spec.clusterRef() != null);
    }

    /**
     * The content of a policy, whether or not it is wrapped in the field policy. The request has that field, and the
     * list of policies does not. Users copy from both.
     */
    private static JsonNode policy(JsonNode body) {
        return body.size() == 1 && body.has("policy") ? body.get("policy") : body;
    }

    /** Which limit a spec exceeds; empty if none. */
    public static Optional<String> excess(ClusterContentSpec spec) {
        return excess(spec, bytes(spec));
    }

    /** Which limit a spec exceeds, if its {@link #bytes} are known already; empty if none. */
    public static Optional<String> excess(ClusterContentSpec spec, long bytes) {
        int objects = 0;
        for (Section section : Section.values()) {
            objects += section == Section.Settings ? 0 : section.in(spec).size();
        }
        int settings = Bodies.flat(Bodies.of(spec.clusterSettings())).size();
        int most = ClusterContentSpec.MOST_OBJECTS;
        return Stream.of(
                        objects > most ? "spec has " + objects + " objects, and the limit is " + most : "",
                        settings > most
                                ? "spec.clusterSettings has " + settings + " settings, and the limit is " + most
                                : "",
                        bytes > MOST_BYTES
                                ? "spec has " + bytes + " bytes as JSON, and the limit is 1 MB (" + MOST_BYTES
                                        + " bytes)"
                                : "")
                .filter(excess -> !excess.isEmpty())
                .findFirst()
                .map(excess -> excess + ". Nothing is changed: move a part to another ClusterContent");
    }

    /** The size of the objects and settings of a spec as JSON. */
    public static long bytes(ClusterContentSpec spec) {
        return Stream.of(Section.values())
                .mapToLong(section -> Bodies.bytes(section.in(spec)))
                .sum();
    }

    public boolean has(ObjectId id) {
        return bodies.containsKey(id) || invalid.containsKey(id);
    }

    int size() {
        return bodies.size() + invalid.size();
    }

    /** The valid bodies of a section, by name. */
    public Map<String, JsonNode> in(Section section) {
        Map<String, JsonNode> named = new TreeMap<>();
        bodies.forEach((id, body) -> {
            if (id.section() == section) {
                named.put(id.name(), body);
            }
        });
        return named;
    }
}
