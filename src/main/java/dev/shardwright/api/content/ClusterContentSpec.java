package dev.shardwright.api.content;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.External;
import dev.shardwright.api.HasCluster;
import dev.shardwright.api.Reported;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** What a cluster must contain. The bodies have no types, so that each version of Elasticsearch gets all its fields. */
@JsonClassDescription(
        "What the cluster must contain: at most 500 objects, 500 settings and 1 MB. Bodies are those of the REST API of"
                + " Elasticsearch, and are passed on unchanged, except for the name of this resource in _meta or metadata.")
@ValidationRule(
        value = "has(self.clusterRef) != has(self.external)",
        message = "exactly one of clusterRef and external must be set: the cluster that gets the content")
@ValidationRule(
        value = "has(self.clusterRef) == has(oldSelf.clusterRef)"
                + " && (!has(self.clusterRef) || self.clusterRef == oldSelf.clusterRef)"
                + " && (!has(self.external) || !has(oldSelf.external) || self.external.url == oldSelf.external.url)",
        message = "the cluster cannot change: create a new ClusterContent")
@ValidationRule(
        value = "(has(self.componentTemplates) ? size(self.componentTemplates) : 0)"
                + " + (has(self.indexTemplates) ? size(self.indexTemplates) : 0)"
                + " + (has(self.ingestPipelines) ? size(self.ingestPipelines) : 0)"
                + " + (has(self.lifecyclePolicies) ? size(self.lifecyclePolicies) : 0)"
                + " + (has(self.synonymSets) ? size(self.synonymSets) : 0)"
                + " + (has(self.roles) ? size(self.roles) : 0)"
                + " + (has(self.roleMappings) ? size(self.roleMappings) : 0)"
                + " + (has(self.indices) ? size(self.indices) : 0)" + " <= " + ClusterContentSpec.MOST_OBJECTS,
        message =
                "a ClusterContent can have at most 500 objects in componentTemplates, indexTemplates, ingestPipelines,"
                        + " lifecyclePolicies, synonymSets, roles, roleMappings and indices together: move some to another ClusterContent")
@RecordBuilder
public record ClusterContentSpec(
        @Reported @JsonPropertyDescription("The ElasticCluster that gets the content. Either this or external.")
        ClusterRef clusterRef,

        @Reported @JsonPropertyDescription("A cluster that the operator does not run. Either this or clusterRef.")
        External external,

        @Reported(Reported.As.SETTINGS)
        @SchemaFrom(type = Object.class)
        @PreserveUnknownFields
        @JsonPropertyDescription(
                "Persistent cluster settings, flat or nested. A setting that you remove here is reset. Settings that"
                        + " the operator needs for drains, restarts and awareness are refused.")
        Map<String, Object> clusterSettings,

        @Reported(Reported.As.NAMES)
        @SchemaFrom(type = Object.class)
        @JsonPropertyDescription("Component templates by name, each with the body of PUT _component_template/<name>.")
        Map<String, Object> componentTemplates,

        @Reported(Reported.As.NAMES)
        @SchemaFrom(type = Object.class)
        @JsonPropertyDescription("Index templates by name, each with the body of PUT _index_template/<name>.")
        Map<String, Object> indexTemplates,

        @Reported(Reported.As.NAMES)
        @SchemaFrom(type = Object.class)
        @JsonPropertyDescription("Ingest pipelines by name, each with the body of PUT _ingest/pipeline/<name>.")
        Map<String, Object> ingestPipelines,

        @Reported(Reported.As.NAMES)
        @SchemaFrom(type = Object.class)
        @JsonPropertyDescription(
                "ILM policies by name, each with the body of PUT _ilm/policy/<name>, or with the content of its "
                        + "field policy. A delete phase does not check that a snapshot has the index.")
        Map<String, Object> lifecyclePolicies,

        @Reported(Reported.As.NAMES)
        @SchemaFrom(type = Object.class)
        @JsonPropertyDescription(
                "Synonym sets by name, each with the body of PUT _synonyms/<name> and at most 10,000 rules. They need"
                        + " Elasticsearch 8.10. If an index cannot load new rules, the earlier ones are put back.")
        Map<String, Object> synonymSets,

        @Reported(Reported.As.NAMES)
        @SchemaFrom(type = Object.class)
        @JsonPropertyDescription(
                "Roles by name, each with the body of PUT _security/role/<name>. Built-in roles, and those in "
                        + "spec.auth.roles of the ElasticCluster, are refused.")
        Map<String, Object> roles,

        @Reported(Reported.As.NAMES)
        @SchemaFrom(type = Object.class)
        @JsonPropertyDescription("Role mappings by name, each with the body of PUT _security/role_mapping/<name>.")
        Map<String, Object> roleMappings,

        @Reported(Reported.As.NAMES)
        @SchemaFrom(type = Object.class)
        @JsonPropertyDescription(
                "Indices by name, each with the body of PUT <name>: settings, mappings and aliases. An index is "
                        + "created once. Later the operator only adds fields and aliases, and sets dynamic settings. With "
                        + "copyFrom: <old index>, it gets the documents of that index, and then its aliases. The copy "
                        + "waits while the old index has an entry that this one lacks, unless the list drop has its path.")
        Map<String, Object> indices,

        @Reported
        @JsonPropertyDescription(
                "The rate and the pods of the copies for copyFrom. A change begins a running copy again.")
        CopyJobSpec copyJob,

        @Reported
        @JsonPropertyDescription(
                "What happens with an object or setting that exists and was not created by this resource. Refuse: it"
                        + " is not changed, and the status names it. Adopt: this resource manages it from now on, unless"
                        + " another ClusterContent does. Default Refuse.")
        Existing existing,

        @Reported
        @JsonPropertyDescription(
                "What happens with an object when it leaves the spec, and with objects and settings when this resource"
                        + " is deleted. Retain: they stay in the cluster. Delete: they are removed. Indices and their"
                        + " aliases always stay. Default Retain.")
        DeletionPolicy deletionPolicy,

        @Reported
        @JsonPropertyDescription("true: nothing is changed. status.changes lists what would change. Default false.")
        Boolean dryRun)
        implements HasCluster {
    public static final int MOST_OBJECTS = 500;

    /** What happens with objects of others. */
    public enum Existing {
        Refuse,
        Adopt
    }

    /** What happens with objects that are no longer declared. */
    public enum DeletionPolicy {
        Retain,
        Delete
    }

    public ClusterContentSpec {
        clusterSettings = inOrder(clusterSettings);
        componentTemplates = inOrder(componentTemplates);
        indexTemplates = inOrder(indexTemplates);
        ingestPipelines = inOrder(ingestPipelines);
        lifecyclePolicies = inOrder(lifecyclePolicies);
        synonymSets = inOrder(synonymSets);
        roles = inOrder(roles);
        roleMappings = inOrder(roleMappings);
        indices = inOrder(indices);
        existing = existing == null ? Existing.Refuse : existing;
        deletionPolicy = deletionPolicy == null ? DeletionPolicy.Retain : deletionPolicy;
        dryRun = Boolean.TRUE.equals(dryRun);
    }

    private static Map<String, Object> inOrder(Map<String, Object> bodies) {
        return bodies == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(bodies));
    }
}
