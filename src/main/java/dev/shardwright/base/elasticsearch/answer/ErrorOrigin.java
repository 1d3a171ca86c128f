package dev.shardwright.base.elasticsearch.answer;

/** Where an error of a snapshot or restore comes from. Of several errors, the one that is first here matters most. */
public enum ErrorOrigin {
    REPOSITORY("a file of the repository is missing, damaged or archived", "See docs/repositories.md#damaged-backups"),
    UNKNOWN("the cause is not known", "If it happens again, see the log of the node"),
    CREDENTIALS("the storage refused the credentials", "Correct the keys of the repository, or their permissions"),
    NODE(
            "a node has a fault, not the repository",
            "Check its disk and memory. For a corrupt file, see docs/repositories.md#a-file-on-a-node-is-corrupt,"
                    + " and for a red index docs/runbooks/ClusterRed.md"),
    DEFINITION(
            "the node cannot use the settings or mappings of the index",
            "Give all nodes the file or plugin that the index needs"),
    NETWORK(
            "the storage is overloaded or not reachable",
            "If it happens again, check the network and the limits of the storage service");

    private final String cause;
    private final String wayOut;

    ErrorOrigin(String cause, String wayOut) {
        this.cause = cause;
        this.wayOut = wayOut;
    }

    public String explain(String error) {
        return cause + ": " + error + ". " + wayOut;
    }

    /**
     * Whether only another read can show that the files are usable. A storage can accept new files and refuse old ones,
     * for example if their encryption key is gone.
     */
    public boolean needsAnotherRead() {
        return this == UNKNOWN || this == CREDENTIALS;
    }

    /** Whether the files of the repository can be the cause. */
    public boolean mayBeOfFiles() {
        return this == REPOSITORY || needsAnotherRead();
    }
}
