package dev.shardwright.e2e.combinations;

/** Something about a cluster that each kind must work with. */
enum Situation {
    OWN_CERTIFICATE,
    OWN_AUTHORITY,
    CLIENT_CERTIFICATES,
    TLS_OFF,
    RESTRICTED_NAMESPACE,
    TAKEN_OVER,
    HIBERNATED,
    PAUSED,
    KEPT_VOLUMES
}
