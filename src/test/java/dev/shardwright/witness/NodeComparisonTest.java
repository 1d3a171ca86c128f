package dev.shardwright.witness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeComparisonTest {
    private static final String CLUSTER = """
            metadata: {name: search}
            spec:
              version: 9.5.3
              plugins: [analysis-icu, repository-s3, "https://example.org/own.zip"]
              config:
                node: {attr: {rack: of-spec, room: a}}
                path.repo: [/a/, /c/../b]
                node.attr.host: ${HOST}
                xpack.security.authc.realms.ldap.one.url: hidden
              nodePools:
              - name: hot
                replicas: 1
                roles: [master, data]
                config: {node.attr.rack: of-pool}
                podTemplate:
                  spec:
                    containers:
                    - name: elasticsearch
                      resources: {limits: {memory: 2Gi}}
                      args: [eswrapper, -Enode.attr.row=7]
                      env:
                      - {name: node.attr.floor, value: "3"}
                      - {name: ES_SETTING_SEARCH_MAX__BUCKETS, value: "5"}
                      - {name: ES_JAVA_OPTS, value: -Down=yes}
            """;

    private static final String NODES = """
            cluster_name: search
            nodes:
              id:
                name: search-hot-0
                version: 9.5.3
                roles: [data, master]
                jvm: {mem: {heap_max_in_bytes: 1037959168}, input_arguments: [-Down=yes]}
                plugins: [{name: analysis-icu}, {name: own}]
                modules: [{name: repository-s3}]
                settings:
                  node.attr.rack: of-pool
                  node.attr.room: a
                  node.attr.row: "7"
                  node.attr.floor: "3"
                  node.attr.host: node-1
                  search.max_buckets: "5"
                  path.repo: [/a, /b]
            """;

    @Test
    void acceptsNodeThatRunsWhatWasWritten() {
        assertThat(compare(CLUSTER, NODES).differences()).isEmpty();
        assertThat(compare(CLUSTER, NODES).wrongNumbersOfNodes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            version: 9.5.3       | version: 9.5.2       | runs 9.5.2, not 9.5.3
            [data, master]       | [data]               | has the roles [data], not [data, master]
            1037959168           | 536870912            | has a heap of 512 MiB, not 1024 MiB
            {name: analysis-icu} | {name: other}        | does not have the plugin analysis-icu
            ', {name: own}'      | ''                   | has only the plugins []
            rack: of-pool        | rack: of-spec        | has node.attr.rack: of-spec, not of-pool
            node.attr.room       | node.attr.other      | does not have the setting node.attr.room
            row: "7"             | row: "8"             | has node.attr.row: 8, not 7
            floor: "3"           | floor: "4"           | has node.attr.floor: 4, not 3
            buckets: "5"         | buckets: "6"         | has search.max_buckets: 6, not 5
            [/a, /b]             | [/a]                 | has path.repo: /a, not /a/,/c/../b
            [-Down=yes]          | []                   | runs without the Java option -Down=yes
            cluster_name: search | cluster_name: other  | the cluster has the name "other"
            """)
    void namesEachDifference(String right, String wrong, String message) {
        assertThat(compare(CLUSTER, NODES.replace(right, wrong)).differences())
                .singleElement()
                .asString()
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource({"512m, 512", "2g, 2048", "400Mi, 400", "2G, 1907"})
    void heapOfThePoolOverridesTheLimit(String heap, int mebibytes) {
        String cluster = CLUSTER.replace("replicas: 1", "replicas: 1\n    heap: " + heap);

        assertThat(compare(cluster, NODES).differences())
                .containsExactly("search-hot-0 has a heap of 989 MiB, not " + mebibytes + " MiB");
    }

    @Test
    void countsTheNodesOfEachPool() {
        assertThat(compare(CLUSTER, NODES.replace("hot-0", "old-0")).wrongNumbersOfNodes())
                .containsExactly("the pool hot has 0 nodes", "1 nodes are in no pool");
    }

    private static NodeComparison compare(String cluster, String nodes) {
        return new NodeComparison(new PlainObject(Json.yaml(cluster)), Json.yaml(nodes));
    }
}
