package dev.shardwright.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Optional;
import java.util.Set;

/** Security in a chart: whether it is on, the password of the user elastic, and certificates. */
final class ChartSecurity {
    private ChartSecurity() {}

    static void off(Field where) {
        where.warn("security is off in this cluster, and here it is always on. Give each client a user and a password");
    }

    static void httpTls(ClusterDraft cluster, boolean enabled, Field from) {
        boolean first = cluster.pools().size() == 1;
        if (first && !enabled) {
            cluster.set("/http/tls/disabled", BooleanNode.TRUE, from);
        } else if (cluster.spec().at("/http/tls/disabled").asBoolean() == enabled) {
            from.warn("only some pools use TLS, but http.tls is the same for all. The first pool has set it: check it");
        }
    }

    /** The operator replaces the certificates that a chart generates. Those of a user are kept where that is possible. */
    static void httpCertificate(ClusterDraft cluster, PoolDraft pool, String certificate, String key, Field from) {
        Optional<String> secret = pool.pod()
                .file(certificate)
                .filter(file ->
                        file.key().equals("tls.crt") && !file.secretName().isEmpty())
                .map(SourcePod.MountedFile::secretName)
                .filter(name -> pool.pod()
                        .file(key)
                        .filter(file ->
                                file.secretName().equals(name) && file.key().equals("tls.key"))
                        .isPresent());
        if (secret.isEmpty()) {
            from.warn("the operator issues the HTTP certificate. To keep yours, put it into a Secret as tls.crt and"
                    + " tls.key, and name that in http.tls.secretName");
        } else if (!isGenerated(pool, certificate)) {
            cluster.set("/http/tls/secretName", TextNode.valueOf(secret.get()), from);
        }
    }

    static void transportCertificate(PoolDraft pool, String certificate, Field from) {
        if (!isGenerated(pool, certificate)) {
            from.warn("the operator issues the transport certificates. To issue them from your authority, set"
                    + " certificates.authoritySecretName");
        }
    }

    /** Leaves out the mount of certificates that the chart generates, unless another setting needs it. */
    static void skipGenerated(PoolDraft pool) {
        boolean needed = pool.settings().list().stream()
                .anyMatch(setting -> setting.text().contains("certs/"));
        if (!needed && isGenerated(pool, "certs/tls.crt")) {
            pool.pod().file("certs/tls.crt").ifPresent(file -> file.mount().skip());
        }
    }

    private static boolean isGenerated(PoolDraft pool, String path) {
        return pool.pod()
                .file(path)
                .filter(file -> Set.of(pool.statefulSet() + "-certs", pool.statefulSet() + "-crt")
                        .contains(file.secretName()))
                .isPresent();
    }

    static void password(ClusterDraft cluster, Field variable) {
        JsonNode reference = variable.peek().at("/valueFrom/secretKeyRef");
        if (reference.path("key").asText().equals("password") && reference.hasNonNull("name")) {
            cluster.set("/auth/elasticUser/secretName", reference.get("name"), variable);
            variable.skip();
        } else {
            variable.refuse("the user elastic gets a new password. To keep the old one, put it into a Secret with the"
                    + " key password, and name that in auth.elasticUser.secretName");
        }
    }
}
