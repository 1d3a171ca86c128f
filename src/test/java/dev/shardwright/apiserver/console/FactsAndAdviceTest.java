package dev.shardwright.apiserver.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No state hides another, nothing unknown is shown as a fact, and advice fits the state. */
@Tag(SuiteShare.FULL)
class FactsAndAdviceTest extends InBrowser {
    private static final String FORMED = "Bootstrapped True Formed";
    private static final String RUNNING =
            "health: green, nodes: 1/1, " + conditions(FORMED, "Ready True AllNodesReady");

    private String namespace;

    @BeforeEach
    void newNamespace() {
        namespace = SERVER.newNamespace();
    }

    @Test
    void aFailedRunDoesNotHideThatItsScheduleIsSuspended(@TempDir Path folder) throws IOException {
        cluster("es", "", RUNNING);
        repository("backups", "es", "Ready True Verified");
        schedule(
                "failed",
                "backups",
                "suspend: true,",
                conditions("Ready True Suspended", "Protected False LastRunFailed"));
        schedule(
                "stalled",
                "backups",
                "suspend: true,",
                conditions("Ready False InvalidSpec", "Stalled True InvalidSpec"));
        schedule(
                "fine",
                "backups",
                "suspend: true,",
                conditions("Ready True Suspended", "Protected True LastRunSucceeded"));
        schedule("active", "backups", "", conditions("Ready True Scheduled", "Protected False LastRunFailed"));
        open("es");

        for (String view : List.of("elasticclusters/" + namespace + "/es", "backups")) {
            go(view, "stalled");
            assertThat(row(namespace + "/failed"))
                    .contains("Suspended", "Last run failed")
                    .doesNotContain("in 19 min");
            assertThat(row(namespace + "/stalled")).contains("Suspended", "Invalid spec");
            assertThat(row(namespace + "/fine")).containsOnlyOnce("Suspended");
            assertThat(row(namespace + "/active")).contains("in 19 min").doesNotContain("Suspended");
        }
        pictures("suspended-list");

        go("snapshotschedules/" + namespace + "/failed", "No run starts");
        pictures("suspended");
        Process shell = SERVER.pluginCommand(folder)
                .command("bash", "-c", text("article code").replace(" --context=production", ""))
                .redirectErrorStream(true)
                .start();
        assertThat(shell.getInputStream()).asString(UTF_8).contains("failed patched");
        refresh();
        browser.await("No run starts", false);
        assertNoErrorsOrExternalRequests();
    }

    @Test
    void aNamespaceThatCannotExistIsNoMissingInstallation() throws IOException {
        browser.open(console("-n", "payments"));
        browser.await("ledger");
        for (String name : List.of("Co-a", "co_a", "co a", "co.a", "absent")) {
            enterNamespace(name);
            browser.await("There is no namespace " + name + ".");
        }
        go("elasticclusters/Shop/search", "There is no namespace Shop.");
        go("elasticclusters/shop/absent", "This resource does not exist");
    }

    @Test
    void anotherNamespaceLeavesAResourceAndKeepsAList() throws IOException {
        browser.open(console("search", "-n", "shop"));
        browser.await("Conditions");
        enterNamespace("payments");
        browser.await("ledger");

        go("elasticclusters/payments/absent", "This resource does not exist");
        enterNamespace("payments");
        browser.await("ledger");

        go("backups", "ledger-daily");
        enterNamespace("shop");
        browser.await("before-upgrade");
    }

    @Test
    void anIndexThatWasNotCountedDoesNotHideTheOthers() throws IOException {
        openCluster("restoring");
        enterIndex("*");
        assertThat(each(".chart .count", "e.textContent")).containsExactly("1.8K+", "2K", "1");
        browser.evaluate("document.querySelector('[role=slider]').focus()");
        browser.press("Home");
        assertThat(text(".which")).contains("1,800 documents", "Not counted: closed");
        showHistory("not-counted");

        enterIndex("closed");
        assertThat(text(".which")).contains("Not counted: closed").doesNotContain("documents");
        assertThat(each(".chart use", "e.href.baseVal")).containsOnly("#unknown");
        assertThat(restores()).singleElement().asString().contains("--to");
    }

    @Test
    void aNameThatASnapshotLacksIsNoEmptyIndex() throws IOException {
        openCluster("restoring");
        for (String names : List.of("order", "orders-alias", "nothing-*", "constructor", "orders typo")) {
            enterIndex(names);
            assertThat(text(".run"))
                    .contains("Not in this snapshot: " + names.replace("orders ", ""), "not an alias")
                    .doesNotContain("No documents");
            assertThat(restores()).as(names).isEmpty();
        }
        enterIndex("order");
        assertThat(text(".run")).doesNotContain("0 documents");
        showHistory("not-in-snapshot");

        enterIndex("orders");
        assertThat(text(".run")).contains("No documents of orders");
        assertThat(restores()).hasSize(2);
    }

    @Test
    void aDataStreamIsRestoredOnlyUnderAnotherName() throws IOException {
        openCluster("restoring");
        for (String names : List.of("logs", "log*", "orders logs", ".ds-logs-000001")) {
            enterIndex(names);
            assertThat(restores()).as(names).singleElement().asString().contains("--to 'restored-*'");
        }
    }

    @Test
    void eachOfferedBackupIsAccepted(@TempDir Path folder) throws IOException {
        cluster("es", "", RUNNING);
        repository("first", "es", "Ready True Verified");
        repository("second", "es", "Ready True Verified");
        repository("broken", "es", "Ready False BucketMissing");
        schedule("hourly", "first", "", conditions("Ready True Scheduled"));
        schedule("nightly", "first", "", conditions("Ready True Scheduled"));
        open("es");

        List<String> backups =
                offered().stream().filter(line -> line.startsWith("backup")).toList();
        assertThat(backups)
                .containsExactlyInAnyOrder(
                        "backup es --schedule hourly", "backup es --schedule nightly", "backup es --repository second");
        for (String line : backups) {
            assertThat(SERVER.plugin(folder, ("shardwright " + line + " --dry-run -n " + namespace).split(" ", -1))
                            .output())
                    .contains("kind: Snapshot");
        }
    }

    @Test
    void aClusterOffersOnlyTheCommandsThatItsStateAllows() throws IOException {
        cluster("running", "", RUNNING);
        cluster("paused", "paused: true,", RUNNING);
        cluster("both", "paused: true, hibernate: true,", conditions(FORMED, "Ready False Hibernated"));
        cluster("forming", "", conditions("Bootstrapped False Forming", "Ready False NotFormed"));
        cluster("standby", "", "health: green, " + conditions(FORMED, "Ready False Standby"));
        for (String name : List.of("running", "paused", "both", "forming", "standby")) {
            repository(name, name, "Ready True Verified");
        }
        open("running");

        assertThat(verbsOf("running")).containsExactly("why", "backup", "snapshots", "stop");
        assertThat(verbsOf("paused")).containsExactly("why", "backup", "snapshots", "resume");
        assertThat(verbsOf("both")).containsExactly("why", "resume");
        assertThat(verbsOf("forming")).containsExactly("why");
        assertThat(verbsOf("standby")).containsExactly("why", "snapshots", "stop");
    }

    @Test
    void aDrillHasOneJudgement() throws IOException {
        cluster("es", "", RUNNING);
        repository("backups", "es", "Ready True Verified");
        String proven = conditions("Ready True Scheduled") + ", lastProof: {name: drill, at: '2026-03-12T09:00:00Z'}";
        schedule("partly", "backups", "", proven);
        schedule("damaged", "backups", "", proven + ", kept: 2, inDoubt: 2");
        create(
                "Restore",
                "drill, labels: {shardwright.dev/schedule: partly}",
                "snapshotRef: {name: a}",
                "startedAt: '2026-03-12T09:00:00Z', finishedAt: '2026-03-12T09:00:00Z', "
                        + conditions("Succeeded True PartlyVerified"));
        open("es");

        assertThat(text("#history")).contains("Partly verified", "its message").doesNotContain("in doubt");
        assertThat(row(namespace + "/partly")).contains("41 min ago");
        assertThat(row(namespace + "/damaged")).contains("in doubt").doesNotContain("41 min ago");

        schedule("failing", "backups", "", proven + ", lastFailedDrill: {name: later, at: '2026-03-12T09:30:00Z'}");
        go("backups", "failing");
        assertThat(row(namespace + "/failing")).contains("41 min ago", "a later drill failed");
        assertThat(row(namespace + "/damaged")).contains("in doubt");
    }

    @Test
    void backupsAndSnapshotsLeadToTheRestoreOfTheirCluster() throws IOException {
        openCluster("restoring");
        String cluster = "#/elasticclusters/on-call/restoring";
        go("backups", "Repositories");
        assertThat(each("[aria-label=Snapshots] a", "e.hash")).contains(cluster);
        assertThat(each("[aria-label=Repositories] a", "e.hash")).contains(cluster);

        go("snapshots/on-call/first", "To restore an index, open the cluster restoring");
        assertThat(each("main a", "e.hash")).contains(cluster);
    }

    @Test
    void withoutAReadyNodeThereIsNoHealthAndNoMaster() throws IOException {
        cluster(
                "es",
                "",
                "health: green, nodes: 0/1, plan: [{node: es-a-0, state: Stopping, intent: Restart, master: true}]");
        create("Kibana", "new", "clusterRef: {name: es}", "");
        repository("backups", "es", "Ready True Verified");
        open("es");
        assertThat(browser.text()).contains("0/1", "The status has none yet").doesNotContain("green", "elected master");

        go("kibanas", "new");
        assertThat(browser.text()).doesNotContain("0/0");
        go("backups", "by 1 node");
        assertThat(browser.text()).doesNotContain("1 nodes", "No row has");
        browser.press("/");
        browser.type("no such text");
        browser.await("No row has the text of the filter");
    }

    @Test
    void aNarrowScreenHasAllTabsAndWholeOptions(@TempDir Path folder) throws IOException {
        cluster("es", "", RUNNING);
        Path file = Files.writeString(
                folder.resolve("a-kubeconfig-with-a-long-name"),
                SERVER.kubectl("config", "view", "--raw").output());
        show(360, 740, "light");
        browser.open(consoleWith(file.toString(), "es", "-n", namespace));
        browser.await("Conditions");

        assertThat(each("nav a", "e.getBoundingClientRect().right <= 360")).containsOnly("true");
        assertThat(each(".commands code span", "e.textContent.startsWith('--kubeconfig') && e.offsetHeight < 20"))
                .contains("true");
        picture(SCREENSHOTS.resolve("narrowest.png"), 360, 740, "light");
    }

    @Test
    void withoutTheOperatorNoStatusIsThePresent() throws IOException {
        cluster("es", "", RUNNING + ", plan: [{node: es-a-0, state: Member, intent: Keep}]");
        repository("backups", "es", "Ready True Verified");
        schedule("nightly", "backups", "", conditions("Ready True Scheduled"));
        String spec = "repositoryRef: {name: backups}";
        create(
                "Snapshot",
                "done",
                spec,
                "finishedAt: '2026-03-12T09:00:00Z', " + conditions("Succeeded True Completed"));
        create("Snapshot", "open", spec, "percent: 40, " + conditions("Succeeded Unknown Running"));
        // This user sees only the Lease of this test.
        SERVER.kubectl(
                "create", "rolebinding", "carol", "-n", namespace, "--clusterrole=cluster-admin", "--user=carol");
        SERVER.awaitRight("carol", "list", ElasticCluster.class, namespace);
        Fleet.operatorSeenAt(namespace, Instant.now().minus(Duration.ofHours(3)));
        browser.open(console("es", "-n", namespace, "--as=carol"));
        browser.await("Conditions");

        assertThat(text(".top")).contains("unknown", "last seen 1/1").doesNotContain("green");
        assertThat(each(".plan .icon.good", "e.tagName")).isEmpty();
        assertThat(offered()).containsExactly("why es", "snapshots backups");
        pictures("no-operator-cluster");

        go("backups", "Repositories");
        assertThat(row(namespace + "/nightly")).contains("Unknown").doesNotContain("Ready", "in 19 min");
        assertThat(row(namespace + "/open")).contains("Unknown").doesNotContain("Running", "40 %");
        assertThat(row(namespace + "/done")).contains("Completed");
        pictures("no-operator-backups");
        go("snapshotrepositories/" + namespace + "/backups", "The operator does not run");

        Fleet.operatorSeenAt(namespace, Instant.now());
        go("backups", "Fine: 2");
        assertThat(row(namespace + "/nightly")).contains("Ready", "in 19 min");
    }

    private void open(String cluster) throws IOException {
        browser.open(console(cluster, "-n", namespace));
        browser.await("Conditions");
    }

    private void enterNamespace(String name) {
        browser.evaluate("document.querySelector('[name=namespace]').select()");
        browser.type(name);
        browser.press("Enter");
    }

    private void showHistory(String name) throws IOException {
        browser.evaluate("document.getElementById('history').scrollIntoView()");
        picture(SCREENSHOTS.resolve(name + ".png"), 1280, 800, "light");
    }

    private List<String> restores() {
        return each(".restore [data-copy]", "e.dataset.copy");
    }

    /** The commands of the section Commands, without the program and the place. */
    private List<String> offered() {
        return each(".commands [data-copy]", "e.dataset.copy.replace(/^kubectl shardwright | -n .*/g, '')");
    }

    private List<String> verbsOf(String cluster) {
        go("elasticclusters/" + namespace + "/" + cluster, "Conditions");
        return offered().stream().map(line -> line.split(" ", 2)[0]).toList();
    }

    private void cluster(String name, String spec, String status) {
        create(
                "ElasticCluster",
                name,
                spec
                        + " version: 9.5.3, nodePools: [{name: a, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]",
                "verdict: {state: Healthy, cause: all is well}, " + status);
    }

    private void repository(String name, String cluster, String ready) {
        create(
                "SnapshotRepository",
                name,
                "clusterRef: {name: %s}, s3: {bucket: %s}".formatted(cluster, name),
                "verifiedAt: '2026-03-12T08:00:00Z', verifiedNodes: 1, " + conditions(ready));
    }

    private void schedule(String name, String repository, String spec, String status) {
        create(
                "SnapshotSchedule",
                name,
                spec + " schedule: '@hourly', template: {spec: {repositoryRef: {name: " + repository + "}}}",
                "nextRun: '2026-03-12T10:00:00Z', " + status);
    }

    private void create(String kind, String name, String spec, String status) {
        Fleet.create("""
                apiVersion: shardwright.dev/v1alpha1
                kind: %s
                metadata: {namespace: %s, name: %s}
                spec: {%s}
                status: {observedGeneration: 1, %s}
                """.formatted(kind, namespace, name, spec, status));
    }

    /** Each is given as "Type Status Reason". */
    private static String conditions(String... conditions) {
        return Stream.of(conditions)
                .map(condition -> (Object[]) condition.split(" ", 3))
                .map(
                        "{type: %s, status: '%s', reason: %s, message: its message, lastTransitionTime: '2026-03-12T08:00:00Z'}"
                                ::formatted)
                .collect(Collectors.joining(", ", "conditions: [", "]"));
    }
}
