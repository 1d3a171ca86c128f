package dev.shardwright.cli.takeover.access;

import dev.shardwright.cli.kubeconfig.PodLogin;
import dev.shardwright.cli.kubeconfig.PortForwards;
import dev.shardwright.cli.takeover.client.HttpTakeover;
import dev.shardwright.cli.takeover.client.TakeoverApi;
import io.fabric8.kubernetes.api.model.Pod;

/** Reaches the pods through port-forwards. */
public record ForwardedConnections(PortForwards<HttpTakeover> forwards) implements PodConnections {
    @Override
    public TakeoverApi to(Pod pod, PodLogin login) {
        return forwards.to(pod, login);
    }

    @Override
    public void keep(Pod pod) {
        forwards.keep(pod);
    }
}
