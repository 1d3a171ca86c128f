package dev.shardwright.migration.documents.worker;

import static dev.shardwright.migration.documents.worker.FakeDocuments.key;
import static dev.shardwright.migration.documents.worker.FakeJob.FROM;
import static dev.shardwright.migration.documents.worker.FakeJob.TO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.order.CopyReport.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The target returns a vector with another last digit than it was sent. */
class CopiedVectorsTest {
    private final FakeJob job = new FakeJob(1, 1, 1);

    @BeforeEach
    void fill() {
        job.source.put(FROM, key("1"), "{\"v\":[0.99999994,0.99999994,0.99999994]}");
        job.target.fields = "{\"properties\":{\"v\":{\"type\":\"dense_vector\",\"dims\":3}}}";
        job.target.rebuilds = sent -> sent.replace("0.99999994", "0.9999999");
    }

    @AfterEach
    void stop() {
        job.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCopyEnds(boolean tracksChanges) {
        job.tracksChanges = tracksChanges;

        job.order(Task.Finish).done();

        assertThat(job.target.content(TO).get(key("1"))).contains("0.9999999,");
    }

    @Test
    void anotherVectorIsFound() {
        job.order(Task.Compare).done();
        job.target.put(TO, key("1"), "{\"v\":[1,1,1.0001]}", 1);

        assertThat(job.order(Task.Finish).problem(State.Altered)).contains("\"1\" with other content");
    }

    @Test
    void theSameRoundingInAnotherFieldIsFoundAndNotOnlyBlamedOnAWriter() {
        job.target.fields = "{\"properties\":{\"v\":{\"type\":\"float\"}}}";

        assertThat(job.order(Task.Finish).problem(State.Altered))
                .contains("Another client", "If it differs again, the target changes what it stores");
    }
}
