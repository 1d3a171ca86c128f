package dev.shardwright.takeover.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Optional;

/** Reads how Helm marks the objects of a release, and the records in which it stores the revisions. */
public final class HelmReleases {
    private HelmReleases() {}

    /** Returns the name of the release that has created an object. */
    public static Optional<String> of(HasMetadata object) {
        return Optional.ofNullable(Metadata.annotations(object).get("meta.helm.sh/release-name"));
    }

    /** Returns the labels of the records of a release. They are Secrets, or ConfigMaps with HELM_DRIVER=configmap. */
    public static Map<String, String> labels(String release) {
        return Map.of("owner", "helm", "name", release);
    }
}
