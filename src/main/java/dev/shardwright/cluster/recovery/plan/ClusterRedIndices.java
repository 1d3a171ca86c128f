package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.RedIndices;
import dev.shardwright.api.RedIndices.Index;
import dev.shardwright.api.RedIndicesBuilder;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Combines the choices of the repositories of a red cluster. Each index gets the newest of their snapshots. */
public final class ClusterRedIndices {
    private ClusterRedIndices() {}

    /** There is no choice until each ready repository has answered for this observation: it may have the newest data. */
    public static RedIndices among(List<SnapshotRepository> repositories, String observation) {
        if (repositories.isEmpty()) {
            return without("The cluster has no SnapshotRepository, so no snapshot was searched."
                    + " If it has backups, first create a SnapshotRepository for them");
        }
        List<String> unsearched = new ArrayList<>();
        List<RedIndices> answers = new ArrayList<>();
        for (SnapshotRepository repository : repositories) {
            if (!RepositoryReadiness.isVerified(repository)) {
                unsearched.add(unread(repository, "it is not ready"));
                continue;
            }
            RedIndices answer = repository.getStatus().redIndices();
            if (answer == null || !observation.equals(answer.observation())) {
                return searching();
            }
            unsearched.addAll(answer.unsearched());
            if (answer.count() != null) {
                answers.add(answer);
            }
        }
        if (answers.stream().map(RedIndices::digest).distinct().count() > 1) {
            return searching();
        }
        RedIndices combined = answers.isEmpty()
                ? without("It is not known whether a snapshot has the red indices")
                : combine(answers);
        return combined.toBuilder()
                .observation(observation)
                .unsearched(unsearched.stream().distinct().toList())
                .build();
    }

    public static RedIndices without(String why) {
        return RedIndicesBuilder.builder().message(why).build();
    }

    public static String unread(SnapshotRepository repository, String why) {
        String name = repository.getMetadata().getName();
        return Message.of(
                        "SnapshotRepository " + name + " cannot be read, and may have newer snapshots ("
                                + ShortText.of(why, 300) + ")",
                        whyUnread(repository))
                .text();
    }

    /** The command in the text about a repository that cannot be read. */
    public static Remedy whyUnread(SnapshotRepository repository) {
        return Remedies.kubectl(
                repository,
                "First see why",
                "shardwright",
                "why",
                "esrepo/" + repository.getMetadata().getName());
    }

    private static RedIndices searching() {
        return without("The operator is searching the repositories for the red indices. Look again in a few seconds");
    }

    private static RedIndices combine(List<RedIndices> answers) {
        // Beyond this name, one repository has not said whether it has a newer snapshot.
        Optional<String> lastListed = answers.stream()
                .map(RedIndices::lastListed)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder());
        List<RedIndexChoice> choices = new ArrayList<>();
        answers.stream()
                .flatMap(RedIndexChoice::in)
                .collect(Collectors.groupingBy(RedIndexChoice::name))
                .forEach((name, offers) -> {
                    RedIndexChoice best = best(offers);
                    boolean isJudgedByAll = best.source().isPresent()
                            ? name.compareTo(lastListed.orElse(name)) <= 0
                            : offers.size() == answers.size();
                    if (isJudgedByAll) {
                        choices.add(best);
                    }
                });
        RedIndicesBuilder status = RedIndexChoice.toStatus(withOneSnapshotForEachFeature(choices));
        return status.lastListed(Optional.ofNullable(status.lastListed())
                        .or(() -> lastListed)
                        .orElse(null))
                .observedAt(answers.getFirst().observedAt())
                .count(answers.getFirst().count())
                .digest(answers.getFirst().digest())
                .warnings(answers.stream()
                        .flatMap(answer -> answer.warnings().stream())
                        .toList())
                .build();
    }

    /** It keeps the note of another repository, whose snapshot may be newer. */
    private static RedIndexChoice best(List<RedIndexChoice> offers) {
        RedIndexChoice best = offers.stream().reduce(ClusterRedIndices::newer).orElseThrow();
        String note = Stream.concat(Stream.of(best), offers.stream())
                .map(offer -> offer.index().note())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        return new RedIndexChoice(new Index(best.name(), best.index().feature(), note), best.source());
    }

    /** The restore of a feature replaces all its indices, so a second one would undo the first. */
    private static List<RedIndexChoice> withOneSnapshotForEachFeature(List<RedIndexChoice> choices) {
        Map<String, RedIndexChoice> newest = choices.stream()
                .filter(choice -> choice.index().feature() != null)
                .collect(Collectors.toMap(
                        choice -> choice.index().feature(),
                        Function.identity(),
                        ClusterRedIndices::newer,
                        HashMap::new));
        List<RedIndexChoice> result = new ArrayList<>();
        for (RedIndexChoice choice : choices) {
            if (newest.getOrDefault(choice.index().feature(), choice).source().equals(choice.source())) {
                result.add(choice);
            } else {
                String note =
                        "the restore of its feature deletes it. Only an earlier state has it, of " + choice.startedAt();
                result.add(new RedIndexChoice(new Index(choice.name(), null, note), Optional.empty()));
            }
        }
        return result;
    }

    private static RedIndexChoice newer(RedIndexChoice one, RedIndexChoice other) {
        return other.startedAt().compareTo(one.startedAt()) > 0 ? other : one;
    }
}
