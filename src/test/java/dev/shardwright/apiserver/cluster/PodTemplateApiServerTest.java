package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Manifests that people bring from other charts and operators. */
@DisplayName("podTemplate is applied as written, or refused")
@Controllers(ElasticCluster.class)
class PodTemplateApiServerTest extends OperatorTest {
    private static final String POOL = """
            version: 8.19.21
            %s
            nodePools:
            - name: all
              replicas: 1
              roles: [master, data]
              storage: {size: 1Gi}
              %s
            """;

    private static String spec(String fields, String poolFields) {
        return POOL.formatted(fields, poolFields);
    }

    private static String container(String fields) {
        return "podTemplate: {spec: {containers: [{name: elasticsearch, " + fields + "}]}}";
    }

    private PodTemplateSpec template(String cluster) {
        patiently()
                .untilAsserted(() -> assertThat(statefulSet(cluster + "-all")).isNotNull());
        return statefulSet(cluster + "-all").getSpec().getTemplate();
    }

    private static Container initContainer(PodTemplateSpec template, String name) {
        return template.getSpec().getInitContainers().stream()
                .filter(c -> c.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void refused(String cluster, String... words) {
        patiently().untilAsserted(() -> assertThat(condition(cluster, "Stalled"))
                .satisfies(c -> assertThat(c.getReason()).isEqualTo("InvalidPodTemplate"))
                .satisfies(c -> assertThat(c.getMessage()).contains(words)));
        assertThat(children(cluster)).isEmpty();
    }

    @Test
    @DisplayName("settings and the password in variables are refused, and the message names the fix")
    void variables() {
        create("u6", spec("", container("env: [{name: cluster.initial_master_nodes, value: u6-all-0}]")));
        create("u18", spec("", container("env: [{name: ELASTIC_PASSWORD, value: x}]")));
        refused("u6", "`cluster.initial_master_nodes`", "the operator sets it");
        refused("u18", "`ELASTIC_PASSWORD`", "in the Secret <cluster>-elastic-user");
    }

    @Test
    @DisplayName("memory in podTemplate: the heap size is derived from it")
    void memory() {
        create("es", spec("", container("resources: {requests: {memory: 700Mi}, limits: {memory: 700Mi}}")));
        assertThat(template("es").getMetadata().getAnnotations().get(Labels.FILE + "heap.options"))
                .contains("-Xmx350m");
    }

    @Test
    @DisplayName("init containers from the manuals get the Elasticsearch image, and run as root if requested")
    void initContainers() {
        create("es", spec("", """
                podTemplate: {spec: {initContainers: [
                    {name: sysctl, securityContext: {privileged: true, runAsUser: 0}, command: [sysctl, -w, vm.max_map_count=262144]}]}}
                """.strip()));
        PodTemplateSpec template = template("es");
        Container sysctl = initContainer(template, "sysctl");
        assertThat(sysctl.getImage())
                .isEqualTo(template.getSpec().getContainers().getFirst().getImage());
        assertThat(sysctl.getSecurityContext().getRunAsNonRoot()).isFalse();
        assertThat(template.getSpec().getSecurityContext().getRunAsNonRoot()).isTrue();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("plugins: an installer whose result would be lost is refused, spec.plugins installs them")
    void plugins() {
        create("lost", spec("", """
                podTemplate: {spec: {initContainers: [
                    {name: install, command: [sh, -c, bin/elasticsearch-plugin install --batch analysis-icu]}]}}
                """.strip()));
        refused("lost", "init container install", "use spec.plugins");

        create("es", spec("plugins: [analysis-icu]", ""));
        PodTemplateSpec template = template("es");
        assertThat(initContainer(template, Names.PLUGINS_CONTAINER).getArgs()).containsExactly("analysis-icu");
        assertThat(template.getSpec().getContainers().getFirst().getVolumeMounts())
                .anyMatch(m -> m.getMountPath().equals("/usr/share/elasticsearch/plugins"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a ResourceQuota with limits.cpu accepts the pods")
    void quota() {
        Map<String, Quantity> hard = Map.of("limits.cpu", new Quantity("8"), "limits.memory", new Quantity("8Gi"));
        create("es", spec("plugins: [analysis-icu]", "resources: {limits: {cpu: 1, memory: 1Gi}}"));
        PodTemplateSpec template = template("es");
        ResourceQuota quota = client.resource(new ResourceQuotaBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("quota")
                        .endMetadata()
                        .withNewSpec()
                        .withHard(hard)
                        .endSpec()
                        .build())
                .create();
        // Sets the status, as the quota controller does.
        client.resource(new ResourceQuotaBuilder(quota)
                        .withNewStatus()
                        .withHard(hard)
                        .withUsed(Map.of("limits.cpu", new Quantity("0"), "limits.memory", new Quantity("0")))
                        .endStatus()
                        .build())
                .updateStatus();
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withGenerateName("es-")
                .endMetadata()
                .withSpec(template.getSpec())
                .editSpec()
                .addNewVolume()
                .withName(Names.DATA_VOLUME)
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume()
                .endSpec()
                .build();
        Pod unlimited = new PodBuilder(pod)
                .editSpec()
                .editMatchingInitContainer(c -> c.getName().equals(Names.PREPARE_CONTAINER))
                .withResources(null)
                .endInitContainer()
                .endSpec()
                .build();
        patiently().untilAsserted(() -> assertThatThrownBy(
                        () -> client.resource(unlimited).create())
                .hasMessageContaining("must specify limits.cpu for: prepare"));
        assertThat(client.resource(pod).create()).isNotNull();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("OpenShift: the platform sets user and volume group")
    void openShift() {
        create("es", spec("podUser: Platform\nkernel: {maxMapCount: {mode: DisableMmap}}", ""));
        PodTemplateSpec template = template("es");
        PodSecurityContext pod = template.getSpec().getSecurityContext();
        assertThat(pod.getRunAsUser()).isNull();
        assertThat(pod.getFsGroup()).isNull();
        assertThat(pod.getRunAsNonRoot()).isTrue();
        assertThat(template.getSpec().getContainers())
                .allMatch(c -> c.getSecurityContext().getRunAsUser() == null);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("an anti-affinity rule of the user and that of the operator stay two rules")
    void affinity() {
        create("es", spec("placement: {spread: Required}", """
                podTemplate: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
                    {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: broker}}}]}}}}
                """.strip()));
        Affinity affinity = template("es").getSpec().getAffinity();
        assertThat(affinity.getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution())
                .extracting(term -> term.getLabelSelector().getMatchLabels())
                .containsExactlyInAnyOrder(Labels.selector("es"), Map.of("app", "broker"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("the same quantities in another notation restart nothing")
    void notation() {
        String resources = "resources: {requests: {cpu: %s, memory: %s}, limits: {memory: %s}}";
        create("es", spec("", resources.formatted("0.5", "2048Mi", "2147483648") + "\n  heap: 1024Mi"));
        String revision = template("es").getMetadata().getAnnotations().get(Labels.REVISION);
        settle();
        long mark = server.auditLog().mark();
        for (String pool : List.of(
                resources.formatted("500m", "2Gi", "2Gi") + "\n  heap: 1Gi",
                resources.formatted("'0.5'", "2Gi", "'2147483648'") + "\n  heap: 0.5Gi")) {
            update("es", spec("", pool.replace("0.5Gi", "1048576Ki")));
            settle();
        }
        assertThat(template("es").getMetadata().getAnnotations()).containsEntry(Labels.REVISION, revision);
        assertThat(writes(mark)).noneMatch(c -> c.resource().equals("statefulsets"));
    }
}
