package dev.shardwright.apiserver.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.base.kubernetes.apply.ClientKubernetesApi;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Specs that the CRD accepts, and about which only the operator decides. */
@Controllers(ElasticCluster.class)
class OperatorChecksApiServerTest extends OperatorTest {
    private static final String SPEC = """
            version: 8.19.21
            nodePools:
            - {name: all, replicas: 1, storage: {size: 1Gi}, %s}
            """;

    private static final String VALID = SPEC.formatted("roles: [master, data]");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "roles: [master, data], resources: {limits: {gpu: 1}} | resources.limits[gpu]",
                "roles: [master, data], podTemplate: {spec: {dnsPolicy: Mine}} | spec.template.spec.dnsPolicy",
                "roles: [master, data_content] | no pool has the role data_hot or data",
                "roles: [master, data], resources: {requests: {memory: 3Gi}, limits: {memory: 2147483648}}"
                        + " | resources.requests.memory: 3Gi is more than the limit 2Gi"
            })
    void refusedSpecGetsNoPodsUntilItIsCorrected(String pool, String message) {
        create("es", SPEC.formatted(pool));
        patiently().untilAsserted(() -> assertThat(messages("Stalled")).anyMatch(m -> m.contains(message)));
        settle();
        assertThat(messages("Stalled")).anyMatch(m -> m.contains(message));
        assertThat(children("es")).noneMatch(StatefulSet.class::isInstance);

        client.resource(live("es")).unlock().edit(cluster -> {
            cluster.setSpec(Serialization.unmarshal(VALID, ElasticClusterSpec.class));
            return cluster;
        });
        patiently().untilAsserted(() -> assertThat(children("es")).anyMatch(StatefulSet.class::isInstance));
    }

    /** Before Kubernetes 1.34, the operator validates pods with the dry run of a Deployment. */
    @Tag(SuiteShare.FULL)
    @Test
    void aQuotaThatForbidsDeploymentsDoesNotStopACluster() {
        ResourceQuota quota = client.resource(new ResourceQuotaBuilder()
                        .withNewMetadata()
                        .withName("no-deployments")
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewSpec()
                        .addToHard("count/deployments.apps", new Quantity("0"))
                        .endSpec()
                        .build())
                .create();
        client.resource(quota).editStatus(live -> live.edit()
                .withNewStatus()
                .withHard(live.getSpec().getHard())
                .withUsed(live.getSpec().getHard())
                .endStatus()
                .build());
        create("es", VALID);
        patiently().untilAsserted(() -> assertThat(children("es")).anyMatch(StatefulSet.class::isInstance));
    }

    private List<String> messages(String type) {
        ElasticCluster cluster = live("es");
        return cluster.getStatus() == null
                ? List.of()
                : cluster.getStatus().conditions().stream()
                        .filter(condition -> condition.getType().equals(type))
                        .map(Condition::getMessage)
                        .toList();
    }

    /** No document of Kubernetes promises this, so each supported version is asked. */
    @Test
    void applyOfANewObjectCreatesItAndChangesNoExistingOne() {
        ClientKubernetesApi api = new ClientKubernetesApi(client);
        assertThat(api.applyNew(configMap("first")).getData()).containsEntry("key", "first");

        assertThatThrownBy(() -> api.applyNew(configMap("second")))
                .isInstanceOfSatisfying(KubernetesClientException.class, e -> assertThat(e.getCode())
                        .isEqualTo(409));
        assertThat(api.read(configMap("")).orElseThrow().getData()).containsEntry("key", "first");
    }

    private ConfigMap configMap(String value) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("new")
                .endMetadata()
                .addToData("key", value)
                .build();
    }
}
