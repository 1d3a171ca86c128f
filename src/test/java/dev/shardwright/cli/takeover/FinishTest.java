package dev.shardwright.cli.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cli.takeover.TakeoverRequest.Goal;
import dev.shardwright.cli.takeover.TakeoverRequest.Mode;
import dev.shardwright.cli.takeover.objects.HelmReleases;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import dev.shardwright.cli.takeover.source.Source;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("takeover --finish")
class FinishTest {
    private static final String HELM_RECORD = "sh.helm.release.v1.%s.v1";
    private static final String BEAT = "beat.k8s.elastic.co/v1beta1";
    private static final String PUBLIC = "shop-es-transport-certs-public";

    private record Case(Fixture fixture, String text, Consumer<World> cause) {
        @Override
        public String toString() {
            return text;
        }
    }

    static World takenOver(Fixture fixture) {
        World world = new World(fixture, true, 1);
        for (String release : List.of("logs", "logs-data", "wiki", "other")) {
            world.api.put(StoredObject.of(Kind.SECRET, HELM_RECORD.formatted(release), HelmReleases.labels(release))
                    .with(json -> json.put("type", "helm.sh/release.v1")));
        }
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.DONE);
        world.settle();
        world.printed.reset();
        return world;
    }

    private static StoredObject add(World world, Kind<?> kind, String name, String yaml) {
        return world.api.put(StoredObject.of(kind, name, Map.of())
                .with(json -> json.setAll(ObjectJson.readYaml(yaml).orElseThrow())));
    }

    private static void addWorkload(World world, Kind<?> kind, String podSpec) {
        add(world, kind, "app", "spec: {template: {spec: " + podSpec + "}}");
    }

    private static void annotate(World world, Kind<?> kind, String name, String key, String value) {
        world.api.put(world.api.require(kind, name).withAnnotation(key, value));
    }

    private static void ownedByEck(World world, StoredObject object) {
        world.api.put(Controllers.owned(object, world.api.require(Kind.ECK, "shop")));
    }

    private static Set<String> titles(World world) {
        return Kind.ALL.stream()
                .flatMap(kind -> world.api.all(kind).stream())
                .map(StoredObject::toString)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static ExitCode finish(World world) {
        return world.run(Mode.RUN, Goal.FINISH);
    }

    @ParameterizedTest
    @EnumSource(Fixture.class)
    @DisplayName("killed after each write, it deletes exactly what the dry run has named; one more run writes nothing")
    void removesOldObjects(Fixture fixture) {
        World world = takenOver(fixture);
        Set<String> gone = titles(world);
        int writes = world.writes;
        assertThat(world.run(Mode.DRY_RUN, Goal.FINISH)).as(world::output).isEqualTo(ExitCode.DONE);
        assertThat(world.writes).isEqualTo(writes);
        List<String> announced = world.output()
                .lines()
                .filter(line -> line.startsWith("- "))
                .map(line -> line.replaceFirst("- (Delete )?", ""))
                .toList();

        Optional<ExitCode> end = Optional.empty();
        while (end.isEmpty()) {
            end = world.runKilledAfter(1, Goal.FINISH);
        }
        assertThat(end).as(world::output).contains(ExitCode.DONE);
        world.settle();

        gone.removeAll(titles(world));
        assertThat(gone).containsExactlyInAnyOrderElementsOf(announced);
        assertThat(gone).noneMatch(title -> title.matches("(Service|Pod|PersistentVolume) .*|.*(-kept-|other).*"));
        assertThat(world.api.all(Kind.ECK)).isEmpty();
        assertThat(world.api.all(Kind.BUDGET)).isEmpty();
        assertThat(world.api.all(Kind.STATEFUL_SET)).allMatch(FakeNodes::isNew);
        assertThat(world.api.all(Kind.CLAIM))
                .allMatch(claim -> claim.text("/status/phase").equals("Bound"));
        assertThat(gone.stream().filter(title -> title.contains("sh.helm")).map(title -> title.split("[.]", -1)[4]))
                .containsExactlyInAnyOrderElementsOf(
                        switch (fixture) {
                            case ECK -> List.of();
                            case ELASTIC_CHART -> List.of("logs");
                            case TWO_RELEASES -> List.of("logs", "logs-data");
                            case BITNAMI -> List.of("wiki");
                        });
        assertThat(world.endpoints()).isNotEmpty();
        writes = world.writes;
        assertThat(finish(world)).isEqualTo(ExitCode.DONE);
        assertThat(world.forwards()).isEqualTo(ExitCode.DONE);
        assertThat(world.writes).isEqualTo(writes);
    }

    static Stream<Case> uses() {
        Kind<?> beat = Kind.find(BEAT, "Beat").orElseThrow();
        return Stream.of(
                new Case(
                        Fixture.ECK,
                        "Secret " + PUBLIC + " would be deleted, but it is named by Deployment app",
                        world -> addWorkload(
                                world, Kind.DEPLOYMENT, "{volumes: [{secret: {secretName: " + PUBLIC + "}}]}")),
                new Case(
                        Fixture.ECK,
                        "shop-es-internal-users would be deleted, but it is named by DaemonSet app",
                        world -> addWorkload(
                                world,
                                Kind.DAEMON_SET,
                                "{initContainers: [{envFrom: [{secretRef: {name: shop-es-internal-users}}]}]}")),
                new Case(
                        Fixture.ECK,
                        "ConfigMap shop-es-unicast-hosts would be deleted, but it is named by Job app",
                        world -> addWorkload(
                                world,
                                Kind.JOB,
                                "{volumes: [{projected: {sources: [{configMap: {name: shop-es-unicast-hosts}}]}}]}")),
                new Case(
                        Fixture.ECK,
                        "named by Ingress front",
                        world -> add(
                                world,
                                Kind.INGRESS,
                                "front",
                                "spec: {tls: [{secretName: shop-es-http-certs-internal}]}")),
                new Case(
                        Fixture.ECK,
                        "named by ElasticCluster shop",
                        world -> world.api.edit(Kind.CLUSTER, "shop", json -> json.withObject("/spec/http/tls")
                                .put("secretName", "shop-es-http-certs-internal"))),
                new Case(
                        Fixture.ECK,
                        "named by Kibana ours",
                        world -> add(
                                world,
                                Kind.KIBANA,
                                "ours",
                                "spec: {external: {caSecretName: shop-es-http-certs-internal}}")),
                new Case(
                        Fixture.ECK,
                        "Beat logs refers to Elasticsearch shop",
                        world -> add(world, beat, "logs", "spec: {elasticsearchRef: {name: shop}}")),
                new Case(
                        Fixture.ECK,
                        "Elasticsearch watched refers to Elasticsearch shop",
                        world -> add(
                                world,
                                Kind.ECK,
                                "watched",
                                "spec: {monitoring: {logs: {elasticsearchRefs: [{name: shop, namespace: search}]}}}")),
                new Case(
                        Fixture.ECK,
                        "resource fleet in namespace agents refers to",
                        world -> world.api.put(StoredObject.of(
                                Kind.SECRET,
                                "agents-fleet-user",
                                Map.of(
                                        "common.k8s.elastic.co/type",
                                        "user",
                                        Source.ECK_CLUSTER,
                                        "shop",
                                        "agentassociation.k8s.elastic.co/name",
                                        "fleet",
                                        "agentassociation.k8s.elastic.co/namespace",
                                        "agents")))),
                new Case(Fixture.ECK, "PersistentVolumeClaim backups would be deleted, but it is bound", world -> {
                    ownedByEck(world, add(world, Kind.CLAIM, "backups", "spec: {}"));
                    world.settle();
                }),
                new Case(
                        Fixture.ECK,
                        "Service later would be deleted, but it selects pods that stay",
                        world -> ownedByEck(
                                world,
                                add(
                                        world,
                                        Kind.SERVICE,
                                        "later",
                                        "spec: {selector: {shardwright.dev/cluster: shop}}"))),
                new Case(
                        Fixture.ECK,
                        "ECK manages",
                        world -> world.api.edit(Kind.ECK, "shop", json -> json.withObject("/metadata")
                                .remove("annotations"))),
                new Case(
                        Fixture.ECK,
                        "You may not list beats.beat.k8s.elastic.co",
                        world -> world.api.forbidden.add("list beats")),
                new Case(
                        Fixture.ECK,
                        "You may not delete elasticsearches",
                        world -> world.api.forbidden.add("delete elasticsearches")),
                new Case(Fixture.ECK, "The Helm release stack also has Beat other", world -> {
                    add(world, beat, "other", "spec: {}");
                    annotate(world, beat, "other", "meta.helm.sh/release-name", "stack");
                    annotate(world, Kind.ECK, "shop", "meta.helm.sh/release-name", "stack");
                }),
                new Case(Fixture.BITNAMI, "The Helm release wiki also has Deployment app", world -> {
                    addWorkload(world, Kind.DEPLOYMENT, "{}");
                    annotate(world, Kind.DEPLOYMENT, "app", "meta.helm.sh/release-name", "wiki");
                }),
                new Case(
                        Fixture.BITNAMI,
                        "named by CronJob copy",
                        world -> add(
                                world,
                                Kind.CRON_JOB,
                                "copy",
                                "spec: {jobTemplate: {spec: {template: {spec: {volumes: [{persistentVolumeClaim: {claimName: data-wiki-elasticsearch-data-0}}]}}}}}")),
                new Case(
                        Fixture.BITNAMI,
                        "has 1 replicas again",
                        world -> world.api.edit(
                                Kind.STATEFUL_SET, "wiki-elasticsearch-data", json -> json.withObject("/spec")
                                        .put("replicas", 1))),
                new Case(Fixture.BITNAMI, "If you need neither, delete the claim yourself", world -> {
                    world.api.remove(world.api.require(Kind.CLAIM, "data-wiki-elasticsearch-data-0"));
                    add(world, Kind.CLAIM, "data-wiki-elasticsearch-data-0", "spec: {}");
                    world.settle();
                }),
                new Case(
                        Fixture.BITNAMI,
                        "Argo CD has applied",
                        world -> annotate(
                                world,
                                Kind.STATEFUL_SET,
                                "wiki-elasticsearch-data",
                                "argocd.argoproj.io/tracking-id",
                                "wiki")),
                new Case(
                        Fixture.BITNAMI,
                        "was deleted. Create it again",
                        world -> world.api.remove(world.api.all(Kind.CLUSTER).getFirst())));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("uses")
    @DisplayName("it names the obstacle, prints only commands that can be pasted, and writes nothing")
    void refuses(Case use) {
        World world = takenOver(use.fixture());
        world.api.beforeRead = () -> {};
        use.cause().accept(world);
        int writes = world.writes;
        assertThat(finish(world)).as(world::output).isEqualTo(ExitCode.REFUSED);
        assertThat(world.output()).contains(use.text());
        assertThat(world.writes).isEqualTo(writes);
        Pasted.assertAllWork(world.output(), List.of("-n", Fixture.NAMESPACE));
    }

    @Test
    @DisplayName("what only resembles a use is no obstacle, and stays")
    void leavesOthersAlone() {
        World world = takenOver(Fixture.ECK);
        Kind<?> beat = Kind.find(BEAT, "Beat").orElseThrow();
        add(world, beat, "elsewhere", "spec: {elasticsearchRef: {name: shop, namespace: other}}");
        add(world, beat, "moved", "spec: {elasticsearchRef: {secretName: shop-es-elastic-user}}");
        addWorkload(
                world,
                Kind.DEPLOYMENT,
                "{volumes: [{name: " + PUBLIC + ", secret: {secretName: shop-es-http-certs-public}}]}");
        add(
                world,
                Kind.BUDGET,
                "shop-es-default-pdb",
                "spec: {selector: {matchLabels: {shardwright.dev/cluster: shop}}}");
        annotate(world, Kind.ECK, "shop", "argocd.argoproj.io/tracking-id", "shop");
        world.gitOpsRemoved = true;
        assertThat(finish(world)).as(world::output).isEqualTo(ExitCode.DONE);
        world.settle();
        assertThat(titles(world))
                .contains(
                        "Secret shop-es-elastic-user",
                        "Secret shop-es-http-certs-public",
                        "PodDisruptionBudget shop-es-default-pdb")
                .doesNotContain("Elasticsearch shop");
    }

    @Test
    @DisplayName("a use that begins during the run stops it")
    void checksBeforeEachStep() {
        World world = takenOver(Fixture.ELASTIC_CHART);
        world.afterWrite = () -> addWorkload(
                world,
                Kind.DEPLOYMENT,
                "{volumes: [{persistentVolumeClaim: {claimName: elasticsearch-master-elasticsearch-master-0}}]}");
        assertThat(finish(world)).as(world::output).isEqualTo(ExitCode.STOPPED);
        assertThat(world.api.all(Kind.CLAIM)).hasSize(6);
    }

    @Test
    @DisplayName("it keeps the headless Service that an earlier version has left to ECK")
    void keepsServiceOfEarlierVersion() {
        World world = takenOver(Fixture.ECK);
        ownedByEck(world, world.api.require(Kind.SERVICE, "shop-es-default"));
        assertThat(finish(world)).as(world::output).isEqualTo(ExitCode.DONE);
        world.settle();
        assertThat(titles(world)).contains("Service shop-es-default");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest(name = "the release has more: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("after the StatefulSet was deleted, the records of its release go unless the release has more")
    void statefulSetIsGone(boolean shared) {
        World world = takenOver(Fixture.ELASTIC_CHART);
        world.api.remove(world.api.require(Kind.STATEFUL_SET, "elasticsearch-master"));
        annotate(world, Kind.SERVICE, "elasticsearch-master-headless", "meta.helm.sh/release-name", "logs");
        addWorkload(world, Kind.DEPLOYMENT, "{}");
        annotate(world, Kind.DEPLOYMENT, "app", "meta.helm.sh/release-name", shared ? "logs" : "other");
        assertThat(finish(world)).as(world::output).isEqualTo(ExitCode.DONE);
        assertThat(world.api.helmRecords("logs")).hasSize(shared ? 1 : 0);
        assertThat(world.api.all(Kind.CLAIM)).hasSize(3);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest(name = "after {0} writes")
    @ValueSource(ints = {0, 12})
    @DisplayName("it does nothing before the takeover has ended")
    void tooEarly(int writes) {
        World world = new World(Fixture.ECK, false, 1);
        if (writes > 0) {
            world.runKilledAfter(writes, false);
        }
        assertThat(finish(world)).isEqualTo(ExitCode.REFUSED);
        assertThat(world.writes).isEqualTo(writes);
    }
}
