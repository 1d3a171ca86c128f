package dev.shardwright.snapshot.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Migration;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficSwitchTest {
    private static final Migration MOVE = Migrations.migration("cutover: {service: {name: search}}");
    private final TrafficSwitch trafficSwitch = new TrafficSwitch(MOVE);

    @Test
    void theServicePointsToOneSideAndHasNoOwner() {
        Service service = trafficSwitch
                .pointingTo(MOVE.getSpec().source(), Optional.empty())
                .orElseThrow();
        assertThat(service.getSpec().getType()).isEqualTo("ExternalName");
        assertThat(service.getSpec().getExternalName()).isEqualTo("old.example.org");
        assertThat(service.getMetadata().getOwnerReferences()).isEmpty();
        assertThat(trafficSwitch.isTaken(Optional.of(service))).isFalse();
        assertThat(trafficSwitch.pointsTo(MOVE.getSpec().source(), Optional.of(service)))
                .isTrue();
        assertThat(trafficSwitch.pointsTo(MOVE.getSpec().target(), Optional.of(service)))
                .isFalse();
        assertThat(trafficSwitch.pointsTo(MOVE.getSpec().source(), Optional.empty()))
                .isFalse();
        assertThat(trafficSwitch.pointingTo(MOVE.getSpec().source(), Optional.of(service)))
                .isEmpty();
        assertThat(trafficSwitch
                        .pointingTo(MOVE.getSpec().target(), Optional.of(service))
                        .orElseThrow()
                        .getSpec()
                        .getExternalName())
                .isEqualTo("new.example.org");
    }

    /**
     * The Service has no owner. A tool that tracks its label would delete it, and the application would lose its
     * address.
     */
    @Test
    void hasTheLabelsOfTheMigrationWithoutThoseThatToolsTrack() {
        Migration labelled = Migrations.migration("cutover: {service: {name: search}}");
        labelled.getMetadata()
                .setLabels(Map.of(
                        "team", "shop",
                        "app.kubernetes.io/instance", "shop",
                        "argocd.argoproj.io/instance", "shop",
                        "kapp.k14s.io/app", "1"));
        assertThat(new TrafficSwitch(labelled)
                        .pointingTo(labelled.getSpec().source(), Optional.empty())
                        .orElseThrow()
                        .getMetadata()
                        .getLabels())
                .containsOnlyKeys("team", "shardwright.dev/migration");
    }

    @Test
    void aServiceOfAnotherTypePointsToNoSide() {
        Service service = new ServiceBuilder(trafficSwitch
                        .pointingTo(MOVE.getSpec().source(), Optional.empty())
                        .orElseThrow())
                .editSpec()
                .withType("ClusterIP")
                .endSpec()
                .build();
        assertThat(trafficSwitch.pointsTo(MOVE.getSpec().source(), Optional.of(service)))
                .isFalse();
    }

    @Test
    void aServiceWithoutTheMigrationLabelIsTaken() {
        Service bare = new ServiceBuilder()
                .withNewMetadata()
                .withName("search")
                .endMetadata()
                .build();
        assertThat(trafficSwitch.isTaken(Optional.of(bare))).isTrue();
        assertThat(trafficSwitch.isTaken(Optional.empty())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "http://old.example.org:9200, http://new.example.org:9200, ''",
        "http://Old.Example.org:9200, http://new.example.org:9200, ''",
        "http://10.0.0.1:9200, http://new.example.org:9200, spec.source.external.url",
        "http://old.example.org:9200, http://[::1]:9200, spec.target.external.url",
        "ftp://old.example.org, http://new.example.org, spec.source.external.url",
        "http://a.example.org:9200, http://A.example.org:9201, both have the host a.example.org",
    })
    void theHostsMustBeTwoDifferentDnsNames(String from, String to, String problem) {
        Optional<String> found = new TrafficSwitch(Migrations.between(MOVE, from, to)).problem();
        if (problem.isEmpty()) {
            assertThat(found).isEmpty();
        } else {
            assertThat(found).get().asString().contains(problem);
        }
    }

    /** Kubernetes refuses hosts with upper case letters. */
    @Test
    void hostsAreInLowerCase() {
        Migration mixedCase = Migrations.between(MOVE, "http://Old.Example.ORG:9200", "http://new.example.org");
        assertThat(new TrafficSwitch(mixedCase)
                        .pointingTo(mixedCase.getSpec().source(), Optional.empty())
                        .orElseThrow()
                        .getSpec()
                        .getExternalName())
                .isEqualTo("old.example.org");
    }

    @Test
    void isWantedOnlyIfTheSpecNamesAService() {
        assertThat(trafficSwitch.isWanted()).isTrue();
        assertThat(new TrafficSwitch(Migrations.migration("cutover: {}")).isWanted())
                .isFalse();
        assertThat(new TrafficSwitch(Migrations.migration("indices: []")).problem())
                .isEmpty();
    }
}
