package dev.shardwright.apiserver.plugin;

import dev.shardwright.apiserver.ApiServer;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Gives each new resource of a kind a status, for commands that create a resource and wait for it. */
public final class ScriptedOperator<R extends CustomResource<?, ?>> implements Watcher<R>, AutoCloseable {
    /** The resources as they were created, in this order. */
    final List<R> created = new CopyOnWriteArrayList<>();

    private final KubernetesClient client = ApiServer.shared().client();
    private final Function<R, String> status;
    private final Watch watch;

    /** @param status gives it as YAML */
    public ScriptedOperator(Class<R> kind, String namespace, Function<R, String> status) {
        this.status = status;
        this.watch = client.resources(kind).inNamespace(namespace).watch(this);
    }

    /** How many resources were created. */
    public int count() {
        return created.size();
    }

    static String condition(String type, String status, String reason, String message) {
        return "{type: %s, status: '%s', reason: %s, message: '%s', lastTransitionTime: '2026-01-01T00:00:00Z'}"
                .formatted(type, status, reason, message);
    }

    /** The status of a resource that has ended. */
    public static String ended(boolean succeeded, String reason, String message) {
        return "finishedAt: '2026-01-01T00:00:00Z'\nconditions: [%s]\n"
                .formatted(condition("Succeeded", succeeded ? "True" : "False", reason, message));
    }

    @Override
    public void eventReceived(Action action, R resource) {
        if (action == Action.ADDED) {
            created.add(resource);
            Object answer = Serialization.unmarshal("observedGeneration: 1\n" + status.apply(resource), Map.class);
            client.resource(resource)
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(Map.of("status", answer)));
        }
    }

    @Override
    public void onClose(WatcherException cause) {
        throw new IllegalStateException("the watch has ended", cause);
    }

    @Override
    public void close() {
        watch.close();
    }
}
