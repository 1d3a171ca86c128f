package dev.shardwright.base.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.Remedy;
import java.util.List;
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
    void wordsAreQuotedForAShellAndTheNamespaceStandsBeforeTheArgumentsOfAProgram() {
        assertThat(SEARCH.kubectl("To look", "exec", "search-0", "--", "ls", "it's *")
                        .text())
                .isEqualTo("kubectl exec search-0 -n shop -- ls 'it'\\''s *'");
    }
}
