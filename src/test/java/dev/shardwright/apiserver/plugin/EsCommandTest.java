package dev.shardwright.apiserver.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code es} sends, and what it makes of the answer. */
class EsCommandTest {
    @TempDir
    private Path folder;

    private PluginUser user;
    private ForwardedServer server;

    @BeforeEach
    void newNamespace() throws IOException {
        user = new PluginUser(folder);
        server = new ForwardedServer(user, "");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            get        | _cat/indices?v&h=i,dc | GET  | /_cat/indices?v&h=i,dc
            /_cat/x    |                       | GET  | /_cat/x
            POST /a/_b |                       | POST | /a/_b
            GET        | /café/_doc/a b#1      | GET  | /caf%C3%A9/_doc/a%20b%231
            GET        | /100%/_doc/a%2Fb      | GET  | /100%25/_doc/a%2Fb
            GET        | @host/{a,b}[1]`x`     | GET  | /@host/%7Ba,b%7D%5B1%5D%60x%60
            """)
    void aRequestIsTakenAsPeopleTypeIt(String first, String second, String method, String path) {
        assertThat(second == null ? user.run("es", "es", first) : user.run("es", "es", first, second))
                .isEqualTo(new Kubectl(0, "{}\n"));

        assertThat(server.requests).singleElement().satisfies(request -> {
            assertThat(request.line()).isEqualTo(method + " " + path);
            assertThat(request.login())
                    .isEqualTo("Basic " + Base64.getEncoder().encodeToString("elastic:s3cret".getBytes(UTF_8)));
            assertThat(request.body()).isEmpty();
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theLauncherKeepsTheCharactersOfAnArgumentInEachLocale() {
        ProcessBuilder es = user.command()
                .command(
                        "bash",
                        "-c",
                        "\"$0\" es es GET $'/caf\\xc3\\xa9' -n $1",
                        BuiltPlugin.program().toString(),
                        user.namespace());
        es.environment().put("LC_ALL", "C");

        assertThat(Kubectl.run(es)).isEqualTo(new Kubectl(0, "{}\n"));
        assertThat(server.requests.getFirst().line()).isEqualTo("GET /caf%C3%A9");
    }

    @Test
    void aBodyStaysAsItIsAndOutOfTheArgumentsOfOtherPrograms() throws IOException {
        String body = "{\"password\": \"n3w $HOME `id` \\n %s\"}";
        Path file = Files.writeString(folder.resolve("my body"), body);

        for (String given : List.of(body, "@my body", "-")) {
            PluginRun.of(user.command("es", "es", "GET", "/a", given).redirectInput(file.toFile()));
        }

        assertThat(server.requests)
                .map(request -> request.line() + " " + request.text())
                .containsExactlyElementsOf(Collections.nCopies(3, "GET /a " + body));
        assertThat(Files.readString(folder.resolve("arguments"))).doesNotContain("n3w", "s3cret");
        assertThat(folder).isDirectoryNotContaining("glob:**/shardwright.*");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /a                               | 404 | {"error":"no such index"}                      | 1
            /a/_bulk                         | 200 | {"errors":true}                                | 1
            /_bulk/                          | 200 | {"errors":true}                                | 1
            /_bulk?filter_path=items.*.error | 200 | {"items":[{"index":{"error":{"type":"x"}}}]}   | 1
            /a/_reload_search_analyzers      | 200 | {"_shards":{"successful":1,"failed":1}}        | 1
            /_bulk                           | 200 | {"errors":false}                               | 0
            /a/_doc                          | 201 | {"errors":true}                                | 0
            """)
    void aRefusalIsPrintedAndIsNoSuccess(String path, int status, String body, int exitCode) {
        server.answer(status, body);

        Kubectl es = user.run("es", "es", "POST", path, "{}");

        assertThat(es.output()).startsWith(body + "\n");
        assertThat(es.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void aRequestWithoutAnAnswerIsNotRepeated() {
        server.answer(0, "");

        Kubectl es = user.run("es", "es", "POST", "/a/_doc", "{}");

        assertThat(es.output()).contains("It is not known whether it has run the request");
        assertThat(es.exitCode()).isOne();
        assertThat(server.requests).hasSize(1);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileFromWindowsIsSentAsUtf8WithoutItsMark(String charset) throws IOException {
        String body = "{\"name\": \"Zoë \uFFFD\"}\r\n";
        Files.write(folder.resolve("body.json"), ("\ufeff" + body).getBytes(Charset.forName(charset)));

        user.run("es", "es", "PUT", "/a", "@body.json");

        assertThat(server.requests.getFirst().body()).isEqualTo(body.getBytes(UTF_8));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aFileInAnotherEncodingIsNotSent() throws IOException {
        Files.write(folder.resolve("body.json"), "{\n\"name\": \"Zoë\"}".getBytes(StandardCharsets.ISO_8859_1));

        Kubectl es = user.run("es", "es", "PUT", "/a", "@body.json");

        assertThat(es.output()).contains("body.json: line 2 is not UTF-8");
        assertThat(es.exitCode()).isOne();
        assertThat(server.requests).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aBulkRequestGetsItsLastLineEnd() {
        user.run("es", "es", "POST", "/_bulk?refresh", "{}\n{}");

        assertThat(server.requests.getFirst().text()).isEqualTo("{}\n{}\n");
    }

    @Test
    void anEmptyBodyDoesNotBecomeARequestForAllDocuments() {
        for (String body : List.of("", "-")) {
            assertThat(user.run("es", "es", "POST", "/a/_update_by_query", body).output())
                    .contains("the body is empty");
        }
        assertThat(server.requests).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aWrongRequestIsNotSent() {
        assertThat(user.run("es", "es", "GTE", "/a").output()).contains("'GTE' is no method");
        assertThat(user.run("es", "es", "DELETE").output()).contains("name a method and a path");
        assertThat(user.run("es", "es", "DELETE", "").output()).contains("the path is empty");
        assertThat(user.run("es", "es", "GET", "https://localhost:9200/a").output())
                .contains("without the address");
        assertThat(user.run("es", "es", "PUT", "/a", "@none").output()).contains("there is no file none");
        assertThat(user.run("es", "es", "DELETE", "/a", "--dry-run").output()).contains("unknown option --dry-run");
        assertThat(user.run("es", "es", "DELETE", "/a", "--context", "").output())
                .contains("--context needs a value");
        assertThat(folder.resolve("arguments")).doesNotExist();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aStoppedClusterIsNamedAsTheCause() {
        user.withStatus(
                "ElasticCluster",
                "off",
                PluginUser.CLUSTER_SPEC,
                PluginUser.conditions("Ready False Hibernated stopped"));

        assertThat(user.run("es", "off", "GET", "/").output())
                .contains("off is stopped. To start it: kubectl shardwright start off");
    }
}
