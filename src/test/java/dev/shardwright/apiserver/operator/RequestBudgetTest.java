package dev.shardwright.apiserver.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.AuditLog.Call;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Limits the number of requests that the operator sends. These counts do not depend on the machine. No controllers run
 * here, so a cluster gets StatefulSets but no pods.
 */
@DisplayName("requests to the Kubernetes API")
class RequestBudgetTest extends OperatorTest {
    private static final int CLUSTERS = SuiteShare.ALL ? 10 : 3;

    /** 17 objects, one event, and two status updates. */
    private static final int WRITES_PER_CLUSTER = 20;

    /** Before the operator creates an object, it checks on the API server whether the name is already in use. */
    private static final int READS_PER_CLUSTER = 19;

    @Test
    @DisplayName("a new cluster: at most 20 writes, each object once, one event; each name is checked first")
    void aNewClusterCostsFewRequests() {
        long mark = server.auditLog().mark();
        List<String> names = createAll();
        settle();

        Map<Boolean, List<Call>> byPod = writes(mark).stream()
                .collect(Collectors.partitioningBy(call -> call.resource().equals("pods")));
        assertThat(byPod.get(true))
                .as("the dry run of a pod, once for each pool")
                .hasSize(2 * CLUSTERS);
        List<Call> writes = byPod.get(false);
        assertThat(writes)
                .as("refused writes")
                .filteredOn(call -> call.code() >= 400)
                .isEmpty();
        Map<Boolean, List<Call>> byEvent = writes.stream()
                .collect(Collectors.partitioningBy(call -> call.resource().equals("events")));
        assertThat(byEvent.get(true)).as("events").hasSize(CLUSTERS);
        List<Call> reads = reads(mark);
        names.forEach(name -> {
            List<Call> own = of(name, byEvent.get(false));
            assertThat(own).as("writes for %s", name).hasSizeLessThan(WRITES_PER_CLUSTER); // and its event
            assertThat(own.stream()
                            .filter(call -> call.subresource().isEmpty())
                            .collect(Collectors.groupingBy(
                                    call -> call.resource() + " " + call.name(), Collectors.counting())))
                    .as("writes by object")
                    .hasSize(17)
                    .allSatisfy((object, count) -> assertThat(count).isEqualTo(1));
            assertThat(of(name, reads)).as("reads for %s", name).hasSizeLessThanOrEqualTo(READS_PER_CLUSTER);
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("nothing to do: 0 writes and 0 reads in a reconcile, whichever object triggers it")
    void aReconcileWithNothingToDoCostsNoRequest() {
        List<String> names = createAll();
        settle();
        long mark = server.auditLog().mark();
        int reconciles = operator.finishedReconciles();

        names.forEach(name -> children(name).forEach(child -> touch(child, 1)));
        settle();

        assertThat(operator.finishedReconciles()).isGreaterThanOrEqualTo(reconciles + CLUSTERS);
        assertThat(writes(mark)).isEmpty();
        assertThat(reads(mark)).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("operator restart: 0 writes, and the only reads are the lists that fill the caches")
    void aRestartCostsNoWrites() {
        createAll();
        settle();
        operator.close();

        long mark = server.auditLog().mark();
        startOperator();
        settle();

        assertThat(operator.finishedReconciles("ElasticCluster")).isGreaterThanOrEqualTo(CLUSTERS);
        assertThat(writes(mark)).isEmpty();
        assertThat(reads(mark)).extracting(Call::verb).containsOnly("list");
    }

    private List<String> createAll() {
        List<String> names =
                IntStream.range(0, CLUSTERS).mapToObj(i -> "budget-" + i).toList();
        names.forEach(name -> create(name, SMALL));
        return names;
    }

    private static List<Call> of(String cluster, List<Call> calls) {
        return calls.stream()
                .filter(call -> call.name().equals(cluster) || call.name().startsWith(cluster + "-"))
                .toList();
    }
}
