package dev.shardwright.cluster.observation;

import dev.shardwright.api.Remedy;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortText;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Why Kubernetes does not create, schedule or start a pod: its message without the steps that led there, and what to do. */
public final class WaitingCause {
    private static final int LONGEST = 700;
    private static final Set<String> MAIN_CONTAINERS = Set.of(Names.CONTAINER, KibanaNames.CONTAINER);

    private static final Pattern STEPS_OF_CREATION = Pattern.compile(
            "(?i)^create .*? failed error: (failed to create PVC \\S+ )?(\\w+ \"[^\"]*\" is forbidden: )?");
    private static final Pattern STEPS_OF_PULL = Pattern.compile(
            "Back-off pulling image \"[^\"]*\"(: )?|ErrImagePull: "
                    + "|rpc error: code = \\w+ desc = |failed to (pull and unpack image|resolve (reference|image)) ?(\"[^\"]*\")?: ");
    private static final Pattern PREEMPTION = Pattern.compile("\\.? (no new claims to deallocate, )?preemption: .*");

    private WaitingCause() {}

    /** The cause in the event of a StatefulSet that cannot create a pod. */
    public static String ofCreation(String event) {
        return "Kubernetes refuses the pod: "
                + ShortText.of(STEPS_OF_CREATION.matcher(event).replaceFirst(""), LONGEST);
    }

    /** The command that shows what Kubernetes says about a pod. */
    public static Remedy events(Pod pod) {
        return Remedies.kubectl(
                pod,
                "To see its state and events",
                "describe",
                "pod",
                pod.getMetadata().getName());
    }

    static String ofScheduling(String message) {
        return Advice.after("no Kubernetes node fits: "
                + ShortText.of(PREEMPTION.matcher(message).replaceFirst(""), LONGEST));
    }

    static String ofContainer(Pod pod, ContainerStatus status) {
        ContainerStateWaiting waiting = status.getState().getWaiting();
        String message = Objects.requireNonNullElse(waiting.getMessage(), "");
        if (waiting.getReason().contains("Image")) {
            String why = ShortText.of(STEPS_OF_PULL.matcher(message).replaceAll(""), LONGEST);
            return ofImage(pod, status, why.isEmpty() ? waiting.getReason() : why);
        }
        return Advice.after((status.getName().equals(Names.CONTAINER) ? "" : "container " + status.getName() + ": ")
                + (message.isBlank() ? waiting.getReason() : ShortText.of(message, LONGEST)));
    }

    /** The init containers of the operator have the image of the main container. */
    private static String ofImage(Pod pod, ContainerStatus status, String why) {
        String image = status.getImage();
        boolean isMain = image != null
                && pod.getSpec().getContainers().stream()
                        .filter(container -> MAIN_CONTAINERS.contains(container.getName()))
                        .anyMatch(container -> image.equals(container.getImage()));
        if (isMain) {
            return Advice.join(
                    "the image " + image + " cannot be pulled: " + why,
                    "Correct spec.version or spec.image, or the access to the registry");
        }
        return Advice.join(
                "the image " + (image == null ? "" : image + " ") + "of container " + status.getName()
                        + " cannot be pulled: " + why,
                "Correct the podTemplate, or the access to the registry");
    }
}
