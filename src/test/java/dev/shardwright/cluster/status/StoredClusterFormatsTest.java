package dev.shardwright.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.resources.TrialRecord;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.snapshot.StoredSamples;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import org.junit.jupiter.api.Test;

/** What releases have stored for clusters, and read again after a restart of the operator. */
class StoredClusterFormatsTest {
    @Test
    void namesOfChecks() {
        assertThat(StatusCheck.values())
                .extracting(StatusCheck::name)
                .contains(StoredSamples.text("status.checks").split(" ", -1));
    }

    @Test
    void trialThatWaitsForItsControl() {
        StatefulSet set = new StatefulSetBuilder()
                .withNewMetadata()
                .addToAnnotations(Labels.TRIALS, StoredSamples.text("trial.control"))
                .endMetadata()
                .build();

        TrialRecord record = TrialRecord.of(set);

        assertThat(record.resultOf("r2")).isPresent();
        StoredSamples.assertWritten("trial.control", record.text());
    }
}
