package dev.shardwright.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.kubernetes.ClusterCommands;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A status lists the commands of its messages as words. */
class MessageCommandsTest {
    private static final ClusterCommands COMMANDS = new ClusterCommands("shop", "es");

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
            See kubectl describe pod a.b -n shop. Then wait => kubectl,describe,pod,a.b,-n,shop
            Run kubectl annotate esc a x/y- -n shop to end it => kubectl,annotate,esc,a,x/y-,-n,shop
            with `kubectl delete pod a --grace-period=1 -n shop`. => kubectl,delete,pod,a,--grace-period=1,-n,shop
            kubectl exec -it a -n shop -- bash (see docs/a.md) => kubectl,exec,-it,a,-n,shop,--,bash
            kubectl get esc -n a && kubectl get pvc -n b => kubectl,get,esc,-n,a;kubectl,get,pvc,-n,b
            kubectl get has failed so run kubectl get pvc -n b => kubectl,get,pvc,-n,b
            """)
    void aCommandEndsWithItsNamespace(String message, String words) {
        assertThat(MessageCommands.in(Stream.of(message)).stream()
                        .map(remedy -> String.join(",", remedy.command()))
                        .collect(Collectors.joining(";")))
                .isEqualTo(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a?v", "it's", "{\"a\": \"b -n c. d\"}", "$(id) `id` \\", "café", "''"})
    void eachWordComesBackAsItWasWritten(String word) {
        String command = COMMANDS.es("GET", word);

        assertThat(MessageCommands.in(Stream.of("Run " + command + ". Then wait", command)))
                .containsExactly(new Remedy(
                        null, List.of("kubectl", "shardwright", "es", "es", "GET", word, "-n", "shop"), command));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "so kubectl drain waits for a -n b",
                "kubectl get pods. Then use -n shop",
                "kubectl get pods --server=https://example.org -n shop",
                "kubectl get pods '-shttps://example.org' -n shop",
                "kubectl replace --filename=https://example.org -n shop",
                "kubectl get $(id) -n shop",
                "kubectl shardwright es es PUT /a '{\"a\": … 1}' -n shop",
                "kubectl shardwright restore es a … z -n shop"
            })
    void otherTextAndAShortenedCommandAreNoRemedy(String message) {
        assertThat(MessageCommands.in(Stream.of(message))).isEmpty();
    }

    @Test
    void aStoredStatusHasThemAndEqualsTheOneThatWasWritten() {
        ElasticClusterStatus status = ElasticClusterStatusBuilder.builder()
                .conditions(List.of(new ConditionBuilder()
                        .withMessage("see " + COMMANDS.plugin("why"))
                        .build()))
                .keptCopies(List.of(new KeptCopy("a", "1 kB", COMMANDS.es("DELETE", "/a"))))
                .build();
        KubernetesSerialization json = new KubernetesSerialization();

        String stored = json.asJson(status);

        assertThat(stored)
                .contains("[\"kubectl\",\"shardwright\",\"why\",\"es\",\"-n\",\"shop\"]", "\"DELETE\",\"/a\"");
        assertThat(json.unmarshal(stored, ElasticClusterStatus.class)).isEqualTo(status);
    }
}
