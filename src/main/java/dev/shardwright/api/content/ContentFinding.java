package dev.shardwright.api.content;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A problem of one object or setting, or a warning about it. */
public record ContentFinding(
        @JsonPropertyDescription("The field of the spec and the name, for example indexTemplates/logs.")
        String object,

        @JsonPropertyDescription("The cause in one word, for machines.")
        String reason,

        @JsonPropertyDescription("What is wrong, and what to do. If Elasticsearch has refused it, its reason.")
        String message,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The entry of spec.indices that solves the problem with a new index, as YAML.")
        String edit) {}
