package dev.shardwright.apiserver.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code kubectl shardwright console} shows the resources of the API server in a browser, with the permissions of
 * the user. {@code make screenshots} writes the images of the documentation.
 */
class ConsoleTest extends InBrowser {
    @Test
    void clustersThatNeedAttentionComeFirst() throws IOException {
        browser.open(console("-A"));
        browser.await("recommendations");

        assertThat(row("payments/audit"))
                .contains("Needs action", "payments", "3/4", "no schedule", "6 Insufficient memory");
        assertThat(row("logging/logs")).contains("Needs action", "add the missing data", "2 days ago", "4 days ago");
        assertThat(row("shop/search")).contains("Working", "yellow", "9.5.1", "1 of 6 nodes restarted");
        assertThat(row("logging/load-test")).contains("Stopped");
        assertThat(row("payments/ledger")).contains("Healthy", "green");
        assertThat(browser.text()).contains("context production", "Read 0 s ago");
        // Other tests have clusters too.
        assertThat(browser.evaluate("[...document.querySelectorAll('tbody .title a')].map(a => a.hash).join(' ')")
                        .asText())
                .containsSubsequence(
                        "/payments/audit", "/logging/logs", "/shop/search", "/logging/load-test", "/payments/ledger");
        assertNoErrorsOrExternalRequests();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aClusterShowsWhatEachNodeWaitsForAndWhatToDo() throws IOException {
        browser.open(console("search", "-n", "shop"));
        browser.await("OtherNodesOutdated");
        assertThat(row("search-data-0"))
                .contains("Restart", "ClusterNotHealthy", "orders-2026.03[2]", "worker-1", "500Gi fast");
        assertThat(row("search-data-2")).contains("Changed");
        assertThat(browser.text())
                .contains("9.5.1, to be 9.5.3", "data-search-old-0", "Sep 2, 2026")
                .contains("5 of 6 nodes are in the cluster");

        go("elasticclusters/payments/audit", "What to do: check capacity, taints");
        assertThat(text(".conditions")).containsPattern("Stalled\\s+True for 21 min");
        assertNoErrorsOrExternalRequests();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void clustersShowWhatALossWouldCost() throws IOException {
        browser.open(console("-A"));
        browser.await("recommendations");
        assertThat(row("shop/search")).contains("41 min ago").doesNotContain("Overdue");
        assertThat(row("logging/logs")).contains("Stops", "Overdue", "23 missing");
        assertThat(row("payments/ledger")).contains("6 h ago", "needs restoreFrom");

        go("elasticclusters/shop/search", "What a loss would cost");
        assertThat(text(".loss"))
                .contains("The changes of the last 41 min", "hourly-20260312-0900", "hourly-20260311-1700")
                .containsPattern("Excluded\\s+cache");

        go("elasticclusters/logging/logs", "A recovery needs your choice");
        assertThat(browser.text()).contains("data stream traces, feature security and 21 more", "add the missing data");

        go("elasticclusters/payments/ledger", "What a loss would cost");
        assertThat(text(".loss")).contains("A recovery needs your choice", "needs spec.restoreFrom");
        assertNoErrorsOrExternalRequests();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void backupsRestoresMigrationsAndKibanaHaveViews() throws IOException {
        browser.open(console("-n", "shop"));
        browser.await("recommendations");
        assertThat(browser.text()).doesNotContain("audit");

        follow("Backups");
        browser.await("before-upgrade");
        assertThat(row("shop/hourly")).contains("38 min ago", "4 h ago", "in 19 min", "168");
        assertThat(row("shop/hourly-20260311-1700")).contains("Partial");
        assertThat(row("shop/old-orders")).contains("Delete orders-2025.03 in 19 days", "14");

        follow("Restores and migrations");
        browser.await("from-amazon");
        assertThat(row("shop/orders-of-monday")).contains("Restoring", "63 %, 3m left");
        assertThat(row("shop/hourly-drill-20260312-0500")).contains("Verified", "48,211,094 documents");
        assertThat(row("shop/from-amazon")).contains("Catching up");

        follow("Kibana");
        browser.await("https://kibana.shop.example.org");

        follow("Timeline");
        browser.await("Copied became True");
        assertThat(browser.text()).contains("Mar 12, 2026");
        for (String page : List.of(
                "snapshotrepositories/shop/backups",
                "snapshotschedules/shop/hourly",
                "snapshots/shop/hourly-20260311-1700",
                "restores/shop/orders-of-monday",
                "migrations/shop/from-amazon",
                "indexlifecycles/shop/old-orders",
                "kibanas/shop/shop")) {
            go(page, "Conditions");
            browser.await(page.substring(page.lastIndexOf('/') + 1));
        }
        assertNoErrorsOrExternalRequests();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void contentShowsWhatIsRefusedAndWhatWouldChangeButNoBody() throws IOException {
        browser.open(console("-n", "shop"));
        browser.await("recommendations");
        follow("Content and users");
        browser.await("catalog");
        assertThat(row("shop/catalog")).contains("Object refused", "search", "1 of 3", "ingestPipelines/prices");

        follow("catalog");
        browser.await("Would change");
        assertThat(browser.text())
                .contains(
                        "Update indexTemplates/products", "with name [<img src=x>]", "What to do: correct each object")
                .doesNotContain("in-the-body");
        assertThat(browser.evaluate("document.querySelectorAll('main img').length")
                        .asInt())
                .isZero();
        assertNoErrorsOrExternalRequests();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void usersShowTheirRolesAndRotationAndAreOnThePageOfTheirCluster() throws IOException {
        browser.open(console("search", "-n", "shop"));
        browser.await("storefront");
        assertThat(browser.text()).contains("catalog", "invoices", "Role missing");

        follow("invoices");
        browser.await("What to do: create the role");
        assertThat(browser.text()).contains("API key").containsPattern("order-reader\\s+missing");
        assertThat(browser.evaluate("document.querySelector('.facts a').hash").asText())
                .isEqualTo("#/elasticclusters/shop/search");

        go("content", "Next rotation");
        assertThat(row("shop/storefront")).contains("Ready", "shop-writer, viewer", "10 days ago", "in 80 days");
        assertNoErrorsOrExternalRequests();
    }

    /** Each line has a kind, its conditions, and the state that the page shows. */
    @Tag(SuiteShare.FULL)
    @Test
    void conditionsDetermineTheDisplayedState() throws IOException {
        browser.open(console("-n", "shop"));
        browser.await("recommendations");
        for (String line : """
                Kibana | Ready=False:Stopped                                           | idle: Stopped
                Kibana | Ready=False:PodsFailing Stalled=True:OOMKilled                | bad: OOM killed
                SnapshotRepository | Ready=Unknown:Verifying                           | busy: Verifying
                SnapshotRepository | Ready=False:WrongKey                              | bad: Wrong key
                SnapshotSchedule | Ready=True:Scheduled Protected=False:LastRunFailed  | bad: Last run failed
                SnapshotSchedule | Ready=True:Suspended Protected=True:LastRunSucceeded | idle: Suspended
                SnapshotSchedule | Ready=True:Scheduled Protected=False:NoRunYet       | warn: No run yet
                SnapshotSchedule | Ready=False:RepositoryReadOnly Protected=False:NoRunYet | warn: Repository read only
                SnapshotSchedule | Ready=False:RepositoryNotReady Protected=False:LastRunFailed | bad: Repository not ready
                SnapshotSchedule | Ready=False:ClusterHibernated Protected=False:LastRunFailed | bad: Last run failed
                IndexLifecycle | Ready=True:DryRun                                     | idle: Dry run
                ClusterContent | Ready=True:DryRun                                     | idle: Dry run
                ClusterContent | Ready=False:WaitingForRestore                         | busy: Waiting for restore
                ElasticUser | Ready=False:WaitingForNodes                              | busy: Waiting for nodes
                ElasticUser | Ready=True:Available Reconciling=True:Rotating           | busy: Changing
                Restore | Succeeded=True:Verified                                      | good: Verified
                Restore | Succeeded=True:NotVerified                                   | warn: Not verified
                Restore | Succeeded=Unknown:Restoring                                  | busy: Restoring
                Restore | Succeeded=False:CountMismatch                                | bad: Count mismatch
                """.lines().toList()) {
            String[] parts = line.split(" *\\| *", 3);
            assertThat(browser.evaluate("""
                            import('./state.js').then(({state}) => {
                                const conditions = '%s'.split(' ').map(text => text.split(/[=:]/))
                                    .map(([type, status, reason]) => ({type, status, reason, message: reason}));
                                const found = state({kind: '%s', metadata: {generation: 1}, status: {observedGeneration: 1, conditions}});
                                return `${found.tone}: ${found.text}`;
                            })""".formatted(parts[1], parts[0])).asText())
                    .as(line)
                    .isEqualTo(parts[2]);
        }
    }

    @Test
    void textFromResourcesIsNeverRenderedAsHtml() throws IOException {
        String namespace = SERVER.newNamespace();
        String attack = "<img src=x onerror=document.title='taken'><script>document.title='taken'</script>";
        Fleet.create("""
                        apiVersion: shardwright.dev/v1alpha1
                        kind: ElasticCluster
                        metadata: {name: es, namespace: NAMESPACE}
                        spec: {version: 9.5.3, nodePools: [{name: a, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]}
                        status:
                          observedGeneration: 1
                          health: "ATTACK"
                          conditions: [{type: Ready, status: "ATTACK", reason: "ATTACK", message: "ATTACK", lastTransitionTime: "2026-03-12T09:00:00Z"}]
                          verdict: {state: NeedsAction, cause: "ATTACK", command: "ATTACK", problems: [{resource: "ATTACK", reason: "ATTACK", message: "ATTACK"}]}
                          work: [{resource: "esc/ATTACK", message: "1 ATTACK"}]
                          recoveryPoint: {repository: "ATTACK", outcome: Stops, snapshot: "ATTACK", action: "2 ATTACK", message: "3 ATTACK"}
                          plan: [{node: "ATTACK", roles: ["ATTACK"], state: "ATTACK", intent: Restart, blockedBy: "ATTACK", message: "ATTACK"}]
                        """.replace("NAMESPACE", namespace).replace("ATTACK", attack));

        browser.open(console("-n", namespace));
        browser.await(attack);
        follow("es");
        browser.await("Conditions");

        assertThat(browser.text()).contains(attack);
        assertThat(browser.evaluate("document.querySelectorAll('main img, main script').length")
                        .asInt())
                .isZero();
        assertThat(browser.evaluate("document.title").asText()).isEqualTo("es - Shardwright");
        assertNoErrorsOrExternalRequests();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aUserWithPermissionForOneNamespaceCanChooseIt() throws IOException {
        SERVER.kubectl(
                "create",
                "role",
                "reader",
                "-n=payments",
                "--verb=get,list",
                "--resource=elasticclusters.shardwright.dev");
        SERVER.kubectl("create", "rolebinding", "alice", "-n=payments", "--role=reader", "--user=alice");
        SERVER.awaitRight("alice", "list", ElasticCluster.class, "payments");

        browser.open(console("--as=alice"));
        browser.await("You have no permission to read this in namespace default");

        browser.evaluate("document.querySelector('[name=namespace]').select()");
        browser.type("payments");
        browser.press("Enter");
        browser.await("ledger");
        assertThat(browser.text())
                .contains("You have no permission to list SnapshotRepository, SnapshotSchedule in namespace payments")
                .contains("The operator is not checked")
                .doesNotContain("no schedule");
        go("elasticclusters/payments/audit", "What to do: check capacity, taints");
        assertThat(browser.text()).contains("You have no permission to read events here");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theTimelineHasEveryKind() throws IOException {
        browser.open(console("-n", "shop"));
        browser.await("recommendations");
        String kinds = browser.evaluate("import('./kubernetes.js').then(({KINDS}) => Object.keys(KINDS).join(' '))")
                .asText();
        try (Stream<Path> crds = Files.list(Path.of("deploy/crds"))) {
            assertThat(kinds.split(" ", -1))
                    .as("KINDS in src/main/resources/dev/shardwright/command-line/console/kubernetes.js")
                    .containsExactlyInAnyOrderElementsOf(
                            crds.map(crd -> crd.getFileName().toString())
                                    .filter(name -> name.endsWith(".shardwright.dev.yaml"))
                                    .map(name -> name.substring(0, name.indexOf('.')))
                                    .toList());
        }
    }

    @Test
    void theShortNamesAreThoseOfTheCrds() throws IOException {
        browser.open(console("-n", "shop"));
        browser.await("recommendations");
        JsonNode known = browser.evaluate("import('./kubernetes.js').then(({SHORT_NAMES}) => SHORT_NAMES)");
        try (DirectoryStream<Path> crds = Files.newDirectoryStream(Path.of("deploy/crds"), "*.shardwright.dev.yaml")) {
            for (Path crd : crds) {
                JsonNode names = new YAMLMapper().readTree(crd.toFile()).at("/spec/names");
                assertThat(known.path(names.at("/shortNames/0").asText()))
                        .as("SHORT_NAMES in src/main/resources/dev/shardwright/command-line/console/kubernetes.js")
                        .isEqualTo(names.path("kind"));
            }
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    void slashFiltersTheRowsOfOneView() throws IOException {
        browser.open(console("-n", "payments"));
        browser.await("ledger");
        browser.press("/");
        browser.type("INSUFFICIENT");
        browser.await("ledger", false);
        assertThat(browser.text()).contains("audit");
        browser.press("Escape");
        browser.await("ledger");

        browser.press("/");
        browser.type("INSUFFICIENT");
        go("elasticclusters/payments/ledger", "Conditions");
        assertThat(browser.text()).contains("ledger-node-0", "ledger-daily");
    }

    @Test
    void onlyTheLinkOpensItAndOnlyForWhatThePageShows() throws Exception {
        String address = console("-n", "shop").replaceFirst("\\?.*", "");
        String host = address.replaceFirst("[0-9a-f]{32}/$", "");
        String pods = "data/pods?namespace=shop&name=search";

        assertThat(host).matches("http://127.0.0.1:\\d+/");
        assertThat(status("GET", address + pods)).isEqualTo(200);
        for (String path :
                List.of("", "main.js", pods, "0".repeat(32) + "/" + pods, "k8s/api/v1/namespaces/shop/pods")) {
            assertThat(status("GET", host + path)).as(path).isEqualTo(403);
        }
        for (String path : List.of(
                "k8s/api/v1/namespaces/shop/pods",
                "data/pods?namespace=shop",
                "data/pods?name=search",
                "data/configmaps?namespace=shop&name=search",
                "data/leases?namespace=logging",
                "data/secrets?namespace=shop&name=search-elastic-user",
                "data/pods/search-data-0/log?namespace=shop&name=search",
                "data/elasticclusters?namespace=shop&name=../../../../../api/v1/secrets",
                "data/events?namespace=shop%2fsecrets%2fx",
                "..%2freported-fields.txt")) {
            assertThat(status("GET", address + path)).as(path).isEqualTo(404);
        }
        for (String method : List.of("POST", "PUT", "PATCH", "DELETE")) {
            assertThat(status(method, address + "data/elasticclusters?namespace=shop&name=search"))
                    .as(method)
                    .isEqualTo(403);
        }
    }

    @Test
    void thePagesGetNoSpecThatCanHaveAPassword() throws IOException {
        String namespace = SERVER.newNamespace();
        Fleet.create("""
                apiVersion: shardwright.dev/v1alpha1
                kind: ClusterContent
                metadata: {name: a, namespace: %1$s, annotations: {copy: s3cret}, labels: {other: s3cret}}
                spec:
                  clusterRef: {name: es}
                  roles: {reader: {metadata: {token: s3cret}}}
                  ingestPipelines: {p: {description: s3cret}}
                status: {observedGeneration: 1}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: a, namespace: %1$s}
                data: {password: s3cret}
                """.formatted(namespace));
        browser.open(console("-n", namespace));
        browser.await("There is no cluster in namespace " + namespace);

        Map.of("clustercontents?", "clusterRef", "clustercontents?name=a&", "clusterRef", "counts?name=a&", "no counts")
                .forEach((path, expected) -> assertThat(browser.evaluate(
                                        "fetch('data/" + path + "namespace=" + namespace + "').then(got => got.text())")
                                .asText())
                        .contains(expected)
                        .doesNotContain("s3cret"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aScheduleWithoutItsRepositorySaysSo() throws IOException {
        String namespace = SERVER.newNamespace();
        Fleet.createCluster(namespace, "es", "{state: Degraded, cause: 'essched/nightly: no repository'}");
        Fleet.create("""
                apiVersion: shardwright.dev/v1alpha1
                kind: SnapshotSchedule
                metadata: {name: nightly, namespace: %s}
                spec: {schedule: 0 2 * * *, template: {spec: {repositoryRef: {name: typo}}}}
                status:
                  observedGeneration: 1
                  nextRun: "2026-03-12T09:55:00Z"
                  conditions:
                  - {type: Ready, status: "False", reason: RepositoryMissing, message: typo does not exist, lastTransitionTime: "2026-03-12T09:40:00Z"}
                  - {type: Protected, status: "False", reason: NoRunYet, message: no run has ended, lastTransitionTime: "2026-03-12T09:40:00Z"}
                """.formatted(namespace));
        browser.open(console("-n", namespace));
        browser.await("Degraded");
        assertThat(row(namespace + "/es")).contains("no drill").doesNotContain("no schedule");

        go("backups", "Repositories");
        assertThat(row(namespace + "/nightly"))
                .contains("Repository missing", "typo does not exist")
                .doesNotContain("in 14 min");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theFocusStaysWithItsClusterAndLongTextsStayReadable() throws IOException {
        String namespace = SERVER.newNamespace();
        String name = "b-cluster-with-a-rather-long-name-1";
        String cause = "the cluster does not answer: " + name + "-node-0 has no host with enough memory";
        Fleet.createCluster(namespace, "a", "{state: Healthy, cause: all is well}");
        Fleet.createCluster(namespace, name, "{state: Healthy, cause: all is well}");
        browser.open(console("-n", namespace, "--context", OTHER_CONTEXT));
        browser.await("Healthy: 2");
        browser.evaluate("document.querySelector('tbody a').focus()");

        SERVER.kubectl(
                "patch",
                "esc",
                name,
                "-n",
                namespace,
                "--subresource=status",
                "--type=merge",
                "-p",
                "{\"status\": {\"verdict\": {\"state\": \"Unavailable\", \"cause\": \"" + cause + "\"}}}");
        refresh();
        browser.await("Unavailable: 1");
        assertThat(each("tbody a", "e.innerText")).containsExactly(name, "a");
        assertThat(focused()).isEqualTo("a");
        assertThat(text("#context")).isEqualTo("context " + OTHER_CONTEXT);
        assertThat(each("#context, .clamp", "e.scrollWidth <= e.clientWidth && e.scrollHeight <= e.clientHeight"))
                .containsExactly("true", "true");
        assertThat(each(".clamp", "e.title")).containsExactly(cause);
        pictures("long-names");

        SERVER.kubectl("delete", "esc", "a", "-n", namespace);
        refresh();
        browser.await("Healthy: 1", false);
        assertThat(each(":focus", "e.tagName")).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theKeyboardReachesTheContentOfEachView() throws IOException {
        browser.open(console("-n", "payments"));
        browser.await("ledger");
        browser.press("Tab");
        assertThat(focused()).isEqualTo("Skip to the content");
        browser.press("Enter");
        assertThat(browser.evaluate("location.hash").asText()).isEmpty();
        browser.press("Tab");
        assertThat(focused()).isEqualTo("audit");

        browser.press("Enter");
        browser.await("Conditions");
        browser.press("Tab");
        assertThat(each(".verdict :focus", "e.dataset.copy"))
                .singleElement()
                .asString()
                .contains("kubectl describe pod");

        assertThat(browser.evaluate("""
                scrollTo(0, scrollY + document.querySelector('.plan button').getBoundingClientRect().top - 10);
                document.querySelector('.plan button').focus();
                document.activeElement.getBoundingClientRect().top - document.getElementById('top').offsetHeight""").asInt(-1))
                .as("distance of the focus from the bar at the top")
                .isNotNegative();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aMistypedNamespaceOrContextIsNamed(@TempDir Path folder) throws IOException {
        browser.open(console("-n", "shopp"));
        browser.await("There is no namespace shopp");

        assertThat(SERVER.plugin(folder, "shardwright", "console", "--context", "nope")
                        .output())
                .contains("nope")
                .doesNotContain("port");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void everyViewFitsTheScreen() throws IOException {
        // Other tests have clusters too. For the documentation images, this test runs alone.
        browser.open(IS_WRITING ? console("-A") : console("-n", "shop"));
        browser.await("recommendations");
        picture(IMAGES.resolve("console.png"), 1280, 664, "light");
        picture(SCREENSHOTS.resolve("clusters-dark.png"), 1280, 560, "dark");
        picture(SCREENSHOTS.resolve("clusters-medium.png"), 900, 700, "light");
        picture(SCREENSHOTS.resolve("clusters-narrow.png"), 390, 844, "light");
        go("elasticclusters/shop/search", "data-search-old-0");
        picture(IMAGES.resolve("console-cluster.png"), 1280, 906, "light");
        picture(SCREENSHOTS.resolve("cluster-narrow.png"), 390, 844, "dark");
        go("backups", "Repositories");
        pictures("backups");
        go("restores", "from-amazon");
        pictures("restores");
        go("restores/shop/orders-of-monday", "Conditions");
        pictures("restore");
        go("content", "storefront");
        pictures("content");
        go("clustercontents/shop/catalog", "Would change");
        pictures("one-content");
        go("kibanas", "kibana.shop.example.org");
        pictures("kibanas");
        go("timeline", "Copied became True");
        pictures("timeline");

        Fleet.createAllStates();
        browser.evaluate("addRuns(" + YEAR_OF_BACKUPS + ")");
        for (String cluster : List.of("stuck", "restoring", "red", "earlier", "year")) {
            go("elasticclusters/on-call/" + cluster, cluster + "-node-0");
            pictures(cluster);
        }
        show(1280, 560, "light");
        browser.evaluate("scrollTo(0, scrollY + document.getElementById('history').getBoundingClientRect().top - 120)");
        picture(IMAGES.resolve("console-backups.png"), 1280, 560, "light");
    }

    private String focused() {
        return browser.evaluate("document.activeElement.innerText").asText();
    }

    private static int status(String method, String address) throws Exception {
        try (HttpClient http = HttpClient.newBuilder()
                .version(Version.HTTP_1_1)
                .followRedirects(Redirect.ALWAYS)
                .build()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create(address))
                                    .method(method, BodyPublishers.noBody())
                                    .build(),
                            BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
