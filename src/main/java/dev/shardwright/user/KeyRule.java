package dev.shardwright.user;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.users.AccessRule;
import dev.shardwright.cluster.users.Account;
import dev.shardwright.elasticsearch.security.SecurityApi.KeyInfo;
import dev.shardwright.kubernetes.UserNames;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which API keys are invalidated. It needs no record of deleted users: a key of one of the operator's user names
 * ends unless an account justifies it. Keys of all other users stay.
 */
final class KeyRule {
    private KeyRule() {}

    /** @param accounts those of the admitted users, with what their Secrets have */
    static boolean mustEnd(KeyInfo key, ElasticCluster cluster, Map<String, Account> accounts) {
        return UserNames.accountOf(key.owner())
                .filter(name -> !accounts.containsKey(name) || !isJustified(key, cluster, name, accounts.get(name)))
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
