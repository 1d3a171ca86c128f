package dev.shardwright.cluster.trial;

import static dev.shardwright.base.kubernetes.pods.UserContainers.each;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.TrialStatus.State;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.apply.KubernetesApi;
import dev.shardwright.base.kubernetes.cache.Children;
import dev.shardwright.base.kubernetes.errors.ApiErrors;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.base.kubernetes.pods.QuotaUsage.Replacement;
import dev.shardwright.base.kubernetes.pods.SelectorMatch;
import dev.shardwright.base.kubernetes.references.Reference;
import dev.shardwright.base.kubernetes.references.Reference.Use;
import dev.shardwright.base.kubernetes.references.ReferenceFields;
import dev.shardwright.base.util.Digest;
import dev.shardwright.cluster.observation.Advice;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.context.Trials;
import dev.shardwright.cluster.plan.context.Trials.Step;
import dev.shardwright.cluster.plan.context.Trials.Trial;
import dev.shardwright.cluster.resources.NodePod;
import dev.shardwright.cluster.resources.pod.ImageName;
import dev.shardwright.cluster.resources.revision.Revision;
import dev.shardwright.cluster.trial.resources.ExclusiveNeeds;
import dev.shardwright.cluster.trial.resources.TrialControlRule;
import dev.shardwright.cluster.trial.resources.TrialPod;
import dev.shardwright.cluster.trial.resources.TrialRecord;
import dev.shardwright.cluster.trial.resources.TrialRecord.Result;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does the steps of the trials of one cluster in one reconcile. Each step can be repeated. */
public final class TrialRunner {
    private static final Logger LOG = LoggerFactory.getLogger(TrialRunner.class);

    private final KubernetesApi api;
    private final Children caches;
    private final ElasticCluster cluster;
    private final Observation seen;
    private final Function<NodePool, Revision> revisions;

    /** @param revisions gives the revision that the spec requires for a pool */
    public TrialRunner(
            KubernetesApi api,
            Children caches,
            ElasticCluster cluster,
            Observation seen,
            Function<NodePool, Revision> revisions) {
        this.api = api;
        this.caches = caches;
        this.cluster = cluster;
        this.seen = seen;
        this.revisions = revisions;
    }

    /** A pod is deleted only after its result was stored. Returns the request that failed. */
    public List<ApplyFailure> run(Trials trials) {
        try {
            Map<NodePool, Step.Start> starts = new LinkedHashMap<>();
            for (Trial trial : trials.all()) {
                switch (trial.step().orElse(null)) {
                    case Step.Start start -> starts.put(trial.pool(), start);
                    case Step.Control(var before) -> control(trial.pool(), before);
                    case Step.Finish(var after) -> store(trial.pool(), after);
                    case Step.Reconsider(var before) -> reconsider(trial.pool(), before);
                    case Step.Forget(var before) -> store(trial.pool(), before.withoutResult());
                    case null -> {}
                }
            }
            if (!starts.isEmpty()) {
                start(starts, trials);
            }
            trials.obsolete().forEach(this::delete);
            return List.of();
        } catch (KubernetesClientException e) {
            // Kubernetes updates the status of a StatefulSet that has just got its template, which causes a reconcile.
            return ApiErrors.isConflict(e) ? List.of() : List.of(ApiErrors.failure("the trial", e));
        }
    }

    /** All pools are checked before the first trial pod uses a part of a quota. */
    private void start(Map<NodePool, Step.Start> starts, Trials trials) {
        List<Replacement> replacements = new ArrayList<>();
        trials.all().forEach(trial -> replacements.addAll(replacements(trial.pool())));
        PlaceCheck places = new PlaceCheck(api, seen);
        Map<NodePool, Optional<PlaceCheck.Lack>> admitted = new LinkedHashMap<>();
        starts.forEach((pool, start) -> {
            Optional<PlaceCheck.Lack> lack = lackOfPlace(pool, places);
            Optional<String> refusal = new Admission(api)
                    .refusal(nodePod(pool), runningPod(pool), replacements)
                    .or(() -> missingClaim(pool))
                    .or(() -> lack.filter(PlaceCheck.Lack::isFinal).map(PlaceCheck.Lack::message));
            if (refusal.isPresent()) {
                finish(pool, start, State.Failed, refusal.get());
            } else if (start.needsPod() || lack.isPresent()) {
                admitted.put(pool, lack);
            } else {
                finish(pool, start, State.Passed, "");
            }
        });
        for (NodePool pool : admitted.keySet()) {
            Step.Start start = starts.get(pool);
            Optional<PlaceCheck.Lack> lack = admitted.get(pool);
            Pod node = triedPod(pool);
            Optional<String> obstacle = create(
                    pool,
                    node,
                    mayHaveOtherVersion(pool),
                    trial -> lack.ifPresent(
                            place -> TrialPod.askForPlace(trial, node, place.volume(), place.message())));
            if (obstacle.isPresent() && lack.isPresent()) {
                finish(pool, start, State.Failed, lack.get().message());
            } else if (obstacle.isPresent()) {
                finish(pool, start, State.Skipped, obstacle.get());
            } else if (lastResult(pool, start)
                    .filter(last -> !last.hasFailedInPod())
                    .isPresent()) {
                store(pool, start.before().withoutResult());
            }
        }
    }

    /** If admission does not return the changed pod, as in a full quota, both templates are compared as they are. */
    private Optional<PlaceCheck.Lack> lackOfPlace(NodePool pool, PlaceCheck places) {
        Admission admission = new Admission(api);
        Pod changed = nodePod(pool);
        Optional<Pod> admitted = admission.admitted(changed);
        return places.find(admitted.orElse(changed).getSpec(), staying(pool), running -> {
            Optional<Pod> before = fromTemplateOf(running, pool);
            if (before.isPresent() && admitted.isPresent()) {
                return Optional.of(
                        admission.admitted(before.get()).orElse(before.get()).getSpec());
            }
            return before.map(Pod::getSpec);
        });
    }

    private void control(NodePool pool, TrialRecord before) {
        StatefulSet set = seen.statefulSet(pool.name()).orElseThrow();
        Pod node = nodePod(
                pool, new Revision(Observation.revisionOf(set), set.getSpec().getTemplate()));
        TrialControlRule rule = new TrialControlRule(
                before.last().failure(), cluster, pool, set.getSpec().getTemplate());
        List<Pod> running = pods(pool);
        Pod admitted = running.isEmpty() ? node : api.read(running.getFirst()).orElse(node);
        if (!TrialPod.canBeMadeOf(node)
                || rule.mayFailNodeToo(admitted.getSpec(), readsObjectsOfUser(node))
                || create(pool, node, false, trial -> TrialPod.asControl(cluster, pool, trial, node))
                        .isPresent()) {
            store(pool, before.afterControl(Optional.empty()));
        }
    }

    /** The operator's Secret with the secure settings is a copy of those of the user. */
    private boolean readsObjectsOfUser(Pod node) {
        List<Reference> references = ReferenceFields.in(
                "Pod", node.getSpec().edit().withImagePullSecrets(List.of()).build());
        return !cluster.getSpec().secureSettings().isEmpty()
                || ReferenceFields.names(references, "Secret", Use.POD).stream()
                        .anyMatch(
                                name -> caches.own(Secret.class, cluster, name).isEmpty())
                || ReferenceFields.names(references, "ConfigMap", Use.POD).stream()
                        .anyMatch(name ->
                                caches.own(ConfigMap.class, cluster, name).isEmpty());
    }

    /** Creates a trial pod. Returns why there can be none. */
    private Optional<String> create(NodePool pool, Pod node, boolean checksVersion, Consumer<Pod> change) {
        Optional<String> need = ExclusiveNeeds.of(node.getSpec(), name -> read(new PersistentVolumeClaim(), name));
        if (need.isPresent()) {
            return Optional.of("each pod needs " + need.get());
        }
        Pod trial =
                TrialPod.of(cluster, pool, node, new TrialPod.Circumstances(selectors(), checksVersion, inputs(node)));
        change.accept(trial);
        try {
            caches.remember(Pod.class, api.create(trial), Optional.empty());
            LOG.info("created {} in {}", Names.withKind(trial), namespace());
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (ApiErrors.isConflict(e)
                    && api.read(trial)
                            .filter(pod -> !TrialPod.isOf(cluster, pod))
                            .isPresent()) {
                return Optional.of(
                        "another pod has the name " + trial.getMetadata().getName());
            }
            if (!Rejection.is(e)) {
                throw e;
            }
            return Optional.of(
                    Admission.isNotPermitted(Rejection.message(e))
                            ? "the operator may not create pods. To allow trials, apply the role of this release"
                            : "Kubernetes refuses the trial pod: " + Admission.cause(Rejection.message(e)));
        }
    }

    private void reconsider(NodePool pool, TrialRecord before) {
        if (!inputs(triedPod(pool)).equals(before.last().inputs())) {
            seen.trialPods().stream()
                    .filter(pod ->
                            pod.getMetadata().getUid().equals(before.last().pod()))
                    .forEach(this::delete);
            store(pool, before.withoutResult());
        }
    }

    /** A refusal is checked again in each reconcile, and is stored only if it has changed. */
    private void finish(NodePool pool, Step.Start start, State state, String message) {
        boolean isKnown = lastResult(pool, start)
                .filter(last -> last.state() == state && last.message().equals(message))
                .isPresent();
        if (!isKnown) {
            String revision = revisions.apply(pool).hash();
            store(pool, start.before().with(Result.withoutPod(revision, state, message, start.at())));
        }
    }

    private Optional<Result> lastResult(NodePool pool, Step.Start start) {
        return start.before().resultOf(revisions.apply(pool).hash());
    }

    /** This reconcile may have written the StatefulSet, so the cache can have a later version than the observation. */
    private void store(NodePool pool, TrialRecord record) {
        String name = Names.statefulSet(cluster.getMetadata().getName(), pool.name());
        Optional<StatefulSet> set = caches.own(StatefulSet.class, cluster, name);
        if (set.isPresent()) {
            StatefulSet patched = api.patchMetadata(set.get(), Map.of(), Map.of(Labels.TRIALS, record.text()));
            caches.remember(StatefulSet.class, patched, set);
        }
    }

    /** If the pod has changed in the meantime, that causes another reconcile. */
    private void delete(Pod pod) {
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return;
        }
        try {
            api.delete(pod, "no trial needs it any more");
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isOutdated(e)) {
                throw e;
            }
        }
    }

    /** The pod of a node, with the secure settings that the nodes get after the trial. */
    private Pod triedPod(NodePool pool) {
        String name = cluster.getMetadata().getName();
        Pod node = nodePod(pool);
        if (caches.own(Secret.class, cluster, Names.nextSecureSettings(name)).isPresent()) {
            node.getSpec().getVolumes().stream()
                    .map(Volume::getSecret)
                    .filter(source ->
                            source != null && Names.secureSettings(name).equals(source.getSecretName()))
                    .forEach(source -> source.setSecretName(Names.nextSecureSettings(name)));
        }
        return node;
    }

    private List<Pod> staying(NodePool pool) {
        return IntStream.range(0, pool.replicas())
                .mapToObj(i -> seen.pod(Names.node(cluster.getMetadata().getName(), pool.name(), i)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Pod nodePod(NodePool pool) {
        return nodePod(pool, revisions.apply(pool));
    }

    private Pod nodePod(NodePool pool, Revision revision) {
        return NodePod.of(cluster, pool, revision, seen.statefulSet(pool.name()).orElseThrow());
    }

    private List<Pod> pods(NodePool pool) {
        return seen.pods().stream()
                .filter(pod -> Labels.pool(pod).equals(pool.name()))
                .toList();
    }

    /** The pod that the template of a ready node gives. */
    private Optional<Pod> runningPod(NodePool pool) {
        return pods(pool).stream()
                .filter(pod -> NodeCondition.of(pod).state() == NodeCondition.State.Member)
                .flatMap(pod -> fromTemplateOf(pod, pool).stream())
                .findFirst();
    }

    private Optional<Pod> fromTemplateOf(Pod node, NodePool pool) {
        String hash = Observation.revisionOf(node);
        return seen.frozenTemplate(cluster, pool.name(), hash)
                .map(template -> nodePod(pool, new Revision(hash, template)));
    }

    /**
     * Returns one replacement for each revision that pods have, because an earlier change may be half done. The cached
     * pods have no resources. A pod from the API server also has what admission has added to it.
     */
    private List<Replacement> replacements(NodePool pool) {
        List<Pod> pods = pods(pool);
        PodSpec after = revisions.apply(pool).template().getSpec();
        List<Replacement> replacements = new ArrayList<>();
        for (List<Pod> alike : pods.stream()
                .collect(groupingBy(Observation::revisionOf, TreeMap::new, toList()))
                .values()) {
            int added = replacements.isEmpty() ? pool.replicas() - pods.size() : 0;
            api.read(alike.getFirst())
                    .ifPresent(pod -> replacements.add(
                            new Replacement(alike.size(), pod.getSpec(), alike.size() + added, after)));
        }
        return replacements;
    }

    private Optional<String> missingClaim(NodePool pool) {
        return ExclusiveNeeds.claims(nodePod(pool).getSpec()).stream()
                .filter(name -> read(new PersistentVolumeClaim(), name).isEmpty())
                .findFirst()
                .map(name -> Advice.after("persistentvolumeclaim \"" + name + "\" not found"));
    }

    /** A pair of an own image and a version that the pool already has blocks no other change. */
    private boolean mayHaveOtherVersion(NodePool pool) {
        Optional<String> image = ImageName.ownOf(cluster.getSpec(), pool);
        return image.isPresent()
                && pods(pool).stream()
                        .noneMatch(pod -> image.equals(ImageName.in(pod.getSpec()))
                                && cluster.getSpec().version().equals(Observation.versionOf(pod.getMetadata())));
    }

    /** The anti-affinity of a running node also keeps other pods off its host. */
    private List<LabelSelector> selectors() {
        return Stream.of(
                        SelectorMatch.selectors(
                                api.list(Service.class, namespace()), api.list(PodDisruptionBudget.class, namespace())),
                        Stream.concat(
                                        seen.statefulSets().stream()
                                                .map(set -> set.getSpec().getTemplate()),
                                        seen.revisions().stream().flatMap(record -> Revision.template(record).stream()))
                                .flatMap(template ->
                                        Stream.ofNullable(template.getSpec().getAffinity()))
                                .flatMap(affinity -> Stream.ofNullable(affinity.getPodAntiAffinity()))
                                .flatMap(rules -> each(rules.getRequiredDuringSchedulingIgnoredDuringExecution()))
                                .map(PodAffinityTerm::getLabelSelector))
                .flatMap(selectors -> selectors)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Changes with each Secret and ConfigMap of a pod. The operator's file realm changes with each user, and is left out. */
    private String inputs(Pod node) {
        List<Reference> references = ReferenceFields.in("Pod", node.getSpec());
        Set<String> secrets = ReferenceFields.names(references, "Secret", Use.POD);
        secrets.remove(Names.fileRealm(cluster.getMetadata().getName()));
        List<String> versions = new ArrayList<>();
        secrets.forEach(name -> versions.add(version(Secret.class, new Secret(), name)));
        ReferenceFields.names(references, "ConfigMap", Use.POD)
                .forEach(name -> versions.add(version(ConfigMap.class, new ConfigMap(), name)));
        return Digest.shortOf(versions);
    }

    private <T extends HasMetadata> String version(Class<T> kind, T empty, String name) {
        return caches.get(kind, namespace(), name)
                .or(() -> read(empty, name))
                .map(object -> object.getMetadata().getResourceVersion())
                .orElse("missing");
    }

    private <T extends HasMetadata> Optional<T> read(T empty, String name) {
        if (!Names.canExist(name)) {
            return Optional.empty();
        }
        empty.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace())
                .withName(name)
                .build());
        return api.read(empty);
    }

    private String namespace() {
        return cluster.getMetadata().getNamespace();
    }
}
