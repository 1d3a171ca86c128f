package dev.shardwright.cli.takeover.access;

import dev.shardwright.cli.kubeconfig.PodLogin;
import dev.shardwright.cli.takeover.client.TakeoverApi;
import io.fabric8.kubernetes.api.model.Pod;

/** Reaches Elasticsearch in a pod. */
public interface PodConnections {
    /** Creates a client for a pod. This sends nothing yet, and can throw a {@link KubernetesFailure}. */
    TakeoverApi to(Pod pod, PodLogin login);

    /** Keeps the clients of this pod usable while other pods are asked, until the next call of this method. */
    void keep(Pod pod);
}
