package dev.shardwright.base.kubernetes.pods;

import dev.shardwright.api.Copies;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Quantities;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Whether the scheduler could put a changed pod on a host. Rules between pods, such as anti-affinity, are not compared.
 *
 * @param replaced the pod that stops for it
 * @param podsOn reads the pods of a host
 */
public record HostFit(PodSpec wanted, Pod replaced, Function<String, List<Pod>> podsOn) {
    /** Kubernetes sets these while a host is cordoned or not well. They say nothing about a template. */
    private static final String TEMPORARY_TAINT = "node.kubernetes.io/";

    /** What keeps the pod off this host. The pods of the host are read only if the stream gets as far as the room. */
    public Stream<String> obstacles(Node host) {
        Stream<String> labels = new TreeMap<>(Copies.of(wanted.getNodeSelector()))
                .entrySet().stream()
                        .filter(entry -> !entry.getValue()
                                .equals(host.getMetadata().getLabels().get(entry.getKey())))
                        .map(label -> "lacks the label " + label + " of nodeSelector");
        Stream<String> affinity = SelectorMatch.required(wanted).stream()
                .filter(selector -> !SelectorMatch.match(selector, host))
                .map(selector -> "does not match the node affinity");
        Stream<String> taints = Stream.ofNullable(hasUnknownTolerations() ? null : host.getSpec())
                .flatMap(spec -> spec.getTaints().stream())
                .filter(taint -> !"PreferNoSchedule".equals(taint.getEffect())
                        && !taint.getKey().startsWith(TEMPORARY_TAINT))
                .filter(taint -> UserContainers.each(wanted.getTolerations())
                        .noneMatch(toleration -> tolerates(toleration, taint)))
                .map(taint -> "has the taint " + taint.getKey() + ", which the pod does not tolerate");
        Stream<String> room = Stream.of(host).flatMap(same -> shortage(same).stream());
        return Stream.of(labels, affinity, taints, room).flatMap(Function.identity());
    }

    /** Whether the scheduler would put the pod on a host that is cordoned. */
    public static boolean ignoresCordon(PodSpec pod) {
        Taint cordon = new Taint("NoSchedule", "node.kubernetes.io/unschedulable", null, null);
        return UserContainers.each(pod.getTolerations()).anyMatch(toleration -> tolerates(toleration, cordon));
    }

    private static boolean tolerates(Toleration toleration, Taint taint) {
        return (text(toleration.getEffect()).isEmpty() || toleration.getEffect().equals(taint.getEffect()))
                && (text(toleration.getKey()).isEmpty() || toleration.getKey().equals(taint.getKey()))
                && ("Exists".equals(toleration.getOperator())
                        || text(toleration.getValue()).equals(text(taint.getValue())));
    }

    private Optional<String> shortage(Node host) {
        String name = host.getMetadata().getName();
        Map<String, Quantity> allocatable = host.getStatus() == null
                ? Map.of()
                : new TreeMap<>(host.getStatus().getAllocatable());
        List<Pod> others = null;
        for (Map.Entry<String, Quantity> resource : allocatable.entrySet()) {
            BigDecimal needed = request(resource.getKey(), wanted);
            BigDecimal freed = name.equals(replaced.getSpec().getNodeName())
                    ? request(resource.getKey(), replaced.getSpec())
                    : BigDecimal.ZERO;
            if (needed.compareTo(freed) <= 0) {
                continue;
            }
            BigDecimal free = resource.getValue().getNumericalAmount();
            if (needed.compareTo(free) <= 0) {
                others = others == null
                        ? podsOn.apply(name).stream().filter(this::stays).toList()
                        : others;
                free = others.stream()
                        .map(pod -> request(resource.getKey(), pod.getSpec()))
                        .reduce(free, BigDecimal::subtract);
            }
            if (needed.compareTo(free) > 0) {
                return Optional.of("has no room for the request " + resource.getKey() + ": "
                        + Quantities.normalized(needed.toPlainString()));
            }
        }
        return Optional.empty();
    }

    private static BigDecimal request(String resource, PodSpec pod) {
        Quantity overhead = Copies.of(pod.getOverhead()).get(resource);
        return QuotaUsage.ofPod(resource, pod).add(overhead == null ? BigDecimal.ZERO : overhead.getNumericalAmount());
    }

    /** The scheduler evicts pods with a lower priority. */
    private boolean stays(Pod other) {
        PodSpec ranked = isAdmitted(wanted) ? wanted : replaced.getSpec();
        boolean hasEnded = other.isMarkedForDeletion()
                || (other.getStatus() != null
                        && text(other.getStatus().getPhase()).matches("Succeeded|Failed"));
        return !hasEnded
                && !other.getMetadata().getUid().equals(replaced.getMetadata().getUid())
                && Labels.label(other, Labels.TRIAL_OF).isEmpty()
                && ("Never".equals(ranked.getPreemptionPolicy()) || priority(other.getSpec()) >= priority(ranked));
    }

    /** Admission gives each pod a priority. */
    private static boolean isAdmitted(PodSpec pod) {
        return pod.getPriority() != null;
    }

    /** Only admission shows what a new RuntimeClass tolerates. */
    private boolean hasUnknownTolerations() {
        String runtime = wanted.getRuntimeClassName();
        return !isAdmitted(wanted)
                && runtime != null
                && !runtime.equals(replaced.getSpec().getRuntimeClassName());
    }

    private static int priority(PodSpec pod) {
        return Objects.requireNonNullElse(pod.getPriority(), 0);
    }

    private static String text(String value) {
        return Objects.toString(value, "");
    }
}
