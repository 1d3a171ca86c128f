package dev.shardwright.server.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.server.NeedsModules;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Migrations of docs/leave-for-eck.md, into a second server that the operator does not run. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@NeedsModules({"x-pack-ilm", "data-streams"})
class ExternalTargetTest {
    private static final String EVENT = "{\"@timestamp\": \"2026-01-01T00:00:00Z\"}";

    @Test
    void indicesAndStreamsArriveAndNothingOfTheOperatorStays(Site site) {
        ServerClient old = site.elastic();
        ServerClient next = site.other();
        old.send("PUT", "/_ilm/policy/shop", """
                {"policy": {"phases": {"delete": {"min_age": "90d", "actions": {"delete": {}}}}}}""");
        old.send("PUT", "/shop-orders", """
                {"settings": {"number_of_replicas": 0, "index.lifecycle.name": "shop"}, "aliases": {"orders": {}}}""");
        old.index("shop-orders", 20);
        old.send("PUT", "/_index_template/events", """
                {"index_patterns": ["events"], "data_stream": {}, "template": {"settings": {"number_of_replicas": 0}}}""");
        old.send("POST", "/events/_doc", EVENT);
        site.applySecret("login", Map.of("url", next.url(), "username", next.user(), "password", next.password()));

        migrate(site, "indices", "indices: ['shop-*']\ncutover: {move: Wait}");
        site.await(Migration.class, "indices", "Copied", "True", "Verified");
        old.send("POST", "/orders/_doc", "{}");
        site.patch(Migration.class, "indices", "cutover: {move: Proceed}");
        site.await(Migration.class, "indices", "Succeeded", "True", "Switched");
        migrate(site, "streams", "indices: [events]");
        site.await(Migration.class, "streams", "Succeeded", "True", "Verified");
        site.delete(Migration.class, "indices");
        site.delete(Migration.class, "streams");
        site.until("the end of their repositories", () -> next.get("/_snapshot").isEmpty());
        next.send("DELETE", "/_component_template/shardwright-*", null);

        assertThat(old.exchange("POST", "/orders/_doc", "{}").status()).isEqualTo(403);
        next.send("POST", "/orders/_doc", "{}");
        next.send("POST", "/events/_doc", EVENT);
        next.send("POST", "/events/_rollover", null);
        assertThat(next.count("orders")).isEqualTo(22);
        assertThat(next.count("events")).isEqualTo(2);
        assertThat(next.get("/shop-orders/_ilm/explain").findValuesAsText("policy"))
                .contains("shop");
        // This has the roles with which ILM runs a policy, and each template and setting.
        assertThat(next.get("/_cluster/state/metadata").get("metadata").toString())
                .doesNotContain("shardwright");
    }

    private static void migrate(Site site, String name, String fields) {
        site.apply("Migration", name, """
                source: {clusterRef: {name: es}}
                target: {external: {url: "%s", credentialsSecretName: login}}
                repository: {fs: {location: %s}}
                %s
                """.formatted(site.other().url(), site.folder(name), fields));
    }
}
