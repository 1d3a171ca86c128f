package dev.shardwright.migration.documents.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.CompanyAuthority;
import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.AwsAuthentication;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Trust;
import dev.shardwright.migration.documents.worker.client.DocumentsApi;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The variables and files that a pod starts with. */
class PodSettingsTest {
    private static final String UUID = "{\"i\":{\"settings\":{\"index\":{\"uuid\":\"%s\"}}}}";

    @TempDir
    Path folder;

    private MountedLogin login(Map<String, String> files) throws IOException {
        for (var file : files.entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        return new MountedLogin(BaseUrl.of("https://search.example"), folder);
    }

    @Test
    void aUserWhoRunsItByHandLearnsWhatItIsFor() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PodSettings.of(Map.of()))
                .withMessageContaining("spec.method: Documents");
    }

    @Test
    void aSecretWithOnlyACertificateIsNoLogin() throws IOException {
        var target =
                login(Map.of("ca.crt", "pem", "url", "https://search.example")).read();
        assertThat(target.authentication()).isEqualTo(new Authentication.None());
        assertThat(target.trust()).isInstanceOf(Trust.Given.class);
    }

    @Test
    void aPasswordLosesItsLineBreak() throws IOException {
        assertThat(login(Map.of("username", "copy", "password", "secret\n"))
                        .read()
                        .authentication())
                .isEqualTo(new Authentication.Basic("copy", "secret"));
    }

    @Test
    void theFilesAreReadAgainAfterARefusedLogin() throws IOException {
        try (TestServer server = TestServer.plain()) {
            server.answers(exchange -> {
                boolean isNew = "ApiKey new".equals(exchange.getRequestHeaders().getFirst("Authorization"));
                TestServer.send(exchange, isNew ? 200 : 401, "{\"i\":{\"settings\":{\"index\":{\"uuid\":\"u\"}}}}");
            });
            Path key = Files.writeString(folder.resolve("apiKey"), "old");
            BaseUrl url = BaseUrl.of("http://127.0.0.1:" + server.endpoint("es").port());
            PatientCluster source = new PatientCluster(
                    "source", new LoginRenewal(new MountedLogin(url, folder), bytes -> {}), null, Pauses.REAL);
            assertThatThrownBy(() -> source.once(api -> api.uuid("i"))).hasMessageContaining("401");
            Files.writeString(key, "new");
            assertThat(source.<String>once(api -> api.uuid("i"))).isEqualTo("u");
        }
    }

    @Test
    void theFilesAreAlsoReadAgainWithoutARefusal() throws IOException {
        try (TestServer server = TestServer.plain()) {
            server.answers(exchange -> TestServer.send(
                    exchange, 200, UUID.formatted(exchange.getRequestHeaders().getFirst("Authorization"))));
            Path key = Files.writeString(folder.resolve("apiKey"), "old");
            BaseUrl url = BaseUrl.of("http://127.0.0.1:" + server.endpoint("es").port());
            AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
            LoginRenewal client = new LoginRenewal(new MountedLogin(url, folder), bytes -> {}, now::get);
            assertThat(client.api().uuid("i")).isEqualTo("ApiKey old");
            Files.writeString(key, "new");
            assertThat(client.api().uuid("i")).isEqualTo("ApiKey old");
            now.set(Instant.EPOCH.plus(LoginRenewal.PERIOD));
            assertThat(client.api().uuid("i")).isEqualTo("ApiKey new");
        }
    }

    /** The Secret of an ElasticUser has the certificate of the nodes if the user has supplied it. */
    @ParameterizedTest
    @CsvSource({
        "localhost, false, true, true",
        "localhost, false, false, false",
        "search.example.org, true, true, true",
        "search.example.org, false, true, false"
    })
    void podConnectsToAClusterThatRequiresACertificate(
            String nameOfNodes, boolean knowsNodes, boolean hasCertificate, boolean connects) throws Exception {
        Instant end = Instant.now().plus(Duration.ofDays(1));
        CompanyAuthority root = CompanyAuthority.root("root", "EC", end);
        CompanyAuthority nodes = root.issuesServer("EC", List.of(nameOfNodes), end, Map.of());
        CompanyAuthority client = root.issuesServer("EC", List.of("client"), end, Map.of());
        login(Map.of("ca.crt", root.certificate() + (knowsNodes ? nodes.certificate() : "")));
        if (hasCertificate) {
            login(Map.of("tls.crt", client.certificate(), "tls.key", client.pkcs8()));
        }
        try (TestServer server = TestServer.mutualTls(
                        new IssuedCertificate(nodes.certificate(), nodes.pkcs8()), root.certificate())
                .answers(200, UUID.formatted("u"))) {
            BaseUrl url =
                    BaseUrl.of("https://localhost:" + server.endpoint("es").port());
            DocumentsApi api = new LoginRenewal(new MountedLogin(url, folder), bytes -> {}).api();
            if (connects) {
                assertThat(api.uuid("i")).isEqualTo("u");
            } else {
                assertThatThrownBy(() -> api.uuid("i")).isInstanceOf(DocumentsException.class);
            }
        }
    }

    @Test
    void aSignatureNeedsKeysBecauseThePodHasNoIdentity() throws IOException {
        MountedLogin login = login(Map.of("region", "eu-central-1"));
        assertThatIllegalArgumentException().isThrownBy(login::read).withMessageContaining("accessKeyId");
        login(Map.of("accessKeyId", "id", "secretAccessKey", "secret"));
        assertThat(login.read().authentication()).isInstanceOf(AwsAuthentication.class);
    }
}
