package dev.shardwright.cluster.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.apply.Applier;
import dev.shardwright.base.kubernetes.apply.DesiredObject;
import dev.shardwright.base.kubernetes.cache.Children;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.resources.Services;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** When the applier writes an object, and when it does not even build it. */
class ApplierTest {
    private final ElasticCluster cluster = Fixtures.clusterOfPool("");
    private final Kubernetes kubernetes = new Kubernetes();
    private final Applier applier = new Applier(kubernetes, kubernetes, (about, from, to) -> {});
    private int built;

    @Test
    void objectThatIsMissingIsApplied() {
        apply("as it is");
        assertThat(kubernetes.writes).isEqualTo(1);
    }

    @Test
    void objectIsNotBuiltWhileNothingHasChanged() {
        apply("as it is");
        int before = built;
        apply("as it is");
        assertThat(built).isEqualTo(before);
        assertThat(kubernetes.writes).isEqualTo(1);
    }

    @Test
    void equalObjectFromOtherInputsIsBuiltButNotApplied() {
        apply("as it is");
        int before = built;
        apply("written differently");
        assertThat(built).isGreaterThan(before);
        assertThat(kubernetes.writes).isEqualTo(1);
    }

    @Test
    void externalChangeIsReverted() {
        apply("as it is");
        kubernetes.change(service -> service.getSpec().getPorts().getFirst().setPort(1));
        apply("as it is");
        assertThat(kubernetes.writes).isEqualTo(2);
        assertThat(kubernetes.live().getSpec().getPorts().getFirst().getPort()).isNotEqualTo(1);
    }

    @Test
    void removedLabelIsRestoredAlthoughTheSpecIsUnchanged() {
        apply("as it is");
        kubernetes.changeMetadata(service -> service.getMetadata().getLabels().remove(Labels.INSTANCE));
        apply("as it is");
        assertThat(kubernetes.writes).isEqualTo(2);
        assertThat(kubernetes.live().getMetadata().getLabels()).containsKey(Labels.INSTANCE);
    }

    @Test
    void foreignFieldIsLeftAlone() {
        apply("as it is");
        kubernetes.change(service -> service.getSpec().setExternalName("somebody's"));
        apply("as it is");
        assertThat(kubernetes.writes).isEqualTo(1);
        assertThat(kubernetes.live().getSpec().getExternalName()).isEqualTo("somebody's");
    }

    @Test
    void statusChangeDoesNotRebuildTheObject() {
        apply("as it is");
        int before = built;
        kubernetes.changeStatus();
        apply("as it is");
        assertThat(built).isEqualTo(before);
    }

    @Test
    void objectWithoutAGenerationIsComparedAfterEveryChange() {
        kubernetes.hasGenerations = false;
        apply("as it is");
        int before = built;
        kubernetes.changeStatus();
        apply("as it is");
        assertThat(built).isGreaterThan(before);
    }

    @Test
    void objectWithAnotherUidIsComparedAgain() {
        apply("as it is");
        int before = built;
        kubernetes.changeMetadata(service -> service.getMetadata().setUid("another"));
        apply("as it is");
        assertThat(built).isGreaterThan(before);
    }

    @Test
    void objectsOfAForgottenClusterAreComparedAgain() {
        apply("as it is");
        int before = built;
        applier.forget(ResourceID.fromResource(cluster));
        apply("as it is");
        assertThat(built).isGreaterThan(before);
        assertThat(kubernetes.writes).isEqualTo(1);
    }

    private void apply(String inputs) {
        Service service = Services.nodes(cluster);
        DesiredObject<Service> wanted = new DesiredObject<>(
                Service.class,
                service.getMetadata().getNamespace(),
                service.getMetadata().getName(),
                inputs,
                () -> {
                    built++;
                    return Services.nodes(cluster);
                });
        assertThat(applier.apply(cluster, wanted)).isEmpty();
    }

    /** A fake API server and cache with one Service. Every change creates a new instance. */
    private static final class Kubernetes extends NoKubernetes implements Children {
        private final Map<String, HasMetadata> objects = new HashMap<>();
        private boolean hasGenerations = true;
        private int writes;
        private int version;

        Service live() {
            return (Service) objects.values().iterator().next();
        }

        void change(Consumer<Service> change) {
            keep(changed(change), true);
        }

        void changeMetadata(Consumer<Service> change) {
            keep(changed(change), false);
        }

        void changeStatus() {
            keep(changed(service -> {}), false);
        }

        private Service changed(Consumer<Service> change) {
            Service copy = Serialization.clone(live());
            change.accept(copy);
            return copy;
        }

        private void keep(HasMetadata object, boolean spec) {
            version++;
            object.getMetadata().setResourceVersion(String.valueOf(version));
            if (hasGenerations && spec) {
                object.getMetadata().setGeneration((long) version);
            }
            objects.put(object.getMetadata().getName(), object);
        }

        @Override
        public <T extends HasMetadata> T apply(T object) {
            writes++;
            T copy = Serialization.clone(object);
            copy.getMetadata().setUid("uid");
            keep(copy, true);
            return copy;
        }

        @Override
        public <T extends HasMetadata> Optional<T> read(T like) {
            return Optional.empty();
        }

        @Override
        public <T extends HasMetadata> List<T> list(Class<T> kind, ElasticCluster of) {
            return objects.values().stream().map(kind::cast).toList();
        }

        @Override
        public <T extends HasMetadata> Optional<T> get(Class<T> kind, String namespace, String name) {
            return Optional.ofNullable(kind.cast(objects.get(name)));
        }

        @Override
        public <T extends HasMetadata> void remember(Class<T> kind, T written, Optional<T> before) {
            assertThat(objects).containsValue(written);
        }
    }
}
