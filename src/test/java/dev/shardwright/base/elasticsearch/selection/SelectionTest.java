package dev.shardwright.base.elasticsearch.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectionTest {
    private static final List<IndexDetails> INDICES = List.of(
            index("orders", false, Optional.of(false), "shop"),
            index("orders-old", false, Optional.of(false), "shop"),
            index("quiet", true, Optional.of(false)),
            index(".security-7", true, Optional.of(true), ".security"),
            index("feature", false, Optional.of(true)),
            index(".opendistro", false, Optional.empty()),
            index(".ds-logs-1", true, Optional.of(false)),
            index(".ds-logs-2", true, Optional.of(false)),
            index(".fs-logs-3", true, Optional.of(false)),
            index(".ds-history-1", true, Optional.of(false)));
    private static final List<DataStreamInfo> STREAMS = List.of(
            new DataStreamInfo("logs", List.of(".ds-logs-1", ".ds-logs-2"), List.of(".fs-logs-3"), false, false),
            new DataStreamInfo("history", List.of(".ds-history-1"), List.of(), true, false),
            new DataStreamInfo("ilm-history-7", List.of(), List.of(), true, false),
            new DataStreamInfo(".actions", List.of(), List.of(), true, true));

    private static IndexDetails index(String name, boolean hidden, Optional<Boolean> system, String... aliases) {
        return new IndexDetails(name, "u-" + name, true, hidden, system, 1, 1, 0, List.of(aliases), Map.of());
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "                 | history,logs,orders,orders-old | .ds-history-1,.ds-logs-1,.ds-logs-2,.fs-logs-3,orders,orders-old |",
                "orders           | orders                       | orders                                  |",
                "shop             | orders,orders-old            | orders,orders-old                       |",
                "shop,-*-old      | orders                       | orders                                  |",
                "*,-logs          | history,orders,orders-old    | .ds-history-1,orders,orders-old         |",
                "log*             | logs                         | .ds-logs-1,.ds-logs-2,.fs-logs-3        |",
                "history          | history                      | .ds-history-1                           |",
                ".ds-logs-1       | .ds-logs-1                   | .ds-logs-1                              |",
                "quiet            | quiet                        | quiet                                   |",
                "orders,gone,away | orders                       | orders                                  | away,gone",
                "nothing-*        |                              |                                         |",
            })
    void aListSelectsIndicesAndDataStreams(String list, String names, String indices, String missing) {
        Selection selection =
                Selection.of(new Expressions(split(list)), new IndexList(INDICES, List.of()), STREAMS, true);
        assertThat(selection.names()).containsExactlyElementsOf(split(names));
        assertThat(selection.indices().stream().map(IndexDetails::name))
                .containsExactlyInAnyOrderElementsOf(split(indices));
        assertThat(selection.missing()).containsExactlyElementsOf(split(missing));
        assertThat(selection.system()).isEmpty();
    }

    @Test
    void patternsNeverSelectSystemIndicesOfElasticsearch() {
        Expressions everything = new Expressions(List.of("*", ".*"));
        assertThat(Selection.of(everything, new IndexList(INDICES, List.of()), STREAMS, true)
                        .names())
                .containsExactly(".opendistro", "history", "logs", "orders", "orders-old");
        assertThat(Selection.of(everything, new IndexList(INDICES, List.of()), STREAMS, false)
                        .names())
                .as("OpenSearch has no feature states")
                .contains(".security-7", ".actions");
    }

    @Test
    void listedSystemIndicesAreReported() {
        Expressions named = new Expressions(List.of("orders", ".security", ".actions", "gone"));
        Selection selection = Selection.of(named, new IndexList(INDICES, List.of()), STREAMS, true);
        assertThat(selection.names()).containsExactly("orders");
        assertThat(selection.system()).containsExactly(".actions", ".security");
        assertThat(selection.missing()).containsExactly("gone");
    }

    private static List<String> split(String list) {
        return list == null ? List.of() : List.of(list.split(","));
    }

    @Test
    void anUnreadableIndexIsSelectedLikeAnyOther() {
        IndexList.Unreadable odd = new IndexList.Unreadable("odd", false, List.of("other"), "index.uuid is missing");
        IndexList all = new IndexList(List.of(), List.of(odd));
        for (String expression : List.of("odd", "o*", "other")) {
            Selection selection = Selection.of(new Expressions(List.of(expression)), all, List.of(), true);
            assertThat(selection)
                    .isEqualTo(new Selection(List.of("odd"), List.of(), List.of(odd), List.of(), List.of(), Map.of()));
            assertThat(selection.streams()).isEmpty();
        }
        assertThat(Selection.of(new Expressions(List.of("*", "-odd")), all, List.of(), true)
                        .unreadable())
                .isEmpty();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "                | .alerts,.items-1,ilm-history-mine,quiet,test-results",
                "*,-.alerts,-q*  | .items-1,ilm-history-mine,test-results",
                "*,-.items       | .alerts,ilm-history-mine,quiet,test-results",
                "*,-.*           | ilm-history-mine,quiet,test-results",
                "*,.*            | .alerts,.items-1,.slm-history-5,.unknown,ilm-history-mine,quiet,test-results",
                "test-*,q*,s*    | test-results",
                "*,-*            |",
            })
    void aBackupHasAllDataOfUsersAndNoTestCopies(String list, String names) {
        List<IndexDetails> indices = List.of(
                index("test-results", false, Optional.of(false)),
                index("quiet", true, Optional.of(false)),
                index(".items-1", false, Optional.of(false), ".items"),
                index(".ds-.alerts-1", true, Optional.of(false)),
                index(".security-7", true, Optional.of(true)),
                index(".unknown", true, Optional.empty()),
                index(".slm-history-5", true, Optional.of(false)),
                index("ilm-history-mine", false, Optional.of(false)),
                index(".ds-shardwright-drill-1-logs-2", true, Optional.of(false)),
                copy("shardwright-proof-1"),
                index(".shardwright.drill.1.logs.copy", true, Optional.of(false)),
                index(".shardwright.proof.1.copy", true, Optional.of(false)),
                copy("test-orders"),
                copy(".ds-test-logs-1"));
        List<DataStreamInfo> streams = List.of(
                new DataStreamInfo(".alerts", List.of(".ds-.alerts-1"), List.of(), true, false),
                new DataStreamInfo("ilm-history-7", List.of(), List.of(), true, false),
                new DataStreamInfo("shardwright-drill-1-logs", List.of(".ds-shardwright-drill-1-logs-2")),
                new DataStreamInfo("test-logs", List.of(".ds-test-logs-1")));
        assertThat(Selection.forBackup(new Expressions(split(list)), new IndexList(indices, List.of()), streams, true)
                        .names())
                .containsExactlyElementsOf(split(names));
    }

    private static IndexDetails copy(String name) {
        return new IndexDetails(
                name, "u", true, false, Optional.of(false), 1, 1, 0, List.of(), Map.of(NewRestore.COPY_OF, "uid"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "day-*           | day-4,downsample-1h-day-1,partial-day-3,shrink-xgng-day-2",
                "day-1           | downsample-1h-day-1",
                "day-*,-day-1    | day-4,partial-day-3,shrink-xgng-day-2",
                "day-*,-shrink-* | day-4,downsample-1h-day-1,partial-day-3",
                "day-*,-private  | day-4,downsample-1h-day-1,partial-day-3",
                "day-2           | moved,shrink-xgng-day-2"
            })
    void aBackupKeepsWhatIlmHasRenamed(String list, String names) {
        List<IndexDetails> indices = List.of(
                index("downsample-1h-day-1", false, Optional.of(false)),
                index("shrink-xgng-day-2", false, Optional.of(false), "day-2", "private"),
                index("moved", false, Optional.of(false), "day-2"),
                index("partial-day-3", false, Optional.of(false), "day-3"),
                index("day-4", false, Optional.of(false)),
                index("restored-day-4", false, Optional.of(false)));

        Selection saved =
                Selection.forBackup(new Expressions(split(list)), new IndexList(indices, List.of()), List.of(), true);

        assertThat(saved.names()).containsExactlyElementsOf(split(names));
        assertThat(saved.missing()).isEmpty();
    }
}
