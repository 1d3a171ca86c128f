package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** A container of Azure Blob Storage. */
public record AzureLocation(
        @Required
        @Size(min = 3, max = 63)
        @ValidationRule(
                value = "self.matches('^[a-z0-9](-?[a-z0-9])*$')",
                message = "azure.container must be only the name of the container, without address and path: put the"
                        + " path into basePath")
        @JsonPropertyDescription("Name of the container. It must exist.")
        String container,

        @Size(max = 500)
        @ValidationRule(
                value = "!self.startsWith('/') && !self.endsWith('/')",
                message = "azure.basePath must not begin or end with /")
        @JsonPropertyDescription("Path in the container. Two clusters must not write to the same path. Default: the"
                + " root of the container.")
        String basePath,

        @Size(min = 1, max = 100)
        @ValidationRule(
                value = "self.matches('^[a-z0-9]([-_a-z0-9]*[a-z0-9])?$')",
                message = "azure.client must contain only lower-case letters, digits, - and _")
        @JsonPropertyDescription("Name of the client in the keystore (azure.client.<name>.account). Default: on an"
                + " ElasticCluster with credentialsSecretName the name of this resource, otherwise \"default\".")
        String client,

        @Size(min = 1, max = 253)
        @JsonPropertyDescription("Secret with the key account (the name of the storage account), and either key (its"
                + " access key) or sas_token. For an ElasticCluster, the operator adds them to the keystore of every"
                + " node. For an external cluster, its administrator must add them.")
        String credentialsSecretName) {}
