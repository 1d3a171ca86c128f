package dev.shardwright.apiserver.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.util.ShortText;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page of a cluster shows the verdict of the operator and its facts, each of them once. */
@Tag(SuiteShare.FULL)
class ClusterPageTest extends InBrowser {
    @Test
    void aScheduleThatNeverRunsIsInTheVerdictOfAGreenCluster() throws IOException {
        openCluster("stuck");
        assertThat(text(".verdict")).containsSubsequence("Needs action", "nightly", "has 4 fields", "Invalid schedule");
        assertThat(text(".verdict"))
                .containsOnlyOnce("does not have order-reader")
                .containsOnlyOnce("has 4 fields");
        assertThat(each(".cause a", "e.hash")).containsExactly("#/snapshotschedules/on-call/nightly");
        assertThat(each(".problems a", "e.hash"))
                .containsExactly(
                        "#/snapshotschedules/on-call/nightly",
                        "#/elasticusers/on-call/shop",
                        "#/elasticusers/on-call/reports",
                        "#/elasticusers/payments/invoices");
        assertThat(text(".problems")).contains("kubectl describe secret invoices -n payments");

        go("", "Unavailable: 1");
        assertThat(each(".tally li", "e.innerText"))
                .containsExactly("Unavailable: 1", "Needs action: 1", "Unknown: 1", "Working: 1", "Healthy: 1");
        assertThat(each("tbody .title a", "e.innerText"))
                .containsExactly("red", "stuck", "earlier", "restoring", "year");
        assertThat(row("on-call/stuck")).contains("Needs action", "has 4 fields");
        assertNoErrorsOrExternalRequests();
    }

    @Test
    void workHasBarsAndNodesHaveTheirFacts() throws IOException {
        browser.open(console("search", "-n", "shop"));
        browser.await("Conditions");
        assertThat(browser.text())
                .containsOnlyOnce("1 of 6 nodes restarted")
                .containsOnlyOnce("orders-2026.03[5] to recover");
        assertThat(each("progress", "e.value")).containsExactly("16", "63");
        assertThat(each("meter", "e.value")).containsExactly("60", "70", "55", "5", "5", "5");
        assertThat(each("td[data-label=Restarts]", "e.innerText")).containsExactly("0", "2", "0", "0", "0", "0");
        assertThat(row("search-master-1")).contains("elected master");
        assertThat(browser.text()).containsOnlyOnce("elected master");
        assertThat(row("search-data-1")).contains("data, ingest", "70 %", "the same as search-data-0");
        assertThat(browser.text()).doesNotContain("watermark");

        Fleet.createAllStates();
        go("elasticclusters/on-call/red", "red-node-1");
        assertThat(row("red-node-1")).contains("90 %", "at the high watermark");
    }

    @Test
    void whatTheOperatorDoesNotKnowIsNotShownAsZero() throws IOException {
        openCluster("restoring");
        assertThat(each("progress", "e.position")).containsExactly("0.28", "-1");

        go("elasticclusters/on-call/red", "red-node-2");
        assertThat(each("meter", "e.ariaLabel")).containsExactly("Disk of red-node-0", "Disk of red-node-1");
    }

    @Test
    void withoutAVerdictNoClusterIsCalledHealthy() throws IOException {
        openCluster("earlier");
        assertThat(text(".verdict.unknown")).contains("Unknown", "the status has no verdict");
        assertThat(each("th", "e.innerText")).doesNotContain("Roles", "Disk", "Restarts");
        assertNoErrorsOrExternalRequests();
    }

    @Test
    void aVerdictOnAnEarlierSpecIsShownAsThat() throws IOException {
        String namespace = SERVER.newNamespace();
        Fleet.createCluster(namespace, "es", "{state: Healthy, cause: all is well}");
        browser.open(console("es", "-n", namespace));
        browser.await("Conditions");
        assertThat(text(".verdict.good")).contains("Healthy").doesNotContain("not read");

        SERVER.kubectl(
                "patch", "esc", "es", "-n", namespace, "--type=merge", "-p", "{\"spec\": {\"hibernate\": true}}");
        refresh();
        browser.await("has not read the last change of the spec");
        assertThat(text(".verdict.unknown")).contains("The last verdict: Healthy", "all is well");
    }

    @Test
    void aMessageInSeveralFieldsIsShownOnce() throws IOException {
        openCluster("restoring");
        assertThat(browser.text()).containsOnlyOnce("stop and wait for you").containsOnlyOnce("much less data");

        go("elasticclusters/on-call/red", "red-node-2");
        assertThat(browser.text()).containsOnlyOnce("exit code 137").containsOnlyOnce("orders[0] has no copy");

        // Three conditions, the plan, waitingFor and an event have this one. The verdict has only its first sentence.
        go("elasticclusters/payments/audit", "audit-node-3");
        assertThat(browser.text()).containsOnlyOnce("6 Insufficient memory").containsOnlyOnce("Add a host");
        assertThat(text(".timeline")).containsPattern("09:20\\s+NodesUnschedulable");
    }

    @Test
    void aShortenedCauseIsShownWholeAndOnce() throws IOException {
        String message = "pool a: unknown setting [search.default_allow_partial_result]"
                + ", and more of the same sentence".repeat(12) + ". Read its log: kubectl logs trial-0";
        String namespace = SERVER.newNamespace();
        Fleet.create("""
                apiVersion: shardwright.dev/v1alpha1
                kind: ElasticCluster
                metadata: {name: es, namespace: %1$s}
                spec: {version: 9.5.3, nodePools: [{name: a, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]}
                status:
                  observedGeneration: 1
                  verdict: {state: Unavailable, cause: "%2$s", message: "the cluster does not answer: %3$s"}
                  conditions: [{type: Stalled, status: "True", reason: TrialFailed, message: "%3$s", lastTransitionTime: "2026-03-12T09:00:00Z"}]
                """.formatted(namespace, ShortText.of("the cluster does not answer: " + message, 300), message));
        browser.open(console("es", "-n", namespace));
        browser.await("Conditions");
        assertThat(browser.text()).containsOnlyOnce("unknown setting").containsOnlyOnce("Read its log");
        assertThat(text(".cause"))
                .startsWith("the cluster does not answer: " + message.substring(0, message.indexOf(". Read")));
    }

    @Test
    void aMessageAboutAnotherNodeIsNoRepetition() throws IOException {
        openCluster("red");
        assertThat(browser.evaluate("""
                import('./messages.js').then(({ShownMessages}) => {
                    const said = new ShownMessages();
                    said.once('waits for node-12. Add a host (1+1)');
                    return [said.once('waits for node-1'), said.once('waits for node-3. Add a host (1+1)'), said.once('waits for node-12')].join('|');
                })""").asText()).isEqualTo("waits for node-1|waits for node-3. Add a host (1+1)|");
    }

    @Test
    void theTimelineDatesNoMessageByAnEarlierTransition() throws IOException {
        // Stalled has been False since 07:30. Its reason and message are about a snapshot of 09:20.
        openCluster("restoring");
        assertThat(text(".timeline"))
                .containsPattern("07:30\\s+Stalled became False")
                .doesNotContain("ActionRecommended", "recovery");
        assertThat(each(".timeline .icon.good", "e.tagName")).isEmpty();
        assertThat(text(".timeline")).as("events of one second").containsSubsequence("Third", "Second", "First");

        go("timeline", "Snapshot in on-call");
        assertThat(browser.text())
                .doesNotContain("ActionRecommended", "much less data")
                .containsPattern("09:20\\s+Completed after-the-release");
    }

    @Test
    void pagesOfTheManualAreLinks() throws IOException {
        openCluster("restoring");
        assertThat(each(".loss a[target]", "e.href"))
                .containsExactly(
                        "https://github.com/shardwright/shardwright/blob/main/docs/disaster-recovery.md#what-a-loss-would-cost");
        assertThat(browser.evaluate("""
                import('./messages.js').then(({message}) => message('https://other.example/docs/a.md, my-docs/b.md, docs/../../c.md')
                    .filter(part => part instanceof Element).length)""").asInt(-1)).isZero();
        assertNoErrorsOrExternalRequests();
    }
}
