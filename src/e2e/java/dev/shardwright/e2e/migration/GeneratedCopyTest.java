package dev.shardwright.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.PodHttp;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Copies documents between two nodes that require client certificates, while seeded stories change the source. */
@EndToEnd
@Tag("full")
@DisplayName("Generated copies of documents")
class GeneratedCopyTest {
    private static final long SEED = Long.getLong("copy.seed", 1);
    private static final int RUNS = Integer.getInteger("copy.runs", 20);
    /** How many seeds share one Migration. Each Migration has its own polls, and starts Java several times. */
    private static final int TOGETHER = Integer.getInteger("copy.together", 10);

    /** For an earlier operator, whose Job has neither a client certificate nor a podTemplate. */
    private static final boolean PLAIN = Boolean.getBoolean("copy.plain");

    /** For so few documents, Java's second compiler needs more CPU time than it saves. */
    private static final String CHEAP_PODS = """
            podTemplate:
              spec:
                containers:
                - {name: copy, env: [{name: _JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -Xms128m"}], resources: {requests: {cpu: 300m}}}
            """;

    private static final int MIGRATIONS_AT_ONCE = 2;
    private static final Duration SOON = Duration.ofMinutes(4);

    private static final Queue<PodHttp> CLIENTS = new ConcurrentLinkedQueue<>();
    private static TestNamespace namespace;
    private static Resources resources;
    private static Cluster source;
    private static Cluster target;

    @BeforeAll
    static void clusters(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        namespace = namespaces.open("generated-copy");
        resources = new Resources(namespace);
        ClusterManifest node = ClusterManifest.load("single")
                .put("/http/tls/clientAuthentication", PLAIN ? "None" : "Required")
                .put("/config", "{path.repo: [/tmp/backup]}")
                .withoutOwnIndices();
        source = namespace.apply(node.named("old"));
        target = namespace.apply(node.named("new"));
        source.awaitGreen();
        target.awaitGreen();
    }

    @AfterAll
    static void disconnect() {
        CLIENTS.forEach(PodHttp::close);
    }

    @Test
    @DisplayName("documents: whatever changes during the copy, the target finds what the source finds")
    void targetFindsWhatTheSourceFinds() {
        connect(source).send("PUT", "/_snapshot/" + SourceStory.REPOSITORY, """
                {"type": "fs", "settings": {"location": "/tmp/backup"}}""");
        List<CompletableFuture<List<String>>> runs = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(MIGRATIONS_AT_ONCE)) {
            for (long next = SEED; next < SEED + RUNS; next += TOGETHER) {
                long first = next;
                long end = Math.min(first + TOGETHER, SEED + RUNS);
                runs.add(CompletableFuture.supplyAsync(() -> failuresOf(first, end), threads));
            }
        }
        List<String> failures =
                runs.stream().flatMap(run -> run.join().stream()).toList();

        assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
        resources.all(Migration.class).stream()
                .map(migration -> migration.getMetadata().getName())
                .filter(name -> name.startsWith("seed-"))
                .forEach(name -> resources.checkClaims(Migration.class, name));
    }

    /** Runs the seeds from the first until before the end in one Migration. */
    private static List<String> failuresOf(long first, long end) {
        Search from = connect(source);
        Search to = connect(target);
        List<SourceStory> stories = LongStream.range(first, end)
                .mapToObj(seed -> new SourceStory(seed, from))
                .toList();
        StoriesMigration migration = new StoriesMigration(namespace, stories, to, PLAIN ? "" : CHEAP_PODS);
        try {
            migration.run();
            return stories.stream()
                    .flatMap(story -> compare(story, from, to, stories).stream())
                    .toList();
        } catch (RuntimeException | AssertionError e) {
            return stories.stream()
                    .map(story -> failure(story, List.of("Migration " + migration.name() + ": " + e), stories))
                    .toList();
        }
    }

    private static List<String> compare(SourceStory story, Search from, Search to, List<SourceStory> together) {
        SearchComparison result =
                new SearchComparison(from, to).compare(story.prefix() + "*", SourceStory.SETTINGS.keySet());
        if (!result.differences().isEmpty()) {
            return List.of(failure(story, result.differences(), together));
        }
        assertThat(result.queries()).as("queries with hits").isPositive();
        Console.print("  seed %d: %d changes, %d queries with hits, no difference"
                .formatted(story.seed(), story.told().size(), result.queries()));
        return List.of();
    }

    /** It is also printed at once, because the other Migrations can take minutes. */
    private static String failure(SourceStory story, List<String> problems, List<SourceStory> together) {
        String text = """
                seed %d:
                %sits story:
                %sto repeat it, with the other seeds of its Migration:
                  make e2e-full TESTS='GeneratedCopyTest#targetFindsWhatTheSourceFinds' \
                E2E_ARGS='-Dcopy.seed=%d -Dcopy.runs=%d -Dcopy.together=%d'
                """.formatted(
                        story.seed(),
                        String.join("\n", problems).indent(2),
                        String.join("\n", story.told()).indent(2),
                        together.getFirst().seed(),
                        together.size(),
                        together.size());
        Console.print(text);
        return text;
    }

    @Test
    @DisplayName("documents: the dry run names a quota that refuses the pod, and a podTemplate is the way out")
    void podTemplateSatisfiesAQuota() {
        connect(source).send("PUT", "/limited/_doc/1?refresh", "{\"n\":1}");
        HasMetadata quota = namespace.apply("""
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: team}
                spec: {hard: {limits.cpu: "8"}}
                """).getFirst();
        String spec = """
                method: Documents
                source: {clusterRef: {name: old}}
                target: {clusterRef: {name: new}}
                indices: [limited]
                """;
        try {
            resources.apply("Migration", "limited", spec + "dryRun: true");
            Waiting.until(
                    "the obstacle",
                    SOON,
                    GeneratedCopyTest::limited,
                    () -> resources.get(Migration.class, "limited").getStatus().checks().obstacles().stream()
                            .anyMatch(text ->
                                    text.contains("must specify limits.cpu") && text.contains("spec.podTemplate")));

            resources.apply("Migration", "limited", spec + """
                    podTemplate: {spec: {containers: [{name: copy, resources: {limits: {cpu: "2"}}}]}}""");

            resources.await(Migration.class, "limited", "Succeeded", "True", "Verified", SOON);
        } finally {
            namespace.client().resource(quota).delete();
        }
        assertThat(connect(target).get("/limited/_count?q=n:1").path("count").asInt())
                .isEqualTo(1);
    }

    private static String limited() {
        return resources.state(Migration.class, "limited", "Succeeded");
    }

    private static Search connect(Cluster cluster) {
        PodHttp http = PodHttp.busy(cluster);
        CLIENTS.add(http);
        String pod = Pods.name(cluster.pods().getFirst());
        return (method, path, body) -> Serialization.unmarshal(http.send(pod, method, path, body), JsonNode.class);
    }
}
