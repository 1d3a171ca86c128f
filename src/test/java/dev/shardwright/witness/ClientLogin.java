package dev.shardwright.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** All that a client is given. It comes only from the Secrets that the documentation tells users to read. */
record ClientLogin(URI url, String authorization, SSLContext tls) {
    /** Reads a login from the Secret of an ElasticUser. */
    static ClientLogin ofApplication(PlainObject secret) {
        String key = secret.data("api-key");
        return new ClientLogin(
                URI.create(secret.data("url")),
                key.isEmpty() ? basic(secret.data("username"), secret.data("password")) : "ApiKey " + key,
                StrictTls.context(secret.data("ca.crt"), secret.data("tls.crt"), secret.data("tls.key")));
    }

    /** The user elastic at the Service of a cluster. */
    static ClientLogin ofElastic(Kubernetes kubernetes, PlainObject cluster) {
        if (cluster.says("CredentialsValid", "False", "CertificateNotVerifiable")) {
            throw new OutOfReach("the status of the cluster says that clients cannot verify its certificate");
        }
        Optional<PlainObject> client =
                kubernetes.find("Secret", cluster.namespace(), cluster.name() + "-client-certificate");
        return at(kubernetes, cluster, cluster.name() + "-http", 9200, elastic(kubernetes, cluster), client);
    }

    /** The user elastic at the Service of a Kibana. */
    static ClientLogin ofKibana(Kubernetes kubernetes, PlainObject kibana) {
        String authorization = elastic(kubernetes, kubernetes.clusterOf(kibana));
        return at(kubernetes, kibana, kibana.name() + "-kibana-http", 5601, authorization, Optional.empty());
    }

    private static ClientLogin at(
            Kubernetes kubernetes,
            PlainObject owner,
            String service,
            int port,
            String authorization,
            Optional<PlainObject> client) {
        String host = service + "." + owner.namespace() + ".svc";
        if (owner.at("/spec/http/tls/disabled").asBoolean()) {
            return new ClientLogin(
                    URI.create("http://" + host + ":" + port), authorization, StrictTls.context("", "", ""));
        }
        PlainObject published = kubernetes.get("Secret", owner.namespace(), service + "-certs");
        if (!owner.text("/spec/http/tls/secretName").isEmpty()) {
            if (published.data("ca.crt").isEmpty()) {
                throw new OutOfReach("the certificate was supplied without its authority");
            }
            host = ownName(StrictTls.names(published.data("tls.crt")), host);
        }
        return new ClientLogin(
                URI.create("https://" + host + ":" + port),
                authorization,
                StrictTls.context(
                        published.data("ca.crt"),
                        client.map(secret -> secret.data("tls.crt")).orElse(""),
                        client.map(secret -> secret.data("tls.key")).orElse("")));
    }

    /** Whoever brings a certificate uses one of its names. */
    private static String ownName(List<String> names, String service) {
        return names.isEmpty() || names.contains(service)
                ? service
                : names.getFirst().replace("*", "any");
    }

    private static String elastic(Kubernetes kubernetes, PlainObject cluster) {
        String secret = cluster.at("/spec/auth/elasticUser/secretName").asText(cluster.name() + "-elastic-user");
        String password = kubernetes.get("Secret", cluster.namespace(), secret).data("password");
        return basic("elastic", password.replaceFirst("[\r\n]+$", ""));
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }
}
