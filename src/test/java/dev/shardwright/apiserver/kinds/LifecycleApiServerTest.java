package dev.shardwright.apiserver.kinds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.FakeSearch;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** IndexLifecycles on a real API server. */
@Controllers({IndexLifecycle.class, ElasticCluster.class})
class LifecycleApiServerTest extends OperatorTest {
    private static final String WITHOUT_SNAPSHOT = "rules: {deleteAfter: 1y}\nallowDeletionWithoutSnapshot: true\n";

    private FakeSearch search;

    @BeforeEach
    void search() throws Exception {
        search = new FakeSearch();
        search.change(cluster ->
                cluster.add(new FakeIndex("logs-2020.01.01", "u1", 1, Map.of("index.creation_date", "1577836800000"))));
    }

    @AfterEach
    void closeSearch() {
        stop();
        search.close();
    }

    private void apply(String name, String spec) {
        client.resource("apiVersion: shardwright.dev/v1alpha1\nkind: IndexLifecycle\nmetadata: {name: " + name
                        + ", namespace: " + namespace + "}\nspec:\n" + spec.indent(2))
                .create();
    }

    private IndexLifecycleStatus status(String name) {
        return client.resources(IndexLifecycle.class)
                .inNamespace(namespace)
                .withName(name)
                .get()
                .getStatus();
    }

    @Test
    void deletesAnOldIndexAndReportsItOnce() throws Exception {
        apply("old", "external: {url: '" + search.url() + "'}\nindices: ['logs*']\n" + WITHOUT_SNAPSHOT);
        patiently().until(() -> status("old") != null && status("old").deletions() == 1);
        settle();

        assertThat(search.changes()).containsExactly("DELETE /logs-2020.01.01");
        assertThat(status("old").deleted().getFirst().index()).isEqualTo("logs-2020.01.01");
        assertThat(status("old").kept().getFirst().index()).as("it has no date").isEqualTo("logs");
        List<Event> events = client.v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(event -> "IndexDeleted".equals(event.getReason()))
                .toList();
        assertThat(events).singleElement().satisfies(event -> assertThat(event.getMessage())
                .isEqualTo("deleted index logs-2020.01.01"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theOperatorMayChangeIndicesOnlyWhileAResourceNeedsIt() {
        create("es", SMALL);
        patiently().until(() -> secret(Names.fileRealm("es")) != null);
        assertThat(roles()).doesNotContain("shardwright_snapshots");

        apply("old", "clusterRef: {name: es}\nindices: [a]\nrules: {closeAfter: 1d}");
        patiently().until(() -> roles().contains("shardwright_snapshots:shardwright-operator"));

        client.resources(IndexLifecycle.class).inNamespace(namespace).delete();
        patiently().until(() -> !roles().contains("shardwright_snapshots"));
    }

    private String roles() {
        return SecretData.text(Optional.of(secret(Names.fileRealm("es"))), "users_roles")
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rules: {optimizeAfter: 1d}",
                "rules: {deleteAfter: 36mo}\nrequireSnapshot: {scheduleName: nightly}",
                "rules: {deleteAfter: 1h}\nallowDeletionWithoutSnapshot: true\nage: {from: LastWrite, field: time}",
                "rules: {closeAfter: 1w}\nage: {pattern: xxxx.ww}\nquietHours: {start: '22:00', end: '05:00'}"
            })
    void accepts(String spec) {
        apply(
                "a" + Integer.toHexString(spec.hashCode()),
                "clusterRef: {name: es}\nindices: [app-*, -app-audit]\n" + spec);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            indices: [a]^rules: {closeAfter: 1d}                                        | exactly one of clusterRef and external
            clusterRef: {name: es}^indices: []^rules: {closeAfter: 1d}                  | spec.indices
            clusterRef: {name: es}^indices: ['.kibana*']^rules: {closeAfter: 1d}        | Names that begin with a dot belong to Elasticsearch
            clusterRef: {name: es}^indices: [a]^rules: {}                               | rules needs at least one of
            clusterRef: {name: es}^indices: [a]^rules: {closeAfter: 30m}                | closeAfter must be a number with h, d, w, mo or y
            clusterRef: {name: es}^indices: [a]^rules: {deleteAfter: 1y}                | rules.deleteAfter needs requireSnapshot
            clusterRef: {name: es}^indices: [a]^rules: {deleteAfter: 1y}^allowDeletionWithoutSnapshot: false | rules.deleteAfter needs requireSnapshot
            clusterRef: {name: es}^indices: [a]^rules: {closeAfter: 1d, deleteAfter: 1y}^allowDeletionWithoutSnapshot: true^age: {from: LastWrite} | documents of a closed index cannot be read
            clusterRef: {name: es}^indices: [a]^rules: {closeAfter: 1d}^age: {from: Creation, pattern: yyyy} | age.pattern has an effect only
            clusterRef: {name: es}^indices: [a]^rules: {closeAfter: 1d}^age: {field: time} | age.field has an effect only
            clusterRef: {name: es}^indices: [a]^rules: {closeAfter: 1d}^quietHours: {start: '24:00', end: '05:00'} | start must be a time such as
            clusterRef: {name: es}^indices: [a]^rules: {closeAfter: 1d}^quietHours: {start: '05:00', end: '05:00'} | must be different
            """)
    void refuses(String spec, String message) {
        assertThatThrownBy(() -> apply("refused", spec.replace('^', '\n'))).hasMessageContaining(message);
    }

    @Test
    void theClusterCannotChange() {
        apply("old", "clusterRef: {name: es}\nindices: [a]\nrules: {closeAfter: 1d}");
        assertThatThrownBy(() -> client.resources(IndexLifecycle.class)
                        .inNamespace(namespace)
                        .withName("old")
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                "{\"spec\":{\"clusterRef\":{\"name\":\"other\"}}}"))
                .hasMessageContaining("the cluster cannot change");
    }
}
