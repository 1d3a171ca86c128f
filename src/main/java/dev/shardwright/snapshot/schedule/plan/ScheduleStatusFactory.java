package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Reason;
import dev.shardwright.api.Urgency;
import dev.shardwright.api.snapshot.ScheduleReason;
import dev.shardwright.api.snapshot.ScheduledRun;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.base.integrity.SnapshotTrust;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.schedule.plan.ScheduleView.Failure;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the status of a schedule. The result of a deleted run is kept until there is a newer one. Only the last successful
 * snapshot must still exist.
 */
public record ScheduleStatusFactory(
        ScheduleView view, ParsedSchedule spec, RecordedTimes runs, RecordedTimes drills, Instant now) {
    public static final String READY = "Ready";
    private static final String PROTECTED = "Protected";

    /** The clocks of two machines differ by less than this. */
    private static final Duration SKEW = Duration.ofMinutes(10);

    private record State(String status, Reason reason, Message message) {
        State(String status, Reason reason, String message) {
            this(status, reason, Message.of(message));
        }
    }

    /**
     * Creates the status.
     *
     * @param notes additional information for the condition Ready
     * @param failures the changes that are not possible now
     */
    SnapshotScheduleStatus status(
            Optional<Instant> nextRun, Optional<Instant> nextDrill, List<String> notes, List<Failure> failures) {
        Optional<SnapshotScheduleStatus> before =
                Optional.ofNullable(view.schedule().getStatus());
        Optional<ScheduledRun> success = view.newestGood().map(ScheduleStatusFactory::entry);
        Optional<ScheduledRun> failure = newer(
                view.runs().stream().filter(Run::isBad).findFirst().map(ScheduleStatusFactory::entry),
                before.map(SnapshotScheduleStatus::lastFailure));
        Optional<ScheduledRun> proof = newer(
                ended(drill -> DrillRun.isVerified(drill.restore())), before.map(SnapshotScheduleStatus::lastProof));
        int inDoubt = (int) view.runs().stream()
                .filter(run -> run.isGood() && view.trust(run).isInDoubt())
                .count();
        return new SnapshotScheduleStatus(
                view.schedule().getMetadata().getGeneration(),
                runs.followed().orElse(null),
                drills.followed().orElse(null),
                text(runs.last()),
                success.orElse(null),
                failure.orElse(null),
                runs.skipped().orElse(null),
                proof.orElse(null),
                RecoveryDrillRule.of(view)
                        .flatMap(RecoveryDrillRule::proof)
                        .or(() -> before.map(SnapshotScheduleStatus::lastProvenRecovery))
                        .orElse(null),
                failedDrill(before.map(SnapshotScheduleStatus::lastFailedDrill), proof)
                        .orElse(null),
                drills.skipped().orElse(null),
                text(drills.last()),
                before.map(SnapshotScheduleStatus::inheritedFrom).orElse(null),
                text(nextRun),
                text(nextDrill),
                (int) view.runs().stream().filter(Run::isGood).count(),
                inDoubt == 0 ? null : inDoubt,
                conditions(ready(nextRun, notes, failures), isProtected(success, failure)),
                List.of());
    }

    /**
     * The drill to report as failed. A drill that was skipped does not replace an earlier failure, unless a drill has
     * succeeded since that failure.
     */
    private Optional<ScheduledRun> failedDrill(Optional<ScheduledRun> known, Optional<ScheduledRun> proof) {
        boolean wasSkipped = due(known)
                .equals(due(RecordedTimes.ofDrills(view.schedule().getStatus()).skipped()));
        Optional<ScheduledRun> failed = newer(
                ended(drill -> !DrillRun.isVerified(drill.restore()) && !drill.lackedRoom()),
                wasSkipped ? Optional.empty() : known);
        return failed.isPresent() && newer(failed, proof).equals(failed)
                ? failed
                : newer(failed, newer(drills.skipped(), known));
    }

    private List<Condition> conditions(State ready, State isProtected) {
        List<Condition> results = List.of(condition(READY, ready), condition(PROTECTED, isProtected));
        if (view.repository()
                .map(SnapshotTrust::ofNext)
                .filter(SnapshotTrust::isInDoubt)
                .isPresent()) {
            ResourceFinding wait = new ResourceFinding(isProtected.reason(), isProtected.message(), Urgency.AtOnce);
            return StalledRule.with(view.schedule(), now, results, List.of(wait));
        }
        if (isProtected.reason() == ScheduleReason.ReadFailed && ready.status().equals("True")) {
            ResourceFinding wait = new ResourceFinding(isProtected.reason(), isProtected.message(), Urgency.Later);
            return StalledRule.with(view.schedule(), now, results, List.of(wait));
        }
        if (ready.reason() == ScheduleReason.RepositoryNotReady && view.isRepositoryBusy()) {
            ResourceFinding wait = new ResourceFinding(ready.reason(), ready.message(), Urgency.Never);
            return StalledRule.with(view.schedule(), now, results, List.of(wait));
        }
        return StalledRule.with(view.schedule(), now, results);
    }

    private Condition condition(String type, State state) {
        return Conditions.of(view.schedule(), now, type, state.status(), state.reason(), state.message());
    }

    /** Ready: the spec is valid and the repository is ready. */
    private State ready(Optional<Instant> nextRun, List<String> notes, List<Failure> failures) {
        List<State> problems = problems(failures);
        State state = problems.isEmpty()
                ? scheduled(nextRun)
                : new State(
                        "False",
                        problems.getFirst().reason(),
                        StalledRule.together(
                                problems.stream().map(State::message).toList()));
        String more = Stream.concat(
                        notes.stream(),
                        failures.stream()
                                .filter(failure -> !failure.isRefused())
                                .map(Failure::message))
                .map("; "::concat)
                .collect(Collectors.joining());
        return new State(
                state.status(),
                state.reason(),
                state.message().withCause(cause -> more.isEmpty() ? cause : ShortText.clause(cause) + more));
    }

    private List<State> problems(List<Failure> failures) {
        List<State> problems = new ArrayList<>();
        failures.stream()
                .filter(Failure::isRefused)
                .forEach(refused -> problems.add(
                        new State("False", ScheduleReason.Rejected, "the API server refused: " + refused.message())));
        if (!spec.problems().isEmpty()) {
            problems.add(new State("False", ScheduleReason.InvalidSchedule, String.join("; ", spec.problems())));
        }
        Optional<Instant> ahead = runs.last().filter(last -> last.isAfter(now.plus(SKEW)));
        if (ahead.isPresent()) {
            problems.add(new State(
                    "False",
                    ScheduleReason.ClockWentBack,
                    "the last run was for " + ahead.get() + ", but the current time is " + now
                            + ": no run starts until the clock reaches the time of the last run. If the clock was"
                            + " wrong, delete this resource and create it again; its snapshots are kept"));
        }
        RepositoryState repository = view.repositoryState();
        if (!repository.isReady()) {
            problems.add(new State("False", repository.reason(), quoting(repository.message())));
        }
        notDurable(view.repository()).ifPresent(problems::add);
        return problems;
    }

    private State scheduled(Optional<Instant> nextRun) {
        return view.schedule().getSpec().suspend()
                ? new State(
                        "True",
                        ScheduleReason.Suspended,
                        "spec.suspend is true: no new runs; retention and drills continue")
                : new State(
                        "True",
                        ScheduleReason.Scheduled,
                        "the next run is due at "
                                + nextRun.map(Instant::toString).orElse("no time"));
    }

    /** A text that quotes the status of a repository or of a run, with their remedies. */
    private Message quoting(String text) {
        return Message.stored(
                text,
                Stream.<HasConditions>concat(
                                view.all().repositories().stream().map(SnapshotRepository::getStatus),
                                view.runs().stream().map(run -> run.snapshot().getStatus()))
                        .flatMap(Stream::ofNullable)
                        .flatMap(status -> status.remedies().stream())
                        .toList());
    }

    private static Optional<State> notDurable(Optional<SnapshotRepository> repository) {
        return repository
                .filter(RepositoryReadiness::isNotDurable)
                .flatMap(RepositoryReadiness::whyNotReady)
                .map(why -> new State("False", ScheduleReason.StorageNotDurable, why));
    }

    /** Why the repository of the newest successful snapshot protects nothing. Without one, it is that of the next run. */
    private Optional<State> storageProblem() {
        Optional<Run> newest = view.newestGood();
        Optional<SnapshotRepository> repository = ScheduleView.named(
                newest.map(Run::repository).orElse(view.repositoryName()),
                view.all().repositories());
        Optional<State> notDurable = notDurable(repository).or(() -> notDurable(view.repository()));
        Optional<String> notReady = repository.flatMap(RepositoryReadiness::whyNotReady);
        if (notDurable.isPresent()) {
            return notDurable;
        }
        Optional<String> doubt = view.doubt();
        if (doubt.isPresent()) {
            boolean isMoved = view.repository()
                    .map(SnapshotTrust::ofNext)
                    .filter(SnapshotTrust::isGood)
                    .isPresent();
            return Optional.of(new State(
                    "False",
                    ScheduleReason.SnapshotsInDoubt,
                    (isMoved ? "no action needed: the next run takes a good snapshot. Until then, " : "")
                            + doubt.get()));
        }
        Optional<State> failedRead = view.failedRead().map(why -> new State("False", ScheduleReason.ReadFailed, why));
        if (repository.isPresent() && notReady.isEmpty()) {
            return failedRead;
        }
        if (newest.filter(run -> view.trust(run).level() == SnapshotTrust.Level.Unusable)
                .isPresent()) {
            return Optional.of(new State("False", ScheduleReason.RepositoryNotReady, quoting(notReady.orElseThrow())));
        }
        // While the nodes restart or are hibernated, the repository has another reason, and its storage is no better.
        return Conditions.find(view.schedule(), PROTECTED)
                .filter(ScheduleReason.StorageNotDurable::isOf)
                .map(before -> new State("False", ScheduleReason.StorageNotDurable, before.getMessage()))
                .or(() -> failedRead);
    }

    /** A result that decides about the condition Protected. */
    private record Result(Instant due, State state) {}

    /**
     * Protected: the last run was successful, and its snapshot is still on storage that lasts. While a run is in progress,
     * the result of the previous one is used. A run that waits for its repository counts as not successful, and so do two
     * that a suspension has left out.
     */
    private State isProtected(Optional<ScheduledRun> success, Optional<ScheduledRun> failure) {
        if (spec.runs().isEmpty()) {
            return new State(
                    "False",
                    ScheduleReason.InvalidSchedule,
                    "spec.schedule or spec.timeZone is not valid: no snapshots are taken");
        }
        Optional<State> ofStorage = storageProblem();
        if (ofStorage.isPresent()) {
            return ofStorage.get();
        }
        Optional<ScheduledRun> lost =
                view.runs().stream().filter(Run::isLost).findFirst().map(ScheduleStatusFactory::entry);
        Optional<Run> inProgress =
                view.runs().stream().filter(Run::isInProgress).findFirst();
        if (inProgress.isPresent()
                && !view.repositoryState().isReady()
                && !view.repositoryState().isStopped()) {
            return new State(
                    "False",
                    view.repositoryState().reason(),
                    quoting(inProgress.get().name() + " cannot continue: "
                            + view.repositoryState().message()));
        }
        Optional<Result> last = Stream.of(
                        result(success, "True", ScheduleReason.LastRunSucceeded),
                        result(lost, "False", ScheduleReason.SnapshotLost),
                        result(failure, "False", ScheduleReason.LastRunFailed),
                        result(runs.skipped(), "False", ScheduleReason.RunMissed))
                .flatMap(Optional::stream)
                .max(Comparator.comparing(Result::due));
        State state = last.map(Result::state)
                .orElse(new State(
                        "False",
                        ScheduleReason.NoRunYet,
                        "no run of this schedule has ended yet. Snapshots that you take yourself do not count here"));
        if (inProgress.isEmpty()
                && state.status().equals("True")
                && protectsUntil().filter(end -> !now.isBefore(end)).isPresent()) {
            return new State(
                    "False",
                    ScheduleReason.Suspended,
                    "spec.suspend is true, and two or more runs were not taken since "
                            + success.orElseThrow().name() + ". To continue, set it to false");
        }
        return inProgress
                .filter(run ->
                        last.filter(result -> result.due().isAfter(run.due())).isEmpty())
                .map(run -> new State(
                        state.status(),
                        ScheduleReason.RunUnderWay,
                        last.isEmpty()
                                ? Message.of(
                                        run.name()
                                                + " is in progress. It is the first run, so there is no snapshot yet that you could restore")
                                : state.message()
                                        .withCause(before ->
                                                run.name() + " is in progress. The run before it was " + before)))
                .orElse(state);
    }

    /** For a suspended schedule: the second time after its last successful run. */
    Optional<Instant> protectsUntil() {
        if (!view.schedule().getSpec().suspend()) {
            return Optional.empty();
        }
        return spec.runs().flatMap(cron -> view.newestGood()
                .flatMap(Run::endedAt)
                .flatMap(cron::next)
                .flatMap(cron::next));
    }

    private Optional<Result> result(Optional<ScheduledRun> run, String status, ScheduleReason reason) {
        return due(run).map(due -> new Result(
                due,
                new State(
                        status,
                        reason,
                        quoting(run.orElseThrow().name() + ": "
                                + run.orElseThrow().message()))));
    }

    /** The time for which a run was due. It is part of the name. */
    private Optional<Instant> due(Optional<ScheduledRun> run) {
        return run.flatMap(r -> RunName.due(view.name(), r.name()));
    }

    private static ScheduledRun entry(Run run) {
        return new ScheduledRun(run.name(), run.endedAt().orElse(run.due()).toString(), run.message());
    }

    private Optional<ScheduledRun> ended(Predicate<DrillRun> kind) {
        return view.drills().stream()
                .filter(drill -> drill.endedAt().isPresent())
                .filter(kind)
                .findFirst()
                .map(drill -> new ScheduledRun(
                        drill.name(),
                        drill.endedAt().orElseThrow().toString(),
                        drill.snapshot() + ": " + drill.message()));
    }

    private Optional<ScheduledRun> newer(Optional<ScheduledRun> seen, Optional<ScheduledRun> known) {
        return Stream.of(seen, known)
                .filter(run -> due(run).isPresent())
                .reduce((a, b) -> due(b).orElseThrow().isAfter(due(a).orElseThrow()) ? b : a)
                .orElse(Optional.empty());
    }

    private static String text(Optional<Instant> time) {
        return time.map(Instant::toString).orElse(null);
    }
}
