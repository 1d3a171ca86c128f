package dev.shardwright.snapshot.restore.plan.lifecycle;

import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import java.util.Map;
import java.util.Optional;

/** A change that lets ILM go on with one restored index. */
public sealed interface IlmChange {
    /** Repeats a rollover whose new index the snapshot lacks. */
    record RollOver(String target, boolean isAlias) implements IlmChange {}

    /** Changes settings of the index. An empty value is the default. */
    record PutSettings(Map<String, Optional<String>> settings) implements IlmChange {}

    /** Puts the index back into its data stream, in the place of its result if that is a member. */
    record Rejoin(String stream, Optional<String> result) implements IlmChange {}

    /** Deletes a result that ILM makes again. A downsampled one can be reported as finished, although it lacks documents. */
    record DeleteResult(String result) implements IlmChange {}

    /** Lets ILM run this step of the present action, or the first one if it is empty. */
    record Move(PolicyState from, Optional<String> step) implements IlmChange {}

    /** Removes the policy with its state, so that it begins again. What that loses must be recorded first. */
    record RemoveState(ManagedBy lost) implements IlmChange {}
}
