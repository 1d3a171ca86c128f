package dev.shardwright.operator.metrics;

import dev.shardwright.operator.ProcessMetrics;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The metrics that Prometheus receives from an operator with one cluster. */
public final class ExportedMetrics {
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*+\"");

    private ExportedMetrics() {}

    /** The names of the labels, by the name of the metric. A metric without a sample has none. */
    public static Map<String, Set<String>> labels() throws IOException, InterruptedException {
        Map<String, Set<String>> metrics = new TreeMap<>();
        try (ServedMetrics served = new ServedMetrics()) {
            for (String line : (served.text() + ProcessMetrics.text()).lines().toList()) {
                if (!line.startsWith("# HELP")) {
                    String name = line.replaceFirst("^# TYPE ", "").replaceFirst("[{ ].*", "");
                    Set<String> labels = metrics.computeIfAbsent(name, absent -> new TreeSet<>());
                    LABEL.matcher(line).results().forEach(label -> labels.add(label.group(1)));
                }
            }
        }
        return metrics;
    }
}
