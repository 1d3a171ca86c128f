package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** For how long a node has run with a change. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReadyTimeStatus(
        @JsonPropertyDescription("When the node last became ready. Absent while it is not ready.")
        String readyAt,

        @JsonPropertyDescription(
                "When its shards had recovered after that. The time counts from here. Absent until then.")
        String recoveredAt,

        @JsonPropertyDescription(
                "How often in a row it has crashed or become unready before the time was over. Absent if it has not.")
        Integer interruptions) {}
