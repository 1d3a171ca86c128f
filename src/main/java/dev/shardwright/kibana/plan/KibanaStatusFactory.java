package dev.shardwright.kibana.plan;

import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.api.kibana.KibanaStatus;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.kibana.plan.rules.KibanaConditions;
import dev.shardwright.kibana.resources.KibanaObjects;
import dev.shardwright.kibana.resources.Rendering;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a reconcile reports.
 *
 * @param status the new status; empty while the cluster was not asked yet
 * @param next when the next reconcile is due, if nothing changes before
 */
public record KibanaStatusFactory(Optional<KibanaStatus> status, Duration next) {

    public static KibanaStatusFactory of(KibanaView view, KibanaOutcome outcome) {
        return switch (outcome) {
            case KibanaOutcome.Unfinished(Duration next) -> new KibanaStatusFactory(Optional.empty(), next);
            case KibanaOutcome.Finished done ->
                new KibanaStatusFactory(
                        Optional.of(status(view, done)), Intervals.next(done.findings(), done.maxAge()));
        };
    }

    private static KibanaStatus status(KibanaView view, KibanaOutcome.Finished done) {
        Kibana kibana = view.kibana();
        Optional<Rendering> current = done.current();
        boolean isComplete = current.filter(
                        c -> view.rollout().isComplete(c.revision(), view.spec().replicas()))
                .isPresent();
        KibanaConditions conditions = new KibanaConditions(
                kibana,
                view.rollout(),
                isComplete,
                done.noAnswer(),
                view.refusal(),
                done.findings(),
                address(view),
                view.now());
        return new KibanaStatus(
                kibana.getMetadata().getGeneration(),
                view.rollout()
                        .version()
                        .or(view::running)
                        .map(ElasticVersion::toString)
                        .orElse(null),
                view.rollout().size(),
                view.rollout().ready(),
                KibanaObjects.selector(kibana).entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .sorted()
                        .collect(Collectors.joining(",")),
                isComplete ? current.map(Rendering::trustedAuthorities).orElse(null) : null,
                conditions.waitingSince(),
                conditions.progress(),
                conditions.all(),
                List.of());
    }

    private static String address(KibanaView view) {
        KibanaSpec spec = view.spec();
        return spec.publicBaseUrl() != null
                ? spec.publicBaseUrl()
                : (spec.http().tls().enabled() ? "https://" : "http://")
                        + KibanaNames.service(view.name()) + "."
                        + view.kibana().getMetadata().getNamespace() + ".svc:" + KibanaNames.PORT
                        + Optional.ofNullable(spec.basePath()).orElse("");
    }
}
