package dev.shardwright.operator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapTrimTest {
    private static final long MEBI = 1 << 20;

    private long committed = 100 * MEBI;
    private int collections;
    private final HeapTrim trim = new HeapTrim(() -> committed, this::collect);

    private void collect() {
        collections++;
        committed = 50 * MEBI;
    }

    @Test
    void collectsOnceAfterTheStart() {
        trim.check();
        assertThat(collections).isOne();
        trim.check();
        assertThat(collections).as("no second collection").isOne();
    }

    @Test
    void collectsAgainWhenTheHeapHasGrown() {
        trim.check();
        committed = 56 * MEBI;
        trim.check();
        assertThat(collections).as("the heap grew by less than 10 % plus 2 MiB").isOne();
        committed = 58 * MEBI;
        trim.check();
        assertThat(collections).isEqualTo(2);
    }

    @Test
    void doesNotCollectAgainWhenTheHeapDoesNotShrink() {
        HeapTrim full = new HeapTrim(() -> 300 * MEBI, () -> collections++);
        full.check();
        full.check();
        assertThat(collections).isOne();
    }
}
