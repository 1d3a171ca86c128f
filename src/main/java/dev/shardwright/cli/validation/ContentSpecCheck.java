package dev.shardwright.cli.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.content.plan.Declared;
import dev.shardwright.content.plan.effect.ProcessorRule;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Section;
import dev.shardwright.content.plan.synonyms.SynonymSets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the mistakes in the spec of a ClusterContent that need no request. */
public final class ContentSpecCheck {
    private ContentSpecCheck() {}

    /**
     * The mistakes in a spec, each with its field.
     *
     * @param earlier the spec that is applied now, if it is known
     */
    public static List<ResourceFinding> problems(
            ClusterContentSpec spec, Supplier<Optional<ClusterContentSpec>> earlier) {
        Optional<String> excess = Declared.excess(spec);
        if (excess.isPresent()) {
            return List.of(ResourceFinding.stalled(ContentReason.InvalidSpec, excess.get()));
        }
        Declared declared = Declared.of(spec);
        Stream<ObjectFinding> unordered = declared.in(Section.Pipelines).entrySet().stream()
                .flatMap(pipeline -> unordered(pipeline.getKey(), pipeline.getValue(), earlier).stream());
        return Stream.concat(declared.invalid().values().stream(), unordered)
                .map(found -> ResourceFinding.stalled(
                        found.reason(),
                        "spec." + found.id().section().field() + "."
                                + found.id().name() + ": " + found.message()))
                .toList();
    }

    /**
     * The problem of a pipeline that has several processors in one item, unless the earlier spec has that item too. The
     * earlier spec can need a request, so it is asked only for a pipeline that would be refused.
     */
    private static Optional<ObjectFinding> unordered(
            String name, JsonNode pipeline, Supplier<Optional<ClusterContentSpec>> earlier) {
        ObjectId id = Section.Pipelines.named(name);
        return ProcessorRule.problem(id, pipeline, MissingNode.getInstance())
                .flatMap(found -> ProcessorRule.problem(
                        id,
                        pipeline,
                        Bodies.of(earlier.get()
                                .map(spec -> spec.ingestPipelines().get(name))
                                .orElse(null))));
    }

    /**
     * The problem of a spec with synonym sets, if this version of Elasticsearch does not offer them.
     *
     * @param version that of the ElasticCluster
     */
    public static Optional<ResourceFinding> ofVersion(ClusterContentSpec spec, String version) {
        return ElasticVersion.parse(version)
                .filter(known -> !spec.synonymSets().isEmpty() && !SynonymSets.areOfferedBy(known))
                .map(known -> ResourceFinding.stalled(
                        ContentReason.ObjectRefused, "spec.synonymSets: " + SynonymSets.NEEDED_VERSION));
    }
}
