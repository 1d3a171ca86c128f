package dev.shardwright.user.plan;

import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.api.user.ElasticUserStatus;
import dev.shardwright.api.user.UserReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.cluster.users.plan.Account;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of one user, and its status.
 *
 * @param notReady why the application cannot use its Secret; empty if it can
 * @param work what is still to do, for example a rotation. A user can be ready meanwhile
 */
public record UserState(Optional<ResourceFinding> notReady, Optional<ResourceFinding> work, List<String> missingRoles) {
    public static final String READY = ConditionType.Ready.name();
    public static final String STALLED = ConditionType.Stalled.name();

    public static UserState notReady(ResourceFinding why) {
        return new UserState(Optional.of(why), Optional.empty(), List.of());
    }

    /** Whether the stored status says that the user is ready with its current spec. */
    public static boolean wasReady(ElasticUser user) {
        return Conditions.isTrue(user, READY)
                && user.getMetadata().getGeneration().equals(user.getStatus().observedGeneration());
    }

    /** The report while the cluster is hibernated. No node checks the login, so only a problem that needs a person stays. */
    public UserState hibernated(Message message) {
        boolean needsPerson = open().filter(
                        finding -> finding.isActionNeeded() && finding.reason() != UserReason.NotAccepted)
                .isPresent();
        ResourceFinding why = ResourceFinding.waiting(ConnectionReason.ClusterHibernated, message);
        return needsPerson ? this : new UserState(Optional.of(why), Optional.empty(), missingRoles);
    }

    /** The finding for the conditions Reconciling and Stalled. */
    public Optional<ResourceFinding> open() {
        List<ResourceFinding> all =
                Stream.concat(notReady.stream(), work.stream()).toList();
        List<ResourceFinding> stalled =
                all.stream().filter(ResourceFinding::isActionNeeded).toList();
        if (stalled.isEmpty()) {
            return all.stream().findFirst();
        }
        Message message = StalledRule.together(
                stalled.stream().map(ResourceFinding::explanation).toList());
        return Optional.of(ResourceFinding.stalled(stalled.getFirst().reason(), message));
    }

    /** @param account empty if the user has no access */
    public ElasticUserStatus status(ElasticUser user, Optional<Account> account, Instant now) {
        Optional<Account.Issue> issue = account.flatMap(Account::issue);
        return new ElasticUserStatus(
                user.getMetadata().getGeneration(),
                issue.isPresent() ? user.secretName() : null,
                text(issue.map(Account.Issue::at)),
                text(issue.flatMap(last -> AccountRule.nextRotation(user, last))),
                text(account.flatMap(Account::earlierValidUntil)),
                missingRoles,
                conditions(user, now),
                List.of());
    }

    private List<Condition> conditions(ElasticUser user, Instant now) {
        ResourceFinding ready = notReady.orElseGet(() -> ResourceFinding.waiting(
                UserReason.Available, "Every node accepts the login in the Secret " + user.secretName()));
        Condition result = Conditions.of(user, now, READY, ready.readyStatus(), ready.reason(), ready.explanation());
        List<ResourceFinding> waits = open().stream().toList();
        return StalledRule.withBoth(user, now, StalledRule.with(user, now, List.of(result), waits));
    }

    private static String text(Optional<Instant> time) {
        return time.map(Timestamps::text).orElse(null);
    }
}
