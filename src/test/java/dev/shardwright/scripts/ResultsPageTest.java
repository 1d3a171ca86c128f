package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.shardwright.e2e.harness.run.ClassResults;
import dev.shardwright.e2e.harness.run.ResultsPage;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The page for a bug report has one row for each test, and no secret. */
@Tag(SuiteShare.FULL)
class ResultsPageTest {
    private Path page;

    @BeforeEach
    void begin(@TempDir Path folder) throws IOException {
        page = Files.writeString(folder.resolve("results.md"), "# Facts\n");
    }

    @Test
    void hasEachTestWithItsResultAndReason() throws IOException {
        run(new TestExecutionListener() {}, Cases.class, BrokenStart.class, BrokenEnd.class);

        assertThat(Files.readAllLines(page))
                .startsWith("# Facts", "", "## Tests", "", "3 failed, 0 unfinished, 1 skipped, 2 passed")
                .endsWith(
                        "| failed | BrokenEnd | ResultsPageTest$BrokenEnd | IllegalStateException |",
                        "| failed | BrokenStart | never() | no cluster |",
                        "| failed | Cases | case 3 | first \\| second &lt;line> |",
                        "| skipped | Cases | case 2 | needs three hosts |",
                        "| passed | BrokenEnd | passes() |  |",
                        "| passed | Cases | case 1 |  |");
    }

    @Test
    void anInterruptedRunShowsWhatHasNotEnded() {
        List<String> pages = new ArrayList<>();

        run(
                new TestExecutionListener() {
                    @Override
                    public void executionStarted(TestIdentifier test) {
                        if (test.isTest()) {
                            assertThat(page).content().satisfies(pages::add);
                        }
                    }
                },
                BrokenEnd.class);

        assertThat(pages).singleElement().asString().contains("| unfinished | BrokenEnd | passes() |");
    }

    @Test
    void hasNoCredentialAndNoAddress() {
        run(new TestExecutionListener() {}, Leaks.class);

        assertThat(page)
                .content()
                .contains("8 failed", "/api/v1/pods", "KubernetesClientException")
                .doesNotContain("hidden", "10.1.2.3", "x7Kq");
    }

    @Test
    void eachClassIsStoredWithItsFailuresAlsoOutsideItsTests(@TempDir Path folder) {
        run(new ClassResults(folder), Cases.class, BrokenStart.class, BrokenEnd.class, Leaks.class);

        assertThat(folder.resolve("Cases.json"))
                .content()
                .contains("\"passed\":1", "\"skipped\":[\"needs three hosts\"]", "\"failed\"");
        assertThat(folder.resolve("BrokenStart.json")).hasContent("{\"failed\":[\"no cluster\"]}");
        assertThat(folder.resolve("BrokenEnd.json"))
                .hasContent("{\"passed\":1,\"failed\":[\"IllegalStateException\"]}");
        assertThat(folder.resolve("Leaks.json")).content().doesNotContain("hidden");
    }

    private void run(TestExecutionListener observer, Class<?>... classes) {
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(classes)
                                        .map(type -> selectClass(type))
                                        .toList())
                                .build(),
                        new ResultsPage(page),
                        observer);
    }

    /** Maven does not run nested classes by itself. */
    static class Cases {
        @ParameterizedTest(name = "case {0}")
        @ValueSource(ints = {1, 2, 3})
        void each(int number) {
            Assumptions.assumeTrue(number != 2, "needs three hosts");
            if (number == 3) {
                throw new AssertionError("\nfirst | second\n  <line>");
            }
        }
    }

    static class BrokenStart {
        @BeforeAll
        static void start() {
            fail("no cluster");
        }

        @Test
        void never() {
            throw new AssertionError("must not run");
        }
    }

    static class BrokenEnd {
        @AfterAll
        @SuppressWarnings("DoNotCallSuggester") // JUnit calls it, and the page must show an error without a message.
        static void end() {
            throw new IllegalStateException();
        }

        @Test
        void passes() {
            assertThat(List.of(1)).isNotEmpty();
        }
    }

    static class Leaks {
        @ParameterizedTest(name = "{index}")
        @ValueSource(
                strings = {
                    "KubernetesClientException: GET at: https://me:hidden@hidden.example:6443/api/v1/pods",
                    "pods is forbidden: User \"hidden@example.org\" cannot list",
                    "400 to PUT: {\"password\": \"two hidden words\"}",
                    "Authorization: Basic hidden",
                    "exit code 1 of 'curl -K - user = \"elastic:hidden\"'",
                    "-----BEGIN PRIVATE KEY-----\nhidden",
                    "expected: x7KqLmNoPqRsTuVwXyZ01234 but was: null",
                    "no route to 10.1.2.3"
                })
        void fails(String message) {
            throw new AssertionError(message);
        }
    }
}
