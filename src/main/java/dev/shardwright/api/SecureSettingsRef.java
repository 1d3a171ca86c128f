package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A Secret with entries for the keystore. */
public record SecureSettingsRef(
        @Required
        @Size(min = 1, max = 253)
        @JsonPropertyDescription("Name of a Secret in the namespace of the cluster.")
        String secretName,

        @Size(max = 100)
        @JsonPropertyDescription(
                "The keys to use. Default: all keys of the Secret, each as the setting of the same name.")
        List<Entry> entries) {
    public SecureSettingsRef {
        entries = Copies.of(entries);
    }

    /** One key of the Secret. */
    public record Entry(
            @Required @Size(min = 1, max = 253) @JsonPropertyDescription("A key of the Secret.")
            String key,

            @Size(min = 1, max = 253) @JsonPropertyDescription("The name of the setting. Default: the key.")
            String path) {}
}
