package dev.shardwright.e2e.harness;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentSpec.DeletionPolicy;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.e2e.harness.external.InstanceMetadata;
import dev.shardwright.e2e.harness.observe.ObjectReach;
import dev.shardwright.e2e.harness.run.ClassRun;
import dev.shardwright.e2e.harness.run.TestRun;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Assumptions;

/** A namespace that belongs to one test. */
public final class TestNamespace implements AutoCloseable {
    private static final List<TestNamespace> OPEN = new CopyOnWriteArrayList<>();
    private static final List<TestNamespace> DELETED = new CopyOnWriteArrayList<>();
    private static final Duration REMOVAL = Duration.ofMinutes(4);
    private static final String FIELD_MANAGER = "e2e";
    private static final String POD_SECURITY = "pod-security.kubernetes.io/enforce";

    private final KubernetesClient client;
    private final String name;

    public TestNamespace(KubernetesClient client, String name) {
        this.client = client;
        this.name = name;
    }

    public static TestNamespace create(KubernetesClient client, String prefix) {
        return createNamed(client, newName(prefix));
    }

    static String newName(String prefix) {
        String suffix = Integer.toString(ThreadLocalRandom.current().nextInt(36 * 36 * 36 * 36), 36);
        return TestRun.namespace("e2e-" + prefix + "-" + suffix);
    }

    static TestNamespace createNamed(KubernetesClient client, String name) {
        TestNamespace namespace = new TestNamespace(client, name);
        namespace.create();
        return namespace;
    }

    private void create() {
        Namespace object = new NamespaceBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels(TestRun.LABEL, TestRun.LABEL_VALUE)
                // By default, a node has a privileged init container.
                .addToLabels(POD_SECURITY, "privileged")
                .addToAnnotations(TestRun.PROCESS, TestRun.PROCESS_ID)
                .endMetadata()
                .build();
        client.namespaces().resource(object).create();
        OPEN.add(this);
    }

    /** Deletes it with all its objects, and creates an empty one of the same name. */
    public void recreate() {
        close();
        create();
    }

    /** Deletes the namespaces that an interrupted run left behind. Those of a run that goes on stay. */
    public static void sweep(KubernetesClient client) {
        for (Namespace left :
                client.namespaces().withLabel(TestRun.LABEL).list().getItems()) {
            String process = left.getMetadata().getAnnotations().get(TestRun.PROCESS);
            if (process != null && ProcessHandle.of(Long.parseLong(process)).isPresent()) {
                continue;
            }
            TestNamespace namespace =
                    new TestNamespace(client, left.getMetadata().getName());
            Console.print("left over by an earlier run: namespace " + namespace.name);
            OPEN.add(namespace);
            namespace.close();
        }
    }

    static List<TestNamespace> open() {
        return List.copyOf(OPEN);
    }

    public String name() {
        return name;
    }

    public Optional<Pod> pod(String pod) {
        return Optional.ofNullable(
                client().pods().inNamespace(name()).withName(pod).get());
    }

    public KubernetesClient client() {
        return client;
    }

    /** Sets the Pod Security level that the API server enforces here. */
    public TestNamespace enforce(String level) {
        client.namespaces().withName(name).edit(n -> new NamespaceBuilder(n)
                .editMetadata()
                .addToLabels(POD_SECURITY, level)
                .endMetadata()
                .build());
        return this;
    }

    /** Skips the test if the default storage class does not allow volume expansion. */
    public TestNamespace requireVolumeExpansion() {
        boolean growing = client.storage().v1().storageClasses().list().getItems().stream()
                .filter(c -> "true"
                        .equals(c.getMetadata().getAnnotations().get("storageclass.kubernetes.io/is-default-class")))
                .anyMatch(c -> Boolean.TRUE.equals(c.getAllowVolumeExpansion()));
        Assumptions.assumeTrue(growing, "needs a default storage class with allowVolumeExpansion");
        return this;
    }

    /** Applies a cluster as kubectl apply --server-side does. */
    public Cluster apply(ClusterManifest manifest) {
        apply(manifest.yaml());
        return new Cluster(this, manifest.name());
    }

    /** Applies objects of any kind. Objects without a namespace are created in this one. */
    public List<HasMetadata> apply(String yaml) {
        return read(yaml).stream().map(this::apply).toList();
    }

    List<HasMetadata> read(Path file) {
        try {
            return read(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<HasMetadata> read(String yaml) {
        return client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .items();
    }

    /**
     * Applies one object, in this namespace if it names no other. On the Kubernetes of a user, it skips the test if the
     * object has an effect outside this namespace.
     */
    public HasMetadata apply(HasMetadata item) {
        if (!LocalKubernetes.isTarget()) {
            Optional<String> effect = ObjectReach.beyond(name, item);
            Assumptions.assumeTrue(
                    effect.isEmpty(), () -> effect.orElseThrow() + ", so it runs only on a Kubernetes of dev/");
        }
        String namespace = item.getMetadata().getNamespace();
        boolean clusterWide = "Namespace".equals(item.getKind());
        var resource = client.resource(forImage(item));
        var placed = clusterWide ? resource : resource.inNamespace(namespace == null ? name : namespace);
        Optional<ClassRun> run = ClassRun.current();
        if (run.isPresent() && "ElasticCluster".equals(item.getKind()) && placed.get() == null) {
            run.get().awaitRoom(name, nodes(item));
        }
        return placed.fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply();
    }

    private static int nodes(HasMetadata cluster) {
        JsonNode pools = Serialization.unmarshal(Serialization.asJson(cluster), JsonNode.class)
                .at("/spec/nodePools");
        return pools.valueStream()
                .mapToInt(pool -> pool.path("replicas").asInt())
                .sum();
    }

    private static HasMetadata forImage(HasMetadata item) {
        if (!ElasticsearchImage.hasRealModules() || !"ElasticCluster".equals(item.getKind())) {
            return item;
        }
        JsonNode cluster = Serialization.unmarshal(Serialization.asJson(item), JsonNode.class);
        InstanceMetadata.turnOff(cluster);
        return Serialization.unmarshal(cluster.toString(), GenericKubernetesResource.class);
    }

    /** The name that a Service of the type ExternalName points to. */
    public String externalName(String service) {
        return client.services()
                .inNamespace(name)
                .withName(service)
                .require()
                .getSpec()
                .getExternalName();
    }

    /** Applies a Secret with these keys and texts. */
    public void applySecret(String secret, Map<String, String> texts) {
        apply(new SecretBuilder()
                .withNewMetadata()
                .withName(secret)
                .endMetadata()
                .withStringData(texts)
                .build());
    }

    /** The decoded value of a key in a Secret. */
    public String secret(String secret, String key) {
        String encoded = client.secrets()
                .inNamespace(name)
                .withName(secret)
                .require()
                .getData()
                .get(key);
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    /** The lines in the log of a pod with one container. */
    public List<String> log(String pod) {
        return client.pods().inNamespace(name).withName(pod).getLog().lines().toList();
    }

    public Cluster cluster(String cluster) {
        return new Cluster(this, cluster);
    }

    /** Deletes it, and waits until it is gone. */
    @Override
    public void close() {
        delete();
        if (DELETED.contains(this)) {
            awaitGone();
        }
    }

    /** Waits for the end of its deletion. A namespace of this name that is not being deleted is a new one. */
    public void awaitGone() {
        try {
            Waiting.until("namespace " + name + " gone", REMOVAL, this::pods, () -> {
                Namespace found = client.namespaces().withName(name).get();
                return found == null || !found.isMarkedForDeletion();
            });
        } finally {
            // A namespace that stays fails its own class, and no later one.
            DELETED.removeIf(deleted -> deleted.name.equals(name));
        }
    }

    /** Waits until all deleted namespaces are gone. Until then, the operator can write to remove its finalizers. */
    public static void awaitDeleted() {
        DELETED.forEach(TestNamespace::awaitGone);
    }

    /** Deletes it, and waits only until its pods are gone. The class fails at its end if the namespace still exists. */
    public void delete() {
        if (!OPEN.remove(this)) {
            return;
        }
        // A Migration that blocks writes keeps its finalizer until its source accepts them again.
        client.resources(Migration.class).inNamespace(name).list().getItems().stream()
                .filter(m ->
                        m.getStatus() != null && !m.getStatus().blockedIndices().isEmpty())
                .forEach(this::forceDeletion);
        // The pods go first, and a ClusterContent would wait five minutes to remove its objects from an external
        // cluster.
        client.resources(ClusterContent.class).inNamespace(name).list().getItems().stream()
                .filter(content -> content.getSpec().external() != null
                        && content.getSpec().deletionPolicy() == DeletionPolicy.Delete)
                .forEach(content -> client.resource(content)
                        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"deletionPolicy\": \"Retain\"}}"));
        // Delete the pods first: if a deleted namespace has running pods, Kubernetes checks it again only after half of
        // their grace period. Their data is no longer needed, so they get a grace period of one second.
        client.resources(Kibana.class).inNamespace(name).delete();
        client.resources(ElasticCluster.class).inNamespace(name).delete();
        client.apps().statefulSets().inNamespace(name).delete();
        client.apps().deployments().inNamespace(name).delete();
        client.apps().daemonSets().inNamespace(name).delete();
        client.pods().inNamespace(name).withGracePeriod(1).delete();
        Waiting.until("no pods left in " + name, REMOVAL, this::pods, this::isEmpty);
        client.namespaces().withName(name).delete();
        DELETED.add(this);
    }

    private void forceDeletion(Migration migration) {
        client.resource(migration).patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"metadata": {"annotations": {"%s": "true"}}}""".formatted(Labels.FORCE_DELETE));
    }

    private boolean isEmpty() {
        return client.resources(ElasticCluster.class)
                        .inNamespace(name)
                        .list()
                        .getItems()
                        .isEmpty()
                && client.pods().inNamespace(name).list().getItems().isEmpty();
    }

    private String pods() {
        return client.pods().inNamespace(name).list().getItems().size() + " pods left";
    }
}
