package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The port on which nodes talk to each other. */
public record Transport(
        @Reported
        @Size(max = 20)
        @JsonPropertyDescription(
                "More certificate authorities that the nodes trust on the transport port, for cross-cluster search or a"
                        + " takeover. Whoever has a certificate from one of them can join the cluster, and read and change"
                        + " all data. At most 128 KiB of certificates. A change restarts no node.")
        List<CaRef> trustedCAs,

        @Reported
        @JsonPropertyDescription("TLS of the transport port. Default: a certificate that the operator issues.")
        TransportTls tls) {
    public Transport {
        tls = tls == null ? new TransportTls(null) : tls;
        trustedCAs = Copies.of(trustedCAs);
    }
}
