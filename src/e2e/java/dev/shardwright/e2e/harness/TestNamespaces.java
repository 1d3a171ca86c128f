package dev.shardwright.e2e.harness;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;

/** Makes the namespaces of a test and removes them, and everything in them, when the test is over. */
public final class TestNamespaces implements AutoCloseable {
    private final KubernetesClient client;
    private final List<TestNamespace> namespaces = new ArrayList<>();

    TestNamespaces(KubernetesClient client) {
        this.client = client;
    }

    /** A new, empty namespace whose name begins so. */
    public TestNamespace open(String prefix) {
        TestNamespace namespace = TestNamespace.create(client, prefix);
        namespaces.add(namespace);
        return namespace;
    }

    /** A namespace that exists, and stays. */
    public TestNamespace existing(String name) {
        return new TestNamespace(client, name);
    }

    @Override
    public void close() {
        namespaces.reversed().forEach(TestNamespace::delete);
    }
}
