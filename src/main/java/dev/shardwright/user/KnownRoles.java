package dev.shardwright.user;

import dev.shardwright.kubernetes.Digest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The roles of a cluster, each with a digest of its definition.
 *
 * @param inFile those of roles.yml; empty if the cluster was not reconciled yet
 * @param dropped those of roles.yml that Elasticsearch does not use
 * @param inApi the built-in ones and those of the API; empty if Elasticsearch has not listed them yet
 */
record KnownRoles(Optional<Map<String, String>> inFile, Set<String> dropped, Optional<Map<String, String>> inApi) {
    /** Whether it is known of each of these roles whether it exists. */
    boolean covers(List<String> roles) {
        return inFile.isPresent() && (inApi.isPresent() || roles.stream().allMatch(this::isInFile));
    }

    /** Those that are known not to exist. */
    List<String> missing(List<String> roles) {
        return covers(roles)
                ? roles.stream().filter(role -> definition(role).isEmpty()).toList()
                : List.of();
    }

    /** One digest for each existing role with its definition; empty if a definition is not known. */
    Optional<List<String>> privileges(List<String> roles) {
        return covers(roles)
                ? Optional.of(roles.stream()
                        .flatMap(role -> definition(role).map(digest -> Digest.shortOf(List.of(role, digest))).stream())
                        .sorted()
                        .toList())
                : Optional.empty();
    }

    /** A digest of what a node must have loaded for these roles. Roles of the API need no loading. */
    String toLoad(List<String> roles) {
        Map<String, String> file = inFile.orElse(Map.of());
        return Digest.shortOf(roles.stream()
                .sorted()
                .map(role -> role + ":" + file.getOrDefault(role, ""))
                .toList());
    }

    boolean isInFile(String role) {
        return inFile.filter(file -> file.containsKey(role)).isPresent() && !dropped.contains(role);
    }

    private Optional<String> definition(String role) {
        return (isInFile(role) ? inFile : inApi).map(roles -> roles.get(role));
    }
}
