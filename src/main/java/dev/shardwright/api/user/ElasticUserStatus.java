package dev.shardwright.api.user;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.AdvisedCondition;
import dev.shardwright.api.Copies;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Remedy;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** The observed state of an ElasticUser. */
@JsonClassDescription("The observed state. Set by the operator; do not edit.")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ElasticUserStatus(
        @JsonPropertyDescription("The metadata.generation to which this status belongs.")
        Long observedGeneration,

        @JsonPropertyDescription("The Secret for the application, when it has a password or an API key.")
        String secretName,

        @JsonPropertyDescription("When the password or API key was written to the Secret (RFC 3339).")
        String issued,

        @JsonPropertyDescription("With spec.rotateEvery: when it is replaced (RFC 3339).")
        String nextRotation,

        @JsonPropertyDescription("After a replacement: when the earlier password or API key expires (RFC 3339).")
        String earlierValidUntil,

        @JsonPropertyDescription("The roles in the spec that Elasticsearch does not have.")
        List<String> missingRoles,

        @JsonPropertyDescription(
                "Ready: every node accepts the login in the Secret, and all roles exist. Reconciling: a"
                        + " change is in progress. Stalled: a user must do something.")
        List<Condition> conditions,

        List<Remedy> remedies)
        implements HasConditions {

    public ElasticUserStatus {
        missingRoles = Copies.of(missingRoles);
        conditions = AdvisedCondition.all(conditions, remedies);
        remedies = AdvisedCondition.remedies(conditions);
    }
}
