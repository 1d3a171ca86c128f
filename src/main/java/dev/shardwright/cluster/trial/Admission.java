package dev.shardwright.cluster.trial;

import dev.shardwright.api.Legacy;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.apply.KubernetesApi;
import dev.shardwright.base.kubernetes.errors.ApiErrors;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.base.kubernetes.pods.QuotaUsage;
import dev.shardwright.base.kubernetes.pods.QuotaUsage.Replacement;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.Advice;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Asks the API server in dry runs whether it would create the changed pods after the existing ones are gone. A refusal
 * counts only if the StatefulSet controller would get it too. Methods throw the exception of the client if there is no answer.
 */
public final class Admission {
    private static final int LONGEST = 700;

    /** Kubernetes itself checks these, in the same way for all clients. A policy or a webhook can depend on who asks. */
    private static final Pattern OF_KUBERNETES = Pattern.compile("failed quota|usage per (Container|Pod)"
            + "|limit to request ratio|violates PodSecurity|serviceaccount \"[^\"]*\" not found|no PriorityClass"
            + "|RuntimeClass \"[^\"]*\" not found|^Pod \"[^\"]*\" is invalid");

    private static final Pattern NAME_OF_POD = Pattern.compile("^pods \"[^\"]*\" is forbidden: ");

    private final KubernetesApi api;

    public Admission(KubernetesApi api) {
        this.api = api;
    }

    /**
     * Why Kubernetes would refuse a node, and what to do; empty if no cause is known.
     *
     * @param running the same pod from a template with which a node runs
     * @param all the pods that the change replaces, in all pools
     */
    Optional<String> refusal(Pod changed, Optional<Pod> running, List<Replacement> all) {
        Optional<String> refusal = dryRun(changed);
        if (refusal.isPresent() && !QuotaUsage.isRefusal(refusal.get())) {
            boolean counts = isForAllClients(refusal.get())
                    || running.filter(this::passesAllButQuota).isPresent();
            return counts ? refusal.map(Admission::explained) : Optional.empty();
        }
        Optional<String> shortage = refusal.flatMap(message -> QuotaUsage.shortage(message, all));
        if (shortage.isEmpty()) {
            shortage = dryRun(asLargeAsAll(changed, all)).flatMap(message -> QuotaUsage.shortage(message, all));
        }
        return shortage.map(Admission::explained);
    }

    /** The pod with what admission adds to it; empty if it is refused. The API server returns it only under a free name. */
    Optional<Pod> admitted(Pod node) {
        Pod unnamed = new PodBuilder(node)
                .editMetadata()
                .withGenerateName(node.getMetadata().getName() + "-")
                .withName(null)
                .endMetadata()
                .build();
        try {
            return Optional.of(api.dryRunCreation(unnamed));
        } catch (KubernetesClientException e) {
            if (Rejection.is(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Whether a refusal of a pod does not depend on who creates it. */
    public static boolean isForAllClients(String refusal) {
        return OF_KUBERNETES.matcher(refusal).find();
    }

    /** Whether the operator's role lacks the right to create pods, as the roles of earlier releases do. */
    @Legacy(upTo = "f8f6de86", partly = true)
    static boolean isNotPermitted(String refusal) {
        return refusal.contains("cannot create resource \"pods\"");
    }

    /** A refusal without the name of the pod. */
    static String cause(String refusal) {
        return ShortText.of(NAME_OF_POD.matcher(refusal).replaceFirst(""), LONGEST);
    }

    private boolean passesAllButQuota(Pod pod) {
        return dryRun(pod).map(QuotaUsage::isRefusal).orElse(true);
    }

    /** Why a pod is refused. The API server finds that the name is taken only after admission has accepted the pod. */
    public Optional<String> dryRun(Pod pod) {
        try {
            api.dryRunCreation(pod);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (ApiErrors.isConflict(e)) {
                return Optional.empty();
            }
            if (Rejection.is(e)) {
                return Optional.of(Rejection.message(e));
            }
            throw e;
        }
    }

    /** If a quota has room for one more node but not for the whole change, this pod gets a refusal with its numbers. */
    private static Pod asLargeAsAll(Pod node, List<Replacement> all) {
        Pod large = new PodBuilder(node).build();
        List<Container> containers = large.getSpec().getContainers();
        Container elasticsearch = containers.stream()
                .filter(container -> Names.CONTAINER.equals(container.getName()))
                .findFirst()
                .orElseThrow();
        for (Replacement pods : all) {
            for (int i = 0; i < pods.wanted(); i++) {
                for (Container container : pods.after().getContainers()) {
                    containers.add(new ContainerBuilder()
                            .withName("shardwright-size-" + containers.size())
                            .withImage(elasticsearch.getImage())
                            .withSecurityContext(elasticsearch.getSecurityContext())
                            .withResources(container.getResources())
                            .build());
                }
            }
        }
        return large;
    }

    /** A refusal of a pod, with what to do about it. */
    public static String explained(String refusal) {
        return Advice.after("Kubernetes would refuse the pods: " + cause(refusal));
    }
}
