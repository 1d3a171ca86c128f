package dev.shardwright.simulation.operator;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ExternalState;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.UpgradeWatch.UpgradeReading;
import dev.shardwright.simulation.kubernetes.Hosts;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Provides zones and Elasticsearch facts. Pod creation never fails, and there are no user Secrets. */
record SimExternalState(Hosts hosts, Supplier<ElasticsearchFacts> facts) implements ExternalState {
    @Override
    public Map<String, Observation.CreationFailure> creationFailures(List<StatefulSet> statefulSets) {
        return Map.of();
    }

    @Override
    public Map<String, Optional<Secret>> userSecrets(ElasticCluster cluster) {
        return Map.of();
    }

    @Override
    public Map<String, String> zones(ElasticCluster cluster) {
        return cluster.getSpec().placement().zoneKey() == null ? Map.of() : hosts.zones();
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
}
