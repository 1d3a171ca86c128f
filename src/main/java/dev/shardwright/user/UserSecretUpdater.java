package dev.shardwright.user;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.user.CredentialType;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.api.user.UserReason;
import dev.shardwright.base.connection.directory.PausedLogins;
import dev.shardwright.base.connection.directory.Realms.Realm;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.security.SecurityApi;
import dev.shardwright.base.elasticsearch.security.SecurityApi.KeyMark;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.users.plan.Account;
import dev.shardwright.user.ConnectionCheck.Connection;
import dev.shardwright.user.NodeLogins.Answer;
import dev.shardwright.user.plan.AccountRule;
import dev.shardwright.user.plan.Issued;
import dev.shardwright.user.plan.KnownRoles;
import dev.shardwright.user.plan.UserState;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Brings the Secret of one application up to date: it gets a new password or key only when every node accepts it. */
final class UserSecretUpdater {
    private static final Duration UNTIL_STALLED = Duration.ofMinutes(10);

    /** If Elasticsearch refuses every key, the operator must not create one in each round. */
    private static final Duration BETWEEN_REFUSED_KEYS = Duration.ofSeconds(30);

    private final Context context;
    private final ElasticUser user;
    private final Account account;
    private final ApplicationSecret secret;
    private final KnownRoles roles;
    private final Instant now;
    private Optional<ResourceFinding> work = Optional.empty();

    /** What the deliveries of one cluster share. */
    record Context(
            ElasticCluster cluster,
            Realm realm,
            SecurityApi api,
            NodeLogins nodes,
            RoleCatalog roles,
            SecretLookup secrets,
            ConnectionCheck connections,
            String sealKey) {}

    UserSecretUpdater(Context context, ElasticUser user, Account account, Instant now) {
        this.context = context;
        this.user = user;
        this.account = account;
        this.secret = new ApplicationSecret(user, context.sealKey());
        this.roles = context.roles().known();
        this.now = now;
    }

    UserState run() {
        Optional<Secret> stored = context.secrets().find(user, now);
        if (stored.isPresent() && !secret.isOurs(stored.get())) {
            return UserState.notReady(taken(stored.get()));
        }
        Connection connection = context.connections().of(user, context.cluster(), context.realm(), now);
        Optional<Issued> current = current(stored);
        Optional<Issued> wanted = (user.getSpec().credential() == CredentialType.Password
                        ? nextPassword()
                        : nextKey(current))
                .or(() -> current);
        wanted.map(issued -> secret.with(issued, connection, stored))
                .filter(desired -> SecretPatch.isNeeded(desired, stored))
                .ifPresent(desired -> context.secrets().write(user, desired, stored));
        // An application with an address or a root of its own can use the Secret, so an obstacle does not keep it back.
        Optional<ResourceFinding> notReady = wanted.filter(this::fitsSpec).isPresent()
                ? connection
                        .obstacle()
                        .or(() -> whyNotUsable(wanted.get()))
                        .or(this::roleProblem)
                        .or(this::uncheckedRoles)
                        .or(() -> context.connections().whyNotLoaded(user, connection, context, now))
                : work;
        return new UserState(notReady, work, roles.missing(account.roles()));
    }

    /** A password is put back into a changed Secret. The value of a key is stored nowhere else. */
    private Optional<Issued> current(Optional<Secret> stored) {
        return account.password()
                .flatMap(password -> account.issue().map(issue -> Issued.of(password, issue)))
                .or(() -> secret.read(stored)
                        .filter(held ->
                                account.key().isPresent() && held.keyId().equals(account.key())));
    }

    private Optional<Issued> nextPassword() {
        if (account.next().isEmpty()) {
            if (account.password().isEmpty() || isRotationDue()) {
                work = Optional.of(ResourceFinding.waiting(
                        UserReason.Rotating,
                        "The password is replaced when the earlier one has expired, at "
                                + Timestamps.text(account.earlierValidUntil().orElse(now))));
            }
            return Optional.empty();
        }
        work = isFirstOfJob() ? Optional.empty() : whyNotLoaded(account.next().get());
        return work.isPresent()
                ? Optional.empty()
                : Optional.of(Issued.of(account.next().get(), AccountRule.issue(user, account, List.of(), now)));
    }

    /** The Job of a Migration repeats a refused request, so its pod can start while the nodes load the login. */
    private boolean isFirstOfJob() {
        return account.issue().isEmpty()
                && user.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> Ownership.isKind(owner, user.getGroup(), "Migration"));
    }

    private Optional<Issued> nextKey(Optional<Issued> current) {
        if (current.filter(this::isUpToDateKey).isPresent()) {
            return Optional.empty();
        }
        Account.Password issuer = account.issuer().orElseThrow().login();
        List<String> privileges = roles.privileges(account.roles()).orElse(List.of());
        // The first key waits for all roles: an application that reads it once would keep one with too few.
        boolean waitsForRoles = privileges.isEmpty() || account.issue().isEmpty();
        work = whyNotLoaded(issuer);
        if (work.isEmpty() && waitsForRoles) {
            work = roleProblem();
        }
        if (work.isPresent()) {
            return Optional.empty();
        }
        ObjectMeta resource = user.getMetadata();
        KeyMark mark = new KeyMark(resource.getNamespace(), resource.getName(), resource.getUid(), account.roles());
        switch (context.api().createKey(Issued.basic(issuer), mark)) {
            case Reply.Answer<Outcome<Authentication.ApiKey>>(Outcome.Accepted<Authentication.ApiKey>(var key)) -> {
                return Optional.of(new Issued(key, AccountRule.issue(user, account, privileges, now)));
            }
            case Reply.Answer<Outcome<Authentication.ApiKey>>(Outcome.Refused<Authentication.ApiKey>(var error)) ->
                work = Optional.of(ResourceFinding.of(
                        UserReason.KeyRefused,
                        "Elasticsearch does not create an API key: " + error.reason()
                                + ". Correct this in the cluster, or set spec.credential to Password",
                        error.isPermanent()));
            case Reply.Failure<Outcome<Authentication.ApiKey>> failure ->
                work = Optional.of(noAnswer("No API key could be created: " + failure.message()));
        }
        return Optional.empty();
    }

    private boolean isUpToDateKey(Issued held) {
        return fitsSpec(held)
                && !isRotationDue()
                && (now.isBefore(held.issue().at().plus(BETWEEN_REFUSED_KEYS))
                        || !(ask(held) instanceof Answer.Refused));
    }

    /** Whether it is of the wanted type. A key keeps the privileges that it had at its creation. */
    private boolean fitsSpec(Issued issued) {
        List<String> privileges = issued.issue().privileges();
        return user.getSpec().credential() == CredentialType.Password
                ? issued.password().isPresent()
                : issued.keyId().isPresent()
                        && roles.privileges(account.roles()).orElse(privileges).equals(privileges);
    }

    private boolean isRotationDue() {
        return account.issue()
                .filter(issue -> AccountRule.isRotationDue(user, issue, now))
                .isPresent();
    }

    /** A node that starts cannot be asked, and may have read the file realm before the change. */
    private Optional<ResourceFinding> whyNotLoaded(Account.Password login) {
        Answer answer = context.nodes()
                .ask(context.api(), Issued.basic(login), account.roles(), Optional.of(account.changed()));
        Optional<ResourceFinding> finding = finding(answer);
        if (finding.isPresent()) {
            return finding;
        }
        if (context.realm().hasOtherNodes() && now.isBefore(account.changed().plus(AccountRule.LOADING))) {
            return Optional.of(ResourceFinding.waiting(
                    UserReason.WaitingForNodes, "Nodes that are not ready get two minutes to load the new login"));
        }
        return Optional.empty();
    }

    /** A node that does not answer the operator does not answer the application either, so it refuses nothing. */
    private Optional<ResourceFinding> whyNotUsable(Issued issued) {
        Answer answer = ask(issued);
        return answer instanceof Answer.Unknown unknown && unknown.acceptedByOthers() && UserState.wasReady(user)
                ? Optional.empty()
                : finding(answer);
    }

    /** Elasticsearch names no roles for a key. */
    private Answer ask(Issued issued) {
        if (issued.keyId().isPresent()) {
            return context.nodes().ask(context.api(), issued.login(), List.of(), Optional.empty());
        }
        Optional<Instant> changed = UserState.wasReady(user) ? Optional.empty() : Optional.of(account.changed());
        return context.nodes().ask(context.api(), issued.login(), account.roles(), changed);
    }

    private Optional<ResourceFinding> finding(Answer answer) {
        return switch (answer) {
            case Answer.Accepted accepted -> Optional.empty();
            case Answer.Unknown unknown -> Optional.of(noAnswer("The login cannot be checked: " + unknown.why()));
            case Answer.Refused(String node) -> Optional.of(notLoaded(node));
        };
    }

    private ResourceFinding notLoaded(String node) {
        Optional<String> paused = PausedLogins.message(context.cluster());
        if (now.isBefore(account.changed().plus(UNTIL_STALLED))) {
            return ResourceFinding.waiting(
                    UserReason.WaitingForNodes,
                    paused.orElse(
                            "Not every node has loaded the login and its roles yet. This takes up to two minutes"));
        }
        return ResourceFinding.stalled(
                UserReason.NotAccepted,
                paused.orElse("The node " + node + " does not accept the login with its roles. See whether the"
                        + " ElasticCluster is Stalled"));
    }

    private Optional<ResourceFinding> roleProblem() {
        if (context.roles().areUnreadable(account.roles())) {
            return Optional.of(noAnswer("Elasticsearch cannot read its roles, so it may refuse the application. See"
                    + " whether the ElasticCluster has a red index .security-7: "
                    + context.roles().failure().orElseThrow()));
        }
        if (!roles.covers(account.roles())) {
            return Optional.of(noAnswer("It is not known yet whether the roles exist"
                    + context.roles().failure().map(why -> ": " + why).orElse("")));
        }
        List<String> missing = roles.missing(account.roles());
        boolean stalled = context.roles().isOverdue(missing, now)
                || (Conditions.find(user, UserState.STALLED)
                                .filter(UserReason.RoleMissing::isOf)
                                .isPresent()
                        && user.getStatus().missingRoles().stream().anyMatch(missing::contains));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(ResourceFinding.of(UserReason.RoleMissing, missingRoles(missing), stalled));
    }

    private String missingRoles(List<String> missing) {
        List<String> unlicensed = missing.stream().filter(roles::isUnlicensed).toList();
        if (unlicensed.isEmpty()) {
            return "spec.roles: Elasticsearch does not have " + ShortList.of(missing)
                    + ". Create each role, or correct its name. If it is in spec.auth.roles of the cluster,"
                    + " Elasticsearch has dropped it: correct its definition";
        }
        return "spec.roles: Elasticsearch has disabled " + ShortList.of(unlicensed)
                + ". A role with query or field_security grants nothing if the license does not have document and field"
                + " level security. Install a license that has them, or remove these fields from the role."
                + " Otherwise correct its definition";
    }

    /** A user that is ready stays so, for example after a restart of the operator. */
    private Optional<ResourceFinding> uncheckedRoles() {
        List<String> unchecked = context.roles().unchecked(account.roles());
        if (unchecked.isEmpty() || UserState.wasReady(user)) {
            return Optional.empty();
        }
        return Optional.of(ResourceFinding.waiting(
                UserReason.WaitingForNodes,
                "Every node accepts the login. In up to two minutes, the operator checks whether Elasticsearch"
                        + " accepts the definition of " + ShortList.of(unchecked)));
    }

    private static ResourceFinding noAnswer(String message) {
        return ResourceFinding.waiting(UserReason.WaitingForCluster, message);
    }

    /** Kubernetes deletes the Secret of an earlier resource by itself. */
    private ResourceFinding taken(Secret other) {
        return ResourceFinding.of(
                UserReason.NameTaken,
                "Secret " + user.secretName()
                        + " already exists and is not owned by this ElasticUser. Delete it, or set"
                        + " another spec.secretName",
                !Ownership.byEarlier(user, other));
    }
}
