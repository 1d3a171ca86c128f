package dev.shardwright.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.Legacy;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.definition.PolicyWriter;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.content.plan.ContentPlan;
import dev.shardwright.content.plan.Declared;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.OwnerMark;
import dev.shardwright.content.plan.objects.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Adds to each declared ILM policy for which privileges it is saved, because ILM runs it with the roles that its writer
 * had. So it is saved again when they change, and if an earlier release has saved it without a check. The mark is
 * in the policy and not in the record, because a restore can bring back the one without the other.
 *
 * @param declared the spec with these marks. A policy that its writer could not run is not valid in it
 */
@Legacy(upTo = "acd519a3", partly = true)
record PolicyAccess(Declared declared, List<ObjectFinding> warnings) {
    private static final String MARK = "shardwright_privileges_checked";
    private static final String ALL = "*";

    /**
     * Marks the policies of a spec. For an external cluster, it first asks which indices the user can manage.
     *
     * @param isExternal false for an ElasticCluster, whose roles the operator defines for good
     */
    static PolicyAccess of(Declared spec, boolean isExternal, TargetCluster cluster) {
        Map<ObjectId, JsonNode> bodies = new TreeMap<>(spec.bodies());
        Map<ObjectId, ObjectFinding> invalid = new TreeMap<>(spec.invalid());
        List<ObjectFinding> warnings = new ArrayList<>();
        Set<String> policies = spec.in(Section.Policies).keySet();
        if (!isExternal || policies.isEmpty()) {
            policies.forEach(name -> mark(bodies, name, BooleanNode.TRUE));
            return new PolicyAccess(new Declared(bodies, invalid, spec.mayCopy()), warnings);
        }
        Map<String, Set<String>> indices = indicesByPolicy(spec);
        Set<String> asked = new TreeSet<>(Set.of(ALL));
        indices.values().forEach(asked::addAll);
        PolicyWriter.User user = cluster.require(api -> api.contentApi().policyUser(List.copyOf(asked)));
        boolean managesAll = !user.unmanageable().contains(ALL);
        for (String name : policies) {
            ObjectId id = Section.Policies.named(name);
            Set<String> managed = managesAll ? Set.of(ALL) : indices.getOrDefault(name, Set.of());
            List<String> lacking =
                    managed.stream().filter(user.unmanageable()::contains).toList();
            if (!lacking.isEmpty()) {
                bodies.remove(id);
                invalid.put(id, missing(id, lacking));
                continue;
            }
            mark(bodies, name, TextNode.valueOf(Digest.shortOf(new TreeSet<>(user.roles()) + " " + managed)));
            if (managed.isEmpty()) {
                warnings.add(limited(id));
            }
        }
        return new PolicyAccess(new Declared(bodies, invalid, spec.mayCopy()), warnings);
    }

    /** Adds the warnings about policies to a plan. */
    ContentPlan warn(ContentPlan plan) {
        List<ObjectFinding> all =
                Stream.concat(warnings.stream(), plan.warnings().stream()).toList();
        return new ContentPlan(plan.changes(), plan.problems(), all, plan.record());
    }

    private static void mark(Map<ObjectId, JsonNode> bodies, String policy, JsonNode value) {
        ObjectId id = Section.Policies.named(policy);
        ObjectNode marked = bodies.get(id).deepCopy();
        marked.withObject(OwnerMark.place(Section.Policies)).set(MARK, value);
        bodies.put(id, marked);
    }

    /** The names and patterns of the indices to which the spec gives a policy. */
    private static Map<String, Set<String>> indicesByPolicy(Declared spec) {
        Map<String, Set<String>> indices = new TreeMap<>();
        spec.in(Section.Indices).forEach((name, body) -> policyIn(body)
                .ifPresent(policy -> indices.computeIfAbsent(policy, unused -> new TreeSet<>())
                        .add(name)));
        Map<String, JsonNode> components = spec.in(Section.Components);
        for (JsonNode template : spec.in(Section.Templates).values()) {
            Stream<JsonNode> parts = template.path("composed_of")
                    .valueStream()
                    .flatMap(name -> Stream.ofNullable(components.get(name.asText())));
            Optional<String> policy = Stream.concat(parts, Stream.of(template))
                    .flatMap(part -> policyIn(part.path("template")).stream())
                    .reduce((earlier, later) -> later);
            if (policy.isPresent()) {
                JsonNode patterns = template.path("index_patterns");
                (patterns.isTextual() ? Stream.of(patterns) : patterns.valueStream())
                        .map(JsonNode::asText)
                        .forEach(indices.computeIfAbsent(policy.get(), unused -> new TreeSet<>())::add);
            }
        }
        return indices;
    }

    private static Optional<String> policyIn(JsonNode index) {
        return Optional.ofNullable(Bodies.indexSettings(index.path("settings")).get(PolicyState.POLICY))
                .map(JsonNode::asText);
    }

    private static ObjectFinding missing(ObjectId id, List<String> indices) {
        return new ObjectFinding(
                id,
                ContentReason.PrivilegeMissing,
                "ILM would run it as the user of spec.external: give that user the index privilege manage for "
                        + ShortList.of(indices));
    }

    private static ObjectFinding limited(ObjectId id) {
        return new ObjectFinding(
                id,
                ContentReason.PolicyLimited,
                "ILM runs it as the user of spec.external, who cannot manage all indices: make sure that this user has"
                        + " the index privilege manage for those that use the policy");
    }
}
