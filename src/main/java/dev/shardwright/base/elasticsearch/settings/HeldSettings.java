package dev.shardwright.base.elasticsearch.settings;

import dev.shardwright.api.Legacy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides how the operator holds cluster settings, and gives them back. The cluster itself has all that this needs. While
 * a restart and the Restore {@code orders} both need complete searches, it has:
 *
 * <pre>
 * search.default_allow_partial_results: false
 * cluster.metadata.shardwright.held.search.default_allow_partial_results: false          (the receipt)
 * cluster.metadata.shardwright_restart: search.default_allow_partial_results             (a hold)
 * cluster.metadata.shardwright_swap_Restore_orders: search.default_allow_partial_results (a hold)
 * </pre>
 *
 * <p>A setting and its receipt change in one request. A value without an equal receipt is a user's, and stays. A setting
 * goes with its last hold.
 *
 * <p>Elasticsearch has no conditional update, so each holder reads again after a write, until nothing is left to change.
 * If two holders end at once, each leaves the setting to the other, and the next reading finds a receipt without a hold.
 * If one ends while another begins, the next reading finds a hold without its setting.
 *
 * @param persistent the persistent settings of the cluster, by flat key
 * @param temporary its transient settings
 */
public record HeldSettings(Map<String, String> persistent, Map<String, String> temporary) {
    private static final String RECEIPT = Holder.PREFIX + ".held.";

    /** The prefix for a value of a user that comes back at the end of the hold. */
    private static final String SAVED = Holder.PREFIX + ".saved.";

    /** Each scope has its own holds. No snapshot has transient ones, and a cluster that loses all masters forgets them. */
    public enum Scope {
        PERSISTENT,
        TRANSIENT
    }

    /** Whether this key is a hold, a receipt or a saved value, which only the operator may write. */
    public static boolean isReserved(String key) {
        return key.startsWith(Holder.PREFIX);
    }

    /** The scope in which this holder has a hold; empty if it has none. */
    public Optional<Scope> scopeOf(Holder holder) {
        return Stream.of(Scope.TRANSIENT, Scope.PERSISTENT)
                .filter(scope -> in(scope).containsKey(holder.key()))
                .findFirst();
    }

    /** The settings that have the operator's value for this holder. */
    public Map<String, String> heldBy(Holder holder) {
        Map<String, String> held = new TreeMap<>();
        scopeOf(holder).ifPresent(scope -> listed(holder, scope).stream()
                .filter(setting -> isHeld(setting, scope))
                .forEach(setting -> held.put(setting, in(scope).get(setting))));
        return held;
    }

    /** Whether the setting has a value of the operator in this scope. */
    public boolean isHeld(String setting, Scope scope) {
        String value = in(scope).get(setting);
        String receipt = in(scope).get(RECEIPT + setting);
        return value != null && (receipt == null ? isHeldWithoutReceipt(setting, scope) : receipt.equals(value));
    }

    /** Earlier releases wrote holds for complete searches, and no receipts. */
    @Legacy(upTo = "e9a5979c")
    private boolean isHeldWithoutReceipt(String setting, Scope scope) {
        return PartialResults.SETTINGS.contains(setting)
                && PartialResults.OFF.equals(in(scope).get(setting))
                && holders(scope).stream()
                        .anyMatch(holder -> listed(holder, scope).contains(setting));
    }

    /**
     * Whether a value of a user keeps the operator from holding the setting in this scope. For partial results, a value
     * in either scope does. Other holds exist to override: {@code maxBytesPerSec} of a Restore hides a persistent rate.
     */
    public boolean isLeftToUser(String setting, Scope scope) {
        return (PartialResults.SETTINGS.contains(setting) ? Stream.of(Scope.values()) : Stream.of(scope))
                .anyMatch(where -> in(where).containsKey(setting) && !isHeld(setting, where));
    }

    /** The update after which the holder has exactly these settings, except for those of a user, and only in this scope. */
    public SettingsUpdate hold(Holder holder, Scope scope, Map<String, String> values) {
        return update(holder::equals, Map.of(scope, Map.of(holder, values)));
    }

    /** The update that adds these settings to a hold. */
    public SettingsUpdate add(Holder holder, Scope scope, Map<String, String> values) {
        Map<String, String> all = new TreeMap<>(values);
        all.putAll(heldBy(holder));
        return hold(holder, scope, all);
    }

    /** The update that holds persistent settings in place of a user's values, and saves those until the release. */
    public SettingsUpdate displace(Holder holder, Map<String, String> values) {
        Map<String, String> others = new HashMap<>(persistent);
        others.keySet().removeAll(values.keySet());
        SettingsUpdate update = new HeldSettings(others, temporary).hold(holder, Scope.PERSISTENT, values);
        Map<String, Optional<String>> changes = new TreeMap<>(update.persistent());
        values.keySet().stream()
                .filter(setting -> !isHeld(setting, Scope.PERSISTENT))
                .forEach(setting -> changes.put(SAVED + setting, Optional.ofNullable(persistent.get(setting))));
        return new SettingsUpdate(changes, update.temporary());
    }

    /** The update that ends the holds of these holders. */
    public SettingsUpdate release(Predicate<Holder> hasEnded) {
        return update(hasEnded, Map.of());
    }

    /**
     * The update that ends a hold, and also gives back those of these values that have no receipt. The holder knows that
     * it has set them: an earlier release wrote no receipts, and a managed service can refuse them.
     */
    public SettingsUpdate release(Holder holder, Scope scope, Map<String, String> own) {
        SettingsUpdate update = release(holder::equals);
        Map<String, Optional<String>> changes =
                new TreeMap<>(scope == Scope.PERSISTENT ? update.persistent() : update.temporary());
        own.forEach((setting, value) -> {
            if (!in(scope).containsKey(RECEIPT + setting)) {
                changes.putAll(giveBack(setting, scope, value.equals(in(scope).get(setting))));
            }
        });
        return scope == Scope.PERSISTENT
                ? new SettingsUpdate(changes, update.temporary())
                : new SettingsUpdate(update.persistent(), changes);
    }

    /**
     * Advice for a cluster in which nobody will release a transient hold. A key with {@code *} is accepted also by a
     * server that does not know the setting.
     */
    public static String adviceToRelease(Holder holder, Collection<String> settings) {
        Map<String, Optional<String>> removed = new TreeMap<>(Map.of(holder.key(), Optional.empty()));
        for (String setting : settings) {
            removed.put(setting + "*", Optional.empty());
            removed.put(RECEIPT + setting, Optional.empty());
        }
        return "the cluster may still have transient settings of this resource. To remove them, and your own transient"
                + " values of the same settings: PUT /_cluster/settings "
                + new SettingsUpdate(Map.of(), removed).body();
    }

    private SettingsUpdate update(Predicate<Holder> ends, Map<Scope, Map<Holder, Map<String, String>>> begins) {
        return new SettingsUpdate(
                changes(Scope.PERSISTENT, ends, begins.getOrDefault(Scope.PERSISTENT, Map.of())),
                changes(Scope.TRANSIENT, ends, begins.getOrDefault(Scope.TRANSIENT, Map.of())));
    }

    /** Never writes the hold of another holder, which may have ended since the reading. */
    private Map<String, Optional<String>> changes(
            Scope scope, Predicate<Holder> ends, Map<Holder, Map<String, String>> begins) {
        Map<String, Optional<String>> changes = new TreeMap<>();
        Set<String> ofOthers = new TreeSet<>();
        Set<String> settings = new TreeSet<>();
        for (Holder holder : holders(scope)) {
            settings.addAll(listed(holder, scope));
            if (ends.test(holder)) {
                changes.put(holder.key(), Optional.empty());
            } else {
                ofOthers.addAll(listed(holder, scope));
            }
        }
        Map<String, String> wanted = new TreeMap<>();
        begins.forEach((holder, values) -> {
            wanted.putAll(values);
            wanted.keySet().removeIf(setting -> isLeftToUser(setting, scope));
            if (!wanted.isEmpty()) {
                changes.put(holder.key(), Optional.of(String.join(",", wanted.keySet())));
            }
        });
        changes.entrySet().removeIf(hold -> has(scope, hold));

        settings.addAll(wanted.keySet());
        settings.addAll(withReceipt(scope));
        for (String setting : settings) {
            Map<String, Optional<String>> together;
            if (wanted.containsKey(setting)) {
                // The first holder has chosen the value.
                together = set(setting, in(scope).getOrDefault(setting, wanted.get(setting)));
            } else if (!ofOthers.contains(setting) || isLeftToUser(setting, scope)) {
                together = giveBack(setting, scope, isHeld(setting, scope));
            } else {
                // Only a constant is put back. A hold from a snapshot must not choose a setting or a value.
                boolean isLost = PartialResults.SETTINGS.contains(setting) && !isHeld(setting, scope);
                together = isLost ? set(setting, PartialResults.OFF) : Map.of();
            }
            if (!together.entrySet().stream().allMatch(change -> has(scope, change))) {
                changes.putAll(together);
            }
        }
        return changes;
    }

    private static Map<String, Optional<String>> set(String setting, String value) {
        return Map.of(setting, Optional.of(value), RECEIPT + setting, Optional.of(value));
    }

    private Map<String, Optional<String>> giveBack(String setting, Scope scope, boolean hasOwnValue) {
        Map<String, Optional<String>> changes = new HashMap<>();
        Stream.of(RECEIPT + setting, SAVED + setting)
                .filter(in(scope)::containsKey)
                .forEach(key -> changes.put(key, Optional.empty()));
        if (hasOwnValue) {
            changes.put(setting, Optional.ofNullable(in(scope).get(SAVED + setting)));
        }
        return changes;
    }

    private boolean has(Scope scope, Map.Entry<String, Optional<String>> change) {
        return change.getValue().equals(Optional.ofNullable(in(scope).get(change.getKey())));
    }

    private List<Holder> holders(Scope scope) {
        return in(scope).keySet().stream()
                .filter(key -> isReserved(key) && !key.startsWith(RECEIPT) && !key.startsWith(SAVED))
                .map(Holder::new)
                .toList();
    }

    private List<String> listed(Holder holder, Scope scope) {
        return holder.equals(Holder.EARLIER_SWAP)
                ? List.of(PartialResults.SEARCH)
                : List.of(in(scope).get(holder.key()).split(",", -1));
    }

    /** The settings that have a receipt. */
    private Set<String> withReceipt(Scope scope) {
        return in(scope).keySet().stream()
                .filter(key -> key.startsWith(RECEIPT))
                .map(key -> key.substring(RECEIPT.length()))
                .collect(Collectors.toSet());
    }

    private Map<String, String> in(Scope scope) {
        return scope == Scope.PERSISTENT ? persistent : temporary;
    }
}
