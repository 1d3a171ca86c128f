package dev.shardwright.migration.documents;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.selection.Selection;
import dev.shardwright.migration.documents.plan.TargetIndexRule;
import dev.shardwright.migration.documents.plan.TargetRefusal;
import dev.shardwright.migration.documents.plan.VectorRule;
import dev.shardwright.migration.documents.plan.WantedCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the indices whose documents cannot be copied. It changes nothing. */
record CopyObstacles(TargetCluster target, VectorRule vectors) {
    /** The order and the role name each index, and the role must fit into a ClusterContent. */
    static final int MOST_INDICES = 2000;

    static Optional<String> tooMany(Selection selection) {
        return selection.indices().size() <= MOST_INDICES
                ? Optional.empty()
                : Optional.of(
                        "spec.indices selects " + selection.indices().size() + " indices, and one Migration copies the"
                                + " documents of at most " + MOST_INDICES + ": divide them among several");
    }

    List<String> of(List<WantedCopy> copies, TargetView view) {
        List<String> obstacles = new ArrayList<>(view.conflicts(copies));
        for (WantedCopy copy : copies) {
            obstacles.addAll(copy.translation().refusals());
            boolean isNew =
                    switch (view.use(copy)) {
                        case Create, Replace -> true;
                        case Continue -> view.hasOldLayout(copy);
                        case Adopt, Taken -> false;
                    };
            if (isNew && copy.translation().refusals().isEmpty()) {
                refusalOfTarget(copy).ifPresent(obstacles::add);
            }
            if (view.use(copy) == TargetIndexRule.Use.Adopt) {
                vectors.obstacle(copy.source(), target.require(api -> api.layoutApi()
                                .layout(copy.target())))
                        .ifPresent(obstacles::add);
            }
        }
        return obstacles;
    }

    private Optional<String> refusalOfTarget(WantedCopy copy) {
        if (target.ask(api -> api.layoutApi().tryIndex(copy.body())) instanceof Outcome.Refused<JsonNode>(var why)) {
            return Optional.of(
                    TargetRefusal.describe(copy.target(), copy.translation().mappings(), why));
        }
        return Optional.empty();
    }
}
