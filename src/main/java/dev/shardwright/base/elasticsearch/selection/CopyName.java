package dev.shardwright.base.elasticsearch.selection;

import dev.shardwright.api.Legacy;
import java.util.stream.Stream;

/**
 * The reserved names of the copies that the operator makes of an index. Elasticsearch grants access by name, also to a
 * hidden index. So a copy has another beginning and another end than its original, and we add no hyphen: roles such as
 * {@code s*}, {@code *-payroll} and {@code *-*} do not match it for a part that we chose.
 */
public enum CopyName {
    /** What a drill restores. */
    DRILL(".shardwright.drill.", "shardwright-drill-"),
    /** What an IndexLifecycle restores before it deletes an index. */
    PROOF(".shardwright.proof.", "shardwright-proof-"),
    /** A restored index, until it replaces an existing one. */
    REPLACE(".shardwright.replace.", "shardwright-replace-"),
    /**
     * The documents of a replaced index. Backups have them. With the dot, they do not count as data of applications, so
     * their deletion does not look like a loss, and no IndexLifecycle selects them.
     */
    KEPT(".shardwright.kept.", ".shardwright-kept-");

    public static final String END = ".copy";

    private final String prefix;
    private final String earlierPrefix;

    CopyName(String prefix, String earlierPrefix) {
        this.prefix = prefix;
        this.earlierPrefix = earlierPrefix;
    }

    public String prefix() {
        return prefix;
    }

    @Legacy(upTo = "2330dbb3")
    public String earlierPrefix() {
        return earlierPrefix;
    }

    /** The name with these parts in its middle. */
    public String of(String... parts) {
        return prefix + String.join(".", parts) + END;
    }

    /** The beginnings of all such copies that a cluster can have. */
    public Stream<String> prefixes() {
        return Stream.of(prefix, earlierPrefix);
    }

    public boolean isOf(String name) {
        return prefixes().anyMatch(name::startsWith);
    }
}
