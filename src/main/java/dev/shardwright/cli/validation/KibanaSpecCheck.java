package dev.shardwright.cli.validation;

import dev.shardwright.api.External;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.connection.ExternalCluster;
import dev.shardwright.base.connection.directory.ClusterResources;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.kibana.plan.KibanaCluster;
import dev.shardwright.kibana.plan.KibanaView;
import dev.shardwright.kibana.plan.OwnImage;
import dev.shardwright.kibana.plan.SecretSettings;
import dev.shardwright.kibana.plan.rules.DeployedVersion;
import dev.shardwright.kibana.plan.rules.KeysRule;
import dev.shardwright.kibana.plan.rules.PodTemplateRule;
import dev.shardwright.kibana.plan.rules.SavedObjects;
import dev.shardwright.kibana.plan.rules.SettingsRule;
import dev.shardwright.kibana.plan.rules.VersionRule;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Applies the rules for a Kibana without a request, as if its cluster were healthy and its pods were ready.
 *
 * @param cluster the version of the cluster; empty if it is not known
 * @param running the version of the pods; empty if there are none, or if it is not known
 */
public record KibanaSpecCheck(Kibana kibana, Optional<ElasticVersion> cluster, Optional<ElasticVersion> running) {

    /** The version that the pods get next; empty if it is not known. */
    public Optional<ElasticVersion> version() {
        return versionRule().version();
    }

    /** @param secrets those of spec.secureSettings that are known, by name */
    public List<ResourceFinding> problems(Map<String, Optional<Secret>> secrets) {
        KibanaSpec spec = kibana.getSpec();
        List<ResourceFinding> found = new ArrayList<>();
        versionRule().finding().ifPresent(found::add);
        settings("spec.config", SettingsRule.names(spec.config())).ifPresent(found::add);
        PodTemplateRule.problem(spec.podTemplate()).ifPresent(found::add);
        if (isUpgrade()) {
            PodTemplateRule.problemOfUpgrade(
                            spec.podTemplate(), running.get(), version().get())
                    .ifPresent(found::add);
        }
        found.addAll(SecretSettings.of(
                        spec.secureSettings().stream()
                                .filter(ref -> secrets.containsKey(ref.secretName()))
                                .toList(),
                        secrets,
                        this::settings)
                .problems());
        spec.http().tls().subjectAltNames().stream()
                .filter(name -> !LeafRequest.isName(name))
                .forEach(name -> found.add(new ResourceFinding(KibanaReason.InvalidSpec, LeafRequest.notAName(name))));
        return found.stream().filter(ResourceFinding::isActionNeeded).toList();
    }

    /** @param secrets by name; empty for a Secret that is not known */
    public static Optional<ResourceFinding> ofExternalLogin(Kibana kibana, Function<String, Optional<Secret>> secrets) {
        Map<String, Optional<Secret>> named = new HashMap<>();
        ExternalCluster.secrets(kibana.getSpec()).forEach(name -> named.put(name, secrets.apply(name)));
        External external = kibana.getSpec().external();
        if (external == null
                || named.containsValue(Optional.<Secret>empty())
                || ExternalCluster.problem(external).isPresent()) {
            return Optional.empty();
        }
        return KibanaCluster.of(kibana, ExternalCluster.find(external, named)).problem();
    }

    /**
     * Whether a Kibana without pods may get its own encryption keys.
     *
     * @param all the Kibanas in its namespace
     */
    public static Optional<ResourceFinding> ofNewKeys(Kibana kibana, List<Kibana> all) {
        String secret = KibanaView.keysSecret(kibana);
        Optional<String> shared = ClusterResources.ranked(all).stream()
                .takeWhile(other -> !other.getMetadata()
                        .getName()
                        .equals(kibana.getMetadata().getName()))
                .filter(other -> other.getSpec().sharesClusterWith(kibana.getSpec()))
                .map(KibanaView::keysSecret)
                .findFirst();
        if (kibana.getSpec().encryptionKeysSecretName() != null || shared.equals(Optional.of(secret))) {
            return Optional.empty();
        }
        return KeysRule.decide(
                                kibana.getMetadata().getNamespace(),
                                secret,
                                false,
                                Optional.empty(),
                                Optional.empty(),
                                "",
                                Optional.of(false),
                                shared)
                        instanceof KeysRule.Stop(ResourceFinding why)
                ? Optional.of(why)
                : Optional.empty();
    }

    private Optional<ResourceFinding> settings(String field, Collection<String> names) {
        Optional<ResourceFinding> ofUpgrade = isUpgrade()
                ? SettingsRule.problemOfUpgrade(
                        field, names, running.get(), version().get())
                : Optional.empty();
        return ofUpgrade.or(() -> SettingsRule.problem(field, names, version()));
    }

    private boolean isUpgrade() {
        return running.isPresent()
                && version().isPresent()
                && running.get().compareTo(version().get()) < 0;
    }

    private VersionRule versionRule() {
        Optional<ElasticVersion> asked = ElasticVersion.parse(kibana.getSpec().version());
        Optional<OwnImage> image = OwnImage.of(kibana.getSpec(), Optional.empty(), cluster);
        Optional<ElasticVersion> wanted = asked.or(() -> image.flatMap(own -> own.impliedVersion(running)));
        // A cluster that is not known is taken to fit.
        Optional<ElasticVersion> nodes = cluster.or(() -> wanted);
        VersionRule rule = nodes.isEmpty()
                ? new VersionRule(Optional.empty(), Optional.empty())
                : VersionRule.decide(
                        new VersionRule.Wanted(wanted, image.isPresent()),
                        new VersionRule.ClusterState.Answers(new TreeSet<>(Set.of(nodes.get())), false),
                        new DeployedVersion(running, DeployedVersion.Pods.Ready),
                        Optional.of(new SavedObjects(true, running, false)),
                        Optional.empty());
        return image.isPresent() ? image.get().check(rule, asked, running) : rule;
    }
}
