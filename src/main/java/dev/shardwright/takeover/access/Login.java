package dev.shardwright.takeover.access;

import dev.shardwright.elasticsearch.target.Authentication;
import dev.shardwright.elasticsearch.target.Trust;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.takeover.objects.DataKey;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.source.NodeSecurity;
import dev.shardwright.takeover.source.NodeSet;
import dev.shardwright.takeover.source.Source;
import java.util.List;
import java.util.Optional;

/**
 * How requests reach one pod.
 *
 * @param hostName the name in its certificate
 * @param trust empty without TLS
 */
public record Login(String hostName, int port, Authentication authentication, Optional<Trust.Given> trust) {
    /** @param givenTrust certificates from the user, for a node whose own one is not in PEM format */
    public static Login ofOld(NodeSet set, Optional<String> password, Optional<String> givenTrust) {
        NodeSecurity security = set.security();
        Trust.Given trust = givenTrust
                .map(pem -> new Trust.Given(List.of(pem), Optional.of(pem)))
                .orElseGet(() -> new Trust.Given(List.of(), security.httpCertificate()));
        String host = new Source(set.kind(), set.name(), List.of(set))
                .services(set.namespace()).stream()
                        .filter(service -> !service.text("/spec/clusterIP").equals("None"))
                        .map(KubeObject::name)
                        .findFirst()
                        .orElse("localhost");
        return new Login(
                host,
                set.httpPort(),
                elastic(password.filter(any -> security.isEnabled())),
                Optional.of(trust).filter(any -> security.hasHttpTls()));
    }

    public static Login ofNew(KubeObject cluster, Namespace namespace) {
        DataKey authority = new DataKey(Kind.SECRET, Names.httpCertificates(cluster.name()), "ca.crt");
        Trust.Given trust = new Trust.Given(
                authority.text(namespace).filter(pem -> !pem.isBlank()).stream().toList(),
                authority.sibling("tls.crt").text(namespace));
        return new Login(
                Names.httpService(cluster.name()),
                Names.HTTP_PORT,
                elastic(password(cluster, namespace)),
                Optional.of(trust)
                        .filter(any -> !cluster.at("/spec/http/tls/disabled").asBoolean()));
    }

    /** The password of elastic on the nodes of an ElasticCluster. */
    public static Optional<String> password(KubeObject cluster, Namespace namespace) {
        String secret = cluster.at("/spec/auth/elasticUser/secretName").asText(Names.elasticUser(cluster.name()));
        return new DataKey(Kind.SECRET, secret, "password").text(namespace);
    }

    private static Authentication elastic(Optional<String> password) {
        return password.<Authentication>map(text -> new Authentication.Basic("elastic", text))
                .orElse(new Authentication.None());
    }
}
