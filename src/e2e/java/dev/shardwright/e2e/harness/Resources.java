package dev.shardwright.e2e.harness;

import dev.shardwright.api.HasConditions;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.e2e.harness.run.ClassRun;
import dev.shardwright.server.UserResources;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The custom resources in one namespace, such as Snapshots and Restores, as a user sees them. */
public final class Resources implements UserResources {
    private static final String API = "shardwright.dev/v1alpha1";
    private static final Duration SOON = Duration.ofMinutes(4);

    private final TestNamespace namespace;

    public Resources(TestNamespace namespace) {
        this.namespace = namespace;
    }

    @Override
    public Resources apply(String kind, String name, String spec) {
        namespace.apply("apiVersion: %s\nkind: %s\nmetadata:\n  name: %s\nspec:\n%s"
                .formatted(API, kind, name, spec.indent(2)));
        return this;
    }

    @Override
    public <R extends HasMetadata> Optional<R> find(Class<R> kind, String name) {
        return Optional.ofNullable(namespace
                .client()
                .resources(kind)
                .inNamespace(namespace.name())
                .withName(name)
                .get());
    }

    @Override
    public Resources apply(String manifest) {
        namespace.apply(manifest);
        return this;
    }

    @Override
    public void delete(Class<? extends CustomResource<?, ?>> kind, String name) {
        delete(kind, name, SOON);
    }

    @Override
    public Condition await(
            Class<? extends CustomResource<?, ? extends HasConditions>> kind,
            String name,
            String type,
            String status,
            String reason) {
        return await(kind, name, type, status, reason, SOON);
    }

    @Override
    public void until(String what, BooleanSupplier condition) {
        Waiting.until(what, SOON, this::states, condition::getAsBoolean);
    }

    /** The conditions of the resources for which the helpers of both layers wait. */
    private String states() {
        return Stream.of(SnapshotSchedule.class, Snapshot.class, Restore.class, IndexLifecycle.class)
                .flatMap(kind -> all(kind).stream()
                        .map(resource -> resource.getMetadata().getName())
                        .map(name -> name + " " + state(kind, name, "")))
                .collect(Collectors.joining("; "));
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    /** Deletes the resource and waits until it no longer exists. */
    public void delete(Class<? extends CustomResource<?, ?>> kind, String name, Duration atMost) {
        namespace
                .client()
                .resources(kind)
                .inNamespace(namespace.name())
                .withName(name)
                .delete();
        awaitGone(kind, name, atMost);
    }

    /** Waits until a resource that is being deleted no longer exists. The limit is that of {@link #awaitDeletion}. */
    public void awaitGone(Class<? extends CustomResource<?, ?>> kind, String name, Duration atMost) {
        awaitDeletion(
                kind.getSimpleName() + " " + name + " gone", atMost, () -> state(kind, name, ""), () -> find(kind, name)
                        .isEmpty());
    }

    /**
     * Waits for the end of a deletion. The limit starts again if the operator has another leader: a test can restart
     * the operator, and the new leader starts its own 20 seconds of attempts to undo the changes in Elasticsearch.
     */
    public void awaitDeletion(String what, Duration atMost, Supplier<String> progress, Callable<Boolean> done) {
        Optional<String> leader = leader();
        try {
            Waiting.until(what, atMost, progress, done);
        } catch (AssertionError timeout) {
            if (leader.equals(leader())) {
                throw timeout;
            }
            awaitDeletion(what, atMost, progress, done);
        }
    }

    private static Optional<String> leader() {
        Optional<ClassRun> run = ClassRun.current();
        return run.isPresent() ? run.get().operator().leaderIdentity() : Optional.empty();
    }

    /** Waits until a condition has this status and reason, and returns it. */
    public Condition await(
            Class<? extends CustomResource<?, ?>> kind,
            String name,
            String type,
            String status,
            String reason,
            Duration atMost) {
        // The condition can change again before a second request.
        AtomicReference<Condition> found = new AtomicReference<>();
        Waiting.until(
                kind.getSimpleName() + " " + name + " " + type + "=" + status + " " + reason,
                atMost,
                () -> state(kind, name, type),
                () -> {
                    condition(kind, name, type)
                            .filter(c -> c.getStatus().equals(status)
                                    && c.getReason().equals(reason))
                            .ifPresent(found::set);
                    return found.get() != null;
                });
        if (status.equals("True")) {
            checkClaims(kind, name);
        }
        return found.get();
    }

    /** Lets the witness check the status. Call it after a wait of your own for a green status. */
    public void checkClaims(Class<? extends CustomResource<?, ?>> kind, String name) {
        Claims.check(namespace, kind, name);
    }

    /** Waits with a watch instead of polling, so that it returns without delay. Use it for measurements. */
    public <R extends CustomResource<?, ?>> R awaitByWatch(
            Class<R> kind, String name, Predicate<R> wanted, Duration atMost) {
        return namespace
                .client()
                .resources(kind)
                .inNamespace(namespace.name())
                .withName(name)
                .waitUntilCondition(r -> r != null && wanted.test(r), atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public <R extends HasMetadata> List<R> all(Class<R> kind) {
        return namespace
                .client()
                .resources(kind)
                .inNamespace(namespace.name())
                .list()
                .getItems();
    }

    /** The condition, if the status has it. */
    public Optional<Condition> condition(Class<? extends CustomResource<?, ?>> kind, String name, String type) {
        return find(kind, name).flatMap(r -> Conditions.find(UserResources.conditions(r), type));
    }
}
