package dev.shardwright.preview;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Stream;

/**
 * What applying the files does to one resource. A list that is not given is empty.
 *
 * @param nodes how many nodes or pods it has before the change; 0 for the kinds that have none
 * @param problems why the API server or the operator would refuse it
 * @param warnings what is allowed, but a risk
 * @param blocked what would hold the change now, such as {@code search-data-3 has the only copy of logs-7[0]}
 * @param notes other effects, such as a volume that grows
 * @param unchecked what the preview could not find out, and why
 * @param notJudged the changes that are shown neither to be harmless nor to lose something
 * @param harmless the changes that are shown to be harmless, each with the reason
 * @param fields the changed fields that are not among the causes of its pools
 * @param environment the folder that tells it from a resource of the same name; usually empty
 */
@RecordBuilder
public record ResourceReport(
        ResourceId id,
        Change change,
        int nodes,
        List<PoolChange> pools,
        List<PreviewFinding> problems,
        List<PreviewFinding> warnings,
        List<String> blocked,
        List<String> notes,
        List<String> unchecked,
        List<Loss> losses,
        List<String> notJudged,
        List<String> harmless,
        List<String> fields,
        String environment) {

    public ResourceReport {
        losses = losses == null ? List.of() : List.copyOf(losses);
        notJudged = notJudged == null ? List.of() : List.copyOf(notJudged);
        harmless = harmless == null ? List.of() : List.copyOf(harmless);
        fields = fields == null ? List.of() : List.copyOf(fields);
        environment = environment == null ? "" : environment;
        change = change == null ? Change.UNKNOWN : change;
        pools = pools == null ? List.of() : List.copyOf(pools);
        problems = problems == null ? List.of() : List.copyOf(problems);
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
        blocked = blocked == null ? List.of() : List.copyOf(blocked);
        notes = notes == null ? List.of() : List.copyOf(notes);
        unchecked = unchecked == null ? List.of() : List.copyOf(unchecked);
    }

    public enum Change {
        NEW,
        CHANGED,
        UNCHANGED,
        DELETED,
        /** There is nothing to compare with, or it could not be read. */
        UNKNOWN
    }

    public static ResourceReportBuilder of(ResourceId id, Change change) {
        return ResourceReportBuilder.builder().id(id).change(change);
    }

    public ResourceReport losing(List<Loss> more) {
        return ResourceReportBuilder.builder(this)
                .losses(Stream.concat(losses.stream(), more.stream()).toList())
                .build();
    }

    /** A copy with a change that a person must judge. The text begins with the field, if there is one. */
    public ResourceReport notJudging(String what) {
        return ResourceReportBuilder.builder(this)
                .notJudged(Stream.concat(notJudged.stream(), Stream.of(what)).distinct().toList())
                .build();
    }

    /** A copy that names something that was not found out, and that can matter. */
    public ResourceReport unknown(String what) {
        return ResourceReportBuilder.builder(this)
                .change(Change.UNKNOWN)
                .unchecked(Stream.concat(unchecked.stream(), Stream.of(what)).toList())
                .build();
    }
}
