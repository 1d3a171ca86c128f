package dev.shardwright.snapshot.restore.plan.record;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.shardwright.api.Legacy;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a restore changes in its cluster for a while. The settings are transient: the persistent ones of the user stay as
 * they are, a restore of the global state does not replace them, and no snapshot has them.
 *
 * @param settings those to set. The cluster had none of them
 * @param rate the limit on recoveries during the restore
 */
@JsonIgnoreProperties("pausesPolicies")
@Legacy(upTo = "e9a5979c", partly = true)
public record ClusterTuning(Map<String, String> settings, String rate) {
    public static Optional<String> rateIn(RestoreSpec spec) {
        return Optional.ofNullable(spec.maxBytesPerSec())
                .map(text -> text.toLowerCase(Locale.ROOT).replace("unlimited", RecoveryRate.UNLIMITED.text()));
    }

    /** The part that a Restore with this spec can have set: its rate, and these other settings. */
    public ClusterTuning onlyOf(RestoreSpec spec, Set<String> others) {
        Map<String, String> own = new TreeMap<>(settings);
        own.entrySet().removeIf(setting -> !isRateOf(spec, setting) && !others.contains(setting.getKey()));
        return new ClusterTuning(own, rate);
    }

    private static boolean isRateOf(RestoreSpec spec, Map.Entry<String, String> setting) {
        return setting.getKey().equals(RecoveryRate.SETTING)
                && rateIn(spec).orElse(RecoveryRate.UNLIMITED.text()).equals(setting.getValue());
    }

    public ClusterTuning with(Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(more);
        return new ClusterTuning(all, rate);
    }

    public boolean changesRate() {
        return settings.containsKey(RecoveryRate.SETTING);
    }

    public Optional<String> changedRate() {
        return Optional.ofNullable(settings.get(RecoveryRate.SETTING));
    }

    public boolean changesNothing() {
        return settings.isEmpty();
    }

    /** The limit, if the restore has reached half of it. A slower one is held by something else. */
    public Optional<String> limitAfter(long bytes, Duration elapsed) {
        RecoveryRate limit = new RecoveryRate(rate);
        return elapsed.toSeconds() >= 5 && limit.timeFor(bytes).multipliedBy(2).compareTo(elapsed) >= 0
                ? Optional.of(limit.describe())
                : Optional.empty();
    }
}
