package dev.shardwright.cli.preview.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.KubeBinaries;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.kubeconfig.PodPort;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(KubeBinaries.TAG)
class ForwardedPodsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            none   | 3 nodes                              | 3
            node-0 | 2 nodes                              | 2
            node-. | node-2: no port-forward: no kubelet | 0
            """)
    void aPreviewAsksAFewOfManyPodsAndNeedsOnlyOne(String unreachable, String result, int ports) {
        List<String> closed = new ArrayList<>();
        PodPort.Opener opener = (pod, port) -> {
            if (pod.getName().matches(unreachable)) {
                throw new PodPort.UnreachableException("no kubelet");
            }
            return new PodPort("127.0.0.1", port, () -> true, () -> closed.add(pod.getName()));
        };

        String answer = ElasticsearchReading.forwarded(
                new ObjectMetaBuilder().withName("es").withNamespace("default").build(),
                IntStream.range(0, 100).mapToObj(ForwardedPodsTest::pod).toList(),
                new KubernetesAccess(
                        dev.shardwright.apiserver.ApiServer.shared().client(), "default", opener),
                nodes -> nodes.size() + " nodes",
                why -> why);

        assertThat(answer).isEqualTo(result);
        assertThat(closed).hasSize(ports);
    }

    private static Pod pod(int number) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("node-" + number)
                .withNamespace("default")
                .withUid("uid-" + number)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withPodIP("192.0.2." + number)
                .endStatus()
                .build();
    }
}
