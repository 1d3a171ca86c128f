package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** A status with Kubernetes conditions. Metrics show the conditions of all kinds whose status is one. */
public interface HasConditions {
    List<Condition> conditions();

    /** The constructor of a status takes them from its conditions with {@link AdvisedCondition}, so both always agree. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonPropertyDescription(
            "The commands that the messages of this status advise. Programs read this, and not the messages.")
    List<Remedy> remedies();
}
