package dev.shardwright.server;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a class whose tests get a {@link Site} as a parameter. They share the server with other classes, so each name
 * in Elasticsearch comes from {@link Site#name}, unless the class is marked with {@link WholeCluster}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag(ServerTest.TAG)
@ResourceLock(value = ServerTest.TAG, mode = ResourceAccessMode.READ)
@ExtendWith(Sites.class)
public @interface ServerTest {
    String TAG = "server";

    /** The tag of tests that {@code make test-server} also runs on each earlier major version. */
    String EACH_MAJOR = "server-each-major";
}
