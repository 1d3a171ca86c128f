package dev.shardwright.cli.preview.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.MaxMapCount;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.kubernetes.apply.KubernetesApi;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.base.kubernetes.pods.QuotaUsage;
import dev.shardwright.cli.kubeconfig.JsonRequests.Resources;
import dev.shardwright.cli.preview.PreviewFinding;
import dev.shardwright.cli.preview.ResourceReportBuilder;
import dev.shardwright.cli.preview.explain.Forecast;
import dev.shardwright.cli.preview.live.ApiServer.DeniedException;
import dev.shardwright.cluster.observation.Advice;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.cluster.plan.spec.HttpAccessRule;
import dev.shardwright.cluster.plan.spec.PodPrivilegeRule;
import dev.shardwright.cluster.resources.NodePod;
import dev.shardwright.cluster.resources.revision.Revision;
import dev.shardwright.cluster.trial.Admission;
import dev.shardwright.cluster.trial.PlaceCheck;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Asks whether Kubernetes accepts the pods and the volume claims that a plan needs. */
record AdmissionCheck(
        Forecast forecast,
        String namespace,
        ApiServer api,
        ResourceReportBuilder findings,
        Map<Pod, ObjectNode> admitted) {

    AdmissionCheck(Forecast forecast, String namespace, ApiServer api, ResourceReportBuilder findings) {
        this(forecast, namespace, api, findings, new HashMap<>());
    }
    /** The pod of each pool that starts nodes, with the defaults of admission if the API server has returned it. */
    Map<String, PodSpec> tryPods(String registry) {
        Map<String, PodSpec> pods = new HashMap<>();
        for (NodePool pool : forecast.cluster().getSpec().nodePools()) {
            boolean starts = Stream.concat(forecast.with(Intent.Create), forecast.with(Intent.Restart))
                    .anyMatch(node -> node.pool().equals(pool.name()));
            if (starts) {
                Pod pod = pod(pool, registry);
                Pod completed = attempt(field(pool), "its pods", Admission::isForAllClients, () -> tryCreate(pod))
                        .map(answer -> api.typed(answer, Pod.class))
                        .orElse(pod);
                pods.put(pool.name(), completed.getSpec());
            }
        }
        return pods;
    }

    /** The trial holds a change for which a running node has no host. */
    void checkPlaces(Map<String, PodSpec> pods, KubernetesApi kubernetes) {
        PlaceCheck places = new PlaceCheck(kubernetes, forecast.seen());
        new TreeMap<>(pods).forEach((pool, wanted) -> {
            List<Pod> running = forecast.with(Intent.Restart)
                    .filter(node -> node.pool().equals(pool))
                    .flatMap(node -> node.view().pod().stream())
                    .toList();
            try {
                places.find(wanted, running, pod -> forecast.seen()
                                .frozenTemplate(forecast.cluster(), pool, Observation.revisionOf(pod))
                                .map(template -> template.getSpec()))
                        .ifPresent(lack -> findings.addBlocked(lack.message()));
            } catch (KubernetesClientException e) {
                findings.addUnchecked("whether the changed pods have a host: " + Rejection.message(e));
            }
        });
    }

    /** A first start can wait for networkPolicy.httpFrom. */
    void checkClients() {
        ElasticCluster cluster = forecast.cluster();
        if (!forecast.seen().statefulSets().isEmpty()
                || cluster.getSpec().networkPolicy().httpFrom() != null) {
            return;
        }
        try {
            HttpAccessRule.decide(cluster, forecast.seen(), api.objects(NetworkPolicy.class, namespace, ""))
                    .problem()
                    .ifPresent(problem -> findings.addProblems(PreviewFinding.of(problem.reason(), problem.message())));
        } catch (DeniedException e) {
            findings.addUnchecked("whether the namespace needs spec.networkPolicy.httpFrom: " + e.getMessage());
        }
    }

    /** A storage class that cannot enlarge volumes refuses a larger claim. */
    void tryLargerVolumes() {
        for (NodePool pool : forecast.cluster().getSpec().nodePools()) {
            String size = pool.storage().size();
            JsonNode patch = api.json(Map.of("spec", Map.of("resources", Map.of("requests", Map.of("storage", size)))));
            forecast.plan().nodes().stream()
                    .filter(node -> node.pool().equals(pool.name()) && node.intent() != Intent.Remove)
                    .flatMap(node -> node.view().claim().stream())
                    .filter(claim -> VolumeClaims.capacity(claim).isPresent()
                            && Quantities.isMore(
                                    size, VolumeClaims.requested(claim).toString()))
                    .findFirst()
                    .ifPresent(claim -> attempt(
                            field(pool) + ".storage.size",
                            "larger volumes",
                            refusal -> true,
                            () -> api.tryMerge(
                                    Resources.of(PersistentVolumeClaim.class, namespace),
                                    claim.getMetadata().getName(),
                                    patch)));
        }
    }

    /** Few users may read storage classes, and a claim can also be bound to a volume whose class has no object. */
    void checkStorageClasses() {
        for (NodePool pool : forecast.cluster().getSpec().nodePools()) {
            String name = pool.storage().storageClassName();
            if (name == null
                    || name.isEmpty()
                    || forecast.seen().statefulSet(pool.name()).isPresent()) {
                continue;
            }
            try {
                if (api.get(StorageClass.class, "", name).isEmpty()) {
                    findings.addWarnings(new PreviewFinding(
                            "StorageClassMissing",
                            field(pool) + ".storage.storageClassName: there is no StorageClass " + name
                                    + ", so Kubernetes creates no volume for its nodes: correct the name"));
                }
            } catch (DeniedException e) {
                findings.addUnchecked("whether the StorageClass " + name + " exists: " + e.getMessage());
            }
        }
    }

    /**
     * A dry run counts a pod in addition to the one that it replaces, so {@link Quotas} decides about the amounts.
     *
     * @param isCertain whether a refusal is one that a controller would get too
     */
    private Optional<ObjectNode> attempt(
            String field, String what, Predicate<String> isCertain, Supplier<ObjectNode> dryRun) {
        try {
            return Optional.of(dryRun.get());
        } catch (DeniedException e) {
            findings.addUnchecked(
                    "whether Kubernetes accepts " + what + ": " + e.getMessage() + ", which a dry run needs too");
        } catch (KubernetesClientException e) {
            String message = withoutName(e);
            if (!Rejection.is(e)) {
                findings.addUnchecked("whether Kubernetes accepts " + what + ": " + message);
            } else if (QuotaUsage.isRefusal(message)) {
                return Optional.empty();
            } else if (isCertain.test(Rejection.message(e))) {
                String refusal = "Kubernetes refuses " + what + ": " + message;
                String text = field + ": " + Advice.ofRefusedPrivilege(refusal).orElse(refusal);
                findings.addProblems(PreviewFinding.of(ConditionReason.Rejected, text));
            } else {
                String text = field + ": a policy refuses " + what + " when you create them: " + message;
                findings.addWarnings(PreviewFinding.of(ConditionReason.Rejected, text));
            }
        }
        return Optional.empty();
    }

    private Pod pod(NodePool pool, String registry) {
        ElasticCluster cluster = forecast.cluster();
        Observation seen = forecast.seen();
        Revision revision = Revision.of(
                cluster,
                pool,
                seen.secureSettings(),
                registry,
                digest -> seen.frozenTemplate(cluster, pool.name(), digest));
        Revision fitted = PodPrivilegeRule.fit(cluster, pool, seen, revision, tried -> refusal(pod(pool, tried)));
        if (!fitted.equals(revision) && refusal(pod(pool, fitted)).isEmpty()) {
            findings.addNotes(field(pool)
                    + ": the namespace refuses the init container for vm.max_map_count, so the pods"
                    + " run without privilege. On a host with less than " + MaxMapCount.NEEDED + ", reads are slower");
        }
        return pod(pool, fitted);
    }

    private Pod pod(NodePool pool, Revision revision) {
        Pod pod = NodePod.unowned(forecast.cluster(), pool, revision);
        // With a free name, the answer is the admitted pod.
        pod.getMetadata().setGenerateName(pod.getMetadata().getName() + "-");
        pod.getMetadata().setName(null);
        // The operator creates this account before the first pod.
        String account = Names.serviceAccount(forecast.cluster().getMetadata().getName());
        if (account.equals(pod.getSpec().getServiceAccountName())
                && forecast.seen().statefulSets().isEmpty()) {
            pod.getSpec().setServiceAccountName("default");
        }
        return pod;
    }

    /** Any failure counts, because the dry run of the chosen pod reports it. */
    private Optional<String> refusal(Pod pod) {
        try {
            tryCreate(pod);
            return Optional.empty();
        } catch (DeniedException e) {
            return Optional.of(e.getMessage());
        } catch (KubernetesClientException e) {
            return Optional.of(withoutName(e));
        }
    }

    /** The same pod is sent only once. */
    private ObjectNode tryCreate(Pod pod) {
        return admitted.computeIfAbsent(pod, any -> api.tryCreate(Resources.of(Pod.class, namespace), api.json(pod)));
    }

    private static String withoutName(KubernetesClientException e) {
        return Rejection.message(e).replaceFirst("^\\S+ \"[^\"]*\" is (forbidden|invalid): ", "");
    }

    private static String field(NodePool pool) {
        return "spec.nodePools[" + pool.name() + "]";
    }
}
