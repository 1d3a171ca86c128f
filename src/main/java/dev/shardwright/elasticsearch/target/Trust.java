package dev.shardwright.elasticsearch.target;

import java.util.List;
import java.util.Optional;

/** The servers whose certificates are accepted. */
public sealed interface Trust {

    /** Servers with a certificate from a public certificate authority that this Java trusts. */
    record Public() implements Trust {}

    /**
     * Servers with a certificate from these certificate authorities.
     *
     * @param caPems the certificates of the authorities
     * @param pinnedLeafPem a server certificate that is accepted whatever its names are, see {@link
     *     dev.shardwright.certificates.TlsTrust}
     */
    record Given(List<String> caPems, Optional<String> pinnedLeafPem) implements Trust {}
}
