package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.elasticsearch.snapshot.ServerIdentity;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether the version of a cluster can restore a snapshot. Newer servers report the range of the releases that
 * write its format. For a format that they do not know, the range begins with their next patch release, and ends with the
 * index version in brackets.
 */
final class SnapshotVersionRule {
    private static final Pattern RELEASE = Pattern.compile("[0-9]{1,4}([.][0-9]{1,4}){2}");
    private static final Pattern UNKNOWN_FORMAT = Pattern.compile("\\[([0-9]{1,10})]");

    private SnapshotVersionRule() {}

    static Optional<Obstacle> obstacle(String reported, ServerIdentity server, boolean isExternal) {
        Optional<int[]> taken = firstRelease(reported);
        Optional<int[]> here = firstRelease(server.version());
        if (taken.isEmpty() || here.isEmpty() || server.distribution() != ServerIdentity.Distribution.ELASTICSEARCH) {
            return Optional.empty();
        }
        if (Arrays.compare(taken.get(), here.get()) > 0) {
            Matcher format = UNKNOWN_FORMAT.matcher(reported);
            return refusal(
                    format.find() ? "a later version (index version " + format.group(1) + ")" : "version " + reported,
                    server,
                    (isExternal ? "upgrade the cluster" : "raise spec.version of the ElasticCluster")
                            + " to at least the version that took the snapshot");
        }
        return taken.get()[0] < here.get()[0] - 1
                ? refusal("version " + reported, server, "use a cluster of the snapshot's or the next major version")
                : Optional.empty();
    }

    private static Optional<Obstacle> refusal(String takenBy, ServerIdentity server, String advice) {
        return Optional.of(new Obstacle(
                SnapshotReason.VersionIncompatible,
                "the snapshot was taken by " + takenBy + ", and the cluster runs version " + server.version() + ": "
                        + advice));
    }

    private static Optional<int[]> firstRelease(String text) {
        Matcher release = RELEASE.matcher(text);
        return release.lookingAt()
                ? Optional.of(Stream.of(release.group().split("[.]", -1))
                        .mapToInt(Integer::parseInt)
                        .toArray())
                : Optional.empty();
    }
}
