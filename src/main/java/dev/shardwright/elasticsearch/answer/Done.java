package dev.shardwright.elasticsearch.answer;

/** A change that the cluster has acknowledged. */
public record Done() {}
