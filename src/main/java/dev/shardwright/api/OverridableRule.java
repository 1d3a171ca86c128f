package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonAlias;

/**
 * Rules that a user can ignore. They protect availability, and sometimes a problem can only be solved without them.
 *
 * <p>The CRD refuses the aliases. They are read because the API server keeps a removed value in a stored spec, and a
 * cluster with an unreadable spec is not reconciled.
 */
@Legacy(upTo = "2330dbb3", partly = true)
public enum OverridableRule {
    /** Restarts wait until the cluster is green. */
    @JsonAlias("HealthAllows")
    ClusterNotHealthy,
    /** A node that holds the only started copy of a shard is not restarted. */
    @JsonAlias("OtherCopiesStarted")
    OnlyCopyOfShard,
    /** A drain does not start if it cannot finish. */
    @JsonAlias("DrainCanEnd")
    NoRoomForShards,
    /** A drain does not start before the replacement nodes have joined. */
    @JsonAlias("ReplacementsJoined")
    ReplacementsNotJoined,
    /** An upgrade to another major version does not start if the check before it finds obstacles, or fails. */
    UpgradeBlocked,
    /** A node is not stopped before Elasticsearch reports its shutdown as complete. */
    ShutdownInProgress,
    /** No restart, removal, eviction or hibernation stops a node that a running snapshot or restore needs. */
    SnapshotRunning,
    /** A node is not restarted if its new pod could not load a word list of its indices, or if that is not known. */
    WordListsNotVerified
}
