package dev.shardwright.base.elasticsearch.settings;

import dev.shardwright.api.Legacy;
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
 * <p>A hold is for work that shares a setting, or whose settings an ElasticCluster releases. A recovery is alone in its
 * cluster, and in an external one nobody would release a rate. These know their values, and use {@link #set} and
 * {@link #unset}.
 *
 * @param persistent the persistent settings of the cluster, by flat key
 * @param temporary its transient settings
 */
public record HeldSettings(Map<String, String> persistent, Map<String, String> temporary) {
    private static final String RECEIPT = Holder.PREFIX + ".held.";

    /** Each scope has its own holds. No snapshot has transient ones, and a cluster that loses all masters forgets them. */
    public enum Scope {
        PERSISTENT,
        TRANSIENT
    }

    /** Whether this key is one that only the operator may write, such as a hold or a receipt. */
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

    /** The update that ends the holds of these holders. */
    public SettingsUpdate release(Predicate<Holder> hasEnded) {
        return update(hasEnded, Map.of());
    }

    /** The update that makes those of these transient settings that have no value yet, without a hold. */
    public SettingsUpdate set(Map<String, String> values) {
        Map<String, Optional<String>> changes = new TreeMap<>();
        values.forEach((setting, value) -> changes.put(setting, Optional.of(value)));
        changes.keySet().removeAll(temporary.keySet());
        return new SettingsUpdate(Map.of(), changes);
    }

    /** The update that takes {@link #set} back. A setting stays if it has another value by now, or is held. */
    public SettingsUpdate unset(Map<String, String> values) {
        Map<String, Optional<String>> changes = new TreeMap<>();
        values.forEach((setting, value) -> {
            if (value.equals(temporary.get(setting)) && !isHeld(setting, Scope.TRANSIENT)) {
                changes.put(setting, Optional.empty());
            }
        });
        return new SettingsUpdate(Map.of(), changes);
    }

    /**
     * Advice for a cluster in which nobody will release the hold of a swap. A key with {@code *} is accepted also by a
     * server that does not know the setting.
     */
    public static String adviceToRelease(Holder holder) {
        Map<String, Optional<String>> removed = new TreeMap<>(Map.of(holder.key(), Optional.empty()));
        for (String setting : PartialResults.SETTINGS) {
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
            if (ends.test(holder) || isRevoked(holder, scope)) {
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
                together = take(setting, in(scope).getOrDefault(setting, wanted.get(setting)));
            } else if (!ofOthers.contains(setting) || isLeftToUser(setting, scope)) {
                together = giveBack(setting, scope);
            } else {
                // Only a constant is put back. A hold from a snapshot must not choose a setting or a value.
                boolean isLost = PartialResults.SETTINGS.contains(setting) && !isHeld(setting, scope);
                together = isLost ? take(setting, PartialResults.OFF) : Map.of();
            }
            if (!together.entrySet().stream().allMatch(change -> has(scope, change))) {
                changes.putAll(together);
            }
        }
        return changes;
    }

    /**
     * Whether a setting of an external holder was removed. That ends its hold: the resource may be gone, and the
     * setting would then be put back for ever.
     */
    private boolean isRevoked(Holder holder, Scope scope) {
        return holder.isExternal() && !in(scope).keySet().containsAll(listed(holder, scope));
    }

    private static Map<String, Optional<String>> take(String setting, String value) {
        return Map.of(setting, Optional.of(value), RECEIPT + setting, Optional.of(value));
    }

    private Map<String, Optional<String>> giveBack(String setting, Scope scope) {
        Map<String, Optional<String>> changes = new HashMap<>();
        if (in(scope).containsKey(RECEIPT + setting)) {
            changes.put(RECEIPT + setting, Optional.empty());
        }
        if (isHeld(setting, scope)) {
            changes.put(setting, Optional.empty());
        }
        return changes;
    }

    private boolean has(Scope scope, Map.Entry<String, Optional<String>> change) {
        return change.getValue().equals(Optional.ofNullable(in(scope).get(change.getKey())));
    }

    private List<Holder> holders(Scope scope) {
        return in(scope).keySet().stream()
                .filter(key -> key.startsWith(Holder.PREFIX + "_"))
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
