package dev.shardwright.snapshot.steps;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.verification.BoundedJson;
import dev.shardwright.snapshot.verification.Stored;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * What Restores and Migrations have done to a cluster. It is stored in that cluster, so it exists as long as the data that
 * it protects, whatever happens in Kubernetes. An external cluster that does not allow marks has none.
 */
public record Marks(TargetCluster cluster) {
    /** A managed service answers so if the user has no permission, or if it does not offer the request. */
    private static final Set<FailureKind> NOT_OFFERED =
            EnumSet.of(FailureKind.UNAUTHORIZED, FailureKind.FORBIDDEN, FailureKind.UNEXPECTED);

    /** After the prefix come the digest of the request, the number of the attempt, and the digest of the work. */
    private static final Pattern OF_RECOVERY =
            Pattern.compile("restore-" + Restore.recoveryPrefix(".+") + "[0-9a-f]{10}-[0-9]-[0-9a-f]{10}");

    /**
     * The name of the mark of a resource.
     *
     * @param work the parts of the spec that distinguish it from other work under the same name
     */
    public static String name(HasMetadata resource, Object... work) {
        String name = resource.getMetadata().getName();
        return resource.getKind().toLowerCase(Locale.ROOT) + "-" + name.substring(0, Math.min(name.length(), 100)) + "-"
                + Digest.shortOf(List.of(name, Arrays.asList(work)));
    }

    /** The texts of all marks, by name. */
    public Map<String, String> all() {
        return cluster.ask(api -> unlessNotOffered(api, api::marks, Map.of()));
    }

    /**
     * A Restore that has succeeded.
     *
     * @param isRecovery whether it was that of spec.restoreFrom
     * @param allIndices whether it is known to have selected all indices under their own names
     * @param hiddenData whether these included the hidden data
     * @param hasLeftOut whether it went on without a feature or hidden data
     */
    public record Restored(
            String snapshot,
            Instant startedAt,
            boolean isRecovery,
            boolean allIndices,
            boolean hiddenData,
            boolean hasLeftOut) {}

    /**
     * The Restores that have succeeded in this cluster, or in one whose global state it has restored. A Restore whose mark is
     * unreadable may have overwritten their indices. Then none counts as a recovery or as one of all indices.
     */
    public List<Restored> restores() {
        List<Mark<Summary>> marks = summaries();
        boolean areAllKnown = marks.stream().noneMatch(Mark::isUnreadable);
        List<Restored> restores = new ArrayList<>();
        for (Mark<Summary> mark : marks) {
            if (mark.content() instanceof Stored.Value<Summary>(var summary) && summary.succeeded()) {
                restores.add(new Restored(
                        summary.snapshot(),
                        Timestamps.parse(summary.startedAt()).orElse(Instant.EPOCH),
                        areAllKnown && OF_RECOVERY.matcher(mark.name()).matches(),
                        areAllKnown && summary.allIndices(),
                        summary.hiddenData(),
                        summary.leftOut()));
            }
        }
        return restores;
    }

    /** Why {@link #restores} may be incomplete, and the way out; empty if it is complete. */
    public Optional<String> unreadableRestore() {
        return summaries().stream()
                .filter(Mark::isUnreadable)
                .findFirst()
                .map(mark ->
                        mark.problem() + ", so it is not known what this cluster has restored. Check its data, then: "
                                + Mark.deletion(mark.name()));
    }

    /** The mark of a Restore without its record, which can be large. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Summary(
            String snapshot,
            String startedAt,
            boolean succeeded,
            boolean allIndices,
            boolean hiddenData,
            boolean leftOut) {
        Summary {
            snapshot = Mark.line(Objects.requireNonNull(snapshot));
            startedAt = Mark.line(startedAt);
        }
    }

    private List<Mark<Summary>> summaries() {
        return Mark.each(all(), "restore-", Summary.class, BoundedJson.Limit.MARK)
                .toList();
    }

    public void write(String name, String text) {
        cluster.ask(api -> unlessNotOffered(api, () -> api.putMark(name, text), new Done()));
    }

    /**
     * A cluster that refuses all requests, for example because of a wrong password, may have marks. So it must answer
     * another request, and then refuse this one in the same way again.
     */
    private static <T> Reply<T> unlessNotOffered(DataApi api, Supplier<Reply<Outcome<T>>> request, T without) {
        return switch (request.get()) {
            case Reply.Answer<Outcome<T>>(Outcome.Accepted<T>(var value)) -> Reply.answer(value);
            case Reply.Answer<Outcome<T>>(Outcome.Refused<T>(var why)) -> {
                // A read-only cluster has marks, and accepts new ones when the block is removed.
                if (!why.isPermanent() || why.type().equals("cluster_block_exception")) {
                    throw new WaitingException(ConnectionReason.Refused, ErrorText.of(why));
                }
                yield Reply.answer(without);
            }
            case Reply.Failure<Outcome<T>> failure ->
                NOT_OFFERED.contains(failure.problem())
                        ? api.dataStreams()
                                .then(answered -> request.get() instanceof Reply.Failure<Outcome<T>> again
                                                && again.problem() == failure.problem()
                                        ? Reply.answer(without)
                                        : failure.<T>retyped())
                        : failure.retyped();
        };
    }
}
