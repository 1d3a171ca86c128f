package dev.shardwright.e2e.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import co.elastic.clients.transport.rest5_client.low_level.Request;
import co.elastic.clients.transport.rest5_client.low_level.Response;
import co.elastic.clients.transport.rest5_client.low_level.ResponseException;
import co.elastic.clients.transport.rest5_client.low_level.Rest5Client;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.ssl.SSLContexts;

/** Elastic's REST client with its defaults. The typed client on top of it would work with one major version only. */
record OfficialClient(Rest5Client client) implements Server {
    private static final ObjectMapper JSON = new ObjectMapper();

    static OfficialClient of(URI service, String password, Path authorities)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(authorities)) {
            for (Certificate authority : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trusted.setCertificateEntry("authority-" + trusted.size(), authority);
            }
        }
        String login = Base64.getEncoder().encodeToString(("elastic:" + password).getBytes(UTF_8));
        return new OfficialClient(Rest5Client.builder(service)
                .setSSLContext(
                        SSLContexts.custom().loadTrustMaterial(trusted, null).build())
                .setDefaultHeaders(new Header[] {new BasicHeader("Authorization", "Basic " + login)})
                .build());
    }

    @Override
    public JsonNode send(String method, String path, String body) throws IOException {
        Request request = new Request(method, path);
        if (!body.isEmpty()) {
            request.setJsonEntity(body);
        }
        Response response = perform(request);
        String answer = new String(EntityUtils.toByteArray(response.getEntity()), UTF_8);
        if (response.getStatusCode() >= 300) {
            throw new StatusException(response.getStatusCode(), answer);
        }
        return JSON.readTree(answer);
    }

    private Response perform(Request request) throws IOException {
        try {
            return client.performRequest(request);
        } catch (ResponseException e) {
            return e.getResponse();
        } catch (RuntimeException e) {
            // The client reports some closed connections in this way.
            throw new IOException(e);
        }
    }
}
