package dev.shardwright.snapshot.restore.plan;

import dev.shardwright.api.Reason;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreRefusal;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.RestoreOptions;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the commands that lead out of the refusal of a user's Restore. It offers only those that remove all its obstacles. */
final class RestoreRefusalRule {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Set<RestoreReason> OF_THE_SNAPSHOT =
            Set.of(RestoreReason.SnapshotMissing, RestoreReason.IndexMissing, RestoreReason.NothingToRestore);
    private static final Set<RestoreReason> OF_THE_OPTIONS =
            Set.of(RestoreReason.IndexConflict, RestoreReason.AliasConflict, RestoreReason.NothingToCompareWith);

    private final RestoreSpec spec;
    private final String namespace;
    private final Instant now;

    RestoreRefusalRule(RestoreSpec spec, String namespace, Instant now) {
        this.spec = spec;
        this.namespace = namespace;
        this.now = now;
    }

    RestoreRefusal of(List<Obstacle> obstacles) {
        Set<RestoreReason> reasons = obstacles.stream().map(Obstacle::reason).collect(Collectors.toSet());
        List<Remedy> remedies = new ArrayList<>();
        if (reasons.equals(Set.of(RestoreReason.IndexConflict))) {
            obstacles.forEach(obstacle -> remedies.addAll(obstacle.problem().remedies()));
        }
        if (OF_THE_OPTIONS.containsAll(reasons) && remedies.stream().noneMatch(RestoreRefusalRule::keepsBoth)) {
            RestoreOptions.of(spec)
                    .flatMap(options -> withOtherOptions(options, reasons))
                    .ifPresent(remedies::add);
        }
        String cause = obstacles.stream()
                .map(obstacle -> remedies.isEmpty()
                        ? obstacle.message()
                        : obstacle.problem().withoutRemedies().text())
                .collect(Collectors.joining("; "));
        reasons.stream().flatMap(reason -> list(reason).stream()).findFirst().ifPresent(remedies::add);
        return new RestoreRefusal(cause, remedies);
    }

    RestoreRefusal of(Reason reason, String message) {
        return new RestoreRefusal(message, list(reason));
    }

    private static boolean keepsBoth(Remedy remedy) {
        return remedy.command().contains("--to") && !remedy.command().contains("--replace");
    }

    private Optional<Remedy> withOtherOptions(RestoreOptions given, Set<RestoreReason> reasons) {
        boolean renames = reasons.contains(RestoreReason.IndexConflict);
        boolean dropsAliases = reasons.contains(RestoreReason.AliasConflict) && !renames;
        boolean skipsCounts = reasons.contains(RestoreReason.NothingToCompareWith);
        // Only a counted index replaces another.
        if (skipsCounts && given.replaces() && !renames) {
            return Optional.empty();
        }
        RestoreOptions next = new RestoreOptions(
                given.cluster(),
                given.indices(),
                given.repository(),
                given.snapshot(),
                given.before(),
                // No index has this name yet, and a pattern such as orders* does not match it.
                renames ? "restored-" + STAMP.format(now) + "-*" : given.to(),
                given.replaces() && !renames,
                given.withoutAliases() || dropsAliases,
                given.isUnverified() || skipsCounts);
        String how = Stream.of(
                        renames ? "under other names" : "",
                        dropsAliases ? "without the aliases" : "",
                        skipsCounts ? "without counting the documents" : "")
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining(", and "));
        return Optional.of(plugin("To restore " + how, next.words(List.of())));
    }

    /**
     * The command that lists the snapshots, if the refusal is about the snapshot. There is none for an external
     * cluster, which the plugin does not reach.
     */
    private List<Remedy> list(Reason reason) {
        if (!OF_THE_SNAPSHOT.contains(reason) || spec.repositoryRef() == null || spec.clusterRef() == null) {
            return List.of();
        }
        return List.of(plugin(
                "To list the snapshots, of which --snapshot takes one",
                List.of("snapshots", "esrepo/" + spec.repositoryRef().name())));
    }

    private Remedy plugin(String description, List<String> words) {
        return new Remedies(namespace, spec.clusterRef().name())
                .kubectl(
                        description,
                        Stream.concat(Stream.of("shardwright"), words.stream()).toArray(String[]::new));
    }
}
