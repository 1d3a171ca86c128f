package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** The volume of each node of a pool. */
@ValidationRule(
        value = "has(self.storageClassName) == has(oldSelf.storageClassName)"
                + " && (!has(self.storageClassName) || self.storageClassName == oldSelf.storageClassName)",
        message = "storage.storageClassName cannot change: add a pool with the other class and remove this one."
                + " If the cluster has not formed yet, delete this resource and its volume claims, and apply it again",
        fieldPath = ".storageClassName")
public record Storage(
        @Reported
        @Required
        @Size(max = 30)
        @ValidationRule(
                value = "isQuantity(self) && quantity(self).isGreaterThan(quantity('0'))",
                message = "storage.size must be a positive quantity, for example 100Gi")
        @JsonPropertyDescription("Size of each node's volume, for example 100Gi. It can be increased. It can be reduced"
                + " only to revert an increase that the volumes have not reached.")
        String size,

        @Reported
        @Size(max = 253)
        @JsonPropertyDescription("StorageClass of the volumes. Default: the default class of the Kubernetes cluster."
                + " An empty string means no class, for volumes that were created by hand."
                + " It cannot change afterwards; to move to another class, add a pool and remove this one.")
        String storageClassName,

        @Reported
        @Size(max = 16)
        @ValidationRule(
                value = Autoscaling.DURATION,
                message = "storage.replaceLostVolumeAfter: " + Autoscaling.DURATION_MESSAGE)
        @JsonPropertyDescription(
                "For volumes on the disk of one host. If the Kubernetes node has not existed for this time, for"
                        + " example 10m, and other nodes have all data, the operator deletes the volume claim, and the node starts with"
                        + " a new volume. Default: never. The operator needs an additional permission: deploy/lost-volumes.")
        String replaceLostVolumeAfter,

        @Reported
        @Size(min = 1, max = 253)
        @ValidationRule(
                value = "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')",
                message = "storage.volumeAttributesClassName must be the name of a VolumeAttributesClass: lower-case"
                        + " letters, digits, - and .")
        @JsonPropertyDescription("VolumeAttributesClass of the volumes, which sets for example IOPS and throughput."
                + " Default: none. A change modifies the existing volumes without a restart. If you remove the field,"
                + " they keep their class. It needs Kubernetes 1.34, or the feature gate VolumeAttributesClass.")
        String volumeAttributesClassName,

        @Reported
        @JsonPropertyDescription(
                "Labels and annotations for the volume claims alone. They win over those of the cluster's"
                        + " spec.metadata. A change reaches the existing claims, and restarts no node.")
        CommonMetadata metadata) {}
