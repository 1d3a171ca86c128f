package dev.shardwright.api;

import static dev.shardwright.api.ConditionType.Bootstrapped;
import static dev.shardwright.api.ConditionType.CapacityAtRisk;
import static dev.shardwright.api.ConditionType.CredentialsValid;
import static dev.shardwright.api.ConditionType.Overridden;
import static dev.shardwright.api.ConditionType.Ready;
import static dev.shardwright.api.ConditionType.Reconciling;
import static dev.shardwright.api.ConditionType.Stalled;
import static dev.shardwright.api.ConditionType.Upgradeable;

import java.util.Set;

/**
 * The reasons of an ElasticCluster's conditions, with their help texts. {@code make crds} creates the tables in
 * docs/kinds from them, so the texts are Markdown with links relative to docs/.
 */
public enum ConditionReason implements Reason {
    InvalidSpec(
            Stalled,
            "True",
            "the spec has a value that is not valid: a setting in `config` that the operator sets itself, a heap"
                    + " above the memory limit, a downgrade, a smaller `storage.size`, an invalid user or role. The message names the field",
            "correct the field in your manifest, or with " + CommonHelp.EDIT_CLUSTER),
    NotAllowed(
            Stalled,
            "True",
            "the operator has no permission to read Kubernetes nodes, which `placement.zoneKey` needs, or the label"
                    + " is not allowed: see [zones](pods.md#spread-nodes-over-hosts-and-zones). Or `storage.replaceLostVolumeAfter` is set, and"
                    + " `deploy/lost-volumes` is not installed: see [hosts](hosts.md)",
            "ask the administrator of the operator for the permission, or remove the field"),
    ClientsNotNamed(
            Stalled,
            "True",
            "a NetworkPolicy limits the ingress of the whole namespace, and the spec does not say who may connect to the"
                    + " HTTP port. The operator does not open it to all",
            "set `networkPolicy.httpFrom`: see [network policy](pods.md#network-policy)"),
    SecretMissing(
            Stalled,
            "True",
            "a Secret that the spec names is missing or empty, or lacks a key",
            "create or correct the Secret. The operator then continues"),
    InvalidPodTemplate(
            Stalled,
            "True",
            "a `podTemplate` is not a valid pod template, changes [a protected"
                    + " field](pods.md#what-a-podtemplate-may-not-change), or was refused by the API server in a dry run",
            "correct it. The operator has changed nothing"),
    Rejected(
            Stalled,
            "True",
            "the API server refuses an object or a request that this resource needs: an admission policy, a quota,"
                    + " missing permissions",
            CommonHelp.REJECTED + ". The operator tries again at least every minute"),
    Unreadable(
            Stalled,
            "True",
            "the spec has a value that this version of the operator cannot read, for example one of a later"
                    + " version. The operator changes nothing for this resource",
            "correct the field, or use a version of the operator that supports it"),
    NameTaken(
            Stalled,
            "True",
            "an object that the operator needs to create already exists and does not belong to this cluster, or new"
                    + " nodes of a pool would use volume claims that do not belong to it",
            "delete or rename the object, or give the cluster another name. If an earlier ElasticCluster of this name left"
                    + " it: [adopt it](delete-a-cluster.md#objects-that-an-earlier-resource-left). For claims:"
                    + " [claims of others](volumes.md#volume-claims-of-others)"),
    UpgradeBlocked(
            Stalled,
            "True",
            "`spec.version` has another major version, and the cluster cannot run it yet, or that is not known. Or the"
                    + " snapshot before the upgrade cannot be taken, for example because a new resource has a later version than its kept volumes. No node was changed",
            "remove each obstacle: see [upgrades](upgrade-elasticsearch.md). To stay with the running version,"
                    + " set `spec.version` back"),
    NodesFailing(
            Stalled,
            "True",
            "pods cannot be created or cannot start, or a changed node does not stay ready for `update.minReadySeconds`; the message has the cause",
            "correct [the cause](when-something-waits.md#a-pod-is-pending-or-crashes). The operator then replaces pods"
                    + " in which Elasticsearch never ran. For the log, run " + CommonHelp.LOGS),
    NodeUnhealthy(
            Stalled,
            "True",
            "a node runs, but serves nothing: it hangs or pauses, or its volume takes no writes",
            "if the node does not come back, [restart it or repair its volume](runbooks/NodesMissing.md). For its"
                    + " log, run " + CommonHelp.LOGS),
    NodeSuspended(
            Stalled,
            "True",
            "a user has stopped a node, to [repair a shard](repair-a-shard.md) on its volume. The spec is not applied meanwhile",
            "when the repair is done, [end the suspension](repair-a-shard.md)"),
    TrialFailed(
            Stalled,
            "True",
            "Elasticsearch does not start with the changed spec, or Kubernetes would refuse its pods, so no node stops",
            "correct or revert the change: see [trials](changing-a-cluster.md#the-trial). For the log of the"
                    + " trial, run " + CommonHelp.LOGS),
    NodesUnschedulable(
            Stalled,
            "True",
            "a pod could not be scheduled for ten minutes. Before that, an autoscaler may still add a host",
            "check capacity, taints, `placement.spread: Required` with too few hosts, and volumes on a lost host."
                    + " For the events of the pods, run " + CommonHelp.PODS),
    VolumeUnavailable(
            Stalled,
            "True",
            "the volume of a node could not be created, attached or mounted for ten minutes; the message quotes the events",
            "[make the volume available](runbooks/NodesMissing.md#what-to-do). For the events of the claims, run "
                    + CommonHelp.CLAIMS),
    VolumeResizeFailed(
            Stalled,
            "True",
            "the storage driver cannot enlarge a volume to `storage.size`; the message quotes it",
            "correct the cause, or [revert the size](volumes.md#volumes-that-do-not-grow)"),
    VolumeModificationFailed(
            Stalled,
            "True",
            "volumes do not get `storage.volumeAttributesClassName`: Kubernetes does not support the field, the class"
                    + " does not exist, or the storage driver refuses it",
            "see [attributes of volumes](volumes.md#change-iops-or-throughput). Other changes are still applied"),
    PodsNotTerminating(
            Stalled,
            "True",
            "a pod still exists five minutes after its grace period, usually because its host is unreachable",
            "start the host again. If it is certain that it is off, delete its Node or give it the taint `node.kubernetes.io/out-of-service`"),
    ShardsNotAllocated(
            Stalled,
            "True",
            "the cluster is red or a change waits for shards, and Elasticsearch does not allocate them: because of a setting, a filter,"
                    + " a disk watermark, too many failures, or because no copy is left",
            "follow [ClusterRed](runbooks/ClusterRed.md) for a red cluster, and otherwise"
                    + " [ShardsStuck](runbooks/ShardsStuck.md). For the decision of each node, run "
                    + CommonHelp.EXPLAIN),
    RequestRefused(
            Stalled,
            "True",
            "Elasticsearch refuses a request that a change needs, for example because of an archived setting or a read-only cluster",
            "remove the cause in Elasticsearch. The operator then continues by itself"),
    VersionDiffers(
            Stalled,
            "True",
            "nodes run another version than `spec.version`, because the image has another one. This blocks no change",
            "change `image` or `version`, see [upgrades](upgrade-elasticsearch.md)"),
    WritesBlocked(
            Stalled,
            "True",
            "Elasticsearch refuses writes: a disk has exceeded the flood-stage watermark, or a setting makes the cluster read-only",
            "[free or add disk space](runbooks/DiskFull.md), or remove the setting. For the use of each disk, run" + " "
                    + CommonHelp.DISKS),
    NoProgress(
            Stalled,
            "True",
            "for a minute, the cluster has not served or has lacked a member, and nothing is under way that would end this. Or it has made no"
                    + " [progress](waits.md#when-a-wait-becomes-stalled) towards its spec for 14 minutes, or for 30 while a node starts",
            "find out what [the node waits for](waits.md#the-rules). For the log of the node in trouble, run "
                    + CommonHelp.LOGS),
    NodesNotReady(
            Stalled,
            "True",
            "Elasticsearch has listed a node for two minutes, but its readiness probe fails, so the Service leaves it out",
            "look for lines about readiness in the log: " + CommonHelp.LOGS),
    ShutdownRegistered(
            Stalled,
            "True",
            "another client has registered the shutdown of a node. While the registration exists, its pod is not ready or its restart waits, and the operator removes only its own",
            "when the registration is no longer needed, delete it. To list all, run `kubectl shardwright es"
                    + " <cluster> GET /_nodes/shutdown -n <namespace>`"),
    HotTierMissing(
            Stalled,
            "True",
            "the cluster is red, and no node has the role `data_hot` or `data`, which data streams need. Elasticsearch creates some data streams by itself",
            "add `data_hot` to the roles of a pool. The red health does not block this restart"),
    NoRoomForShards(
            Stalled,
            "True",
            "a node cannot be drained: because of replicas, allocation filters, versions or disk space, the other nodes"
                    + " cannot take its shards",
            "make room on the other nodes, or keep this one: see [the rules](waits.md#the-rules). For the use of"
                    + " each disk, run " + CommonHelp.DISKS),
    OnlyCopyOfShard(
            Stalled,
            "True",
            "a node cannot be restarted: it holds the only started copy of a shard",
            "add a replica to the index, or accept that it is unavailable during the restart:"
                    + " [ignoreRules](waits.md#ignore-a-rule)"),
    WordListBroken(
            Stalled,
            "True",
            "a node is not restarted: its new pod could not open an index, because a file of an analyzer is missing or not"
                    + " valid",
            "correct the file in its ConfigMap, or mount it: see [word lists](pods.md#if-a-word-list-is-broken)"),
    DataWouldBeLost(
            Stalled,
            "True",
            "somebody deleted the volume claim of a running node, and no other node has all of its data. When the pod stops,"
                    + " Kubernetes deletes the volume. Or a volume [must be replaced](hosts.md), and it has the only copy of a"
                    + " shard or belongs to the only master node",
            "act now, and do not stop the pod: see [deleted volume claims](volumes.md#deleted-volume-claims)"),
    KeptVolumesWithoutMaster(
            Stalled,
            "True",
            "kept volumes of an earlier resource hold node state, and no master has been elected for five minutes",
            "if the earlier resource never became ready, delete this resource and its volume claims and apply it"
                    + " again. Otherwise restore the volumes of its master nodes"),
    CannotElectMaster(
            Stalled,
            "True",
            "master nodes use too few of the volumes that hold the cluster state: a pool of master nodes was"
                    + " renamed or has fewer nodes than before, or a majority of the volumes is lost",
            "delete no volume claim, and follow [the runbook](no-master.md#masters-that-cannot-elect)"),
    ClaimsOfDifferentClusters(
            Stalled,
            "True",
            "the volumes of this name hold data of more than one Elasticsearch cluster, or of another one than the"
                    + " status records",
            Help.CLAIMS),
    MastersClaimsMissing(
            Stalled,
            "True",
            "there are volumes with data, but the volumes of the master nodes are missing",
            Help.CLAIMS),
    DataWithoutMasters(
            Stalled, "True", "kept volumes hold data, but the volumes of the master nodes are empty", Help.CLAIMS),
    ClusterIdentityChanged(
            Stalled, "True", "Elasticsearch reports another cluster UUID than the recorded one", Help.CLAIMS),
    RequestsRefused(
            Stalled,
            "True",
            "Elasticsearch refuses requests of the operator: a heap or a queue is full, or the license has expired",
            "reduce the load, [give the nodes more heap](changing-a-cluster.md#increase-the-heap-size), or renew"
                    + " the license"),
    RefreshBlocked(
            Stalled,
            "True",
            "a standby cannot restore the newest backup, so its data gets older",
            "upgrade or enlarge the standby, or correct its repository: see [the runbook](runbooks/StandbyBehind.md)"),
    HandoverBlocked(
            Stalled,
            "True",
            "the cluster refuses writes for a handover, and its last backup has failed, can lack writes, or a change waits",
            "remove the cause, or [give the switch up](second-site.md#give-a-switch-up)"),
    BackupOverdue(
            Stalled,
            "True",
            "two scheduled backups have not arrived in the repository of a standby, so its data gets older",
            "check the backups of the first site, and compare the paths of both repositories: see [the runbook](runbooks/StandbyBehind.md)"),
    RecoveryBlocked(
            Stalled,
            "True",
            "a new cluster serves no client: `spec.restoreFrom` cannot bring the data back, or it is missing and a"
                    + " repository may have the backups of a lost cluster",
            "add `spec.restoreFrom`, correct the repository, or choose a snapshot: see [if the recovery"
                    + " stops](disaster-recovery.md#if-the-recovery-stops)"),
    WaitingForRepository(
            Stalled,
            "False",
            "no node starts before the SnapshotRepository of `spec.restoreFrom` and the Secrets of the repositories exist",
            "apply the missing SnapshotRepository or Secret. The nodes then start"),
    ElectionPending(Stalled, "False", "it is not known yet whether a master can be elected", "wait a few minutes"),
    CheckingUpgrade(
            Stalled,
            "False",
            "before the first node is upgraded, the operator checks whether the cluster can run the new version",
            "wait a few seconds"),
    TakingSnapshot(
            Stalled,
            "False",
            "before the first node is upgraded, the operator takes a snapshot",
            "wait. `status.upgradeSnapshot` names the Snapshot, which shows the progress"),
    KibanaRestarting(
            Stalled,
            "False",
            "before the first node requires client certificates, the Kibanas of the cluster restart with one",
            "wait a few minutes"),
    PodsPending(
            Stalled,
            "False",
            "pods wait for a host, a volume or an image, or terminate late. This often ends by itself, for example when an autoscaler adds a host",
            "this becomes `Stalled` after at most ten minutes. For the events of the pods, run " + CommonHelp.PODS),
    Disrupted(
            Stalled,
            "False",
            "the cluster does not serve all requests, or has lost a member. This may still end by itself",
            "if no node starts and no shard recovers, this becomes `Stalled` a minute later. For the log of the"
                    + " node in trouble, run " + CommonHelp.LOGS),
    ActionRecommended(
            Stalled,
            "False",
            "nothing blocks the operator, but something needs attention: backups, a certificate, disk space, or replicas that Elasticsearch does not allocate",
            "no action needed at once"),
    NoActionNeeded(
            Stalled,
            "False",
            "there is no problem, or the cluster serves while the operator works on it",
            "no action needed"),

    AllNodesReady(
            Ready,
            "True",
            "all nodes are in the cluster, and its health is green or yellow",
            "if it stays yellow, run " + CommonHelp.EXPLAIN),
    NotFormed(
            Ready,
            "False",
            "the cluster has not formed yet",
            "wait: the first start takes some minutes. To follow it, run " + CommonHelp.WATCH),
    TakingOver(
            Ready,
            "False",
            "`spec.takeover` is set: the nodes of another owner are moving into this cluster",
            "continue with [the takeover](takeover.md#while-spectakeover-is-set)"),
    Recovering(
            Set.of(Ready, Stalled),
            "False",
            "the cluster began on empty volumes, and its repositories have not been read yet, or its data is not back",
            "wait. To follow the recovery, run " + CommonHelp.WATCH),
    Standby(
            Ready,
            "False",
            "the cluster follows the backups of another one, and serves no client",
            "no action needed. To let it serve clients, [promote it](second-site.md#fail-over)"),
    Handover(
            Ready,
            "False",
            "the cluster hands its work over to a standby, or has done so. It answers searches, and refuses writes",
            "continue with [the switch](second-site.md#switch-without-a-loss), or give it up"),
    NodesMissing(
            Ready,
            "False",
            "some nodes are not in the cluster",
            "wait if the change is planned. For the log of a missing node, run " + CommonHelp.LOGS),
    PlannedDowntime(
            Set.of(Ready, Stalled),
            "False",
            "the cluster does not answer or lacks shards, because nodes restart or start as planned, for example the only node",
            "wait. If a node does not come back, `Stalled` says why"),
    StateNotRecovered(
            Ready,
            "False",
            "a master has been elected and is recovering the cluster state",
            "wait a few seconds. If it does not change, run " + CommonHelp.LOGS),
    HealthRed(
            Ready,
            "False",
            "primary shards are missing",
            "if nodes are missing, first make them available again. See [ClusterRed](runbooks/ClusterRed.md)"),
    Hibernating(Ready, "False", "`spec.hibernate` is true, and the nodes are being stopped", Help.WAKE),
    Hibernated(Set.of(Ready, Reconciling), "False", "`spec.hibernate` is true, and no node runs", Help.WAKE),
    Stopped(
            Set.of(Ready, Bootstrapped),
            "False",
            "the volumes or the cluster UUID do not match. `Bootstrapped` stays True if the cluster has formed"
                    + " before",
            "delete no volume claim, and follow [the runbook](no-master.md#a-cluster-that-does-not-form)"),
    WaitingForElasticsearch(
            Ready,
            "Unknown",
            "the operator has just started and has no answer from Elasticsearch yet",
            "wait a few seconds"),
    Unreachable(
            Ready,
            "Unknown",
            "no node is running, or connections are refused or closed",
            "check network policies between operator and pods, port 9200. For the state of the pods, run `kubectl"
                    + " get pods -l shardwright.dev/cluster=<cluster> -n <namespace>`"),
    TimedOut(
            Ready,
            "Unknown",
            "no complete answer within 5 s, or within 60 s from a node that is only busy",
            "check load, garbage collection and disks. For the log, run " + CommonHelp.LOGS),
    NoMaster(
            Ready,
            "Unknown",
            "nodes answer, but no master is elected",
            "a majority of the master nodes must run on their volumes, and reach each other. Delete no volume claim: see [no master](no-master.md)"),
    CertificateNotTrusted(
            Ready,
            "Unknown",
            "the operator does not trust the certificate of Elasticsearch",
            "if you have just changed your own certificate, wait two minutes. If `http.tls.disabled` differs from"
                    + " what the running nodes use, set `hibernate: true`, wait until all nodes have stopped, and"
                    + " set it to `false`"),
    Unauthorized(
            Ready,
            "Unknown",
            "Elasticsearch refuses the operator's user",
            "the Secret `<cluster>-operator-user` or `<cluster>-file-realm` was changed. Wait: nodes load the new"
                    + " files within about two minutes"),
    LicenseExpired(
            Ready,
            "Unknown",
            "the license has expired, so Elasticsearch does not report its health",
            "[install a new one](license.md#install-a-license). To go back to the free license, run `kubectl shardwright es <cluster> POST"
                    + " '/_license/start_basic?acknowledge=true' -n <namespace>`"),
    Overloaded(Ready, "Unknown", "Elasticsearch rejects requests (429)", "reduce the load, or add nodes"),
    UnexpectedAnswer(
            Ready,
            "Unknown",
            "another error, or an answer that the operator cannot read",
            "read the log: " + CommonHelp.LOGS),

    ChangesPending(
            Reconciling,
            "True",
            "the operator applies a change, or waits for a rule of [the plan](waits.md#the-plan)",
            "no action needed. To follow the change, run " + CommonHelp.WATCH),
    ApiServerError(
            Reconciling,
            "True",
            "requests to the API server have failed four times in a row",
            "check the API server and its webhooks"),
    InternalError(
            Reconciling, "True", "a bug in the operator", "report it, with the stack trace in the operator's log"),
    Done(Reconciling, "False", "the cluster matches the spec", "no action needed"),
    DiffersFromSpec(
            Reconciling,
            "False",
            "the spec is applied, but nodes report another version, heap, role, plugin or setting. This blocks no change",
            "remove what overrides the spec: see [what is"
                    + " compared](changing-a-cluster.md#nodes-that-differ-from-the-spec)"),
    Paused(
            Reconciling,
            "False",
            "`spec.paused` is true: the operator applies no change of the spec",
            "to continue, run `kubectl shardwright resume <cluster> -n <namespace>`"),

    WaitingForDeletion(
            Bootstrapped,
            "False",
            "volume claims of a deleted resource of this name are still being deleted",
            "no action needed. A claim is deleted when no pod uses it"),
    InspectingVolumes(
            Bootstrapped,
            "False",
            "kept volumes are inspected before a cluster is formed or adopted",
            "see [the runbook](no-master.md#a-cluster-that-does-not-form)"),
    Forming(Bootstrapped, "False", "the first master nodes elect a master", "wait. If they cannot, `Stalled` says why"),
    Formed(Bootstrapped, "True", "the cluster has formed with this resource", "no action needed"),
    Adopted(Bootstrapped, "True", "the cluster was adopted from kept volumes", "no action needed"),

    AuthorityLost(
            CredentialsValid,
            "False",
            "the Secret `<cluster>-ca` is missing or damaged: no certificate can be renewed",
            "restore it from your backup. The cluster works until the [certificates](certificates.md#rotate-the-operators-certificates-and-authorities)"
                    + " expire"),
    AuthorityExpired(
            CredentialsValid,
            "False",
            "a certificate authority in `<cluster>-ca` has expired: no certificate can be renewed",
            "delete the Secrets with the expired certificates: the operator creates new ones"),
    SuppliedAuthorityUnusable(
            CredentialsValid,
            "False",
            "the Secret of `certificates.authoritySecretName` is missing, not valid or has expired. The cluster keeps its"
                    + " current authority",
            "correct or renew the Secret"),
    TrustedAuthorityUnusable(
            CredentialsValid,
            "False",
            "a ConfigMap or Secret of `transport.trustedCAs` or `http.tls.clientCAs` is missing or not valid. Nodes keep"
                    + " trusting its last valid content",
            "correct it, or remove the entry"),
    HttpCertificateMissing(
            CredentialsValid,
            "False",
            "the Secret of your HTTP certificate is missing or lacks a key. Nodes keep using the last copy",
            "create or correct it"),
    HttpCertificateBroken(
            CredentialsValid,
            "False",
            "your HTTP certificate is not valid. Nodes keep using the earlier one",
            "correct the Secret. The operator then continues"),
    HttpCertificateExpired(CredentialsValid, "False", "your HTTP certificate has expired", "renew it"),
    HttpCertificateEnds(
            CredentialsValid,
            "False",
            "your HTTP certificate or one of its issuers expires in 30 days, or in a tenth of its lifetime if that is"
                    + " less. This blocks no change",
            "renew it, or [change to the operator's](certificates.md#change-to-the-operators-certificate)"),
    TransportCertificateUnusable(
            CredentialsValid,
            "False",
            "the Secret of `transport.tls.secretName` is missing, has expired, or has a certificate that nodes must not get."
                    + " They keep their current one",
            "correct or renew [the certificate](certificates.md#use-your-own-certificate-between-nodes), or remove the field"),
    TransportCertificateEnds(
            CredentialsValid,
            "False",
            "your transport certificate or its issuer expires in 30 days, or in a tenth of its lifetime if that is less."
                    + " With an expired certificate, a node that starts cannot join",
            "renew it, or remove `transport.tls.secretName`"),
    TrustSecretUnusable(
            CredentialsValid,
            "False",
            "the operator cannot keep the authorities in a Secret of `http.tls.trustSecrets`. This blocks no change",
            "correct the Secret, or remove the entry"),
    CertificateNotVerifiable(
            CredentialsValid,
            "False",
            "nodes use your HTTP certificate or authority, but a client such as OpenSSL cannot verify them with `ca.crt`."
                    + " This blocks no change",
            "correct the Secret. The operator then continues"),
    SecureSettingsMissing(
            CredentialsValid,
            "False",
            "a Secret of `secureSettings` is missing or empty, or lacks a key of its `entries`. Nodes keep its settings",
            "create it again, or remove the entry"),
    ElasticPasswordMissing(
            CredentialsValid,
            "False",
            "the Secret of `auth.elasticUser` is missing or has no `password`. The user `elastic` keeps its password",
            "create or correct it, or remove the field"),
    ElasticPasswordInvalid(
            CredentialsValid,
            "False",
            "the password in the Secret of `auth.elasticUser` cannot be used. The user `elastic` keeps its password",
            "correct the Secret. The operator then continues"),
    RoleNotEffective(
            CredentialsValid,
            "False",
            "a role of `auth` does not exist, or Elasticsearch ignores its definition or cannot use it",
            "define or correct [the role](users.md#roles-that-do-not-work)"),
    LicenseNotInstalled(
            CredentialsValid,
            "False",
            "the Secret of `license` is missing, or its license cannot be used. The cluster keeps the one that it has",
            "correct [the Secret](license.md#if-the-license-is-not-installed). The operator then installs it"),
    NotLicensed(
            CredentialsValid,
            "False",
            "the license turns off a setting or a role of the spec, such as audit logging or a realm. This blocks no change",
            "install a license that has [the feature](license.md#features-that-need-a-license), or remove the setting"),

    DisksFillUp(
            CapacityAtRisk,
            "True",
            "the disks of the data nodes reach the low disk watermark within two weeks if they continue to fill as in"
                    + " the last days, or have reached it",
            Help.CAPACITY),
    NoRoomForLostNode(
            CapacityAtRisk,
            "True",
            "if a data node is lost, the other nodes have no room for its shards: some would have fewer copies until the"
                    + " node is back",
            Help.CAPACITY),

    RulesIgnored(
            Overridden,
            "True",
            "`update.ignoreRules` disables rules of the plan",
            "[remove them](waits.md#ignore-a-rule) when the change is done"),

    NoObstacles(
            Upgradeable,
            "True",
            "nothing was found that prevents the upgrade to the version in `update.check`",
            "run " + CommonHelp.BACKUP + ". Then set `spec.version`"),
    ObstaclesFound(
            Upgradeable,
            "False",
            "the cluster cannot be upgraded to the version in `update.check` yet",
            "remove each obstacle: see [upgrades](upgrade-elasticsearch.md)"),
    CheckPending(
            Upgradeable,
            "Unknown",
            "the check has not finished, or a request to Elasticsearch failed",
            "wait a minute: the operator tries again");

    private static final class Help {
        private static final String CLAIMS =
                "see [the runbook](no-master.md#a-cluster-that-does-not-form) before you delete anything";
        private static final String CAPACITY =
                "enlarge `storage.size`, add nodes, or delete indices that a snapshot has: others are lost. [`plan`](capacity.md) calculates how much you need";
        private static final String WAKE =
                "to start the nodes, run `kubectl shardwright start <cluster> -n <namespace>`";
    }

    private final Set<ConditionType> types;
    private final String status;
    private final String meaning;
    private final String help;

    ConditionReason(ConditionType type, String status, String meaning, String help) {
        this(Set.of(type), status, meaning, help);
    }

    ConditionReason(Set<ConditionType> types, String status, String meaning, String help) {
        this.types = types;
        this.status = status;
        this.meaning = meaning;
        this.help = help;
    }

    public boolean isOf(ConditionType type) {
        return types.contains(type);
    }

    /** The status of a condition with this reason: True, False or Unknown. */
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
