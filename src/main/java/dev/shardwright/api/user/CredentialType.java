package dev.shardwright.api.user;

/** How an application logs in. */
public enum CredentialType {
    /** The application logs in with a user name and a password. */
    Password,
    /** The application logs in with an API key. */
    ApiKey
}
