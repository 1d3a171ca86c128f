package dev.shardwright.e2e.endurance;

import dev.shardwright.e2e.harness.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** All that has happened in a run. The file gets each line at once, so that it survives an interruption. */
final class History implements AutoCloseable {

    /** An action, or a time without faults. */
    record Span(String lane, Instant from, Instant to, String text, Result result) {}

    enum Result {
        USER,
        FAULT,
        NOT_POSSIBLE,
        WITHOUT_FAULTS
    }

    record Sample(Instant at, String value) {

        boolean isGreen() {
            return value.equals("green");
        }
    }

    private final Instant began = Instant.now();
    private final PrintStream file;
    private final List<Span> spans = new ArrayList<>();
    private final Map<String, List<Sample>> samplesByLane = new TreeMap<>();
    private final Map<String, Instant> findings = new LinkedHashMap<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private final Map<String, String> states = new HashMap<>();

    History(Path folder) throws IOException {
        file = new PrintStream(
                Files.newOutputStream(Files.createDirectories(folder).resolve("history.log")),
                true,
                StandardCharsets.UTF_8);
    }

    Instant began() {
        return began;
    }

    /** Minutes and seconds since the beginning. */
    String clock(Instant at) {
        Duration since = Duration.between(began, at);
        return "%d:%02d".formatted(since.toMinutes(), since.toSecondsPart());
    }

    void log(String line) {
        Instant now = Instant.now();
        file.println(now.truncatedTo(ChronoUnit.MILLIS) + " " + clock(now) + " " + line);
    }

    void say(String line) {
        log(line);
        Console.print(clock(Instant.now()) + " " + line);
    }

    /** Logs the state if it has changed. */
    synchronized void state(String of, String state) {
        if (!state.equals(states.put(of, state))) {
            log("state " + of + ": " + state);
        }
    }

    synchronized void ended(String lane, Instant from, String text, Result result) {
        spans.add(new Span(lane, from, Instant.now(), text, result));
        say("ended: " + lane + ": " + text);
    }

    synchronized void sample(String lane, String value) {
        samplesByLane.computeIfAbsent(lane, first -> new ArrayList<>()).add(new Sample(Instant.now(), value));
    }

    synchronized void count(String what, long more) {
        counts.merge(what, more, Long::sum);
    }

    synchronized void longest(String what, Duration time) {
        counts.merge("longest " + what + ", in seconds", time.toSeconds(), Math::max);
    }

    synchronized void finding(String text) {
        if (findings.putIfAbsent(text, Instant.now()) == null) {
            say("FINDING: " + text);
        }
    }

    synchronized List<Span> spans() {
        return spans.stream().sorted(Comparator.comparing(Span::from)).toList();
    }

    synchronized Map<String, List<Sample>> samples() {
        Map<String, List<Sample>> copy = new TreeMap<>(samplesByLane);
        copy.replaceAll((lane, samples) -> List.copyOf(samples));
        return copy;
    }

    synchronized Map<String, Long> counts() {
        return new TreeMap<>(counts);
    }

    synchronized List<String> findings() {
        return findings.entrySet().stream()
                .map(found -> clock(found.getValue()) + " " + found.getKey())
                .toList();
    }

    List<String> actions() {
        return spans().stream()
                .map(span ->
                        "%s to %s %s: %s".formatted(clock(span.from()), clock(span.to()), span.lane(), span.text()))
                .toList();
    }

    @Override
    public void close() {
        file.close();
    }
}
