package dev.shardwright.content.plan.objects;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/** An object or a cluster setting. Its text, such as {@code indexTemplates/logs}, is in the status and in the record. */
public record ObjectId(Section section, String name) implements Comparable<ObjectId> {
    private static final Comparator<ObjectId> ORDER =
            Comparator.comparing(ObjectId::section).thenComparing(ObjectId::name);

    /** Reads an ID from its text; empty for a section that only a later version of the operator has. */
    public static Optional<ObjectId> parse(String text) {
        return Arrays.stream(Section.values())
                .filter(section -> text.startsWith(section.field() + "/"))
                .map(section -> section.named(text.substring(section.field().length() + 1)))
                .findFirst();
    }

    @Override
    public int compareTo(ObjectId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return section.field() + "/" + name;
    }
}
