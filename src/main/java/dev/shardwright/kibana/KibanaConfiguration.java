package dev.shardwright.kibana;

import dev.shardwright.api.SecretRef;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.cluster.ClusterResources;
import dev.shardwright.elasticsearch.ElasticVersion;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.kibana.plan.DeployedVersion;
import dev.shardwright.kibana.plan.Finding;
import dev.shardwright.kibana.plan.KeysRule;
import dev.shardwright.kibana.plan.Login;
import dev.shardwright.kibana.plan.PodTemplateRule;
import dev.shardwright.kibana.plan.SavedObjects;
import dev.shardwright.kibana.plan.SettingsRule;
import dev.shardwright.kibana.resources.KibanaInputs;
import dev.shardwright.kibana.resources.KibanaObjects;
import dev.shardwright.kibana.resources.KibanaYml;
import dev.shardwright.kibana.resources.Rendering;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.errors.ApiErrors;
import dev.shardwright.kubernetes.pods.YmlSettings;
import dev.shardwright.kubernetes.secrets.NamedSecrets;
import dev.shardwright.kubernetes.secrets.Passwords;
import dev.shardwright.kubernetes.secrets.SecretData;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Creates the configuration of the pods from the spec and its Secrets. If something is wrong, the pods keep the one that they
 * have.
 *
 * @param target the address of the cluster, if it is known
 * @param login a user that the cluster accepts
 * @param savedObjects those in the cluster; empty if they are not known
 * @param findings gets the problems that do not prevent other changes
 * @param obstacles gets those that do
 */
record KibanaConfiguration(
        KibanaView view,
        Instant now,
        Optional<Target> target,
        Optional<Login> login,
        Optional<SavedObjects> savedObjects,
        List<Finding> findings,
        List<Finding> obstacles) {

    /**
     * The configuration for this version; empty if Kibana cannot start yet.
     *
     * @param isHeld whether Kibana keeps this version although another one is wanted
     */
    Optional<Rendering> of(ElasticVersion version, boolean isHeld) {
        KibanaSpec spec = view.spec();
        check("spec.config", SettingsRule.names(spec.config()), version);
        upgradedFrom(version)
                .flatMap(from -> PodTemplateRule.problemOfUpgrade(spec.podTemplate(), from, version))
                .ifPresent(obstacles::add);
        PodTemplateRule.problem(spec.podTemplate()).ifPresent(obstacles::add);
        Map<String, String> secure = secureSettings(version);
        Optional<String> certificate = certificate();
        Optional<Map<String, String>> keys = keys(secure);
        if (!obstacles.isEmpty() || keys.isEmpty() || target.isEmpty() || login.isEmpty() || spec.paused()) {
            return view.unchanged();
        }
        Optional<ElasticVersion> allowed = afterSnapshot(version);
        if (allowed.isEmpty()) {
            return Optional.empty();
        }
        boolean isOtherWanted = isHeld
                || !allowed.get().equals(version)
                || (spec.version() != null && !spec.version().equals(version.toString()));
        if (isOtherWanted && (hasImageOfAnotherVersion(allowed.get()) || isBeingTakenBack(allowed.get()))) {
            return view.unchanged();
        }
        KibanaInputs inputs = new KibanaInputs(
                view.kibana(),
                allowed.get(),
                KibanaCluster.connection(view.kibana(), target.get()),
                login.get(),
                keys.get(),
                secure,
                certificate);
        return Optional.of(Rendering.of(inputs, view.unchanged(), view.tools().registry()));
    }

    /** A corrected configuration would let a version start and migrate the saved objects, although an earlier one is wanted. */
    private boolean isBeingTakenBack(ElasticVersion version) {
        return view.running().equals(Optional.of(version))
                && view.deployedVersion().pods() != DeployedVersion.Pods.Ready
                && !savedObjects.flatMap(SavedObjects::version).equals(Optional.of(version))
                && ElasticVersion.parse(view.spec().version())
                        .filter(wanted -> wanted.compareTo(version) < 0)
                        .isPresent();
    }

    /** A new image that is meant for the next version would upgrade Kibana at once, while the earlier pods still run. */
    private boolean hasImageOfAnotherVersion(ElasticVersion version) {
        return view.running().equals(Optional.of(version))
                && PodTemplateRule.ownImage(view.spec())
                        .filter(image -> !image.contains(":" + version))
                        .filter(image -> view.unchanged().stream()
                                .flatMap(stored -> stored.template().getSpec().getContainers().stream())
                                .noneMatch(container -> image.equals(container.getImage())))
                        .isPresent();
    }

    /** The version that this one replaces; empty if this is no upgrade, or the Deployment already has it. */
    private Optional<ElasticVersion> upgradedFrom(ElasticVersion version) {
        return view.deployedVersion()
                .reached(savedObjects)
                .or(view::running)
                .filter(from -> from.compareTo(version) < 0 && !view.running().equals(Optional.of(version)));
    }

    private void check(String field, Collection<String> names, ElasticVersion version) {
        upgradedFrom(version)
                .flatMap(from -> SettingsRule.problemOfUpgrade(field, names, from, version))
                .or(() -> SettingsRule.problem(field, names, Optional.of(version)))
                .ifPresent(obstacles::add);
    }

    /**
     * Before an upgrade, a Snapshot is taken: only when nothing else prevents the upgrade, so that it has the latest saved
     * objects. Until then, Kibana keeps its version, or does not start.
     */
    private Optional<ElasticVersion> afterSnapshot(ElasticVersion wanted) {
        UpgradeSnapshot snapshot = new UpgradeSnapshot(view.tools().client(), view.kibana(), view.lastRollback());
        Optional<Finding> wait = upgradedFrom(wanted).flatMap(from -> snapshot.require(from, wanted));
        wait.ifPresent(findings::add);
        return wait.isPresent() ? view.running() : Optional.of(wanted);
    }

    private Map<String, String> secureSettings(ElasticVersion version) {
        Map<String, String> settings = new HashMap<>();
        for (SecretRef ref : view.spec().secureSettings()) {
            String field = "spec.secureSettings: Secret " + ref.secretName();
            Optional<Secret> secret = view.secrets().get(ref.secretName());
            if (secret.isEmpty()) {
                obstacles.add(new Finding(
                        KibanaReason.SecretMissing,
                        field + " does not exist in this namespace: create it, or remove it"));
            } else {
                Map<String, String> texts = NamedSecrets.text(secret.get());
                check(field, texts.keySet(), version);
                // echo adds a line break.
                texts.forEach((setting, value) -> settings.put(setting, value.replaceAll("[\r\n]+$", "")));
            }
        }
        return settings;
    }

    private Optional<String> certificate() {
        if (view.spec().paused()) {
            return SecretData.text(view.own(Secret.class, KibanaNames.httpCertificates(view.name())), "tls.crt");
        }
        HttpCertificate http = HttpCertificate.of(view, now);
        // A certificate that is not stored would be another one in the next reconcile.
        http.secrets().forEach(secret -> view.apply(Secret.class, secret).ifPresent(obstacles::add));
        // With an earlier certificate, everything else can change.
        http.finding().ifPresent(http.certificate().isPresent() ? findings::add : obstacles::add);
        return http.certificate();
    }

    private Optional<Map<String, String>> keys(Map<String, String> secure) {
        KibanaSpec spec = view.spec();
        KeysRule rule = KeysRule.decide(
                view.keysSecret(),
                spec.encryptionKeysSecretName() != null,
                view.secrets().get(view.keysSecret()).map(NamedSecrets::text),
                view.deployed().flatMap(d -> KibanaYml.keys(d.yml())),
                secure.getOrDefault(
                        KeysRule.EARLIER,
                        String.valueOf(YmlSettings.flatten(spec.config()).get(KeysRule.EARLIER))),
                savedObjects.map(SavedObjects::exist),
                view.mayNeedKeys() ? keysOfEarlier() : Optional.empty());
        return switch (rule) {
            case KeysRule.Use(var keys) -> Optional.of(keys);
            case KeysRule.Restore(var keys) -> create(keys);
            case KeysRule.Create create ->
                create(KeysRule.NAMES.stream()
                        .collect(Collectors.toMap(key -> key, key -> Passwords.generate() + Passwords.generate())));
            case KeysRule.Stop(Finding why) -> {
                obstacles.add(why);
                yield Optional.empty();
            }
        };
    }

    /** Two Kibanas of one cluster have the same saved objects. */
    private Optional<String> keysOfEarlier() {
        Kibana kibana = view.kibana();
        return ClusterResources.ranked(view.tools()
                        .client()
                        .resources(Kibana.class)
                        .inNamespace(kibana.getMetadata().getNamespace())
                        .list()
                        .getItems())
                .stream()
                .takeWhile(other -> !other.getMetadata().getName().equals(view.name()))
                .filter(other -> other.getSpec().sharesClusterWith(view.spec()))
                .findFirst()
                .map(KibanaView::keysSecret);
    }

    /** Never replaces an existing Secret: then the next reconcile uses that one. */
    private Optional<Map<String, String>> create(Map<String, String> keys) {
        if (view.spec().paused() || !obstacles.isEmpty()) {
            return Optional.empty();
        }
        try {
            view.tools().api().create(KibanaObjects.encryptionKeys(view.kibana(), keys));
            return Optional.of(keys);
        } catch (KubernetesClientException e) {
            if (ApiErrors.isConflict(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
