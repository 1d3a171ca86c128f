package dev.shardwright.operator.metrics;

import java.util.function.Consumer;

/**
 * Writes the text format of Prometheus in parts, so that the memory it needs does not grow with the number of clusters.
 * All samples of a metric must follow each other.
 */
final class MetricsText {
    private static final int PART = 1 << 16;

    private final Consumer<String> out;
    private final StringBuilder text = new StringBuilder(PART + (PART >> 4));

    /** @param out receives the parts, and may block until it can take more */
    MetricsText(Consumer<String> out) {
        this.out = out;
    }

    /** Begins a metric. {@code type} is gauge or counter. */
    void metric(String name, String type, String help) {
        if (!help.isEmpty()) {
            text.append("# HELP ").append(name).append(' ').append(help).append('\n');
        }
        text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    /**
     * Adds a sample to the current metric.
     *
     * @param labels the parts of its labels, with the commas between them
     */
    void sample(String name, double value, String... labels) {
        text.append(name).append('{');
        for (String part : labels) {
            text.append(part);
        }
        text.append("} ");
        if (value == Math.rint(value) && Math.abs(value) < 1L << 53) {
            text.append((long) value);
        } else {
            text.append(value);
        }
        text.append('\n');
        if (text.length() > PART) {
            flush();
        }
    }

    /** Writes the remaining text. */
    void flush() {
        out.accept(text.toString());
        text.setLength(0);
    }

    /** Labels in the text format, from names and values. */
    static String labels(String... namesAndValues) {
        StringBuilder labels = new StringBuilder();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            labels.append(i == 0 ? "" : ",")
                    .append(namesAndValues[i])
                    .append("=\"")
                    .append(namesAndValues[i + 1]
                            .replace("\\", "\\\\")
                            .replace("\"", "\\\"")
                            .replace("\n", "\\n"))
                    .append('"');
        }
        return labels.toString();
    }
}
