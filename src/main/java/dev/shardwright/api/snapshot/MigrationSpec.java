package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Copies;
import dev.shardwright.api.Reported;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/** The source, the target, and how the documents get from one to the other. */
@JsonClassDescription("The source, the target, and how the documents get from one to the other.")
@RecordBuilder
@ValidationRule(
        value = "has(self.repository) || (has(self.method) && self.method == 'Documents')",
        message = "repository is required for a copy by snapshots: add it, or set method: Documents, which needs none")
@ValidationRule(
        value = "!has(self.method) || self.method != 'Documents' || has(self.target.clusterRef)",
        message = "with method Documents, the target must be an ElasticCluster: set target.clusterRef")
@ValidationRule(
        value = "has(self.newIndex) || !has(self.source.clusterRef) || !has(self.target.clusterRef)"
                + " || self.source.clusterRef.name != self.target.clusterRef.name",
        message = "source and target are the same cluster")
@ValidationRule(
        value = "!has(self.source.external) || !has(self.target.external)"
                + " || self.source.external.url != self.target.external.url",
        message = "source and target are the same cluster")
@ValidationRule(
        value = "!has(self.cutover) || self.verification != 'None'",
        message = "a cutover needs a comparison: set verification to Counts or CountsAndSamples, or remove cutover")
@ValidationRule(
        value = "!has(self.newIndex) || (has(self.method) && self.method == 'Documents' && has(self.source.clusterRef)"
                + " && has(self.target.clusterRef) && self.source.clusterRef.name == self.target.clusterRef.name"
                + " && has(self.indices) && size(self.indices) == 1 && !has(self.rename)"
                + " && has(self.cutover) && self.cutover.move == 'Proceed' && !has(self.cutover.service))",
        message = "the operator sets newIndex for copyFrom in a ClusterContent: make the change there")
public record MigrationSpec(
        @Reported @Required @JsonPropertyDescription("The cluster from which the documents are copied.")
        MigrationSide source,

        @Reported
        @Required
        @JsonPropertyDescription(
                "The cluster to which the documents are copied. The repository is registered read-only there.")
        MigrationSide target,

        @Reported
        @JsonPropertyDescription("Snapshots (default): copies files through the repository. Documents: a Job reads each"
                + " document and writes it to the target. This needs no repository, and also works for OpenSearch and"
                + " for Elasticsearch since 5.5.")
        Method method,

        @Reported @JsonPropertyDescription("true: only checks both clusters, and changes nothing. Remove it to start.")
        Boolean dryRun,

        @Reported @JsonPropertyDescription("The storage that both clusters can use. Not used by method Documents.")
        MigrationRepository repository,

        @Reported
        @Size(max = 1000)
        @JsonPropertyDescription(
                "Indices and data streams: names, and patterns with * and a leading - to leave some out. Default:"
                        + " all that are not hidden. With snapshots and a cutover, only indices: a data stream cannot"
                        + " be updated by a second restore.")
        List<String> indices,

        @Reported @JsonPropertyDescription("Other names on the target. Default: the same names.")
        Rename rename,

        @Reported(Reported.As.SETTINGS)
        @SchemaFrom(type = Object.class)
        @PreserveUnknownFields
        @JsonPropertyDescription("Index settings during the restore. Afterwards the values from the snapshot are"
                + " set again. Default: number_of_replicas: 0 and refresh_interval: -1. With method Documents, they apply to"
                + " the first copy, and the values of the source follow. {} changes no setting.")
        Map<String, Object> indexSettings,

        @Reported
        @Size(max = 40)
        @JsonPropertyDescription("Index settings that are left out of the copied indices and templates, with * for any"
                + " characters, for example index.routing.allocation.require.box. A change applies to the next round."
                + " Always left out: allocation filters with IDs of nodes, and for an Elasticsearch target"
                + " index.opendistro.* and index.plugins.*.")
        List<String> ignoreIndexSettings,

        @Reported
        @JsonPropertyDescription("Exceptions to the pipelines, templates and policies that are copied. Default: those"
                + " that the indices need are copied if the target lacks them, and the Migration waits while one differs"
                + " there or cannot be copied. Can be changed at any time.")
        MigrationDefinitions definitions,

        @Reported
        @Default("Counts")
        @JsonPropertyDescription(
                "How the copy is checked: Counts (default), CountsAndSamples or None. A cutover needs one"
                        + " of the first two. Method Documents always compares all documents.")
        Verification verification,

        @Reported
        @JsonPropertyDescription("How the application is switched to the target. Default: it is not switched, and"
                + " the Migration ends after the first copy. To decide later, set cutover.move: Wait.")
        Cutover cutover,

        @Reported
        @Size(max = 20)
        @ValidationRule(value = RestoreSpec.RATE, message = RestoreSpec.RATE_MESSAGE)
        @JsonPropertyDescription(RestoreSpec.RATE_DESCRIPTION
                + " With method Documents: how fast all pods together read from the source. Default: 20mb.")
        String maxBytesPerSec,

        @Reported
        @Min(1)
        @Max(32)
        @JsonPropertyDescription("With method Documents: how many pods share the work. Default: 1.")
        Integer pods,

        @Reported(Reported.As.OBJECT)
        @SchemaFrom(type = Object.class)
        @PreserveUnknownFields
        @JsonPropertyDescription("With method Documents: changes to the pod template of the Job, such as tolerations,"
                + " resources and imagePullSecrets, merged as in an ElasticCluster. The name of the container is copy. A"
                + " change replaces the pods, and they continue the copy.")
        Map<String, Object> podTemplate,

        @Reported
        @JsonPropertyDescription(
                "Set by the operator for copyFrom in a ClusterContent: the index that takes the place of"
                        + " the one in indices, in the same cluster.")
        NewIndex newIndex) {

    public enum Method {
        Snapshots,
        Documents
    }

    public MigrationSpec {
        indices = Copies.of(indices);
        ignoreIndexSettings = Copies.of(ignoreIndexSettings);
        verification = verification == null ? Verification.Counts : verification;
    }

    public boolean copiesDocuments() {
        return method == Method.Documents;
    }

    /** Whether it copies one index to a new one in the same cluster. */
    public boolean replacesIndex() {
        return newIndex != null;
    }

    public boolean onlyChecks() {
        return Boolean.TRUE.equals(dryRun);
    }

    /** The storage location that both clusters use. */
    @ValidationRule(
            value = "has(self.s3) != has(self.fs)",
            message = "exactly one of s3 and fs must be set: the storage that both clusters can use")
    public record MigrationRepository(
            @Reported
            @Size(min = 1, max = 200)
            @JsonPropertyDescription("Name of the repository in both clusters. Default: the name of this resource.")
            String name,

            @Reported @JsonPropertyDescription("A bucket of Amazon S3 or of an S3-compatible service.")
            S3Location s3,

            @Reported @JsonPropertyDescription("A file system that all nodes of both clusters share.")
            FsLocation fs,

            @Reported(Reported.As.SETTINGS)
            @Size(max = 30)
            @JsonPropertyDescription("Additional settings of the repository on both clusters, with the names that"
                    + " Elasticsearch uses, for example max_snapshot_bytes_per_sec: 80mb, which limits the load on the"
                    + " source.")
            Map<String, String> settings) {

        public MigrationRepository {
            settings = Copies.of(settings);
        }
    }
}
