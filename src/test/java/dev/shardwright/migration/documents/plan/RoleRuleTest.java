package dev.shardwright.migration.documents.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.NewIndex;
import dev.shardwright.fakes.FakeContent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which roles stop the copy of goods-1 to goods-2. */
class RoleRuleTest {
    private static final String ONLY_OLD = "indices: [{names: [goods-1], privileges: [read]}]";

    private static Optional<String> obstacle(String definition, String name, String role) {
        NewIndexBody next = NewIndexBody.of(
                new NewIndex("shop", "goods-2", FakeContent.json(definition).toString()), FakeContent.json("{}"));
        return new RoleRule("goods-1", next)
                .obstacle(List.of(Map.<String, JsonNode>entry(name, FakeContent.json(role))));
    }

    private static boolean stops(String entries) {
        return obstacle("{}", "shop", "indices: [" + entries + "]").isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{names: [goods, goods-1], privileges: [read]}",
                "{names: goods-1, privileges: monitor}",
                "{names: ['*-1'], privileges: [all]}",
                "{names: ['/goods-[01]/'], privileges: [write]}",
                "{names: ['/goods-(/'], privileges: [write]}",
                "{names: [goods-1], privileges: [read, write]}, {names: [goods-*], privileges: [read, index]}",
                "{names: [goods-1], privileges: [read], query: {term: {a: 1}}}, {names: [goods-2], privileges: [read]}",
                "{names: [goods-1], privileges: [read]}, {names: [goods-*], privileges: [read], query: {term: {a: 1}}}",
                "{names: [goods-1], privileges: [read], field_security: {grant: [a]}}, {names: [goods-2], privileges: [all]}"
            })
    void roleThatGetsOtherAnswersStops(String entries) {
        assertThat(stops(entries)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{names: [goods], privileges: [read, write]}",
                "{names: [goods-2], privileges: [read]}",
                "{names: [goods-1, goods-2], privileges: [read], query: {term: {a: 1}}}",
                "{names: ['goods-?'], privileges: [all]}",
                "{names: ['/~([.].*)/'], privileges: [read]}",
                "{names: [goods-1], privileges: [none]}",
                "{names: [goods-1], privileges: [READ, create_doc, delete]}, {names: [goods-2], privileges: [read, write]}",
                "{names: [goods-1], privileges: [monitor, 'indices:admin/get']}, {names: [goods-2], privileges: [all]}",
                "{names: [goods-1], privileges: [read], query: {term: {a: 1}}}, {names: ['*'], privileges: [read]}",
                "{names: [goods-1], privileges: [read], field_security: {grant: ['*']}}, {names: [goods-2], privileges: [read]}",
                "{names: [goods-1], privileges: [read], query: {term: {a: 1}}},"
                        + " {names: [goods-2], privileges: [read], query: '{\"term\": {\"a\": 1}}'}"
            })
    void roleThatGetsTheSameAnswersStopsNothing(String entries) {
        assertThat(stops(entries)).isFalse();
    }

    /** Each row is what Elasticsearch 9.3 answers. The last two only lose the refresh of a shard on another node. */
    @ParameterizedTest
    @CsvSource({
        "read,true",
        "write,true",
        "index,true",
        "create,true",
        "delete,true",
        "all,true",
        "create_doc,false",
        "view_index_metadata,false",
        "monitor,false",
        "maintenance,true",
        "manage,true"
    })
    void nameThatBecomesAnAliasLosesOnlySomePrivileges(String privilege, boolean stops) {
        assertThat(obstacle("aliases: {goods-1: {}}", "shop", ONLY_OLD.replace("read", privilege))
                        .isPresent())
                .isEqualTo(stops);
    }

    @ParameterizedTest
    @CsvSource({"roles.shop,false", "roles.*,false", "roles,false", "roles.sho,true", "mappings,true"})
    void dropOverrulesTheRolesThatItNames(String path, boolean stops) {
        assertThat(obstacle("drop: ['" + path + "']", "shop", ONLY_OLD).isPresent())
                .isEqualTo(stops);
    }

    @Test
    void builtInRolesAndThoseOfTheOperatorDoNotCount() {
        assertThat(obstacle("{}", "viewer", ONLY_OLD + "\nmetadata: {_reserved: true}"))
                .isEmpty();
        assertThat(obstacle("{}", "shardwright_snapshots", ONLY_OLD)).isEmpty();
        assertThat(obstacle("{}", "migration-reader", ONLY_OLD)).isPresent();
    }

    /** Each row is what Lucene 10.3 answers. */
    @ParameterizedTest
    @CsvSource(delimiterString = " ; ", textBlock = """
            goods-1                    ; goods-1  ; true
            goods\\-1                  ; goods-1  ; false
            g?ods\\-*                  ; goods-1  ; true
            goods.*                    ; goods-1  ; false
            /goods/                    ; goods-1  ; false
            /goods-\\d+/               ; goods-12 ; true
            /goods-<1-12>/             ; goods-07 ; true
            /goods-<01-12>/            ; goods-7  ; false
            /@&~(goods-2|[.].*)/       ; goods-2  ; false
            /@&~(goods-2|[.].*)/       ; goods-1  ; true
            /"goods-"[^2-9]{1,2}/      ; goods-10 ; true
            /go{3,}ds-1|#/             ; goods-1  ; false
            /(o*)*(g?){20}oods-1()/    ; goods-1  ; true
            """)
    void patternsMatchAsInElasticsearch(String pattern, String index, boolean matches) {
        assertThat(RolePattern.matches(pattern, index)).contains(matches);
    }

    @Test
    void deepPatternIsNotRead() {
        assertThat(RolePattern.matches("/" + "(".repeat(100_000) + "/", "goods-1"))
                .isEmpty();
    }
}
