package dev.shardwright.kubernetes.secrets;

import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.reconcile.SharedRequest;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Secrets in the specs of resources. There is one watch for each Secret, by name, so the operator does not store
 * other Secrets of the Kubernetes cluster in memory.
 *
 * <p>The lock guards only the maps. Watches are started and stopped outside of it, so a slow request delays only the
 * resources that name this Secret.
 */
public final class NamedSecrets implements AutoCloseable {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]*[a-z0-9])?");

    private final KubernetesClient client;
    private final Consumer<ResourceID> onChange;
    private final Map<ResourceID, Watched> watched = new HashMap<>();
    private final Map<ResourceID, Set<String>> named = new HashMap<>();

    /** Calls {@code onChange} with each resource that uses a Secret when this Secret changes. */
    public NamedSecrets(KubernetesClient client, Consumer<ResourceID> onChange) {
        this.client = client;
        this.onChange = onChange;
    }

    private record Watched(SharedRequest<SharedIndexInformer<Secret>> start, Set<ResourceID> users) {
        /** Waits until the watch has started. A stopped watch still has its last content. */
        Optional<Secret> secret() {
            return start.result().getStore().list().stream().findFirst();
        }

        /** Does not wait: a watch that is still starting is stopped when it has started. */
        void stop() {
            start.onResult(SharedIndexInformer::close);
        }
    }

    /** Whether the operator created a Secret. Its passwords and keys must not be used for anything else. */
    public static boolean isMadeByOperator(Secret secret) {
        ObjectMeta metadata = secret.getMetadata();
        Map<String, String> labels = Optional.ofNullable(metadata.getLabels()).orElse(Map.of());
        Map<String, String> annotations =
                Optional.ofNullable(metadata.getAnnotations()).orElse(Map.of());
        return Names.OPERATOR.equals(labels.get(Labels.MANAGED_BY))
                || Stream.concat(labels.keySet().stream(), annotations.keySet().stream())
                        .anyMatch(key -> key.startsWith(Names.GROUP + "/"))
                || Stream.ofNullable(metadata.getOwnerReferences())
                        .flatMap(List::stream)
                        .anyMatch(owner -> owner.getApiVersion().startsWith(Names.GROUP + "/"));
    }

    public static Map<String, String> text(Secret secret) {
        Map<String, String> decoded = new HashMap<>();
        Optional.ofNullable(secret.getData())
                .orElse(Map.of())
                .forEach((key, value) ->
                        decoded.put(key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
        return decoded;
    }

    /**
     * The Secrets with these names; empty if one does not exist. Watches for others of this resource are stopped. If a
     * watch cannot be started, the exception of the client is thrown, and the next call tries again.
     */
    public Map<String, Optional<Secret>> of(ResourceID user, Set<String> names) {
        List<Watched> released = List.of();
        Map<String, Optional<Watched>> needed = new LinkedHashMap<>();
        synchronized (watched) {
            Set<String> before = named.getOrDefault(user, Set.of());
            if (!names.equals(before)) {
                released = release(
                        user,
                        before.stream().filter(name -> !names.contains(name)).toList());
                named.put(user, Set.copyOf(names));
            }
            names.forEach(name -> needed.put(name, register(user, name)));
        }
        released.forEach(Watched::stop);
        Map<String, Optional<Secret>> found = new HashMap<>();
        needed.forEach((name, w) -> found.put(name, w.flatMap(Watched::secret)));
        return Map.copyOf(found);
    }

    /** Stops the watches for a resource. */
    public void forget(ResourceID user) {
        List<Watched> released;
        synchronized (watched) {
            released = release(user, Optional.ofNullable(named.remove(user)).orElse(Set.of()));
        }
        released.forEach(Watched::stop);
    }

    @Override
    public void close() {
        List<Watched> all;
        synchronized (watched) {
            all = List.copyOf(watched.values());
            watched.clear();
        }
        all.forEach(Watched::stop);
    }

    /** Adds a user to a watch, without starting it. The client does not repeat a failed start, so it is replaced. */
    private Optional<Watched> register(ResourceID user, String name) {
        if (!NAME.matcher(name).matches()) {
            return Optional.empty(); // There is no such Secret, and the API server refuses to look for it.
        }
        ResourceID key = key(user, name);
        Watched w = watched.get(key);
        if (w == null || w.start().hasFailed()) {
            w = new Watched(new SharedRequest<>(() -> inform(key)), w == null ? new HashSet<>() : w.users());
            watched.put(key, w);
        }
        w.users().add(user);
        return Optional.of(w);
    }

    private SharedIndexInformer<Secret> inform(ResourceID key) {
        return client.secrets()
                .inNamespace(key.getNamespace().orElseThrow())
                .withName(key.getName())
                .inform(new ResourceEventHandler<>() {
                    @Override
                    public void onAdd(Secret secret) {
                        notifyUsers(key);
                    }

                    @Override
                    public void onUpdate(Secret before, Secret secret) {
                        notifyUsers(key);
                    }

                    @Override
                    public void onDelete(Secret secret, boolean unknown) {
                        notifyUsers(key);
                    }
                });
    }

    private void notifyUsers(ResourceID secret) {
        Set<ResourceID> affected;
        synchronized (watched) {
            Watched w = watched.get(secret);
            affected = w == null ? Set.of() : Set.copyOf(w.users());
        }
        affected.forEach(onChange);
    }

    /** Removes a user from watches, and returns those that have no user left. */
    private List<Watched> release(ResourceID user, Collection<String> names) {
        List<Watched> released = new ArrayList<>();
        for (String name : names) {
            ResourceID key = key(user, name);
            Watched w = watched.get(key);
            if (w != null && w.users().remove(user) && w.users().isEmpty()) {
                released.add(watched.remove(key));
            }
        }
        return released;
    }

    private static ResourceID key(ResourceID user, String name) {
        return new ResourceID(name, user.getNamespace().orElseThrow());
    }
}
