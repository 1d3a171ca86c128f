package dev.shardwright.server.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import org.junit.jupiter.api.Test;

@ServerTest
class CopyOfAnIndexTest {
    @Test
    void theAliasMovesToACopyWithAnotherType(Site site) {
        String goods = site.name("goods");
        String first = "%1$s-1: {mappings: {properties: {n: {type: keyword}}}, aliases: {%1$s: {}}}";
        String second = "%1$s-2: {copyFrom: %1$s-1, mappings: {properties: {n: {type: long}}}, aliases: {%1$s: {}}}";
        site.apply("ClusterContent", goods, "clusterRef: {name: es}\nindices: {" + first.formatted(goods) + "}");
        site.await(ClusterContent.class, goods, "Ready", "True", "Applied");
        site.elastic().index(goods, 100);

        site.apply("ClusterContent", goods, "clusterRef: {name: es}\nindices: {" + second.formatted(goods) + "}");
        site.await(ClusterContent.class, goods, "Ready", "True", "Applied");

        assertThat(site.elastic().get("/" + goods + "/_alias").fieldNames())
                .toIterable()
                .containsExactly(goods + "-2");
        assertThat(site.elastic()
                        .get("/" + goods + "/_count?q=n:%3E9")
                        .path("count")
                        .asInt())
                .isEqualTo(90);
        site.until(
                "the end of the Migration and of its logins",
                () -> site.all(Migration.class).isEmpty()
                        && site.all(ElasticUser.class).isEmpty()
                        && site.all(ClusterContent.class).size() == 1);
    }
}
