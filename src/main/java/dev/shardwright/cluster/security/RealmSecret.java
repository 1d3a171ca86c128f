package dev.shardwright.cluster.security;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.security.FileRealm.InvalidRealmException;
import dev.shardwright.cluster.security.FileRealm.RealmUser;
import dev.shardwright.cluster.security.FileRealm.RoleDocument;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.secrets.SecretData;
import dev.shardwright.kubernetes.secrets.SecretText;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The Secret with the files of the file realm. They are only created again when one of their sources has changed, and
 * each user keeps its hash while its password is the same.
 */
final class RealmSecret {
    private static final String USERS = "users";
    private static final String USERS_ROLES = "users_roles";
    private static final String ROLES = "roles.yml";

    /** See {@link RealmHashes}. Elasticsearch does not read it. */
    private static final String DIGESTS = "digests";

    private final ElasticCluster cluster;
    private final Optional<Secret> stored;
    private final KeyedDigest digest;
    private final Map<String, String> before = new TreeMap<>();
    private final RealmHashes hashes;

    /**
     * Reads the stored Secret.
     *
     * @param key a random password that stays the same
     */
    RealmSecret(ElasticCluster cluster, Optional<Secret> stored, String key) {
        this.cluster = cluster;
        this.stored = stored;
        this.digest = new KeyedDigest(key);
        List.of(USERS, USERS_ROLES, ROLES)
                .forEach(file -> before.put(file, SecretData.text(stored, file).orElse("")));
        SecretData.text(stored, DIGESTS).ifPresent(text -> before.put(DIGESTS, text));
        this.hashes = new RealmHashes(before.get(USERS), before.getOrDefault(DIGESTS, ""), digest);
    }

    /**
     * The desired Secret.
     *
     * @throws InvalidCredentialsException if a user or a role is not valid
     */
    Secret with(List<Login> logins, List<RoleDocument> roles) throws InvalidCredentialsException {
        String sources = digest.of(text(logins) + "\n" + roles);
        boolean current = stored.flatMap(s -> Labels.annotation(s, Labels.SOURCES))
                .equals(Optional.of(annotation(sources, before)));
        Map<String, String> files = current ? before : render(logins, roles);
        Secret realm =
                SecretData.of(cluster, Names.fileRealm(cluster.getMetadata().getName()), files);
        realm.getMetadata().getAnnotations().put(Labels.SOURCES, annotation(sources, files));
        return realm;
    }

    /** It includes the files, so that manual changes of them are replaced. */
    private String annotation(String sources, Map<String, String> files) {
        return sources + "." + digest.of(files.toString());
    }

    /** Stored realms have the digest of this text. With another format, an upgrade of the operator writes all of them. */
    private String text(List<Login> logins) {
        Map<String, String> kept = new TreeMap<>();
        logins.stream().filter(login -> login.password().isEmpty()).forEach(login -> hashes.stored(login.name())
                .ifPresent(hash -> kept.put(login.name(), hash + login.roles())));
        return logins.stream()
                        .flatMap(login -> login.password().stream()
                                .map(password -> "User[secret=" + login.secret() + ", name=" + login.name()
                                        + ", password=" + password + ", roles=" + login.roles() + "]"))
                        .collect(Collectors.joining(", ", "[", "]"))
                + (kept.isEmpty() ? "" : kept.toString());
    }

    private Map<String, String> render(List<Login> logins, List<RoleDocument> roles)
            throws InvalidCredentialsException {
        List<RealmUser> users = new ArrayList<>();
        for (Login login : logins) {
            hash(login).ifPresent(hash -> users.add(new RealmUser(login.name(), hash, login.roles())));
        }
        try {
            FileRealm realm = FileRealm.of(users, roles);
            return new TreeMap<>(Map.of(
                    USERS, realm.users(),
                    USERS_ROLES, realm.usersRoles(),
                    ROLES, realm.roles(),
                    DIGESTS, hashes.digests()));
        } catch (InvalidRealmException e) {
            throw logins.stream()
                    .filter(login -> login.name().equals(e.invalidName())
                            || login.roles().contains(e.invalidName()))
                    .reduce((first, last) -> last)
                    .map(login -> InvalidCredentialsException.in(login.secret(), e.getMessage()))
                    .orElseGet(() -> new InvalidCredentialsException("spec.auth: " + e.getMessage()));
        }
    }

    /** A password that is in use stays valid, even if a new one like it would be refused. */
    private Optional<String> hash(Login login) throws InvalidCredentialsException {
        if (login.password().isEmpty()) {
            return hashes.stored(login.name());
        }
        String password = login.password().get();
        Optional<String> current = hashes.current(login.name(), password);
        if (current.isPresent()) {
            return current;
        }
        Optional<String> problem = SecretText.problem(password).or(() -> PasswordHash.problem(password));
        if (problem.isPresent()) {
            throw InvalidCredentialsException.in(login.secret(), problem.get());
        }
        return Optional.of(hashes.create(password, login.random()));
    }
}
