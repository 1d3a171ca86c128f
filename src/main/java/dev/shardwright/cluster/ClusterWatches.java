package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.connection.directory.Realms;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.cluster.Roles;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFactsReader;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.UserNames;
import dev.shardwright.base.kubernetes.cache.Children;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.actions.SecureSettingsLoader;
import dev.shardwright.cluster.identity.NodeIdentities;
import dev.shardwright.cluster.license.ClusterLicense;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.NodeProcess;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.observation.UpgradeWatch;
import dev.shardwright.cluster.observation.polls.CertificateWatch;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.checks.MinReadyWait;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.spec.UpgradeRule;
import dev.shardwright.cluster.security.tls.HttpSecret;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.RedIndicesStatus;
import dev.shardwright.cluster.users.RealmRoles;
import dev.shardwright.cluster.users.RoleWatch;
import dev.shardwright.cluster.wordlists.WordListWatch;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The background work for clusters after a reconcile: requests to Elasticsearch and to single nodes. */
final class ClusterWatches implements ReconcileSteps.Background {
    private static final Duration UPGRADE_CHECKS = Duration.ofSeconds(60);

    private final ElasticsearchMonitor monitor;
    private final CertificateWatch certificates;
    private final UpgradeWatch upgrades;
    private final WordListWatch wordLists;
    private final RealmRoles roles;
    private final ClusterLicense license;
    private final Optional<SecureSettingsLoader> loader;
    private final Children children;
    private final ClusterDirectory directory;

    /**
     * Creates an object that watches nothing yet.
     *
     * @param loader empty if the operator may not let running nodes reload secure settings
     * @param directory gets the data about each cluster that has an address
     */
    ClusterWatches(
            ElasticsearchMonitor monitor,
            CertificateWatch certificates,
            UpgradeWatch upgrades,
            WordListWatch wordLists,
            RoleWatch roles,
            ClusterLicense license,
            Optional<SecureSettingsLoader> loader,
            Children children,
            ClusterDirectory directory) {
        this.monitor = monitor;
        this.certificates = certificates;
        this.upgrades = upgrades;
        this.wordLists = wordLists;
        this.roles = new RealmRoles(children, roles);
        this.license = license;
        this.loader = loader;
        this.children = children;
        this.directory = directory;
    }

    @Override
    public Optional<Duration> follow(ElasticCluster cluster, ReconcileResult result, PollMode mode) {
        followElasticsearch(cluster, result, mode);
        followCertificates(cluster, result);
        loader.ifPresent(l -> loadSecureSettings(l, cluster, result));
        return Stream.of(
                        followUpgrade(cluster, result),
                        followWordLists(cluster, result),
                        roles.follow(cluster, result),
                        license.follow(cluster, result))
                .flatMap(Optional::stream)
                .min(Duration::compareTo);
    }

    /**
     * Repeats the check of a pending upgrade, and returns the time until the next one. Users remove what prevents the
     * upgrade, and no event reports that.
     */
    private Optional<Duration> followUpgrade(ElasticCluster cluster, ReconcileResult result) {
        ResourceID id = ResourceID.fromResource(cluster);
        if (!UpgradeRule.needsFacts(cluster, result.seen(), result.plan().bootstrap())) {
            upgrades.forget(id);
            return Optional.empty();
        }
        Target target = result.target(cluster);
        upgrades.ask(id, () -> UpgradeFactsReader.read(target));
        return Optional.of(UPGRADE_CHECKS);
    }

    private Optional<Duration> followWordLists(ElasticCluster cluster, ReconcileResult result) {
        return wordLists.follow(
                result.cluster(),
                result.seen(),
                result.plan().nodes().stream().map(NodePlan::view).toList(),
                pods -> result.target(cluster, pods));
    }

    void stop(ResourceID id) {
        wordLists.forget(id);
        monitor.forget(id);
        certificates.forget(id);
        upgrades.forget(id);
        roles.forget(id);
        license.watch().forget(id);
        directory.forget(id);
        directory.realms().forget(id);
    }

    private void followElasticsearch(ElasticCluster cluster, ReconcileResult result, PollMode mode) {
        ResourceID id = ResourceID.fromResource(cluster);
        String user = Names.operatorUser(id.getName());
        // If the password is not stored yet, the nodes do not have it either.
        boolean stored = children.own(Secret.class, cluster, user).isPresent();
        if (stored && !result.seen().statefulSets().isEmpty()) {
            Target target = result.target(cluster);
            directory.update(
                    id,
                    new ClusterDirectory.Entry(
                            cluster.getMetadata().getUid(),
                            result.plan().bootstrap().uuid(),
                            nodesWithRepositories(result.seen().elasticsearch()),
                            readyPods(result),
                            changing(result.plan()),
                            MinReadyWait.end(result.plan().nodes()).isPresent(),
                            NodeIdentities.support(cluster, result.seen()),
                            isHibernated(result),
                            result.recovery(),
                            result.blockingHandover()
                                    .map(handover -> handover.status().stage()),
                            RedIndicesStatus.observation(result),
                            target));
            directory.realms().update(id, realm(cluster, result, target));
            monitor.watch(id, result.target(cluster, RunningNode.toPoll(result.seen())), mode);
            monitor.watchNodes(
                    id, result.uuid().isPresent() ? NodeProcess.toAsk(id.getName(), result.seen()) : Map.of());
        }
    }

    /**
     * Whether the cluster counts as hibernated for its backups. One whose spec is not applied, such as a paused one,
     * keeps its nodes also with spec.hibernate, and its backups must go on.
     */
    private static boolean isHibernated(ReconcileResult result) {
        return result.plan().isHibernated()
                && (result.plan().mayAct() || result.seen().pods().isEmpty());
    }

    private static Set<String> readyPods(ReconcileResult result) {
        return result.seen().pods().stream()
                .filter(Readiness::isPodReady)
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toUnmodifiableSet());
    }

    private Realms.Realm realm(ElasticCluster cluster, ReconcileResult result, Target target) {
        String name = cluster.getMetadata().getName();
        return new Realms.Realm(
                cluster.getMetadata().getUid(),
                target,
                HttpSecret.namesForClients(children.own(Secret.class, cluster, Names.httpCertificates(name))),
                Stream.concat(
                                result.seen().statefulSets().stream()
                                        .map(set -> set.getSpec().getTemplate().getMetadata()),
                                result.seen().pods().stream().map(Pod::getMetadata))
                        .map(ObjectMeta::getLabels)
                        .collect(Collectors.toUnmodifiableSet()),
                result.cluster().getSpec().networkPolicy().httpFrom() != null,
                result.seen().pods().size() > target.endpoints().size(),
                SecretData.text(children.own(Secret.class, cluster, Names.fileRealm(name)), "roles.yml")
                        .orElse(""),
                roles.defined(cluster, result),
                children.own(Secret.class, cluster, UserNames.accounts(name))
                        .map(accounts -> accounts.getMetadata().getResourceVersion()));
    }

    /**
     * Whether a node with these roles loads repositories. Elasticsearch verifies a repository only on the nodes that
     * hold shards or can be elected.
     */
    static boolean usesRepositories(Collection<String> roles) {
        return Roles.holdShards(roles) || (roles.contains("master") && !roles.contains("voting_only"));
    }

    private static Set<String> nodesWithRepositories(ElasticsearchFacts facts) {
        return facts.known().stream()
                .flatMap(known -> known.nodes().stream())
                .filter(node -> usesRepositories(node.roles()))
                .map(ElasticsearchFacts.Node::name)
                .collect(Collectors.toSet());
    }

    /**
     * Describes the restarts and removals that are planned; empty if there are none. It is also empty if only a user
     * can set them going, because backups must not wait for that.
     */
    static Optional<String> changing(Plan plan) {
        String nodes = plan.nodes().stream()
                .filter(n -> n.intent() == NodePlanStatus.Intent.Restart || n.intent() == NodePlanStatus.Intent.Remove)
                .map(NodePlan::node)
                .collect(Collectors.joining(", "));
        return nodes.isEmpty() || plan.waitsForUser()
                ? Optional.empty()
                : Optional.of("nodes will be restarted or removed: " + nodes);
    }

    /**
     * Asks the nodes for their certificates during a rotation, because each step of replacing a certificate authority
     * depends on what the nodes are known to have loaded.
     */
    private void followCertificates(ElasticCluster cluster, ReconcileResult result) {
        ResourceID id = ResourceID.fromResource(cluster);
        if (result.credentials().rotating()) {
            Target target = result.target(cluster);
            certificates.ask(
                    id,
                    RunningNode.of(id.getName(), result.seen().pods()),
                    node -> ask(target, client -> client.certificates(node)));
        } else {
            certificates.forget(id);
        }
    }

    /**
     * Lets the nodes that lack the changed secure settings reload them. It uses only the content of the stored Secret,
     * because a pod that starts now gets the same.
     */
    private void loadSecureSettings(SecureSettingsLoader to, ElasticCluster cluster, ReconcileResult result) {
        List<Pod> waiting = result.plan().podsToReload(result.seen());
        Optional<Secret> settings = children.own(
                Secret.class,
                cluster,
                Names.secureSettings(cluster.getMetadata().getName()));
        if (waiting.isEmpty() || settings.isEmpty()) {
            return;
        }
        Target target = result.target(cluster);
        to.load(
                result.seen().secureSettingsChange().orElseThrow(),
                settings.get(),
                waiting,
                node -> ask(target, client -> client.reloadSecureSettings(node)));
    }

    private static <T> Reply<T> ask(Target target, Function<HttpElasticsearch, Reply<T>> query) {
        try (HttpElasticsearch client = new HttpElasticsearch(target)) {
            return query.apply(client);
        }
    }
}
