package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.FindingStatus;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.StalledRule;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of all {@link StatusCheck}s, and the condition Stalled that follows from them. */
final class Findings {

    private static final int MOST = 20;

    private static final Set<ConditionReason> BLOCKED_BY_INDICES =
            Set.of(ConditionReason.UpgradeBlocked, ConditionReason.NoRoomForShards, ConditionReason.OnlyCopyOfShard);

    private record Entry(StatusCheck check, Finding finding) {}

    private final ReconcileResult report;

    /** Those that need a user come first, so that a wait never hides them. */
    private final List<Entry> due = new ArrayList<>();

    private final List<Instant> deadlines = new ArrayList<>();

    Findings(ReconcileResult report) {
        this.report = report;
        for (StatusCheck check : StatusCheck.values()) {
            check.find(report)
                    .filter(finding -> !finding.subjects().stream().allMatch(subject -> isExplained(check, subject)))
                    .forEach(finding -> add(check, finding));
        }
        due.sort(Comparator.comparing(entry -> !entry.finding().stalls()));
    }

    /** When further findings begin to count, if nothing changes. */
    Stream<Instant> deadlines() {
        return deadlines.stream();
    }

    /** Whether an earlier check has named the cause of what this one would find about a subject. */
    boolean isExplained(StatusCheck check, String subject) {
        return due.stream()
                .filter(entry -> entry.check().compareTo(check) < 0 && !isAdvice(entry.finding()))
                .anyMatch(entry -> check.isExplainedBy(entry.check(), entry.finding(), subject));
    }

    List<FindingStatus> toStatus() {
        return due.stream()
                .limit(MOST)
                .map(entry -> new FindingStatus(
                        entry.check().name(),
                        entry.finding().reason().name(),
                        entry.finding().subject(),
                        Conditions.shortened(entry.finding().message())))
                .toList();
    }

    /** The first finding, with the reasons of others that need a user. If there is only advice, all of it. */
    Condition stalled() {
        List<Finding> all = due.stream().map(Entry::finding).toList();
        if (all.isEmpty()) {
            return stalled(ConditionReason.NoActionNeeded, "no action needed");
        }
        Finding first =
                all.stream().filter(finding -> !isAdvice(finding)).findFirst().orElse(all.getFirst());
        if (isAdvice(first)) {
            return stalled(first.reason(), StalledRule.together(all.stream().map(Finding::message)));
        }
        String others = all.stream()
                .skip(1)
                .filter(Finding::stalls)
                .map(finding -> finding.reason().name())
                .distinct()
                .collect(Collectors.joining(", "));
        return stalled(
                first.reason(),
                first.message() + forStandby(first) + (others.isEmpty() ? "" : ". More in status.findings: " + others));
    }

    /** Says where to follow an advice about indices. A standby restores no backup while a change of its spec waits. */
    private String forStandby(Finding finding) {
        return report.isStandby() && BLOCKED_BY_INDICES.contains(finding.reason())
                ? ". This is a standby, so change indices only at the first site, and revert the spec until a backup has"
                        + " brought that change"
                : "";
    }

    private Condition stalled(ConditionReason reason, String message) {
        return ClusterConditions.of(
                report,
                ConditionType.Stalled,
                reason,
                message + report.additions().newest().map(text -> ". " + text).orElse(""));
    }

    private void add(StatusCheck check, Finding finding) {
        if (report.now().isBefore(finding.deadline())) {
            deadlines.add(finding.deadline());
        } else {
            due.add(new Entry(check, finding));
        }
    }

    private static boolean isAdvice(Finding finding) {
        return finding.reason() == ConditionReason.ActionRecommended;
    }
}
