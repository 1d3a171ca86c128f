package dev.shardwright.cli.convert.eck;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.convert.draft.ClientCertificates;
import dev.shardwright.cli.convert.draft.ClusterDraft;
import dev.shardwright.cli.convert.draft.PoolDraft;
import dev.shardwright.cli.convert.draft.TransportSecret;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.Settings;
import java.util.Optional;
import java.util.Set;

/** The certificates, users and secure settings of an Elasticsearch resource of ECK. */
final class EckSecurity {
    private final ClusterDraft cluster;
    private final ObjectNode spec;

    private EckSecurity(ClusterDraft cluster) {
        this.cluster = cluster;
        this.spec = cluster.spec();
    }

    static void convert(Field source, ClusterDraft cluster) {
        EckSecurity security = new EckSecurity(cluster);
        security.http(source.get("http", "tls"));
        security.transport(source.get("transport", "tls"));
        security.auth(source.get("auth"));
        security.nativeRealm();
        EckFields.secureSettings(source.get("secureSettings"), cluster.spec());
    }

    private void http(Field tls) {
        Field secret = tls.get("certificate", "secretName");
        boolean issues = keys(secret)
                .filter(keys -> keys.contains("ca.key") && !keys.contains("tls.key"))
                .isPresent();
        if (issues) {
            authority(secret);
            EckFields.subjectAltNames(tls.get("selfSignedCertificate"), spec);
        } else {
            EckFields.tls(tls, spec);
        }
        boolean disabled = spec.at("/http/tls/disabled").asBoolean();
        if (tls.get("client", "authentication").isTrue() && !disabled) {
            spec.withObject("/http/tls").put("clientAuthentication", "Required");
        }
        for (PoolDraft pool : cluster.pools()) {
            pool.settings().skipIf(ClientCertificates.SSL + "enabled", String.valueOf(!disabled));
            ClientCertificates.convert(cluster, pool);
        }
        // ECK trusts the authority of the certificate of the nodes.
        JsonNode converted = spec.at("/http/tls");
        if (converted.has("clientAuthentication") && converted.has("secretName")) {
            cluster.add("/http/tls/clientCAs", spec.objectNode().set("secretName", converted.get("secretName")));
        }
    }

    private void transport(Field tls) {
        authority(tls.get("certificate", "secretName"));
        cluster.pools().forEach(pool -> TransportSecret.convert(cluster, pool));
        Field disabled = tls.get("selfSignedCertificates", "disabled");
        disabled.skipIf(false);
        if (spec.at("/transport/tls").has("secretName")) {
            disabled.skip();
        }
        tls.get("certificateAuthorities", "configMapName").text().ifPresent(name -> {
            cluster.add("/transport/trustedCAs", spec.objectNode().put("configMapName", name));
            // ECK has no NetworkPolicy, and ours would stop the nodes of the other clusters.
            spec.withObjectProperty("networkPolicy").put("disabled", true);
        });
    }

    private void authority(Field secret) {
        secret.text().ifPresent(name -> {
            JsonNode other = spec.at("/certificates/authoritySecretName");
            if (!other.asText(name).equals(name)) {
                secret.warn("one authority issues all certificates, and it is " + other.asText()
                        + ". Add this one to transport.trustedCAs");
                return;
            }
            spec.withObjectProperty("certificates").put("authoritySecretName", name);
        });
    }

    private void auth(Field auth) {
        for (Field roles : auth.get("roles").items(EckFields.MOST_SECRETS)) {
            cluster.add("/auth/roles", reference(roles.get("secretName")));
        }
        for (Field users : auth.get("fileRealm").items(EckFields.MOST_SECRETS)) {
            Field secret = users.get("secretName");
            Optional<Set<String>> keys = keys(secret);
            boolean oneUser = keys.filter(names -> names.contains("username")).isPresent();
            cluster.add(oneUser ? "/auth/users" : "/auth/userFiles", reference(secret));
            if (keys.isEmpty()) {
                users.warn("the Secret is not in the input, so it is listed in auth.userFiles. If it has the keys"
                        + " username and password, move it to auth.users");
            }
        }
        if (auth.get("disableElasticUser").isTrue()) {
            auth.get("disableElasticUser")
                    .warn("the user elastic always exists. Limit who can read the Secret "
                            + Names.elasticUser(cluster.name()));
        }
    }

    /** An API key belongs to a user and to the name of a realm, so the native realm keeps the name that ECK gives it. */
    private void nativeRealm() {
        String prefix = "xpack.security.authc.realms.native.";
        // A node with two native realms does not start.
        boolean hasOther = cluster.pools().stream()
                .flatMap(pool -> pool.settings().list().stream())
                .map(Settings.Setting::name)
                .anyMatch(name -> name.startsWith(prefix) && !name.startsWith(prefix + "native1."));
        if (!hasOther) {
            spec.withObjectProperty("config").put(prefix + "native1.order", -99);
        }
    }

    private ObjectNode reference(Field secret) {
        return spec.objectNode().put("secretName", secret.requiredText());
    }

    private Optional<Set<String>> keys(Field secret) {
        return secret.text().flatMap(name -> cluster.input().keysOfSecret(name, secret));
    }
}
