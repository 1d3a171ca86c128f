package dev.shardwright.user.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.api.user.UserReason;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.UserNames;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.users.plan.AccessRule;
import dev.shardwright.cluster.users.plan.Account;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides which ElasticUsers get an account in their cluster. A refused user affects no other. */
public final class AdmissionRule {
    static final int MOST_USERS = 500;

    /** The file realm is one Secret of at most 1 MiB, which also has the users and roles of the cluster's spec. */
    private static final int MOST_BYTES = 640_000;

    /** While a user changes between password and API key, it can have all three names. */
    private static final int NAMES = 3;

    /** The hash of a password, its digest, and separators. */
    private static final int BYTES_OF_LOGIN = 96;

    private AdmissionRule() {}

    /**
     * The refused users, by {@link UserNames#account}.
     *
     * @param users all that name this cluster
     * @param accounts those that have access now. A new or changed user never takes their place
     */
    public static Map<String, ResourceFinding> refused(
            ElasticCluster cluster, List<ElasticUser> users, Map<String, Account> accounts) {
        Map<String, ResourceFinding> refused = new HashMap<>();
        int count = 0;
        int bytes = 0;
        for (ElasticUser user : users.stream().sorted(byPriority(accounts)).toList()) {
            Optional<ResourceFinding> refusal = refusal(cluster, user);
            if (refusal.isPresent()) {
                refused.put(UserNames.account(user), refusal.get());
            } else if (count == MOST_USERS || bytes + bytes(user) > MOST_BYTES) {
                refused.put(UserNames.account(user), tooMany(user, count == MOST_USERS));
            } else {
                count++;
                bytes += bytes(user);
            }
        }
        return refused;
    }

    /**
     * The finding for a user whose cluster the operator does not know. Another namespace must not learn whether it
     * exists.
     */
    public static ResourceFinding withoutCluster(ElasticUser user) {
        return isOfOtherNamespace(user)
                ? notGranted(user, user.getSpec().roles())
                : ResourceFinding.waiting(
                        UserReason.ClusterMissing,
                        "ElasticCluster " + user.getSpec().clusterRef().name()
                                + " does not exist in this namespace: create it, or correct spec.clusterRef");
    }

    public static Optional<ResourceFinding> refusal(ElasticCluster cluster, ElasticUser user) {
        List<String> roles = user.getSpec().roles();
        List<String> notGranted =
                AccessRule.notGranted(cluster, user.getMetadata().getNamespace(), roles);
        return notGranted.isEmpty() ? invalid(user) : Optional.of(notGranted(user, notGranted));
    }

    /** The problem of a user that no cluster accepts. */
    public static Optional<ResourceFinding> invalid(ElasticUser user) {
        List<String> roles = user.getSpec().roles();
        Optional<String> ofRoles =
                roles.isEmpty() ? Optional.of("at least one role is needed") : AccessRule.invalid(roles);
        return ofRoles.map(problem -> "spec.roles: " + problem)
                .or(() -> secretOfCluster(user))
                .map(message -> ResourceFinding.stalled(UserReason.InvalidSpec, message));
    }

    /** The cluster may need one of these Secrets only later, and would then stop. */
    private static Optional<String> secretOfCluster(ElasticUser user) {
        String cluster = user.getSpec().clusterRef().name();
        List<String> reserved = List.of(
                Names.authorities(cluster),
                Names.httpCertificates(cluster),
                Names.transportCertificates(cluster),
                Names.transportAuthority(cluster),
                Names.clientCertificate(cluster),
                Names.elasticUser(cluster),
                Names.operatorUser(cluster),
                Names.probeUser(cluster),
                Names.fileRealm(cluster),
                Names.secureSettings(cluster),
                Names.nextSecureSettings(cluster),
                UserNames.accounts(cluster));
        return !isOfOtherNamespace(user) && reserved.contains(user.secretName())
                ? Optional.of("spec.secretName: " + user.secretName() + " is the name of a Secret of the cluster: use"
                        + " another name")
                : Optional.empty();
    }

    private static ResourceFinding notGranted(ElasticUser user, List<String> roles) {
        return ResourceFinding.stalled(
                UserReason.NotGranted,
                ("No access: there is no ElasticCluster %s/%s that this operator watches and that grants %s to the"
                                + " namespace %s. Ask the owner of the cluster to add this to spec.auth.grants, or correct"
                                + " spec.clusterRef or spec.roles")
                        .formatted(
                                user.clusterNamespace(),
                                user.getSpec().clusterRef().name(),
                                ShortList.of(roles),
                                user.getMetadata().getNamespace()));
    }

    private static ResourceFinding tooMany(ElasticUser user, boolean byNumber) {
        return ResourceFinding.stalled(
                UserReason.TooManyUsers,
                "ElasticUser " + user.getMetadata().getName() + " has no access: "
                        + (byNumber
                                ? "a cluster can have at most " + MOST_USERS
                                        + " ElasticUsers. Delete one that is not needed"
                                : "the names and roles of the ElasticUsers fill the file realm of the cluster. Delete users"
                                        + " that are not needed, or give them fewer roles"));
    }

    private static boolean isOfOtherNamespace(ElasticUser user) {
        return !user.clusterNamespace().equals(user.getMetadata().getNamespace());
    }

    private static int bytes(ElasticUser user) {
        int name = UserNames.issuer(UserNames.account(user)).length() + 1;
        // In the accounts, a role is stored with its digest, and JSON can double its length.
        return NAMES * (name + BYTES_OF_LOGIN)
                + user.getSpec().roles().stream()
                        .mapToInt(role -> NAMES * name + 2 * role.length())
                        .sum();
    }

    private static Comparator<ElasticUser> byPriority(Map<String, Account> accounts) {
        return Comparator.<ElasticUser>comparingInt(user -> Optional.ofNullable(accounts.get(UserNames.account(user)))
                        .map(account -> account.roles().equals(user.getSpec().roles()) ? 0 : 1)
                        .orElse(2))
                .thenComparing(user -> user.getMetadata().getCreationTimestamp())
                .thenComparing(UserNames::account);
    }
}
