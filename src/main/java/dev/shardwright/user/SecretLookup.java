package dev.shardwright.user;

import dev.shardwright.api.user.ElasticUser;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the Secrets of applications. One without the operator's label is not in the cache, and is read now and then. */
final class SecretLookup {
    private static final Duration AGAIN = Duration.ofSeconds(30);

    private final UserObjects objects;
    private final Map<ResourceID, Read> uncached = new HashMap<>();

    /** A write that failed may have been made: the cache could then lack a key that the application has. */
    private final Set<ResourceID> doubted = new HashSet<>();

    private record Read(Optional<Secret> secret, Instant at) {}

    SecretLookup(UserObjects objects) {
        this.objects = objects;
    }

    Optional<Secret> find(ElasticUser user, Instant now) {
        ResourceID id = id(user);
        String namespace = user.getMetadata().getNamespace();
        Optional<Secret> cached = objects.cachedSecret(namespace, user.secretName());
        if (cached.isPresent() && !doubted.contains(id)) {
            uncached.remove(id);
            return cached;
        }
        if (doubted.contains(id) || !uncached.containsKey(id)) {
            uncached.put(id, new Read(objects.readSecret(namespace, user.secretName()), now));
            doubted.remove(id);
        }
        return uncached.get(id).secret();
    }

    void write(ElasticUser user, Secret desired, Optional<Secret> stored) {
        doubted.add(id(user));
        uncached.remove(id(user));
        objects.write(desired, stored);
        doubted.remove(id(user));
    }

    void forgetOld(Instant now) {
        uncached.values().removeIf(read -> !read.at().plus(AGAIN).isAfter(now));
    }

    private static ResourceID id(ElasticUser user) {
        return new ResourceID(user.secretName(), user.getMetadata().getNamespace());
    }
}
