package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** A bucket of Google Cloud Storage. */
public record GcsLocation(
        @Required
        @Size(min = 3, max = 222)
        @ValidationRule(
                value = "self.matches('^[a-z0-9][-a-z0-9._]*[a-z0-9]$')",
                message = "gcs.bucket must be only the name of the bucket, without gs:// and path: put the path into"
                        + " basePath")
        @JsonPropertyDescription("Name of the bucket. It must exist.")
        String bucket,

        @Size(max = 500)
        @ValidationRule(
                value = "!self.startsWith('/') && !self.endsWith('/')",
                message = "gcs.basePath must not begin or end with /")
        @JsonPropertyDescription("Path in the bucket. Two clusters must not write to the same path. Default: the"
                + " root of the bucket.")
        String basePath,

        @Size(min = 1, max = 100)
        @ValidationRule(
                value = "self.matches('^[a-z0-9]([-_a-z0-9]*[a-z0-9])?$')",
                message = "gcs.client must contain only lower-case letters, digits, - and _")
        @JsonPropertyDescription("Name of the client in the keystore (gcs.client.<name>.credentials_file). Default: on"
                + " an ElasticCluster with credentialsSecretName the name of this resource, otherwise \"default\".")
        String client,

        @Size(min = 1, max = 253)
        @JsonPropertyDescription("Secret with the key credentials_file: the JSON key of a service account. For an"
                + " ElasticCluster, the operator adds it to the keystore of every node. For an external cluster, its"
                + " administrator must add it. Default: the nodes use the service account of the host.")
        String credentialsSecretName) {}
