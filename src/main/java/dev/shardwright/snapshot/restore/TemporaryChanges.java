package dev.shardwright.snapshot.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.SettingsHolds;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.restore.plan.record.ClusterTuning;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import dev.shardwright.snapshot.restore.plan.record.SettingsChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Sends the temporary settings of a restore to its cluster and its indices, and sets them back. */
public record TemporaryChanges(TargetCluster cluster) {
    private static final String MISSING = "index_not_found_exception";

    /**
     * The most indices in one request. They are sent together because, for each request, the master allocates all
     * shards and publishes a cluster state.
     */
    private static final int AT_ONCE = 100;

    /**
     * Plans the limit on the recovery rate for the time of a restore.
     *
     * @param isIdle whether it is an ElasticCluster without other data
     */
    public static ClusterTuning tuningFor(RestoreRun at, StoredSettings stored, boolean isIdle) {
        Optional<String> temporary = value(stored.temporary(), RecoveryRate.SETTING);
        Optional<String> ofUser = temporary
                .or(() -> value(stored.persistent(), RecoveryRate.SETTING))
                .or(() -> at.references().configuredRate(at.restore(), at.place()));
        Optional<String> wanted = ClusterTuning.rateIn(at.spec());
        if (temporary.isPresent()) {
            // The value of a user wins, and so does that of a Restore that came first.
            wanted = Optional.empty();
        } else if (wanted.isEmpty() && isIdle && ofUser.isEmpty()) {
            wanted = Optional.of(RecoveryRate.UNLIMITED.text());
        }
        return new ClusterTuning(
                wanted.map(text -> Map.of(RecoveryRate.SETTING, text)).orElse(Map.of()),
                wanted.or(() -> ofUser).orElse(RecoveryRate.DEFAULT.text()));
    }

    /** Makes the settings of the tuning. The restore also works without them, so it goes on after a refusal. */
    public static void tune(RestoreRun at, ClusterTuning tuning) {
        if (!tuning.changesNothing()) {
            new SettingsHolds(at.cluster()).offer(settings -> at.holder()
                    .map(holder -> settings.add(holder, Scope.TRANSIENT, tuning.settings()))
                    .orElseGet(() -> settings.set(tuning.settings())));
        }
    }

    /** Removes the settings of the tuning. A Restore that an earlier release has begun has them without its hold. */
    public static void endTuning(RestoreRun at, ClusterTuning tuning) {
        if (!tuning.changesNothing()) {
            SettingsHolds holds = new SettingsHolds(at.cluster());
            at.holder().ifPresent(holder -> holds.require(settings -> settings.release(holder::equals)));
            holds.require(settings -> settings.unset(tuning.settings()));
        }
    }

    /**
     * Sets the index settings and blocks back, and ends the tuning of the cluster.
     *
     * @param then runs if the indices are as before, while the cluster is still tuned
     */
    public static void setBack(RestoreRun at, RestoreRecord record, Runnable then) {
        Optional<ErrorResponse> refusal = new TemporaryChanges(at.cluster()).apply(record.undo());
        if (refusal.isEmpty()) {
            new RestoredIndices(at.cluster()).blockAgain(record, record.closing());
            then.run();
        }
        record.tuning().ifPresent(tuning -> endTuning(at, tuning));
        if (refusal.isPresent()) {
            throw new WaitingException(
                    ConnectionReason.Refused,
                    "the index settings could not be set back: " + ErrorText.of(refusal.get()));
        }
    }

    /**
     * Makes all changes. Returns the first error, which does not prevent the other changes; empty if all indices are as
     * required.
     */
    public Optional<ErrorResponse> apply(SettingsChange change) {
        Map<String, RestoredIndex> wanted = change.wanted();
        Map<String, Identity> opening = change.opening();
        if (opening.isEmpty()
                && wanted.values().stream().allMatch(w -> w.originals().isEmpty())) {
            return Optional.empty();
        }
        List<ErrorResponse> refusals = new ArrayList<>();
        Map<Map<String, Optional<String>>, List<String>> alike = new LinkedHashMap<>();
        Predicate<String> isNeeded = name -> wanted.containsKey(name) || opening.containsKey(name);
        for (IndexDetails index : cluster.require(api -> IndexList.of(api, isNeeded))) {
            Map<String, Optional<String>> changes = change.changes(index);
            Identity closed = opening.get(index.name());
            if (!changes.isEmpty()) {
                alike.computeIfAbsent(changes, same -> new ArrayList<>()).add(index.name());
            } else if (closed != null && closed.isOf(index) && !index.open()) {
                refusal(cluster.ask(api -> api.open(index.name()))).ifPresent(refusals::add);
            }
        }
        alike.forEach((changes, names) -> refusals.addAll(put(names, changes).values()));
        return refusals.stream().findFirst();
    }

    /**
     * Changes the settings of these indices, and returns the refusals by index. One index can be the cause of a refusal
     * for all, so each then gets its own request.
     */
    Map<String, ErrorResponse> put(List<String> indices, Map<String, Optional<String>> changes) {
        Map<String, ErrorResponse> refusals = new LinkedHashMap<>();
        for (int first = 0; first < indices.size(); first += AT_ONCE) {
            List<String> names = indices.subList(first, Math.min(first + AT_ONCE, indices.size()));
            if (names.size() == 1
                    || cluster.ask(api -> api.putSettingsOfAll(names, changes)) instanceof Outcome.Refused<Done>) {
                for (String name : names) {
                    refusal(cluster.ask(api -> api.putSettings(name, changes)))
                            .ifPresent(why -> refusals.put(name, why));
                }
            }
        }
        return refusals;
    }

    private static Optional<ErrorResponse> refusal(Outcome<Done> outcome) {
        return outcome instanceof Outcome.Refused<Done>(var why) && !why.type().equals(MISSING)
                ? Optional.of(why)
                : Optional.empty();
    }

    private static Optional<String> value(Map<String, JsonNode> settings, String key) {
        return Optional.ofNullable(settings.get(key)).map(JsonNode::asText);
    }
}
