package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** TLS of the transport port. */
public record TransportTls(
        @Reported
        @Size(min = 1, max = 253)
        @JsonPropertyDescription(
                "Secret with your own certificate, which all nodes share: tls.crt, tls.key, and its issuer in tls.crt or"
                        + " ca.crt. It needs the usages digital signature, server auth and client auth. Whoever has any"
                        + " certificate from the same issuer, or from an authority below it, can join the cluster."
                        + " Setting, renewing or removing it restarts"
                        + " no node. Default: the operator issues one.")
        String secretName) {}
