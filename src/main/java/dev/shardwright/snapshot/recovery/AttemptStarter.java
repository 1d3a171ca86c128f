package dev.shardwright.snapshot.recovery;

import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecord;
import dev.shardwright.snapshot.restore.RestoreStarter;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Starts the restore of the indices of an attempt. It goes on without hidden data that Elasticsearch refuses. */
final class AttemptStarter extends RestoreStarter {
    private final AttemptRun at;

    AttemptStarter(AttemptRun at, RestoreRecord record, Function<RestoreRecord, NewRestore> request) {
        super(at, record, request);
        this.at = at;
    }

    /** A standby first closes all with few requests. Those that stay open then get one each, which shows the cause. */
    @Override
    protected Optional<RestoreRecord> close(Map<String, Identity> indices) {
        if (at.standby().isPresent()) {
            at.cluster()
                    .attempt(api ->
                            api.closeAll(indices.keySet().stream().sorted().toList()));
        }
        return super.close(indices);
    }

    @Override
    protected RestoreRecord withoutUnclosed(RestoreRecord refused, String index, ErrorResponse why) {
        return !TemporaryRefusalRule.isTemporary(why)
                        && RecoveryRecord.in(refused).hidden().containsKey(index)
                ? LeftOutData.withoutOwnerOf(
                        refused, index, "the index of that name could not be closed: " + ErrorText.of(why))
                : super.withoutUnclosed(refused, index, why);
    }

    @Override
    protected Optional<RestoreRecord> afterRefusal(RestoreRecord refused, ErrorResponse why) {
        return new LeftOutData(at).afterRefusal(refused, why);
    }

    @Override
    protected boolean overwritesStreams() {
        return at.standby().isPresent();
    }

    @Override
    protected boolean hasNoClients() {
        return true;
    }
}
