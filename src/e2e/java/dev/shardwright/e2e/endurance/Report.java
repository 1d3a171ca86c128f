package dev.shardwright.e2e.endurance;

import dev.shardwright.e2e.harness.Template;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The page with the results of a run. */
record Report(String command, History history, Instant end) {

    private static final int LABELS = 190;
    private static final int WIDTH = 1000;
    private static final int ROW = 18;

    String html() {
        List<String> findings = history.findings();
        return Template.fill(
                "endurance/report.html",
                Map.of(
                        "VERDICT", findings.isEmpty() ? "passed" : "failed",
                        "COMMAND", escape(command),
                        "TIME", history.clock(end),
                        "FINDINGS", items(findings),
                        "COUNTS",
                                history.counts().entrySet().stream()
                                        .map(count -> "<tr><td>%s<td>%d".formatted(count.getKey(), count.getValue()))
                                        .collect(Collectors.joining("\n")),
                        "TIMELINE", timeline(),
                        "ACTIONS", items(history.actions())));
    }

    private String timeline() {
        Map<String, String> lanes = new LinkedHashMap<>();
        history.samples().forEach((lane, samples) -> lanes.put(lane, bars(samples)));
        history.spans().stream()
                .sorted(Comparator.comparing(History.Span::result))
                .forEach(span -> lanes.merge(
                        span.lane(),
                        bar(span.from(), span.to(), span.result().name().toLowerCase(Locale.ROOT), span.text()),
                        String::concat));
        int height = (lanes.size() + 1) * ROW;
        StringBuilder svg = new StringBuilder(
                "<svg viewBox='0 0 %d %d' role='img' aria-label='Timeline'>".formatted(LABELS + WIDTH + 30, height));
        Duration tick =
                Duration.ofMinutes(1 + Duration.between(history.began(), end).toMinutes() / 15);
        for (Instant at = history.began(); at.isBefore(end); at = at.plus(tick)) {
            svg.append("<path d='M%d %d V%d'/><text x='%d' y='12'>%s</text>"
                    .formatted(x(at), ROW, height, x(at), history.clock(at)));
        }
        int y = 0;
        for (Map.Entry<String, String> lane : lanes.entrySet()) {
            y += ROW;
            svg.append("<g transform='translate(0 %d)'><text y='11'>%s</text>%s</g>%n"
                    .formatted(y, lane.getKey(), lane.getValue()));
        }
        return svg + "</svg>";
    }

    /** A sample stands for the time since the one before. Green lies below, so that a short failure stays visible. */
    private String bars(List<History.Sample> samples) {
        Instant from = samples.getFirst().at();
        StringBuilder bars = new StringBuilder(bar(from, samples.getLast().at(), "green", "green"));
        for (int i = 0; i < samples.size(); i++) {
            History.Sample sample = samples.get(i);
            if (i + 1 == samples.size() || !samples.get(i + 1).value().equals(sample.value())) {
                bars.append(sample.isGreen() ? "" : bar(from, sample.at(), sample.value(), sample.value()));
                from = sample.at();
            }
        }
        return bars.toString();
    }

    private String bar(Instant from, Instant to, String style, String text) {
        return "<rect x='%d' width='%d' height='14' class='%s'><title>%s %s</title></rect>"
                .formatted(x(from), Math.max(2, x(to) - x(from)), style, history.clock(from), escape(text));
    }

    private long x(Instant at) {
        return LABELS
                + WIDTH
                        * Duration.between(history.began(), at).toMillis()
                        / Duration.between(history.began(), end).toMillis();
    }

    private static String items(List<String> lines) {
        return lines.stream().map(line -> "<li>" + escape(line)).collect(Collectors.joining("\n"));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("$", "&#36;");
    }
}
