package dev.shardwright.cli.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.cli.takeover.TakeoverRequest.Goal;
import dev.shardwright.cli.takeover.TakeoverRequest.Mode;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import dev.shardwright.cli.takeover.preflight.ChoicesBuilder;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Kibana in a takeover")
class KibanaTakeoverTest {
    private static final String KEY = KibanaWorld.KEY;
    private static final String KEY_OF_ECK = "objects-" + KEY;
    private static final String OTHER = "o".repeat(32);
    private static final String HERE = Fixture.NAMESPACE;
    private static final String VARIABLE =
            "- {name: XPACK_ENCRYPTEDSAVEDOBJECTS_ENCRYPTIONKEY, value: \"" + KEY + "\"}";
    private static final String FILE =
            "- {name: file, mountPath: /usr/share/kibana/config/kibana.yml, subPath: kibana.yml}";

    private KibanaWorld kibanas;
    private World world;
    private boolean fullStop = true;

    private FakeKubernetes source(Fixture fixture, String namespace, String key, UnaryOperator<String> change) {
        kibanas = new KibanaWorld(fixture, fullStop);
        world = kibanas.world;
        if (namespace.equals(HERE)) {
            return kibanas.add(namespace, key, change);
        }
        CertificateAuthority.IssuedCertificate named = Fixture.OLD_AUTHORITY.issue(
                LeafRequest.of("es", List.of(fixture.service + "." + HERE + ".svc")),
                Fixture.START,
                Duration.ofDays(300));
        world.api.all(Kind.SECRET).stream()
                .filter(secret -> secret.name().matches(".*(http-certs-internal|master-certs)"))
                .forEach(secret -> world.api.put(
                        secret.withData("tls.crt", named.certificatePem()).withData("tls.key", named.privateKeyPem())));
        return kibanas.add(
                namespace,
                key,
                text -> change.apply(text.replace(
                                "elasticsearchRef: {name: shop}",
                                "elasticsearchRef: {name: shop, namespace: " + HERE + "}")
                        .replace("//elasticsearch-master:", "//elasticsearch-master." + HERE + ":")));
    }

    private FakeKubernetes eck() {
        return source(Fixture.ECK, HERE, KEY_OF_ECK, text -> text);
    }

    private void choose(UnaryOperator<ChoicesBuilder> change) {
        world.choices = change.apply(ChoicesBuilder.builder(world.choices)).build();
    }

    private void ends(ExitCode actual, ExitCode expected) {
        assertThat(actual).as(world::output).isEqualTo(expected);
        assertThat(world.output()).doesNotContain(KEY, OTHER);
    }

    private static String withFile(String chart, String volume, String more) {
        return chart.replace(VARIABLE, "")
                        .replace("volumeMounts:", "volumeMounts:\n        " + FILE)
                        .replace("  volumes:", "  volumes:\n      - {name: file, " + volume + "}")
                + "---\n" + more;
    }

    @ParameterizedTest
    @CsvSource({
        "ECK, search, shop-kb-http",
        "ECK, web, shop-kb-http",
        "ELASTIC_CHART, search, ui-kibana",
        "ELASTIC_CHART, web, ui-kibana"
    })
    @DisplayName("killed after each write, it keeps key and address, also when the old Kibana is deleted")
    void comesAlong(Fixture fixture, String namespace, String service) {
        String key = fixture == Fixture.ECK ? KEY_OF_ECK : KEY;
        FakeKubernetes api = source(fixture, namespace, key, text -> text);

        world.runKilledAfter(1, false);
        assertThat(KibanaWorld.keptKeys(api).data(KibanaNames.SAVED_OBJECTS_KEY))
                .as("after the first write")
                .contains(key);
        ends(world.runInSingleWrites(false), ExitCode.DONE);
        assertThat(kibanas.behind(api, service)).containsExactly("new " + key);

        Optional<ExitCode> end = Optional.empty();
        while (end.isEmpty()) {
            end = world.runKilledAfter(1, Goal.FINISH);
            kibanas.act();
        }
        ends(end.get(), ExitCode.DONE);
        kibanas.settle();
        assertThat(api.all(Kind.ECK_KIBANA)).isEmpty();
        assertThat(api.all(Kind.DEPLOYMENT)).isEmpty();
        assertThat(api.helmRecords("ui")).isEmpty();
        assertThat(kibanas.behind(api, service)).containsExactly("new " + key);
        assertThat(KibanaWorld.keptKeys(api).at("/metadata/ownerReferences")).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void inARollingTakeoverKibanaOfEckKeepsItsCertificateAndNeedsNoNameOfEck() {
        fullStop = false;
        FakeKubernetes api = eck();

        ends(world.forwards(), ExitCode.DONE);

        StoredObject kibana = api.require(Kind.KIBANA, "shop");
        assertThat(api.require(Kind.SECRET, kibana.text("/spec/http/tls/secretName"))
                        .data("tls.crt"))
                .contains(KibanaWorld.CERTIFICATE.certificatePem());
        assertThat(api.find(Kind.SECRET, KibanaNames.user(Kind.KIBANA.read(kibana.json()))))
                .isEmpty();
        assertThat(api.require(Kind.SECRET, "shop-kb-http-certs-public").labels())
                .doesNotContainKey("eck.k8s.elastic.co/owner-name");
        assertThat(world.output())
                .contains("ECK's Kibana search/shop cannot log in to the new nodes. It is unavailable");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void kibanaInAnotherNamespaceGetsAUserOfTheCluster() {
        FakeKubernetes api = source(Fixture.ECK, "web", KEY_OF_ECK, text -> text);

        ends(world.forwards(), ExitCode.DONE);

        StoredObject kibana = api.require(Kind.KIBANA, "shop");
        StoredObject login = api.require(Kind.SECRET, kibana.text("/spec/external/credentialsSecretName"));
        StoredObject user = world.api.require(Kind.SECRET, "shop-kept-kibana-user-web");
        assertThat(login.data("url"))
                .contains("https://shop-es-http.search.svc:9200")
                .contains(kibana.text("/spec/external/url"));
        assertThat(login.data("password")).isNotEmpty().isEqualTo(user.data("password"));
        assertThat(user.data("roles")).contains("kibana_system");
        assertThat(world.api
                        .require(Kind.CLUSTER, "shop")
                        .at("/spec/auth/users")
                        .toString())
                .contains(user.name());
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(strings = {HERE, "web"})
    void printedResourcesCanBeEditedAndGivenBack(String namespace) {
        FakeKubernetes api = source(Fixture.ECK, namespace, KEY_OF_ECK, text -> text);
        ends(world.run(Mode.PRINT_RESOURCE, false), ExitCode.DONE);
        List<ObjectNode> printed = Stream.of(world.output().split("(?m)^---$", -1))
                .map(text -> ObjectJson.readYaml(text).orElseThrow())
                .toList();
        assertThat(printed.getLast().at("/spec/encryptionKeysSecretName").asText())
                .endsWith(KibanaWorld.KEPT_SUFFIX);
        assertThat(world.writes).isZero();

        printed.getLast().withObject("/metadata").put("name", "ui");
        choose(choices -> choices.resource(Optional.of(printed.getFirst())).kibanas(List.of(printed.getLast())));
        ends(world.forwards(), ExitCode.DONE);

        assertThat(api.all(Kind.KIBANA)).extracting(StoredObject::name).containsExactly("ui");
        assertThat(kibanas.behind(api, "shop-kb-http")).containsExactly("new " + KEY_OF_ECK);
    }

    static Stream<Arguments> places() {
        String secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: %s}\nstringData: {%s: '%s'}\n";
        String map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: file}\ndata: {kibana.yml: '%s'}\n";
        String name = KibanaNames.SAVED_OBJECTS_KEY;
        String variable = KibanaNames.variable(name);
        UnaryOperator<String> keystore =
                text -> text + "---\n" + secret.formatted("shop-kb-secure-settings", name, "\"" + OTHER + "\"");
        UnaryOperator<String> overriding = text -> text.replace(
                "        ports: [{name: https, cont",
                "        env: [{name: " + variable + ", value: " + OTHER + "}]\n        ports: [{name: https, cont");
        UnaryOperator<String> reference = text ->
                text.replace(VARIABLE, "- {name: " + variable + ", valueFrom: {secretKeyRef: {name: a, key: b}}}")
                        + "---\n" + secret.formatted("a", "b", OTHER);
        UnaryOperator<String> all = text ->
                text.replace(VARIABLE, "").replace("  env:", "  envFrom: [{secretRef: {name: a}}]\n        env:")
                        + "---\n" + secret.formatted("a", variable, OTHER);
        UnaryOperator<String> nested = text -> withFile(
                text,
                "configMap: {name: file}",
                map.formatted("xpack.encryptedSavedObjects: {encryptionKey: " + OTHER + "}"));
        UnaryOperator<String> placeholder =
                text -> withFile(text, "configMap: {name: file}", map.formatted(name + ": ${OWN}"))
                        .replace("  env:", "  env:\n        - {name: OWN, value: " + OTHER + "}");
        UnaryOperator<String> inSecret = text ->
                withFile(text, "secret: {secretName: a}", secret.formatted("a", "kibana.yml", name + ": " + OTHER));
        UnaryOperator<String> bitnami = text -> nested.apply(text)
                .replace(FILE, "- {name: file, mountPath: /bitnami/kibana/conf}")
                .replace("docker.elastic.co/kibana/kibana", "docker.io/bitnami/kibana")
                .replace(
                        "kibana.yml: '", "kibana.yml: '{elasticsearch.hosts: [\"https://elasticsearch-master:9200\"], ")
                .replace(OTHER + "}'", OTHER + "}}'");
        return Stream.of(
                Arguments.of("secure settings", Fixture.ECK, keystore),
                Arguments.of("a variable", Fixture.ECK, overriding),
                Arguments.of("a variable from a Secret", Fixture.ELASTIC_CHART, reference),
                Arguments.of("envFrom", Fixture.ELASTIC_CHART, all),
                Arguments.of("kibanaConfig", Fixture.ELASTIC_CHART, nested),
                Arguments.of("kibanaConfig with a variable", Fixture.ELASTIC_CHART, placeholder),
                Arguments.of("a file in a Secret", Fixture.ELASTIC_CHART, inSecret),
                Arguments.of("Bitnami's file", Fixture.ELASTIC_CHART, bitnami));
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest(name = "{0}")
    @MethodSource("places")
    void keyComesFromThePlaceThatKibanaPrefers(String place, Fixture fixture, UnaryOperator<String> change) {
        FakeKubernetes api = source(fixture, HERE, OTHER, change);

        ends(world.forwards(), ExitCode.DONE);

        assertThat(KibanaWorld.keptKeys(api).data(KibanaNames.SAVED_OBJECTS_KEY))
                .as(place)
                .contains(OTHER);
        assertThat(api.all(Kind.KIBANA)).singleElement().satisfies(kibana -> assertThat(
                        kibana.at("/spec").toString())
                .doesNotContain(OTHER, "ENCRYPTIONKEY", "bitnami"));
    }

    @Test
    void kibanaWithoutKeysStopsBeforeTheNewOneStarts() {
        FakeKubernetes api = source(Fixture.ELASTIC_CHART, HERE, "none", text -> text.replace(VARIABLE, ""));
        choose(choices -> choices.acceptChanges(false));
        ends(world.forwards(), ExitCode.REFUSED);
        assertThat(world.output()).contains("has no key for saved objects", "so it stops first. It is unavailable");

        choose(choices -> choices.acceptChanges(true));
        ends(world.forwards(), ExitCode.DONE);

        assertThat(kibanas.behind(api, "ui-kibana")).singleElement().asString().matches("new .{64}");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void twoKibanasShareTheFirstKeyAndCanStillReadWithTheSecond() {
        FakeKubernetes api = source(Fixture.ELASTIC_CHART, HERE, KEY, text -> text);
        kibanas.add(HERE, OTHER, text -> text.replaceAll("\\bui\\b", "worker").replace(KEY, OTHER));

        ends(world.runInSingleWrites(false), ExitCode.DONE);

        assertThat(kibanas.behind(api, "worker-kibana")).containsExactly("new " + KEY);
        assertThat(KibanaWorld.keptKeys(api).data(KibanaNames.EARLIER_KEYS)).contains("[\"" + OTHER + "\"]");
        assertThat(api.all(Kind.KIBANA)).hasSize(2).allMatch(kibana -> kibana.text(
                        "/spec/secureSettings/0/entries/0/key")
                .equals(KibanaNames.EARLIER_KEYS));
    }

    @Test
    void keysThatCannotBeReadMustBeGiven() {
        FakeKubernetes api = source(
                Fixture.ELASTIC_CHART,
                HERE,
                OTHER,
                text -> withFile(text, "emptyDir: {}", "{apiVersion: v1, kind: Secret, metadata: {name: a}}"));
        ends(world.forwards(), ExitCode.REFUSED);
        assertThat(world.output())
                .contains(
                        "are not known: its kibana.yml cannot be read", "create Secret elasticsearch-kept-kibana-keys");

        api.put(StoredObject.of(Kind.SECRET, "elasticsearch-kept-kibana-keys", Map.of())
                .withData(KibanaNames.SAVED_OBJECTS_KEY, OTHER));
        ends(world.forwards(), ExitCode.DONE);

        assertThat(kibanas.behind(api, "ui-kibana")).containsExactly("new " + OTHER);
    }

    @ParameterizedTest
    @ValueSource(strings = {HERE, "web"})
    void rollbackLeavesKibanaAsItWasAndKeepsOnlyTheKeys(String namespace) {
        FakeKubernetes api = source(Fixture.ECK, namespace, KEY_OF_ECK, text -> text);
        List<StoredObject> before =
                List.of(api.require(Kind.ECK_KIBANA, "shop"), api.require(Kind.SERVICE, "shop-kb-http"));
        assertThat(world.runKilledAfter(20, false)).isEmpty();

        ends(world.runInSingleWrites(true), ExitCode.DONE);

        assertThat(before)
                .allMatch(object -> api.require(object.kind(), object.name()).equals(object));
        assertThat(Stream.of(api, world.api)
                        .flatMap(place -> place.all(Kind.SECRET).stream())
                        .map(StoredObject::name)
                        .filter(name -> name.contains("-kept-")))
                .isNotEmpty()
                .allMatch(name -> name.endsWith(KibanaWorld.KEPT_SUFFIX));
    }

    @Test
    void keysSurviveIfTheOldKibanaIsDeletedOnTheWay() {
        FakeKubernetes api = eck();
        assertThat(world.runKilledAfter(20, false)).isEmpty();
        api.remove(api.require(Kind.ECK_KIBANA, "shop"));
        kibanas.settle();

        ends(world.forwards(), ExitCode.DONE);

        assertThat(api.require(Kind.POD, "kibanas-shop").annotations()).containsValue(KEY_OF_ECK);
    }

    @Test
    void keyThatHasChangedOnTheWayStopsTheMove() {
        FakeKubernetes api = eck();
        assertThat(world.runKilledAfter(20, false)).isEmpty();
        api.put(StoredObject.of(Kind.SECRET, "shop-kb-secure-settings", Map.of())
                .withData(KibanaNames.SAVED_OBJECTS_KEY, OTHER));

        ends(world.forwards(), ExitCode.STOPPED);

        assertThat(world.output()).contains("does not have the key for saved objects");
        assertThat(api.all(Kind.KIBANA)).isEmpty();
    }

    @Test
    void addressStaysWithTheOldPodsWhileTheNewOnesDoNotStart() {
        FakeKubernetes api = eck();
        kibanas.newPodsStart = false;

        ends(world.forwards(), ExitCode.STOPPED);

        assertThat(world.output()).contains("Kibana shop in namespace search to be ready: the image is missing");
        assertThat(kibanas.behind(api, "shop-kb-http")).containsExactly(KEY_OF_ECK);
        choose(choices -> choices.withoutKibana(true));
        ends(world.forwards(), ExitCode.DONE);
        ends(world.run(Mode.RUN, Goal.FINISH), ExitCode.REFUSED);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withoutKibanaOnlyTheKeysAreSaved() {
        FakeKubernetes api = eck();
        choose(choices -> choices.withoutKibana(true));

        ends(world.forwards(), ExitCode.DONE);

        assertThat(KibanaWorld.keptKeys(api).data(KibanaNames.SAVED_OBJECTS_KEY))
                .contains(KEY_OF_ECK);
        assertThat(api.all(Kind.KIBANA)).isEmpty();
        assertThat(world.output()).contains("so it stops working");
    }

    @Test
    void kibanaOfAnotherClusterIsLeftAlone() {
        FakeKubernetes api = source(
                Fixture.ELASTIC_CHART,
                "web",
                KEY,
                text -> text.replace("elasticsearch-master.search", "elasticsearch-master"));

        ends(world.forwards(), ExitCode.DONE);

        assertThat(kibanas.behind(api, "ui-kibana")).containsExactly(KEY);
        assertThat(world.output()).doesNotContain("Kibana");
    }

    @Test
    void kibanaOfEckInANamespaceWithoutRightsIsAnObstacle() {
        source(Fixture.ECK, "web", KEY_OF_ECK, text -> text).forbidden.add("list secrets");
        world.api.forbidden.addAll(List.of("list deployments/everywhere", "list kibanas/everywhere"));

        ends(world.forwards(), ExitCode.REFUSED);

        assertThat(world.output()).contains("You may not list secrets in namespace web, where ECK has a Kibana");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shardwright.dev/v1alpha1 | Kibana     | shop        | {clusterRef: {name: shop}}  | does not have the encryption keys
            shardwright.dev/v1alpha1 | Kibana     | second      | {clusterRef: {name: shop}}  | does not have the encryption keys
            shardwright.dev/v1alpha1 | Kibana     | shop        | {clusterRef: {name: other}} | shows another cluster
            v1                       | Service    | shop-kibana-http | {}                     | needs the name of Service shop-kibana-http
            networking.k8s.io/v1     | NetworkPolicy | limit    | {podSelector: {matchLabels: {kibana.k8s.elastic.co/name: shop}}} | NetworkPolicy limit selects the pods of
            """)
    void whatIsInTheWayIsNamed(String apiVersion, String kind, String name, String spec, String message) {
        eck().put(KibanaWorld.object(
                "{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: %s}".formatted(apiVersion, kind, name, spec)));
        choose(choices -> choices.acceptChanges(false));

        ends(world.forwards(), ExitCode.REFUSED);

        assertThat(world.output()).contains(message);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void versionThatTheOperatorRefusesIsAnObstacle() {
        source(Fixture.ELASTIC_CHART, HERE, KEY, text -> text.replace(Fixture.VERSION, "8.19.99"));

        ends(world.forwards(), ExitCode.REFUSED);

        assertThat(world.output()).contains("would not start Kibana ui-kibana: spec.version 8.19.99 is newer");
    }

    @Test
    void oldKibanaIsNotDeletedWhileItsServiceWouldGoWithIt() {
        FakeKubernetes api = eck();
        ends(world.forwards(), ExitCode.DONE);
        api.put(Controllers.owned(api.require(Kind.SERVICE, "shop-kb-http"), api.require(Kind.ECK_KIBANA, "shop")));

        ends(world.run(Mode.RUN, Goal.FINISH), ExitCode.REFUSED);

        assertThat(world.output()).contains("The old Kibana cannot be deleted");
    }
}
