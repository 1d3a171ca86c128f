package dev.shardwright.e2e.harness;

import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Assumptions;

/** Our plugins in the images of dev/images. A run with Elastic's modules has none of them. */
public final class TestPlugin {
    /** The routes that no real module has begin with this. */
    public static final String ROUTES = "/_test/";

    private static final String PREFIX = "shardwright-test-";

    /** The IDs of the images that were found to have none of our plugins. */
    private static final Set<String> CHECKED = ConcurrentHashMap.newKeySet();

    private TestPlugin() {}

    /** Skips the test in a run with Elastic's modules. */
    public static void requireFor(String what) {
        Assumptions.assumeFalse(
                ElasticsearchImage.hasRealModules(), "needs " + what + ", which only the test plugin has");
    }

    /** In a run with Elastic's modules, fails if a ready node has one of our plugins. Asks once for each image. */
    public static void refuseBesideRealModules(TestNamespace namespace, Supplier<List<Pod>> nodes) {
        if (!ElasticsearchImage.hasRealModules()) {
            return;
        }
        for (Pod pod : nodes.get()) {
            if (Readiness.isPodReady(pod) && pod.getMetadata().getDeletionTimestamp() == null) {
                check(namespace, pod);
            }
        }
    }

    private static void check(TestNamespace namespace, Pod pod) {
        ContainerStatus container = pod.getStatus().getContainerStatuses().stream()
                .filter(status -> status.getName().equals(Names.CONTAINER))
                .findFirst()
                .orElseThrow();
        if (CHECKED.contains(container.getImageID())) {
            return;
        }
        String plugins = Exec.shell(
                namespace.client(),
                namespace.name(),
                Pods.name(pod),
                Names.CONTAINER,
                "ls /usr/share/elasticsearch/plugins");
        if (plugins.contains(PREFIX)) {
            throw new AssertionError("%s is a test image: %s has the plugins %s. Remove this image from the hosts"
                    .formatted(
                            container.getImage(),
                            Pods.name(pod),
                            plugins.lines().toList()));
        }
        CHECKED.add(container.getImageID());
    }
}
