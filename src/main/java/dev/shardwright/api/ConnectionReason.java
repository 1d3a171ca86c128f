package dev.shardwright.api;

import static dev.shardwright.api.Urgency.AtOnce;
import static dev.shardwright.api.Urgency.Later;
import static dev.shardwright.api.Urgency.Requested;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.EnumSet;
import java.util.Set;

/** Why a resource of any kind cannot use its cluster. {@code make crds} creates the table in docs/reasons.md from them. */
public enum ConnectionReason implements ExplainedReason {
    ClusterMissing(
            Later, "the ElasticCluster does not exist in this namespace", "create it, or correct `spec.clusterRef`"),
    ClusterNotFormed(
            Later, "the ElasticCluster has not formed yet", "wait until it has formed. " + CommonHelp.ASK_CLUSTER),
    ClusterRestoring(
            Urgency.Never,
            "the ElasticCluster is new, and waits until its repositories are read, or its data is back",
            "wait for the recovery. To follow it, run " + CommonHelp.WATCH),
    ClusterIsStandby(
            Urgency.Never,
            "the ElasticCluster is a standby, and serves no client",
            "no action needed. The resource continues after [a promotion](second-site.md#fail-over)"),
    // It is known that a hibernated cluster does no work for a resource.
    ClusterHibernated(
            Requested,
            "False",
            "the ElasticCluster has `hibernate: true`, so nothing is checked or changed",
            "no action needed. To continue, run `kubectl shardwright start <cluster> -n <namespace>`"),
    ClusterHandedOver(
            Requested,
            "False",
            "the ElasticCluster hands its work over to a standby, or has done so, and refuses all changes",
            "no action needed. The resource continues if [the switch is given up](second-site.md#give-a-switch-up)"),
    InvalidSpec(AtOnce, "a field of `external` is not valid", "correct the field, and apply the resource again"),
    SecretMissing(
            Later,
            "a Secret that `external` names is missing, or its data is not valid",
            "create or correct the Secret. The operator then continues"),
    CredentialsRefused(
            AtOnce,
            "the Secret in external.credentialsSecretName does not [name the address](security.md#passwords-of-external-clusters) in external.url, or the operator created it",
            "if the address is right, add it to the Secret. A Secret without AWS keys needs [a"
                    + " permission](security.md#the-aws-identity-of-the-operator) of the operator's administrator"),
    Unreachable(
            Later,
            "the cluster does not answer",
            "make the cluster available. For an external one, check `external.url` and the network. "
                    + CommonHelp.ASK_CLUSTER),
    CertificateNotTrusted(
            Later,
            "the operator does not trust the certificate of the cluster",
            "for an external cluster, add its certificate authority to the Secret as `ca.crt`"),
    Unauthorized(
            Later,
            "the cluster refuses the user of the operator. On the first resource of a kind, new permissions take up to two minutes to reach the nodes",
            "for an external cluster, correct the credentials or their permissions. For an Amazon domain, see [its permissions](migrate-from-amazon.md#permissions)"),
    Overloaded(Later, "the cluster has too many requests", "wait, or add nodes"),
    NoMaster(
            Later,
            "the cluster has no elected master",
            "bring a majority of its master nodes back. " + CommonHelp.ASK_CLUSTER),
    UnexpectedAnswer(
            Later,
            "the answer of the cluster is not complete or not valid",
            "check that the address leads to Elasticsearch, and not to a proxy that fails. For the log of the"
                    + " cluster, run " + CommonHelp.LOGS),
    Refused(
            Later,
            "Elasticsearch refuses a request",
            "remove the cause in Elasticsearch. For an error of a repository, check that the nodes reach its"
                    + " storage. If the status is Unknown, the operator tries again");

    private static final Set<ConnectionReason> FAILED_REQUESTS = EnumSet.of(
            Unreachable, CertificateNotTrusted, Unauthorized, Overloaded, NoMaster, UnexpectedAnswer, Refused);

    private final Explanation explanation;

    /** Creates a reason with which the status of Ready is Unknown, because the cluster has given no usable answer. */
    ConnectionReason(Urgency urgency, String meaning, String help) {
        this(urgency, "Unknown", meaning, help);
    }

    ConnectionReason(Urgency urgency, String status, String meaning, String help) {
        this.explanation = new Explanation(urgency, status, meaning, help);
    }

    /** Whether a request was sent and has failed. A cluster that is not well can cause all of these in turn. */
    public boolean isFailedRequest() {
        return FAILED_REQUESTS.contains(this);
    }

    @Override
    public Explanation explanation() {
        return explanation;
    }

    /** Whether a condition says that a user has hibernated the cluster, or handed it over. Its backups then rest. */
    public static boolean isRequestedStop(Condition condition) {
        return ClusterHibernated.isOf(condition) || ClusterHandedOver.isOf(condition);
    }

    /** Whether the cluster runs, but serves no client before its recovery ends. */
    public static boolean isOfRecovery(Reason reason) {
        return reason == ClusterRestoring || reason == ClusterIsStandby;
    }
}
