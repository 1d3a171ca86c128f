package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A hidden index with the documents of an index that a Restore has replaced. */
public record KeptCopy(
        @JsonPropertyDescription("Name of the hidden index.")
        String name,

        @JsonPropertyDescription("The disk space that it takes with its replicas, for example 2.5 GB.")
        String size,

        @JsonPropertyDescription("The command that deletes it. Its documents are then lost, unless a snapshot has it.")
        String deleteCommand) {}
