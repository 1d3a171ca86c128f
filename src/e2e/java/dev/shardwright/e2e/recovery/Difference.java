package dev.shardwright.e2e.recovery;

import java.util.Objects;

/**
 * One thing that a client reads differently. A value is null if it does not exist.
 *
 * @param aspect a path in the definition, which begins with a slash, or what a request has shown. Empty if the whole
 *     subject is new or gone
 */
public record Difference(Subject subject, String aspect, String before, String after) {
    public boolean isInDefinition() {
        return aspect.startsWith("/");
    }

    boolean isGone() {
        return aspect.isEmpty() && after == null;
    }

    public String inWords() {
        String name = subject.kind() + " " + subject.name();
        if (aspect.isEmpty()) {
            return name + (isGone() ? " is gone" : " is new");
        }
        return "%s: %s was %s, and is %s"
                .formatted(name, aspect, Objects.toString(before, "absent"), Objects.toString(after, "absent"));
    }
}
