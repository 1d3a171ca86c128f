package dev.shardwright.user;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.CompanyAuthority;
import dev.shardwright.cluster.Fixtures;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user is ready only if a strict client can connect with nothing but its Secret. */
class SecretConnectionTest {
    private static final Instant END = NOW.plus(Duration.ofDays(90));
    private static final CompanyAuthority ROOT = CompanyAuthority.root("root", "EC", END);
    private static final CompanyAuthority TEAM = ROOT.issues("team", "EC", END, Map.of());
    private static final String APP = "data/app";
    private static final String GUEST = "shop/app";
    private static final String SPEC = "roles: [reader]";
    private static final String USUAL = "https://es-http.data.svc:9200";
    private static final String OWN_CERTIFICATE = "http: {tls: {secretName: mine}}";

    private final UserWorld world = new UserWorld();

    @ParameterizedTest(name = "{0} for {1}")
    @CsvSource(textBlock = """
            es-http.data.svc,               data/app, https://es-http.data.svc:9200
            *.data.svc,                     shop/app, https://es-http.data.svc:9200
            ES-HTTP.data.svc.cluster.local, shop/app, https://es-http.data.svc.cluster.local:9200
            es-http,                        data/app, https://es-http:9200
            kept.data.svc,                  shop/app, https://kept.data.svc:443
            headless.data,                  data/app, https://headless.data:9200
            headless.data.svc kept.data,    data/app, https://kept.data:443
            """)
    void addressIsOneThatTheCertificateCovers(String names, String user, String url) {
        certificate(names.split(" ", -1));
        services();

        world.ready(user, SPEC);

        assertThat(world.texts(user)).containsEntry("url", url);
    }

    @ParameterizedTest(name = "{0} for {1}")
    @CsvSource(textBlock = """
            search.example.org, data/app
            *.svc,              data/app
            es-http,            shop/app
            other.data.svc,     data/app
            transport.data.svc, data/app
            kept.shop.svc,      shop/app
            """)
    void certificateWithoutANameThatLeadsToTheClusterIsReported(String name, String user) {
        certificate(name);
        services();

        assertStalled(
                user, SPEC, "AddressUnusable", "does not cover es-http.data.svc", name, "spec.url", "Secret mine");
        assertThat(world.texts(user)).containsEntry("url", USUAL).containsKey("password");
    }

    @ParameterizedTest
    @CsvSource({"https://search.example.org", "https://a.example.com:9243/es", "https://[::1]:9200"})
    void givenAddressIsWrittenAsItIs(String url) {
        certificate("search.example.org", "*.example.com", "0:0:0:0:0:0:0:1");

        world.ready(GUEST, SPEC + ", url: '" + url + "'");

        assertThat(world.texts(GUEST)).containsEntry("url", url);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            https://a.b.example.com,      does not cover a.b.example.com
            https://203.0.113.7,          does not cover 203.0.113.7
            http://a.example.com,         https://
            https://es-http.data.svc,     https://es-http.data.svc:9200
            https://es-http:9200,         another namespace
            https://a.example.com:99999,  port
            """)
    void givenAddressThatCannotWorkIsReported(String url, String words) {
        certificate("*.example.com", "es-http", "es-http.data.svc");

        assertStalled(GUEST, SPEC + ", url: '" + url + "'", "AddressUnusable", words);
    }

    @Test
    void withoutTlsOnlyAProxyCanHaveIt() {
        certificate("search.example.org");
        world.tls = false;

        world.ready(APP, SPEC);
        assertThat(world.texts(APP))
                .containsEntry("url", "http://es-http.data.svc:9200")
                .doesNotContainKey("ca.crt");
        world.ready(APP, SPEC + ", url: 'https://proxy.example.org'");
        assertStalled(APP, SPEC + ", url: '" + USUAL + "'", "AddressUnusable", "http://es-http.data.svc:9200");
    }

    @Test
    void userWaitsUntilNodesHaveTheCertificateAndStaysReadyDuringARenewal() {
        certificate("es-http.data.svc");
        world.security.serials.clear();
        world.apply(APP, SPEC);
        world.pass(UserWorld.TWO_MINUTES);
        assertThat(world.state(APP, "Ready")).isEqualTo("False WaitingForNodes");

        world.security.serials.add("1");
        world.pass(Duration.ofSeconds(20));
        certificate("es-http.data.svc");
        world.security.serials.clear();
        world.pass(UserWorld.TWO_MINUTES);

        assertThat(world.state(APP, "Ready")).isEqualTo("True Available");
    }

    @Test
    void readyUserWaitsIfItsSecretFitsOnlyTheCertificateThatNodesStillLoad() {
        certificate("es-http.data.svc");
        services();
        world.ready(APP, SPEC);

        certificate("kept.data.svc");
        world.security.serials.clear();
        world.pass(Duration.ofSeconds(20));
        assertThat(world.state(APP, "Ready")).isEqualTo("False WaitingForNodes");

        world.security.serials.add("1");
        world.pass(Duration.ofSeconds(20));
        assertThat(world.state(APP, "Ready")).isEqualTo("True Available");
        world.security.requests.clear();
        world.pass(UserWorld.TWO_MINUTES);
        assertThat(world.security.requests).doesNotContain("certificates");
    }

    @ParameterizedTest
    @CsvSource({"'" + OWN_CERTIFICATE + "'", "'certificates: {authoritySecretName: mine}'"})
    void privateChainWithoutItsRootIsReportedUntilTheRootIsAdded(String spec) {
        certificate("es-http.data.svc");
        cluster(spec);
        world.authorities = List.of(TEAM.certificate());
        assertStalled(APP, SPEC, "CertificateNotVerifiable", "Secret mine", "CN=root", "add the root certificate");

        world.authorities = List.of(ROOT.certificate());
        world.pass(Duration.ofSeconds(20));

        assertThat(world.state(APP, "Ready")).isEqualTo("True Available");
    }

    @Test
    void guestWithoutTheRequiredClientCertificateIsReported() {
        cluster("http: {tls: {clientAuthentication: Required}}\n"
                + "config: {xpack.security.authc.realms: {pki.clients.order: 1}}");
        world.clientCertificate = Optional.of(new IssuedCertificate("certificate", "key"));

        world.ready(APP, SPEC);
        assertStalled(GUEST, SPEC, "ClientCertificateMissing", "clientCAs");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            ingress: []                                                                                        | False
            ingress: [{from: [{podSelector: {}}]}]                                                             | False
            ingress: [{ports: [{port: 9300}]}]                                                                 | False
            ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: operator}}}]}]   | False
            ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}]}]       | True
            ingress: [{from: [{namespaceSelector: {matchLabels: {team: a}}}], ports: [{port: http}]}]          | True
            ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8}}], ports: [{port: 9000, endPort: 9200}]}]           | True
            podSelector: {matchExpressions: [{key: shardwright.dev/cluster, operator: NotIn, values: [es]}]}   | True
            """)
    void policyThatSurelyKeepsTheNamespaceOutIsReported(String policy, String ready) {
        cluster("networkPolicy: {disabled: true}");
        world.objects.policies.add(Serialization.unmarshal(
                "---\n{metadata: {name: closed}, spec: {policyTypes: [Ingress], " + policy + "}}",
                NetworkPolicy.class));

        world.apply(GUEST, SPEC);
        world.pass(UserWorld.TWO_MINUTES);

        assertThat(world.state(GUEST, "Ready"))
                .isEqualTo(ready + (ready.equals("True") ? " Available" : " BlockedByNetworkPolicy"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            {podSelector: {matchLabels: {app: shop}}}                           | True Available
            {podSelector: {matchLabels: {app.kubernetes.io/name: shardwright-copy}}} | False BlockedByNetworkPolicy
            """)
    void policyOfTheClusterCountsWhateverItsSpecSaysAndOurPodsAreNoApplication(String peer, String ready) {
        world.limitsClients = true;
        world.objects.policies.add(Serialization.unmarshal(
                "---\n{metadata: {name: es-nodes}, spec: {policyTypes: [Ingress], ingress: [{from: [" + peer + "]}]}}",
                NetworkPolicy.class));

        world.apply(APP, SPEC);
        world.pass(UserWorld.TWO_MINUTES);

        assertThat(world.state(APP, "Ready")).isEqualTo(ready);
    }

    @Test
    void usualClusterNeedsNoListAndOthersShareOne() {
        world.ready(APP, SPEC);
        assertThat(world.objects.lists).isZero();

        certificate("search.example.org");
        world.apply(GUEST, SPEC);
        world.pass(UserWorld.TWO_MINUTES);

        assertThat(world.objects.lists).isBetween(1, 4);
    }

    @ParameterizedTest
    @CsvSource({"Password", "ApiKey"})
    void roleThatTheLicenseDisablesIsMissingUntilItWorksAgain(String credential) {
        world.ready(APP, "roles: [reader, writer], credential: " + credential);

        world.security.unlicensed.add("reader");
        world.pass(Duration.ofMinutes(1));

        assertThat(world.state(APP, "Ready")).isEqualTo("False RoleMissing");
        assertThat(world.condition(APP, "Ready").getMessage()).contains("the license", "reader");
        assertThat(world.objects.users.get(APP).getStatus().missingRoles()).containsExactly("reader");
        world.security.unlicensed.clear();
        world.pass(Duration.ofMinutes(3));
        assertThat(world.state(APP, "Ready")).isEqualTo("True Available");
    }

    private void assertStalled(String user, String spec, String reason, String... words) {
        world.apply(user, spec);
        world.pass(UserWorld.TWO_MINUTES);
        assertThat(world.state(user, "Ready")).isEqualTo("False " + reason);
        assertThat(world.state(user, "Stalled")).isEqualTo("True " + reason);
        assertThat(world.condition(user, "Ready").getMessage()).contains(words);
    }

    private void certificate(String... names) {
        cluster(OWN_CERTIFICATE);
        world.certificate =
                Optional.of(TEAM.issuesServer(List.of(names), END, Map.of()).certificate() + TEAM.certificate());
        world.authorities = List.of(ROOT.certificate());
        world.security.serials.add("1");
    }

    private void cluster(String spec) {
        world.objects.cluster =
                Optional.of(Fixtures.clusterWith("auth: {grants: [{namespace: shop, roles: [reader]}]}\n" + spec));
        world.objects.cluster.orElseThrow().getMetadata().setNamespace(UserWorld.HOME);
    }

    private void services() {
        String ours = "selector: {shardwright.dev/cluster: es}, ";
        Map.of(
                        "kept", ours + "ports: [{port: 9300}, {port: 443, targetPort: http}]",
                        "headless", ours + "clusterIP: None, ports: [{port: 80, targetPort: 9200}]",
                        "transport", ours + "ports: [{port: 9200, targetPort: 9300}]",
                        "other", "selector: {shardwright.dev/cluster: other}, ports: [{port: 9200}]")
                .forEach((name, spec) -> world.objects.services.add(Serialization.unmarshal(
                        "---\n{metadata: {name: " + name + "}, spec: {" + spec + "}}", Service.class)));
    }
}
