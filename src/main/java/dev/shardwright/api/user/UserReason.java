package dev.shardwright.api.user;

import dev.shardwright.api.Reason;

/**
 * The reasons of an ElasticUser's conditions, with their help texts. {@code make crds} creates the table in
 * docs/reasons.md from them.
 */
public enum UserReason implements Reason {
    Available("True", "every node accepts the login in the Secret, and all roles exist", "mount the Secret"),
    ClusterMissing(
            "False", "the ElasticCluster does not exist in this namespace", "create it, or correct `spec.clusterRef`"),
    WaitingForCluster(
            "Unknown", "the cluster has no running node yet, or does not answer", "see the message and the cluster"),
    WaitingForNodes(
            "False", "not every node has loaded the login or its roles yet", "wait. This takes up to two minutes"),
    Rotating(
            "True",
            "only `Reconciling` has this reason: the password will be replaced when the earlier one has ended",
            "wait until the time in the message"),
    Rotated("event", "the Secret has a new password or API key", "let the application read it within ten minutes"),
    RoleMissing(
            "False",
            "a role does not exist, or Elasticsearch has dropped its definition. The other roles apply. `Stalled` after"
                    + " two minutes",
            "create the role, or correct its definition or `spec.roles`. The user then becomes ready by itself"),
    NotGranted(
            "False",
            "`Stalled`: the cluster of another namespace does not grant these roles to this namespace, does not exist, or"
                    + " is not watched by this operator. The user has no access",
            "ask the owner of the cluster for an entry in `spec.auth.grants`, or correct the spec"),
    InvalidSpec(
            "False",
            "`Stalled`: a field is not valid. The user has no access",
            "correct the field that the message names"),
    TooManyUsers(
            "False",
            "`Stalled`: the cluster has 500 other ElasticUsers, or their names and roles fill its file realm. The user has"
                    + " no access",
            "delete ElasticUsers that are not needed, or give them fewer roles"),
    NameTaken(
            "False",
            "`Stalled`: a Secret with the needed name exists and belongs to something else. It is not changed",
            "delete that Secret, or set another `spec.secretName`"),
    NotAccepted(
            "False",
            "`Stalled`: after ten minutes, a node still refuses the login",
            "see whether the ElasticCluster is paused or `Stalled`"),
    KeyRefused(
            "False",
            "`Stalled`: Elasticsearch refuses to create an API key. Version 7 has API keys only with TLS",
            "see its answer in the message, or use `credential: Password`"),
    Rejected(
            "False",
            "`Stalled`: the API server refuses a Secret: an admission policy, a quota, an immutable Secret",
            "see the answer of the API server in the message"),
    ApiServerError("False", "a Secret could not be read or written", "wait. The operator tries again");

    private final String status;
    private final String meaning;
    private final String help;

    UserReason(String status, String meaning, String help) {
        this.status = status;
        this.meaning = meaning;
        this.help = help;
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
