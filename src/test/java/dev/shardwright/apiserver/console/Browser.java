package dev.shardwright.apiserver.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Controls a page in a headless Chromium through the DevTools protocol. The browser reads commands from a pipe, so it
 * always exits when the test process ends.
 */
final class Browser implements AutoCloseable {
    private static final List<String> PROGRAMS =
            List.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "chrome");

    /** The browser itself acts on a key only if it has its code. */
    private static final Map<String, Integer> CODES = Map.of("Tab", 9, "Enter", 13);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final JsonMapper JSON = new JsonMapper();

    private final AtomicInteger numbers = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Process process;
    private final String session;

    /** Starts the browser with an empty profile in this folder. */
    Browser(Path folder) throws IOException {
        process = new ProcessBuilder(
                        "bash",
                        "-c",
                        "exec \"$@\" 3<&0 4>&1 </dev/null >/dev/null",
                        "browser",
                        program(),
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        // Otherwise keys are dropped until the first frame, which can come after the text.
                        "--allow-pre-commit-input",
                        "--disable-background-networking",
                        "--hide-scrollbars",
                        "--force-color-profile=srgb",
                        "--user-data-dir=" + folder,
                        "--remote-debugging-pipe")
                .redirectError(folder.resolve("browser.log").toFile())
                .start();
        Thread.ofVirtual().start(this::read);
        String target = send("Target.createTarget", "", Map.of("url", "about:blank"))
                .path("targetId")
                .asText();
        session = send("Target.attachToTarget", "", Map.of("targetId", target, "flatten", true))
                .path("sessionId")
                .asText();
        for (String domain : List.of("Page", "Runtime", "Log", "Network")) {
            send(domain + ".enable", Map.of());
        }
    }

    /** The program in CHROMIUM, or the first one in PATH. */
    private static String program() {
        String named = System.getenv("CHROMIUM");
        return named != null
                ? named
                : Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .flatMap(folder -> PROGRAMS.stream().map(name -> Path.of(folder, name)))
                        .filter(file -> file.toFile().canExecute())
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException("Chromium is missing: run make browser, or set"
                                + " CHROMIUM to the program of Chromium or Chrome"))
                        .toString();
    }

    /** Sends a command of the DevTools protocol to the page. */
    JsonNode send(String method, Map<String, ?> parameters) {
        return send(method, session, parameters);
    }

    /** Opens a page and clears the errors and requests of earlier pages. */
    void open(String address) {
        send("Page.navigate", Map.of("url", "about:blank"));
        errors.clear();
        requests.clear();
        send("Page.navigate", Map.of("url", address));
    }

    /** Returns the value of a JavaScript expression. If it is a promise, waits for its result. */
    JsonNode evaluate(String expression) {
        JsonNode result =
                send("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
        if (result.has("exceptionDetails")) {
            throw new IllegalStateException(expression + ": " + result.get("exceptionDetails"));
        }
        return result.path("result").path("value");
    }

    /** The visible text of the page. */
    String text() {
        return evaluate("document.body?.innerText").asText();
    }

    /** Waits until this text is visible on the page, or until it is no longer visible. */
    void await(String text, boolean isThere) {
        String script = """
                new Promise(done => {
                    const look = () => document.body?.innerText.includes(%s) === %s && done(true);
                    new MutationObserver(look).observe(document, {subtree: true, childList: true, characterData: true, attributes: true});
                    look();
                    setTimeout(done, %d, false);
                })""".formatted(JSON.valueToTree(text), isThere, TIMEOUT.toMillis());
        boolean found;
        try {
            found = evaluate(script).asBoolean();
        } catch (IllegalStateException e) {
            found = evaluate(script).asBoolean(); // The browser navigated to another page.
        }
        if (!found) {
            throw new AssertionError("'" + text + "' is " + (isThere ? "not " : "") + "on the page:\n" + text());
        }
    }

    void await(String text) {
        await(text, true);
    }

    /** Presses a key that produces a character, or a named key such as Escape. */
    void press(String key) {
        String text = key.equals("Enter") ? "\r" : key.length() == 1 ? key : "";
        send(
                "Input.dispatchKeyEvent",
                Map.of(
                        "type",
                        "keyDown",
                        "key",
                        key,
                        "text",
                        text,
                        "windowsVirtualKeyCode",
                        CODES.getOrDefault(key, 0)));
        send("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key));
    }

    void type(String text) {
        send("Input.insertText", Map.of("text", text));
    }

    /** The page as a PNG. */
    byte[] screenshot() {
        return Base64.getDecoder()
                .decode(send("Page.captureScreenshot", Map.of()).path("data").asText());
    }

    /** Errors in scripts, and what the Content-Security-Policy has blocked. */
    List<String> errors() {
        return List.copyOf(errors);
    }

    /** The addresses that the page has requested. */
    List<String> requests() {
        return List.copyOf(requests);
    }

    @Override
    public void close() {
        // Stops the child processes too, because they also write to the profile folder.
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(ended -> ended.onExit().join());
    }

    private JsonNode send(String method, String to, Map<String, ?> parameters) {
        int number = numbers.incrementAndGet();
        ObjectNode command = JSON.createObjectNode().put("id", number).put("method", method);
        command.set("params", JSON.valueToTree(parameters));
        if (!to.isEmpty()) {
            command.put("sessionId", to);
        }
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        answers.put(number, answer);
        try {
            OutputStream pipe = process.getOutputStream();
            synchronized (pipe) {
                pipe.write((command + "\0").getBytes(UTF_8));
                pipe.flush();
            }
            return answer.get(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(method + ": no result", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(method + ": interrupted", e);
        }
    }

    private void read() {
        try (InputStream pipe = new BufferedInputStream(process.getInputStream())) {
            ByteArrayOutputStream message = new ByteArrayOutputStream();
            for (int next = pipe.read(); next >= 0; next = pipe.read()) {
                if (next > 0) {
                    message.write(next);
                    continue;
                }
                handleMessage(JSON.readTree(message.toByteArray()));
                message.reset();
            }
        } catch (IOException e) {
            errors.add(e.toString());
        }
        answers.values().forEach(answer -> answer.completeExceptionally(new IOException("the browser has ended")));
    }

    private void handleMessage(JsonNode message) {
        if (message.has("id")) {
            CompletableFuture<JsonNode> answer =
                    answers.remove(message.get("id").asInt());
            if (message.has("error")) {
                answer.completeExceptionally(
                        new IOException(message.get("error").toString()));
            } else {
                answer.complete(message.path("result"));
            }
            return;
        }
        switch (message.path("method").asText()) {
            case "Runtime.exceptionThrown", "Log.entryAdded" ->
                errors.add(message.path("params").toString());
            case "Network.requestWillBeSent" ->
                requests.add(message.at("/params/request/url").asText());
            default -> {
                // No test needs other events.
            }
        }
    }
}
