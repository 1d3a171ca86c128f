package dev.shardwright.user;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.users.AccessRule;
import dev.shardwright.cluster.users.Account;
import dev.shardwright.cluster.users.Accounts;
import dev.shardwright.elasticsearch.security.SecurityApi.KeyInfo;
import dev.shardwright.kubernetes.UserNames;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which API keys are invalidated: those of an account that this cluster has or has had, unless the account
 * justifies them. All other keys stay, also those that a restore has brought from the ElasticUsers of another cluster.
 */
final class KeyRule {
    /** The file realm, and the realm of a key that was created with another key. A user of another realm can have any name. */
    private static final Set<String> REALMS = Set.of("file1", "_es_api_key");

    private KeyRule() {}

    /** @param accounts those of the admitted users, with what their Secrets have */
    static boolean mustEnd(KeyInfo key, ElasticCluster cluster, Accounts accounts) {
        Map<String, Account> current = accounts.byName();
        return UserNames.accountOf(key.owner())
                .filter(name -> REALMS.contains(key.realm()) && accounts.knows(name))
                .filter(name -> !current.containsKey(name) || !isJustified(key, cluster, name, current.get(name)))
                .isPresent();
    }

    private static boolean isJustified(KeyInfo key, ElasticCluster cluster, String name, Account account) {
        if (!key.owner().equals(UserNames.issuer(name))) {
            // The application has created it with its password.
            return !key.created().isBefore(account.ownKeysSince());
        }
        boolean delivered = account.key().equals(Optional.of(key.id()))
                || account.earlierKeys().containsKey(key.id());
        return delivered && AccessRule.allows(cluster, account.namespace(), key.roles());
    }
}
