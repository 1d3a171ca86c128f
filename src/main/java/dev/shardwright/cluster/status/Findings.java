package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.FindingStatus;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.ShortText;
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
    private static final int LONGEST_NEWEST = 600;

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

    /** The messages of {@link #toStatus}. */
    Stream<Message> messages() {
        return due.stream().limit(MOST).map(entry -> entry.finding().message());
    }

    List<FindingStatus> toStatus() {
        int longest = Conditions.LONGEST - endOfStalled().length();
        return due.stream()
                .limit(MOST)
                .map(entry -> new FindingStatus(
                        entry.check().name(),
                        entry.finding().reason().name(),
                        entry.finding().subject(),
                        entry.finding().message().text(longest)))
                .toList();
    }

    /** The first finding, with the reasons of others that need a user. If there is only advice, all of it. */
    ClusterCondition stalled() {
        Finding first = first();
        Message message = isAdvice(first)
                ? Message.join(
                        ". Also: ",
                        due.stream()
                                .map(entry -> entry.finding().message().withCause(ShortText::clause))
                                .distinct()
                                .toList())
                : first.message();
        return ClusterCondition.of(report, ConditionType.Stalled, first.reason(), message)
                .followedBy(endOfStalled());
    }

    private Finding first() {
        List<Finding> all = due.stream().map(Entry::finding).toList();
        return all.stream()
                .filter(finding -> !isAdvice(finding))
                .findFirst()
                .or(() -> all.stream().findFirst())
                .orElse(Finding.now(ConditionReason.NoActionNeeded, Finding.CLUSTER, "no action needed"));
    }

    /** What follows the message of the first finding. That message stays whole, so that clients can show it once. */
    private String endOfStalled() {
        String others = due.stream()
                .skip(1)
                .map(Entry::finding)
                .filter(Finding::stalls)
                .map(finding -> finding.reason().name())
                .distinct()
                .collect(Collectors.joining(", "));
        return forStandby(first())
                + (others.isEmpty() ? "" : ". More in status.findings: " + others)
                + report.additions()
                        .newest()
                        .map(text -> ". " + ShortText.of(text, LONGEST_NEWEST))
                        .orElse("");
    }

    /** Says where to follow an advice about indices. A standby restores no backup while a change of its spec waits. */
    private String forStandby(Finding finding) {
        return report.isStandby() && BLOCKED_BY_INDICES.contains(finding.reason())
                ? ". This is a standby, so change indices only at the first site, and revert the spec until a backup has"
                        + " brought that change"
                : "";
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
