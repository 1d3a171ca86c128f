package dev.shardwright.base.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Optional;

/**
 * The request to restart one node: the annotation {@link Labels#RESTART} on its pod. It ends with that pod, so nothing has to be
 * remembered or removed, and no tool that applies the ElasticCluster sees it. It names the pod's UID, so a copy in a template or a
 * backup restarts nothing.
 */
public final class PodRestart {
    private PodRestart() {}

    /** The value of a new request. The time only makes it differ from an earlier one. */
    public static String request(String uid, Instant now) {
        return uid + "/" + now;
    }

    /** The value of the request for this pod; empty if there is none. */
    public static Optional<String> of(HasMetadata pod) {
        return Labels.annotation(pod, Labels.RESTART)
                .filter(value -> value.split("/", 2)[0].equals(pod.getMetadata().getUid()));
    }
}
