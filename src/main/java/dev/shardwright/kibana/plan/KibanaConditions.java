package dev.shardwright.kibana.plan;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.Reason;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.kubernetes.status.Conditions;
import dev.shardwright.kubernetes.status.DeploymentHealth;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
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
        Optional<Finding> noAnswer,
        Optional<String> refusal,
        List<Finding> findings,
        String address,
        Instant now) {

    /** Ready, Reconciling and Stalled. */
    public List<Condition> all() {
        return DeploymentHealth.stalledFirst(List.of(ready(), reconciling(), stalled()));
    }

    /** The value for status.waitingSince; null if nothing is in progress. */
    public String waitingSince() {
        return WaitRule.since(kibana, reconciling(), rollout, now)
                .map(Timestamps::text)
                .orElse(null);
    }

    private Condition ready() {
        int replicas = kibana.getSpec().replicas();
        if (replicas == 0) {
            return of(ConditionType.Ready, "False", KibanaReason.Stopped, "spec.replicas is 0");
        }
        if (rollout.ready() >= replicas) {
            return of(ConditionType.Ready, "True", KibanaReason.Available, "open " + address);
        }
        Finding why = Stream.of(rollout.problem(), noAnswer, findings.stream().findFirst())
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(new Finding(
                        KibanaReason.Starting, rollout.ready() + " of " + replicas + " pods answer requests"));
        return of(ConditionType.Ready, why.reason().status(), why.reason(), why.message());
    }

    private Condition reconciling() {
        if (kibana.getSpec().paused()) {
            return of(
                    ConditionType.Reconciling,
                    "False",
                    ConditionReason.Paused,
                    "spec.paused is true: the operator changes nothing");
        }
        Optional<Finding> waits =
                findings.stream().filter(f -> !f.reason().isActionNeeded()).findFirst();
        if (waits.isPresent()) {
            return of(
                    ConditionType.Reconciling,
                    "True",
                    waits.get().reason(),
                    waits.get().message());
        }
        return isComplete || problem().isPresent()
                ? of(ConditionType.Reconciling, "False", ConditionReason.Done, "no change is in progress")
                : of(
                        ConditionType.Reconciling,
                        "True",
                        KibanaReason.Starting,
                        "pods with the current configuration are being started");
    }

    private Condition stalled() {
        return problem()
                .or(this::longWait)
                .map(p -> of(ConditionType.Stalled, "True", p.reason(), p.message()))
                .orElseGet(() -> of(
                        ConditionType.Stalled,
                        "False",
                        ConditionReason.NoActionNeeded,
                        "there is no problem that needs an action"));
    }

    private Optional<Finding> longWait() {
        return WaitRule.since(kibana, reconciling(), rollout, now)
                .filter(since -> !now.isBefore(since.plus(WaitRule.LONGEST)))
                .map(since -> new Finding(
                        KibanaReason.NoProgress, "no progress since " + Timestamps.text(since) + ": " + cause()));
    }

    private String cause() {
        return findings.stream()
                .findFirst()
                .or(rollout::problem)
                .map(Finding::message)
                .or(() -> refusal.map(why -> "Kubernetes does not create a pod: " + why))
                .or(() -> noAnswer.map(Finding::message))
                .or(rollout::activity)
                .orElse("the wanted pods are not created: see kubectl describe deployment "
                        + KibanaNames.deployment(kibana.getMetadata().getName()));
    }

    private Optional<Finding> problem() {
        return Stream.concat(findings.stream(), rollout.problem().stream())
                .filter(f -> f.reason().isActionNeeded())
                .findFirst();
    }

    private Condition of(ConditionType type, String status, Reason reason, String message) {
        return Conditions.of(kibana, now, type.name(), status, reason, message);
    }
}
