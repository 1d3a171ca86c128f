package dev.shardwright.snapshot.recovery.point;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.ApplicationData;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.datadrop.Amounts;
import dev.shardwright.snapshot.datadrop.RestoreCommand;
import dev.shardwright.snapshot.verification.MemberNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The command that restores the indices and data streams that have lost most of their data between two snapshots. If
 * orders has a million documents in nightly-0301 and ten in nightly-0302, it replaces orders from nightly-0301.
 */
record DeletionAdvice(SnapshotRepository repository, CatalogEntry before, CatalogEntry after) {
    /** The most names in the command. A longer list would not fit into a message. */
    private static final int MOST_NAMED = 10;

    /** The most indices and data streams that are compared. Each comparison reads all counts of both snapshots. */
    private static final int MOST_COMPARED = 50;

    /** The command; empty if the data was deleted in another cluster, whose repository this one only reads. */
    Optional<Remedy> command() {
        if (repository.getSpec().readOnly()) {
            return Optional.empty();
        }
        return RestoreCommand.from(repository, before.name()).map(this::choose);
    }

    private Remedy choose(RestoreCommand command) {
        try {
            List<String> lost = namesWithLostData();
            if (lost.isEmpty() || lost.size() > MOST_NAMED) {
                return command.copyOfAll();
            }
            // A data stream cannot be replaced.
            return lost.stream().anyMatch(after.info().dataStreams()::contains)
                    ? command.copyOf(lost)
                    : command.replacing(lost);
        } catch (WaitingException e) {
            // A damaged older snapshot must not make the recovery point unknown.
            return command.copyOfAll();
        }
    }

    private List<String> namesWithLostData() {
        Map<String, List<String>> earlier = indicesByName(before);
        Map<String, List<String>> later = indicesByName(after);
        // The index logs-7 is not lost if ILM has renamed it to shrink-abcd-logs-7.
        after.successors().forEach((index, names) -> names.forEach(name -> later.putIfAbsent(name, List.of(index))));
        Comparator<String> byLostBytes = Comparator.comparingLong(
                name -> bytes(before, earlier.get(name)) - bytes(after, later.getOrDefault(name, List.of())));
        return earlier.keySet().stream()
                .sorted(byLostBytes.reversed())
                .limit(MOST_COMPARED)
                .filter(name -> Amounts.isDrop(
                        amount(before, earlier.get(name)), amount(after, later.getOrDefault(name, List.of()))))
                .sorted()
                .toList();
    }

    /** The indices of applications, by their own name or that of their data stream. */
    private static Map<String, List<String>> indicesByName(CatalogEntry snapshot) {
        Set<String> streams = Set.copyOf(snapshot.info().dataStreams());
        Map<String, List<String>> indices = new TreeMap<>();
        for (String index : Amounts.indicesOfApplications(snapshot.info())) {
            indices.computeIfAbsent(MemberNames.stream(index, streams).orElse(index), any -> new ArrayList<>())
                    .add(index);
        }
        return indices;
    }

    private static long bytes(CatalogEntry snapshot, List<String> indices) {
        return indices.stream()
                .mapToLong(index -> snapshot.sizes().getOrDefault(index, 0L))
                .sum();
    }

    private static ApplicationData amount(CatalogEntry snapshot, List<String> indices) {
        return Amounts.of(snapshot.info(), indices, Map.of(), Optional.of(snapshot.sizes()));
    }
}
