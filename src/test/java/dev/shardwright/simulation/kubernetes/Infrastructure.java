package dev.shardwright.simulation.kubernetes;

/** What Kubernetes has apart from the objects of the cluster. */
public record Infrastructure(Hosts hosts, StorageClass storage, Events events) {}
