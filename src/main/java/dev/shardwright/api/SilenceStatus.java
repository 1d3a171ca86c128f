package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Since when a running node has served nothing, and what users had requested until then. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SilenceStatus(
        @JsonPropertyDescription("When the operator first noticed it.")
        String since,

        @JsonPropertyDescription("The generation of the spec at that time.")
        Long generation,

        @JsonPropertyDescription("A digest of what that generation required of the node. Only a later generation that"
                + " requires something else lets the operator replace the node.")
        String required,

        @JsonPropertyDescription(
                "A digest of the last `kubectl rollout restart` of its pool before that time. Only a later"
                        + " one lets the operator replace the node. Absent if there was none.")
        String rolloutRestart,

        @JsonPropertyDescription("The same for a request to restart only this node.")
        String nodeRestart) {}
