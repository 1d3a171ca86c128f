package dev.shardwright.fakes;

import dev.shardwright.elasticsearch.DataApi;
import dev.shardwright.elasticsearch.FailureKind;
import dev.shardwright.elasticsearch.Reply;
import dev.shardwright.simulation.VirtualClock;
import dev.shardwright.workflow.StoppedException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An operator in virtual time, and its network. Requests take time and can get no answer. The operator can be killed at each
 * request, and starts again. By default, each request is answered at once.
 */
public final class SimulatedOperator {
    /** The receiver of a request. */
    public enum Receiver {
        Elasticsearch,
        Kubernetes
    }

    /** What happens to a request. */
    public enum Fate {
        Answered,
        /** It does not arrive, and gets no answer. */
        LostBefore,
        /** It is carried out, but gets no answer. */
        LostAfter,
        /** The operator is killed, and the request does not arrive. */
        KilledBefore,
        /** The operator is killed, and the request is carried out. */
        KilledAfter
    }

    public final VirtualClock clock;
    public final Random chance;
    private final long seed;
    /** The fate of each request. */
    public Function<Receiver, Fate> fates = this::byChance;
    /** How likely it is that a request to Elasticsearch gets no answer. Kubernetes is three times as reliable. */
    public double faults;
    /** The problems of requests without an answer. */
    public List<FailureKind> problems = List.of(FailureKind.values());
    /** How long a request to Elasticsearch takes at most, in milliseconds. */
    public int slowest;
    /** Whether a request without an answer can still arrive up to 20 seconds later. */
    public boolean isLate;
    /** How long it takes until the operator starts again after it was killed. */
    public Supplier<Duration> downtime;
    /** Called when the operator starts again. */
    public Runnable whenStarted = () -> {};
    /** The last request to Elasticsearch: the name of the method. Empty after one to Kubernetes. */
    public String request = "";
    /** The number of requests to Elasticsearch. */
    public int requests;

    private boolean alive = true;
    private int kills;

    public SimulatedOperator(VirtualClock clock, long seed) {
        this.clock = clock;
        this.seed = seed;
        this.chance = new Random(seed);
        this.downtime = () -> Duration.ofMillis(1_000 + chance.nextInt(10_000));
    }

    /** The seed of {@link #chance}. */
    public long seed() {
        return seed;
    }

    public boolean isAlive() {
        return alive;
    }

    /** How often it was killed. */
    public int kills() {
        return kills;
    }

    public void kill() {
        if (alive) {
            alive = false;
            kills++;
            clock.after(downtime.get(), () -> {
                alive = true;
                whenStarted.run();
            });
        }
    }

    /** A cluster as this operator reaches it. */
    public DataApi reach(FakeElasticsearch cluster) {
        return (DataApi) Proxy.newProxyInstance(
                DataApi.class.getClassLoader(), new Class<?>[] {DataApi.class}, (proxy, method, arguments) -> {
                    requests++;
                    request = method.getName();
                    Optional<Reply<?>> answer = cluster.isSilent
                            ? Optional.empty()
                            : send(Receiver.Elasticsearch, () -> call(cluster, method, arguments));
                    return answer.orElseGet(
                            () -> Reply.failure(problems.get(chance.nextInt(problems.size())), "no answer"));
                });
    }

    private static Reply<?> call(FakeElasticsearch cluster, Method method, Object... arguments) {
        try {
            return (Reply<?>) method.invoke(cluster, arguments);
        } catch (InvocationTargetException e) {
            throw thrown(e.getCause());
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    /** Does this before each request to Elasticsearch with this name. */
    public void before(String name, Runnable what) {
        Function<Receiver, Fate> others = fates;
        fates = receiver -> {
            if (request.equals(name)) {
                what.run();
            }
            return others.apply(receiver);
        };
    }

    /** Requests to Elasticsearch with this name get no answer. */
    public void lose(String name) {
        Function<Receiver, Fate> others = fates;
        fates = receiver -> request.equals(name) ? Fate.LostBefore : others.apply(receiver);
    }

    private static RuntimeException thrown(Throwable error) {
        if (error instanceof Error fatal) {
            throw fatal;
        }
        return (RuntimeException) error;
    }

    /** Sends a request to the API server. */
    public <T> T kubernetes(Supplier<T> what) {
        request = "";
        return send(Receiver.Kubernetes, what).orElseThrow(() -> new KubernetesClientException("no answer", 500, null));
    }

    private <T> Optional<T> send(Receiver receiver, Supplier<T> what) {
        Fate fate = fates.apply(receiver);
        if (fate == Fate.KilledBefore) {
            throw new StoppedException();
        }
        if (fate == Fate.LostBefore) {
            if (isLate && receiver == Receiver.Elasticsearch && chance.nextBoolean()) {
                clock.after(1 + chance.nextInt(20_000), () -> {
                    T unused = what.get();
                });
            }
            return Optional.empty();
        }
        T answer = what.get();
        if (fate == Fate.KilledAfter) {
            throw new StoppedException();
        }
        return fate == Fate.LostAfter ? Optional.empty() : Optional.of(answer);
    }

    /** By {@link #faults}. While the request takes time, other events happen. */
    public Fate byChance(Receiver receiver) {
        boolean isKubernetes = receiver == Receiver.Kubernetes;
        double likely = isKubernetes ? faults / 3 : faults;
        boolean isLost = chance.nextDouble() < likely;
        if (slowest > 0) {
            boolean hangs = isLost && chance.nextInt(4) == 0;
            clock.advance(Duration.ofMillis(hangs ? 8_000 : isKubernetes ? 5 : 1 + chance.nextInt(slowest)));
        }
        if (isLost && isKubernetes && chance.nextBoolean()) {
            kill();
        }
        if (!alive) {
            return chance.nextBoolean() ? Fate.KilledBefore : Fate.KilledAfter;
        }
        return isLost ? Fate.LostBefore : chance.nextDouble() < likely / 2 ? Fate.LostAfter : Fate.Answered;
    }
}
