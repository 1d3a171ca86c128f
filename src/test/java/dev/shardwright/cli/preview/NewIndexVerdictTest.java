package dev.shardwright.cli.preview;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.apiserver.RawResources;
import dev.shardwright.cli.preview.verdict.VerdictRule;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The preview says which changes of an index in a ClusterContent Elasticsearch cannot make. */
class NewIndexVerdictTest {
    private static final ResourceId ID = new ResourceId("ClusterContent", "ns", "shop");

    private static Map<ResourceId, JsonNode> content(String objects) {
        return Map.of(ID, RawResources.yaml("""
                apiVersion: shardwright.dev/v1alpha1
                kind: ClusterContent
                metadata: {name: shop, namespace: ns}
                spec: {clusterRef: {name: es}, %s}
                """.formatted(objects)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            indices: {a: {mappings: {properties: {f: {type: %s}}}}}                            | text | keyword | true
            indices: {a: {mappings: {properties: {o: {properties: {f: {type: %s}}}}}}}         | long | float   | true
            indices: {a: {mappings: {properties: {f: {type: text%s}}}}}                        | ''   | , analyzer: german | true
            indices: {a: {mappings: {properties: {f: {type: keyword, normalizer: %s}}}}}       | one  | two     | true
            indices: {a: {settings: {number_of_shards: %s}}}                                   | 1    | 3       | true
            indices: {a: {settings: {index.number_of_shards: %s}}}                             | 3    | 1       | true
            indices: {a: {settings: {index: {analysis: {analyzer: {x: {tokenizer: %s}}}}}}}    | one  | two     | true
            indices: {a: {settings: {number_of_replicas: 1%s}}}                                | ''   | , analysis: {analyzer: {x: {type: simple}}} | true
            indices: {a: {mappings: {properties: {v: {type: dense_vector, dims: %s}}}}}        | 4    | 8       | true
            indices: {a: {mappings: {properties: {v: {type: dense_vector, similarity: %s}}}}}  | cosine | l2_norm | true
            indices: {a: {mappings: {properties: {f: {type: keyword, index: %s}}}}}            | false | true   | true
            indices: {a: {mappings: {properties: {f: {type: date, format: %s}}}}}              | date | epoch_second | true
            indices: {a: {mappings: {properties: {f: {type: text, fields: {raw: {type: %s}}}}}}} | keyword | long | true
            indices: {a: {mappings: {properties: {type: {type: %s}}}}}                         | keyword | long | true
            indices: {a: {mappings: {properties: {a.b: {type: %s}}}}}                          | keyword | long | true
            indices: {a: {mappings: {properties: {v: {type: dense_vector, index_options: {type: %s}}}}}} | hnsw | int8_hnsw | false
            indices: {a: {mappings: {properties: {f: {type: long, meta: {type: %s}}}}}}        | one  | two     | false
            indices: {a: {mappings: {properties: {f: {type: long, meta: {analyzer: %s}}}}}}    | one  | two     | false
            indices: {a: {mappings: {properties: {f: {type: long, script: {params: {type: %s}}}}}}} | one | two | false
            indices: {a: {mappings: {properties: {f: {type: text%s}}}}}                        | ''   | , analyzer: default | false
            indices: {a: {mappings: {properties: {f: {type: keyword%s}}}}}                     | ''   | , index: true | false
            indices: {a: {mappings: {properties: {f: {type: keyword, ignore_above: %s}}}}}     | 5    | 9       | false
            indices: {a: {mappings: {properties: {v: {type: dense_vector, dims: %s}}}}}        | 4    | '"4"'   | false
            indices: {a: {settings: {number_of_replicas: %s}}}                                 | 1    | 2       | false
            indices: {a: {settings: {number_of_replicas: 1%s}}}                                | , number_of_shards: 3 | '' | false
            indices: {a: {mappings: {properties: {f: {type: text}%s}}}}                        | ''   | , type: {type: keyword} | false
            indices: {a: {mappings: {properties: {f: {type: text, search_analyzer: %s}}}}}     | one  | two     | false
            indices: {a: {mappings: {runtime: {f: {type: %s}}}}}                               | long | keyword | false
            indices: {a: {}%s}                                                                 | ''   | , b: {settings: {number_of_shards: 3}} | false
            componentTemplates: {a: {template: {mappings: {properties: {f: {type: %s}}}}}}     | text | keyword | false
            """)
    void namesTheWayToANewIndex(String objects, String before, String after, boolean needsNewIndex) {
        ResourceReport report = new VerdictRule(
                        ID, content(objects.formatted(before)), content(objects.formatted(after)))
                .addTo(ResourceReport.of(ID, ResourceReport.Change.CHANGED).build());

        assertThat(report.fields()).isNotEmpty();
        assertThat(report.notJudged().stream()
                        .anyMatch(line -> line.matches(".*Rename this entry to \\S+-2, and add copyFrom: [a-z].*")))
                .as("%s", report)
                .isEqualTo(needsNewIndex);
    }
}
