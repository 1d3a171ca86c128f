package dev.shardwright.kibana.plan.rules;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.Urgency;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.base.kubernetes.status.StalledRule;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the conditions of a Kibana.
 *
 * @param rollout its pods
 * @param isComplete whether all of them have the current configuration
 * @param noAnswer why the cluster does not answer, if it does not
 * @param refusal why Kubernetes does not create pods, if it does not
 * @param findings what prevents a change, the most important first
 * @param address where it can be opened
 */
public record KibanaConditions(
        Kibana kibana,
        Rollout rollout,
        boolean isComplete,
        Optional<ResourceFinding> noAnswer,
        Optional<String> refusal,
        List<ResourceFinding> findings,
        String address,
        Instant now) {

    /** The conditions Ready, Reconciling and Stalled. */
    public List<Condition> all() {
        List<ResourceFinding> waits = new ArrayList<>();
        Optional<ResourceFinding> work = work();
        if (work.isPresent()) {
            // A wait of a Kibana can have progress, so WaitRule measures its time. A long one is the problem
            // NoProgress.
            waits.add(work.get().withUrgency(Urgency.Never));
        }
        Optional<ResourceFinding> problem = problem().or(this::longWait);
        if (problem.isPresent()) {
            waits.add(problem.get().withUrgency(Urgency.AtOnce));
        }
        List<Condition> all = StalledRule.with(kibana, now, List.of(ready()), waits);
        return kibana.getSpec().paused()
                ? StalledRule.withBoth(
                        kibana, now, all, ConditionReason.Paused, "spec.paused is true: the operator changes nothing")
                : StalledRule.withBoth(kibana, now, all);
    }

    /** The value for status.waitingSince; null if nothing is in progress. */
    public String waitingSince() {
        return since().map(Timestamps::text).orElse(null);
    }

    /** The value for status.progress; null if it has none. */
    public String progress() {
        return work().map(ResourceFinding::progress).orElse(null);
    }

    private Condition ready() {
        int replicas = kibana.getSpec().replicas();
        if (replicas == 0) {
            return of(ConditionType.Ready, "False", KibanaReason.Stopped, "spec.replicas is 0");
        }
        if (isClusterHibernated()) {
            return of(
                    ConditionType.Ready,
                    "False",
                    ConnectionReason.ClusterHibernated,
                    noAnswer.orElseThrow().message());
        }
        if (rollout.ready() >= replicas) {
            return of(ConditionType.Ready, "True", KibanaReason.Available, "open " + address);
        }
        ResourceFinding why = Stream.of(
                        rollout.problem(), noAnswer, findings.stream().findFirst())
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(new ResourceFinding(
                        KibanaReason.Starting, rollout.ready() + " of " + replicas + " pods answer requests"));
        return of(ConditionType.Ready, why.readyStatus(), why.reason(), why.explanation());
    }

    private boolean isClusterHibernated() {
        return noAnswer.isPresent() && noAnswer.get().reason() == ConnectionReason.ClusterHibernated;
    }

    /** The work that is in progress; empty if there is none. */
    private Optional<ResourceFinding> work() {
        if (kibana.getSpec().paused() || isClusterHibernated()) {
            return Optional.empty();
        }
        Optional<ResourceFinding> wait =
                findings.stream().filter(f -> !f.isActionNeeded()).findFirst();
        if (wait.isPresent() || isComplete || problem().isPresent()) {
            return wait;
        }
        return Optional.of(
                new ResourceFinding(KibanaReason.Starting, "pods with the current configuration are being started"));
    }

    private Optional<Instant> since() {
        // The cluster reports a recovery that makes no progress.
        boolean isRestoring = noAnswer.filter(why -> ConnectionReason.isOfRecovery(why.reason()))
                .isPresent();
        return work().filter(work -> !isRestoring).map(work -> WaitRule.since(kibana, work, rollout, now));
    }

    private Optional<ResourceFinding> longWait() {
        return since().filter(since -> !now.isBefore(since.plus(StalledRule.LONGEST_WAIT)))
                .map(since -> new ResourceFinding(
                        KibanaReason.NoProgress,
                        cause().followedBy(Message.of("There is no progress since " + Timestamps.text(since)))));
    }

    private Message cause() {
        return findings.stream()
                .findFirst()
                .or(rollout::problem)
                .map(ResourceFinding::explanation)
                .or(() -> refusal.map(why -> Message.of("Kubernetes does not create a pod: " + why)))
                .or(() -> noAnswer.map(ResourceFinding::explanation))
                .or(rollout::activity)
                .orElse(Message.of(
                        "the wanted pods are not created",
                        Remedies.kubectl(
                                kibana,
                                "To see why",
                                "describe",
                                "deployment",
                                KibanaNames.deployment(kibana.getMetadata().getName()))));
    }

    private Optional<ResourceFinding> problem() {
        List<ResourceFinding> all = Stream.concat(findings.stream(), rollout.problem().stream())
                .filter(ResourceFinding::isActionNeeded)
                .toList();
        return all.stream()
                .findFirst()
                .map(first -> first.withMessage(StalledRule.together(
                        all.stream().map(ResourceFinding::explanation).toList())));
    }

    private Condition of(ConditionType type, String status, Reason reason, String message) {
        return of(type, status, reason, Message.of(message));
    }

    private Condition of(ConditionType type, String status, Reason reason, Message message) {
        return Conditions.of(kibana, now, type.name(), status, reason, message);
    }
}
