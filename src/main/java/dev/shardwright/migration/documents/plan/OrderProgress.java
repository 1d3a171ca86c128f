package dev.shardwright.migration.documents.plan;

import dev.shardwright.base.util.Plural;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.order.LayoutRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The reports of all pods about one order.
 *
 * @param reports those for this order; a pod that has not begun it has none
 */
public record OrderProgress(int pods, List<CopyReport> reports) {
    /**
     * The states that are problems, in the order in which they are reported. What needs the operator or the user comes
     * first.
     */
    private static final List<CopyReport.State> BY_WEIGHT = List.of(
            CopyReport.State.Outdated,
            CopyReport.State.Differs,
            CopyReport.State.Altered,
            CopyReport.State.Refused,
            CopyReport.State.Waiting);

    public static OrderProgress of(int order, int pods, List<CopyReport> latest) {
        return new OrderProgress(
                pods, latest.stream().filter(report -> report.order() == order).toList());
    }

    /** Whether all pods report that they are done. A pod without a report has not done its share. */
    public boolean isDone() {
        return reports.size() == pods && reports.stream().allMatch(report -> report.state() == CopyReport.State.Done);
    }

    public Optional<CopyReport> problem() {
        return BY_WEIGHT.stream()
                .flatMap(state -> reports.stream().filter(report -> report.state() == state))
                .findFirst();
    }

    public List<LayoutRequest> requests() {
        return reports.stream().flatMap(report -> report.requests().stream()).toList();
    }

    /** @param total the documents of the source now. Those that were written or deleted meanwhile make it less exact */
    public String text(Optional<Long> total) {
        if (reports.isEmpty()) {
            return "the pods are starting";
        }
        long deleted = sum(CopyReport::deleted);
        long copied = sum(CopyReport::copied);
        return total.map(all -> copied + " of " + Plural.of(Math.max(all, copied), "document"))
                        .orElse(Plural.of(copied, "document"))
                + " copied, " + (deleted == 0 ? "" : deleted + " deleted, ") + sum(CopyReport::compared) + " compared";
    }

    private long sum(ToLongFunction<CopyReport> count) {
        return reports.stream().mapToLong(count).sum();
    }
}
