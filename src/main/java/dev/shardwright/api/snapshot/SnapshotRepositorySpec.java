package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.Copies;
import dev.shardwright.api.External;
import dev.shardwright.api.HasCluster;
import dev.shardwright.api.Reported;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/** On which cluster the repository is registered, and where it stores snapshots. */
@JsonClassDescription("On which cluster the repository is registered, and where it stores snapshots.")
@ValidationRule(
        value = "has(self.clusterRef) != has(self.external)",
        message = "exactly one of clusterRef and external must be set: on which cluster the repository is registered")
@ValidationRule(
        value =
                "[has(self.s3), has(self.fs), has(self.gcs), has(self.azure)].exists_one(isSet, isSet) || (has(self.external)"
                        + " && !has(self.s3) && !has(self.fs) && !has(self.gcs) && !has(self.azure))",
        message =
                "exactly one of s3, fs, gcs and azure must be set: where the snapshots are. Only for an external cluster,"
                        + " all of them can be left out")
@ValidationRule(
        value = "has(self.s3) || has(self.fs) || has(self.gcs) || has(self.azure) || !has(self.settings)"
                + " || self.settings.size() == 0",
        message = "settings has no effect without s3, fs, gcs or azure: the operator then uses the repository as it is"
                + " registered",
        fieldPath = ".settings")
@ValidationRule(
        value = "has(self.clusterRef) == has(oldSelf.clusterRef)"
                + " && (!has(self.clusterRef) || self.clusterRef == oldSelf.clusterRef)"
                + " && (!has(self.external) || !has(oldSelf.external) || self.external.url == oldSelf.external.url)",
        message = "the cluster of a repository cannot change: create a new SnapshotRepository")
@ValidationRule(
        value = "has(self.name) == has(oldSelf.name) && (!has(self.name) || self.name == oldSelf.name)",
        message = "name cannot change: create a new SnapshotRepository",
        fieldPath = ".name")
public record SnapshotRepositorySpec(
        @Reported @JsonPropertyDescription("The ElasticCluster on which it is registered. Either this or external.")
        ClusterRef clusterRef,

        @Reported
        @JsonPropertyDescription(
                "A cluster that the operator does not run. Either this or clusterRef. Without s3, fs, gcs and azure,"
                        + " the operator uses the repository as it is registered there, for example cs-automated-enc of an"
                        + " Amazon domain, and never registers or changes it.")
        External external,

        @Reported
        @Size(min = 1, max = 200)
        @ValidationRule(
                value = "!self.matches('[A-Z\\\\s\"*\\\\\\\\<>|,/?#]') && !self.startsWith('_')",
                message =
                        "name must be in lower case, without spaces and without the characters \" * \\\\ < > | , / ? #,"
                                + " and must not begin with _")
        @JsonPropertyDescription("Name of the repository in Elasticsearch. Default: the name of this resource.")
        String name,

        @Reported @JsonPropertyDescription("A bucket of Amazon S3 or of an S3-compatible service.")
        S3Location s3,

        @Reported @JsonPropertyDescription("A file system that every node shares.")
        FsLocation fs,

        @Reported @JsonPropertyDescription("A bucket of Google Cloud Storage.")
        GcsLocation gcs,

        @Reported @JsonPropertyDescription("A container of Azure Blob Storage.")
        AzureLocation azure,

        @Reported
        @JsonPropertyDescription(
                "true: the cluster only reads snapshots, which another cluster writes. If several clusters use the"
                        + " same storage location, only one of them may write. Default false.")
        Boolean readOnly,

        @Reported(Reported.As.SETTINGS)
        @Size(max = 30)
        @JsonPropertyDescription("Additional settings of the repository, with the names that Elasticsearch uses,"
                + " for example max_snapshot_bytes_per_sec: 80mb. Settings that have a field of their own are"
                + " refused.")
        Map<String, String> settings,

        @Reported
        @Size(min = 1, max = 64)
        @JsonPropertyDescription(
                "Names the cluster that has written here last, and will never run again. This cluster then writes in"
                        + " its place. A new cluster without restoreFrom starts empty, so restore the data first. The"
                        + " reasons SecondWriter and RecoveryBlocked have the command with the value.")
        String succeeds,

        @Reported
        @Default("Retain")
        @JsonPropertyDescription(
                "Retain (default): deleting this resource leaves the repository registered. Deregister: it is"
                        + " removed from the cluster. The snapshots are kept in both cases.")
        RepositoryDeletion deletionPolicy)
        implements HasCluster {

    /** The fields with a storage location, for descriptions. */
    static final String TYPES = "s3, fs, gcs or azure";

    public SnapshotRepositorySpec {
        readOnly = Boolean.TRUE.equals(readOnly);
        settings = Copies.of(settings);
        deletionPolicy = deletionPolicy == null ? RepositoryDeletion.Retain : deletionPolicy;
    }

    /** A repository in S3 or in a file system. */
    public SnapshotRepositorySpec(
            ClusterRef clusterRef,
            External external,
            String name,
            S3Location s3,
            FsLocation fs,
            Boolean readOnly,
            Map<String, String> settings,
            RepositoryDeletion deletionPolicy) {
        this(clusterRef, external, name, s3, fs, null, null, readOnly, settings, null, deletionPolicy);
    }

    /** What happens to the registration in Elasticsearch when the resource is deleted. Snapshots are always kept. */
    public enum RepositoryDeletion {
        /** The repository stays registered. */
        Retain,
        /** The registration is removed from the cluster; the files are kept. */
        Deregister
    }

    /** A bucket of Google Cloud Storage. */
    public record GcsLocation(
            @Reported
            @Required
            @Size(min = 3, max = 222)
            @ValidationRule(
                    value = "self.matches('^[a-z0-9][-a-z0-9._]*[a-z0-9]$')",
                    message =
                            "gcs.bucket must be only the name of the bucket, without gs:// and path: put the path into"
                                    + " basePath")
            @JsonPropertyDescription("Name of the bucket. It must exist.")
            String bucket,

            @Reported
            @Size(max = 500)
            @ValidationRule(
                    value = "!self.startsWith('/') && !self.endsWith('/')",
                    message = "gcs.basePath must not begin or end with /")
            @JsonPropertyDescription("Path in the bucket. Two clusters must not write to the same path. Default: the"
                    + " root of the bucket.")
            String basePath,

            @Reported
            @Size(min = 1, max = 100)
            @ValidationRule(
                    value = "self.matches('^[a-z0-9]([-_a-z0-9]*[a-z0-9])?$')",
                    message = "gcs.client must contain only lower-case letters, digits, - and _")
            @JsonPropertyDescription(
                    "Name of the client in the keystore (gcs.client.<name>.credentials_file). Default: on"
                            + " an ElasticCluster with credentialsSecretName the name of this resource, otherwise \"default\".")
            String client,

            @Reported
            @Size(min = 1, max = 253)
            @JsonPropertyDescription("Secret with the key credentials_file: the JSON key of a service account. For an"
                    + " ElasticCluster, the operator adds it to the keystore of every node. For an external cluster, its"
                    + " administrator must add it. Default: the nodes use the service account of the host.")
            String credentialsSecretName) {}

    /** A container of Azure Blob Storage. */
    @ValidationRule(
            value = "!has(self.identity) || has(self.credentialsSecretName)",
            message = "azure.credentialsSecretName must be set with identity: a Secret with the key account",
            fieldPath = ".credentialsSecretName")
    public record AzureLocation(
            @Reported
            @Required
            @Size(min = 3, max = 63)
            @ValidationRule(
                    value = "self.matches('^[a-z0-9](-?[a-z0-9])*$')",
                    message =
                            "azure.container must be only the name of the container, without address and path: put the"
                                    + " path into basePath")
            @JsonPropertyDescription("Name of the container. It must exist.")
            String container,

            @Reported
            @Size(max = 500)
            @ValidationRule(
                    value = "!self.startsWith('/') && !self.endsWith('/')",
                    message = "azure.basePath must not begin or end with /")
            @JsonPropertyDescription("Path in the container. Two clusters must not write to the same path. Default: the"
                    + " root of the container.")
            String basePath,

            @Reported
            @Size(min = 1, max = 100)
            @ValidationRule(
                    value = "self.matches('^[a-z0-9]([-_a-z0-9]*[a-z0-9])?$')",
                    message = "azure.client must contain only lower-case letters, digits, - and _")
            @JsonPropertyDescription("Name of the client in the keystore (azure.client.<name>.account). Default: on an"
                    + " ElasticCluster with credentialsSecretName the name of this resource, otherwise \"default\".")
            String client,

            @Reported
            @Size(min = 1, max = 253)
            @JsonPropertyDescription(
                    "Secret with the key account (the name of the storage account), and either key (its"
                            + " access key) or sas_token. For an ElasticCluster, the operator adds them to the keystore of every"
                            + " node. For an external cluster, its administrator must add them. With identity, only"
                            + " account is needed and used.")
            String credentialsSecretName,

            @Reported
            @JsonPropertyDescription(
                    "The nodes use an identity of Microsoft Entra, and no key. From Elasticsearch 8.16."
                            + " Default: they use key or sas_token.")
            AzureIdentity identity) {}

    /** How nodes authenticate to Azure without a key. */
    @ValidationRule(
            value = "self.type == 'WorkloadIdentity' ? has(self.clientId) && has(self.tenantId)"
                    + " : !has(self.clientId) && !has(self.tenantId)",
            message =
                    "identity.clientId and identity.tenantId must be set with type WorkloadIdentity, and only with it")
    public record AzureIdentity(
            @Reported
            @Required
            @JsonPropertyDescription(
                    "WorkloadIdentity: the token of the service account, exchanged for the identity in"
                            + " clientId. ManagedIdentity: the identity of the host, or one that a podTemplate gives to the pods.")
            Type type,

            @Reported
            @Size(min = 1, max = 100)
            @JsonPropertyDescription("Client ID of the identity, which is the same for all repositories of an"
                    + " ElasticCluster. It needs a federated credential for the service account of the pods.")
            String clientId,

            @Reported @Size(min = 1, max = 100) @JsonPropertyDescription("ID of the tenant of the identity.")
            String tenantId) {

        /** Whose identity the nodes have. */
        public enum Type {
            /** The nodes use the identity of a service account. */
            WorkloadIdentity,
            /** The nodes use the identity of their machine. */
            ManagedIdentity
        }
    }
}
