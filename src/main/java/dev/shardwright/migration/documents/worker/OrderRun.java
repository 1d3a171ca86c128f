package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.util.Plural;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.order.JobContract;
import dev.shardwright.migration.documents.worker.IndexPair.DocumentCounts;
import dev.shardwright.migration.documents.worker.IndexPair.Open;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The steps of one pod for one order. A round copies changes, copies deletions, compares, and counts. After each step, a pod
 * waits for the others. A pod that starts again skips the steps that it has finished.
 *
 * <p>The clusters are equal if each document of the target is equal on the source, and both have the same number.
 */
final class OrderRun {
    private static final Duration POLL = Duration.ofMillis(50);

    /**
     * In how many rounds an order Compare follows a source that keeps changing. The first round can take hours, and the
     * second still minutes. The third is short, so little changes during it.
     */
    private static final int ROUNDS_OF_COMPARE = 3;

    /** What an index needs after a step. */
    enum Need {
        NOTHING,
        /** Another round. */
        ROUND,
        /** Another round that looks at all documents, because the counts differ. */
        SCAN
    }

    /** The stored result of a step, by the names of the indices. */
    record Needs(Map<String, Need> indices) {}

    private final CopyOrder order;
    private final CopyContext context;

    OrderRun(CopyOrder order, CopyContext context) {
        this.order = order;
        this.context = context;
    }

    void run() {
        List<IndexPair> all = order.indices().stream()
                .map(index -> new IndexPair(index, context))
                .toList();
        Set<String> equal = EqualIndices.among(order.indices(), context);
        List<IndexPair> changed =
                all.stream().filter(pair -> !equal.contains(pair.name())).toList();
        requireSameIndices(changed);
        Map<String, Need> needs = new HashMap<>();
        changed.forEach(pair -> needs.put(pair.name(), pair.tracksChanges() ? Need.ROUND : Need.SCAN));
        // Another pod can have work although this one has none, and then waits for each step of the first round.
        for (int number = 0; !needs.isEmpty() || (number == 0 && !all.isEmpty()); number++) {
            Map<String, Need> next = new Round(number, Map.copyOf(needs), all).run();
            needs.clear();
            needs.putAll(next);
        }
        requireSameIndices(changed);
    }

    private static void requireSameIndices(List<IndexPair> pairs) {
        each(pairs, pair -> {
            pair.requireSameIndices();
            return Need.NOTHING;
        });
    }

    private final class Round {
        private final int number;
        private final String name;
        private final Map<String, Need> needs;
        private final List<IndexPair> pairs;

        Round(int number, Map<String, Need> needs, List<IndexPair> all) {
            this.number = number;
            this.name = order.number() + "." + number;
            this.needs = needs;
            this.pairs =
                    all.stream().filter(pair -> needs.containsKey(pair.name())).toList();
        }

        Map<String, Need> run() {
            if (number == 0) {
                // A doubt of the last order counts as explained or not by this copy. So no pod may still be at that
                // order.
                step("begin", pair -> Need.NOTHING);
            }
            step("copy", this::copy);
            step("delete", this::delete);
            Map<String, Need> open = step("compare", this::compare);
            open.putAll(step("count", pair -> open.containsKey(pair.name()) ? Need.NOTHING : count(pair)));
            return open;
        }

        private boolean scans(IndexPair pair) {
            return needs.get(pair.name()) == Need.SCAN;
        }

        /** The name of a scan's progress. The first copy of an index can take days, so the next order continues it. */
        private String scan(IndexPair pair) {
            return pair.tracksChanges() || order.task() == Task.Finish ? name : "first";
        }

        private Need copy(IndexPair pair) {
            if (pair.tracksChanges()) {
                pair.copyChanges(name, order.task() == Task.Compare);
            }
            if (scans(pair)) {
                pair.scanSource(scan(pair));
            }
            return Need.NOTHING;
        }

        private Need delete(IndexPair pair) {
            if (pair.tracksChanges()) {
                pair.copyDeletions();
            }
            if (scans(pair)) {
                pair.scanTarget(scan(pair));
            }
            return Need.NOTHING;
        }

        /**
         * Compares an index, and returns whether it needs another round. What remains after the last round are
         * documents that keep changing. The next order gets them.
         */
        private Need compare(IndexPair pair) {
            Open open = pair.tracksChanges() ? pair.compare(name, order) : Open.NOTHING;
            if (open == Open.DOUBTS && order.task() == Task.Finish) {
                requireQuietSource(pair);
                return Need.ROUND;
            }
            boolean catchesUp = order.task() == Task.Compare
                    && pair.tracksChanges()
                    && number + 1 < ROUNDS_OF_COMPARE
                    && (open == Open.DOUBTS || !pair.isFollowed());
            return open == Open.DOCUMENTS || catchesUp ? Need.ROUND : Need.NOTHING;
        }

        private Need count(IndexPair pair) {
            if (order.task() == Task.Copy) {
                // A difference is left to the last order. This only spares it the indices that are equal.
                if (pair.tracksChanges()
                        && pair.isFollowed()
                        && pair.counts().agree()
                        && pair.isFollowed()
                        && pair.isCompared()) {
                    pair.noteEqual();
                }
                return Need.NOTHING;
            }
            boolean finishes = order.task() == Task.Finish;
            if (!pair.tracksChanges() && !finishes) {
                return Need.NOTHING;
            }
            DocumentCounts counts = pair.counts();
            if (pair.tracksChanges()) {
                if (finishes) {
                    requireQuietSource(pair);
                } else if (!pair.isFollowed()) {
                    pair.copyMissingOnce();
                    return Need.NOTHING;
                }
                if (!pair.isCompared()) {
                    return Need.ROUND;
                }
                if (counts.agree()) {
                    pair.noteEqual();
                }
            }
            return counts.agree() ? Need.NOTHING : unequal(pair, counts);
        }

        private Need unequal(IndexPair pair, DocumentCounts counts) {
            String problem = "Index " + pair.name() + " has " + Plural.of(counts.source(), "document")
                    + " on the source, and " + counts.target() + " on the target";
            if (scans(pair) && number > 0) {
                throw new CopyProblem(State.Differs, problem + ", although all of them were copied again.");
            }
            context.log().accept(problem + ". All documents are compared again.");
            return Need.SCAN;
        }

        private void requireQuietSource(IndexPair pair) {
            if (!pair.isFollowed()) {
                throw new CopyProblem(
                        State.Outdated, "Index " + pair.name() + " of the source has changed during the last copy.");
            }
        }

        /** Does a step for all indices, waits until all pods have done it, and returns what any of them needs. */
        private Map<String, Need> step(String step, Function<IndexPair, Need> work) {
            List<String> ids = IntStream.range(0, context.share().pods())
                    .mapToObj(pod -> "step-" + JobContract.PROTOCOL + "-" + name + "-" + step + "-" + pod)
                    .toList();
            String own = ids.get(context.share().pod());
            if (context.control().read(own, Needs.class).isEmpty()) {
                context.control().write(own, new Needs(each(pairs, work)));
                context.tally().finishedStep();
            }
            List<Optional<Needs>> ofPods = context.control().read(ids, Needs.class);
            while (ofPods.contains(Optional.<Needs>empty())) {
                context.tally().finishedStep();
                context.pauses().pause(POLL);
                ofPods = context.control().read(ids, Needs.class);
            }
            Map<String, Need> merged = new HashMap<>();
            // A scan also deletes, so it waits until no pod has a document left to compare.
            ofPods.forEach(one -> one.orElseThrow()
                    .indices()
                    .forEach((index, need) -> merged.merge(index, need, (a, b) -> a == b ? a : Need.ROUND)));
            return merged;
        }
    }

    private static Map<String, Need> each(List<IndexPair> pairs, Function<IndexPair, Need> work) {
        Map<String, Need> needs = new HashMap<>();
        Workers.inOrder(pairs, work, (pair, need) -> {
            if (need != Need.NOTHING) {
                needs.put(pair.name(), need);
            }
        });
        return needs;
    }
}
