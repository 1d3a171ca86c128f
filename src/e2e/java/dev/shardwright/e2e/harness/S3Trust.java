package dev.shardwright.e2e.harness;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Lets clients trust an S3 server whose certificate is from an authority of the test. */
record S3Trust(Certificates certificates) {
    private static final String SECRET = "s3-trust";
    private static final String POD_TEMPLATE = """
            spec:
              hostAliases: [{ip: "%1$s", hostnames: [%2$s]}]
              containers:
              - name: elasticsearch
                env:
                - {name: ES_JAVA_OPTS, value: -Djavax.net.ssl.trustStore=/usr/share/elasticsearch/config/%3$s/store.jks}
                - {name: AWS_EC2_METADATA_DISABLED, value: "true"}
                volumeMounts: [{name: %3$s, mountPath: /usr/share/elasticsearch/config/%3$s}]
              volumes: [{name: %3$s, secret: {secretName: %3$s}}]
            """;

    /** A copy of a cluster whose nodes trust only this authority outside the cluster, and find the host at this address. */
    ClusterManifest giveTo(ClusterManifest cluster, TestNamespace namespace, String host, String address) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try {
            store().store(file, "unused".toCharArray());
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
        namespace.apply(new SecretBuilder()
                .withNewMetadata()
                .withName(SECRET)
                .endMetadata()
                .addToData("store.jks", Base64.getEncoder().encodeToString(file.toByteArray()))
                .build());
        ClusterManifest changed = cluster;
        for (JsonNode pool : cluster.pools()) {
            changed = changed.putInPool(
                    pool.path("name").asText(), "podTemplate", POD_TEMPLATE.formatted(address, host, SECRET));
        }
        return changed;
    }

    SSLContext context() {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Java reads the certificates of this format without a password. */
    private KeyStore store() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        byte[] pem = certificates.authority().getBytes(StandardCharsets.UTF_8);
        store.setCertificateEntry(
                "authority",
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem)));
        return store;
    }
}
