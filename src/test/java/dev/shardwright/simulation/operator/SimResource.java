package dev.shardwright.simulation.operator;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.TrialPolicy;
import dev.shardwright.cluster.Fixtures;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ElasticCluster as stored in the API server. */
public final class SimResource {
    public static final String NAMESPACE = "ns";
    public static final String NAME = "es";

    /** The creation time of later versions; null if no story needs it. */
    public String createdAt;

    private Map<String, String> annotations = Map.of();
    private final boolean hasTrials;
    private int copies;
    private ElasticCluster live;

    /** If the first spec does not ask for trials, no later one has them. */
    public SimResource(ElasticClusterSpec spec) {
        hasTrials = spec.update().trial() == TrialPolicy.Auto;
        live = make(1, spec, null);
    }

    /** The current version. */
    public ElasticCluster live() {
        return live;
    }

    /** The current spec, with the sizes that autoscaling has recorded in the status. */
    public ElasticClusterSpec sized() {
        if (live.getStatus() == null || live.getStatus().autoscaling().isEmpty()) {
            return live.getSpec();
        }
        return live.getSpec().withPools(pool -> live.getStatus().autoscaling().stream()
                .filter(entry -> entry.pool().equals(pool.name()))
                .map(entry -> pool.sized(entry.replicas(), entry.storage()))
                .findFirst()
                .orElse(pool));
    }

    /** The user applies another spec. */
    public void edit(ElasticClusterSpec spec) {
        live = make(live.getMetadata().getGeneration() + 1, spec, live.getStatus());
    }

    /** The user deletes the resource and applies a new one with the same name. The new one has no status. */
    public void replace(ElasticClusterSpec spec) {
        live = make(live.getMetadata().getGeneration() + 1, spec, null);
    }

    /** A tool creates the resource again. It has another UID and no status. */
    public void putBack() {
        copies++;
        live = make(1, live.getSpec(), null);
    }

    /** Whether the resource was ever put back. */
    public boolean isPutBack() {
        return copies > 0;
    }

    /** The user replaces the annotations. */
    public void annotate(Map<String, String> all) {
        annotations = Map.copyOf(all);
        live = make(live.getMetadata().getGeneration(), live.getSpec(), live.getStatus());
    }

    /** The condition of this type, if it has this status. */
    public Optional<Condition> condition(String type, String status) {
        return Stream.ofNullable(live.getStatus())
                .flatMap(s -> s.conditions().stream())
                .filter(c -> c.getType().equals(type) && c.getStatus().equals(status))
                .findFirst();
    }

    /** Whether a finding names this node. */
    public boolean names(String node) {
        return says(Pattern.quote(node) + "\\b");
    }

    /** Whether a finding has a match of this regular expression. */
    public boolean says(String expression) {
        Pattern pattern = Pattern.compile(expression);
        return live.getStatus().findings().stream()
                .anyMatch(finding -> pattern.matcher(finding.subject() + " " + finding.message())
                        .find());
    }

    void report(ElasticClusterStatus status) {
        live = make(live.getMetadata().getGeneration(), live.getSpec(), status);
    }

    /** A status in one line. */
    static String summary(ElasticClusterStatus status) {
        return status.health() + ", " + status.nodes() + ", waits for " + status.waitingFor() + ", "
                + status.plan().stream()
                        .map(n -> n.node() + " " + n.intent() + " " + n.state()
                                + (n.blockedBy() == null ? "" : " (" + n.blockedBy() + ")"))
                        .toList()
                + status.conditions().stream()
                        .filter(c ->
                                c.getType().equals("Stalled") && c.getStatus().equals("True"))
                        .map(c -> ", STALLED " + c.getReason() + ": " + c.getMessage())
                        .collect(Collectors.joining());
    }

    private ElasticCluster make(long generation, ElasticClusterSpec spec, ElasticClusterStatus status) {
        ElasticCluster cluster = new ElasticCluster();
        cluster.setMetadata(new ObjectMetaBuilder()
                .withNamespace(NAMESPACE)
                .withName(NAME)
                .withUid("uid-of-the-resource" + "-again".repeat(copies))
                .withAnnotations(annotations)
                .withGeneration(generation)
                .withCreationTimestamp(createdAt)
                .build());
        cluster.setSpec(hasTrials ? spec : Fixtures.withoutTrials(spec));
        cluster.setStatus(status);
        return cluster;
    }
}
