package dev.shardwright.kubernetes.secrets;

import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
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

    private record Watched(SharedIndexInformer<Secret> informer, Set<ResourceID> users) {}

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

    /** The Secrets with these names; empty if one does not exist. Watches for others of this resource are stopped. */
    public Map<String, Optional<Secret>> of(ResourceID user, Set<String> names) {
        Map<String, Optional<Secret>> found = new HashMap<>();
        synchronized (watched) {
            Set<String> before = named.getOrDefault(user, Set.of());
            if (!names.equals(before)) {
                before.stream().filter(name -> !names.contains(name)).forEach(name -> release(user, name));
                named.put(user, Set.copyOf(names));
            }
            names.forEach(name -> found.put(name, watch(user, name)));
        }
        return Map.copyOf(found);
    }

    /** Stops the watches for a resource. */
    public void forget(ResourceID user) {
        synchronized (watched) {
            Optional.ofNullable(named.remove(user)).orElse(Set.of()).forEach(name -> release(user, name));
        }
    }

    @Override
    public void close() {
        synchronized (watched) {
            watched.values().forEach(w -> w.informer().close());
            watched.clear();
        }
    }

    private Optional<Secret> watch(ResourceID user, String name) {
        if (!NAME.matcher(name).matches()) {
            return Optional.empty(); // There is no such Secret, and the API server refuses to look for it.
        }
        ResourceID key = key(user, name);
        Watched w = watched.computeIfAbsent(key, k -> new Watched(inform(k), new HashSet<>()));
        w.users().add(user);
        return w.informer().getStore().list().stream().findFirst();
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

    private void release(ResourceID user, String name) {
        watched.computeIfPresent(key(user, name), (key, w) -> {
            w.users().remove(user);
            if (!w.users().isEmpty()) {
                return w;
            }
            w.informer().close();
            return null;
        });
    }

    private static ResourceID key(ResourceID user, String name) {
        return new ResourceID(name, user.getNamespace().orElseThrow());
    }
}
