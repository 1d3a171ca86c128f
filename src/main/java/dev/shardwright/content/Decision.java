package dev.shardwright.content;

import dev.shardwright.content.ContentRecord.Entry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a rule has decided about one object.
 *
 * @param entry its entry in the record; empty if the resource does not manage it
 */
record Decision(
        Optional<Entry> entry, List<Change> changes, List<ObjectFinding> problems, List<ObjectFinding> warnings) {
    /** The resource no longer manages the object. */
    static final Decision FORGET = unchanged(Optional.empty());

    static Decision unchanged(Optional<Entry> entry) {
        return new Decision(entry, List.of(), List.of(), List.of());
    }

    static Decision change(Entry entry, Change change) {
        return new Decision(Optional.of(entry), List.of(change), List.of(), List.of());
    }

    /** The object is not ours, and is not written. */
    static Decision refuse(ObjectFinding problem) {
        return FORGET.withProblem(problem);
    }

    Decision withProblem(ObjectFinding problem) {
        return new Decision(
                entry,
                changes,
                Stream.concat(problems.stream(), Stream.of(problem)).toList(),
                warnings);
    }

    Decision withWarning(ObjectFinding warning) {
        return new Decision(
                entry,
                changes,
                problems,
                Stream.concat(warnings.stream(), Stream.of(warning)).toList());
    }
}
