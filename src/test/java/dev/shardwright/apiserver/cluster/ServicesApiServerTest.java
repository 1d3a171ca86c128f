package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Services for clients. */
@Controllers({ElasticCluster.class, Kibana.class})
class ServicesApiServerTest extends OperatorTest {
    private static final String BALANCER = "type: LoadBalancer, loadBalancerClass: example.com/a";
    private static final String RANGES = BALANCER + ", loadBalancerSourceRanges: [10.0.0.0/8]";

    @Test
    void serviceOfAPoolComesAndGoesWithTheSpec() {
        String more = "- {name: more, replicas: 1, roles: [], storage: {size: 1Gi}, service: {}}\n";
        create("es", withDataService("{annotations: {a: b}}") + more);
        patiently().until(() -> service("es-data-pool") != null && service("es-more-pool") != null);
        assertThat(service("es-data-pool").getSpec().getSelector()).isEqualTo(Labels.selector("es", "data"));
        assertThat(service("es-data-pool").getMetadata().getAnnotations()).containsEntry("a", "b");
        assertNoMoreWrites();

        String certificate = secret("es-http-certs").getData().get("tls.crt");
        long generation = statefulSet("es-data").getMetadata().getGeneration();
        update("es", SMALL);
        patiently().until(() -> service("es-data-pool") == null && service("es-more-pool") == null);
        assertThat(client.services().inNamespace(namespace).list().getItems())
                .extracting(service -> service.getMetadata().getName())
                .containsExactly("es-http", "es-nodes");
        assertThat(secret("es-http-certs").getData().get("tls.crt")).isNotEqualTo(certificate);
        assertThat(statefulSet("es-data").getMetadata().getGeneration()).isEqualTo(generation);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void sourceRangesAreSetAndRemoved() {
        List<String> services = List.of("es-http", "es-data-pool", "ui-kibana-http");
        create("es", withDataService("{" + RANGES + "}") + "http: {service: {" + RANGES + "}}");
        applyKibana(RANGES);
        patiently().untilAsserted(() -> assertThat(services).allSatisfy(name -> {
            assertThat(service(name).getSpec().getLoadBalancerSourceRanges()).containsExactly("10.0.0.0/8");
            assertThat(service(name).getSpec().getLoadBalancerClass()).isEqualTo("example.com/a");
        }));
        assertNoMoreWrites();

        update("es", withDataService("{" + BALANCER + "}") + "http: {service: {" + BALANCER + "}}");
        applyKibana(BALANCER);
        patiently().untilAsserted(() -> assertThat(services)
                .allSatisfy(name -> assertThat(service(name).getSpec().getLoadBalancerSourceRanges())
                        .isEmpty()));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void nodePortAndTrafficPolicyAreSetOnEveryService() {
        String service = "type: NodePort, externalTrafficPolicy: Local, nodePort: ";
        create("es", withDataService("{" + service + "30011}") + "http: {service: {" + service + "30010}}");
        applyKibana(service + "30012");
        patiently().untilAsserted(() -> assertThat(List.of("es-http", "es-data-pool", "ui-kibana-http"))
                .map(this::outside)
                .containsExactly("30010 Local", "30011 Local", "30012 Local"));
        assertNoMoreWrites();

        update("es", SMALL + "http: {service: {type: NodePort}}");
        patiently().untilAsserted(() -> assertThat(outside("es-http")).isEqualTo("30010 Cluster"));
        update("es", SMALL);
        patiently().untilAsserted(() -> assertThat(outside("es-http")).isEqualTo("null null"));
    }

    @Test
    void patchedNodePortAndTrafficPolicyStay() {
        create("es", SMALL + "http: {service: {type: NodePort}}");
        patiently().until(() -> service("es-http") != null);
        client.resource(service("es-http")).edit(live -> {
            live.getSpec().getPorts().getFirst().setNodePort(30020);
            live.getSpec().setExternalTrafficPolicy("Local");
            return live;
        });
        update("es", SMALL + "http: {service: {type: LoadBalancer}}");
        patiently().until(() -> service("es-http").getSpec().getType().equals("LoadBalancer"));
        assertThat(outside("es-http")).isEqualTo("30020 Local");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void nodePortThatIsTakenOrOutOfRangeIsReported() {
        String service = "{type: NodePort, nodePort: 30030}";
        create("es", withDataService(service) + "http: {service: " + service + "}");
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getMessage())
                .contains("Service es-data-pool", "nodePort", "30030", "already allocated"));
        update("es", SMALL + "http: {service: {type: NodePort, nodePort: 80}}");
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getMessage())
                .contains("Service es-http", "nodePort", "30000-32767"));
        assertThat(outside("es-http")).isEqualTo("30030 Cluster");
    }

    private String outside(String name) {
        Service service = service(name);
        return service == null
                ? "missing"
                : service.getSpec().getPorts().getFirst().getNodePort() + " "
                        + service.getSpec().getExternalTrafficPolicy();
    }

    /** The CRD cannot refuse this: the operator has not seen the type ClusterIP in between. */
    @Tag(SuiteShare.FULL)
    @Test
    void serviceWithAnotherClassIsReportedAndCanBeReplaced() {
        create("es", SMALL + "http: {service: {" + BALANCER + "}}");
        patiently().until(() -> service("es-http") != null);
        update("es", SMALL + "paused: true");
        update("es", SMALL + "http: {service: {type: LoadBalancer, loadBalancerClass: b}}");
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getMessage())
                .contains("Service es-http", "loadBalancerClass", "Delete the Service"));

        client.resource(service("es-http")).delete();
        patiently().until(() -> "b".equals(service("es-http").getSpec().getLoadBalancerClass()));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void poolsAreSelectedByALabelThatRunningPodsGet() {
        create("es", SMALL);
        patiently().until(() -> statefulSet("es-data") != null && statefulSet("es-master") != null);
        Pod master = podOf(statefulSet("es-master"));
        Pod data = podOf(statefulSet("es-data"));
        makeReady(master);
        String revision = statefulSet("es-data").getMetadata().getAnnotations().get(Labels.REVISION);

        update("es", SMALL + "http: {service: {pools: [data]}}");
        patiently().until(() -> labels(data).containsKey(Labels.SERVES_HTTP));
        catchUp();
        assertThat(List.of(isSelected(master), isSelected(data))).containsOnly(true);
        assertThat(statefulSet("es-data").getSpec().getTemplate().getMetadata().getLabels())
                .containsEntry(Labels.SERVES_HTTP, "true");

        makeReady(data);
        patiently().until(() -> isSelected(data) && !isSelected(master));
        assertNoMoreWrites();

        update("es", SMALL + "http: {service: {pools: [master]}}");
        patiently().until(() -> isSelected(master) && !isSelected(data));

        update("es", SMALL);
        patiently().until(() -> !labels(master).containsKey(Labels.SERVES_HTTP));
        assertThat(List.of(isSelected(master), isSelected(data))).containsOnly(true);
        assertThat(statefulSet("es-master")
                        .getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getLabels())
                .doesNotContainKey(Labels.SERVES_HTTP);
        assertThat(statefulSet("es-data").getMetadata().getAnnotations()).containsEntry(Labels.REVISION, revision);
    }

    private static String withDataService(String service) {
        return SMALL.replace("roles: [data]", "roles: [data], service: " + service);
    }

    private void applyKibana(String service) {
        client.resource("apiVersion: shardwright.dev/v1alpha1\nkind: Kibana\nmetadata: {name: ui}\n"
                        + "spec: {clusterRef: {name: es}, http: {service: {" + service + "}}}")
                .inNamespace(namespace)
                .serverSideApply();
    }

    private void assertNoMoreWrites() {
        settle();
        long mark = server.auditLog().mark();
        touch(service("es-http"), 1);
        catchUp();
        assertThat(writes(mark)).isEmpty();
    }

    private void makeReady(Pod pod) {
        editStatus(pod, live -> new PodBuilder(live)
                .editStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build());
    }

    private boolean isSelected(Pod pod) {
        return labels(pod)
                .entrySet()
                .containsAll(service("es-http").getSpec().getSelector().entrySet());
    }

    private Map<String, String> labels(Pod pod) {
        return client.resource(pod).get().getMetadata().getLabels();
    }

    private Service service(String name) {
        return client.services().inNamespace(namespace).withName(name).get();
    }
}
