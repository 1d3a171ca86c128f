package dev.shardwright.cluster.plan.context;

/** Why a node is restarted. */
public enum RestartReason {
    /** The node's volume claim was deleted. It gets a new volume while other nodes have its data. */
    VolumeDeleted(
            "VolumeDeleted: its volume claim was deleted, so its volume is deleted when its pod stops",
            "VolumeDeleted: is restarted with a new volume, because its volume claim was deleted",
            "its volume claim was deleted, and it needs a new volume"),
    /** The node's pod was created from an earlier spec. */
    SpecChanged("its restart applies the changed spec", "is restarted with the changed spec", "the spec has changed"),
    /** A user ran kubectl rollout restart for its StatefulSet. */
    Requested(
            "RolloutRestart: kubectl rollout restart has requested its restart",
            "RolloutRestart: is restarted as kubectl rollout restart has requested",
            "kubectl rollout restart has requested it"),
    /** A user has requested the restart of this pod. */
    NodeRequested(
            "NodeRestart: a user has requested its restart",
            "NodeRestart: is restarted as a user has requested",
            "a user has requested it"),
    /** The node did not reload changed secure settings while it ran. */
    SecureSettings(
            "SecureSettings: it could not reload the changed secure settings",
            "SecureSettings: is restarted with the changed secure settings",
            "it could not reload the changed secure settings"),
    /** The node's volume was enlarged, and the file system can grow only when it is mounted again. */
    VolumeResize(
            "VolumeResize: its volume has grown, but its file system grows only when it is mounted again",
            "VolumeResize: is restarted so that its file system grows",
            "its file system grows when it is mounted again");

    private final String blockedMessage;
    private final String stepMessage;
    private final String cause;

    RestartReason(String blockedMessage, String stepMessage, String cause) {
        this.blockedMessage = blockedMessage;
        this.stepMessage = stepMessage;
        this.cause = cause;
    }

    /** The state of the node while a rule blocks its restart. */
    public String blockedMessage() {
        return blockedMessage;
    }

    /** The step when no rule blocks it. */
    public String stepMessage() {
        return stepMessage;
    }

    /** Why its pod is deleted. */
    public String cause() {
        return cause;
    }
}
