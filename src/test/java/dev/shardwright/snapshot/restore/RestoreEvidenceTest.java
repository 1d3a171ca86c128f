package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.fakes.FakeIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreEvidenceTest {
    private final RestoreWorld world = new RestoreWorld(new CheckedCluster());

    /** The errors are those of the indices a and b. */
    private String failWith(String... errors) {
        world.storeTwoIndices();
        world.stopAfter(1);
        assertThat(world.restore()).isFalse();
        for (int i = 0; i < errors.length; i++) {
            FakeIndex index = world.cluster.indices.get(i == 0 ? "a" : "b");
            index.shards.set(0, FakeIndex.Shard.ALLOCATION_FAILED);
            index.failure = "failed shard on node [n1]: failed recovery, failure " + errors[i];
        }
        world.stopAfter(100_000);
        return world.endsWith("RestoreFailed");
    }

    private SnapshotRepositoryStatus repository() {
        return world.repository.orElseThrow().getStatus();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            StorageException[429 Too Many Requests]                   | the storage is overloaded | false
            MapperParsingException[analyzer [x] not found]            | the node cannot use       | false
            IOException[No space left on device]                      | a node                    | false
            S3Exception[Access Denied (Service: S3, Status Code: 403)] | the storage refused       | true
            IllegalStateException[no_such_file is the name of this index] | the cause is not known | true
            """)
    void otherOriginsAreNamedAndRaiseNoDoubt(String error, String cause, boolean isReadAgain) {
        String message = failWith(error);
        assertThat(repository().doubt()).isNull();
        assertThat(message).startsWith(cause).contains("shard 0 of a");
        assertThat(repository().failedRead() != null).isEqualTo(isReadAgain);
    }

    @Test
    void anotherErrorDoesNotHideDamage() {
        assertThat(failWith("IOException[new]", "NoSuchFileException[Blob object [x] not found]"))
                .startsWith("a file of the repository");
        assertThat(repository().doubt().cause()).contains("shard 0 of b");
    }
}
