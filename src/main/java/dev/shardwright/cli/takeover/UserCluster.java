package dev.shardwright.cli.takeover;

import dev.shardwright.cli.kubeconfig.Kubeconfig;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.kubeconfig.PortForwards;
import dev.shardwright.cli.takeover.access.ClientKubernetes;
import dev.shardwright.cli.takeover.access.ForwardedConnections;
import dev.shardwright.cli.takeover.access.TakeoverObserver;
import dev.shardwright.cli.takeover.access.Time;
import dev.shardwright.cli.takeover.client.HttpTakeover;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.PrintStream;
import java.util.Optional;

/** Runs a takeover in the Kubernetes cluster of the user's kubeconfig. */
public record UserCluster(Kubeconfig kubeconfig, Optional<String> namespace) {
    public ExitCode run(TakeoverRequest request, PrintStream out, PrintStream err) throws InterruptedException {
        // The operator's way to read JSON drops the field managers, which show whether Argo CD applies an object.
        try (KubernetesAccess access = kubeconfig.connect("takeover", new KubernetesSerialization());
                PortForwards<HttpTakeover> forwards =
                        new PortForwards<>(access, HttpTakeover::new, HttpTakeover::close)) {
            String name = namespace.orElse(access.namespace());
            TakeoverObserver observer = new TakeoverObserver(
                    new ClientKubernetes(access.client(), name), new ForwardedConnections(forwards));
            return new TakeoverRun(observer, Time.REAL, request.inNamespace(name), out, err).run();
        }
    }
}
