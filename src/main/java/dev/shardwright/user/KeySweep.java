package dev.shardwright.user;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.users.Account;
import dev.shardwright.cluster.users.Accounts;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.security.SecurityApi;
import dev.shardwright.elasticsearch.security.SecurityApi.KeyInfo;
import dev.shardwright.kubernetes.UserNames;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Invalidates the API keys of one cluster that {@link KeyRule} does not justify. One request lists those of all users. */
final class KeySweep {
    private static final Logger LOG = LoggerFactory.getLogger(KeySweep.class);
    private static final Duration IDLE = Duration.ofSeconds(60);
    private static final Duration OFTEN = Duration.ofSeconds(10);

    private Instant last = Instant.MIN;
    private boolean failed;

    /** Until then, nodes may accept a removed password, with which an application can create keys. */
    private Instant oftenUntil = Instant.MIN;

    private Map<String, Account> sweptFor = Map.of();
    private long generation = -1;

    /** When the next sweep is due, if nothing changes. */
    Duration pause(Instant now) {
        return failed || now.isBefore(oftenUntil) ? OFTEN : IDLE;
    }

    /** Returns the IDs of the keys that stay valid; empty if it was not due or has failed. */
    Optional<Set<String>> run(SecurityApi api, ElasticCluster cluster, Accounts accounts, Instant now) {
        if (sweptFor.entrySet().stream()
                .anyMatch(before ->
                        hasLostAccess(before.getValue(), accounts.byName().get(before.getKey())))) {
            oftenUntil = now.plus(AccountRule.LOADING).plus(OFTEN);
        }
        boolean changed = !accounts.byName().equals(sweptFor)
                || generation != cluster.getMetadata().getGeneration();
        if (!changed && now.isBefore(last.plus(pause(now)))) {
            return Optional.empty();
        }
        last = now;
        sweptFor = Map.copyOf(accounts.byName());
        generation = cluster.getMetadata().getGeneration();
        Reply<Set<String>> valid = api.keys(UserNames.PREFIX).then(outcome -> switch (outcome) {
            case Outcome.Accepted<List<KeyInfo>>(var keys) -> invalidate(api, keys, cluster, accounts);
            // For example, API keys are disabled. Nobody can use one then.
            case Outcome.Refused<List<KeyInfo>> refused -> Reply.answer(Set.of());
        });
        if (valid instanceof Reply.Failure<Set<String>> failure && !failed) {
            LOG.info("API keys of {} cannot be checked now: {}", ResourceID.fromResource(cluster), failure.message());
        }
        failed = valid.asOptional().isEmpty();
        return valid.asOptional();
    }

    private static boolean hasLostAccess(Account before, Account after) {
        return after == null || !after.ownKeysSince().equals(before.ownKeysSince());
    }

    private static Reply<Set<String>> invalidate(
            SecurityApi api, List<KeyInfo> keys, ElasticCluster cluster, Accounts accounts) {
        Map<Boolean, List<String>> ends = keys.stream()
                .collect(Collectors.partitioningBy(
                        key -> KeyRule.mustEnd(key, cluster, accounts),
                        Collectors.mapping(KeyInfo::id, Collectors.toList())));
        return api.invalidate(ends.get(true)).then(done -> Reply.answer(Set.copyOf(ends.get(false))));
    }
}
