package dev.shardwright.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.migration.SourceStory.Moment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Takes one Migration from the cluster old to the cluster new, and tells its stories when their moments have come. */
final class StoriesMigration {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(500);
    /** With this rate, the first copy lasts for some seconds. */
    private static final int KILOBYTES_OF_STORY = 40;

    private static final Set<Phase> BLOCKED = EnumSet.of(Phase.Blocking, Phase.DeltaCopying);
    private static final Set<Phase> CHECKED = EnumSet.of(Phase.Switching, Phase.StartingPolicies, Phase.Switched);

    private final TestNamespace namespace;
    private final Resources resources;
    private final List<SourceStory> stories;
    private final Search target;
    private final String name;
    private final String moreSpec;
    private final Instant began = Instant.now();

    /** @param moreSpec lines of YAML */
    StoriesMigration(TestNamespace namespace, List<SourceStory> stories, Search target, String moreSpec) {
        this.moreSpec = moreSpec;
        this.namespace = namespace;
        this.resources = new Resources(namespace);
        this.stories = stories;
        this.target = target;
        this.name = "seed-" + stories.getFirst().seed();
    }

    String name() {
        return name;
    }

    /** Returns after the switch. */
    void run() {
        stories.forEach(SourceStory::begin);
        apply("Wait");
        await("the start", status -> status.phase() != null);
        Waiting.until(
                name + ": the indices",
                SOON,
                this::state,
                () -> target.get("/" + patterns() + "/_alias").size() == SourceStory.FIRST_INDICES * stories.size());
        reach(Moment.BEFORE_FIRST_DOCUMENT);
        Waiting.until(name + ": the first document", SOON, this::state, this::hasDocuments);
        whileWriting(() -> {
            reach(Moment.FIRST_COPY);
            await("the first copy", status -> hasReason(status, "Waiting"));
        });
        reach(Moment.WAITING);
        apply("Proceed");
        await("the end of the wait", status -> !hasReason(status, "Waiting"));
        job().waitUntilCondition(job -> job != null && !job.isMarkedForDeletion(), SOON.toSeconds(), TimeUnit.SECONDS);
        // An index that was restored is copied again first.
        await("a round", status -> status.phase() == Phase.CatchUpCopying || isBlocked(status));
        holdFor(Moment.CATCH_UP);
        whileWriting(() -> {
            await("the block", StoriesMigration::isBlocked);
            suspend(true);
        });
        holdFor(Moment.BLOCKED);
        await("the switch", status -> status.phase() == Phase.Switched);
        report("switched");
    }

    private void apply(String move) {
        resources.apply(
                "Migration", name, """
                method: Documents
                source: {clusterRef: {name: old}}
                target: {clusterRef: {name: new}}
                indices: [%s]
                maxBytesPerSec: %dkb
                cutover: {move: %s}
                """.formatted(patterns(), KILOBYTES_OF_STORY * stories.size(), move) + moreSpec);
    }

    private String patterns() {
        return stories.stream().map(story -> story.prefix() + "*").collect(Collectors.joining(","));
    }

    private boolean hasDocuments() {
        return target.get("/" + patterns() + "/_stats/indexing?filter_path=_all.primaries")
                        .at("/_all/primaries/indexing/index_total")
                        .asLong()
                > 0;
    }

    private void reach(Moment moment) {
        report(moment.toString());
        stories.forEach(story -> story.reach(moment));
    }

    /**
     * Without a pod, the Migration stays in its round, so no change can come after its last check. It can be past that
     * check before the Job is suspended: then the stories have no such moment.
     */
    private void holdFor(Moment moment) {
        suspend(true);
        Waiting.until(name + ": no pod", SOON, this::state, () -> namespace
                .client()
                .pods()
                .inNamespace(namespace.name())
                .withLabel("shardwright.dev/migration", name)
                .list()
                .getItems()
                .isEmpty());
        MigrationStatus held = await(
                "the lack of a pod", status -> hasReason(status, "JobNotRunning") || CHECKED.contains(status.phase()));
        if (CHECKED.contains(held.phase())) {
            report("too late for " + moment);
        } else {
            reach(moment);
        }
        suspend(false);
    }

    /** After the switch, there is no Job. */
    private void suspend(boolean suspended) {
        if (job().get() != null) {
            job().patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"suspend\":" + suspended + "}}");
        }
    }

    private Resource<Job> job() {
        return namespace
                .client()
                .batch()
                .v1()
                .jobs()
                .inNamespace(namespace.name())
                .withName(name + "-copy");
    }

    private void whileWriting(Runnable steps) {
        AtomicInteger turn = new AtomicInteger();
        AtomicReference<Throwable> failure = new AtomicReference<>();
        Repeatedly writer = Repeatedly.every(name, BETWEEN_WRITES, () -> {
            try {
                stories.get(turn.getAndIncrement() % stories.size()).work();
            } catch (RuntimeException | AssertionError e) {
                failure.compareAndSet(null, e);
            }
        });
        try (writer) {
            steps.run();
        }
        assertThat(failure.get()).as("a failure of the application").isNull();
    }

    /** It uses a watch, because the block can be short. It fails at once if the Migration has failed. */
    private MigrationStatus await(String what, Predicate<MigrationStatus> reached) {
        try {
            MigrationStatus status = resources
                    .awaitByWatch(
                            Migration.class,
                            name,
                            seen -> seen.getStatus() != null
                                    && (seen.getStatus().phase() == Phase.Ended || reached.test(seen.getStatus())),
                            SOON)
                    .getStatus();
            assertThat(status.phase()).as(this::state).isNotEqualTo(Phase.Ended);
            return status;
        } catch (KubernetesClientTimeoutException e) {
            throw new AssertionError("timed out waiting for " + what + ": " + state(), e);
        }
    }

    private static boolean isBlocked(MigrationStatus status) {
        return BLOCKED.contains(status.phase()) || CHECKED.contains(status.phase());
    }

    private static boolean hasReason(MigrationStatus status, String reason) {
        return Conditions.find(status.conditions(), "Succeeded")
                .filter(condition -> Objects.equals(condition.getReason(), reason))
                .isPresent();
    }

    private String state() {
        return resources.state(Migration.class, name, "Succeeded");
    }

    private void report(String what) {
        MigrationStatus status = resources.get(Migration.class, name).getStatus();
        Console.print("  %4d s  %s: %s, in the phase %s, round %s"
                .formatted(
                        Duration.between(began, Instant.now()).toSeconds(),
                        name,
                        what,
                        status.phase(),
                        status.round()));
    }
}
