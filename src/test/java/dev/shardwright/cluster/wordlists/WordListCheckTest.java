package dev.shardwright.cluster.wordlists;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.base.elasticsearch.OneDataServerTest;
import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.analysis.AnalysisApi;
import dev.shardwright.base.elasticsearch.analysis.HttpAnalysis;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.observation.WordListReading.Broken;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server gives the answers that Elasticsearch 8.15.1 has given to these requests. */
class WordListCheckTest extends OneDataServerTest {
    private static final String TYPO = "# kitchen\n\nfridge => => cooler\n";
    private static final String SYNONYMS = """
            {"filter": {"f": {"type": "synonym_graph", "synonyms_path": "analysis/w.txt"}},
             "analyzer": {"a": {"tokenizer": "standard", "filter": ["lowercase", "f", "porter_stem"]}}}""";
    private static final String INVALID_RULE = """
            {"error": {"type": "illegal_argument_exception",
              "reason": "failed to build synonyms from ['__anonymous__synonym_graph' analyzer settings]",
              "caused_by": {"type": "parse_exception", "reason": "Invalid synonym rule at line 3",
                "caused_by": {"type": "illegal_argument_exception",
                  "reason": "more than one explicit mapping specified on the same line"}}}, "status": 400}""";
    private static final String WORDS = WordListScene.mount("configMap: {name: words}", "");

    private final Map<String, ConfigMap> maps = new HashMap<>();
    private Map<String, Optional<String>> verdicts = Map.of();
    private String analysis = SYNONYMS;

    /** The running node has a broken file. */
    @BeforeEach
    void answer() {
        server.answers(exchange -> {
            String request = server.sent().getLast();
            if (request.startsWith("GET")) {
                TestServer.send(
                        exchange, 200, "{\"goods\":{\"settings\":{\"index\":{\"analysis\":" + analysis + "}}}}");
            } else if (request.contains("=> =>") || request.contains("synonyms_path")) {
                TestServer.send(exchange, 400, INVALID_RULE);
            } else if (request.contains("\"mappings\":[\"a b\"]")) {
                TestServer.send(exchange, 500, """
                        {"error": {"type": "runtime_exception", "reason": "Invalid Mapping Rule : [a b]"}, "status": 500}""");
            } else {
                TestServer.send(exchange, 200, "{\"tokens\":[]}");
            }
        });
    }

    private void file(String map, String key, String text) {
        maps.put(map, new ConfigMapBuilder().addToData(key, text).build());
    }

    private AnalysisApi client() {
        return new HttpAnalysis(
                new Target(List.of(server.endpoint("es")), false, "op", "pw", List.of(), Optional.empty()));
    }

    private Reply<List<Broken>> run(String poolFields) {
        ElasticClusterSpec spec = Fixtures.cluster(
                        "version: 8.15.1\nnodePools: [{name: all, replicas: 1, roles: [master, data],"
                                + " storage: {size: 1Gi}, " + poolFields + "}]")
                .getSpec();
        WordListCheck check = new WordListCheck(
                spec, name -> Optional.ofNullable(maps.get(name)), pool -> Optional.of(client()), verdicts);
        try (AnalysisApi cluster = client()) {
            Reply<List<Broken>> reply = check.run(cluster);
            verdicts = check.verdicts();
            return reply;
        }
    }

    private List<String> messages(String poolFields) {
        return run(poolFields).asOptional().orElseThrow().stream()
                .map(Broken::message)
                .toList();
    }

    @Test
    void aTypoIsNamedWithItsLineAndIsSentOnce() {
        file("words", "w.txt", TYPO);
        for (int i = 0; i < 2; i++) {
            assertThat(messages(WORDS))
                    .containsExactly(
                            "a new pod of pool all cannot open the index goods: failed to build synonyms: Invalid"
                                    + " synonym rule at line 3: more than one explicit mapping specified on the same line. Correct"
                                    + " the key w.txt of ConfigMap words");
        }
        assertThat(server.sent())
                .filteredOn(request -> request.startsWith("POST"))
                .containsExactly("""
                POST /_analyze {"tokenizer":"standard","char_filter":[],"filter":["lowercase",{"type":"synonym_graph",\
                "synonyms":["# kitchen","","fridge => => cooler",""]}],"text":"a"}""");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            configMap: {name: next}                                       | ''                      | w.txt
            configMap: {name: next}                                       | /w.txt, subPath: v2.txt | v2.txt
            configMap: {name: next, items: [{key: v2.txt, path: w.txt}]} | /                       | v2.txt
            """)
    void theFileOfTheNewPodCountsAndNotThatOfTheRunningOne(String volume, String mount, String key) {
        file("next", key, "tv, television");
        assertThat(messages(WordListScene.mount(volume, mount))).isEmpty();
        file("next", key, TYPO);
        assertThat(messages(WordListScene.mount(volume, mount)))
                .singleElement()
                .asString()
                .contains(key + " of ConfigMap next");
    }

    @Test
    void aMissingFileAndAWrongEncodingAreFound() {
        analysis = "{\"analyzer\": {\"a\": {\"type\": \"standard\", \"stopwords_path\": \"./analysis/w.txt\"}}}";
        assertThat(messages(WORDS)).singleElement().asString().contains("w.txt of ConfigMap words is missing");
        assertThat(messages(WordListScene.mount("configMap: {name: words}", "-2")))
                .singleElement()
                .asString()
                .contains("does not mount ./analysis/w.txt");
        String latin = Base64.getEncoder().encodeToString("für".getBytes(StandardCharsets.ISO_8859_1));
        maps.put("words", new ConfigMapBuilder().addToBinaryData("w.txt", latin).build());
        assertThat(messages(WORDS)).singleElement().asString().contains("not valid UTF-8");
        file("words", "w.txt", "für");
        assertThat(messages(WORDS)).isEmpty();
    }

    @Test
    void anInternalErrorAboutARuleCountsAlsoInAnUnusedFilter() {
        analysis = "{\"char_filter\": {\"c\": {\"type\": \"mapping\", \"mappings_path\": \"analysis/w.txt\"}}}";
        file("words", "w.txt", "# comment\r\n a b \r\n");
        assertThat(messages(WORDS)).singleElement().asString().contains("Invalid Mapping Rule : [a b]");
    }

    @Test
    void aFileFromElsewhereIsKnownOnlyOfTheRunningNode() {
        assertThat(List.of(
                        WordListScene.mount("secret: {secretName: words}", ""),
                        "podTemplate: {spec: {initContainers: [{name: download}]}}"))
                .allSatisfy(pool -> assertThat(run(pool).asOptional().orElseThrow())
                        .singleElement()
                        .matches(broken -> !broken.isCertain()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            401 | {}
            429 | {"error":{"type":"circuit_breaking_exception"}}
            503 | {}
            200 | {"goods":{}}
            200 | {"goods":
            """)
    void aBadAnswerIsNoResult(int status, String body) {
        server.answers(status, body);
        assertThat(run(WORDS)).isInstanceOf(Reply.Failure.class);
    }
}
