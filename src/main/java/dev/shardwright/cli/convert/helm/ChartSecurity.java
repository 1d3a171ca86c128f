package dev.shardwright.cli.convert.helm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.cli.convert.draft.ClusterDraft;
import dev.shardwright.cli.convert.draft.PoolDraft;
import dev.shardwright.cli.convert.draft.TransportSecret;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.FieldAdvice;
import dev.shardwright.cli.convert.source.SourcePod;
import java.util.List;
import java.util.Optional;

/** Security in a chart: whether it is on, the password of the user elastic, and certificates. */
final class ChartSecurity {
    private ChartSecurity() {}

    static void off(Field where) {
        where.warn(FieldAdvice.SECURITY_OFF + ", and here it is always on. Give each client a user and a password");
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
            from.warn(FieldAdvice.ISSUED_HTTP_CERTIFICATE + ". To keep yours, put it into a Secret as tls.crt and"
                    + " tls.key, and name that in http.tls.secretName");
        } else if (!isGenerated(cluster, pool, certificate)) {
            cluster.set("/http/tls/secretName", TextNode.valueOf(secret.get()), from);
        }
    }

    /** @param files those of the certificate, its key and its authorities, if they are in PEM format */
    static void transportCertificate(
            ClusterDraft cluster, PoolDraft pool, String certificate, List<String> files, Field from) {
        if (!isGenerated(cluster, pool, certificate) && !TransportSecret.convert(cluster, pool, files, from)) {
            from.warn("the operator issues the transport certificates. To keep yours, put it into a Secret as tls.crt,"
                    + " tls.key and ca.crt, and name that in transport.tls.secretName");
        }
    }

    /** Leaves out the mount of certificates that the chart generates, unless another setting needs it. */
    static void skipGenerated(ClusterDraft cluster, PoolDraft pool) {
        boolean needed = pool.settings().list().stream()
                .anyMatch(setting -> setting.text().contains("certs/"));
        if (!needed && isGenerated(cluster, pool, "certs/tls.crt")) {
            pool.pod().file("certs/tls.crt").ifPresent(file -> file.mount().skip());
        }
    }

    /** With one release for each group of nodes, the others use the Secret that the first has generated. */
    private static boolean isGenerated(ClusterDraft cluster, PoolDraft pool, String path) {
        String secret =
                pool.pod().file(path).map(SourcePod.MountedFile::secretName).orElse("");
        return cluster.input()
                .all("StatefulSet", pool.source().source().namespace())
                .map(set -> set.source().name())
                .anyMatch(name -> secret.equals(name + "-certs") || secret.equals(name + "-crt"));
    }

    static void password(ClusterDraft cluster, Field variable) {
        JsonNode reference = variable.peek().at("/valueFrom/secretKeyRef");
        if (reference.path("key").asText().equals("password") && reference.hasNonNull("name")) {
            cluster.set("/auth/elasticUser/secretName", reference.get("name"), variable);
            variable.skip();
        } else {
            variable.refuse(FieldAdvice.NEW_PASSWORD + ". To keep the old one, put it into a Secret with the"
                    + " key password, and name that in auth.elasticUser.secretName");
        }
    }
}
