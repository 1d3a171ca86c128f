package dev.shardwright.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.HasConditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The resources of one namespace as a user sees them, for helpers that tests with and without pods share. */
public interface UserResources {
    /** Applies a resource with this spec, in YAML. */
    UserResources apply(String kind, String name, String spec);

    UserResources apply(String manifest);

    <T extends HasMetadata> Optional<T> find(Class<T> kind, String name);

    default <T extends HasMetadata> T get(Class<T> kind, String name) {
        return find(kind, name).orElseThrow();
    }

    <T extends HasMetadata> List<T> all(Class<T> kind);

    /** Deletes a resource, and waits until it is gone. */
    void delete(Class<? extends CustomResource<?, ?>> kind, String name);

    /** Waits until a condition has this status and reason. The witness checks a green one. */
    Condition await(
            Class<? extends CustomResource<?, ? extends HasConditions>> kind,
            String name,
            String type,
            String status,
            String reason);

    /** Waits until the condition is true. An exception counts as false. */
    void until(String what, BooleanSupplier condition);

    /** The time of the operator. */
    Instant now();

    /** A one-line summary of the condition of this type, or of all conditions if the type is empty. */
    default String state(Class<? extends CustomResource<?, ?>> kind, String name, String type) {
        return find(kind, name)
                .map(resource -> conditions(resource).stream()
                        .filter(c -> type.isEmpty() || c.getType().equals(type))
                        .map(c -> c.getType() + "=" + c.getStatus() + " " + c.getReason() + ": " + c.getMessage())
                        .toList()
                        .toString())
                .orElse("not there");
    }

    /** The conditions as kubectl shows them. */
    static List<Condition> conditions(HasMetadata resource) {
        return Serialization.unmarshal(Serialization.asJson(resource), JsonNode.class)
                .at("/status/conditions")
                .valueStream()
                .map(condition -> Serialization.unmarshal(condition.toString(), Condition.class))
                .toList();
    }
}
