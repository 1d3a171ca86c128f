package dev.shardwright.api;

/** When a reason needs a person. It decides whether a resource is {@code Stalled} or {@code Reconciling}. */
public enum Urgency {
    /** The user has asked for this state, for example with {@code hibernate}. */
    Requested,
    /** The state is good, or it ends by itself. */
    Never,
    /** The state is usual while resources are created together or nodes start. It needs a person if it lasts. */
    Later,
    /** Only a person can end the state. */
    AtOnce
}
