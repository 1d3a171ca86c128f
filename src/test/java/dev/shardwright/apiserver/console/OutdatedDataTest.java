package dev.shardwright.apiserver.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console never shows an earlier state as the present one. */
@Tag(SuiteShare.FULL)
class OutdatedDataTest extends InBrowser {
    @Test
    void withoutTheOperatorTheVerdictIsThatOfStatus(@TempDir Path folder) throws IOException {
        String namespace = SERVER.newNamespace();
        // This user sees only the Lease of this test.
        Fleet.create("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: reader, namespace: %1$s}
                rules: [{apiGroups: [shardwright.dev, coordination.k8s.io], resources: ["*"], verbs: [get, list]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: reader, namespace: %1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
                subjects: [{kind: User, name: bob}]
                """.formatted(namespace));
        Fleet.createCluster(namespace, "es", "{state: Healthy, cause: all is well}");
        Fleet.operatorSeenAt(namespace, Instant.now().minus(Duration.ofHours(3)));
        SERVER.awaitRight("bob", "list", ElasticCluster.class, namespace);

        browser.open(console("es", "-n", namespace, "--as=bob"));
        browser.await("Conditions");
        assertThat(SERVER.plugin(folder, "shardwright", "status", "es", "-n", namespace, "--as=bob")
                        .output())
                .contains("es: " + text(".verdict h2") + ": " + text(".cause") + "\n");
        assertThat(text(".verdict.unknown")).contains("has not run for 3 hours", "The last verdict: Healthy");
        assertGreyWith("The operator has not run for 3 hours");
        pictures("no-operator");

        go("", "Unknown: 1");
        go("backups", "Schedules");
        assertGreyWith("The operator has not run for 3 hours");

        Fleet.operatorSeenAt(namespace, Instant.now());
        go("", "Healthy: 1");
        assertCurrent();
    }

    @Test
    void requestsThatHangTurnThePageGreyUntilOneIsAnswered() throws IOException {
        browser.open(console("search", "-n", "shop"));
        browser.await("Conditions");
        browser.evaluate("scrollTo(0, document.body.scrollHeight)");
        holdRequests();
        try {
            advance(10);
            assertThat(text("#read")).isEqualTo("Read 10 s ago");
            assertCurrent();

            advance(10);
            assertGreyWith("Kubernetes does not answer, or only slowly. You see the state of 09:41");

            follow("Backups");
            browser.await("Loading");
            assertThat(browser.text()).doesNotContain("search-data-0", "Read 20 s ago");
        } finally {
            releaseRequests();
        }
        browser.await("Repositories");
        assertCurrent();
    }

    @Test
    void aSlowReadCountsFromItsStartAndDoesNotDelayTheNext() throws IOException {
        browser.open(console("-n", "payments"));
        browser.await("ledger");
        holdRequests();
        try {
            refresh();
            browser.evaluate("""
                    const later = setTimeout;
                    void (globalThis.afterRead = new Promise(done => globalThis.setTimeout = (work, time, ...rest) => {
                        if (work.name === 'refresh') done(`${document.getElementById('read').innerText}, the next in ${time} ms`);
                        return later(work, time, ...rest);
                    }));""");
            browser.evaluate("{const now = Date.now(), exact = performance.now();"
                    + " Date.now = () => now + 3000; performance.now = () => exact + 3000}");
        } finally {
            releaseRequests();
        }

        assertThat(browser.evaluate("afterRead").asText()).isEqualTo("Read 3 s ago, the next in 5000 ms");
        assertCurrent();
    }

    @Test
    void thePageOfAnEndedConsoleKeepsItsStateAndReadsNothingFromTheNextOne() throws IOException {
        String link = console("-n", "payments");
        browser.open(link);
        browser.await("ledger");
        endKubectl();
        refresh();
        browser.await("run kubectl shardwright console again. You see the state of 09:41");

        console("-n", "payments", "--port=" + URI.create(link).getPort(), "--context", OTHER_CONTEXT);
        refresh();
        browser.await("Open the link that the new one has printed");
        assertGreyWith("The console of this page has ended");
        assertThat(browser.text()).contains("context production", "ledger");
    }

    private void holdRequests() {
        browser.send("Fetch.enable", Map.of("patterns", List.of(Map.of("urlPattern", "*/data/*"))));
    }

    private void releaseRequests() {
        browser.send("Fetch.disable", Map.of());
    }

    /** Moves the clock of the page. Its timer, and nothing else, then renews the age. */
    private void advance(int seconds) {
        String before = text("#read");
        browser.evaluate("{const now = Date.now(); Date.now = () => now + " + seconds + "000}");
        browser.await(before, false);
    }

    private void assertGreyWith(String notice) {
        assertThat(text("#connection")).contains(notice);
        assertThat(each("#connection", "e.getBoundingClientRect().top > 0")).containsExactly("true");
        assertThat(each("main", "getComputedStyle(e).filter")).containsExactly("grayscale(1)");
    }

    private void assertCurrent() {
        assertThat(text("#connection")).isEmpty();
        assertThat(each("main", "getComputedStyle(e).filter")).containsExactly("none");
    }
}
