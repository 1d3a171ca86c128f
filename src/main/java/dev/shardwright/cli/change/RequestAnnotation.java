package dev.shardwright.cli.change;

import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;

/** Writes an annotation with which a command asks the operator for something. */
final class RequestAnnotation {
    private RequestAnnotation() {}

    static void set(UserKubectl kubectl, StoredResource resource, String key, String value) {
        annotate(kubectl, resource, key + "=" + value);
    }

    static void remove(UserKubectl kubectl, StoredResource resource, String key) {
        annotate(kubectl, resource, key + "-");
    }

    /** The annotation gets its own field manager, because Flux removes the fields of each one whose name begins with kubectl. */
    private static void annotate(UserKubectl kubectl, StoredResource resource, String change) {
        kubectl.start(
                        "annotate",
                        resource.id().kind().type(),
                        resource.id().name(),
                        "--overwrite",
                        "--field-manager=shardwright-plugin",
                        change)
                .text();
    }
}
