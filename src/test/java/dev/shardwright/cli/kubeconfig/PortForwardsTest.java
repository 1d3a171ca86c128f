package dev.shardwright.cli.kubeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.target.Target;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PortForwardsTest {
    private static final PodLogin LOGIN = login(9200, "first");

    private final Set<Integer> open = new HashSet<>();
    private final List<Target> closedClients = new ArrayList<>();
    private final PortForwards<Target> forwards = new PortForwards<>(
            new KubernetesAccess(null, "default", (pod, port) -> start()), target -> target, closedClients::add);
    private int started;
    private int mostOpen;

    @Test
    void anotherLoginKeepsThePortAndTheEarlierClient() {
        Target first = forwards.to(pod(0), LOGIN);
        Target second = forwards.to(pod(0), login(9200, "second"));

        assertThat(started).isEqualTo(1);
        assertThat(second).isNotEqualTo(first);
        assertThat(forwards.to(pod(0), LOGIN)).isSameAs(first);
        assertThat(closedClients).isEmpty();

        forwards.close();
        assertThat(closedClients).containsExactlyInAnyOrder(first, second);
        assertThat(open).isEmpty();
    }

    @Test
    void anotherPortAnotherPodOrAnEndedForwardGetsANewOne() {
        forwards.to(pod(0), login(9201, "first"));
        forwards.to(pod(0), LOGIN);
        Pod replaced = pod(0);
        replaced.getMetadata().setUid("other");
        forwards.to(replaced, LOGIN);
        open.clear();
        forwards.to(replaced, LOGIN);

        assertThat(started).isEqualTo(4);
        assertThat(mostOpen).isEqualTo(1);
        assertThat(closedClients).hasSize(3);
    }

    @Test
    void aSecondPollOfFewNodesStartsNothing() {
        poll(16);
        poll(16);

        assertThat(started).isEqualTo(16);
    }

    @Test
    void manyNodesShareTheLastForward() {
        poll(50);
        poll(50);

        assertThat(mostOpen).isEqualTo(16);
        assertThat(started).isEqualTo(50 + 35);
    }

    @Test
    void aKeptClientOutlastsAPollOfManyNodes() {
        poll(50);
        Target contact = forwards.to(pod(30), LOGIN);
        forwards.keep(pod(30));
        poll(50);

        assertThat(closedClients).doesNotContain(contact);
        assertThat(mostOpen).isEqualTo(16);
    }

    private void poll(int nodes) {
        IntStream.range(0, nodes).forEach(number -> forwards.to(pod(number), LOGIN));
    }

    private PodPort start() {
        Integer port = ++started;
        open.add(port);
        mostOpen = Math.max(mostOpen, open.size());
        return new PodPort("127.0.0.1", port, () -> open.contains(port), () -> open.remove(port));
    }

    private static PodLogin login(int port, String password) {
        return new PodLogin("es-http", port, PodLogin.elastic(Optional.of(password)), Optional.empty());
    }

    private static Pod pod(int number) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("node-" + number)
                .withNamespace("default")
                .withUid("uid-" + number)
                .endMetadata()
                .build();
    }
}
