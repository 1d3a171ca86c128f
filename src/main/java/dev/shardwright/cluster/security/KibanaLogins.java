package dev.shardwright.cluster.security;

import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.Ownership;
import dev.shardwright.kubernetes.secrets.SecretData;
import dev.shardwright.kubernetes.secrets.SecretText;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The users in the Secret of a Kibana. While the password is changed there are two, so that pods with the earlier one can
 * still log in.
 */
public final class KibanaLogins {
    public static final String USERNAME = "username";
    public static final String PASSWORD = "password";

    /** The prefix of the keys with the earlier user. */
    public static final String PREVIOUS = "previous-";

    /** The role that Elasticsearch has for Kibana. */
    static final String ROLE = "kibana_system";

    private static final int LONGEST = 72;

    private KibanaLogins() {}

    /**
     * Passwords by user name. Empty if the Secret does not belong to this Kibana. Other names than those of this Kibana, and
     * passwords that the file realm cannot have, are left out: they must not affect the cluster.
     */
    public static Map<String, String> in(Kibana kibana, Optional<Secret> secret) {
        Optional<Secret> own = secret.filter(s -> Ownership.by(kibana, s));
        Map<String, String> logins = new LinkedHashMap<>();
        for (String prefix : new String[] {"", PREVIOUS}) {
            Optional<String> password = SecretData.text(own, prefix + PASSWORD).filter(KibanaLogins::isValid);
            SecretData.text(own, prefix + USERNAME)
                    .filter(KibanaNames.users(kibana.getMetadata().getName())::contains)
                    .ifPresent(user -> password.ifPresent(text -> logins.putIfAbsent(user, text)));
        }
        return logins;
    }

    private static boolean isValid(String password) {
        return SecretText.problem(password).isEmpty() && password.matches("[!-~]{1," + LONGEST + "}");
    }
}
