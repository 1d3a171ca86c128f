package dev.shardwright.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.fakes.FakeIndex;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A closed index that is due for deletion is opened, so that a snapshot can count it. */
class ReopenedIndexTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String SPEC = """
            clusterRef: {name: es}
            indices: [app-*]
            requireSnapshot: {scheduleName: nightly}
            rules: {closeAfter: 30d, deleteAfter: %s}
            """;

    private final LifecycleWorld world = new LifecycleWorld(SPEC.formatted("365d"));
    private final FakeIndex old = world.add("app-2024.02.01", 5);

    private void reopen() {
        old.open = false;
        world.takeSnapshot();
        world.runFor(HOUR);
        assertThat(old.open).isTrue();
    }

    @Test
    void itIsHiddenBeforeItIsOpened() {
        reopen();
        assertThat(old.hidden).isTrue();
        assertThat(world.cluster.changes).containsExactly("sets " + old.name, "opens " + old.name);
    }

    @Test
    void itIsAsBeforeIfTheDeletionIsPostponed() {
        reopen();
        world.edit(SPEC.formatted("3650d"));
        world.runFor(HOUR);
        assertThat(old.open).isFalse();
        assertThat(old.hidden).isFalse();
        assertThat(old.settings).doesNotContainKey(IndexDetails.REOPENED);
    }

    @Test
    void oneThatItsOwnerHasHiddenStaysHidden() {
        old.hidden = true;
        String named = SPEC.replace("app-*", old.name);
        world.edit(named.formatted("365d"));
        reopen();
        world.edit(named.formatted("3650d"));
        world.runFor(HOUR);
        assertThat(world.cluster.changes).containsExactly("opens " + old.name, "closes " + old.name);
    }
}
