package dev.shardwright.base.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.Remedy;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MessageTest {
    private static final Remedies SEARCH = new Remedies("shop", "search");
    private static final Remedy LOG = SEARCH.kubectl("To see its log", "logs", "search-0");

    @Test
    void theTextHasTheCauseTheAdviceAndEachRemedy() {
        assertThat(Message.of("search-0 ends", "Give it more memory", LOG).text())
                .isEqualTo("search-0 ends. Give it more memory. To see its log: kubectl logs search-0 -n shop");
    }

    @Test
    void aCommandInTheCauseIsOnlyText() {
        assertThat(Message.of("its log says: kubectl delete pvc --all -n shop", LOG)
                        .remedies())
                .containsExactly(LOG);
    }

    @Test
    void onlyTheCauseIsShortened() {
        assertThat(Message.of("x".repeat(5000), "Correct it", LOG).text(1500))
                .hasSize(1500)
                .endsWith("x. Correct it. To see its log: " + LOG.text());
    }

    @Test
    void aStoredTextKeepsItsOwnRemediesAndDoesNotRepeatThem() {
        String text = Message.of("search-0 ends", LOG).text();
        Message stored = Message.stored(text, List.of(SEARCH.plugin("To start it", "start"), LOG));

        assertThat(stored.remedies()).containsExactly(LOG);
        assertThat(stored.text()).isEqualTo(text);
    }

    @Test
    void aQuotedCommandIsNotCutWhenTheQuotationIsShortened() {
        Message quoted = Message.stored(Message.of("a".repeat(700), LOG).text(), List.of(LOG));

        assertThat(quoted.withCause(cause -> cause + " " + "b".repeat(740)).text(1000))
                .hasSize(1000)
                .endsWith(LOG.sentence())
                .containsOnlyOnce("kubectl");
    }

    @Test
    void tooManyCommandsForAConditionAreLeftOutAsAWhole() {
        List<Remedy> all = IntStream.range(0, 2000)
                .mapToObj(i -> SEARCH.kubectl("To look", "logs", "search-" + i))
                .toList();
        String text = new Message("pods end", "", all).text(1500);

        assertThat(text).hasSizeLessThan(32_768).startsWith("pods end. ").endsWith("-n shop");
        assertThat(Message.stored(text, all).cause()).isEqualTo("pods end.");
    }

    @Test
    void wordsAreQuotedForAShellAndTheNamespaceStandsBeforeTheArgumentsOfAProgram() {
        assertThat(SEARCH.kubectl("To look", "exec", "search-0", "--", "ls", "it's *")
                        .text())
                .isEqualTo("kubectl exec search-0 -n shop -- ls 'it'\\''s *'");
    }
}
