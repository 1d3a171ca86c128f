package dev.shardwright.server;

import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.api.user.ElasticUserStatus;
import dev.shardwright.api.user.UserReason;
import dev.shardwright.base.kubernetes.secrets.Passwords;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.Json;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Stands in for the controller of ElasticUsers: each gets a user of the native realm with its roles, and a Secret. */
final class UserLogins {
    private final SiteKubernetes kubernetes;
    private final InstantSource clock;
    /** The server of each user, by the UID of its resource. */
    private final Map<String, ServerClient> created = new HashMap<>();

    UserLogins(SiteKubernetes kubernetes, InstantSource clock) {
        this.kubernetes = kubernetes;
        this.clock = clock;
    }

    void reconcile() {
        Map<String, ElasticUser> wanted = kubernetes
                .all(ElasticUser.class)
                .collect(Collectors.toMap(user -> user.getMetadata().getUid(), user -> user));
        for (String uid : List.copyOf(created.keySet())) {
            if (!wanted.containsKey(uid)) {
                created.remove(uid).send("DELETE", "/_security/user/" + uid, null);
            }
        }
        wanted.keySet().removeAll(created.keySet());
        wanted.forEach(this::create);
    }

    private void create(String uid, ElasticUser user) {
        ServerClient elastic =
                ServerProcess.of(user.getSpec().clusterRef().name()).client();
        String password = Passwords.generate();
        elastic.send(
                "PUT",
                "/_security/user/" + uid,
                Json.text(Map.of("password", password, "roles", user.getSpec().roles())));
        created.put(uid, elastic);
        String name = user.getMetadata().getName();
        kubernetes.create(
                SecretData.of(user, name, Map.of("username", uid, "password", password, "url", elastic.url())));
        Condition ready =
                Conditions.of(user, clock.instant(), "Ready", "True", UserReason.Available, "The login works.");
        kubernetes.change(
                user,
                copy -> copy.setStatus(new ElasticUserStatus(
                        user.getMetadata().getGeneration(), name, null, null, null, null, List.of(ready), null)));
    }
}
