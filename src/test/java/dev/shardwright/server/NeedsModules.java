package dev.shardwright.server;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a {@link ServerTest} or one of its tests that is skipped if the distribution lacks one of these modules. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface NeedsModules {
    /** Our own plugin, which only the server from Maven Central has. */
    String TEST_PLUGIN = "shardwright-test-modules";

    /** The names of folders in {@code modules} or {@code plugins}, such as {@code x-pack-ilm}. */
    String[] value();
}
