package dev.shardwright.cluster.security;

/** A user or role in the spec is not valid. The message has the name of the field and contains no secret. */
final class InvalidCredentialsException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidCredentialsException(String message) {
        super(message);
    }

    static InvalidCredentialsException in(String secret, String problem) {
        return new InvalidCredentialsException("spec.auth: Secret " + secret + ": " + problem);
    }
}
