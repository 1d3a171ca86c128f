package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.Roles;
import dev.shardwright.base.elasticsearch.layout.IndexEntries;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.content.plan.effect.BodyFormRule;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.OwnerMark;
import dev.shardwright.content.plan.objects.Section;
import dev.shardwright.content.plan.synonyms.SynonymSets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The names and bodies that are refused without asking the cluster. */
public final class ContentSpecRule {
    /** The component templates in which the operator keeps its records. */
    public static final String OWN_TEMPLATES = "shardwright-";

    private static final String OWN_ROLES = "shardwright_";
    private static final int LONGEST_NAME = 255;

    private static final Pattern ONE_OBJECT = Pattern.compile("(?![-_+<]|\\.{1,2}$)[^*,\\p{Cntrl}]+");
    private static final Pattern DROPPED = Pattern.compile("(mappings|settings|roles)([.].+)?");
    private static final Pattern ONE_INDEX = Pattern.compile("(?![-_+.])[^*,\\\\/?\"<>|#: \\p{Cntrl}]+");

    private static final String ALLOCATION = ClusterSettings.PREFIX;

    /** Why a cluster setting cannot be declared, by its name or by the group that contains it. */
    private static final Map<String, String> RESERVED = Map.of(
            ALLOCATION + ClusterSettings.DRAIN_KEY,
            "the operator drains nodes with it. To remove a node, lower the replicas of its pool",
            ALLOCATION + "include." + ClusterSettings.DRAIN_ATTRIBUTE,
            "the operator drains nodes with this attribute",
            ALLOCATION + "require." + ClusterSettings.DRAIN_ATTRIBUTE,
            "the operator drains nodes with this attribute",
            ALLOCATION + "enable",
            "drains and restarts need shards to be allocated. For a short maintenance, use the API",
            ALLOCATION + "awareness",
            "the operator keeps copies of a shard on different hosts and zones with it. Use spec.placement of the"
                    + " ElasticCluster",
            "cluster.blocks",
            "it blocks all changes, also those of the operator. For a short maintenance, use the API");

    private ContentSpecRule() {}

    /**
     * Why the name or the body of an object is refused; empty if it is not.
     *
     * @param isManaged whether the operator runs the cluster
     */
    static Optional<ObjectFinding> problem(ObjectId id, JsonNode body, boolean isManaged) {
        return invalidName(id)
                .or(() -> invalidBody(id, body))
                .map(why -> new ObjectFinding(id, ContentReason.InvalidSpec, why))
                .or(() -> reserved(id, isManaged).map(why -> new ObjectFinding(id, ContentReason.Reserved, why)));
    }

    /** Whether it is a cluster setting that no spec can have, whatever its value. */
    public static boolean isForbiddenSetting(ObjectId id, boolean isManaged) {
        return id.section() == Section.Settings
                && invalidName(id).or(() -> reserved(id, isManaged)).isPresent();
    }

    private static Optional<String> invalidName(ObjectId id) {
        if (id.section() == Section.Indices) {
            return invalidIndexName("the name", id.name());
        }
        return isValid(ONE_OBJECT, id.name())
                ? Optional.empty()
                : Optional.of("the name must select one object: use 1 to 255 bytes without * and commas, that do not"
                        + " begin with -, _, + or <");
    }

    private static Optional<String> invalidIndexName(String what, String name) {
        return isValid(ONE_INDEX, name)
                ? Optional.empty()
                : Optional.of(what + " is not valid: use 1 to 255 bytes without spaces and *,\\/?\"<>|#: that do not"
                        + " begin with -, _, + or a dot");
    }

    private static boolean isValid(Pattern form, String name) {
        return name.getBytes(StandardCharsets.UTF_8).length <= LONGEST_NAME
                && form.matcher(name).matches();
    }

    private static Optional<String> invalidBody(ObjectId id, JsonNode body) {
        if (id.section() == Section.Settings) {
            return body.valueStream().anyMatch(JsonNode::isContainerNode)
                    ? Optional.of("a list may contain only texts, numbers and booleans")
                    : Optional.empty();
        }
        if (!body.isObject()) {
            return Optional.of("the body must be an object");
        }
        if (id.section() == Section.Synonyms) {
            return SynonymSets.problem(body);
        }
        List<String> objects = new ArrayList<>(List.of(OwnerMark.place(id.section())));
        if (id.section() == Section.Indices) {
            objects.addAll(List.of("/settings", "/mappings", "/aliases"));
        }
        return objects.stream()
                .filter(place -> !body.at(place).isObject()
                        && !body.at(place).isMissingNode()
                        && !body.at(place).isNull())
                .map(place -> place.substring(1).replace('/', '.') + " must be an object")
                .findFirst()
                .or(() -> BodyFormRule.problem(id.section(), body))
                .or(() -> id.section() == Section.Indices ? invalidIndex(body) : Optional.empty());
    }

    /**
     * Why the field copyFrom of an index is not valid; empty if it is valid or absent.
     *
     * @param indices the bodies of all indices of the spec
     */
    static Optional<String> invalidCopy(String index, JsonNode indices, boolean isManaged) {
        JsonNode source = indices.path(index).path(CopyFrom.KEY);
        if (source.isMissingNode() || source.isNull()) {
            return Optional.empty();
        }
        if (!source.isTextual()) {
            return Optional.of("copyFrom must be the name of one index, as a text");
        }
        if (!isManaged) {
            return Optional.of(
                    "copyFrom needs spec.clusterRef, because the operator cannot give its Job a login for an external cluster");
        }
        if (CopyFrom.chain(indices.path(index), indices::get).contains(index)) {
            return Optional.of(
                    "copyFrom leads back to this index: name the old index in the new one, and remove the field from the old one");
        }
        return invalidIndexName("copyFrom", source.asText()).or(() -> indices.path(index)
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(key -> !Set.of(CopyFrom.KEY, IndexEntries.DROP, "settings", "mappings", "aliases")
                        .contains(key))
                .map(key -> "an index has only copyFrom, drop, settings, mappings and aliases: move or remove " + key)
                .findFirst());
    }

    private static Optional<String> invalidIndex(JsonNode body) {
        JsonNode drop = body.path(IndexEntries.DROP);
        if (body.hasNonNull(IndexEntries.DROP)
                && !(drop.isArray()
                        && drop.valueStream()
                                .allMatch(path -> DROPPED.matcher(path.asText()).matches()))) {
            return Optional.of("drop must be a list of paths that begin with mappings, settings or roles, such as"
                    + " [mappings.properties.price, settings.index.default_pipeline]");
        }
        for (Map.Entry<String, JsonNode> alias : body.path("aliases").properties()) {
            Optional<String> ofName = invalidIndexName("the alias " + alias.getKey(), alias.getKey());
            if (ofName.isPresent()) {
                return ofName;
            }
            if (!alias.getValue().isObject()) {
                return Optional.of("the alias " + alias.getKey() + " must be an object, for example {}");
            }
        }
        return Bodies.indexSettings(body.path("settings")).keySet().stream()
                .filter(key -> !isValid(ONE_OBJECT, key))
                .map(key -> "the setting " + key + " must not contain * or a comma")
                .findFirst();
    }

    private static Optional<String> reservedSetting(String name, boolean isManaged) {
        if (HeldSettings.isReserved(name)) {
            return Optional.of("the operator records its temporary settings with it. Use another name");
        }
        return RESERVED.entrySet().stream()
                .filter(group -> (name + ".").startsWith(group.getKey() + "."))
                .filter(group -> isManaged || !group.getKey().startsWith(ALLOCATION))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static Optional<String> reserved(ObjectId id, boolean isManaged) {
        String name = id.name();
        return switch (id.section()) {
            case Settings -> reservedSetting(name, isManaged).map(why -> "this setting cannot be declared: " + why);
            case Components -> ownPrefix(OWN_TEMPLATES, name);
            case Synonyms -> ownPrefix(SynonymSets.OWN, name);
            case Roles -> ownPrefix(OWN_ROLES, name);
            default -> Optional.empty();
        };
    }

    private static Optional<String> ownPrefix(String prefix, String name) {
        return name.startsWith(prefix)
                ? Optional.of("names that begin with " + prefix + " belong to the operator: choose another name")
                : Optional.empty();
    }
}
