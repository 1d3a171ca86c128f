package dev.shardwright.migration.documents;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.layout.DatedSeries;
import dev.shardwright.base.elasticsearch.layout.OriginalIndex;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.migration.documents.plan.WantedCopy;
import dev.shardwright.migration.plan.TargetRequest;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lets ILM roll the copies of documents over. They are new indices, which lack what the server knows about the old ones. */
record TargetRollovers(Migration migration, TargetCluster source, TargetCluster target) {
    /**
     * Adds the settings that the copies need for their rollover. An empty index that the user has created gets them
     * too, because it gets the policy.
     */
    void prepare(List<WantedCopy> copies, TargetView view, TargetSettings settings) {
        List<WantedCopy> rolling = copies.stream()
                .filter(copy -> copy.rolloverAlias().isPresent() && view.isCopy(copy.target()))
                .toList();
        if (rolling.isEmpty()) {
            return;
        }
        Set<String> rolledOver = source.require(api ->
                        api.rollovers(rolling.stream().map(WantedCopy::name).toList()))
                .keySet();
        rolling.forEach(copy -> settings.want(copy.target(), copy.rolloverSettings(rolledOver.contains(copy.name()))));
    }

    /**
     * The obstacles for series with dated names that the operator cannot roll over, and whose age counts from the name.
     * ILM would delete each later index of such a series directly after its rollover.
     */
    static List<String> obstacles(List<OriginalIndex> indices) {
        return indices.stream()
                .filter(index -> index.hasPolicy() && index.isOn(OriginalIndex.AGE_FROM_NAME))
                .flatMap(index -> DatedSeries.of(index).stream())
                .filter(series -> !series.isAutomatic())
                .map(series -> "the indices after " + series.index() + " would keep its date in their names, and ILM"
                        + " would delete them by that date. On the source, mark it with is_write_index for the alias of its"
                        + " policy, and do not rename it. Or add " + OriginalIndex.AGE_FROM_NAME
                        + " to spec.ignoreIndexSettings, so that ages count from the rollover")
                .toList();
    }

    /**
     * Rolls over once, with date math. It can be repeated.
     *
     * @return the end of the message of the result
     */
    Message continueSeries(DatedSeries series, TargetView view, Instant now) {
        String index = series.index();
        if (!view.isCopy(index) || !series.needsRollover(view.aliases())) {
            return Message.NONE;
        }
        if (view.setting(index, PolicyState.AGE_FROM).isPresent()
                || view.setting(index, OriginalIndex.AGE_FROM_NAME).isPresent()) {
            // The source keeps its write index, however old that is.
            target.require(api -> api.putSettings(index, ageFrom(now)));
        }
        Outcome<String> next = target.ask(api -> api.rollOverAs(series.alias(), series.next()));
        if (next instanceof Outcome.Refused<String>(var why) && !TemporaryRefusalRule.isTemporary(why)) {
            return series.advice(goal -> TargetRequest.of(migration, goal, "POST", series.path()))
                    .withCause(harm -> ". The target has refused a rollover (" + ErrorText.of(why) + "), so " + harm);
        }
        TargetCluster.accepted(next);
        return Message.NONE;
    }

    static Map<String, Optional<String>> ageFrom(Instant time) {
        return Map.of(PolicyState.AGE_FROM, Optional.of(Long.toString(time.toEpochMilli())));
    }
}
