package dev.shardwright.user;

import dev.shardwright.cluster.users.Account.Issue;
import dev.shardwright.cluster.users.Account.Password;
import dev.shardwright.elasticsearch.target.Authentication;
import dev.shardwright.kubernetes.secrets.SecretData;
import java.util.Optional;

/** A password or an API key in the Secret of an application. */
record Issued(Authentication login, Issue issue) {
    static Issued of(Password password, Issue issue) {
        return new Issued(basic(password), issue);
    }

    static Authentication.Basic basic(Password password) {
        return new Authentication.Basic(password.username(), password.password());
    }

    Optional<Password> password() {
        return login instanceof Authentication.Basic(String username, String password)
                ? Optional.of(new Password(username, password))
                : Optional.empty();
    }

    /** The encoded form of a key is the base64 of its ID, a colon and its secret. */
    Optional<String> keyId() {
        return login instanceof Authentication.ApiKey(String encoded)
                ? SecretData.decode(encoded).map(text -> text.split(":", 2)[0])
                : Optional.empty();
    }
}
