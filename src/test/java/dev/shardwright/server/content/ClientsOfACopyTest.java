package dev.shardwright.server.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What clients find that use a pattern, a role or the name of the old index, while an alias moves. */
@ServerTest
class ClientsOfACopyTest {
    private static final String FIRST = "indices: {%1$s-1: {mappings: {dynamic: false}, aliases: {%1$s: {}}}}";
    private static final String WITHOUT_COPY = FIRST.replace("-1", "-2");
    private static final String COPY = WITHOUT_COPY.replace("{mappings", "{copyFrom: %1$s-1, mappings");

    private Site site;
    private String goods;

    private void fillFirstIndex(Site given) {
        site = given;
        goods = site.name("goods");
        declare(FIRST, "Applied");
        site.elastic().index(goods, 3);
    }

    private String declare(String indices, String reason) {
        site.apply("ClusterContent", goods, "clusterRef: {name: es}\n" + indices.formatted(goods));
        return await(reason);
    }

    private String await(String reason) {
        return site.await(ClusterContent.class, goods, "Ready", reason.equals("Applied") ? "True" : "False", reason)
                .getMessage();
    }

    private List<Remedy> remedies() {
        return site.get(ClusterContent.class, goods).getStatus().remedies();
    }

    private void send(Remedy remedy) {
        List<String> words = remedy.command();
        int method = words.lastIndexOf(Site.CLUSTER) + 1;
        String body = words.get(method + 2);
        site.elastic().send(words.get(method), words.get(method + 1), body.startsWith("{") ? body : null);
    }

    private void allow(String names) {
        site.elastic()
                .send(
                        "PUT",
                        "/_security/role/" + goods,
                        "{\"indices\": [{\"names\": [\"" + names + "\"], \"privileges\": [\"read\"]}]}");
    }

    private static List<String> indicesOfHits(ServerClient client, String target) {
        JsonNode hits = client.get("/" + target + "/_search?ignore_unavailable=true");
        return hits.findValuesAsText("_index");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void printedRequestsBeginWithAnEmptyIndex(Site given) {
        fillFirstIndex(given);
        declare(WITHOUT_COPY, "ReindexNeeded");
        assertThat(site.elastic().count(goods)).isEqualTo(3);

        remedies().forEach(this::send);

        await("Applied");
        assertThat(site.elastic().get("/_alias/" + goods).fieldNames())
                .toIterable()
                .containsExactly(goods + "-2");
    }

    @Test
    void roleStopsTheCopyPatternsFollowTheAliasAndALateWriterIsFound(Site given) {
        fillFirstIndex(given);
        allow(goods + "-1");
        declare(WITHOUT_COPY, "ReindexNeeded");
        assertThat(declare(COPY, "CannotCopy")).contains("roles." + goods);

        allow(goods + "*");
        site.elastic()
                .send(
                        "PUT",
                        "/_security/user/" + goods,
                        "{\"password\": \"for-a-test\", \"roles\": [\"" + goods + "\"]}");
        ServerClient reader = site.elastic().as(goods, "for-a-test");
        Set<String> faults = new TreeSet<>();
        site.beforeEachRequest(request -> {
            List<String> current = indicesOfHits(reader, goods);
            for (String pattern : List.of(goods + "-*", goods + "*")) {
                List<String> found = indicesOfHits(reader, pattern);
                if (found.size() != 3 || !found.equals(current)) {
                    faults.add(pattern + " finds " + found + " before " + request);
                }
            }
        });
        await("Applied");
        assertThat(faults).isEmpty();
        assertThat(site.elastic()
                        .get("/" + goods + "-2/_alias")
                        .at("/" + goods + "-2/aliases")
                        .fieldNames())
                .toIterable()
                .containsExactly(goods);

        send(remedies().getFirst());
        site.elastic().send("PUT", "/" + goods + "-1/_doc/late", "{}");
        await("OldIndexWritten");
        send(remedies().getLast());
        await("Applied");
    }
}
