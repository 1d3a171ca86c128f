package dev.shardwright.kibana.plan;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.pods.YmlSettings;
import dev.shardwright.base.kubernetes.secrets.NamedSecrets;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.cluster.resources.pod.ImageName;
import dev.shardwright.kibana.plan.KibanaConfiguration.Change;
import dev.shardwright.kibana.plan.rules.DeployedVersion;
import dev.shardwright.kibana.plan.rules.KeysRule;
import dev.shardwright.kibana.plan.rules.PodTemplateRule;
import dev.shardwright.kibana.plan.rules.SavedObjects;
import dev.shardwright.kibana.plan.rules.SettingsRule;
import dev.shardwright.kibana.plan.rules.SnapshotWait;
import dev.shardwright.kibana.plan.rules.VersionRule;
import dev.shardwright.kibana.resources.KibanaInputs;
import dev.shardwright.kibana.resources.KibanaObjects;
import dev.shardwright.kibana.resources.KibanaYml;
import dev.shardwright.kibana.resources.Rendering;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides the configuration of the pods from the spec and its Secrets. If something is wrong, the pods keep the one that they have. */
final class ConfigurationRule {
    private final KibanaObservation seen;
    private final KibanaView view;
    private final KibanaSpec spec;
    private final ObservedCluster cluster;
    private final KibanaCredentials credentials;
    private final String registry;
    private final ElasticVersion version;
    private final SecretSettings secureSettings;

    /** Why Kibana keeps this version although another one is wanted. */
    private final Optional<ResourceFinding> held;

    private ConfigurationRule(
            KibanaObservation seen, KibanaCredentials credentials, String registry, VersionRule rule) {
        this.seen = seen;
        this.view = seen.view();
        this.spec = view.spec();
        this.cluster = seen.cluster();
        this.credentials = credentials;
        this.registry = registry;
        this.version = rule.version().orElseThrow();
        this.held = rule.finding();
        this.secureSettings = SecretSettings.of(spec.secureSettings(), view.secrets(), this::problemOfSettings);
    }

    /** The decision for a cluster that is known. */
    static KibanaConfiguration decide(KibanaObservation seen, KibanaCredentials credentials, String registry) {
        VersionRule rule = seen.cluster().versionRule(seen.view());
        return rule.version().isPresent()
                ? new ConfigurationRule(seen, credentials, registry, rule).configuration()
                : new KibanaConfiguration(rule.finding().stream().toList(), List.of(), Change.NONE, Change.NONE);
    }

    private KibanaConfiguration configuration() {
        HttpCertificate http = credentials.certificate();
        // With an earlier certificate, everything else can change.
        boolean hasCertificate = http.certificate().isPresent();
        List<ResourceFinding> obstacles = Stream.concat(
                        obstacles(), hasCertificate ? Stream.empty() : http.finding().stream())
                .toList();
        List<ResourceFinding> findings = Stream.of(
                        held.stream(),
                        hasCertificate ? http.finding().stream() : Stream.<ResourceFinding>empty(),
                        obstacles.stream(),
                        cluster.problemOfImage(view).stream())
                .flatMap(Function.identity())
                .toList();
        KeysRule keys = keys();
        Change kept = new Change(
                Optional.empty(),
                Optional.empty(),
                view.unchanged().map(this::pods),
                keys instanceof KeysRule.Stop(ResourceFinding why) ? Optional.of(why) : Optional.empty());
        Change wanted = !obstacles.isEmpty() || spec.paused()
                ? kept
                : switch (keys) {
                    case KeysRule.Use(var stored) -> change(stored, false);
                    case KeysRule.Restore(var deployed) -> change(deployed, true);
                    case KeysRule.Create create -> change(credentials.newKeys(), true);
                    case KeysRule.Stop stop -> kept;
                };
        return new KibanaConfiguration(findings, http.secrets(), wanted, kept);
    }

    /** The problems that prevent every change of the configuration. */
    private Stream<ResourceFinding> obstacles() {
        Stream<Optional<ResourceFinding>> ofSpec = Stream.of(
                cluster.access().problem(),
                problemOfLogin(),
                problemOfSettings("spec.config", SettingsRule.names(spec.config())),
                cluster.upgradedFrom(view, version)
                        .flatMap(from -> PodTemplateRule.problemOfUpgrade(spec.podTemplate(), from, version)),
                PodTemplateRule.problem(spec.podTemplate()));
        return Stream.concat(ofSpec.flatMap(Optional::stream), secureSettings.problems().stream());
    }

    private Optional<ResourceFinding> problemOfLogin() {
        if (cluster.acceptedLogin(view).isPresent()) {
            return Optional.empty();
        }
        Optional<String> paused = cluster.access().link().asOptional().flatMap(ClusterEndpoint::paused);
        return Optional.of(
                new ResourceFinding(
                        KibanaReason.WaitingForCluster,
                        paused.orElse(
                                "the nodes of the cluster do not know the user of Kibana yet: they load it within about two minutes")));
    }

    private Optional<ResourceFinding> problemOfSettings(String field, Collection<String> names) {
        return cluster.upgradedFrom(view, version)
                .flatMap(from -> SettingsRule.problemOfUpgrade(field, names, from, version))
                .or(() -> SettingsRule.problem(field, names, Optional.of(version)));
    }

    private KeysRule keys() {
        return KeysRule.decide(
                view.kibana().getMetadata().getNamespace(),
                view.keysSecret(),
                spec.encryptionKeysSecretName() != null,
                view.secrets().get(view.keysSecret()).map(NamedSecrets::text),
                view.deployed().flatMap(d -> KibanaYml.keys(d.yml())),
                secureSettings
                        .values()
                        .getOrDefault(
                                KeysRule.EARLIER,
                                String.valueOf(
                                        YmlSettings.flatten(spec.config()).get(KeysRule.EARLIER))),
                cluster.savedObjects().map(SavedObjects::exist),
                seen.sharedKeys());
    }

    /**
     * Returns the change with these keys: the pods, and the Secret and the Snapshot that are due. The Snapshot before
     * an upgrade is taken only when nothing else prevents the upgrade, so that it has the latest saved objects. Until
     * then, Kibana keeps its version, or does not start.
     */
    private Change change(Map<String, String> keys, boolean mustStoreKeys) {
        Optional<Secret> secret =
                mustStoreKeys ? Optional.of(KibanaObjects.encryptionKeys(view.kibana(), keys)) : Optional.empty();
        Optional<ResourceFinding> wait = seen.snapshot().flatMap(due -> SnapshotWait.of(due.name(), due.state()));
        return new Change(
                secret,
                seen.snapshot().flatMap(due -> due.toCreate(view.kibana())),
                podsOf(wait.isPresent() ? view.running() : Optional.of(version), keys),
                wait);
    }

    private Optional<KibanaConfiguration.Pods> podsOf(Optional<ElasticVersion> allowed, Map<String, String> keys) {
        return allowed.flatMap(next -> rendering(next, keys)).map(this::pods);
    }

    private Optional<Rendering> rendering(ElasticVersion allowed, Map<String, String> keys) {
        boolean isOtherWanted = held.isPresent()
                || !allowed.equals(version)
                || (spec.version() != null && !spec.version().equals(version.toString()));
        if (isOtherWanted && (hasImageOfAnotherVersion(allowed) || isBeingTakenBack(allowed))) {
            return view.unchanged();
        }
        // Without an address or a login, there is an obstacle.
        KibanaInputs inputs = new KibanaInputs(
                view.kibana(),
                allowed,
                KibanaCluster.connection(
                        view.kibana(), cluster.access().target().orElseThrow(), cluster.namesOwnCertificate()),
                cluster.acceptedLogin(view).orElseThrow(),
                keys,
                secureSettings.values(),
                credentials.certificate().certificate(),
                cluster.podUser());
        return Optional.of(Rendering.of(inputs, view.unchanged(), registry));
    }

    /**
     * Whether the spec goes back to an earlier version, while the deployed one is not ready, and is not known to have
     * migrated the saved objects. The pods must then stay unchanged: a corrected configuration would let that version
     * start and migrate the saved objects, although an earlier one is wanted.
     */
    private boolean isBeingTakenBack(ElasticVersion kept) {
        return view.running().equals(Optional.of(kept))
                && view.deployedVersion().pods() != DeployedVersion.Pods.Ready
                && !cluster.savedObjects().flatMap(SavedObjects::version).equals(Optional.of(kept))
                && ElasticVersion.parse(spec.version())
                        .filter(wanted -> wanted.compareTo(kept) < 0)
                        .isPresent();
    }

    /**
     * Whether the spec has a new image whose name lacks the version that Kibana keeps. Such an image is meant for the
     * next version, and would upgrade Kibana at once, while the earlier pods still run.
     */
    private boolean hasImageOfAnotherVersion(ElasticVersion kept) {
        return view.running().equals(Optional.of(kept))
                && PodTemplateRule.ownImage(spec)
                        .filter(image -> !ImageName.of(image).has(kept.toString()))
                        .filter(image -> view.unchanged().stream()
                                .flatMap(stored -> stored.template().getSpec().getContainers().stream())
                                .noneMatch(container -> image.equals(container.getImage())))
                        .isPresent();
    }

    private KibanaConfiguration.Pods pods(Rendering next) {
        return new KibanaConfiguration.Pods(next, spec.paused() ? Optional.empty() : Optional.of(workload(next)));
    }

    private KibanaConfiguration.Workload workload(Rendering next) {
        boolean stopFirst = next.version()
                .filter(to -> view.rollout().mustStopFirst(to, view.running()))
                .isPresent();
        Optional<Secret> before = view.own(Secret.class, KibanaNames.config(view.name()));
        return new KibanaConfiguration.Workload(
                next.config(view.kibana(), before, view.rollout()),
                KibanaObjects.deployment(view.kibana(), next, stopFirst, view.lastRollback(next.version())));
    }
}
