package dev.shardwright.cli.preview.kibana;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.SecureSettingsRef;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.cli.preview.Resources;
import dev.shardwright.cli.validation.KibanaSpecCheck;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A Kibana with the objects on which its pods depend.
 *
 * @param cluster empty for an external cluster, and for one that is not known
 * @param secrets by name; empty for a Secret that is not known
 */
public record KibanaState(Kibana kibana, Optional<ElasticCluster> cluster, Function<String, Optional<Secret>> secrets) {

    public static KibanaState of(Kibana kibana, Resources resources) {
        return new KibanaState(
                kibana, resources.cluster(kibana, kibana.getSpec()), name -> resources.secret(kibana, name));
    }

    /** @param running the version of the pods; empty if there are none, or if it is not known */
    KibanaSpecCheck check(Optional<ElasticVersion> running) {
        return new KibanaSpecCheck(
                kibana,
                cluster.flatMap(known -> ElasticVersion.parse(known.getSpec().version())),
                running);
    }

    /** The Secrets of spec.secureSettings that are known. */
    Map<String, Optional<Secret>> secureSettings() {
        Map<String, Optional<Secret>> known = new HashMap<>();
        for (SecureSettingsRef ref : kibana.getSpec().secureSettings()) {
            secrets.apply(ref.secretName()).ifPresent(secret -> known.put(ref.secretName(), Optional.of(secret)));
        }
        return known;
    }
}
