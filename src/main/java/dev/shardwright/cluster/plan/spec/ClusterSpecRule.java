package dev.shardwright.cluster.plan.spec;

import static java.util.stream.Collectors.joining;

import dev.shardwright.api.Auth;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.Copies;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodeRole;
import dev.shardwright.api.SecretRef;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.kubernetes.pods.SharedPodTemplate;
import dev.shardwright.base.kubernetes.pods.TemplateOverlay;
import dev.shardwright.base.kubernetes.pods.YmlSettings;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.resources.pod.Heap;
import dev.shardwright.cluster.resources.pod.OwnedSettings;
import dev.shardwright.cluster.resources.pod.PodFiles;
import dev.shardwright.cluster.resources.pod.ProtectedPodFields;
import dev.shardwright.cluster.resources.revision.Revision;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Requirements for a spec before the operator applies it. The API server refuses most problems already. These rules
 * check what the API server cannot check (values inside config, other objects, the running version), and all of it
 * again if the installed CRD is older than the operator. Each name says what is wrong, and each comment says what the
 * rule requires.
 */
public enum ClusterSpecRule {
    /** A cluster needs master nodes and data nodes. */
    NodePoolsIncomplete(ClusterSpecRule::nodePoolsIncomplete),
    /** A new cluster needs nodes for data streams, because Elasticsearch creates some by itself. */
    HotTierMissing(ClusterSpecRule::hotTierMissing),
    /** An own image must contain the version of the spec. */
    ImageOfOtherVersion(ImageRule::check),
    /** The operator must support the version, and Elasticsearch must support the upgrade to it. */
    UnsupportedVersion(ClusterSpecRule::unsupportedVersion),
    /** Nodes of a running pool must keep the role master, the ability to be elected, and the last data role. */
    RoleRemoved(ClusterSpecRule::roleRemoved),
    /** Nodes that an earlier resource has left must have the cluster name of this one. */
    OtherClusterName(ClusterNameRule::check),
    /** The pools that the Service selects must exist. */
    UnknownServicePool(ClusterSpecRule::unknownServicePool),
    /** Users cannot set the settings that the operator sets. */
    ReservedSetting(ClusterSpecRule::reservedSetting),
    /** The operator, the probe and all nodes, old and new, must be able to connect with the TLS versions and ciphers. */
    NoCommonTls(TlsPolicyRule::check),
    /** The settings must fit into the annotations of a pod, from which a file is created. */
    ConfigTooLong(ClusterSpecRule::configTooLong),
    /** Requests and limits must be quantities, and a request must not be larger than its limit. */
    InvalidResources(ClusterSpecRule::invalidResources),
    /** Memory and heap must be quantities, and the heap must be smaller than the memory limit. */
    InvalidHeap(ClusterSpecRule::invalidHeap),
    /** The limits and targets of autoscaling must be consistent, and the pool must be one that can be scaled. */
    InvalidAutoscaling((cluster, seen) -> AutoscalingBounds.check(cluster)),
    /**
     * A podTemplate must have the structure of a pod template, and must not change fields that the operator needs. A dry
     * run checks whether Kubernetes accepts it.
     */
    InvalidPodTemplate(ClusterSpecRule::invalidPodTemplate),
    /** The Secrets of all users and roles must exist and have the required keys. */
    SecretMissing(ClusterSpecRule::secretMissing);

    private final Check rule;

    private interface Check {
        List<Problem> apply(ElasticCluster cluster, Observation seen, Map<String, String> revisions);
    }

    ClusterSpecRule(Check rule) {
        this.rule = rule;
    }

    ClusterSpecRule(BiFunction<ElasticCluster, Observation, List<Problem>> rule) {
        this((cluster, seen, revisions) -> rule.apply(cluster, seen));
    }

    /**
     * All problems of a spec, in the order of the rules.
     *
     * @param revisions the revision that the spec requires, by pool
     */
    public static List<Problem> check(ElasticCluster cluster, Observation seen, Map<String, String> revisions) {
        return Stream.of(values())
                .flatMap(r -> r.rule.apply(cluster, seen, revisions).stream())
                .toList();
    }

    private static List<Problem> nodePoolsIncomplete(ElasticCluster cluster, Observation seen) {
        ElasticClusterSpec spec = cluster.getSpec();
        List<Problem> problems = new ArrayList<>();
        if (withNodes(spec).noneMatch(p -> p.isMasterEligible() && !p.roles().contains(NodeRole.VOTING_ONLY))) {
            problems.add(
                    invalid(
                            "spec.nodePools: at least one pool needs the role master (without voting_only) and replicas above 0"));
        }
        if (withNodes(spec)
                .noneMatch(p -> p.roles().contains(NodeRole.DATA) || p.roles().contains(NodeRole.DATA_CONTENT))) {
            problems.add(invalid(
                    "spec.nodePools: at least one pool needs the role data (or data_content) and replicas above 0"));
        }
        Set<String> names = new HashSet<>();
        spec.nodePools().stream()
                .filter(p -> !names.add(p.name()))
                .forEach(p -> problems.add(invalid("spec.nodePools: the name " + p.name() + " is used twice")));
        return problems;
    }

    /** During a takeover, the nodes of a pool may still be with the old owner. */
    private static Stream<NodePool> withNodes(ElasticClusterSpec spec) {
        return spec.nodePools().stream().filter(p -> p.replicas() > 0 || p.scalesItself() || spec.takesOver());
    }

    private static List<Problem> hotTierMissing(ElasticCluster cluster, Observation seen) {
        List<NodeRole> roles =
                withNodes(cluster.getSpec()).flatMap(p -> p.roles().stream()).toList();
        boolean contentOnly = roles.contains(NodeRole.DATA_CONTENT)
                && !roles.contains(NodeRole.DATA_HOT)
                && !roles.contains(NodeRole.DATA);
        return contentOnly && isNew(cluster, seen)
                ? List.of(invalid("spec.nodePools: no pool has the role data_hot or data. Elasticsearch creates data"
                        + " streams by itself, and their shards need such a node, or the cluster turns red. Add"
                        + " data_hot to the pool with data_content"))
                : List.of();
    }

    /** A resource that comes back from a backup or from Git has no status, but its volumes are there. */
    static boolean isNew(ElasticCluster cluster, Observation seen) {
        return !hasFormed(cluster)
                && !cluster.getSpec().takesOver()
                && seen.statefulSets().isEmpty()
                && seen.pods().isEmpty()
                && seen.claims().isEmpty();
    }

    static boolean hasFormed(ElasticCluster cluster) {
        return cluster.getStatus() != null && cluster.getStatus().clusterUUID() != null;
    }

    private static List<Problem> unsupportedVersion(ElasticCluster cluster, Observation seen) {
        Optional<ElasticVersion> wanted = ElasticVersion.parse(cluster.getSpec().version());
        if (wanted.isEmpty()) {
            return List.of(invalid("spec.version: " + cluster.getSpec().version() + " is not a valid version"));
        }
        if (!wanted.get().toString().matches(ElasticClusterSpec.SUPPORTED_VERSIONS)) {
            return List.of(invalid("spec.version: " + wanted.get()
                    + " is not supported by this operator: use 7.17.x, 8.x.y or 9.x.y"));
        }
        List<ElasticVersion> running = running(cluster, seen).distinct().toList();
        // All nodes run what the image contains, so a change of anything else cannot change their version.
        if (running.size() == 1
                && running.getFirst().major() == wanted.get().major()
                && ImageRule.isDeployed(cluster, seen)) {
            return List.of();
        }
        String ofImage = ImageRule.falseVersions(seen).isEmpty()
                ? ""
                : ". Nodes got their version from spec.image: keep version and image the same";
        boolean goesBack = running.stream().anyMatch(v -> v.compareTo(wanted.get()) > 0);
        // Nodes cannot go back, so the order of releases never stops an upgrade that has begun.
        boolean begun = Stream.concat(
                        running.stream(), seen.versions().stream().flatMap(v -> ElasticVersion.parse(v).stream()))
                .anyMatch(v -> VersionPath.continues(v, wanted.get()));
        return running.stream()
                .map(v -> begun ? VersionPath.incompatibility(v, wanted.get()) : VersionPath.refusal(v, wanted.get()))
                .flatMap(Optional::stream)
                .findFirst()
                .map(why -> "spec.version: " + why + ofImage)
                .map(refusal -> List.of(
                        goesBack
                                ? new Problem(ConditionReason.InvalidSpec, LastUpgrade.withWayBack(refusal, cluster))
                                : invalid(refusal)))
                .orElse(List.of());
    }

    /** All versions that run. The highest one decides about downgrades, the lowest one about upgrades. */
    static Stream<ElasticVersion> running(ElasticCluster cluster, Observation seen) {
        Stream<String> recorded = Stream.ofNullable(cluster.getStatus()).flatMap(s -> Stream.ofNullable(s.version()));
        Stream<String> reported = seen.elasticsearch().known().stream()
                .flatMap(k -> k.nodes().stream())
                .flatMap(n -> n.version().stream());
        return Stream.concat(recorded, reported).flatMap(v -> ElasticVersion.parse(v).stream());
    }

    /** Without the role, a node does not start if its volume holds data for it. Only a drain moves this data. */
    private static List<Problem> roleRemoved(ElasticCluster cluster, Observation seen, Map<String, String> revisions) {
        List<Problem> problems = new ArrayList<>();
        for (NodePool pool : cluster.getSpec().nodePools()) {
            if (seen.claims().stream().noneMatch(c -> isOf(c, pool.name()))) {
                continue;
            }
            seen.statefulSet(pool.name())
                    .flatMap(set -> lost(set, pool, revisions.get(pool.name()), cluster, seen))
                    .ifPresent(lost -> problems.add(invalid("spec.nodePools[" + pool.name()
                            + "].roles: the nodes of this pool " + lost + ". Add a pool with the new roles, then"
                            + " remove this one: its shards are moved first")));
        }
        return problems;
    }

    /** What the nodes of a pool can do now and could not do after the change. */
    private static Optional<String> lost(
            StatefulSet set, NodePool pool, String revision, ElasticCluster cluster, Observation seen) {
        Map<String, String> labels = set.getSpec().getTemplate().getMetadata().getLabels();
        if (labels.containsKey(Labels.HOLDS_SHARDS) && !pool.holdsShards()) {
            return Optional.of("hold shards, and do not start without a data role");
        }
        boolean masters = labels.containsKey(Labels.MASTER_ELIGIBLE);
        if (masters && !pool.isMasterEligible()) {
            return Optional.of("hold the cluster state, and do not start without the role master");
        }
        if (!masters || !pool.roles().contains(NodeRole.VOTING_ONLY)) {
            return Optional.empty();
        }
        // If the record is missing, it is unknown whether the nodes could be elected.
        boolean onlyVoted = roles(set, cluster, seen).contains(NodeRole.VOTING_ONLY.elasticsearchName());
        return !onlyVoted && !Observation.revisionOf(set).equals(revision)
                ? Optional.of("can be elected master, and this is not possible with voting_only")
                : Optional.empty();
    }

    private static List<String> roles(StatefulSet set, ElasticCluster cluster, Observation seen) {
        List<String> roles = PodFiles.roles(set.getSpec().getTemplate());
        return roles.isEmpty()
                ? seen.configMap(Revision.nameOf(cluster, Observation.poolOf(set), Observation.revisionOf(set)))
                        .map(PodFiles::roles)
                        .orElse(List.of())
                : roles;
    }

    private static boolean isOf(PersistentVolumeClaim claim, String pool) {
        return pool.equals(claim.getMetadata().getLabels().get(Labels.POOL)) && VolumeClaims.isLabelled(claim);
    }

    private static List<Problem> unknownServicePool(ElasticCluster cluster, Observation seen) {
        return cluster.getSpec().http().service().pools().stream()
                .filter(pool -> cluster.getSpec().pool(pool).isEmpty())
                .map(pool -> invalid("spec.http.service.pools: there is no pool " + pool
                        + " in spec.nodePools: correct or remove it"))
                .toList();
    }

    private static List<Problem> reservedSetting(ElasticCluster cluster, Observation seen) {
        boolean zones = cluster.getSpec().placement().zoneKey() != null;
        List<Problem> problems =
                new ArrayList<>(owned("spec.config", cluster.getSpec().config(), zones));
        cluster.getSpec()
                .nodePools()
                .forEach(p -> problems.addAll(owned("spec.nodePools[" + p.name() + "].config", p.config(), zones)));
        return problems;
    }

    private static List<Problem> owned(String field, Map<String, Object> config, boolean zones) {
        return YmlSettings.flatten(config).keySet().stream()
                .flatMap(key -> OwnedSettings.why(key, zones)
                        .map(why -> invalid(field + ": " + key + " is set by the operator: " + why + "; remove it"))
                        .stream())
                .toList();
    }

    private static List<Problem> configTooLong(
            ElasticCluster cluster, Observation seen, Map<String, String> revisions) {
        List<Problem> problems = new ArrayList<>();
        for (NodePool pool : cluster.getSpec().nodePools()) {
            boolean none = cluster.getSpec().config().isEmpty() && pool.config().isEmpty();
            int size = none ? 0 : PodFiles.settingsKibibytes(cluster, pool);
            if (size > PodFiles.MOST_KIBIBYTES && !isFrozen(pool, cluster, seen, revisions)) {
                problems.add(invalid("spec.nodePools[" + pool.name() + "].config: together with spec.config, the"
                        + " elasticsearch.yml has " + size + " KiB, but at most " + PodFiles.MOST_KIBIBYTES
                        + " KiB can be passed to a pod: shorten the longest values"));
            }
        }
        return problems;
    }

    /** Whether the pod template for this spec was accepted before. It is then not created again. */
    private static boolean isFrozen(
            NodePool pool, ElasticCluster cluster, Observation seen, Map<String, String> revisions) {
        return seen.frozenTemplate(cluster, pool.name(), revisions.get(pool.name()))
                .isPresent();
    }

    private static List<Problem> invalidResources(ElasticCluster cluster, Observation seen) {
        List<Problem> problems = new ArrayList<>();
        for (NodePool pool : cluster.getSpec().nodePools()) {
            if (pool.resources() == null) {
                continue;
            }
            String field = "spec.nodePools[" + pool.name() + "].resources.";
            Map<String, Quantity> limits = Copies.of(pool.resources().getLimits());
            Map<String, Quantity> requests = Copies.of(pool.resources().getRequests());
            Map.of("limits", limits, "requests", requests).forEach((kind, amounts) -> amounts.entrySet().stream()
                    // The next rule checks memory.
                    .filter(e -> !e.getKey().equals("memory")
                            && Quantities.bytes(e.getValue().toString()).isEmpty())
                    .forEach(e -> problems.add(invalid(field + kind + "." + e.getKey() + ": " + e.getValue()
                            + " is not a quantity such as 500m or 2"))));
            requests.forEach((name, request) -> Optional.ofNullable(limits.get(name))
                    .filter(limit -> Quantities.isMore(request.toString(), limit.toString()))
                    .ifPresent(limit -> problems.add(invalid(field + "requests." + name + ": " + request
                            + " is more than the limit " + limit + ". Lower it, or raise the limit"))));
        }
        return problems;
    }

    private static List<Problem> invalidHeap(ElasticCluster cluster, Observation seen, Map<String, String> revisions) {
        List<Problem> problems = new ArrayList<>();
        for (NodePool pool : cluster.getSpec().nodePools()) {
            String field = "spec.nodePools[" + pool.name() + "]";
            Optional<Long> limit = Heap.limitBytes(pool);
            Optional<Long> heap = Heap.mebibytes(pool);
            if (limit.isEmpty() || heap.isEmpty()) {
                problems.add(invalid(field + ": resources.limits.memory or heap is not a quantity such as 2Gi"));
            } else if (heap.get() * 1024 * 1024 >= limit.get() && !wasAccepted(pool, cluster, seen, revisions)) {
                problems.add(invalid(field + ".heap: " + heap.get() + "Mi of heap are too much for a memory limit"
                        + " of "
                        + limit.get() / 1024 / 1024 + "Mi: Elasticsearch needs about the same amount outside the"
                        + " heap"));
            } else if (heap.get() < 1) {
                problems.add(invalid(field + ".heap must be at least 1Mi"));
            }
        }
        return problems;
    }

    /**
     * Earlier releases accepted more fields. If a cluster has formed with them, it is not changed
     * until the pool changes, because that restarts its nodes anyway.
     */
    private static boolean wasAccepted(
            NodePool pool, ElasticCluster cluster, Observation seen, Map<String, String> revisions) {
        return hasFormed(cluster) && isFrozen(pool, cluster, seen, revisions);
    }

    private static List<Problem> invalidPodTemplate(
            ElasticCluster cluster, Observation seen, Map<String, String> revisions) {
        List<Problem> problems = new ArrayList<>();
        for (NodePool pool : cluster.getSpec().nodePools()) {
            if (pool.podTemplate().isEmpty() || wasAccepted(pool, cluster, seen, revisions)) {
                continue;
            }
            Consumer<String> report = problem -> problems.add(new Problem(
                    ConditionReason.InvalidPodTemplate,
                    SharedPodTemplate.field(cluster, pool.name()) + ": " + problem));
            if (!isFrozen(pool, cluster, seen, revisions)) {
                TemplateOverlay.problem(pool.podTemplate()).ifPresent(report);
            }
            ProtectedPodFields.changes(cluster, pool).forEach(report);
        }
        return problems;
    }

    private static List<Problem> secretMissing(ElasticCluster cluster, Observation seen) {
        Auth auth = cluster.getSpec().auth();
        return ofSecrets(auth.users(), auth.roles(), name -> seen.userSecrets().getOrDefault(name, Optional.empty()));
    }

    /** The problems of {@link #SecretMissing} for these entries of spec.auth. */
    public static List<Problem> ofSecrets(
            List<SecretRef> users, List<SecretRef> roles, Function<String, Optional<Secret>> secrets) {
        List<Problem> problems = new ArrayList<>();
        require(problems, secrets, "spec.auth.users", users, List.of("username", "password"));
        require(problems, secrets, "spec.auth.roles", roles, List.of("roles.yml"));
        return problems;
    }

    private static void require(
            List<Problem> problems,
            Function<String, Optional<Secret>> secrets,
            String field,
            List<SecretRef> refs,
            List<String> keys) {
        for (SecretRef ref : refs) {
            Optional<Secret> secret = secrets.apply(ref.secretName());
            if (secret.isEmpty()) {
                problems.add(Problem.ofSecret(
                        ref.secretName(),
                        true,
                        field + ": there is no Secret " + ref.secretName()
                                + " in this namespace: create it or remove the entry"));
                continue;
            }
            Map<String, String> data =
                    Optional.ofNullable(secret.get().getData()).orElse(Map.of());
            String missing = keys.stream().filter(k -> !data.containsKey(k)).collect(joining(", "));
            if (!missing.isEmpty()) {
                problems.add(Problem.ofSecret(
                        ref.secretName(), true, field + ": Secret " + ref.secretName() + " lacks the key " + missing));
            }
        }
    }

    private static Problem invalid(String message) {
        return new Problem(ConditionReason.InvalidSpec, message);
    }
}
