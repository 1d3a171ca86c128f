package dev.shardwright.cluster.security.realm;

import com.google.common.collect.Sets;
import dev.shardwright.cluster.security.realm.FileRealm.InvalidRealmException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file realm with the user elastic, and with one user for each set of roles that the operator can have. So tests that
 * share a server each have only the roles that their resources give the operator.
 */
public final class OperatorLogins {
    private OperatorLogins() {}

    /** The files of the realm by name. All users have this password. */
    public static Map<String, String> files(String password) {
        Map<String, List<String>> users = new TreeMap<>();
        users.put("superuser", List.of(RealmNames.ELASTIC_USER));
        for (Set<OperatorRole> roles : Sets.powerSet(EnumSet.allOf(OperatorRole.class))) {
            Stream.concat(Stream.of(FileRealm.OPERATOR_ROLE), roles.stream().map(OperatorRole::roleName))
                    .forEach(role -> users.computeIfAbsent(role, first -> new ArrayList<>())
                            .add(user(roles)));
        }
        String hash = PasswordHash.hashOfRandom(password);
        return Map.of(
                "roles.yml",
                roles(),
                "users",
                users.values().stream()
                        .flatMap(List::stream)
                        .distinct()
                        .map(user -> user + ":" + hash + "\n")
                        .collect(Collectors.joining()),
                "users_roles",
                users.entrySet().stream()
                        .map(role -> role.getKey() + ":" + String.join(",", role.getValue()) + "\n")
                        .collect(Collectors.joining()));
    }

    /** The user with these further roles. That of ClusterContents has the operator's name, because policies store it. */
    public static String user(Set<OperatorRole> roles) {
        return roles.equals(Set.of(OperatorRole.CONTENT))
                ? RealmNames.OPERATOR_USER
                : roles.stream().sorted().map(role -> "-" + role).collect(Collectors.joining("", "operator", ""));
    }

    /** The roles.yml with all roles of the operator. */
    public static String roles() {
        try {
            return RoleFile.of(RoleFile.definitions(EnumSet.allOf(OperatorRole.class)));
        } catch (InvalidRealmException e) {
            throw new AssertionError(e);
        }
    }
}
