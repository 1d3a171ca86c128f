package dev.shardwright.migration.documents;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.api.user.ElasticUserStatus;
import dev.shardwright.api.user.UserReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.SpecMetadata;
import dev.shardwright.base.kubernetes.errors.ApiErrors;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.base.kubernetes.pods.QuotaUsage;
import dev.shardwright.base.kubernetes.pods.SelectorMatch;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.migration.documents.plan.PodTrouble;
import dev.shardwright.migration.documents.resources.CopyJob;
import dev.shardwright.migration.documents.resources.CopyLogins;
import dev.shardwright.migration.documents.resources.CopyTemplateRule;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Starts and removes the Job of a Migration and its logins. They have no cache, so that only a Migration needs the permissions. */
public record CopyWorkers(Migration migration, WorkflowKubernetes kubernetes, OperatorPod operator) {
    private static final String PERMISSION = "apply the manifests or the chart of this release again, which have it";

    /**
     * The reasons of an ElasticUser that is not ready, but whose login works for the Job. Like the operator, the pods
     * trust exactly the certificate of the cluster, whatever its names are.
     */
    private static final Set<String> ONLY_FOR_OTHER_CLIENTS =
            Set.of(UserReason.AddressUnusable.name(), UserReason.CertificateNotVerifiable.name());

    /** Why Kubernetes would not run the Job. It only asks. */
    List<String> obstacles() {
        List<String> obstacles = new ArrayList<>();
        try {
            Job job = wantedJob();
            List<HasMetadata> objects = new ArrayList<>(logins());
            objects.add(job);
            for (HasMetadata object : objects) {
                if (findOwn(object).isEmpty()) {
                    allowed(() -> kubernetes.api().dryRunCreation(object));
                }
            }
            refusalOfPod(job).map(CopyWorkers::aboutPod).ifPresent(obstacles::add);
        } catch (WaitingException e) {
            obstacles.add(e.getMessage());
        }
        return obstacles;
    }

    /**
     * Why Kubernetes would refuse a pod of this Job, by a dry run; empty if it would not. Quotas, Pod Security and most
     * admission policies judge pods, and accept a Job whose pods they refuse.
     */
    private Optional<String> refusalOfPod(Job job) {
        try {
            kubernetes.api().dryRunCreation(CopyJob.podOf(job));
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (!Rejection.is(e)) {
                throw e;
            }
            return Optional.of(Rejection.message(e));
        }
    }

    private static String aboutPod(String refusal) {
        return "Kubernetes refuses the pods of the Job: " + refusal.replaceFirst("^pods \"[^\"]*\" is forbidden: ", "")
                + ". Adapt them in spec.podTemplate, where the container is named copy, or change that rule";
    }

    /**
     * Creates the logins, and lets them use these indices. It does not wait. It applies nothing: the apply that adds the
     * finalizer of a ClusterContent has the same field manager, and would remove the spec.
     */
    void grant(List<String> ofSource, List<String> ofTarget) {
        // The users come first and together, so that one change of the file realm has both.
        CopyLogins.of(migration).stream()
                .map(CopyLogins::user)
                .filter(user -> findOwn(user).isEmpty())
                .forEach(user -> allowed(() -> kubernetes.api().create(user)));
        for (CopyLogins logins : CopyLogins.of(migration)) {
            ClusterContent role = logins.role(logins.side() == CopyLogins.Side.Source ? ofSource : ofTarget);
            Optional<ClusterContent> stored = findOwn(role);
            if (stored.isEmpty()) {
                allowed(() -> kubernetes.api().create(role));
            } else if (!Json.tree(stored.get().getSpec().roles())
                    .equals(Json.tree(role.getSpec().roles()))) {
                allowed(() -> kubernetes
                        .api()
                        .patchSpec(stored.get(), Map.of("roles", role.getSpec().roles())));
            }
        }
    }

    /** Whether the logins work for the indices of the last {@link #grant}. If one of them needs a person, the workflow waits. */
    boolean areLoginsReady() {
        return CopyLogins.of(migration).stream()
                .allMatch(logins -> isReady(findOwn(logins.role(List.of()))) && isReady(findOwn(logins.user())));
    }

    /** Whether the Secrets of the logins exist. A pod without them would wait for longer and longer. */
    boolean haveSecrets() {
        return CopyLogins.of(migration).stream().allMatch(logins -> findOwn(logins.user())
                .map(ElasticUser::getStatus)
                .map(ElasticUserStatus::secretName)
                .isPresent());
    }

    private static boolean isReady(Optional<? extends CustomResource<?, ? extends HasConditions>> found) {
        if (found.isEmpty()) {
            return false;
        }
        CustomResource<?, ? extends HasConditions> resource = found.get();
        Optional<Condition> ready = Conditions.find(resource, "Ready");
        if (ready.isEmpty()
                || !resource.getMetadata().getGeneration().equals(ready.get().getObservedGeneration())) {
            return false;
        }
        if (ONLY_FOR_OTHER_CLIENTS.contains(String.valueOf(ready.get().getReason()))) {
            return true;
        }
        if (!Conditions.isTrue(resource, "Ready") && Conditions.isTrue(resource, "Stalled")) {
            throw new WaitingException(
                    MigrationReason.JobNotRunning,
                    Message.of(ready.get())
                            .withCause(why -> "the Job has no login: " + Names.withKind(resource) + ": " + why));
        }
        return Conditions.isTrue(resource, "Ready");
    }

    /** Creates the Job, unless it runs. If it is outdated, this removes it, and the next call creates it. Its pods never end by themselves. */
    void start() {
        Optional<Job> job = findOwn(namedJob());
        if (job.isEmpty()) {
            allowed(() -> kubernetes.api().create(wantedJob()));
        } else if (hasEnded(job.get())) {
            remove(job.get(), "it has ended before the copy");
        } else if (!job().hasTemplateOf(job.get())) {
            requireAdmission(wantedJob());
            remove(job.get(), "spec.podTemplate has changed, or this release needs other pods");
        }
    }

    /**
     * Waits if Kubernetes would refuse the pods of the next Job, so that those that run stay until others can replace
     * them. A refusal by a quota does not count: the running pods still use the quota that the next ones will get.
     */
    private void requireAdmission(Job next) {
        Optional<String> refusal = refusalOfPod(next);
        if (refusal.isPresent() && !QuotaUsage.isRefusal(refusal.get())) {
            throw new WaitingException(MigrationReason.JobNotRunning, aboutPod(refusal.get()));
        }
    }

    private Job wantedJob() {
        Optional<String> problem = CopyTemplateRule.problem(migration.getSpec());
        if (problem.isPresent()) {
            throw new WaitingException(MigrationReason.InvalidSpec, problem.get());
        }
        Job job = job().of(image(), System.getenv());
        ObjectMeta pods = job.getSpec().getTemplate().getMetadata();
        pods.setLabels(withLabelsOfTarget(pods.getLabels()));
        return job;
    }

    /**
     * Adds the labels of the target's spec.metadata, which a policy can require of all pods. Those by which a Service or a
     * PodDisruptionBudget would select the pods are left out, because the pods serve no requests.
     */
    private Map<String, String> withLabelsOfTarget(Map<String, String> own) {
        Map<String, String> labels = new HashMap<>(kubernetes
                .elasticCluster(migration, migration.getSpec().target())
                .map(ElasticCluster::getSpec)
                .map(spec -> SpecMetadata.users(spec.metadata().labels()))
                .orElse(Map.of()));
        if (labels.isEmpty()) {
            return own;
        }
        labels.putAll(own);
        List<String> selecting = SelectorMatch.selectors(
                        kubernetes.allLive(Service.class, namespace(), Map.of()),
                        kubernetes.allLive(PodDisruptionBudget.class, namespace(), Map.of()))
                .filter(selector -> SelectorMatch.match(selector, labels))
                .flatMap(selector -> SelectorMatch.keys(selector).stream())
                .toList();
        selecting.forEach(labels::remove);
        labels.putAll(own);
        return labels;
    }

    private static boolean hasEnded(Job job) {
        return job.getStatus() != null
                && job.getStatus().getConditions().stream()
                        .anyMatch(c -> c.getStatus().equals("True")
                                && Set.of("Complete", "Failed").contains(c.getType()));
    }

    /** Why a pod does not run; empty if all do. */
    Optional<Message> trouble(Instant now) {
        Optional<Job> job = findOwn(namedJob());
        if (job.isEmpty()) {
            return Optional.empty();
        }
        List<Pod> pods = kubernetes.allLive(Pod.class, namespace(), job().selector());
        Optional<String> refusal = PodTrouble.lacksPods(job.get(), pods) ? refusalOfPod(job.get()) : Optional.empty();
        return refusal.map(CopyWorkers::aboutPod).map(Message::of).or(() -> PodTrouble.of(job.get(), pods, now));
    }

    /** Removes the Job. The progress is in the control index. */
    void stop() {
        removeOwn(namedJob(), "the Migration has no work for it");
    }

    /** Removes the Job and the logins. */
    void removeAll() {
        stop();
        logins().forEach(object -> removeOwn(object, "the Migration has ended"));
    }

    private List<HasMetadata> logins() {
        return CopyLogins.of(migration).stream()
                .flatMap(logins -> Stream.<HasMetadata>of(logins.user(), logins.role(List.of())))
                .toList();
    }

    private String image() {
        return allowed(() -> operator.image(kubernetes))
                .orElseThrow(() -> new WaitingException(
                        MigrationReason.JobNotRunning,
                        "the operator does not know its image, which the Job needs: run it in a pod, as its manifests do, with"
                                + " the variables POD_NAME and POD_NAMESPACE and a container named operator"));
    }

    private void removeOwn(HasMetadata like, String why) {
        allowed(() -> kubernetes.api().read(like))
                .filter(found -> Ownership.by(migration, found) && !found.isMarkedForDeletion())
                .ifPresent(found -> remove(found, why));
    }

    private void remove(HasMetadata object, String why) {
        allowed(() -> {
            kubernetes.api().delete(object, why);
            return object;
        });
    }

    private <T extends HasMetadata> Optional<T> findOwn(T like) {
        Optional<T> found = allowed(() -> kubernetes.api().read(like));
        if (found.isPresent() && !Ownership.by(migration, found.get())) {
            throw new WaitingException(MigrationReason.NameTaken, Ownership.whyTaken(migration, found.get()));
        }
        return found;
    }

    /**
     * Sends a request to Kubernetes, and lets the workflow wait if it is refused. The message names a missing
     * permission only as a possible cause, because roles, quotas and admission policies all answer with 403.
     */
    private static <T> T allowed(Supplier<T> request) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isRefusal(e)) {
                throw e;
            }
            String cause =
                    e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage();
            throw new WaitingException(
                    MigrationReason.JobNotRunning,
                    "Kubernetes refuses what the Job needs: " + cause + ". If the operator lacks a permission, "
                            + PERMISSION);
        }
    }

    private Job namedJob() {
        return new JobBuilder()
                .withNewMetadata()
                .withNamespace(namespace())
                .withName(job().name())
                .endMetadata()
                .build();
    }

    private String namespace() {
        return migration.getMetadata().getNamespace();
    }

    CopyJob job() {
        return new CopyJob(migration);
    }
}
