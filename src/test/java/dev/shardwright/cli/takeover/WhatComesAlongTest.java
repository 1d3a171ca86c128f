package dev.shardwright.cli.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cli.takeover.TakeoverRequest.Mode;
import dev.shardwright.cli.takeover.client.ClusterInventory.KeyOwner;
import dev.shardwright.cli.takeover.client.ClusterInventory.License;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import dev.shardwright.cli.takeover.preflight.ChoicesBuilder;
import dev.shardwright.cluster.resources.pod.OwnedSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("what an old owner has created or does comes along, or the dry run names it")
class WhatComesAlongTest {
    private static final String CHART_SET = "elasticsearch-master";
    private static final String NATIVE1 = "xpack.security.authc.realms.native.native1.order";
    private static final String OF_ECK = "elasticsearch.k8s.elastic.co/";

    private record Case(Fixture fixture, ExitCode exit, String text, Consumer<World> cause) {
        @Override
        public String toString() {
            return text;
        }
    }

    private static Case change(Fixture fixture, String text, Consumer<World> cause) {
        return new Case(fixture, ExitCode.DONE, text, cause);
    }

    private static Case obstacle(Fixture fixture, String text, Consumer<World> cause) {
        return new Case(fixture, ExitCode.REFUSED, text, cause);
    }

    static Stream<Case> ofEck() {
        Fixture eck = Fixture.ECK;
        return Stream.of(
                change(
                        eck,
                        "The enterprise license stays in the cluster, but ECK no longer renews it. It ends on 2027-01-01",
                        world -> world.nodes.license = Reply.answer(
                                new License("enterprise", Optional.of(Instant.parse("2027-01-01T00:00:00Z"))))),
                change(eck, "the license cannot be read", world -> world.nodes.license = failure()),
                change(
                        eck,
                        "spec.license.secretName",
                        world -> world.nodes.license = Reply.answer(new License("platinum", Optional.empty()))),
                change(
                        eck,
                        "ECK connects Beat search/unconnected",
                        world -> world.api.put(StoredObject.of(Kind.ECK_CLIENTS.get(1), "unconnected", Map.of())
                                .with(json -> json.withObject("/spec/elasticsearchRef")
                                        .put("name", "shop")))),
                change(eck, "ECK connects Beat logs/files", world -> associate(world, "beat", "user", "elasticsearch")),
                change(
                        eck,
                        "ECK connects Agent logs/files",
                        world -> associate(world, "agent", "service-account-token", "elasticsearch")),
                change(
                        eck,
                        "ECK connects Kibana logs/files (monitoring)",
                        world -> associate(world, "kibana", "user", "kb-monitoring")),
                change(
                        eck,
                        "tokens in files stop working: elastic/fleet-server/one.",
                        world -> put(
                                world,
                                "shop-es-xpack-file-realm",
                                "service_tokens",
                                "elastic/kibana/kb:hash\nelastic/fleet-server/one:hash\n")),
                change(
                        eck,
                        "ElasticsearchAutoscaler more no longer",
                        world -> world.api.put(StoredObject.of(Kind.ECK_AUTOSCALER, "more", Map.of())
                                .with(json -> json.withObject("/spec/elasticsearchRef")
                                        .put("name", "shop")))),
                change(
                        eck,
                        "remote clusters eu/archive stop",
                        world -> world.api.put(StoredObject.of(
                                Kind.SECRET,
                                "shop-eu-archive-es-remote-ca",
                                Map.of(
                                        OF_ECK + "cluster-name", "shop",
                                        OF_ECK + "remote-cluster-namespace", "eu",
                                        OF_ECK + "remote-cluster-name", "archive")))),
                change(
                        eck,
                        "API keys for remote clusters in Secret shop-es-remote-api-keys",
                        world -> put(world, "shop-es-remote-api-keys", "cluster.remote.eu.credentials", "key")),
                change(
                        eck,
                        "API keys for AutoOps or for remote clusters (2)",
                        world -> keys(world, new KeyOwner("file1", "elastic-internal", 2))),
                change(eck, "as FIPS mode requires", world -> put(world, "shop-es-keystore-password", "password", "x")),
                change(
                        eck,
                        "the operator adds no Beats",
                        world -> world.api.edit(
                                Kind.ECK, "shop", json -> json.withArray("/spec/monitoring/metrics/elasticsearchRefs")
                                        .addObject()
                                        .put("name", "monitor"))),
                change(
                        eck,
                        "the port for cross-cluster API keys is not opened",
                        world -> world.api.edit(Kind.ECK, "shop", json -> json.withObject("/spec/remoteClusterServer")
                                .put("enabled", true))),
                obstacle(
                        eck,
                        "annotate elasticsearches.elasticsearch.k8s.elastic.co shop eck.k8s.elastic.co/file-based-secure-settings-",
                        world -> fileSettings(world, "cluster_secrets: {string_secrets: {a: never-printed}}")),
                obstacle(
                        eck,
                        "cannot change those afterwards: role_mappings",
                        world -> fileSettings(world, "role_mappings: {admins: {enabled: true}}")),
                obstacle(
                        eck,
                        "A StackConfigPolicy gives config",
                        world ->
                                put(world, "shop-es-policy-config", "elasticsearch.json", "{\"a\":\"never-printed\"}")),
                obstacle(
                        eck,
                        "secretMounts or secureSettings",
                        world -> world.api.put(world.api
                                .require(Kind.SECRET, "shop-es-file-settings")
                                .withAnnotation(
                                        "policy.k8s.elastic.co/secure-settings-secrets",
                                        "[{\"secretName\":\"s3\"}]"))));
    }

    static Stream<Case> ofCharts() {
        Fixture chart = Fixture.ELASTIC_CHART;
        return Stream.of(
                change(
                        chart,
                        "another name: elastic (3 in the realm reserved).",
                        world -> keys(
                                world,
                                new KeyOwner("reserved", "elastic", 3),
                                new KeyOwner("default_native", "ann", 1),
                                new KeyOwner("native1", "restored", 1))),
                change(chart, "not known whether there are any", world -> world.nodes.keyOwners = failure()),
                change(chart, "another name: bob (1 in the realm mine)", world -> {
                    variable(world, "xpack.security.authc.realms.file.mine.order", "0");
                    keys(world, new KeyOwner("mine", "bob", 1));
                }),
                change(
                        chart,
                        "remote clusters eu stop",
                        world -> world.nodes.settings.put("cluster.remote.eu.seeds", "eu:9300")),
                change(chart, "Helm no longer manages them: Ingress web", world -> ofRelease(world, Kind.INGRESS)),
                change(chart, "You may not list ingresses", world -> world.api.forbidden.add("list ingresses")),
                change(
                        Fixture.BITNAMI,
                        "have no login, so they fail afterwards: Deployment web",
                        world -> ofRelease(world, Kind.DEPLOYMENT)),
                obstacle(
                        chart,
                        "The nodes require a client certificate",
                        world -> variable(world, "xpack.security.http.ssl.client_authentication", "required")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"ofEck", "ofCharts"})
    @DisplayName("the dry run names it only if it exists")
    void names(Case example) {
        World usual = world(example.fixture());
        assertThat(usual.run(Mode.DRY_RUN, false)).as(usual::output).isEqualTo(ExitCode.DONE);
        assertThat(usual.output()).doesNotContain(example.text());

        World world = world(example.fixture());
        example.cause().accept(world);

        assertThat(world.run(Mode.DRY_RUN, false)).as(world::output).isEqualTo(example.exit());
        assertThat(world.output()).contains(example.text()).doesNotContain("never-printed");
    }

    @Test
    @DisplayName("secure settings in a file are not blamed on a policy, and the command can be pasted")
    void secretsInFile() {
        World world = world(Fixture.ECK);
        fileSettings(world, "cluster_secrets: {string_secrets: {a: b}}");

        assertThat(world.run(Mode.DRY_RUN, false)).isEqualTo(ExitCode.REFUSED);
        assertThat(world.output()).doesNotContain("StackConfigPolicy");
        Pasted.assertAllWork(world.output(), List.of("-n", Fixture.NAMESPACE));
    }

    @Test
    @DisplayName("no change is listed that the takeover prevents")
    void resolvedWarnings() {
        World world = world(Fixture.ELASTIC_CHART);
        world.api.edit(Kind.STATEFUL_SET, CHART_SET, json -> ((ObjectNode)
                        ObjectJson.entry(json.at("/spec/template/spec/containers/0/env"), "name", "ELASTIC_PASSWORD"))
                .put("value", Fixture.PASSWORD)
                .remove("valueFrom"));

        assertThat(world.run(Mode.DRY_RUN, false)).as(world::output).isEqualTo(ExitCode.DONE);
        assertThat(world.output())
                .contains("Create Secret elasticsearch-kept-elastic")
                .doesNotContain("new password", "no further Service");
    }

    @Test
    @DisplayName("ECK's native realm keeps its name, also in a resource of the user that lacks it")
    void realmOfEck() {
        World world = world(Fixture.ECK);
        keys(world, new KeyOwner("native1", "ann", 1), new KeyOwner("file1", "elastic", 1));
        ObjectNode resource = printed(world);
        assertThat(resource.at("/spec/config").has(NATIVE1)).isTrue();

        resource.withObject("/spec").remove("config");
        World again = given(resource, new KeyOwner("native1", "ann", 1));

        assertThat(printed(again).at("/spec/config").has(NATIVE1)).isTrue();
        assertThat(again.run(Mode.DRY_RUN, false)).isEqualTo(ExitCode.DONE);
        assertThat(again.output()).doesNotContain("another name");
    }

    @Test
    @DisplayName("a native realm that the user has renamed is the only one, and its keys are named")
    void renamedRealm() {
        ObjectNode resource = printed(world(Fixture.ECK));
        resource.withObject("/spec")
                .set(
                        "config",
                        ObjectJson.readYaml("xpack.security.authc.realms: {native.mine.order: 0}")
                                .orElseThrow());
        World world = given(resource, new KeyOwner("native1", "ann", 1));

        assertThat(printed(world).toString()).doesNotContain("native1");
        assertThat(world.run(Mode.DRY_RUN, false)).isEqualTo(ExitCode.DONE);
        assertThat(world.output()).contains("ann (1 in the realm native1)");
    }

    @Test
    @DisplayName("the file realm of a chart keeps its name")
    void fileRealmOfChart() {
        World world = world(Fixture.ELASTIC_CHART);
        put(world, "own-users", "users", "bob:" + Fixture.HASH + "\n");
        world.api.edit(Kind.STATEFUL_SET, CHART_SET, json -> {
            ObjectNode volume = json.withArray("/spec/template/spec/volumes").addObject();
            volume.put("name", "users").putObject("secret").put("secretName", "own-users");
            json.withArray("/spec/template/spec/containers/0/volumeMounts")
                    .addObject()
                    .put("name", "users")
                    .put("mountPath", "/usr/share/elasticsearch/config/users")
                    .put("subPath", "users");
        });
        keys(world, new KeyOwner("default_file", "bob", 1));

        assertThat(printed(world).at("/spec/config").has(OwnedSettings.DEFAULT_FILE_REALM))
                .isTrue();
        assertThat(world.run(Mode.DRY_RUN, false)).as(world::output).isEqualTo(ExitCode.DONE);
        assertThat(world.output()).doesNotContain("another name");
    }

    @ParameterizedTest
    @CsvSource({
        "ECK, shop-es-http-certs-internal, shop-es-http-certs-public",
        "ELASTIC_CHART, elasticsearch-master-certs, elasticsearch-master-certs"
    })
    @DisplayName("the next certificate gets all old names, and the Secret of the clients gets its authority")
    void preparesNextCertificate(Fixture fixture, String ofNodes, String ofClients) {
        World world = new World(fixture, false, 1);
        List<String> names = List.of("search.example.org", "*.pods.search.svc", "203.0.113.7");
        IssuedCertificate old =
                Fixture.OLD_AUTHORITY.issue(LeafRequest.of("old", names), Fixture.START, Duration.ofDays(100));
        put(world, ofNodes, "tls.crt", old.certificatePem());
        put(world, ofNodes, "tls.key", old.privateKeyPem());

        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.DONE);

        StoredObject cluster = world.api.all(Kind.CLUSTER).getFirst();
        assertThat(texts(cluster.at("/spec/http/tls/subjectAltNames")))
                .containsAll(names)
                .containsAll(Stream.of("", ".search", ".search.svc", ".search.svc.cluster.local")
                        .map(fixture.service::concat)
                        .toList());
        assertThat(texts(cluster.at("/spec/http/tls/trustSecrets"))).containsExactly(ofClients);
        assertThat(ObjectJson.texts(world.api.require(Kind.SECRET, ofClients).at("/metadata/annotations")))
                .containsEntry(Labels.AUTHORITIES_OF, cluster.name());
        assertThat(world.output())
                .contains(
                        "it ends on " + Fixture.START.plus(Duration.ofDays(100)), "lacks the name of the new Service");
        Pasted.assertAllWork(world.output(), List.of("-n", Fixture.NAMESPACE));
    }

    @ParameterizedTest
    @EnumSource(names = {"ECK", "ELASTIC_CHART"})
    @DisplayName("without a Secret of the old owner that can change, clients get a new one")
    void newSecretForClients(Fixture fixture) {
        World world = world(fixture);
        if (fixture == Fixture.ECK) {
            world.api.remove(world.api.require(Kind.SECRET, "shop-es-http-certs-public"));
        } else {
            world.api.edit(Kind.SECRET, CHART_SET + "-certs", json -> json.put("immutable", true));
        }

        assertThat(texts(printed(world).at("/spec/http/tls/trustSecrets")))
                .containsExactly(fixture.clusterName + "-kept-http-authority");
    }

    @Test
    @DisplayName("a certificate from the user's authority is renewed at once")
    void usersAuthority() {
        World world = world(Fixture.ECK);
        put(world, "company", "ca.crt", Fixture.OLD_AUTHORITY.certificatePem());
        put(world, "company", "ca.key", Fixture.OLD_AUTHORITY.privateKeyPem());
        world.api.edit(Kind.ECK, "shop", json -> json.withObject("/spec/http/tls/certificate")
                .put("secretName", "company"));

        JsonNode spec = printed(world).path("spec");

        assertThat(spec.at("/certificates/authoritySecretName").asText()).isEqualTo("company");
        assertThat(spec.at("/http/tls").has("secretName")).isFalse();
        assertThat(texts(spec.at("/http/tls/subjectAltNames"))).contains("old", "shop-es-http.search.svc");
    }

    @ParameterizedTest
    @CsvSource({"tls.key, nodes", "other.key, ''"})
    @DisplayName("the user's transport certificate stays in use, unless the operator would refuse it")
    void usersTransportCertificate(String key, String kept) {
        World world = world(Fixture.ECK);
        var leaf = Fixture.OLD_AUTHORITY.issue(LeafRequest.of("nodes", List.of()), Fixture.START, Duration.ofDays(90));
        put(world, "nodes", "tls.crt", leaf.certificatePem());
        put(world, "nodes", key, leaf.privateKeyPem());
        put(world, "nodes", "ca.crt", Fixture.OLD_AUTHORITY.certificatePem());
        world.api.edit(Kind.ECK, "shop", json -> ((ObjectNode) json.at("/spec/nodeSets/0"))
                .setAll(ObjectJson.readYaml("""
                        config:
                          xpack.security.transport.ssl: {certificate: /n/tls.crt, key: /n/tls.key, certificate_authorities: /n/ca.crt}
                        podTemplate:
                          spec:
                            containers: [{name: elasticsearch, volumeMounts: [{name: nodes, mountPath: /n}]}]
                            volumes: [{name: nodes, secret: {secretName: nodes}}]
                        """).orElseThrow()));

        assertThat(printed(world).at("/spec/transport/tls/secretName").asText()).isEqualTo(kept);
    }

    private static World world(Fixture fixture) {
        World world = new World(fixture, true, 1);
        world.api.beforeRead = () -> {};
        return world;
    }

    private static World given(ObjectNode resource, KeyOwner owner) {
        World world = world(Fixture.ECK);
        keys(world, owner);
        world.choices = ChoicesBuilder.builder(world.choices)
                .resource(Optional.of(resource))
                .build();
        return world;
    }

    private static ObjectNode printed(World world) {
        assertThat(world.run(Mode.PRINT_RESOURCE, false)).isEqualTo(ExitCode.DONE);
        return ObjectJson.readYaml(world.output()).orElseThrow();
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    private static <T> Reply<T> failure() {
        return Reply.failure(FailureKind.UNAUTHORIZED, "It is forbidden.");
    }

    private static void keys(World world, KeyOwner... owners) {
        world.nodes.keyOwners = Reply.answer(List.of(owners));
    }

    private static void put(World world, String secret, String key, String text) {
        world.api.put(world.api.all(Kind.SECRET).stream()
                .filter(stored -> stored.name().equals(secret))
                .findFirst()
                .orElseGet(() -> StoredObject.of(Kind.SECRET, secret, Map.of()))
                .withData(key, text));
    }

    private static void fileSettings(World world, String section) {
        put(
                world,
                "shop-es-file-settings",
                "settings.json",
                ObjectJson.readYaml("state: {" + section + "}").orElseThrow().toString());
    }

    private static void associate(World world, String kind, String credential, String type) {
        String prefix = kind + "association.k8s.elastic.co/";
        Map<String, String> labels = Map.of(
                OF_ECK + "cluster-name",
                "shop",
                "common.k8s.elastic.co/type",
                credential,
                prefix + "namespace",
                "logs",
                prefix + "name",
                "files",
                prefix + "type",
                type);
        world.api.put(StoredObject.of(Kind.SECRET, "logs-files-user", labels).withData("name", "logs-files-user"));
    }

    private static void variable(World world, String name, String value) {
        world.api.edit(Kind.STATEFUL_SET, CHART_SET, json -> json.withArray("/spec/template/spec/containers/0/env")
                .addObject()
                .put("name", name)
                .put("value", value));
    }

    private static void ofRelease(World world, Kind<?> kind) {
        JsonNode annotations = world.api.all(Kind.STATEFUL_SET).getFirst().at("/metadata/annotations");
        world.api.put(StoredObject.of(kind, "web", Map.of(Labels.MANAGED_BY, "Helm"))
                .with(json -> json.withObject("/metadata").set("annotations", annotations)));
    }
}
