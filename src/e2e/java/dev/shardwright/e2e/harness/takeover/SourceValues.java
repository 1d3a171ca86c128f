package dev.shardwright.e2e.harness.takeover;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.cluster.security.realm.PasswordHash;
import dev.shardwright.e2e.harness.observe.NodeMemory;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/** The values for the placeholders of a {@link Source}: sizes, new certificates, and users. */
final class SourceValues {
    private static final Duration VALIDITY = Duration.ofDays(365);
    private static final String PASSWORD = "password-of-elastic";

    private SourceValues() {}

    static Map<String, String> of(Source source, String namespace, int nodes) {
        int replicas = source == Source.BITNAMI ? nodes - 1 : nodes;
        List<String> masters = IntStream.range(0, source == Source.BITNAMI ? 1 : nodes)
                .mapToObj(i -> source.statefulSets().getFirst() + "-" + i)
                .toList();
        Map<String, String> values = new HashMap<>();
        values.put("NAMESPACE", namespace);
        values.put("IMAGE", AVAILABLE.image());
        values.put("VERSION", AVAILABLE.newest());
        values.put("MAJOR", AVAILABLE.newest().substring(0, AVAILABLE.newest().indexOf('.')));
        values.put("MEMORY", NodeMemory.LIMIT);
        values.put("HEAP", ElasticsearchImage.hasRealModules() ? "512m" : "400m");
        values.put("NODES", String.valueOf(nodes));
        values.put("REPLICAS", String.valueOf(replicas));
        values.put("MIN_AVAILABLE", String.valueOf(nodes - 1));
        values.put("MASTER_NAMES", String.join(",", masters));
        values.put("INITIAL_MASTERS", "initial_master_nodes: " + masters);
        values.put("SEED_HOSTS", "shop-es-transport:9300");
        values.put("CLUSTER_UUID", "");
        addKibana(values, namespace);
        addUsers(values);
        addCertificates(values, source.service(), namespace, masters);
        return values;
    }

    private static void addUsers(Map<String, String> values) {
        String internal = "password-of-eck";
        values.put("PASSWORD", PASSWORD);
        values.put("PASSWORD_HASH", PasswordHash.hash(PASSWORD));
        values.put("REPORTER_HASH", PasswordHash.hash(SourceCluster.REPORTER_PASSWORD));
        values.put("INTERNAL_PASSWORD", internal);
        values.put("INTERNAL_HASH", PasswordHash.hash(internal));
    }

    private static void addCertificates(
            Map<String, String> values, String service, String namespace, List<String> pods) {
        CertificateAuthority http = CertificateAuthority.create("source-http", Instant.now(), VALIDITY);
        String qualified = service + "." + namespace;
        IssuedCertificate server = issue(http, service, qualified, qualified + ".svc");
        values.put("HTTP_CA", inOneLine(http.certificatePem()));
        values.put("HTTP_CA_KEY", inOneLine(http.privateKeyPem()));
        values.put("HTTP_CERTIFICATE", inOneLine(server.certificatePem()));
        values.put("HTTP_KEY", inOneLine(server.privateKeyPem()));

        CertificateAuthority transport = CertificateAuthority.create("source-transport", Instant.now(), VALIDITY);
        values.put("TRANSPORT_CA", inOneLine(transport.certificatePem()));
        values.put("TRANSPORT_CA_KEY", inOneLine(transport.privateKeyPem()));
        values.put(
                "NODE_CERTIFICATES",
                pods.stream().map(pod -> entries(pod, issue(transport, pod))).collect(joining(", ")));
    }

    private static void addKibana(Map<String, String> values, String namespace) {
        values.put("KIBANA_KEY", UUID.randomUUID().toString());
        String secret = UUID.randomUUID().toString();
        String hash = PasswordHash.hash(secret);
        // A service token begins with these four bytes.
        String token = "\0\1\0\1elastic/kibana/shop:" + secret;
        values.put("KIBANA_TOKEN", Base64.getEncoder().withoutPadding().encodeToString(token.getBytes(UTF_8)));
        values.put("KIBANA_TOKEN_HASH", hash);
        values.put("SERVICE_TOKENS", "elastic/kibana/shop:" + hash);

        CertificateAuthority authority = CertificateAuthority.create("source-kibana", Instant.now(), VALIDITY);
        IssuedCertificate server = issue(authority, "shop-kb-http", "shop-kb-http." + namespace + ".svc");
        values.put("KIBANA_CA", inOneLine(authority.certificatePem()));
        values.put("KIBANA_CA_KEY", inOneLine(authority.privateKeyPem()));
        values.put("KIBANA_CERTIFICATE", inOneLine(server.certificatePem()));
        values.put("KIBANA_CERTIFICATE_KEY", inOneLine(server.privateKeyPem()));
    }

    private static IssuedCertificate issue(CertificateAuthority authority, String... names) {
        return authority.issue(LeafRequest.of(names[0], List.of(names)), Instant.now(), VALIDITY.minusDays(1));
    }

    private static String entries(String pod, IssuedCertificate issued) {
        return "%s.tls.crt: \"%s\", %s.tls.key: \"%s\""
                .formatted(pod, inOneLine(issued.certificatePem()), pod, inOneLine(issued.privateKeyPem()));
    }

    /** Escapes the line breaks for a string of YAML in double quotes. */
    private static String inOneLine(String pem) {
        return pem.replace("\n", "\\n");
    }
}
