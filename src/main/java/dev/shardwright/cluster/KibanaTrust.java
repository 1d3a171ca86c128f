package dev.shardwright.cluster;

import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaStatus;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.elasticsearch.target.Trust;
import dev.shardwright.kubernetes.Digest;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Kibana reads the certificate authorities of its cluster only when it starts. So a cluster that replaces its authorities
 * waits until its Kibanas have started with the next ones.
 */
public final class KibanaTrust {
    /** A Kibana whose new pods do not start must not stop its cluster. */
    private static final Duration LONGEST = Duration.ofMinutes(15);

    private KibanaTrust() {}

    /** The certificates that Kibana must trust, in PEM format; none without TLS. */
    public static List<String> authorities(Target target) {
        List<String> authorities = new ArrayList<>();
        if (target.tls() && target.trust() instanceof Trust.Given(var pems, var pinned)) {
            authorities.addAll(pems);
            pinned.ifPresent(authorities::add);
        }
        return authorities;
    }

    /** The value of status.trustedAuthorities for these certificates. */
    public static String digest(List<String> authorities) {
        return Digest.shortOf(authorities);
    }

    /**
     * Adds the Kibanas that still have to start with the current authorities, like nodes that have loaded no certificate.
     *
     * @param loaded the certificates that each node has loaded
     */
    static Map<String, Set<String>> with(
            List<Kibana> kibanas, Target target, Map<String, Set<String>> loaded, Instant now) {
        String wanted = digest(authorities(target));
        Map<String, Set<String>> all = new HashMap<>(loaded);
        kibanas.stream()
                .filter(kibana -> mustStartAgain(kibana, wanted, now))
                .forEach(kibana -> all.put("Kibana " + kibana.getMetadata().getName(), Set.of()));
        return all;
    }

    private static boolean mustStartAgain(Kibana kibana, String wanted, Instant now) {
        KibanaStatus status = kibana.getStatus();
        return status != null
                && !kibana.isMarkedForDeletion()
                && !kibana.getSpec().paused()
                && !wanted.equals(status.trustedAuthorities())
                && Conditions.isTrue(kibana, "Ready")
                && !Conditions.isTrue(kibana, "Stalled")
                && Conditions.find(kibana, "Reconciling")
                        .filter(c -> c.getStatus().equals("True"))
                        .map(Condition::getLastTransitionTime)
                        .flatMap(Timestamps::parse)
                        .filter(since -> since.plus(LONGEST).isBefore(now))
                        .isEmpty();
    }
}
