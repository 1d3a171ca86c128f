package dev.shardwright.snapshot.restore;

import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.preflight.CopyRoomRule;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@link TestCopies} of proofs and scratch drills share a cluster with clients. They are always deleted. */
public final class TestRestore extends PlainRestore {
    public TestRestore(RestoreRun at) {
        super(at);
    }

    @Override
    PreflightCheck.Result plan() {
        PreflightCheck.Result checked = at.checkWithAllNodes();
        if (!checked.hasPassed()) {
            return checked;
        }
        Map<String, Long> sizes = at.cluster()
                .require(api ->
                        api.indexSizes(at.place().repository(), at.place().snapshot()));
        return checked.with(
                CopyRoomRule.obstacle(checked.record().targets().keySet(), sizes, checked.facts(), at.counts()).stream()
                        .toList());
    }

    @Override
    public NewRestore request(RestoreRecord record) {
        return NewRestore.of(at.spec(), record.names())
                .asTestCopy(at.restore().getMetadata().getUid());
    }

    /** A failed shard makes the cluster red, so a test does not wait for the others. */
    @Override
    Optional<Message> failure(RestoreRecord record, RestoreProgress progress) {
        return progress.firstFailure()
                .or(() -> progress.setback()
                        .map(why -> ErrorText.steady(why)
                                + ". The test was ended, so that its copy does not keep the cluster red."
                                + " This says nothing about the snapshot"))
                .map(Message::of);
    }

    /** The workflow begins again after an error, and so sees a shard that was lost meanwhile. */
    @Override
    void verify(RestoreVerifier verifier) {
        verifier.verify(index -> at.cluster().ask(index::run), "deleting the restored copies");
    }

    /** Deletes the copies. Each has the UID of this Restore in a setting from its creation on, so none is missed. */
    @Override
    public void setBack(RestoreRecord record, boolean hasSucceeded) {
        String uid = at.restore().getMetadata().getUid();
        RestoredIndices indices = new RestoredIndices(at.cluster());
        List<IndexDetails> copies = indices.read(record.targetNames()).stream()
                .filter(index -> uid.equals(index.settings().get(NewRestore.COPY_OF)))
                .toList();
        indices.delete(copies, "it is the copy of a drill or a proof that has ended");
    }

    @Override
    public Optional<String> unfinished(RestoreRecord record) {
        return Optional.of("these copies were not deleted: " + ShortList.of(record.targetNames()));
    }
}
