package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSpecBuilder;
import dev.shardwright.api.snapshot.NewIndex;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.FakeIndex;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a copy finds the roles that would lose the index, and when it looks for them. */
class RolesOfACopyTest {
    private static final String ONLY_OLD = "{indices: [{names: [goods, goods-1], privileges: [read]}]}";
    private static final String BOTH = ONLY_OLD.replace("goods-1", "goods-*");
    private static final String STOP = "These roles do not allow the same on goods-2 as on goods-1: app.";

    private final DocumentWorld world =
            DocumentWorld.withinOneCluster(1, "goods-1", new NewIndex("shop", "goods-2", "{}"));
    private final FakeIndex old = world.add("goods-1");

    @BeforeEach
    void addTheAlias() {
        old.aliases.put("goods", true);
    }

    private void define(String place, String role) {
        switch (place) {
            case "API" -> world.sourceLayouts.roles.put("app", FakeContent.json(role));
            case "file" -> world.kubernetes.roles = "app: " + role;
            default -> declare(place, "clusterRef: {name: new}", role);
        }
    }

    private void declare(String name, String fields, String role) {
        world.kubernetes.add(Serialization.unmarshal(
                "metadata: {name: %s, namespace: ns}\nspec: {%s, roles: {app: %s}}".formatted(name, fields, role),
                ClusterContent.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"API", "file", "shop", "other"})
    void roleStopsTheCopyUntilItIsCorrected(String place) {
        define(place, ONLY_OLD);
        assertThat(world.run(60).result()).contains("CannotCopy", STOP, "roles.app");
        assertThat(world.source.indices).doesNotContainKey("goods-2");

        define(place, BOTH);

        assertThat(world.run(120).result()).startsWith("True Switched");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void roleThatComesDuringTheCopyStopsTheSwitch(boolean duringBlock) {
        world.afterOrder = order -> {
            if (old.isBlocked() == duringBlock) {
                define("API", ONLY_OLD);
            }
        };

        assertThat(world.run(60).result()).contains(STOP);
        assertThat(old.aliases).containsKey("goods");
        assertThat(old.isWritable()).isTrue();

        world.afterOrder = order -> {};
        define("API", BOTH);
        assertThat(world.run(180).result()).startsWith("True Switched");
    }

    @Test
    void rolesWithoutEffectStopNothing() {
        declare("elsewhere", "clusterRef: {name: staging}", ONLY_OLD);
        declare("tried", "clusterRef: {name: new}, dryRun: true", ONLY_OLD);

        assertThat(world.run(60).result()).startsWith("True Switched");
    }

    @Test
    void roleInTheFilesTakesPrecedence() {
        define("API", ONLY_OLD);
        define("file", BOTH);

        assertThat(world.run(60).result()).startsWith("True Switched");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dryRunJudgesTheRolesThatItWouldApply(boolean isCorrected) {
        define("API", isCorrected ? ONLY_OLD : BOTH);
        declare("shop", "clusterRef: {name: new}, dryRun: true", isCorrected ? BOTH : ONLY_OLD);
        Migration tried = world.copy();
        tried.setSpec(MigrationSpecBuilder.builder(tried.getSpec()).dryRun(true).build());
        world.change(tried);

        assertThat(world.run(60).status().checks().obstacles()).hasSize(isCorrected ? 0 : 1);
    }
}
