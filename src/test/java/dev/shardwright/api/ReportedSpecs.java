package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The fields with {@link Reported}, as groups for the report of the kubectl plugin: one for each kind and each record. */
final class ReportedSpecs {
    static final Path FILE = Path.of("src/main/resources/dev/shardwright/command-line/reported-specs.txt");

    private final Map<String, String> groups = new TreeMap<>();

    private ReportedSpecs() {}

    /** The groups for these specs, by kind. Each field has its own line, so that two changes rarely conflict. */
    static String of(Map<String, Class<?>> specs) {
        ReportedSpecs list = new ReportedSpecs();
        specs.forEach(
                (kind, spec) -> list.groups.put(kind, " metadata=metadata spec=" + list.groupOf(spec) + " status=all"));
        StringBuilder text = new StringBuilder();
        list.groups.forEach(
                (group, fields) -> text.append(group).append(':').append(fields).append('\n'));
        return text.toString();
    }

    private String groupOf(Class<?> record) {
        String group = record.getName().replace("dev.shardwright.", "").replace('$', '.');
        StringBuilder fields = new StringBuilder();
        for (RecordComponent field : record.getRecordComponents()) {
            if (field.isAnnotationPresent(Reported.class)) {
                fields.append("\n    ").append(name(field)).append(inner(field));
            }
        }
        groups.put(group, fields.toString());
        return group;
    }

    private static String name(RecordComponent field) {
        JsonProperty renamed = field.getAccessor().getAnnotation(JsonProperty.class);
        return renamed == null || renamed.value().isEmpty() ? field.getName() : renamed.value();
    }

    /** Names the group for the fields in this one. Empty if it has none. */
    private String inner(RecordComponent field) {
        Reported.As as = field.getAnnotation(Reported.class).value();
        if (as != Reported.As.VALUE) {
            return "=" + as.name().toLowerCase(Locale.ROOT);
        }
        Class<?> type = field.getType() == List.class
                ? (Class<?>) ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[0]
                : field.getType();
        if (type.isRecord()) {
            return "=" + groupOf(type);
        }
        if (type.isEnum() || type == String.class || type == Boolean.class || Number.class.isAssignableFrom(type)) {
            return "";
        }
        throw new IllegalArgumentException(
                "%s.%s has keys of its own: say with @Reported(Reported.As...) which are shown"
                        .formatted(field.getDeclaringRecord().getSimpleName(), field.getName()));
    }
}
