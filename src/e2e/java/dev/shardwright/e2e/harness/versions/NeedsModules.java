package dev.shardwright.e2e.harness.versions;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Marks a test or a class that needs Elastic's own modules. A run whose image lacks one of them skips it. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("real-modules")
@ExtendWith(RealModules.class)
public @interface NeedsModules {
    /** The names of folders in {@code modules} of the official image, such as {@code x-pack-ilm}. */
    String[] value();
}
