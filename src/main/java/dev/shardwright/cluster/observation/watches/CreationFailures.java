package dev.shardwright.cluster.observation.watches;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.cache.InformerConfigurations;
import dev.shardwright.cluster.observation.Observation;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.config.informer.FieldSelector;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Why Kubernetes does not create the pods of a StatefulSet. Only events contain this. The operator watches only these
 * events, and uses them only for StatefulSets that lack pods.
 */
public final class CreationFailures {
    private static final String BY_OBJECT = "uid of the involved object";
    private static final Pattern POD = Pattern.compile("Pod (\\S+) in StatefulSet");
    private final ChildCaches caches;
    private final FailureTimes times;

    private final InformerEventSource<Event, ElasticCluster> source;

    /** Creates the cache; the framework starts it. */
    public CreationFailures(EventSourceContext<ElasticCluster> context, ChildCaches caches, InstantSource clock) {
        this.caches = caches;
        this.times = new FailureTimes(clock);
        source = new InformerEventSource<>(
                InformerConfigurations.on(Event.class, ElasticCluster.class)
                        .withName("CreationFailures")
                        .withFieldSelector(new FieldSelector(
                                new FieldSelector.Field("involvedObject.kind", "StatefulSet"),
                                new FieldSelector.Field("reason", "FailedCreate")))
                        .withSecondaryToPrimaryMapper(event -> owner(event, caches))
                        .build(),
                context);
        source.addIndexers(Map.of(
                BY_OBJECT,
                event -> Stream.ofNullable(event.getInvolvedObject().getUid()).toList()));
    }

    public EventSource<?, ElasticCluster> source() {
        return source;
    }

    /** The last such event of each StatefulSet that lacks pods, by its name. */
    public Map<String, Observation.CreationFailure> of(List<StatefulSet> statefulSets) {
        Map<String, Observation.CreationFailure> failures = new HashMap<>();
        times.forget(event -> source.get(event).isEmpty());
        for (StatefulSet set : statefulSets) {
            List<Event> unresolved = unresolved(set);
            Integer made = set.getStatus() == null ? null : set.getStatus().getReplicas();
            if (made != null && made >= set.getSpec().getReplicas()) {
                continue;
            }
            unresolved.stream()
                    .max(Comparator.comparing(CreationFailures::time))
                    .ifPresent(event -> failures.put(
                            set.getMetadata().getName(),
                            new Observation.CreationFailure(times.since(event), event.getMessage())));
        }
        return Map.copyOf(failures);
    }

    /** The events whose pod does not exist. Records the end of the others. */
    private List<Event> unresolved(StatefulSet set) {
        String namespace = set.getMetadata().getNamespace();
        List<Event> unresolved = new ArrayList<>();
        for (Event event : source.byIndex(BY_OBJECT, set.getMetadata().getUid())) {
            if (isResolved(event.getMessage(), pod -> caches.get(Pod.class, namespace, pod)
                    .isPresent())) {
                times.ended(event);
            } else {
                unresolved.add(event);
            }
        }
        return unresolved;
    }

    /** An event stays for an hour. If its pod exists by now, it says nothing about the pods that are missing. */
    static boolean isResolved(String event, Predicate<String> podExists) {
        return POD.matcher(event).results().anyMatch(named -> podExists.test(named.group(1)));
    }

    private static String time(Event event) {
        return event.getLastTimestamp() != null
                ? event.getLastTimestamp()
                : event.getMetadata().getCreationTimestamp();
    }

    private static Set<ResourceID> owner(Event event, ChildCaches caches) {
        String namespace = event.getMetadata().getNamespace();
        return caches.get(
                        StatefulSet.class, namespace, event.getInvolvedObject().getName())
                .map(set -> set.getMetadata().getLabels().get(Labels.CLUSTER))
                .map(cluster -> Set.of(new ResourceID(cluster, namespace)))
                .orElse(Set.of());
    }
}
