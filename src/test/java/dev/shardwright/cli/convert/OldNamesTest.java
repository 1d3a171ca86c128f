package dev.shardwright.cli.convert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.cli.convert.source.Warning;
import dev.shardwright.cli.convert.text.Documents;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Documents of any kind that name a Service or a Secret of the old pods. */
class OldNamesTest {
    private static final String SOURCES = """
            apiVersion: elasticsearch.k8s.elastic.co/v1
            kind: Elasticsearch
            metadata: {name: shop, namespace: search}
            spec: {version: 8.19.0, nodeSets: [{name: all, count: 3}]}
            ---
            apiVersion: kibana.k8s.elastic.co/v1
            kind: Kibana
            metadata: {name: shop, namespace: search}
            spec: {version: 8.19.0, count: 1, elasticsearchRef: {name: shop}}
            ---
            kind: Service
            metadata: {name: elasticsearch, namespace: search}
            spec: {selector: {elasticsearch.k8s.elastic.co/cluster-name: shop}}
            ---
            """;

    private static List<String> found(List<JsonNode> documents) {
        return Converter.convertWithNewNames(documents).warnings().stream()
                .map(Warning::toString)
                .filter(warning -> warning.contains("names the old"))
                .toList();
    }

    private static List<JsonNode> with(String kind, String namespace, String content) {
        return Documents.parse(SOURCES
                        + "{kind: %s, metadata: {name: a, namespace: %s}, %s}".formatted(kind, namespace, content))
                .list();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Job              | search | spec: {env: [{name: URL, value: 'https://shop-es-http:9200'}]}      | spec.env[URL].value: it names the old Service shop-es-http, so it does not reach the new pods. Change it to shop-http
            ConfigMap        | search | data: {ilm.sh: 'until curl -k https://shop-es-http:9200; do :; done'} | data.ilm.sh: it names the old Service shop-es-http,
            Job              | search | spec: {secretKeyRef: {name: shop-es-elastic-user, key: elastic}}   | the key password of shop-elastic-user
            Job              | search | spec: {volumes: [{secret: {secretName: shop-es-http-certs-public}}]} | ca.crt of shop-http-certs
            ServersTransport | search | spec: {serverName: shop-kb-http.search.svc}                        | Change it to shop-kibana-http
            ServersTransport | search | spec: {rootCAsSecrets: [shop-kb-http-certs-public]}                | ca.crt of shop-kibana-http-certs
            Role             | search | rules: [{resourceNames: [shop-es-elastic-user]}]                   | old Secret shop-es-elastic-user
            Deployment       | other  | spec: {args: ['--es=shop-es-http.search.svc.cluster.local']}       | old Service shop-es-http,
            HTTPRoute        | other  | spec: {backendRefs: [{name: shop-es-http, namespace: search}]}     | old Service shop-es-http,
            Logstash         | search | spec: {seeds: ['shop-es-transport:9300']}                          | Change it to shop-nodes
            Ingress          | search | spec: {backend: {service: {name: elasticsearch}}}                  | old Service elasticsearch,
            Route            | search | spec: {to: {name: elasticsearch}}                                  | old Service elasticsearch,
            Job              | search | spec: {env: [{name: ES, value: elasticsearch}]}                    | old Service elasticsearch,
            Job              | search | spec: {args: ['curl elasticsearch:9200/_cat']}                     | old Service elasticsearch,
            Job              | search | spec: {args: ['--host=elasticsearch']}                             | old Service elasticsearch,
            Job              | other  | spec: {args: ['http://me@elasticsearch.search/a']}                 | old Service elasticsearch,
            Job              | other  | spec: {args: [elasticsearch.search.svc]}                           | old Service elasticsearch,
            """)
    void eachDocumentGetsAWarningWithItsField(String kind, String namespace, String content, String warning) {
        assertThat(found(with(kind, namespace, content)))
                .singleElement()
                .asString()
                .startsWith(kind)
                .contains(warning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Job       | search | spec: {args: ['https://my-shop-es-http:9200', shop-es-http-2]}
            Job       | search | spec: {args: ['https://shop-es-http.other.svc:9200']}
            Job       | other  | spec: {args: ['https://shop-es-http:9200']}
            Job       | search | spec: {args: ['https://elasticsearch.example.org:9200', 'echo elasticsearch is up']}
            Job       | search | spec: {containers: [{name: elasticsearch, image: 'elasticsearch:19', mountPath: /etc/elasticsearch}]}
            Job       | search | spec: {selector: {app: elasticsearch}, serviceAccountName: elasticsearch, file: elasticsearch.yml}
            Job       | search | status: {message: 'https://shop-es-http:9200'}
            Secret    | search | stringData: {url: 'https://shop-es-http:9200'}
            """)
    void anotherMeaningOfTheNameIsNoWarning(String kind, String namespace, String content) {
        assertThat(found(with(kind, namespace, content))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.shardwright.cli.convert.Manifests#names")
    void theOwnObjectsOfASourceAreNoWarning(String name) {
        assertThat(found(Manifests.documents(name))).isEmpty();
    }

    @Test
    void aTakeoverKeepsTheNamesAndGetsNoWarning() {
        assertThat(Converter.convert(with("ConfigMap", "search", "data: {url: 'https://shop-es-http:9200'}"))
                        .warnings())
                .noneMatch(warning -> warning.wayOut().contains("names the old"));
    }
}
