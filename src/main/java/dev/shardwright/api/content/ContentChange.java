package dev.shardwright.api.content;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A change of one object or setting. */
public record ContentChange(
        @JsonPropertyDescription("Create, Update, Adopt or Delete. For a setting, Delete resets it.")
        String action,

        @JsonPropertyDescription("The field of the spec and the name, for example indexTemplates/logs.")
        String object) {}
