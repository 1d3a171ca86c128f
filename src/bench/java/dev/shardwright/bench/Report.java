package dev.shardwright.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The latest results of each section. A run of some sections replaces only their results.
 *
 * @param fullRun the latest run in which all default sections were measured; null if there was none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Report(FullRun fullRun, List<Part> parts) {
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    public Report {
        parts = List.copyOf(parts);
    }

    Report(List<Part> parts) {
        this(null, parts);
    }

    /** @param seconds its duration, with all set-up */
    record FullRun(String date, long seconds) {}

    /**
     * One section.
     *
     * @param section its name
     * @param title   its heading
     * @param date    the day of the measurement, in UTC
     * @param machine the machine on which it was measured
     * @param seconds its duration, with its set-up; null if that was not recorded
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Part(String section, String title, String date, String machine, Long seconds, List<Line> lines) {
        public Part {
            lines = List.copyOf(lines);
        }

        Part with(List<Line> more) {
            return new Part(
                    section,
                    title,
                    date,
                    machine,
                    seconds,
                    Stream.concat(lines.stream(), more.stream()).toList());
        }

        public Optional<Line> line(String id) {
            return lines.stream().filter(l -> l.id().equals(id)).findFirst();
        }
    }

    /** Reads the report. Returns an empty report if the file does not exist. */
    static Report read(Path file) {
        try {
            return Files.exists(file) ? JSON.readValue(Files.readString(file), Report.class) : new Report(List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(Path file) {
        try {
            Files.writeString(file, JSON.writeValueAsString(this) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a report in which this part replaces the earlier part of its section. The parts are sorted in the given
     * order of section names.
     */
    Report with(Part part, List<String> order) {
        List<Part> all = new ArrayList<>(parts);
        all.removeIf(p -> p.section().equals(part.section()));
        all.add(part);
        all.sort(Comparator.comparingInt(p -> order.indexOf(p.section())));
        return new Report(fullRun, all);
    }

    Report with(FullRun latest) {
        return new Report(latest, parts);
    }

    Report only(Predicate<String> isSection) {
        return new Report(
                fullRun, parts.stream().filter(p -> isSection.test(p.section())).toList());
    }

    public Optional<Part> part(String section) {
        return parts.stream().filter(p -> p.section().equals(section)).findFirst();
    }
}
