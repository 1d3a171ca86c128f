package dev.shardwright.kibana;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.api.kibana.KibanaStatus;
import dev.shardwright.cluster.security.KibanaLogins;
import dev.shardwright.connection.ErrorText;
import dev.shardwright.elasticsearch.ElasticVersion;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.kibana.plan.Finding;
import dev.shardwright.kibana.plan.KibanaConditions;
import dev.shardwright.kibana.plan.Login;
import dev.shardwright.kibana.plan.LoginRule;
import dev.shardwright.kibana.plan.PodTemplateRule;
import dev.shardwright.kibana.plan.VersionRule;
import dev.shardwright.kibana.plan.VersionRule.ClusterState;
import dev.shardwright.kibana.resources.EvictableVolumes;
import dev.shardwright.kibana.resources.KibanaObjects;
import dev.shardwright.kibana.resources.KibanaYml;
import dev.shardwright.kibana.resources.Rendering;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.secrets.Passwords;
import dev.shardwright.kubernetes.secrets.SecretData;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One reconcile of one Kibana: checks the rules, writes its objects, and creates its status. */
final class KibanaReconciliation {
    private static final Logger LOG = LoggerFactory.getLogger(KibanaReconciliation.class);

    /** How long an answer of the cluster is valid while nothing changes. */
    private static final Duration STEADY = Duration.ofMinutes(1);

    private static final Duration WAITING = Duration.ofSeconds(3);

    private final KibanaContext tools;
    private final KibanaView view;
    private final Kibana kibana;
    private final KibanaSpec spec;
    private final Instant now;
    private final Optional<ElasticVersion> running;
    private final List<Finding> findings = new ArrayList<>();

    KibanaReconciliation(KibanaContext tools, Kibana kibana, Instant now) {
        this.tools = tools;
        this.kibana = kibana;
        this.spec = kibana.getSpec();
        this.now = now;
        this.view = KibanaView.of(tools, kibana, now);
        this.running = view.running();
    }

    /**
     * The result.
     *
     * @param status the new status; empty while the cluster was not asked yet
     * @param next when the next reconcile is due, if nothing changes before
     */
    record Result(Optional<KibanaStatus> status, Duration next) {}

    Result run() {
        Optional<Finding> orphans = new KibanaOrphans(tools, kibana).adopt();
        if (orphans.isPresent()) {
            findings.add(orphans.get());
            return new Result(Optional.of(status(Optional.empty(), Optional.empty())), next(findings, STEADY));
        }
        annotatePods();
        KibanaCluster cluster = KibanaCluster.of(kibana, tools.clusters(), view.secrets());
        view.apply(Service.class, KibanaObjects.service(kibana)).ifPresent(findings::add);
        Optional<Login> before = view.deployed().flatMap(d -> KibanaYml.login(d.yml()));
        Optional<Login> login = spec.clusterRef() != null ? user(before) : cluster.login();
        if (tools.gracePeriod().mayNotKnow(cluster.lookup())) {
            return new Result(Optional.empty(), WAITING);
        }
        boolean isNew = spec.clusterRef() != null && !login.equals(before);
        Duration maxAge = view.isSettled() && !isNew ? STEADY : WAITING;
        Optional<Target> target = cluster.target();
        Optional<Reply<ClusterPoll.State>> answer = target.flatMap(to -> tools.poll()
                .latest(
                        ResourceID.fromResource(kibana),
                        new ClusterPoll.Query(
                                to,
                                login.filter(l -> isNew),
                                view.mayNeedKeys() || running.isEmpty(),
                                ElasticVersion.parse(spec.version()),
                                view.deployedVersion()),
                        maxAge));
        if (target.isPresent() && answer.isEmpty()) {
            return new Result(Optional.empty(), STEADY); // the answer causes a reconcile
        }
        ClusterState state = state(cluster, answer);
        Optional<ClusterPoll.State> facts = answer.flatMap(Reply::asOptional);
        Optional<Rendering> current = configure(version(state, facts), cluster, target, login, before, facts);
        Optional<Finding> noAnswer =
                state instanceof ClusterState.Unknown(Finding why) ? Optional.of(why) : Optional.empty();
        return new Result(Optional.of(status(current, noAnswer)), next(findings, maxAge));
    }

    /** A change of the pod template would restart the pods. After a failure, the next reconcile tries again. */
    private void annotatePods() {
        for (Pod pod : tools.objects().list(Pod.class, kibana)) {
            if (!spec.paused() && running.isPresent() && EvictableVolumes.isMissingIn(pod)) {
                try {
                    Pod changed = tools.api().patchMetadata(pod, Map.of(), EvictableVolumes.ANNOTATION);
                    tools.objects().remember(Pod.class, changed, Optional.of(pod));
                } catch (KubernetesClientException e) {
                    LOG.debug("pod {} was not annotated", pod.getMetadata().getName(), e);
                }
            }
        }
    }

    /** When a user must do something, an event usually reports it. So the operator tries again less often. */
    static Duration next(List<Finding> findings, Duration maxAge) {
        if (findings.isEmpty()) {
            return maxAge;
        }
        return findings.stream().allMatch(f -> f.reason().isActionNeeded()) ? STEADY : WAITING;
    }

    /**
     * The user in an ElasticCluster; empty if it could not be stored. The controller of the cluster adds it to the file
     * realm.
     */
    private Optional<Login> user(Optional<Login> before) {
        String secret = KibanaNames.user(view.name());
        Optional<Secret> stored = view.own(Secret.class, secret);
        LoginRule rule = LoginRule.decide(
                KibanaNames.users(view.name()),
                login(stored, ""),
                before,
                view.deployed()
                        .filter(d -> view.rollout().hasOnly(d.revision()))
                        .isPresent(),
                login(stored, KibanaLogins.PREVIOUS),
                Passwords::generate);
        Map<String, String> texts = new TreeMap<>();
        put(texts, "", rule.current());
        rule.previous().ifPresent(login -> put(texts, KibanaLogins.PREVIOUS, login));
        view.apply(Secret.class, SecretData.of(kibana, secret, texts)).ifPresent(findings::add);
        return login(view.own(Secret.class, secret), "");
    }

    private static Optional<Login> login(Optional<Secret> secret, String prefix) {
        return SecretData.text(secret, prefix + KibanaLogins.USERNAME)
                .flatMap(user -> SecretData.text(secret, prefix + KibanaLogins.PASSWORD)
                        .map(password -> new Login(user, password)));
    }

    private static void put(Map<String, String> texts, String prefix, Login login) {
        texts.put(prefix + KibanaLogins.USERNAME, login.username());
        texts.put(prefix + KibanaLogins.PASSWORD, login.password());
    }

    private ClusterState state(KibanaCluster cluster, Optional<Reply<ClusterPoll.State>> answer) {
        if (answer.isEmpty()) {
            return new ClusterState.Unknown(cluster.problem().orElseThrow());
        }
        return switch (answer.get()) {
            case Reply.Answer<ClusterPoll.State>(var facts) -> new ClusterState.Answers(facts.versions(), facts.red());
            case Reply.Failure<ClusterPoll.State>(var problem, var message) ->
                new ClusterState.Unknown(new Finding(
                        running.isPresent() ? KibanaReason.ElasticsearchUnavailable : KibanaReason.WaitingForCluster,
                        "Elasticsearch does not answer: " + ErrorText.noAnswer(cluster.lookup(), message)));
        };
    }

    private VersionRule version(ClusterState state, Optional<ClusterPoll.State> facts) {
        Optional<ElasticVersion> wanted = ElasticVersion.parse(spec.version());
        VersionRule rule = VersionRule.decide(
                new VersionRule.Wanted(wanted, PodTemplateRule.ownImage(spec).isPresent()),
                state,
                view.deployedVersion(),
                facts.flatMap(ClusterPoll.State::savedObjects),
                goal(wanted, state));
        rule.finding().map(why -> withProgress(why, facts)).ifPresent(findings::add);
        return rule;
    }

    private static Finding withProgress(Finding why, Optional<ClusterPoll.State> facts) {
        return facts.filter(known -> why.reason() == KibanaReason.WaitingForVersion)
                .map(known -> new Finding(why.reason(), why.message() + " (nodes with it: " + known.oldest() + ")"))
                .orElse(why);
    }

    /** The version in the spec of the cluster. It matters only while Kibana is to be newer than the nodes. */
    private Optional<ElasticVersion> goal(Optional<ElasticVersion> wanted, ClusterState state) {
        boolean newer = state instanceof ClusterState.Answers answers
                && wanted.filter(v -> v.compareTo(answers.versions().last()) > 0)
                        .isPresent();
        return newer && spec.clusterRef() != null
                ? Optional.ofNullable(tools.client()
                                .resources(ElasticCluster.class)
                                .inNamespace(kibana.getMetadata().getNamespace())
                                .withName(spec.clusterRef().name())
                                .get())
                        .flatMap(cluster ->
                                ElasticVersion.parse(cluster.getSpec().version()))
                : Optional.empty();
    }

    /** Writes the configuration and the Deployment. Returns the configuration that the pods are to have. */
    private Optional<Rendering> configure(
            VersionRule rule,
            KibanaCluster cluster,
            Optional<Target> target,
            Optional<Login> login,
            Optional<Login> before,
            Optional<ClusterPoll.State> facts) {
        if (rule.version().isEmpty()) {
            return Optional.empty();
        }
        List<Finding> obstacles = new ArrayList<>();
        cluster.problem().ifPresent(obstacles::add);
        Optional<Login> accepted = facts.filter(ClusterPoll.State::accepted).isPresent() ? login : before;
        if (accepted.isEmpty()) {
            obstacles.add(
                    new Finding(
                            KibanaReason.WaitingForCluster,
                            "the nodes of the cluster do not know the user of Kibana yet: they load it within about two minutes"));
        }
        Optional<Rendering> next = new KibanaConfiguration(
                        view,
                        now,
                        target,
                        accepted,
                        facts.flatMap(ClusterPoll.State::savedObjects),
                        findings,
                        obstacles)
                .of(rule.version().get(), rule.finding().isPresent());
        findings.addAll(obstacles);
        next.flatMap(this::deploy).ifPresent(findings::add);
        return next;
    }

    private Optional<Finding> deploy(Rendering next) {
        boolean stopFirst = next.version()
                .filter(version -> view.rollout().mustStopFirst(version, running))
                .isPresent();
        Optional<Secret> before = view.own(Secret.class, KibanaNames.config(view.name()));
        Deployment deployment = KibanaObjects.deployment(kibana, next, stopFirst, view.lastRollback(next.version()));
        return view.apply(Secret.class, next.config(kibana, before, view.rollout()))
                .or(() -> view.apply(Deployment.class, deployment));
    }

    private KibanaStatus status(Optional<Rendering> current, Optional<Finding> noAnswer) {
        boolean isComplete = current.filter(c -> view.rollout().isComplete(c.revision(), spec.replicas()))
                .isPresent();
        KibanaConditions conditions = new KibanaConditions(
                kibana, view.rollout(), isComplete, noAnswer, view.refusal(), findings, address(), now);
        return new KibanaStatus(
                kibana.getMetadata().getGeneration(),
                view.rollout()
                        .version()
                        .or(() -> running)
                        .map(ElasticVersion::toString)
                        .orElse(null),
                view.rollout().size(),
                view.rollout().ready(),
                KibanaObjects.selector(kibana).entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .sorted()
                        .collect(Collectors.joining(",")),
                current.filter(c -> isComplete)
                        .map(Rendering::trustedAuthorities)
                        .orElse(null),
                conditions.waitingSince(),
                conditions.all());
    }

    private String address() {
        return spec.publicBaseUrl() != null
                ? spec.publicBaseUrl()
                : (spec.http().tls().enabled() ? "https://" : "http://")
                        + KibanaNames.service(view.name()) + "."
                        + kibana.getMetadata().getNamespace() + ".svc:" + KibanaNames.PORT
                        + Optional.ofNullable(spec.basePath()).orElse("");
    }
}
