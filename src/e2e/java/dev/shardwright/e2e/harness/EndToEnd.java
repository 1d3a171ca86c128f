package dev.shardwright.e2e.harness;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test against a real cluster. Its methods take what they need as parameters: {@link TestNamespaces} for namespaces, {@link
 * Operator}, {@link AuditLog}, {@link Hosts}, {@link Figures}, {@link SharedCluster}, {@link LocalKubernetes}. A failure leaves a dump under
 * target/e2e.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Harness.class)
public @interface EndToEnd {
    /** For {@code @Order}: classes that take long start first, so that the others run beside them. */
    int LONGEST = 1;

    int LONG = 2;

    /** For {@code @Tag}: the test counts requests or compares times, so namespaces of earlier tests must be gone. */
    String MEASURES = "measures";
}
