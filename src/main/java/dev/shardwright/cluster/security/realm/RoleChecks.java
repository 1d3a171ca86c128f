package dev.shardwright.cluster.security.realm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.Auth;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.Json;
import dev.shardwright.cluster.security.realm.FileRealm.InvalidRealmException;
import dev.shardwright.cluster.security.realm.FileRealm.RoleDocument;
import dev.shardwright.cluster.security.realm.SpecUsers.Assignment;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roles of {@code spec.auth} about which Elasticsearch is asked. It only shows the privileges of whole users, so the
 * realm has one user for each of these roles. Their password is not that of the operator's user, which would otherwise
 * give access to documents.
 *
 * @param roles sorted by name
 */
public record RoleChecks(List<Role> roles) {
    /** The key of the password in the Secret of the operator's user. */
    public static final String PASSWORD = "role-check-password";

    /** The user that may read roles, and the beginning of the names of the others. */
    public static final String USER = "shardwright-role-check";

    /** The role of {@link #USER}. */
    static final String ROLE = "shardwright_role_check";

    public static final RoleDocument DEFINITION =
            new RoleDocument(RoleFile.OPERATOR, ROLE + ": {cluster: ['cluster:admin/xpack/security/role/get']}");

    /** The fields of a role that are not privileges. */
    private static final Set<String> DESCRIPTIVE = Set.of("description", "metadata", "transient_metadata");

    /**
     * A role that the spec defines, or gives to users.
     *
     * @param users the users that have it, sorted
     * @param assignedIn the Secrets that give it to them, sorted
     */
    public record Role(String name, Optional<Definition> definition, List<String> users, List<String> assignedIn) {
        /** The user that has only this role. */
        public String checkUser() {
            return USER + "-" + Digest.shortOf(name);
        }
    }

    /** Whether a role has document or field level security, which not every license has. */
    public static boolean restricts(JsonNode role) {
        return Stream.of("indices", "remote_indices")
                .flatMap(field -> role.path(field).valueStream())
                .anyMatch(entry -> entry.hasNonNull("query") || hidesFields(entry.path("field_security")));
    }

    /** Kibana writes a grant of all fields into each role, and Elasticsearch allows that with any license. */
    private static boolean hidesFields(JsonNode security) {
        List<String> granted = Json.texts(security.path("grant"));
        return !Json.texts(security.path("except")).isEmpty()
                || (security.hasNonNull("grant") && !granted.equals(List.of("*")));
    }

    /** The checks of all other roles. */
    public RoleChecks without(Set<String> names) {
        return new RoleChecks(
                roles.stream().filter(role -> !names.contains(role.name())).toList());
    }

    /** The entry of a role in the roles.yml of a Secret. */
    public record Definition(String secret, JsonNode body) {
        public boolean restricts() {
            return RoleChecks.restricts(body);
        }

        /** Elasticsearch answers the same for such a role as for one that it has skipped. */
        private boolean isMeantToBeEmpty() {
            return body.properties().stream()
                    .allMatch(field -> DESCRIPTIVE.contains(field.getKey())
                            || field.getValue().isNull()
                            || (field.getValue().isContainerNode()
                                    && field.getValue().isEmpty()));
        }
    }

    /** The checks for a spec; empty if its users or roles are not valid, so that the realm does not have them. */
    public static Optional<RoleChecks> of(Auth auth, Function<String, Optional<Secret>> secrets) {
        try {
            return Optional.of(of(SpecUsers.of(auth, secrets)));
        } catch (InvalidCredentialsException e) {
            return Optional.empty();
        }
    }

    public static RoleChecks of(SpecUsers spec) throws InvalidCredentialsException {
        Map<String, Definition> definitions = new TreeMap<>();
        for (RoleDocument document : spec.roles()) {
            try {
                RoleFile.rolesIn(document)
                        .forEach((name, body) -> definitions.put(name, new Definition(document.source(), body)));
            } catch (InvalidRealmException e) {
                throw new InvalidCredentialsException("spec.auth: " + e.getMessage());
            }
        }
        Map<String, List<Assignment>> assigned =
                spec.assignments().stream().collect(Collectors.groupingBy(Assignment::role));
        Set<String> names = new TreeSet<>(definitions.keySet());
        assigned.keySet().stream().filter(RoleChecks::canBeMissing).forEach(names::add);
        return new RoleChecks(names.stream()
                .map(name -> new Role(
                        name,
                        Optional.ofNullable(definitions.get(name)),
                        sorted(assigned.getOrDefault(name, List.of()), Assignment::user),
                        sorted(assigned.getOrDefault(name, List.of()), Assignment::secret)))
                .filter(role ->
                        role.definition().filter(Definition::isMeantToBeEmpty).isEmpty())
                .toList());
    }

    /** The users of the realm for these checks. None of them is a superuser. */
    List<RealmLogin> logins(String secret, String password) {
        List<RealmLogin> logins = new ArrayList<>(List.of(RealmLogin.of(secret, USER, password, List.of(ROLE), true)));
        roles.stream()
                .filter(role -> canBeMissing(role.name()))
                .forEach(role ->
                        logins.add(RealmLogin.of(secret, role.checkUser(), password, List.of(role.name()), true)));
        return logins;
    }

    private static boolean canBeMissing(String role) {
        return !role.equals(FileRealm.SUPERUSER_ROLE)
                && !RealmNames.isOwnRole(role)
                && RealmNames.problem(role).isEmpty();
    }

    private static List<String> sorted(List<Assignment> assignments, Function<Assignment, String> part) {
        return assignments.stream().map(part).distinct().sorted().toList();
    }
}
