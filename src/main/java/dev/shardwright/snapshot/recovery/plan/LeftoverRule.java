package dev.shardwright.snapshot.recovery.plan;

import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The indices that a failed attempt of a recovery has left, and that the next one deletes. It has no side effects. */
public final class LeftoverRule {
    /** A rollover adds one to the number at the end, and can change a date before it. */
    private static final Pattern NUMBERED = Pattern.compile("(.+?)(?:-[0-9.-]+)?-([0-9]{1,9})");

    private LeftoverRule() {}

    /**
     * The indices of the failed attempt, and those that rollovers have added to them since. They can be deleted,
     * because the cluster has served no client.
     */
    public static List<IndexDetails> of(
            RestoreRecord failed, List<IndexDetails> indices, List<DataStreamInfo> streams) {
        Set<String> left = indices.stream()
                .filter(failed::hasMade)
                .map(IndexDetails::name)
                .collect(Collectors.toCollection(TreeSet::new));
        streams.stream()
                .filter(stream -> !Collections.disjoint(left, stream.all()))
                .forEach(stream -> left.addAll(stream.all()));
        Set<String> successors = left.stream()
                .flatMap(name -> position(name, 1).stream())
                .collect(Collectors.toCollection(HashSet::new));
        for (String name : indices.stream().map(IndexDetails::name).sorted().toList()) {
            if (name.matches(".+-0[0-9]{5}")
                    && position(name, 0).filter(successors::contains).isPresent()) {
                left.add(name);
                position(name, 1).ifPresent(successors::add);
            }
        }
        return indices.stream().filter(index -> left.contains(index.name())).toList();
    }

    private static Optional<String> position(String name, int later) {
        Matcher parts = NUMBERED.matcher(name);
        return parts.matches()
                ? Optional.of(parts.group(1) + " " + (Integer.parseInt(parts.group(2)) + later))
                : Optional.empty();
    }
}
