package dev.shardwright.apiserver.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.plugin.PluginRun;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests that start {@code kubectl shardwright console}, and open it in a browser whose clock stands still. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class InBrowser {
    static final boolean IS_WRITING = Boolean.getBoolean("console.screenshots");
    static final Path IMAGES = Path.of("docs/images");

    /** Screenshots for manual review. The documentation does not use them. */
    static final Path SCREENSHOTS = Path.of("target/screenshots");

    static final ApiServer SERVER = ApiServer.shared();

    /** 2,000 runs, of which one has few documents, three in a row have failed, and one more together with its drill. */
    static final String YEAR_OF_BACKUPS =
            "{namespace: 'on-call', schedule: 'often', repository: 'year', count: 2000, hours: 4,"
                    + " drillEvery: 42, documents: 9100000, shrunken: 700, failed: [300, 301, 302, 1201]}";

    /** It leads to the same API server as the current context, which is production. */
    static final String OTHER_CONTEXT = "arn:aws:eks:eu-central-1:111122223333:cluster/shop-staging";

    private static final Instant NOW = Instant.parse("2026-03-12T09:41:00Z");

    private final List<CompletableFuture<Void>> consoles = new ArrayList<>();
    Browser browser;

    private Path kubeconfig;

    @TempDir
    private Path folder;

    @BeforeAll
    void start(@TempDir Path profile) throws IOException {
        Fleet.createAllKinds();
        kubeconfig = profile.resolve("kubeconfig");
        ObjectNode config = (ObjectNode) new JsonMapper()
                .readTree(SERVER.kubectl("config", "view", "--raw", "--minify", "-o", "json")
                        .output()
                        .replace("kubeapitest", "production"));
        ObjectNode context = config.at("/contexts/0").deepCopy();
        config.withArray("contexts").add(context.put("name", OTHER_CONTEXT));
        Files.writeString(kubeconfig, config.toString());
        browser = new Browser(profile);
        browser.send("Emulation.setTimezoneOverride", Map.of("timezoneId", "UTC"));
        browser.send(
                "Page.addScriptToEvaluateOnNewDocument",
                Map.of("source", "Date.now = () => " + NOW.toEpochMilli() + ";" + Fleet.resource("runs.js")));
        show(1280, 800, "light");
    }

    @AfterAll
    void closeBrowser() {
        browser.close();
    }

    @AfterEach
    void endConsoles() {
        show(1280, 800, "light");
        endKubectl();
        assertThat(folder).isEmptyDirectory();
    }

    /** Opens the page of a cluster of the namespace on-call. */
    void openCluster(String name) throws IOException {
        Fleet.createAllStates();
        browser.open(console(name, "-n", "on-call"));
        browser.await("Conditions");
    }

    /** Reads the view again now. */
    void refresh() {
        browser.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
    }

    /** The visible text of the first element with this selector. */
    String text(String selector) {
        return browser.evaluate("document.querySelector(`" + selector + "`)?.innerText ?? ''")
                .asText();
    }

    /** The value of a JavaScript expression for each element {@code e} with this selector. */
    List<String> each(String selector, String expression) {
        return browser.evaluate("[...document.querySelectorAll(`" + selector + "`)].map(e => " + expression + ")")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Enters names in the field Index, and waits for their counts. */
    void enterIndex(String names) {
        browser.evaluate("document.getElementById('index').select()");
        browser.type(names);
        browser.await("not read yet", false);
    }

    void click(String selector) {
        browser.evaluate("document.querySelector(`" + selector + "`).click()");
    }

    void go(String view, String text) {
        // The view before can have the same text.
        browser.evaluate("""
                new Promise(done => {
                    if (location.hash === '#/%1$s') done();
                    addEventListener('hashchange', () => done(), {once: true});
                    location.hash = '#/%1$s';
                })""".formatted(view));
        browser.await(text);
    }

    void pictures(String name) throws IOException {
        picture(SCREENSHOTS.resolve(name + ".png"), 1280, 800, "light");
        picture(SCREENSHOTS.resolve(name + "-narrow.png"), 390, 844, "dark");
    }

    void picture(Path file, int width, int height, String scheme) throws IOException {
        show(width, height, scheme);
        if (IS_WRITING) {
            Files.createDirectories(file.getParent());
            Files.write(file, browser.screenshot());
        }
        assertThat(browser.evaluate(
                                "Math.max(document.documentElement.scrollWidth, document.querySelector('main').scrollWidth)")
                        .asInt())
                .as("width of %s", file)
                .isLessThanOrEqualTo(width);
    }

    void show(int width, int height, String scheme) {
        browser.send(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1.5, "mobile", false));
        browser.send(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Starts the console, and returns the address that it prints. */
    String console(String... arguments) throws IOException {
        // With a list of files, the commands of the page name none, and so are the same in each run.
        return consoleWith(kubeconfig + File.pathSeparator + kubeconfig, arguments);
    }

    /** The same with this value of KUBECONFIG. */
    String consoleWith(String files, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("shardwright", "console"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = SERVER.pluginCommand(folder, command.toArray(String[]::new));
        builder.environment().put("KUBECONFIG", files);
        builder.environment().keySet().removeAll(List.of("DISPLAY", "WAYLAND_DISPLAY"));
        Pipe pipe = Pipe.open();
        consoles.add(CompletableFuture.runAsync(
                () -> {
                    try (OutputStream printed = Channels.newOutputStream(pipe.sink())) {
                        PluginRun.exitCode(builder, printed);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                work -> new Thread(work).start()));
        BufferedReader output = new BufferedReader(Channels.newReader(pipe.source(), UTF_8));
        List<String> lines = new ArrayList<>();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            lines.add(line);
            if (line.startsWith("  http://")) {
                return line.strip();
            }
        }
        throw new AssertionError("no address: " + lines);
    }

    /** Ends kubectl, and waits until the plugin has cleaned up. */
    void endKubectl() {
        ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("--unix-socket=" + folder + "/"))
                .forEach(ProcessHandle::destroy);
        consoles.forEach(CompletableFuture::join);
        consoles.clear();
    }

    /** The visible text of a row. The name is namespace/name for a resource, or the name of a node. */
    String row(String name) {
        return browser.evaluate("[...document.querySelectorAll('tr')].find(row => row.querySelector('a[href$=\"/" + name
                        + "\"]') || row.querySelector('.badge')?.innerText === '" + name + "')?.innerText")
                .asText();
    }

    void follow(String link) {
        browser.evaluate("[...document.querySelectorAll('a')].find(a => a.innerText === '" + link + "').click()");
    }

    void assertNoErrorsOrExternalRequests() {
        assertThat(browser.errors()).isEmpty();
        assertThat(browser.requests())
                .isNotEmpty()
                .allMatch(url -> url.matches("(http://127\\.0\\.0\\.1:|data:|about:).*"));
    }
}
