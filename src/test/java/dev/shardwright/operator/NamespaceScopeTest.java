package dev.shardwright.operator;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;

class NamespaceScopeTest {
    @Test
    void allNamespacesOrOneCanBeWatched() {
        assertThatCode(() -> NamespaceScope.check("elasticcluster", Set.of("JOSDK_ALL_NAMESPACES")))
                .doesNotThrowAnyException();
        assertThatCode(() -> NamespaceScope.check("elasticcluster", Set.of("search")))
                .doesNotThrowAnyException();
    }

    @Test
    void twoNamespacesAreRejected() {
        assertThatThrownBy(() -> NamespaceScope.check("elasticcluster", Set.of("search", "logs")))
                .hasMessageContainingAll("elasticcluster", "[logs, search]", "QUARKUS_OPERATOR_SDK_NAMESPACES");
    }
}
