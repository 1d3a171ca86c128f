package dev.shardwright.cluster.security.realm;

import dev.shardwright.api.Auth;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.Copies;
import dev.shardwright.api.SecretRef;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.UserNames;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.base.util.CommaList;
import dev.shardwright.cluster.security.realm.FileRealm.RealmUser;
import dev.shardwright.cluster.security.realm.FileRealm.RoleDocument;
import dev.shardwright.cluster.security.realm.UserFile.Member;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The users and roles of {@code spec.auth}.
 *
 * @param logins the users with a password
 * @param hashed the users of which only a hash is known
 * @param assignments which Secret gives which role to which of these users
 */
public record SpecUsers(
        List<RealmLogin> logins, List<RealmUser> hashed, List<RoleDocument> roles, List<Assignment> assignments) {
    private static final String RESERVED_PREFIX = "shardwright-";

    record Assignment(String role, String user, String secret) {}

    /**
     * Reads the Secrets. A user file can give roles to every user of the spec. Other names in it are left out, so that it
     * cannot add roles to the user of another resource.
     *
     * @throws InvalidCredentialsException if a user file or the name of a user is not valid
     */
    public static SpecUsers of(Auth auth, Function<String, Optional<Secret>> secrets)
            throws InvalidCredentialsException {
        List<UserFile> files = new ArrayList<>();
        for (SecretRef ref : auth.userFiles()) {
            files.add(fileIn(ref.secretName(), secrets.apply(ref.secretName())));
        }
        Map<String, List<Member>> members = members(files);
        List<Assignment> assignments = new ArrayList<>();
        List<RealmLogin> logins = new ArrayList<>();
        for (SecretRef ref : auth.users()) {
            Optional<Secret> secret = secrets.apply(ref.secretName());
            String user = userIn(ref.secretName(), secret);
            List<Assignment> given = new ArrayList<>();
            CommaList.entries(text(secret, "roles"))
                    .forEach(role -> given.add(new Assignment(role, user, ref.secretName())));
            given.addAll(assignments(members, user));
            assignments.addAll(given);
            logins.add(RealmLogin.of(ref.secretName(), user, text(secret, "password"), roles(given), false));
        }
        List<RealmUser> hashed = new ArrayList<>();
        for (UserFile.User user : distinctUsers(files, logins)) {
            List<Assignment> given = assignments(members, user.name());
            assignments.addAll(given);
            hashed.add(new RealmUser(user.name(), user.hash(), roles(given)));
        }
        List<RoleDocument> roles = auth.roles().stream()
                .map(ref -> new RoleDocument(ref.secretName(), text(secrets.apply(ref.secretName()), "roles.yml")))
                .toList();
        return new SpecUsers(logins, hashed, roles, assignments);
    }

    public Set<String> names() {
        return Stream.concat(
                        logins.stream().map(RealmLogin::name), hashed.stream().map(RealmUser::name))
                .collect(Collectors.toSet());
    }

    private static String userIn(String secretName, Optional<Secret> secret) throws InvalidCredentialsException {
        String user = text(secret, "username").strip();
        if (user.startsWith(KibanaNames.USER_PREFIX)) {
            throw InvalidCredentialsException.in(
                    secretName,
                    "names that begin with " + KibanaNames.USER_PREFIX
                            + " are reserved for the users of Kibanas: use another name");
        }
        if (user.startsWith(RoleChecks.USER)) {
            throw InvalidCredentialsException.in(
                    secretName,
                    "names that begin with " + RoleChecks.USER + " are reserved for the operator: use another name");
        }
        if (UserNames.accountOf(user).isPresent()) {
            throw InvalidCredentialsException.in(
                    secretName, "this name is reserved for an ElasticUser: use another name");
        }
        if (user.equals(RealmNames.ELASTIC_USER)) {
            throw InvalidCredentialsException.in(
                    secretName, "the user 'elastic' is defined twice: set its password with spec.auth.elasticUser");
        }
        return user;
    }

    private static UserFile fileIn(String name, Optional<Secret> secret) throws InvalidCredentialsException {
        if (secret.isEmpty()) {
            throw missing(name, "there is no Secret " + name + " in this namespace: create it or remove the entry");
        }
        if (Collections.disjoint(
                Copies.of(secret.get().getData()).keySet(), Set.of(UserFile.USERS, UserFile.USERS_ROLES))) {
            throw missing(
                    name, "Secret " + name + " has neither the key users nor users_roles: add one or remove the entry");
        }
        return UserFile.parse(name, text(secret, UserFile.USERS), text(secret, UserFile.USERS_ROLES));
    }

    private static InvalidCredentialsException missing(String secret, String message) {
        return new InvalidCredentialsException(
                ConditionReason.SecretMissing, "spec.auth.userFiles: " + message, secret);
    }

    /** The lines that give each user a role, by user. */
    private static Map<String, List<Member>> members(List<UserFile> files) throws InvalidCredentialsException {
        Map<String, List<Member>> members = new HashMap<>();
        for (Member member :
                files.stream().flatMap(file -> file.members().stream()).toList()) {
            if (RealmNames.isOwnRole(member.role())) {
                throw member.place()
                        .invalid("the role " + member.role() + " is reserved for the operator: remove the line");
            }
            if (member.user().startsWith(RESERVED_PREFIX)) {
                throw reserved(member.place());
            }
            members.computeIfAbsent(member.user(), user -> new ArrayList<>()).add(member);
        }
        return members;
    }

    /** The same line can be in several files. With two different hashes, one password would not work. */
    private static List<UserFile.User> distinctUsers(List<UserFile> files, List<RealmLogin> logins)
            throws InvalidCredentialsException {
        Map<String, String> withPassword = new HashMap<>();
        logins.forEach(login -> withPassword.put(login.name(), login.secret()));
        Map<String, UserFile.User> users = new TreeMap<>();
        for (UserFile.User user :
                files.stream().flatMap(file -> file.users().stream()).toList()) {
            if (user.name().equals(RealmNames.ELASTIC_USER)) {
                throw user.place()
                        .invalid("the operator defines the user elastic: remove the line, and set its password"
                                + " with spec.auth.elasticUser");
            }
            if (user.name().startsWith(RESERVED_PREFIX)) {
                throw reserved(user.place());
            }
            if (withPassword.containsKey(user.name())) {
                throw twice(user, "Secret " + withPassword.get(user.name()));
            }
            UserFile.User first = users.putIfAbsent(user.name(), user);
            if (first != null && !first.hash().equals(user.hash())) {
                throw twice(user, first.place().describe());
            }
        }
        return List.copyOf(users.values());
    }

    private static InvalidCredentialsException reserved(UserFile.EntryLocation place) {
        return place.invalid("user names that begin with " + RESERVED_PREFIX + " are reserved: use another name");
    }

    private static InvalidCredentialsException twice(UserFile.User user, String other) {
        return user.place().invalid("this user is also defined in " + other + ": remove one of them");
    }

    private static List<Assignment> assignments(Map<String, List<Member>> members, String user) {
        return members.getOrDefault(user, List.of()).stream()
                .map(member ->
                        new Assignment(member.role(), user, member.place().secret()))
                .toList();
    }

    private static List<String> roles(List<Assignment> assignments) {
        return assignments.stream().map(Assignment::role).toList();
    }

    private static String text(Optional<Secret> secret, String key) {
        return SecretData.text(secret, key).orElse("");
    }
}
