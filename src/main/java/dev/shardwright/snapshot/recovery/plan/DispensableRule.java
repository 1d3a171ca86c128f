package dev.shardwright.snapshot.recovery.plan;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.elasticsearch.answer.ErrorOrigin;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.OriginRule;
import dev.shardwright.base.elasticsearch.selection.NoUserData;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.cluster.recovery.plan.RecoveryRule;
import dev.shardwright.snapshot.HiddenData;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.restore.plan.select.StreamMembers;
import dev.shardwright.snapshot.verification.MemberNames;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a recovery can do without: each feature except security, and hidden data whose name begins with a dot. All other data
 * belongs to applications: it goes on without .monitoring-es-7, but not without orders. It has no side effects.
 */
public final class DispensableRule {
    private static final Pattern BETWEEN_NAMES = Pattern.compile("[.]?(?:[\\s,:;/\"()\\[\\]]+|$)");

    /** The errors that can pass, so that the next attempt can get everything. */
    private static final Set<ErrorOrigin> PASSING =
            Set.of(ErrorOrigin.NETWORK, ErrorOrigin.CREDENTIALS, ErrorOrigin.NODE);

    private DispensableRule() {}

    public static boolean isFeature(String feature) {
        return !feature.equals(Features.SECURITY);
    }

    public static boolean isOfSecurity(String index) {
        return index.startsWith(".security");
    }

    /**
     * The hidden indices in a record that a recovery can do without, each with the name by which it is requested: its
     * own, or that of its data stream.
     */
    public static Map<String, String> hiddenData(RestoreRecord record, SnapshotInfo snapshot, StreamMembers members) {
        HiddenData hidden = HiddenData.in(snapshot.metadata());
        // If a snapshot does not say what is hidden, the dot decides. Elasticsearch reserves such names for itself.
        boolean isKnown = hidden.isComplete() && snapshot.metadata().containsKey(SnapshotMetadata.SELECTION);
        Set<String> requested = Set.copyOf(record.names());
        Map<String, String> found = new TreeMap<>();
        for (String index : record.targets().keySet()) {
            List<String> owners = requested.contains(index) ? List.of(index) : members.streamsOf(index);
            if (owners.size() == 1 && isAuxiliary(owners.getFirst()) && (!isKnown || hidden.has(owners.getFirst()))) {
                found.put(index, owners.getFirst());
            }
        }
        return found;
    }

    /**
     * Whether a name is neither of applications nor of security. A former backing index is judged by the name of its
     * data stream, because it keeps its dot although it has data of an application.
     */
    private static boolean isAuxiliary(String name) {
        return !NoUserData.isOfApplications(MemberNames.stream(name).orElse(name)) && !isOfSecurity(name);
    }

    /** The requested names of the hidden data that a message mentions. */
    public static Set<String> namedIn(String message, Map<String, String> hiddenData) {
        Set<String> words = BETWEEN_NAMES.splitAsStream(message).collect(Collectors.toSet());
        Set<String> named = new TreeSet<>();
        hiddenData.forEach((index, owner) -> {
            if (words.contains(index) || words.contains(owner)) {
                named.add(owner);
            }
        });
        return named;
    }

    /** Whether the request may be accepted without a part of its data, and would be refused again with it. */
    public static boolean mayBeOfData(ErrorResponse refusal) {
        return !TemporaryRefusalRule.isTemporary(refusal) && !PASSING.contains(OriginRule.ofRefusal(refusal));
    }

    /**
     * Whether a failed shard ends the attempt, because the next attempt may be able to read it. An attempt that has
     * already left something out goes on instead: it has found damage, and no attempt follows such a one.
     */
    public static boolean isForNextAttempt(ErrorOrigin error, Restore attempt, RecoveryRecord changes) {
        return PASSING.contains(error)
                && !error.mayBeOfFiles()
                && changes.leftOut().isEmpty()
                && !RecoveryRule.isLastAttempt(attempt);
    }

    /** Whether a feature still has another index of the same series, as after the cleanup of enrich indices. */
    public static boolean isReplaced(String deleted, Collection<String> existing) {
        return existing.stream().anyMatch(other -> series(other).equals(series(deleted)));
    }

    private static String series(String index) {
        return index.replaceFirst("-[0-9]+$", "");
    }
}
