package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.stream.Stream;

/** A status with Kubernetes conditions. Metrics show the conditions of all kinds whose status is one. */
public interface HasConditions {
    List<Condition> conditions();

    /** The texts outside the conditions that can have a command. Each can be null. */
    default Stream<String> otherMessages() {
        return Stream.empty();
    }

    /** The commands of all messages. They are written with each status and never read, so they always agree with its messages. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonPropertyDescription(
            "Each command that the messages of this status advise, once. Programs read this, and not the messages.")
    default List<Remedy> remedies() {
        return MessageCommands.in(Stream.concat(conditions().stream().map(Condition::getMessage), otherMessages()));
    }
}
