package dev.shardwright.base.elasticsearch.cluster;

import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity.Watermark;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.util.CommaList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The flat settings of a cluster below cluster.routing.allocation. A transient value is used before a persistent one,
 * then that in elasticsearch.yml, then the default.
 *
 * @param allocation by key without that prefix: {@code enable}, {@code disk.watermark.low} and so on
 * @param temporaryAwareness the awareness attributes in the transient settings
 * @param persistentAwareness those in the persistent settings, also if the transient ones replace them
 */
public record ClusterSettings(
        Map<String, String> allocation,
        List<String> temporaryAwareness,
        List<String> persistentAwareness,
        RecoveryRate recoveryRate,
        PartialResults partialResults) {
    public static final String PREFIX = "cluster.routing.allocation.";

    /**
     * The operator's own node attribute. Its value is the name of the node. Only the operator uses it in filters, so
     * that its filters and those of an administrator (_name, _ip and the like) are independent.
     */
    public static final String DRAIN_ATTRIBUTE = "shardwright_node";

    /** The setting that drains nodes, without {@link #PREFIX}. */
    public static final String DRAIN_KEY = "exclude." + DRAIN_ATTRIBUTE;

    /** A setting with this ending limits the bytes that a disk watermark in percent keeps free. */
    static final String HEADROOM = ".max_headroom";

    private static final String NO_LIMIT = "-1";

    private static final Pattern SHARE = Pattern.compile("([0-9]{1,3}(?:\\.[0-9]{1,9})?)(%?)");
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,15}(?:\\.[0-9]{1,9})?)(b|[kmgtp]b?)");
    private static final String UNITS = "bkmgtp";

    /** The awareness attributes that are in force. */
    public List<String> awareness() {
        return CommaList.entries(value(Awareness.KEY).orElse(""));
    }

    /** The nodes from which the operator moves all shards away. */
    public Set<String> draining() {
        return new TreeSet<>(CommaList.entries(value(DRAIN_KEY).orElse("")));
    }

    /** One setting; empty when it has neither a value nor a default. */
    public Optional<String> value(String key) {
        return Optional.ofNullable(allocation.get(key)).filter(v -> !v.isBlank());
    }

    /** The disk watermark {@code low} or {@code high}; empty if it is missing or not valid. */
    public Optional<Watermark> watermark(String name) {
        String key = "disk.watermark." + name;
        return value(key).flatMap(text -> {
            Matcher share = SHARE.matcher(text);
            if (!share.matches()) {
                return bytes(text).map(Watermark.Free::new);
            }
            double number = Double.parseDouble(share.group(1));
            double used = share.group(2).isEmpty() ? number : number / 100;
            Optional<String> limit = value(key + HEADROOM).filter(most -> !most.equals(NO_LIMIT));
            Optional<Long> bytes = limit.flatMap(ClusterSettings::bytes);
            return used > 1 || bytes.isPresent() != limit.isPresent()
                    ? Optional.empty()
                    : Optional.of(new Watermark.Used(used, bytes));
        });
    }

    static Optional<Long> bytes(String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return Optional.empty();
        }
        double unit = Math.pow(1024, UNITS.indexOf(size.group(2).charAt(0)));
        return Optional.of((long) (Double.parseDouble(size.group(1)) * unit));
    }
}
