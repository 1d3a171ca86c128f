package dev.shardwright.content.plan.objects;

import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.base.elasticsearch.content.ContentKind;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The fields of the spec, in the order in which they are applied: each can need those before it. */
public enum Section {
    Settings("clusterSettings", null, ClusterContentSpec::clusterSettings),
    Synonyms("synonymSets", ContentKind.SynonymSet, ClusterContentSpec::synonymSets),
    Policies("lifecyclePolicies", ContentKind.LifecyclePolicy, ClusterContentSpec::lifecyclePolicies),
    Pipelines("ingestPipelines", ContentKind.Pipeline, ClusterContentSpec::ingestPipelines),
    Components("componentTemplates", ContentKind.ComponentTemplate, ClusterContentSpec::componentTemplates),
    Templates("indexTemplates", ContentKind.IndexTemplate, ClusterContentSpec::indexTemplates),
    Indices("indices", null, ClusterContentSpec::indices),
    Roles("roles", ContentKind.Role, ClusterContentSpec::roles),
    RoleMappings("roleMappings", ContentKind.RoleMapping, ClusterContentSpec::roleMappings);

    private final String field;
    private final ContentKind kind;

    @SuppressWarnings("ImmutableEnumChecker") // a method reference
    private final Function<ClusterContentSpec, Map<String, Object>> bodies;

    Section(String field, ContentKind kind, Function<ClusterContentSpec, Map<String, Object>> bodies) {
        this.field = field;
        this.kind = kind;
        this.bodies = bodies;
    }

    public String field() {
        return field;
    }

    /** The kind of the objects in this section; empty for settings and indices, which are not replaced as a whole. */
    public Optional<ContentKind> kind() {
        return Optional.ofNullable(kind);
    }

    public Map<String, Object> in(ClusterContentSpec spec) {
        return bodies.apply(spec);
    }

    public ObjectId named(String name) {
        return new ObjectId(this, name);
    }
}
