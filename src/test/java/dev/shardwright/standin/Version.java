package dev.shardwright.standin;

import java.util.Comparator;

/** A version of Kibana or of an Elasticsearch node. */
record Version(int major, int minor, int patch) implements Comparable<Version> {
    private static final Comparator<Version> ORDER = Comparator.comparingInt(Version::major)
            .thenComparingInt(Version::minor)
            .thenComparingInt(Version::patch);

    static Version parse(String text) {
        String[] parts = text.replaceFirst("-.*", "").split("\\.", -1);
        return new Version(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
    }

    boolean isAtLeast(int otherMajor, int otherMinor) {
        return compareTo(new Version(otherMajor, otherMinor, 0)) >= 0;
    }

    /**
     * Whether a Kibana of this version works with such a node: the same major version, and no older minor version. 7.17, 8.18
     * and 8.19 also accept the next major version.
     */
    boolean worksWith(Version node) {
        boolean isLast = (major == 7 && minor >= 17) || (major == 8 && minor >= 18);
        return (node.major == major && node.minor >= minor) || (isLast && node.major == major + 1);
    }

    @Override
    public int compareTo(Version other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
