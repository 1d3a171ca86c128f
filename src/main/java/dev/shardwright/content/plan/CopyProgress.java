package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.api.snapshot.CatchUpStatus;
import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.content.plan.objects.Decision;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Observed;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the Migration that fills an index as findings about that index. */
record CopyProgress(ObjectId id, JsonNode body, String source, Observed.Indices indices) {
    Decision addedTo(Decision decision) {
        Optional<Migration> copy = indices.copies().stream()
                .filter(found -> found.getSpec().newIndex().name().equals(id.name())
                        && found.getSpec().indices().contains(source))
                .filter(found -> !found.isMarkedForDeletion()
                        && Conditions.find(found, "Succeeded").isPresent())
                .findFirst();
        if (copy.isEmpty()) {
            return decision.withProblem(
                    copying(indices.copies().isEmpty() ? "it begins" : "it begins when no other copy runs"));
        }
        Decision all = decision.withProblem(state(copy.get()));
        MigrationStatus.Checks checks = copy.get().getStatus().checks();
        for (String remark : checks == null ? List.<String>of() : checks.remarks()) {
            all = all.withWarning(new ObjectFinding(id, ContentReason.NotCopied, remark));
        }
        return all;
    }

    private ObjectFinding state(Migration copy) {
        Condition result = Conditions.find(copy, "Succeeded").orElseThrow();
        MigrationStatus status = copy.getStatus();
        String name = copy.getMetadata().getName();
        if (result.getStatus().equals("False")) {
            return cannotCopy(
                    Message.of(result).withRemedy(Remedies.kubectl(copy, "To try again", "delete", "esmig", name)));
        }
        List<String> obstacles = status.phase() != null || status.checks() == null
                ? List.of()
                : status.checks().obstacles();
        boolean isStalled = Conditions.isTrue(copy, "Stalled");
        if (!obstacles.isEmpty() && (isStalled || copy.getSpec().onlyChecks())) {
            return cannotCopy(Message.join(
                                    " ",
                                    obstacles.stream()
                                            .map(text -> Message.quoting(text, copy))
                                            .toList())
                            .withCause(ShortText::clause))
                    .withEdit(edit());
        }
        if (MigrationReason.BlockTooLong.isOf(result)) {
            return cannotCopy(longerBlock(copy));
        }
        if (isStalled) {
            ObjectFinding problem = cannotCopy(
                    Message.of(result).withCause(cause -> ShortText.clause(cause) + " (Migration " + name + ")"));
            return MigrationReason.CannotCopy.isOf(result) ? problem.withEdit(edit()) : problem;
        }
        if (ConnectionReason.Unauthorized.isOf(result)) {
            return copying("waiting until the nodes have loaded the roles that the operator needs for it");
        }
        return copy.getSpec().onlyChecks() ? copying("the dry run has found no obstacle") : copying(Message.of(result));
    }

    /** The advice for a limit that is twice as long, and twice that of the last round. */
    private static Message longerBlock(Migration copy) {
        int limit = copy.getSpec().cutover().maxBlockSeconds();
        long round = Optional.ofNullable(copy.getStatus().catchUp())
                .map(CatchUpStatus::expectedBlockSeconds)
                .orElse(0L);
        long longer = Math.min(Cutover.LONGEST_BLOCK, 2 * Math.max(limit, round));
        return Message.of(
                "The last changes and the switch need more than a write block of " + limit
                        + " s, so writes are not blocked now. Reduce"
                        + " the writes, or raise spec.copyJob.maxBlockSeconds: the copy goes on when you change that field",
                Remedies.kubectl(
                        copy,
                        "To try again, and refuse the writes of the application for up to " + longer + " s",
                        "patch",
                        "escontent",
                        copy.getSpec().newIndex().content(),
                        "--type",
                        "merge",
                        "-p",
                        "{\"spec\":{\"copyJob\":{\"maxBlockSeconds\":" + longer + "}}}"));
    }

    private String edit() {
        return NewIndexEdit.completing(
                id.name(),
                source,
                body,
                Optional.ofNullable(indices.existing().get(source)),
                !indices.aliases().getOrDefault(source, Map.of()).isEmpty());
    }

    private ObjectFinding copying(String step) {
        return copying(Message.of(step));
    }

    private ObjectFinding copying(Message step) {
        return new ObjectFinding(
                id, ContentReason.Copying, step.withCause(cause -> "the copy from " + source + ": " + cause));
    }

    private ObjectFinding cannotCopy(Message why) {
        return new ObjectFinding(
                id,
                ContentReason.CannotCopy,
                why.withCause(cause -> "the application stays on " + source + ". " + cause));
    }
}
