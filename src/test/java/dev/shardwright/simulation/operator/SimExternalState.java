package dev.shardwright.simulation.operator;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ExternalState;
import dev.shardwright.cluster.observation.ObjectEvent;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.UpgradeWatch.UpgradeReading;
import dev.shardwright.cluster.observation.VolumeHost;
import dev.shardwright.cluster.observation.WordListReading;
import dev.shardwright.simulation.guarantee.WordListsLoad;
import dev.shardwright.simulation.kubernetes.Infrastructure;
import dev.shardwright.simulation.kubernetes.StatefulSetController;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Provides zones, hosts, events and Elasticsearch facts. There are no user Secrets. */
final class SimExternalState implements ExternalState {
    private final Infrastructure infrastructure;
    private final InstantSource clock;
    private final Supplier<ElasticsearchFacts> facts;
    private Map<String, VolumeHost> lastHosts = Map.of();

    SimExternalState(Infrastructure infrastructure, InstantSource clock, Supplier<ElasticsearchFacts> facts) {
        this.infrastructure = infrastructure;
        this.clock = clock;
        this.facts = facts;
    }

    @Override
    public Map<String, Observation.CreationFailure> creationFailures(List<StatefulSet> statefulSets) {
        Map<String, Observation.CreationFailure> failures = new HashMap<>();
        for (StatefulSet set : statefulSets) {
            if (set.getStatus() == null
                    || set.getStatus().getReplicas() < set.getSpec().getReplicas()) {
                events(List.of(set)).values().stream()
                        .flatMap(List::stream)
                        .filter(event -> event.reason().equals(StatefulSetController.REFUSED))
                        .forEach(event -> failures.put(
                                set.getMetadata().getName(),
                                new Observation.CreationFailure(event.first(), event.message())));
            }
        }
        return failures;
    }

    @Override
    public Map<String, List<ObjectEvent>> events(List<? extends HasMetadata> objects) {
        return infrastructure.events().of(objects);
    }

    @Override
    public Map<String, Optional<Secret>> userSecrets(ElasticCluster cluster) {
        return Map.of();
    }

    @Override
    public Map<String, String> zones(ElasticCluster cluster) {
        return cluster.getSpec().placement().zoneKey() == null
                ? Map.of()
                : infrastructure.hosts().zones();
    }

    /** Like the real watch, it knows since when a host is gone only from its own successive readings. */
    @Override
    public Map<String, VolumeHost> volumeHosts(ElasticCluster cluster, List<PersistentVolumeClaim> claims) {
        lastHosts = claims.stream()
                .collect(Collectors.toMap(claim -> claim.getMetadata().getUid(), this::read));
        return lastHosts;
    }

    private VolumeHost read(PersistentVolumeClaim claim) {
        Instant since = lastHosts.get(claim.getMetadata().getUid()) instanceof VolumeHost.Gone gone
                ? gone.since()
                : clock.instant();
        return infrastructure
                .storage()
                .onlyHost(claim)
                .filter(host -> !infrastructure.hosts().exists(host))
                .<VolumeHost>map(host -> new VolumeHost.Gone(host, since, clock.instant()))
                .orElseGet(VolumeHost.Present::new);
    }

    @Override
    public ElasticsearchFacts elasticsearch(ElasticCluster cluster) {
        return facts.get();
    }

    /** Nothing ever prevents an upgrade. */
    @Override
    public Optional<UpgradeReading> upgrade(ElasticCluster cluster) {
        return Optional.of(Fixtures.read(Instant.MAX, Fixtures.upgradeFacts()));
    }

    /** Each index names a file, and a pool has a broken one if its podTemplate mounts {@link WordListsLoad#BROKEN}. */
    @Override
    public Optional<WordListReading> wordLists(ElasticCluster cluster) {
        List<WordListReading.Broken> broken = cluster.getSpec().nodePools().stream()
                .filter(WordListsLoad::isBrokenIn)
                .map(pool -> new WordListReading.Broken(pool.name(), indices(), true, "a rule is not valid"))
                .toList();
        return Optional.of(new WordListReading(
                cluster.getMetadata().getGeneration(), true, clock.instant(), Optional.empty(), broken));
    }

    private List<String> indices() {
        return facts.get()
                .known()
                .flatMap(ElasticsearchFacts.Known::details)
                .map(details -> details.table().indices())
                .orElse(List.of());
    }
}
