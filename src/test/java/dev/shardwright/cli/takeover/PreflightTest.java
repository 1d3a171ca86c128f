package dev.shardwright.cli.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.kubernetes.secrets.NamedSecrets;
import dev.shardwright.cli.takeover.TakeoverRequest.Mode;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import dev.shardwright.cli.takeover.preflight.ChoicesBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("the checks before a takeover")
class PreflightTest {
    private static final String SET = "elasticsearch-master";

    private record Case(String text, Consumer<World> cause) {
        @Override
        public String toString() {
            return text;
        }
    }

    private static void choose(World world, Function<ChoicesBuilder, ChoicesBuilder> change) {
        world.choices = change.apply(ChoicesBuilder.builder(world.choices)).build();
    }

    private static void add(World world, Kind<?> kind, String name, String yaml) {
        world.api.put(StoredObject.of(kind, name, Map.of())
                .with(json -> json.setAll(ObjectJson.readYaml(yaml).orElseThrow())));
    }

    private static void editSet(World world, Consumer<ObjectNode> change) {
        world.api.edit(Kind.STATEFUL_SET, SET, change);
    }

    private static void setVariable(World world, String name, String value) {
        editSet(world, json -> ((ObjectNode)
                        ObjectJson.entry(json.at("/spec/template/spec/containers/0/env"), "name", name))
                .put("value", value));
    }

    static Stream<Case> obstacles() {
        return Stream.of(
                new Case(
                        "You may not update persistentvolumes",
                        world -> world.api.forbidden.add("update persistentvolumes")),
                new Case("The operator does not run", world -> world.api.operatorRuns = false),
                new Case(
                        "No successful snapshot",
                        world -> world.nodes.snapshot = Optional.of(Fixture.START.minus(Duration.ofDays(2)))),
                new Case(
                        "The indices single have shards with one copy",
                        world -> world.nodes.moreShards.add(new ShardCopy(
                                "single",
                                0,
                                true,
                                ShardCopy.State.STARTED,
                                Optional.of(SET + "-0"),
                                Optional.empty(),
                                Optional.empty()))),
                new Case(
                        "The health is yellow",
                        world -> world.nodes.moreShards.add(new ShardCopy(
                                "orders",
                                0,
                                false,
                                ShardCopy.State.UNASSIGNED,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()))),
                new Case(
                        "allocation.enable is not all",
                        world -> world.nodes.settings.put("cluster.routing.allocation.enable", "none")),
                new Case("has archived settings", world -> world.nodes.settings.put("archived.a", "1")),
                new Case(
                        "moves shards away",
                        world -> world.nodes.settings.put("cluster.routing.allocation.exclude._name", "elastic*-1")),
                new Case(
                        "Allocation filters in the cluster settings",
                        world -> world.nodes.settings.put("cluster.routing.allocation.include._ip", "10.*")),
                new Case("is registered to shut down", world -> world.nodes.roles.keySet().stream()
                        .limit(1)
                        .forEach(id -> world.nodes.shutdowns.put(id, new Shutdowns.Entry(id, "REMOVE", "by hand")))),
                new Case(
                        "Argo CD tracks",
                        world -> editSet(world, json -> json.withArray("/metadata/managedFields")
                                .addObject()
                                .put("manager", "argocd-controller"))),
                new Case(
                        "deletes the claims of stopped pods",
                        world -> editSet(world, json -> json.withObject("/spec/persistentVolumeClaimRetentionPolicy")
                                .put("whenScaled", "Delete"))),
                new Case(
                        "verifies the names of other nodes",
                        world -> setVariable(world, "xpack.security.transport.ssl.verification_mode", "full")),
                new Case(
                        "cannot get another authority",
                        world -> world.api.edit(Kind.SECRET, SET + "-certs", json -> json.put("immutable", true))),
                new Case(
                        "HorizontalPodAutoscaler more scales",
                        world -> add(
                                world,
                                Kind.AUTOSCALER,
                                "more",
                                "spec: {scaleTargetRef: {kind: StatefulSet, name: " + SET + "}}")),
                new Case(
                        "needs the names of Service elasticsearch-http",
                        world -> add(world, Kind.SERVICE, "elasticsearch-http", "spec: {}")),
                new Case(
                        "ResourceQuota small has too little room",
                        world -> add(
                                world,
                                Kind.QUOTA,
                                "small",
                                "status: {hard: {requests.storage: 5Gi}, used: {requests.storage: 3Gi}}")),
                new Case(
                        "NetworkPolicy closed blocks port 9300",
                        world -> add(
                                world,
                                Kind.NETWORK_POLICY,
                                "closed",
                                "spec: {podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{podSelector: {matchLabels: {app: "
                                        + SET + "}}}]}]}")));
    }

    static Stream<Case> obstaclesThatHideOthers() {
        return Stream.of(
                new Case("You may not list secrets", world -> world.api.forbidden.add("list secrets")),
                new Case("Elasticsearch gives no usable answer", world -> world.nodes.answers = false),
                new Case(
                        "Flux tracks",
                        world -> editSet(world, json -> json.withObject("/metadata/labels")
                                .put("helm.toolkit.fluxcd.io/name", "logs"))),
                new Case(
                        "does not use TLS between nodes",
                        world -> setVariable(world, "xpack.security.transport.ssl.enabled", "false")),
                new Case(
                        "has no volume claim for its data",
                        world -> editSet(world, json -> json.withObject("/spec").remove("volumeClaimTemplates"))),
                new Case(
                        "--source: elasticsearch, shop",
                        world -> Fixture.ECK.objects().forEach(world.api::put)),
                new Case(
                        "has no running cluster",
                        world -> world.api.remove(world.api.require(Kind.STATEFUL_SET, SET))));
    }

    private static World quiet(Fixture fixture, boolean fullStop) {
        World world = new World(fixture, fullStop, 1);
        world.api.beforeRead = () -> {};
        return world;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"obstacles", "obstaclesThatHideOthers"})
    @DisplayName("an obstacle is named, and nothing is written")
    void refuses(Case obstacle) {
        World world = quiet(Fixture.ELASTIC_CHART, false);
        obstacle.cause().accept(world);
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.REFUSED);
        assertThat(world.output()).contains(obstacle.text());
        assertThat(world.writes).isZero();
    }

    @Test
    @DisplayName("the clients that a NetworkPolicy admits become httpFrom")
    void keepsTheLimitOfClients() {
        World world = quiet(Fixture.ELASTIC_CHART, true);
        add(
                world,
                Kind.NETWORK_POLICY,
                "clients",
                "spec: {podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{ipBlock: {cidr: 10.1.0.0/16}}]}]}");

        world.run(Mode.DRY_RUN, false);

        assertThat(world.output())
                .contains("httpFrom: [{\"ipBlock\":{\"cidr\":\"10.1.0.0/16\"}}]")
                .doesNotContain("limits who reaches");
    }

    @Test
    @DisplayName("all obstacles are listed at once")
    void listsAll() {
        World world = quiet(Fixture.ELASTIC_CHART, false);
        obstacles().forEach(obstacle -> obstacle.cause().accept(world));
        assertThat(world.forwards()).isEqualTo(ExitCode.REFUSED);
        assertThat(world.output()).contains(obstacles().map(Case::text).toList());
    }

    @Test
    @DisplayName("flags confirm what the command cannot check")
    void flags() {
        World world = quiet(Fixture.BITNAMI, true);
        world.nodes.snapshot = Optional.empty();
        world.api.edit(Kind.STATEFUL_SET, "wiki-elasticsearch-data", json -> json.withObject("/metadata/labels")
                .put("argocd.argoproj.io/instance", "wiki"));
        choose(world, choices -> choices.acceptChanges(false));
        assertThat(world.run(Mode.DRY_RUN, false)).isEqualTo(ExitCode.REFUSED);
        assertThat(world.output())
                .contains("Security is off now", "--accept-changes", "--without-snapshot", "--gitops-suspended");

        choose(
                world,
                choices -> choices.acceptChanges(true).withoutSnapshot(true).gitOpsSuspended(true));
        assertThat(world.run(Mode.DRY_RUN, false)).as(world::output).isEqualTo(ExitCode.DONE);
    }

    @ParameterizedTest
    @EnumSource(Fixture.class)
    @DisplayName("a dry run names each pod, volume and Service, shows no secret, and writes nothing")
    void dryRun(Fixture fixture) {
        World world = quiet(fixture, fixture == Fixture.BITNAMI);
        assertThat(world.run(Mode.DRY_RUN, false)).as(world::output).isEqualTo(ExitCode.DONE);
        assertThat(world.output())
                .contains(Stream.of(Kind.POD, Kind.VOLUME, Kind.SERVICE)
                        .flatMap(kind -> world.api.all(kind).stream())
                        .map(StoredObject::name)
                        .toList())
                .doesNotContain(Fixture.PASSWORD, "PRIVATE KEY");
        assertThat(world.writes).isZero();
    }

    private static ObjectNode printedResource(World world) {
        assertThat(world.run(Mode.PRINT_RESOURCE, false)).isEqualTo(ExitCode.DONE);
        return ObjectJson.readYaml(world.output()).orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(Fixture.class)
    @DisplayName("the printed resource can be given back with another name")
    void ownResource(Fixture fixture) {
        World world = new World(fixture, true, 1);
        ObjectNode resource = printedResource(world);
        resource.withObject("/metadata").put("name", "renamed");
        choose(world, choices -> choices.resource(Optional.of(resource)));
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.DONE);
        assertThat(world.api.require(Kind.CLUSTER, "renamed").text("/spec/clusterName"))
                .isEqualTo(fixture.clusterName);
    }

    @ParameterizedTest
    @EnumSource(names = {"ECK", "ELASTIC_CHART"})
    @DisplayName("no new object gets a label by which a tool would prune it")
    void dropsTrackingLabels(Fixture fixture) {
        World world = quiet(fixture, false);
        Stream.of(Kind.ECK, Kind.STATEFUL_SET, Kind.SERVICE).forEach(kind -> world.api
                .all(kind)
                .forEach(object -> world.api.edit(kind, object.name(), json -> json.withObject("/metadata/labels")
                        .put("team", "search")
                        .put("app.kubernetes.io/instance", "tracked")
                        .put("argocd.argoproj.io/instance", "tracked")
                        .put("kustomize.toolkit.fluxcd.io/name", "tracked")
                        .put("applyset.kubernetes.io/part-of", "tracked")
                        .put("kapp.k14s.io/app", "tracked"))));
        ObjectNode resource = printedResource(world);
        assertThat(resource.at("/metadata/labels/team").asText()).isEqualTo("search");
        assertThat(resource.toString()).doesNotContain("tracked");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /metadata/annotations          | eck.k8s.elastic.co/downward-node-labels | example.com/rack | example.com/rack
            /spec/nodeSets/0/zoneAwareness | topologyKey                             | example.com/room | example.com/room
            /spec/nodeSets/0/zoneAwareness | topologyKey                             | ''               | topology.kubernetes.io/zone
            """)
    @DisplayName("old pods that start only with annotations from ECK need the user's consent")
    void podsWaitForEck(String object, String field, String value, String annotation) {
        World world = quiet(Fixture.ECK, true);
        world.api.edit(Kind.ECK, "shop", json -> json.withObject(object).put(field, value));
        world.api.edit(Kind.POD, "shop-es-default-1", json -> json.withObject("/metadata/annotations")
                .put(annotation, "b"));
        choose(world, choices -> choices.acceptChanges(false));
        assertThat(world.forwards()).isEqualTo(ExitCode.REFUSED);
        assertThat(world.output()).contains("kubectl -n search annotate pod shop-es-default-1 " + annotation + "=b\n");
    }

    @ParameterizedTest
    @EnumSource(names = {"ECK", "ELASTIC_CHART"})
    @DisplayName("what must be done before the old objects are removed is printed before the commands")
    void warnsBeforeRemoval(Fixture fixture) {
        World world = new World(fixture, true, 1);
        assertThat(world.forwards()).isEqualTo(ExitCode.DONE);
        assertThat(world.output()).containsSubsequence("an empty cluster", "takeover -n search --finish");
        assertThat(world.output().contains("elasticsearchRef")).isEqualTo(fixture == Fixture.ECK);
    }

    @Test
    @DisplayName("a resource that describes other nodes is refused")
    void otherNodes() {
        World world = quiet(Fixture.ECK, false);
        ObjectNode resource = printedResource(world);
        resource.withObject("/spec").put("version", "9.1.0").put("clusterName", "other");
        ObjectNode pool = (ObjectNode) resource.at("/spec/nodePools/0");
        pool.put("replicas", 5).putArray("roles").add("master").add("data_hot");
        pool.withObject("/storage").put("storageClassName", "fast").put("size", "512Mi");
        resource.withObject("/spec/placement").put("zoneKey", "topology.kubernetes.io/zone");
        choose(world, choices -> choices.resource(Optional.of(resource)));
        assertThat(world.forwards()).isEqualTo(ExitCode.REFUSED);
        assertThat(world.output())
                .contains(
                        "spec.version is 9.1.0",
                        "spec.clusterName must be shop",
                        "].replicas",
                        "].roles",
                        "].storage.size",
                        "spec.placement.zoneKey",
                        "].storage.storageClassName");
    }

    @Test
    @DisplayName("clients keep the certificate and the passwords, also those of built-in users")
    void keepsCredentials() {
        World world = new World(Fixture.ELASTIC_CHART, false, 1);
        world.nodes.reserved.put("kibana_system", Fixture.HASH);
        assertThat(world.forwards()).isEqualTo(ExitCode.DONE);
        StoredObject cluster = world.api.all(Kind.CLUSTER).getFirst();
        Function<String, StoredObject> secret =
                field -> world.api.require(Kind.SECRET, cluster.text("/spec/" + field + "/secretName"));
        assertThat(secret.apply("auth/elasticUser").data("password")).contains(Fixture.PASSWORD);
        assertThat(secret.apply("http/tls").at("/data"))
                .isEqualTo(world.api.require(Kind.SECRET, SET + "-certs").at("/data"));
        assertThat(secret.apply("auth/userFiles/0").data("users")).contains("kibana_system:" + Fixture.HASH + "\n");
        assertThat(secret.apply("auth/userFiles/0").data("users_roles")).contains("kibana_system:kibana_system\n");
        assertThat(cluster.at("/spec").findValuesAsText("secretName")).allMatch(name -> name.contains("-kept-"));
        assertThat(Stream.of("auth/elasticUser", "http/tls", "auth/userFiles/0").map(secret))
                .as("the operator takes the copies for Secrets of the user")
                .noneMatch(copy -> NamedSecrets.isMadeByOperator(
                        Serialization.unmarshal(copy.json().toString(), Secret.class)));
    }

    @Test
    @DisplayName("the users of ECK's associations stay, and its own ones go")
    void keepsUsersOfEck() {
        World world = new World(Fixture.ECK, false, 1);
        StoredObject realm = world.api.require(Kind.SECRET, "shop-es-xpack-file-realm");
        world.api.put(realm.withData(
                        "users", realm.data("users").orElseThrow() + "beat:hash\nelastic-internal-pre-stop:hash\n")
                .withData(
                        "users_roles",
                        realm.data("users_roles").orElseThrow() + "superuser:beat,elastic-internal-pre-stop\n"));
        assertThat(world.forwards()).isEqualTo(ExitCode.DONE);
        StoredObject kept = world.api.require(Kind.SECRET, "shop-kept-users");
        assertThat(kept.data("users")).contains("beat:hash\n");
        assertThat(kept.data("users_roles")).contains("superuser:beat\n");
        assertThat(world.api
                        .require(Kind.CLUSTER, "shop")
                        .at("/spec/auth/userFiles")
                        .findValuesAsText("secretName"))
                .containsExactly("shop-users", "shop-kept-users");
    }
}
