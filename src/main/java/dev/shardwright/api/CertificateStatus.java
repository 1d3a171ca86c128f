package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** A certificate that the nodes of a cluster use. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CertificateStatus(
        @Required
        @JsonPropertyDescription("transport and http: the certificate of that port. client: that of clients."
                + " transport-ca, http-ca and client-ca: the certificate authority that signed it.")
        String name,

        @JsonPropertyDescription("When it began to be valid (RFC 3339).")
        String notBefore,

        @Required @JsonPropertyDescription("When it expires (RFC 3339).")
        String notAfter,

        @JsonPropertyDescription("Progress of the replacement of this certificate authority, and what it waits for."
                + " Absent if it is not being replaced.")
        String rotation) {}
