package dev.shardwright.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.base.util.Json;
import dev.shardwright.migration.documents.resources.CopyTemplateRule;
import dev.shardwright.migration.plan.TrafficSwitch;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreSpecCheck;
import java.util.Optional;

/** Finds the mistakes in the spec of a Migration that need no request. */
public final class MigrationSpecCheck {
    private MigrationSpecCheck() {}

    /** The first problem in the spec of a Migration; empty if it has none. */
    public static Optional<String> problem(Migration migration) {
        MigrationSpec spec = migration.getSpec();
        return RestoreSpecCheck.ofOptions(spec.rename(), spec.indexSettings())
                .or(() -> TargetPreparation.problem(spec))
                .or(() -> CopyTemplateRule.problem(spec))
                .or(() -> Optional.ofNullable(spec.newIndex())
                        .filter(index -> Json.parse(index.definition())
                                .filter(JsonNode::isObject)
                                .isEmpty())
                        .map(index -> "spec.newIndex.definition must be an object in JSON"))
                .or(new TrafficSwitch(migration)::problem);
    }
}
