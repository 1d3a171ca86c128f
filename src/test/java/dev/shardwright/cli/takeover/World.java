package dev.shardwright.cli.takeover;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.cli.kubeconfig.PodLogin;
import dev.shardwright.cli.kubeconfig.PodPort;
import dev.shardwright.cli.takeover.TakeoverRequest.Goal;
import dev.shardwright.cli.takeover.TakeoverRequest.Mode;
import dev.shardwright.cli.takeover.access.PodConnections;
import dev.shardwright.cli.takeover.access.TakeoverObserver;
import dev.shardwright.cli.takeover.access.Time;
import dev.shardwright.cli.takeover.client.TakeoverApi;
import dev.shardwright.cli.takeover.objects.CommandLines;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import dev.shardwright.cli.takeover.objects.Selectors;
import dev.shardwright.cli.takeover.preflight.Choices;
import dev.shardwright.cli.takeover.source.NodeSet;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.Serial;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A source in virtual time. It checks the guarantees after each action of a controller or of the command. */
final class World implements Time {
    final Fixture fixture;
    final FakeKubernetes api = new FakeKubernetes();
    final Controllers controllers = new Controllers(api);
    final FakeNodes nodes;
    final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    final Map<String, String> passwords = new HashMap<>();

    /** The pods to which no port can be forwarded. */
    Predicate<String> unreachable = pod -> false;

    /** The pods whose connection had to stay open. */
    final List<String> keptPods = new ArrayList<>();

    Choices choices;
    Optional<String> source = Optional.empty();
    CommandLines commands = new CommandLines(List.of("java", "-jar", "shardwright.jar"), List.of(), List.of());
    boolean gitOpsRemoved;
    boolean staysAvailable;
    int writes;
    Runnable afterWrite = () -> {};

    private final Random random;
    private Instant now = Fixture.START.plusSeconds(3600);
    private int killAt = -1;

    private static final class Killed extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1;
    }

    World(Fixture fixture, boolean fullStop, long seed) {
        this.fixture = fixture;
        this.nodes = new FakeNodes(api, fixture);
        this.random = new Random(seed);
        this.choices = new Choices(
                fullStop, false, true, false, Optional.empty(), Optional.empty(), Optional.empty(), false, List.of());
        install();
        staysAvailable = !fullStop;
        api.beforeRead = () -> {
            if (random.nextInt(25) == 0) {
                act();
            }
        };
        api.beforeDelete = this::checkDeletion;
        api.afterWrite = () -> {
            check();
            writes++;
            afterWrite.run();
            if (writes == killAt) {
                throw new Killed();
            }
        };
    }

    private void install() {
        fixture.objects().forEach(api::put);
        controllers.all().forEach(Runnable::run);
        for (StoredObject pod : api.all(Kind.POD)) {
            List<String> roles =
                    switch (fixture) {
                        case ECK, ELASTIC_CHART -> List.of("master", "data");
                        case TWO_RELEASES ->
                            pod.name().contains("master") ? List.of("master", "data") : List.of("data");
                        case BITNAMI -> List.of(pod.labels().get("app.kubernetes.io/component"));
                    };
            nodes.roles.put(pod.text("/status/mounted"), roles);
        }
        api.find(Kind.ECK, "shop").ifPresent(resource -> {
            api.put(resource.withAnnotation("eck.k8s.elastic.co/managed", "false"));
            Stream.of(Kind.STATEFUL_SET, Kind.SERVICE, Kind.CLAIM, Kind.SECRET, Kind.CONFIG_MAP)
                    .flatMap(kind -> api.all(kind).stream())
                    .filter(object -> object.kind() == Kind.CLAIM
                            || (NodeSet.isOfEck(object.typed())
                                    && !object.labels().containsKey("eck.k8s.elastic.co/owner-name")))
                    .forEach(object -> api.put(Controllers.owned(object, resource)));
        });
        settle();
    }

    /** One controller acts, so each can lag behind the others. */
    private void act() {
        List<Runnable> actors = new ArrayList<>(controllers.all());
        actors.add(nodes::advance);
        actors.get(random.nextInt(actors.size())).run();
        nodes.noticeStops();
        check();
    }

    void settle() {
        for (int round = 0; round < 6; round++) {
            for (Runnable controller : controllers.all()) {
                controller.run();
                nodes.noticeStops();
                check();
            }
            nodes.advance();
        }
    }

    private void check() {
        List<String> mounted =
                nodes.running().stream().map(pod -> pod.text("/status/mounted")).toList();
        require(
                nodes.roles.keySet().stream()
                        .allMatch(volume -> api.find(Kind.VOLUME, volume).isPresent()),
                "a volume is lost");
        require(nodes.roles.keySet().containsAll(mounted), "a node runs on an empty volume");
        require(new HashSet<>(mounted).size() == mounted.size(), "two pods use one volume");
        require(
                api.all(Kind.VOLUME).stream()
                        .allMatch(volume -> volume.at("/spec").has("claimRef")),
                "a volume is free for any claim");
        if (staysAvailable) {
            require(nodes.roles.size() - nodes.recovered.size() <= 1, "two nodes are down");
            require(nodes.copiedInFull.isEmpty(), "the shards of a node are copied in full");
            require(!endpoints().isEmpty(), "the Service of the clients has no ready pod");
        }
    }

    private void checkDeletion(StoredObject object) {
        require(object.kind() != Kind.VOLUME, "a volume is deleted");
        if (object.kind() == Kind.CLAIM) {
            require(
                    api.require(Kind.VOLUME, object.text("/spec/volumeName"))
                            .text("/spec/persistentVolumeReclaimPolicy")
                            .equals("Retain"),
                    "a claim is deleted before Retain");
            require(
                    api.all(Kind.POD).stream().noneMatch(pod -> pod.at("/spec")
                            .findValuesAsText("claimName")
                            .contains(object.name())),
                    "a claim in use is deleted");
        }
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise + ", after:\n" + output());
        }
    }

    List<StoredObject> endpoints() {
        Map<String, String> selector =
                ObjectJson.texts(api.require(Kind.SERVICE, fixture.service).at("/spec/selector"));
        return nodes.running().stream()
                .filter(pod -> Selectors.matches(selector, pod.labels())
                        && !pod.isDeleting()
                        && pod.condition("Ready").isPresent())
                .toList();
    }

    String output() {
        return printed.toString(UTF_8);
    }

    ExitCode run(Mode mode, boolean rollback) {
        return run(mode, rollback ? Goal.ROLLBACK : Goal.MOVE);
    }

    ExitCode run(Mode mode, Goal goal) {
        PrintStream out = new PrintStream(printed, true, UTF_8);
        TakeoverRequest request = new TakeoverRequest(
                        source, mode, goal, gitOpsRemoved, Duration.ofMinutes(1), choices, commands)
                .inNamespace(Fixture.NAMESPACE);
        try {
            return new TakeoverRun(new TakeoverObserver(api, connections()), this, request, out, out).run();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        } finally {
            require(!output().contains("ObjectMeta("), "a message shows a whole object instead of its title");
        }
    }

    private PodConnections connections() {
        return new PodConnections() {
            @Override
            public TakeoverApi to(Pod pod, PodLogin login) {
                return connect(pod, login);
            }

            @Override
            public void keep(Pod pod) {
                keptPods.add(Metadata.name(pod));
            }
        };
    }

    /** A pod that has an entry in {@link #passwords} refuses each other one. */
    private TakeoverApi connect(Pod pod, PodLogin login) {
        if (unreachable.test(Metadata.name(pod))) {
            throw new PodPort.UnreachableException("the kubelet does not answer");
        }
        String own = passwords.get(Metadata.name(pod));
        if (own == null || login.authentication().equals(PodLogin.elastic(Optional.of(own)))) {
            return nodes;
        }
        return (TakeoverApi) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TakeoverApi.class},
                (proxy, method, arguments) -> Reply.failure(FailureKind.UNAUTHORIZED, "The node answers 401."));
    }

    ExitCode forwards() {
        return run(Mode.RUN, false);
    }

    ExitCode backwards() {
        return run(Mode.RUN, true);
    }

    /** Runs the command; the result is empty if it was killed directly after this number of writes. */
    Optional<ExitCode> runKilledAfter(int count, boolean rollback) {
        return runKilledAfter(count, rollback ? Goal.ROLLBACK : Goal.MOVE);
    }

    Optional<ExitCode> runKilledAfter(int count, Goal goal) {
        killAt = writes + count;
        try {
            return Optional.of(run(Mode.RUN, goal));
        } catch (Killed e) {
            return Optional.empty();
        } finally {
            killAt = -1;
        }
    }

    /** Kills the command after each write, and runs it again. */
    ExitCode runInSingleWrites(boolean rollback) {
        return Stream.generate(() -> runKilledAfter(1, rollback))
                .limit(200)
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> new AssertionError("it does not end:\n" + output()));
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public void sleep(Duration time) {
        now = now.plus(time);
        IntStream.range(0, 10).forEach(any -> act());
    }
}
