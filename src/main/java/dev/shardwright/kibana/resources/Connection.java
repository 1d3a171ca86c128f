package dev.shardwright.kibana.resources;

import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import java.util.List;
import java.util.Optional;

/**
 * How Kibana connects to Elasticsearch.
 *
 * @param url the address
 * @param authorities the certificates of the trusted authorities in PEM format; empty to trust the public ones
 * @param checksNames whether the certificate must have the host name of the address. A user's own certificate of an
 *     ElasticCluster may lack the name of its Service
 * @param ownName the name that such a certificate must have instead; empty if any name must be accepted
 * @param client the certificate for nodes that ask for one
 */
public record Connection(
        String url,
        List<String> authorities,
        boolean checksNames,
        Optional<String> ownName,
        Optional<IssuedCertificate> client) {
    public Connection(String url, List<String> authorities, boolean checksNames, Optional<IssuedCertificate> client) {
        this(url, authorities, checksNames, Optional.empty(), client);
    }
}
