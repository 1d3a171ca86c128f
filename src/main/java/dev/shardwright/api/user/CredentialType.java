package dev.shardwright.api.user;

/** How an application logs in. */
public enum CredentialType {
    /** With a user name and a password. */
    Password,
    /** With an API key. */
    ApiKey
}
