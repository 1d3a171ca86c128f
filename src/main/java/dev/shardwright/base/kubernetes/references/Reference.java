package dev.shardwright.base.kubernetes.references;

import java.util.List;

/**
 * An object of Kubernetes that a spec names.
 *
 * @param field for example {@code spec.auth.users[0].secretName}
 * @param namespace empty for that of the resource
 * @param keys those that the spec selects of a Secret or a ConfigMap; empty if it can use all
 * @param isOptional whether the spec says that it can be missing
 */
public record Reference(
        String field, String kind, String namespace, String name, List<String> keys, Use use, boolean isOptional) {
    public enum Use {
        /** The operator reads or writes the object. */
        OPERATOR,
        /** The operator reads it, and other values can restart pods. */
        RESTART,
        /** The operator reads it for the connection to an external cluster. */
        CONNECTION,
        /** Only Kubernetes reads it, for a pod or a volume. */
        POD
    }

    public String namespaceOr(String ofResource) {
        return namespace.isEmpty() ? ofResource : namespace;
    }
}
