package dev.shardwright.api.kibana;

import dev.shardwright.api.Reason;

/**
 * The reasons of a Kibana's conditions, with their help texts. {@code make crds} creates the table in docs/reasons.md
 * from them.
 */
public enum KibanaReason implements Reason {
    Available("True", "all pods answer requests", "open the address in the message"),
    Stopped("False", "`spec.replicas` is 0", "to start Kibana, increase it"),
    WaitingForCluster(
            "False",
            "Kibana starts when the cluster answers: it does not exist yet, has not formed, has the health red, or does not"
                    + " know the user of Kibana yet",
            "see the message and the cluster"),
    WaitingForVersion(
            "False",
            "the cluster is being upgraded. Kibana gets the new version when all nodes have it",
            "wait, or see the plan of the ElasticCluster"),
    IntermediateVersion(
            "False",
            "the wanted version cannot migrate the saved objects directly, so Kibana first runs a version between them",
            "wait. If your registry lacks that image, see [Versions](kibana.md#versions)"),
    TakingSnapshot(
            "False",
            "before an upgrade of Kibana, a Snapshot saves its saved objects",
            "wait, or see the Snapshot in the message"),
    Starting(
            "False",
            "pods start. After an upgrade, Kibana first migrates its saved objects, which can take many minutes",
            "wait, or see the log of the pod"),
    ElasticsearchUnavailable(
            "False",
            "Kibana runs, but Elasticsearch does not answer",
            "see the cluster. Kibana works again when Elasticsearch answers, without a restart"),
    Rejected(
            true,
            "the API server refuses an object that Kibana needs: an admission policy, a quota, missing permissions",
            "see the answer of the API server in the message"),
    ConfigRefused(
            true,
            "`spec.config`, `secureSettings` or a variable has a setting that this version of Kibana does not know, or that"
                    + " the operator sets itself",
            "correct the setting that the message names. Running pods keep their configuration"),
    InvalidPodTemplate(
            true, "`spec.podTemplate` is not a valid pod template, or changes a protected field", "correct it"),
    InvalidSpec(true, "a field is not valid", "correct the field that the message names"),
    SecretMissing(
            true,
            "a Secret that the spec names is missing, or lacks a key",
            "create or correct it: the message says how"),
    NameTaken(
            true,
            "an object that the operator needs to create already exists and does not belong to this Kibana",
            "[adopt it](kibana.md#put-a-kibana-back), delete or rename the object, or give the Kibana another name"),
    KeysLost(
            true,
            "the cluster has saved objects of Kibana, and the [encryption keys](kibana.md#encryption-keys) are missing or"
                    + " were changed",
            "restore the Secret from your backup. If there is none, the message says what to do"),
    NewerThanCluster(
            true,
            "`spec.version` is newer than the cluster",
            "upgrade the cluster first, or remove `spec.version`: then Kibana follows the cluster"),
    IncompatibleVersion(
            true,
            "`spec.version` is too old for the cluster, or lower than the version that has migrated the saved objects,"
                    + " or Kibana does not support this upgrade",
            "use the version in the message"),
    SnapshotFailed(
            true,
            "the Snapshot before an upgrade of Kibana failed, or the repository for it is not ready. Kibana keeps its"
                    + " version",
            "the message says how to try again, or to upgrade without a Snapshot"),
    NoProgress(
            true,
            "Kibana has waited for 15 minutes without progress. The operator keeps trying, and interrupts nothing",
            "the message says what it waits for"),
    OOMKilled(true, "Kibana needed more memory than its limit", "increase `resources.limits.memory`"),
    PodsFailing(
            true,
            "the containers of a pod cannot start, or it has had no node or no image for ten minutes; the message says why",
            "see the message. Typical causes: the image, memory, a setting");

    private final boolean actionNeeded;
    private final String status;
    private final String meaning;
    private final String help;

    KibanaReason(String status, String meaning, String help) {
        this(false, status, meaning, help);
    }

    KibanaReason(boolean actionNeeded, String meaning, String help) {
        this(actionNeeded, "False", meaning, help);
    }

    KibanaReason(boolean actionNeeded, String status, String meaning, String help) {
        this.actionNeeded = actionNeeded;
        this.status = status;
        this.meaning = meaning;
        this.help = help;
    }

    /** Whether waiting does not help: then the condition Stalled is True with this reason. */
    public boolean isActionNeeded() {
        return actionNeeded;
    }

    /** The status of the condition Ready with this reason. */
    public String status() {
        return status;
    }

    public String meaning() {
        return meaning;
    }

    public String help() {
        return help;
    }
}
