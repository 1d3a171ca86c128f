package dev.shardwright.elasticsearch.security;

import dev.shardwright.elasticsearch.answer.Done;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.target.Authentication;
import dev.shardwright.elasticsearch.target.Endpoint;
import dev.shardwright.elasticsearch.target.Target;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Requests about logins, roles and API keys. A call never throws. Use one instance from one thread at a time. */
public interface SecurityApi extends AutoCloseable {
    /** Sends the next requests to another target. */
    void retarget(Target target);

    /** The names of the roles that one node gives to this login; the failure UNAUTHORIZED if it refuses it. */
    Reply<Set<String>> logIn(Endpoint node, Authentication login);

    /** The serial numbers of the certificates that one node has, in lower-case hexadecimal without leading zeros. */
    Reply<Set<String>> certificates(Endpoint node);

    /** Each built-in role and each role of the API, by name. Not those of roles.yml. */
    Reply<Map<String, Role>> roles();

    /** Creates an API key with the privileges that its owner has now. Returns it when {@link #keys} lists it. */
    Reply<Outcome<Authentication.ApiKey>> createKey(Authentication.Basic owner, KeyMark mark);

    /** The API keys that are not invalidated, of all users whose names have this prefix. */
    Reply<Outcome<List<KeyInfo>>> keys(String ownerPrefix);

    Reply<Done> invalidate(List<String> keyIds);

    @Override
    void close();

    /**
     * A role.
     *
     * @param digest of its privileges
     * @param licensed false if it has features that the license does not allow. It then grants nothing
     */
    record Role(String digest, boolean licensed) {}

    /** The resource and the roles for which a key is created. They are stored in its metadata. */
    record KeyMark(String namespace, String name, String uid, List<String> roles) {}

    /**
     * An API key.
     *
     * @param owner the name of its user
     * @param realm the name of the realm of that user
     * @param roles those in its mark; none without a mark
     */
    record KeyInfo(String id, String owner, String realm, Instant created, List<String> roles) {}
}
