package dev.shardwright.cluster.security;

import dev.shardwright.cluster.security.FileRealm.InvalidRealmException;

/** Checks names for the file realm. They must not contain characters that have a special meaning in its files. */
final class RealmNames {
    private static final int LIMIT = 507;

    private RealmNames() {}

    /**
     * Throws an exception if the name is not valid. The message starts with {@code what}. It does
     * not contain the name, because a user may have written a password to the wrong field of a Secret.
     */
    static void check(String name, String what) throws InvalidRealmException {
        String problem = problem(name);
        if (!problem.isEmpty()) {
            throw new InvalidRealmException(name, what + " " + problem);
        }
    }

    private static String problem(String name) {
        if (name.isBlank() || name.length() > LIMIT) {
            return "must have 1 to " + LIMIT + " characters";
        }
        if (!name.equals(name.strip())) {
            return "begins or ends with white space";
        }
        if (name.startsWith("#")) {
            return "begins with #, which makes the line a comment";
        }
        boolean ascii = name.chars().allMatch(c -> c >= ' ' && c <= '~');
        return !ascii || name.contains(":") || name.contains(",")
                ? "contains a colon, a comma, a line break or another character that Elasticsearch does not accept"
                : "";
    }
}
