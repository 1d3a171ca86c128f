package dev.shardwright.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.HttpTls;
import dev.shardwright.api.SecretRef;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.kubectl.KubectlCall;
import dev.shardwright.cli.kubectl.KubectlJson;
import dev.shardwright.cli.kubectl.KubectlServer;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.CommandFailure;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a client needs to reach a cluster or a Kibana. The password is never in an argument or in the output.
 *
 * @param authority the certificates to trust, as PEM; or empty
 * @param ownCertificate the name of the user's Secret for TLS; or empty
 * @param password that of elastic, if the operator has one
 */
record ServiceAccess(
        String service,
        int port,
        boolean hasTls,
        String basePath,
        String authority,
        String ownCertificate,
        Optional<String> password,
        Optional<CertificateAuthority.IssuedCertificate> client) {

    static ServiceAccess read(UserKubectl kubectl, StoredResource resource) {
        String name = resource.id().name();
        if (resource.isHibernated()) {
            throw new CommandFailure(name + " is stopped. To start it: " + kubectl.advised("start", name));
        }
        boolean isCluster = resource.id().isCluster();
        HttpTls tls = (isCluster
                        ? resource.spec(ElasticClusterSpec.class).http()
                        : resource.spec(KibanaSpec.class).http())
                .tls();
        boolean hasTls = !tls.disabled();
        Optional<KubectlCall> certificates = hasTls
                ? Optional.of(kubectl.get(
                        "secret", isCluster ? Names.httpCertificates(name) : KibanaNames.httpCertificates(name)))
                : Optional.empty();
        Optional<KubectlCall> login =
                isCluster ? Optional.of(login(kubectl, name, resource.json())) : loginOfKibana(kubectl, resource);
        String authority =
                certificates.map(call -> value(call.json(), "ca.crt")).orElse("");
        // The operator ignores line breaks at the end of a user's password.
        Optional<String> password =
                login.map(call -> value(call.json(), "password").replaceAll("[\r\n]+$", ""));
        Optional<CertificateAuthority.IssuedCertificate> client = Optional.empty();
        if (tls.clientAuthentication() == HttpTls.ClientAuthentication.Required) {
            JsonNode secret =
                    kubectl.get("secret", Names.clientCertificate(name)).json();
            client = Optional.of(
                    new CertificateAuthority.IssuedCertificate(value(secret, "tls.crt"), value(secret, "tls.key")));
        }
        return new ServiceAccess(
                isCluster ? serviceOfCluster(resource) : KibanaNames.service(name),
                isCluster ? Names.HTTP_PORT : KibanaNames.PORT,
                hasTls,
                isCluster
                        ? ""
                        : Objects.toString(resource.spec(KibanaSpec.class).basePath(), ""),
                authority,
                Objects.toString(tls.secretName(), ""),
                password,
                client);
    }

    /**
     * Chooses the Service to forward to. During a recovery it is the one of all nodes, because the Service for clients
     * selects no pod until the data is back. Of the pods of a Service, kubectl prefers a ready one.
     */
    private static String serviceOfCluster(StoredResource cluster) {
        return cluster.recovers()
                ? Names.nodesService(cluster.id().name())
                : Names.httpService(cluster.id().name());
    }

    private static Optional<KubectlCall> loginOfKibana(UserKubectl kubectl, StoredResource kibana) {
        String cluster = kibana.clusterName();
        if (cluster.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(login(
                kubectl,
                cluster,
                kubectl.get(OwnKind.ElasticCluster.type(), cluster, "--ignore-not-found")
                        .json()));
    }

    private static KubectlCall login(UserKubectl kubectl, String name, JsonNode cluster) {
        SecretRef own = KubectlJson.as(cluster.path("spec"), ElasticClusterSpec.class)
                .auth()
                .elasticUser();
        return kubectl.get("secret", own == null ? Names.elasticUser(name) : own.secretName());
    }

    private static String value(JsonNode secret, String key) {
        return new String(
                Base64.getDecoder().decode(secret.path("data").path(key).asText()), UTF_8);
    }

    /**
     * Starts kubectl port-forward to the Service.
     *
     * @param localPort empty or 0 for any that is free
     */
    KubectlServer forward(UserKubectl kubectl, String localPort, Consumer<String> errors, String... options) {
        List<String> arguments = new ArrayList<>(List.of("port-forward", "--pod-running-timeout=10s"));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("service/" + service, localPort + ":" + port));
        return kubectl.serve(
                "Forwarding from 127.0.0.1:",
                line -> {
                    if (!line.startsWith("Forwarding from ") && !line.startsWith("Handling connection ")) {
                        errors.accept(line);
                    }
                },
                arguments.toArray(String[]::new));
    }

    /** The address on this computer, once kubectl forwards it. */
    Optional<String> address(KubectlServer forward) {
        return forward.awaitStart()
                .map(ports -> (hasTls ? "https" : "http") + "://localhost:" + ports.replaceFirst(" .*", ""));
    }

    @Override
    public String toString() {
        return service;
    }
}
