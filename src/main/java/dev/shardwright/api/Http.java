package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The HTTP port of the cluster: certificate and Service. */
public record Http(
        @Reported
        @JsonPropertyDescription("TLS of the HTTP port. Default: enabled, with a certificate that the operator issues.")
        HttpTls tls,

        @Reported @JsonPropertyDescription("The Service <cluster>-http, which clients use.")
        HttpService service) {

    public Http {
        tls = tls == null ? new HttpTls(null, null, null, null, null, null) : tls;
        service = service == null ? new HttpService(null, null, null, null, null, null, null, null) : service;
    }
}
