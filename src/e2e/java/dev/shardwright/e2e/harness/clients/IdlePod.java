package dev.shardwright.e2e.harness.clients;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Exec;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.Pod;

/** A pod that belongs to no cluster, from which a test opens connections. Pod Security restricted allows it. */
public final class IdlePod {
    private static final String CONTAINER = "elasticsearch";

    private IdlePod() {}

    /** Its label app has its name. */
    public static void start(TestNamespace namespace, String name) {
        namespace.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %1$s, labels: {app: %1$s}}
                spec:
                  terminationGracePeriodSeconds: 0
                  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
                  containers:
                  - name: %2$s
                    image: "%3$s"
                    command: [sleep, infinity]
                    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                """.formatted(name, CONTAINER, AVAILABLE.image()));
        Waiting.until("the pod " + name, Cluster.FORMATION, () -> "", () -> namespace
                .pod(name)
                .filter(pod -> Pods.runs(pod, CONTAINER))
                .isPresent());
    }

    /** @param from such a pod, or that of a node */
    public static boolean connects(TestNamespace namespace, String from, Pod to, int port) {
        String script = "timeout 5 bash -c ': </dev/tcp/%s/%d' 2>/dev/null; echo $?"
                .formatted(to.getStatus().getPodIP(), port);
        String code = Exec.shell(namespace.client(), namespace.name(), from, CONTAINER, script)
                .strip();
        assertThat(code).as("connected, refused or timed out").isIn("0", "1", "124");
        return code.equals("0");
    }
}
