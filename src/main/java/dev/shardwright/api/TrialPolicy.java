package dev.shardwright.api;

/** Whether a changed pod template is tried before a running node stops for it. */
public enum TrialPolicy {
    /** A trial pod is started if the template has not run before. An image of unknown version requires it. */
    Auto,
    /** Like Auto, but a change that could not be tried waits. */
    Required,
    /** Nodes restart without a trial. */
    Never
}
