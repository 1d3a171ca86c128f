package dev.shardwright.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Argo CD takes an object with the label app.kubernetes.io/instance and without an owner for its own, and prunes it. So none
 * of the operator's objects may be both.
 */
@DisplayName("E6 kept volumes survive GitOps")
@Controllers(ElasticCluster.class)
class E06KeptVolumesTest extends OperatorTest {
    @Test
    @DisplayName("E6 no object without an owner has the label by which Argo CD tracks")
    void noObjectWithoutOwnerIsTracked() {
        create("es", SMALL);
        settle();
        statefulSet("es-data").getSpec().getVolumeClaimTemplates().forEach(template -> claim(template, Map.of()));
        settle();
        Stream<HasMetadata> claims = claims().stream().map(HasMetadata.class::cast);
        assertThat(Stream.concat(children("es").stream(), claims))
                .hasSizeGreaterThan(17)
                .allMatch(o -> !o.getMetadata().getOwnerReferences().isEmpty()
                        || !o.getMetadata().getLabels().containsKey(Labels.INSTANCE));
    }

    /** The template of such a StatefulSet cannot change, and goes on to make claims with the label. */
    @Test
    @DisplayName("E6 claims of earlier operators lose the label, once; nothing else of them changes")
    void labelIsRemovedFromExistingClaims() {
        create("es", SMALL);
        settle();
        PersistentVolumeClaim template =
                statefulSet("es-data").getSpec().getVolumeClaimTemplates().getFirst();
        PersistentVolumeClaim made = claim(template, Map.of(Labels.INSTANCE, "es", "team", "search"));
        patiently().untilAsserted(() -> assertThat(
                        claims().getFirst().getMetadata().getLabels())
                .doesNotContainKey(Labels.INSTANCE)
                .containsEntry("team", "search")
                .containsAllEntriesOf(template.getMetadata().getLabels()));
        assertThat(claims().getFirst().getSpec()).isEqualTo(made.getSpec());

        edit(claims().getFirst(), c -> new PersistentVolumeClaimBuilder(c)
                .editMetadata()
                .addToLabels(Labels.INSTANCE, "es")
                .endMetadata()
                .build());
        settle();
        assertThat(claims().getFirst().getMetadata().getLabels())
                .as("somebody wants it so")
                .containsEntry(Labels.INSTANCE, "es");
    }

    /** As the StatefulSet controller makes it. */
    private PersistentVolumeClaim claim(PersistentVolumeClaim template, Map<String, String> more) {
        return client.resource(new PersistentVolumeClaimBuilder(template)
                        .editMetadata()
                        .withNamespace(namespace)
                        .withName("data-es-data-0")
                        .addToLabels(more)
                        .endMetadata()
                        .withStatus(null)
                        .build())
                .create();
    }

    private List<PersistentVolumeClaim> claims() {
        return client.persistentVolumeClaims().inNamespace(namespace).list().getItems();
    }
}
