package dev.shardwright.snapshot.restore.plan.lifecycle;

import dev.shardwright.base.elasticsearch.index.PolicyState;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The actions of ILM, each with the steps in which a restored index can stay. ILM repeats these waits, and they need
 * nothing that an earlier step has prepared. A step that is not listed, also one of a later version, counts as interrupted.
 */
public enum IlmAction {
    INIT("init"),
    COMPLETE("complete"),
    COMPLETED("completed"),
    UNFOLLOW("wait-for-indexing-complete", "wait-for-follow-shard-tasks", "wait-for-index-color"),
    ROLLOVER("check-rollover-ready"),
    ALLOCATE("check-allocation"),
    MIGRATE("check-migration"),
    FORCEMERGE("wait-for-index-color", "segment-count"),
    WAIT_FOR_SNAPSHOT("wait-for-snapshot"),
    SHRINK("is-shrunken-index"),
    DOWNSAMPLE,
    SEARCHABLE_SNAPSHOT("check-replicate-for-time-passed"),
    OTHER;

    /** Several actions begin with these waits. */
    private static final Set<String> FIRST_WAITS =
            Set.of("check-not-write-index", "wait-for-shard-history-leases", "check-ts-end-time-passed");

    /** The other steps that come before the write block of an action. */
    private static final Set<String> BEFORE_BLOCK = Set.of("branch-check-prerequisites", "branch-on-timeseries-check");

    /** The steps of a shrink that need the node that an earlier step has chosen. */
    private static final Set<String> NEED_NODE = Set.of("check-shrink-allocation", "shrink");

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> waits;

    IlmAction(String... waits) {
        this.waits = Set.of(waits);
    }

    static IlmAction of(PolicyState state) {
        return Stream.of(values())
                .filter(action -> action.name().equalsIgnoreCase(state.action()))
                .findFirst()
                .orElse(OTHER);
    }

    /** Whether it makes a new index, its result, puts that in the place of the index, and deletes the index. */
    boolean replacesIndex() {
        return namesResult() || this == SEARCHABLE_SNAPSHOT;
    }

    /** Whether the state has the name of its result. These two actions block writes first in each version. */
    boolean namesResult() {
        return this == SHRINK || this == DOWNSAMPLE;
    }

    /** Whether ILM only waits, and checks again by itself. It also repeats a check that has failed. */
    static boolean waits(PolicyState state) {
        return FIRST_WAITS.contains(state.unfinishedStep()) || of(state).waits.contains(state.unfinishedStep());
    }

    /** Whether a write block must stay for the present action. Without it, ILM fails, or its result lacks documents. */
    public static boolean needsBlock(PolicyState state) {
        String step = state.unfinishedStep();
        return of(state).replacesIndex() && !FIRST_WAITS.contains(step) && !BEFORE_BLOCK.contains(step);
    }

    static boolean needsNode(PolicyState state) {
        return NEED_NODE.contains(state.unfinishedStep());
    }
}
