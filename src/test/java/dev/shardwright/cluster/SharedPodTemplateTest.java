package dev.shardwright.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.resources.pod.PkiRealm;
import dev.shardwright.cluster.resources.revision.Revision;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerResizePolicy;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** spec.podTemplate applies to all pools, and a pool wins. */
class SharedPodTemplateTest {
    private static final String SPEC = """
            version: 8.19.21
            podTemplate: %s
            nodePools:
            - {name: master, replicas: 3, roles: [master], storage: {size: 1Gi}, %s}
            - {name: data, replicas: 2, roles: [data], storage: {size: 1Gi}, %s}
            """;
    private static final Observation SEEN =
            Scene.running("master 3 master", "data 2 data").observe();

    @Test
    void eachPoolGetsItAndItsOwnValuesWin() {
        ElasticCluster cluster = effective(
                "{spec: {priorityClassName: all, nodeSelector: {team: a, disk: any}, tolerations: [{key: a}],"
                        + " containers: [{name: elasticsearch, env: [{name: TZ, value: UTC}]}]}}",
                "podTemplate: {spec: {nodeSelector: {disk: ssd}, tolerations: [{key: b}],"
                        + " containers: [{name: elasticsearch, env: [{name: TZ, value: CET}]}]}}");

        PodSpec master = pod(cluster, "master");
        assertThat(master.getNodeSelector()).isEqualTo(Map.of("team", "a", "disk", "any"));
        assertThat(master.getContainers().getFirst().getEnv()).contains(new EnvVar("TZ", "UTC", null));
        PodSpec data = pod(cluster, "data");
        assertThat(data.getPriorityClassName()).isEqualTo("all");
        assertThat(data.getNodeSelector()).isEqualTo(Map.of("team", "a", "disk", "ssd"));
        assertThat(data.getTolerations()).extracting(Toleration::getKey).containsExactly("a", "b");
        assertThat(data.getContainers().getFirst().getEnv())
                .filteredOn(variable -> variable.getName().equals("TZ"))
                .containsExactly(new EnvVar("TZ", "CET", null));
    }

    @Test
    void commandOfAPoolIsNotAppended() {
        String sidecar = "{spec: {containers: [{name: agent, image: a, command: [%1$s], args: [%1$s]}]}}";

        Container agent = pod(effective(sidecar.formatted("all"), "podTemplate: " + sidecar.formatted("own")), "data")
                .getContainers()
                .getLast();

        assertThat(agent.getCommand()).containsExactly("own");
        assertThat(agent.getArgs()).containsExactly("own");
    }

    /** A host must fit only one of the terms, so both together would allow more hosts than the pool asks for. */
    @Test
    void requiredHostsOfAPoolReplaceThoseOfAll() {
        String hosts = "{spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                + " {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: Exists}]}]}}}}}";

        PodSpec pod = pod(effective(hosts.formatted("team"), "podTemplate: " + hosts.formatted("ssd")), "data");

        assertThat(pod.getAffinity()
                        .getNodeAffinity()
                        .getRequiredDuringSchedulingIgnoredDuringExecution()
                        .getNodeSelectorTerms())
                .extracting(term -> term.getMatchExpressions().getFirst().getKey())
                .containsExactly("ssd");
    }

    /** Kubernetes refuses two entries for the same thing. */
    @Test
    void spreadConstraintAndResizePolicyOfAPoolReplaceOnlyThoseOfTheirKind() {
        String template = "{spec: {topologySpreadConstraints: [%s], containers: [{name: elasticsearch,"
                + " resizePolicy: [{resourceName: cpu, restartPolicy: %s}]}]}}";
        String rule = "{topologyKey: %s, whenUnsatisfiable: %s, maxSkew: %d}";
        String shared = String.join(
                ",",
                rule.formatted("host", "DoNotSchedule", 1),
                rule.formatted("host", "ScheduleAnyway", 2),
                rule.formatted("rack", "DoNotSchedule", 3));

        PodSpec pod = pod(
                effective(
                        template.formatted(shared, "NotRequired"),
                        "podTemplate: "
                                + template.formatted(rule.formatted("host", "DoNotSchedule", 4), "RestartContainer")),
                "data");

        assertThat(pod.getTopologySpreadConstraints())
                .extracting(TopologySpreadConstraint::getMaxSkew)
                .containsExactly(4, 2, 3);
        assertThat(pod.getContainers().getFirst().getResizePolicy())
                .containsExactly(new ContainerResizePolicy("cpu", "RestartContainer"));
    }

    @Test
    void resourcesOfAPoolWin() {
        ElasticCluster cluster = effective(
                "{spec: {containers: [{name: elasticsearch, resources: {limits: {memory: 3Gi}}}]}}",
                "resources: {limits: {memory: 8Gi}}");

        assertThat(memory(pod(cluster, "master"))).isEqualTo(new Quantity("3Gi"));
        assertThat(memory(pod(cluster, "data"))).isEqualTo(new Quantity("8Gi"));
        assertThat(Planner.plan(cluster, SEEN, Fixtures.NOW).problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "podTemplate: {}", "podTemplate: {spec: null}", "podTemplate: {spec: {tolerations: null}}"})
    void emptyPartOfAPoolRemovesNothing(String pool) {
        assertThat(pod(effective("{spec: {tolerations: [{key: a}]}}", pool), "data")
                        .getTolerations())
                .hasSize(1);
    }

    @Test
    void movingTheTemplateOfAllPoolsThereRestartsNothing() {
        String template = "{metadata: {labels: {a: b}}, spec: {terminationGracePeriodSeconds: 300, containers:"
                + " [{name: elasticsearch, env: [{name: A, value: b}]}]}}";
        String ofPool = "podTemplate: " + template;

        assertThat(Revision.digests(effective(template, ""), OptionalInt.empty()))
                .isEqualTo(Revision.digests(
                        effective(Fixtures.cluster(SPEC.formatted("{}", ofPool, ofPool))), OptionalInt.empty()));
    }

    @Test
    void protectedPartIsRefusedWithTheNameOfTheField() {
        ElasticCluster cluster = effective("{spec: {terminationGracePeriodSeconds: 0}}", "");

        assertThat(Planner.plan(cluster, SEEN, Fixtures.NOW).problems())
                .isNotEmpty()
                .allSatisfy(problem -> assertThat(problem.message())
                        .startsWith("spec.podTemplate")
                        .contains("with 0"));
    }

    /** Other controllers read the resource as it is stored. */
    @Test
    void settingInItsVariablesIsFoundWithoutTheEffectiveSpec() {
        String realm = "{spec: {containers: [{name: elasticsearch, env:"
                + " [{name: xpack.security.authc.realms.pki.staff.order, value: '1'}]}]}}";

        assertThat(PkiRealm.isIn(Fixtures.cluster(SPEC.formatted(realm, "", ""))))
                .isTrue();
    }

    private static ElasticCluster effective(String shared, String fieldsOfData) {
        return effective(Fixtures.cluster(SPEC.formatted(shared, "", fieldsOfData)));
    }

    private static ElasticCluster effective(ElasticCluster asked) {
        return EffectiveSpec.draft(asked, List.of(), SEEN).complete(SEEN).cluster();
    }

    private static PodSpec pod(ElasticCluster cluster, String pool) {
        return Fixtures.revision(cluster, cluster.getSpec().pool(pool).orElseThrow(), Optional.empty())
                .template()
                .getSpec();
    }

    private static Quantity memory(PodSpec pod) {
        return pod.getContainers().getFirst().getResources().getLimits().get("memory");
    }
}
