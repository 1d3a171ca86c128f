package dev.shardwright.cluster.security.tls;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HttpTls;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.plan.problems.Problem;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The Secret with the certificate that the operator, the readiness probe, Kibana and applications show to the nodes, and
 * with the authorities by which nodes check clients. Once it exists, it stays valid, also if the spec no longer asks for
 * client certificates: nodes ask for them until they have restarted.
 *
 * @param stored the certificate and its key, with the cluster's own authorities for clients
 * @param added the authorities of spec.http.tls.clientCAs
 */
public record ClientCertificate(ElasticCluster cluster, StoredCertificate stored, AddedAuthorities added) {

    public static ClientCertificate of(ElasticCluster cluster, Optional<Secret> secret) {
        AddedAuthorities added = AddedAuthorities.in(secret, Names.CLIENT_AUTHORITIES);
        StoredCertificate stored = StoredCertificate.of(
                        Names.clientCertificate(cluster.getMetadata().getName()), secret)
                .trusting(SecretData.text(secret, Names.CLIENT_AUTHORITIES).map(added::without));
        return new ClientCertificate(cluster, stored, added);
    }

    static LeafRequest names(String cluster) {
        return new LeafRequest(cluster + "-client", List.of(), List.of(), LeafRequest.Usage.CLIENT);
    }

    /** @param servers the authorities of the HTTP certificate, so that clients need only this Secret */
    public Secret secret(
            StoredCertificate certificate,
            Optional<String> servers,
            AuthoritySources sources,
            Instant now,
            Consumer<Problem> warnings) {
        HttpTls tls = cluster.getSpec().http().tls();
        // If one edit removes the mode and the list, nodes that have not restarted yet must still accept their clients.
        AddedAuthorities wanted = tls.asksClients() || !tls.clientCAs().isEmpty()
                ? added.updated("spec.http.tls.clientCAs", tls.clientCAs(), sources, now, warnings)
                : added;
        Map<String, String> texts = certificate.trusting(servers).texts();
        certificate.trust().ifPresent(own -> texts.put(Names.CLIENT_AUTHORITIES, own));
        return SecretData.of(cluster, certificate.name(), wanted.addedTo(texts, Names.CLIENT_AUTHORITIES));
    }
}
