package dev.shardwright.apiserver.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.apiserver.FakeSearch;
import dev.shardwright.apiserver.LogErrors;
import dev.shardwright.apiserver.RawResources;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Creates random, unusual resources in batches, with {@code create} and with server-side apply.
 * {@code make fuzz RUNS=20000 SEED=7} creates more of them.
 */
@DisplayName("fuzzing")
@Tag(SuiteShare.FULL)
public class FuzzTest extends OperatorTest {
    private static final int RUNS = Integer.getInteger("fuzz.runs", 200);
    private static final long SEED = Long.getLong("fuzz.seed", 1);
    private static final int BATCH = 200;

    /** The period in which reconciles are counted. A reconcile that waits for something requeues once a second. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    private static final int MAX_RECONCILES = 6;
    private static final int MAX_LENGTH = 1000;

    /** Kinds that create other resources come first. */
    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            ElasticUser.class,
            ClusterContent.class,
            Kibana.class,
            IndexLifecycle.class,
            SnapshotSchedule.class,
            Migration.class,
            Restore.class,
            Snapshot.class,
            SnapshotRepository.class,
            ElasticCluster.class);

    private static final List<Class<? extends HasMetadata>> CHILDREN = List.of(
            StatefulSet.class,
            ControllerRevision.class,
            Secret.class,
            ConfigMap.class,
            Service.class,
            ServiceAccount.class,
            PodDisruptionBudget.class,
            NetworkPolicy.class);

    private final Map<String, JsonNode> specs = new TreeMap<>();
    private final Map<String, Integer> accepted = new TreeMap<>();
    private final LogErrors log = new LogErrors();
    private FakeSearch search;
    private FakeSearch silent;
    private final Map<String, Integer> outcomes = new TreeMap<>(); // by kind and reasons
    private final List<String> problems = new ArrayList<>();
    private int made;

    @BeforeEach
    void prepare() throws Exception {
        search = new FakeSearch();
        silent = new FakeSearch();
        silent.unreachable.set(true);
        log.start();
        Logger.getLogger(FuzzTest.class.getName()).log(Level.WARNING, "probe", new IllegalStateException("probe"));
        assertThat(log.errors()).as("errors in the log").hasSize(1);
        log.errors().clear();
    }

    @AfterEach
    void end() {
        log.stop();
        search.close();
        silent.close();
    }

    @Test
    @DisplayName("after every 100 random resources a new cluster is reconciled, nothing loops, no exception is logged")
    void nothingThatIsAcceptedHarmsTheOperator() {
        System.out.println("fuzz.seed=" + SEED + " fuzz.runs=" + RUNS);
        SpecGenerator generator = new SpecGenerator(SEED, search.url(), silent.url());
        assertThat(generator.kindsOfCrds())
                .as("add a new kind here and to SpecGenerator")
                .containsExactlyInAnyOrderElementsOf(SpecGenerator.KINDS)
                .containsExactlyInAnyOrderElementsOf(
                        KINDS.stream().map(HasMetadata::getKind).toList());
        RawResources raw = new RawResources(client, namespace);
        for (int batch = 1; made < RUNS && operator.brokenInformers().isEmpty(); batch++) {
            specs.clear();
            login();
            raw.create(
                    "SnapshotRepository", "base", "{external: {url: '" + search.url() + "'}, fs: {location: /snap}}");
            while (specs.size() < BATCH) {
                addHundred(generator, raw);
                String probe = "probe-" + made;
                create(probe, SMALL);
                expect(probe + ": the new cluster has no StatefulSets", () -> statefulSet(probe + "-data") != null);
            }
            clock.set(clock.instant().plusSeconds(60)); // a new operator first waits for clusters to appear
            expect("batch " + batch + ": some have no conditions", () -> withoutConditions()
                    .isEmpty());
            live().forEach(r -> outcomes.merge(r.getKind() + " " + reasons(r), 1, Integer::sum));
            findBusy(batch);
            delete(batch, raw);
            System.out.println(Instant.now() + " made " + made + ", problems " + problems.size() + " "
                    + log.errors().size());
        }
        System.out.println("accepted: " + accepted);
        outcomes.forEach((outcome, count) -> System.out.println(count + " " + outcome));
        assertThat(operator.brokenInformers()).as("informers that ended").isEmpty();
        assertThat(problems).as("seed %s", SEED).isEmpty();
        assertThat(log.errors()).as("exceptions in the log with seed %s", SEED).isEmpty();
    }

    /** Creates the credentials Secret that Kibana resources use. */
    private void login() {
        client.resource("apiVersion: v1\nkind: Secret\nmetadata: {name: login, namespace: " + namespace
                        + "}\nstringData: {username: kb, password: secret, url: '" + search.url() + "'}")
                .forceConflicts()
                .serverSideApply();
    }

    private void addHundred(SpecGenerator generator, RawResources raw) {
        int wanted = specs.size() + 100;
        while (specs.size() < wanted) {
            send(generator, raw, wanted - specs.size());
        }
        made += 100;
    }

    private void send(SpecGenerator generator, RawResources raw, int number) {
        Map<String, CompletableFuture<RawResources.Answer>> answers = new TreeMap<>();
        Map<String, JsonNode> sent = new TreeMap<>();
        for (int i = 0; i < number; i++) {
            String kind = generator.kind();
            String name = "f" + i + "-" + specs.size() + "-" + made;
            JsonNode spec = generator.spec(kind);
            sent.put(kind + " " + name, spec);
            answers.put(kind + " " + name, i % 2 == 0 ? raw.create(kind, name, spec) : raw.apply(kind, name, spec));
        }
        answers.forEach((resource, answer) -> {
            String kind = resource.substring(0, resource.indexOf(' '));
            if (answer.join().isAccepted()) {
                specs.put(resource, sent.get(resource));
                accepted.merge(kind, 1, Integer::sum);
            } else {
                accepted.merge(kind + " refused", 1, Integer::sum);
            }
        });
    }

    /**
     * A burst of reconciles is not a loop: schedules create Snapshots every full minute. Reports only resources that
     * are busy in three periods in a row.
     */
    private void findBusy(int batch) {
        Set<String> busy = busy();
        if (!busy.isEmpty()) {
            busy.retainAll(busy());
        }
        if (!busy.isEmpty()) {
            busy.retainAll(busy());
        }
        busy.forEach(resource -> problems.add("batch " + batch + ": more than " + MAX_RECONCILES + " reconciles in "
                + QUIET + ", three times" + describe(List.of(resource))));
    }

    private Set<String> busy() {
        Map<String, Integer> before = operator.reconciles();
        Instant end = Instant.now().plus(QUIET);
        patiently().until(() -> Instant.now().isAfter(end));
        Set<String> busy = new TreeSet<>();
        operator.reconciles().forEach((resource, count) -> {
            if (count - before.getOrDefault(resource, 0) > MAX_RECONCILES) {
                busy.add(resource);
            }
        });
        return busy;
    }

    private void delete(int batch, RawResources raw) {
        expect("batch " + batch + ": not deleted", () -> {
            KINDS.forEach(kind -> raw.deleteAll(kind, ""));
            clock.set(clock.instant().plusSeconds(5)); // a cleanup waits for a cluster for up to 20 seconds
            return live().isEmpty();
        });
        // No garbage collector runs here.
        List.of(Deployment.class, Secret.class, Service.class).forEach(kind -> raw.deleteAll(kind, Labels.KIBANA));
        raw.deleteAll(Secret.class, Labels.USER);
        CHILDREN.forEach(kind -> assertThat(raw.deleteAll(kind, Labels.CLUSTER).isAccepted())
                .as("deleted: %s", kind.getSimpleName())
                .isTrue());
    }

    private List<HasMetadata> live() {
        List<HasMetadata> all = new ArrayList<>();
        KINDS.forEach(kind ->
                all.addAll(client.resources(kind).inNamespace(namespace).list().getItems()));
        return all;
    }

    private List<String> withoutConditions() {
        return live().stream()
                .filter(r -> !Serialization.asJson(r).contains("\"conditions\":[{"))
                .map(FuzzTest::name)
                .toList();
    }

    private static String reasons(HasMetadata resource) {
        return RawResources.json(Serialization.asJson(resource))
                .at("/status/conditions")
                .findValuesAsText("reason")
                .stream()
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private void expect(String problem, Callable<Boolean> condition) {
        try {
            patiently().atMost(Duration.ofSeconds(30)).until(condition);
        } catch (ConditionTimeoutException e) {
            List<String> concerned = problem.endsWith("deleted")
                    ? live().stream().map(FuzzTest::name).toList()
                    : withoutConditions();
            problems.add(problem + describe(concerned));
            System.out.println(problems.getLast());
        }
    }

    private static String name(HasMetadata resource) {
        return resource.getKind() + " " + resource.getMetadata().getName();
    }

    private String describe(List<String> resources) {
        return resources.stream()
                .map(r -> "\n  " + r + ": "
                        + (specs.containsKey(r) ? RawResources.text(specs.get(r)) : "made by the operator"))
                .map(text -> text.substring(0, Math.min(MAX_LENGTH, text.length())))
                .limit(5)
                .collect(Collectors.joining());
    }
}
