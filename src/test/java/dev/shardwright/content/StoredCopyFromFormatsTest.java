package dev.shardwright.content;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.snapshot.StoredSamples;
import org.junit.jupiter.api.Test;

/** What releases have stored for an index with copyFrom. */
class StoredCopyFromFormatsTest {
    /** With another name or revision, an operator that is upgraded during a copy would begin it again. */
    @Test
    void migrationForCopyFrom() {
        String old = "goods-1: {aliases: {goods: {}}}";
        ContentWorld world = new ContentWorld("indices: {" + old + "}");
        world.settle();

        world.edit("indices: {" + old + ", goods-2: {copyFrom: goods-1, aliases: {goods: {}}}}")
                .settle();

        Migration copy = world.kubernetes.all(Migration.class).findFirst().orElseThrow();
        StoredSamples.assertWritten("copyFrom.name", copy.getMetadata().getName());
        StoredSamples.assertWritten(
                "copyFrom.revision", Labels.annotation(copy, Labels.REVISION).orElseThrow());
    }
}
