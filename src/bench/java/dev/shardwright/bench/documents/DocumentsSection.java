package dev.shardwright.bench.documents;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.http.ClusterClient;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.bench.BenchSetting;
import dev.shardwright.bench.FastWaiting;
import dev.shardwright.bench.Figure;
import dev.shardwright.bench.Installation;
import dev.shardwright.bench.Line;
import dev.shardwright.bench.LiveCluster;
import dev.shardwright.bench.OperatorProcess;
import dev.shardwright.bench.Section;
import dev.shardwright.bench.TenTimes;
import dev.shardwright.bench.documents.DocumentFigures.Block;
import dev.shardwright.bench.documents.DocumentFigures.OfPod;
import dev.shardwright.bench.documents.DocumentFigures.SourceCpu;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.versions.DevVersions;
import dev.shardwright.e2e.harness.versions.TestImage;
import dev.shardwright.migration.documents.order.CopyOrder.IndexCopy;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.order.Histories;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Copies documents of 1 kB from one node of OpenSearch to an ElasticCluster. */
public final class DocumentsSection implements Section {
    private static final String ALL = "all";
    private static final String TENTH = "tenth";
    private static final int DELETED = 100;
    private static final int IDLE_INDICES = 200;
    private static final int IDLE_DOCUMENTS = 10;
    private static final int SHORT_BLOCKS = 3;

    /** The servers use both compilers, as in production. Those of the tests use only the first. */
    private static final String SOURCE = """
            apiVersion: v1
            kind: Pod
            metadata: {name: source}
            spec:
              terminationGracePeriodSeconds: 1
              securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
              containers:
              - name: opensearch
                image: %s
                args: [-Ecluster.routing.allocation.disk.threshold_enabled=false]
                env: [{name: OPENSEARCH_JAVA_OPTS, value: -Xms1g -Xmx1g}]
                readinessProbe: {tcpSocket: {port: 9200}, periodSeconds: 1}
                resources: {requests: {cpu: 100m, memory: 1Gi}}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts: [{name: data, mountPath: /usr/share/opensearch/data}]
              volumes: [{name: data, emptyDir: {}}]
            """;

    private final int documents = BenchSetting.DOCUMENTS.number();
    private final int tenth = documents / TenTimes.FACTOR;
    private LoadedServer source;
    private LoadedServer target;
    private OperatorProcess sourceProcess;
    private String sourceUrl;

    @Override
    public String name() {
        return "documents";
    }

    @Override
    public String title() {
        return String.format(Locale.ROOT, "A copy of %,d documents of 1 kB: 1 shard, 1 pod", documents);
    }

    @Override
    public String programs() {
        return "Elasticsearch %s, OpenSearch %s, elasticdump %s"
                .formatted(AVAILABLE.newest(), DevVersions.get("OPENSEARCH_VERSION"), Elasticdump.VERSION);
    }

    @Override
    public void checkSettings() {
        if (documents < 100 * DELETED) {
            throw new IllegalArgumentException("BENCH_OPTS: bench.documents must be at least " + 100 * DELETED);
        }
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh();
                TestNamespace namespace = installation.namespace(name())) {
            return measure(namespace, installation.operator().image());
        }
    }

    List<Line> measure(TestNamespace namespace, String image) {
        Elasticdump.install();
        namespace.apply(SOURCE.formatted(TestImage.OPENSEARCH.onNodes()));
        try (LiveCluster live = new LiveCluster(namespace, manifest())) {
            FastWaiting.until(
                    "the source",
                    () -> Readiness.isPodReady(namespace.pod("source").orElseThrow()));
            Pod sourcePod = namespace.pod("source").orElseThrow();
            sourceProcess = OperatorProcess.in(sourcePod).orElseThrow();
            sourceUrl = "http://" + sourcePod.getStatus().getPodIP() + ":9200";
            String address = live.cluster().pods().getFirst().getStatus().getPodIP();
            source = new LoadedServer(new ClusterClient(
                    Target.outside(BaseUrl.of(sourceUrl), new Authentication.None(), new Trust.Public()),
                    Limits.STANDARD));
            target = new LoadedServer(LiveCluster.client(live.cluster(), address));
            Elasticdump dump = new Elasticdump(
                    sourceUrl,
                    "https://" + address + ":9200",
                    namespace.secret(Names.elasticUser(live.cluster().name()), "password"));
            // They wait without a pod, and until then the operator keeps its role on the target.
            List<TimedMigration> ofTwo = IntStream.range(0, SHORT_BLOCKS)
                    .mapToObj(run -> idle("two" + run, 2, live))
                    .toList();
            fillSource(TENTH, tenth);
            fillSource(ALL, documents);
            ofTwo.forEach(TimedMigration::awaitWaiting);
            List<Line> lines = new ArrayList<>(sameSettings(image, live));
            try {
                // A shard that moves would cost time, and would begin to count its writes again.
                target.send(
                        "PUT",
                        "/_cluster/settings",
                        "{\"persistent\": {\"cluster.routing.rebalance.enable\": \"none\"}}");
                live.apply(manifest -> manifest.putInPool("node", "replicas", "2"));
                live.settle();
                lines.addAll(withReplica(dump, live));
                lines.addAll(blocks(ofTwo, live));
            } catch (RuntimeException | AssertionError e) {
                throw new IncompleteException(lines, e);
            }
            return lines;
        }
    }

    private List<Line> sameSettings(String image, LiveCluster live) {
        double memoryOfTenth;
        try (OrderedPod pod = new OrderedPod(TENTH, image, sourceUrl, live.cluster(), target)) {
            memoryOfTenth = migrate(pod, TENTH, tenth).memory();
        }
        double reading = shown("reading alone", FastWaiting.seconds(() -> source.read(ALL)));
        target.create(ALL);
        double writing = shown("writing alone", into(ALL, documents, () -> target.write(ALL, upTo(documents), 0)));
        try (OrderedPod pod = new OrderedPod(ALL, image, sourceUrl, live.cluster(), target)) {
            return DocumentFigures.sameSettings(migrate(pod, ALL, documents), memoryOfTenth, reading, writing);
        }
    }

    /** The Migration takes the settings of the source, so the source gets the defaults too. */
    private List<Line> withReplica(Elasticdump dump, LiveCluster live) {
        int count = documents - DELETED;
        source.send("PUT", "/" + ALL + "/_settings", "{\"number_of_replicas\": 1, \"refresh_interval\": null}");
        List<String> options = fastest(dump);
        double dumping = shown("elasticdump", dumped(dump, ALL, count, options));

        TimedMigration migration = new TimedMigration("replicated", ALL, sourceUrl, live.cluster());
        Instant began = migration.startJob();
        FastWaiting.until("all documents", () -> target.written(ALL) >= count);
        double written = shown("written", FastWaiting.seconds(began, Instant.now()));
        assertThat(target.isGreenWithReplica(ALL))
                .as("a replica before the comparison")
                .isFalse();
        FastWaiting.until("the replica", () -> target.isGreenWithReplica(ALL));
        double green = shown("green", FastWaiting.seconds(began, Instant.now()));
        migration.awaitCopy();
        assertThat(target.count(ALL)).isEqualTo(count);
        target.delete(ALL);
        return DocumentFigures.withReplica(written, green, dumping, options);
    }

    /** The many indices are created afterwards, because they would also lengthen the short blocks. */
    private List<Line> blocks(List<TimedMigration> ofTwo, LiveCluster live) {
        List<Block> shortOnes = ofTwo.stream().map(DocumentsSection::block).toList();
        return DocumentFigures.blocks(shortOnes, block(idle("many", IDLE_INDICES, live)), IDLE_INDICES);
    }

    private static Block block(TimedMigration migration) {
        Block block = migration.cutOver();
        shown("blocked by " + migration.name() + ", which announced " + block.announced() + " s", block.seconds());
        return block;
    }

    /** Starts a Migration of new small indices. */
    private TimedMigration idle(String name, int indices, LiveCluster live) {
        for (int number = 0; number < indices; number++) {
            source.create(name + "-" + number);
            source.write(name + "-" + number, upTo(IDLE_DOCUMENTS), 0);
        }
        return new TimedMigration(name, name + "-*", sourceUrl, live.cluster()).prepareCutover();
    }

    static ClusterManifest manifest() {
        return ClusterManifest.load("single")
                .withoutTrial()
                .putInPool("node", "heap", "1Gi")
                .putInPool("node", "resources", "{requests: {cpu: 100m, memory: 4Gi}, limits: {memory: 4Gi}}")
                .putInPool(
                        "node",
                        "podTemplate",
                        "{spec: {containers: [{name: elasticsearch,"
                                + " env: [{name: ES_JAVA_OPTS, value: '-XX:TieredStopAtLevel=4'}]}]}}");
    }

    private void fillSource(String index, int count) {
        source.create(index);
        shown("filling " + index, FastWaiting.seconds(() -> source.write(index, upTo(count), 0)));
        assertThat(source.count(index)).isEqualTo(count);
        source.awaitMerges(index);
    }

    private List<String> fastest(Elasticdump dump) {
        List<String> best = List.of();
        double shortest = Double.MAX_VALUE;
        for (List<String> options : Elasticdump.OPTIONS) {
            double seconds = shown("a tenth with " + options, dumped(dump, TENTH, tenth - DELETED, options));
            if (seconds < shortest) {
                shortest = seconds;
                best = options;
            }
        }
        return best;
    }

    /** The replica gets each write, so the index stays green. */
    private double dumped(Elasticdump dump, String index, int count, List<String> options) {
        target.createWithDefaults(index);
        FastWaiting.until("the replica", () -> target.isGreenWithReplica(index));
        return into(index, count, () -> dump.copy(index, options));
    }

    /** The time to fill an empty index of the target, which is then deleted. */
    private double into(String index, int count, Runnable fill) {
        double seconds = FastWaiting.seconds(fill);
        assertThat(target.count(index)).isEqualTo(count);
        target.delete(index);
        return seconds;
    }

    private OfPod migrate(OrderedPod pod, String index, int count) {
        target.create(index);
        List<IndexCopy> pair = List.of(new IndexCopy(
                index, source.uuid(index), 1, true, index, target.uuid(index), true, null, Histories.UNKNOWN));
        double cpuBefore = sourceProcess.cpu();
        pod.order(Task.Compare, pair);
        double copied = shown("copied " + index, pod.secondsUntil(report -> report.copied() >= count));
        double cpuBetween = sourceProcess.cpu();
        double compared = shown("compared", pod.secondsUntilDone());
        SourceCpu cpu = new SourceCpu(cpuBetween - cpuBefore, sourceProcess.cpu() - cpuBetween);
        assertThat(pod.report().compared()).isEqualTo(count);

        int[] some = new Random(1)
                .ints(0, count)
                .distinct()
                .limit(count / 100 + DELETED)
                .toArray();
        source.write(index, IntStream.of(some).skip(DELETED).toArray(), 1);
        source.bulk(
                index,
                IntStream.of(some)
                        .limit(DELETED)
                        .mapToObj(number -> "{\"delete\":{\"_id\":\"" + LoadedServer.id(number) + "\"}}\n")
                        .collect(Collectors.joining()));
        pod.order(Task.Finish, pair);
        double finished = shown("finished", pod.secondsUntilDone());
        assertThat(pod.report().copied()).isEqualTo(count / 100);
        assertThat(pod.report().deleted()).isEqualTo(DELETED);
        assertThat(target.count(index)).isEqualTo(count - DELETED);
        target.delete(index);
        return new OfPod(copied, compared, finished, pod.memoryPeak(), cpu);
    }

    private static int[] upTo(int count) {
        return IntStream.range(0, count).toArray();
    }

    private static double shown(String what, double seconds) {
        Console.print("  %s: %s s, load %s"
                .formatted(
                        what,
                        Figure.text(seconds),
                        Figure.text(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage())));
        return seconds;
    }
}
