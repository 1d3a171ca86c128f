package dev.shardwright.preview.live;

import dev.shardwright.preview.Baseline;
import dev.shardwright.preview.PreviewFailedException;
import java.nio.file.Path;
import java.util.Optional;

/** The Kubernetes cluster of the user's kubeconfig. */
public final class LiveCluster {
    private LiveCluster() {}

    /** @throws PreviewFailedException if the kubeconfig names no cluster to use */
    public static Baseline connect(Optional<Path> kubeconfig, Optional<String> context, Optional<String> namespace) {
        throw new PreviewFailedException("a live cluster cannot be used yet");
    }
}
