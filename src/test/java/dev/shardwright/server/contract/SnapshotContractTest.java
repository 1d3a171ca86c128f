package dev.shardwright.server.contract;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.NewSnapshot;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.times.SuiteShare;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The requests about repositories, snapshots and restores. */
@ServerTest
@Tag(ServerTest.EACH_MAJOR)
class SnapshotContractTest {
    private static final String SNAPSHOT = "first";

    @Test
    void withoutTheRepositoryOrTheSnapshot(Site site) {
        String repository = site.name("empty");
        Node.assertAgree(site, node -> {
            askAbout(node, "no repository", repository);
            node.note("verify", node.api().verifyRepository(repository));
            node.note("take", node.api().startSnapshot(repository, SNAPSHOT, of(List.of())));
            node.note("deregister", node.api().deleteRepository(repository));
            register(node, site, repository);
            askAbout(node, "no snapshot", repository);
            node.note("deregister", node.api().deleteRepository(repository));
            node.note("registration", Outcome.accepted(node.api().repository(repository)), Optional::isPresent);
        });
    }

    @Test
    void aSnapshotIsTakenReadAndDeleted(Site site) {
        String repository = site.name("backups");
        String index = site.name("orders");
        Node.assertAgree(site, node -> {
            DataApi api = node.api();
            register(node, site, repository);
            node.note("of a missing index", api.startSnapshot(repository, SNAPSHOT, of(List.of(index))));
            node.create(index, 2);
            take(node, repository, index);
            node.note("its name again", api.startSnapshot(repository, SNAPSHOT, of(List.of(index))));

            Map<String, String> readOnly =
                    Map.of("location", site.folder(repository).toString(), "readonly", "true");
            Node.require(api.putRepository(repository, "fs", readOnly));
            node.note("into a read-only repository", api.startSnapshot(repository, "second", of(List.of(index))));
            node.note("deletion from it", api.deleteSnapshot(repository, SNAPSHOT));

            register(node, site, repository);
            askAbout(node, "complete", repository);
            askAbout(node, "deleted", repository);
            Node.require(api.deleteRepository(repository));
        });
    }

    @ParameterizedTest
    @EnumSource(IndexState.class)
    @Tag(SuiteShare.FULL)
    void anIndexInEachStateIsSavedAndRestoredOver(IndexState state, Site site) {
        String repository = site.name("backups");
        String index = site.name("orders");
        Node.assertAgree(site, node -> {
            DataApi api = node.api();
            register(node, site, repository);
            node.create(index, 1);
            take(node, repository, index);
            Node.require(api.deleteIndex(index));
            state.create(node, index);

            node.note("a snapshot of it", api.startSnapshot(repository, "second", of(List.of(index))));
            node.awaitSnapshots(repository);
            node.note(
                    "that snapshot",
                    api.snapshot(repository, "second"),
                    found -> found.map(SnapshotContractTest::content));
            restore(node, "over it", repository, restoreOf(index), index);
            Node.require(api.deleteRepository(repository));
        });
    }

    @Test
    void aRestoreFollowsItsOptions(Site site) {
        String repository = site.name("backups");
        String index = site.name("orders");
        String alias = site.name("shop");
        Node.assertAgree(site, node -> {
            DataApi api = node.api();
            register(node, site, repository);
            node.create(index, 2);
            Node.require(api.changeAliases(List.of(new IndexApi.AliasAction.Add(alias, index, true))));
            Node.require(api.blockWrites(index));
            take(node, repository, index);

            String copy = site.name("copy");
            NewRestore renamed = renamed(index, copy);
            restore(node, "of an index that it lacks", repository, restoreOf(copy), copy);
            restore(node, "as a second write index", repository, renamed, copy);
            restore(
                    node,
                    "with the name of an alias",
                    repository,
                    renamed(index, alias).withoutAliases(),
                    alias);
            restore(node, "as a test copy", repository, renamed.withoutAliases().asTestCopy("uid"), copy);
            node.note("its source", api.recoveries(List.of(copy)), all -> all.stream()
                    .map(recovery -> List.of(recovery.type(), recovery.source()))
                    .toList());

            Node.require(api.deleteIndex(index));
            node.create(index, 1);
            Node.require(api.close(index));
            restore(node, "over fewer shards", repository, restoreOf(index), index);
            Node.require(api.deleteIndex(index));
            restore(node, "without its block", repository, restoreOf(index).without(Set.of("index.blocks.*")), index);
            Node.require(api.deleteRepository(repository));
        });
    }

    /** The last request deletes the snapshot. */
    private static void askAbout(Node node, String state, String repository) {
        DataApi api = node.api();
        List<String> one = List.of(SNAPSHOT);
        node.note(
                state + ", snapshot",
                api.snapshot(repository, SNAPSHOT),
                found -> found.map(SnapshotContractTest::content));
        node.note(state + ", list", api.listSnapshots(repository), all -> all.stream()
                .map(listed -> List.of(listed.name(), listed.state()))
                .toList());
        node.note(state + ", UUIDs", api.snapshotUuids(repository), Set::size);
        node.note(state + ", UUIDs since", api.snapshotUuidsSince(repository, Instant.EPOCH), Set::size);
        node.note(state + ", summaries", api.snapshotSummaries(repository, one), List::size);
        node.note(state + ", progress", api.progress(repository, SNAPSHOT), Optional::isPresent);
        node.note(state + ", sizes", api.indexSizes(repository, SNAPSHOT), Map::keySet);
        node.note(state + ", shards", api.shardCounts(repository, SNAPSHOT), counts -> counts);
        node.note(state + ", restore", api.startRestore(repository, "other", restoreOf("any")));
        node.note(state + ", deletion", api.deleteSnapshot(repository, SNAPSHOT));
    }

    private static List<?> content(SnapshotInfo info) {
        return List.of(info.name(), info.state(), info.indices(), info.globalState(), info.shards(), info.metadata());
    }

    private static void register(Node node, Site site, String repository) {
        Node.require(node.api()
                .putRepository(
                        repository,
                        "fs",
                        Map.of("location", site.folder(repository).toString())));
    }

    private static void take(Node node, String repository, String index) {
        Node.require(node.api().startSnapshot(repository, SNAPSHOT, of(List.of(index))));
        node.awaitSnapshots(repository);
    }

    private static void restore(Node node, String what, String repository, NewRestore restore, String target) {
        Reply<Outcome<Done>> reply = node.api().startRestore(repository, SNAPSHOT, restore);
        node.note("a restore " + what, reply);
        if (Node.isAccepted(reply)) {
            node.awaitShards(target);
        }
        node.noteState("a restore " + what, target);
    }

    private static NewSnapshot of(List<String> indices) {
        return new NewSnapshot(indices, false, false, false, List.of(), Map.of("taken_by", "test"));
    }

    private static NewRestore restoreOf(String index) {
        return new NewRestore(List.of(index), false, Optional.empty(), true, false, List.of(), List.of());
    }

    private static NewRestore renamed(String index, String target) {
        return new NewRestore(
                List.of(index),
                false,
                Optional.of(new NewRestore.Renaming(".+", target)),
                true,
                false,
                List.of(),
                List.of());
    }
}
