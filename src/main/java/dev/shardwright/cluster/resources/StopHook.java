package dev.shardwright.cluster.resources;

import static dev.shardwright.cluster.resources.ProtectedPodFields.each;

import dev.shardwright.kubernetes.ElasticVersion;
import dev.shardwright.kubernetes.Names;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The preStop hook that stops a node which has never been ready. Its launcher does not pass SIGTERM on: see stop.sh. */
final class StopHook {
    static final String SCRIPT = "stop.sh";

    private StopHook() {}

    /**
     * Whether pods of a version get the hook. 8.19.21 and 9.5.3 need it, and 8.15.0 and 8.19.0 do not. Patches of the minor
     * versions between them are not known, and the script does nothing where it is not needed.
     */
    static boolean isNeeded(String version) {
        return ElasticVersion.parse(version).map(v -> v.atLeast(8, 15)).orElse(true);
    }

    /**
     * The merged template with the hook. A container has only one, so the script runs the command or the sleep of the user.
     * Only the kubelet can send the request of another handler: such a hook stays as it is.
     */
    static PodTemplateSpec addTo(PodTemplateSpec merged) {
        LifecycleHandler ofUser = ElasticsearchContainer.in(merged.getSpec())
                .map(Container::getLifecycle)
                .map(Lifecycle::getPreStop)
                .orElseGet(LifecycleHandler::new);
        if (ofUser.getHttpGet() != null || ofUser.getTcpSocket() != null) {
            return merged;
        }
        List<String> command = new ArrayList<>(List.of("bash", PodPaths.REVISION + "/" + SCRIPT));
        if (ofUser.getExec() != null) {
            each(ofUser.getExec().getCommand()).forEach(command::add);
        } else if (ofUser.getSleep() != null) {
            long seconds = Optional.ofNullable(ofUser.getSleep().getSeconds()).orElse(0L);
            command.addAll(List.of("sleep", String.valueOf(seconds)));
        }
        return new PodTemplateSpecBuilder(merged)
                .editSpec()
                .editMatchingContainer(c -> Names.CONTAINER.equals(c.getName()))
                .editOrNewLifecycle()
                .withNewPreStop()
                .withNewExec()
                .withCommand(command)
                .endExec()
                .endPreStop()
                .endLifecycle()
                .endContainer()
                .endSpec()
                .build();
    }
}
