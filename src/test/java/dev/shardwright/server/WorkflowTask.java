package dev.shardwright.server;

import dev.shardwright.api.HasConditions;
import dev.shardwright.base.elasticsearch.answer.ServerWarnings;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.status.ConditionEvents;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.base.workflow.StoppedException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowClock;
import dev.shardwright.base.workflow.WorkflowResource;
import dev.shardwright.base.workflow.WorkflowRun;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One workflow on its own thread. It runs only during {@link #resume}, and gives way at each pause and after each
 * write of its status.
 */
final class WorkflowTask<R extends CustomResource<?, S>, S extends HasConditions>
        implements WorkflowResource<R, S>, WorkflowClock {
    private final R first;
    private final SiteKubernetes kubernetes;
    private final InstantSource clock;
    private final UnaryOperator<Duration> pauses;
    private final Semaphore turn = new Semaphore(0);
    private final Semaphore gaveWay = new Semaphore(0);

    private Instant due = Instant.MIN;
    private boolean isWoken;
    private boolean isStopped;
    private boolean hasEnded;
    private boolean hasFinished;
    private Throwable error;

    /** @param pauses how long a pause of the workflow really takes */
    WorkflowTask(R resource, SiteKubernetes kubernetes, InstantSource clock, UnaryOperator<Duration> pauses) {
        this.first = resource;
        this.kubernetes = kubernetes;
        this.clock = clock;
        this.pauses = pauses;
    }

    void start(Function<WorkflowRun<R, S>, Workflow<S>> workflow) {
        Thread.ofPlatform().daemon().name(Names.withKind(first)).start(() -> {
            turn.acquireUninterruptibly();
            try {
                hasFinished = !isStopped && new WorkflowRun<>(workflow, this, this).execute();
            } finally {
                hasEnded = true;
                gaveWay.release();
            }
        });
    }

    boolean isDue() {
        return !hasEnded && (isWoken || !clock.instant().isBefore(due));
    }

    /** Lets the workflow run until it gives way. Throws what it has thrown, as the operator would report an internal error. */
    void resume() {
        turn.release();
        gaveWay.acquireUninterruptibly();
        if (error != null) {
            throw new AssertionError("the workflow of " + Names.withKind(first) + " has failed: " + error, error);
        }
    }

    /** Ends the current or next pause. */
    void wake() {
        isWoken = true;
    }

    /** Ends the workflow where it is. It sends no further request. */
    void stop() {
        isStopped = true;
        while (!hasEnded) {
            resume();
        }
    }

    boolean hasEnded() {
        return hasEnded;
    }

    boolean hasFinished() {
        return hasFinished;
    }

    /** Whether this resource, in this stage of its life, is that of the workflow. */
    boolean isFor(HasMetadata resource) {
        return resource.getMetadata().getUid().equals(first.getMetadata().getUid())
                && resource.isMarkedForDeletion() == first.isMarkedForDeletion();
    }

    private void giveWay(Instant until) {
        due = until;
        gaveWay.release();
        turn.acquireUninterruptibly();
        check();
    }

    @Override
    public Optional<R> read() {
        return kubernetes.read(first).filter(this::isFor);
    }

    @Override
    public R write(R resource, S status) {
        R written = kubernetes.change(resource, copy -> copy.setStatus(status));
        for (ConditionEvents.Change change : ConditionEvents.of(resource, status.conditions())) {
            Condition condition = change.condition();
            kubernetes.writeEvent(resource, change.type(), condition::getReason, condition.getMessage());
        }
        giveWay(Instant.MIN);
        return written;
    }

    @Override
    public R annotate(R resource, Map<String, String> annotations) {
        return kubernetes.patchMetadata(resource, Map.of(), annotations);
    }

    @Override
    public <T> T reportingWarnings(R resource, Supplier<T> attempt) {
        return ServerWarnings.during(
                warning -> kubernetes.writeEventOnce(
                        resource,
                        EventWriter.Type.Warning,
                        () -> ServerWarnings.REASON,
                        warning,
                        resource.getMetadata().getGeneration() + " " + warning),
                attempt);
    }

    @Override
    public Duration failed(R resource, Throwable cause) {
        error = cause;
        throw new StoppedException();
    }

    @Override
    public Instant instant() {
        return clock.instant();
    }

    @Override
    public void sleep(Duration time) {
        check();
        giveWay(instant().plus(pauses.apply(time)));
        isWoken = false;
    }

    @Override
    public void check() {
        if (isStopped) {
            throw new StoppedException();
        }
    }
}
