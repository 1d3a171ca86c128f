package dev.shardwright.cluster.security;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.SecretRef;
import dev.shardwright.cluster.resources.ReadinessProbe;
import dev.shardwright.cluster.security.FileRealm.RoleDocument;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.secrets.Passwords;
import dev.shardwright.kubernetes.secrets.SecretData;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Manages the users: the built-in ones, the operator's own user, and those in the spec. */
final class UserManager {
    private static final String BASIC_AUTH = "kubernetes.io/basic-auth";

    private final ElasticCluster cluster;
    private final String name;
    private final Function<String, Optional<Secret>> existing;
    private final Function<String, Optional<Secret>> userSecrets;
    private final RealmAdditions additions;

    /** The passwords that were generated in this reconcile. */
    private final Set<String> made = new HashSet<>();

    /** Creates a manager for one reconcile. */
    UserManager(
            ElasticCluster cluster,
            Function<String, Optional<Secret>> existing,
            Function<String, Optional<Secret>> userSecrets,
            RealmAdditions additions) {
        this.cluster = cluster;
        this.name = cluster.getMetadata().getName();
        this.existing = existing;
        this.userSecrets = userSecrets;
        this.additions = additions;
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
     * The Secret with the files of the file realm.
     *
     * @throws InvalidCredentialsException if a user or a role in the spec is not valid
     */
    Secret fileRealm(Secret elastic, Secret operator, Optional<Secret> probe) throws InvalidCredentialsException {
        List<Login> logins = new ArrayList<>();
        logins.add(own(elastic, Credentials.ELASTIC_USER, List.of("superuser")));
        logins.add(own(operator, Credentials.OPERATOR_USER, operatorRoles()));
        probe.ifPresent(secret -> logins.add(own(secret, Credentials.PROBE_USER, List.of(FileRealm.PROBE_ROLE))));
        for (SecretRef ref : cluster.getSpec().auth().users()) {
            logins.add(userIn(ref.secretName()));
        }
        Set<String> names = logins.stream().map(Login::name).collect(Collectors.toCollection(HashSet::new));
        for (Login login : additions.logins()) {
            if (login.problem().isEmpty() && names.add(login.name())) {
                logins.add(login);
            }
        }
        List<RoleDocument> roles = new ArrayList<>(RoleFile.definitions(additions.operatorRoles()));
        for (SecretRef ref : cluster.getSpec().auth().roles()) {
            roles.add(new RoleDocument(
                    ref.secretName(),
                    SecretData.text(userSecrets.apply(ref.secretName()), "roles.yml")
                            .orElse("")));
        }
        return new RealmSecret(cluster, existing.apply(Names.fileRealm(name)), password(operator)).with(logins, roles);
    }

    /** The source and the strength of a password that was stored before are unknown. */
    private Login own(Secret secret, String user, List<String> roles) {
        String password = password(secret);
        return Login.of(secret.getMetadata().getName(), user, password, roles, made.contains(password));
    }

    private List<String> operatorRoles() {
        return Stream.concat(
                        Stream.of(FileRealm.OPERATOR_ROLE),
                        additions.operatorRoles().stream().sorted().map(OperatorRole::roleName))
                .toList();
    }

    private Login userIn(String secretName) throws InvalidCredentialsException {
        Optional<Secret> secret = userSecrets.apply(secretName);
        String user = SecretData.text(secret, "username").orElse("").strip();
        if (user.startsWith(KibanaNames.USER_PREFIX)) {
            throw InvalidCredentialsException.in(
                    secretName,
                    "names that begin with " + KibanaNames.USER_PREFIX
                            + " are reserved for the users of Kibanas: use another name");
        }
        List<String> roles = Arrays.stream(
                        SecretData.text(secret, "roles").orElse("").split(",", -1))
                .map(String::strip)
                .filter(role -> !role.isEmpty())
                .toList();
        return Login.of(secretName, user, SecretData.text(secret, "password").orElse(""), roles, false);
    }

    private static String password(Secret secret) {
        return SecretData.text(Optional.of(secret), "password").orElse("");
    }
}
