package dev.shardwright.cluster.security;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.SecretRef;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.cluster.resources.ReadinessProbe;
import dev.shardwright.cluster.security.FileRealm.InvalidRealmException;
import dev.shardwright.cluster.security.FileRealm.RealmUser;
import dev.shardwright.cluster.security.FileRealm.RoleDocument;
import dev.shardwright.cluster.security.PasswordHash.InvalidPasswordException;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.secrets.Passwords;
import dev.shardwright.kubernetes.secrets.SecretData;
import dev.shardwright.kubernetes.secrets.SecretText;
import dev.shardwright.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Manages the users: the built-in ones, the operator's own user, and those in the spec. */
final class UserManager {
    private static final String BASIC_AUTH = "kubernetes.io/basic-auth";

    private final ElasticCluster cluster;
    private final String name;
    private final Function<String, Optional<Secret>> existing;
    private final Function<String, Optional<Secret>> userSecrets;
    private final boolean snapshots;
    private final List<Kibana> kibanas;

    /** The passwords that were generated in this reconcile. */
    private final Set<String> made = new HashSet<>();

    /**
     * Creates a manager for one reconcile.
     *
     * @param snapshots whether the cluster has repositories
     * @param kibanas the Kibanas of the cluster
     */
    UserManager(
            ElasticCluster cluster,
            Function<String, Optional<Secret>> existing,
            Function<String, Optional<Secret>> userSecrets,
            boolean snapshots,
            List<Kibana> kibanas) {
        this.cluster = cluster;
        this.name = cluster.getMetadata().getName();
        this.existing = existing;
        this.userSecrets = userSecrets;
        this.snapshots = snapshots;
        this.kibanas = kibanas;
    }

    private record User(String secret, String name, String password, List<String> roles) {
        boolean mentions(String text) {
            return name.equals(text) || roles.contains(text);
        }
    }

    /** The Secret with a generated password. An existing password is kept, also if a user has set it. */
    Secret generated(String secret, String user) {
        String password = passwordIn(existing.apply(secret));
        Secret login = SecretData.of(cluster, secret, Map.of("username", user, "password", password));
        login.setType(BASIC_AUTH);
        return login;
    }

    private String passwordIn(Optional<Secret> stored) {
        return SecretData.text(stored, "password").orElseGet(() -> {
            String password = Passwords.generate();
            made.add(password);
            return password;
        });
    }

    /**
     * The Secret for the readiness probe: curl reads the password from a file, so that it is not in a command line. The
     * Secret is kept until no node uses it, so that old nodes stay ready during an upgrade.
     */
    Optional<Secret> probe(Set<String> running) {
        String secret = Names.probeUser(name);
        Optional<Secret> stored = existing.apply(secret);
        boolean wanted = ReadinessProbe.usesScript(cluster.getSpec().version());
        boolean used = stored.isPresent() && running.stream().anyMatch(ReadinessProbe::usesScript);
        if (!wanted && !used) {
            return Optional.empty();
        }
        String password = passwordIn(stored);
        return Optional.of(SecretData.of(
                cluster,
                secret,
                Map.of(
                        "username",
                        Credentials.PROBE_USER,
                        "password",
                        password,
                        "curl",
                        "user = \"" + Credentials.PROBE_USER + ":" + password + "\"\n")));
    }

    /**
     * The files of the file realm. Password hashes contain a random salt, so the files are only created again when one
     * of their sources has changed.
     *
     * @throws InvalidCredentialsException if a user or a role in the spec is not valid
     */
    Secret fileRealm(Secret elastic, Secret operator, Optional<Secret> probe) throws InvalidCredentialsException {
        Optional<Secret> stored = existing.apply(Names.fileRealm(name));
        Map<String, String> files = texts(stored);
        String before = files.get("users");
        List<User> users = users(elastic, operator, probe);
        Map<String, String> kept = new TreeMap<>();
        kibanas.forEach(kibana -> addKibana(kibana, before, users, kept));
        List<RoleDocument> roles = cluster.getSpec().auth().roles().stream()
                .map(ref -> new RoleDocument(
                        ref.secretName(),
                        SecretData.text(userSecrets.apply(ref.secretName()), "roles.yml")
                                .orElse("")))
                .toList();
        String key = password(operator);
        String sources = digest(users + (kept.isEmpty() ? "" : kept.toString()) + "\n" + roles, key);
        // The digest includes the files, so that manual changes of them are replaced.
        String digests = sources + "." + digest(files.toString(), key);
        if (!stored.flatMap(s -> Labels.annotation(s, Labels.SOURCES)).equals(Optional.of(digests))) {
            files = render(users, kept, roles, before);
            digests = sources + "." + digest(files.toString(), key);
        }
        Secret realm = SecretData.of(cluster, Names.fileRealm(name), files);
        realm.getMetadata().getAnnotations().put(Labels.SOURCES, digests);
        return realm;
    }

    private List<User> users(Secret elastic, Secret operator, Optional<Secret> probe)
            throws InvalidCredentialsException {
        List<User> users = new ArrayList<>();
        users.add(new User(Names.elasticUser(name), "elastic", password(elastic), List.of("superuser")));
        users.add(new User(
                Names.operatorUser(name),
                Credentials.OPERATOR_USER,
                password(operator),
                Stream.of(
                                FileRealm.OPERATOR_ROLE,
                                snapshots ? FileRealm.SNAPSHOTS_ROLE : null,
                                cluster.getSpec().takesOver() ? FileRealm.TAKEOVER_ROLE : null)
                        .filter(Objects::nonNull)
                        .toList()));
        probe.ifPresent(p -> users.add(
                new User(Names.probeUser(name), Credentials.PROBE_USER, password(p), List.of(FileRealm.PROBE_ROLE))));
        for (SecretRef ref : cluster.getSpec().auth().users()) {
            Optional<Secret> secret = userSecrets.apply(ref.secretName());
            String roles = SecretData.text(secret, "roles").orElse("");
            String user = SecretData.text(secret, "username").orElse("").strip();
            if (user.startsWith(KibanaNames.USER_PREFIX)) {
                throw new InvalidCredentialsException(
                        "spec.auth: Secret " + ref.secretName() + ": names that begin with " + KibanaNames.USER_PREFIX
                                + " are reserved for the users of Kibanas: use another name");
            }
            users.add(new User(
                    ref.secretName(),
                    user,
                    SecretData.text(secret, "password").orElse(""),
                    Arrays.stream(roles.split(",", -1))
                            .map(String::strip)
                            .filter(r -> !r.isEmpty())
                            .toList()));
        }
        return users;
    }

    /**
     * Adds the users of a Kibana. If its Secret was deleted, pods can still use passwords that only the file realm has.
     *
     * @param kept the hashes that stay, by user name
     */
    private void addKibana(Kibana kibana, String before, List<User> users, Map<String, String> kept) {
        String secret = KibanaNames.user(kibana.getMetadata().getName());
        Map<String, String> logins = KibanaLogins.in(kibana, userSecrets.apply(secret));
        logins.forEach((user, password) -> users.add(new User(secret, user, password, List.of(KibanaLogins.ROLE))));
        if (logins.isEmpty() || Conditions.isTrue(kibana, "Reconciling")) {
            KibanaNames.users(kibana.getMetadata().getName()).stream()
                    .filter(user -> !logins.containsKey(user))
                    .forEach(user -> before.lines()
                            .filter(line -> line.startsWith(user + ":"))
                            .forEach(line -> kept.put(user, line.substring(user.length() + 1))));
        }
    }

    /**
     * Creates the files.
     *
     * @param kept hashes of users of Kibanas, by name
     * @param before the current users and their hashes
     */
    private Map<String, String> render(
            List<User> users, Map<String, String> kept, List<RoleDocument> roles, String before)
            throws InvalidCredentialsException {
        List<RealmUser> hashed = new ArrayList<>();
        try {
            for (User user : users) {
                Optional<String> current = currentHash(user, before);
                Optional<String> problem = SecretText.problem(user.password());
                if (problem.isPresent() && current.isEmpty()) {
                    throw new InvalidCredentialsException("spec.auth: Secret " + user.secret() + ": " + problem.get());
                }
                hashed.add(new RealmUser(user.name(), current.isPresent() ? current.get() : hash(user), user.roles()));
            }
            kept.forEach((user, hash) -> hashed.add(new RealmUser(user, hash, List.of(KibanaLogins.ROLE))));
            FileRealm realm = FileRealm.of(hashed, roles);
            return files(realm.users(), realm.usersRoles(), realm.roles());
        } catch (InvalidRealmException e) {
            String secret = users.stream()
                    .filter(user -> user.mentions(e.invalidName()))
                    .reduce((first, last) -> last)
                    .map(user -> "Secret " + user.secret() + ": ")
                    .orElse("");
            throw new InvalidCredentialsException("spec.auth: " + secret + e.getMessage());
        }
    }

    /** The hash with which applications can already log in, if it is that of this password. */
    private static Optional<String> currentHash(User user, String before) {
        String prefix = user.name() + ":";
        return before.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .filter(hash -> PasswordHash.matches(user.password(), hash))
                .findFirst();
    }

    /** The source and the strength of a password that was stored before are unknown. */
    private String hash(User user) throws InvalidCredentialsException {
        try {
            return made.contains(user.password())
                    ? PasswordHash.hashOfRandom(user.password())
                    : PasswordHash.hash(user.password());
        } catch (InvalidPasswordException e) {
            throw new InvalidCredentialsException("spec.auth: Secret " + user.secret() + ": " + e.getMessage());
        }
    }

    private static Map<String, String> texts(Optional<Secret> stored) {
        return files(
                SecretData.text(stored, "users").orElse(""),
                SecretData.text(stored, "users_roles").orElse(""),
                SecretData.text(stored, "roles.yml").orElse(""));
    }

    /** Sorted, so that the same content has the same digest. */
    private static Map<String, String> files(String users, String usersRoles, String roles) {
        return new TreeMap<>(Map.of("users", users, "users_roles", usersRoles, "roles.yml", roles));
    }

    private static String password(Secret secret) {
        return SecretData.text(Optional.of(secret), "password").orElse("");
    }

    /** The digest uses a random password as key, so that the annotation reveals nothing about the other passwords. */
    private static String digest(String text, String key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }

    /** A user or role in the spec is not valid. The message has the name of the field and contains no secret. */
    public static final class InvalidCredentialsException extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidCredentialsException(String message) {
            super(message);
        }
    }
}
