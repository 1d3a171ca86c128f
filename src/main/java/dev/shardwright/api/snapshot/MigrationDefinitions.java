package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Copies;
import dev.shardwright.api.Reported;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Exceptions to the pipelines, templates and policies that a Migration copies and compares. */
public record MigrationDefinitions(
        @Reported
        @Size(max = 200)
        @JsonPropertyDescription("Further definitions that the application needs although no index names them, as"
                + " kind/name, for example Pipeline/uploads or StoredScript/search. The kinds are Pipeline,"
                + " IndexTemplate, ComponentTemplate, LegacyTemplate, LifecyclePolicy, SynonymSet, InferenceEndpoint,"
                + " TrainedModel, StoredScript, EnrichPolicy, SearchPipeline and IsmPolicy. Default: none.")
        List<String> include,

        @Reported
        @Size(max = 200)
        @JsonPropertyDescription("Definitions that are not copied and not compared, as kind/name with * for any"
                + " characters, for example Pipeline/geo or IsmPolicy/*. The application then gets what the"
                + " target has under this name, or nothing. A skipped template of the target that makes data streams"
                + " refuses ordinary writes to the next index. Default: none.")
        List<String> skip) {

    public MigrationDefinitions {
        include = Copies.of(include);
        skip = Copies.of(skip);
    }
}
