package dev.shardwright.takeover.access;

import dev.shardwright.elasticsearch.takeover.TakeoverApi;
import dev.shardwright.takeover.objects.KubeObject;

/** Reaches Elasticsearch in a pod. */
public interface PodConnections {
    /** Sends nothing yet. Can throw a {@link KubernetesFailure}. */
    TakeoverApi to(KubeObject pod, Login login);
}
