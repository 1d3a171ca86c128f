package dev.shardwright.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PluginAdviceTest {
    @Test
    void backupsWhoseStorageIsAwayHaveAdvice() {
        assertThat(PluginAdvice.table())
                .contains(
                        "|Restore|RepositoryNotReady|",
                        "|Restore|Refused|",
                        "|Snapshot|RepositoryNotReady|",
                        "|SnapshotRepository|NotVerified|");
    }
}
