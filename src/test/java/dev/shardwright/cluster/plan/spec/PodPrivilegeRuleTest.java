package dev.shardwright.cluster.plan.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.resources.pod.PodTemplate;
import dev.shardwright.cluster.resources.revision.Revision;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether pods get the privileged init container. */
class PodPrivilegeRuleTest {
    private static final String REFUSED = "violates PodSecurity";
    private static final String QUOTA = "exceeded quota: a, requested: pods=1, used: pods=3, limited: pods=3";
    private static final String ASKED = "kernel: {maxMapCount: {mode: InitContainer}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false |                      |                      | true
            false | QUOTA | QUOTA | true
            false | violates PodSecurity |                      | false
            true  | violates PodSecurity |                      | false
            true  | violates PodSecurity | QUOTA | false
            true  | violates PodSecurity | a label is missing   | false
            true  | a label is missing   | a label is missing   | true
            false | a label is missing   | a label is missing   | true
            """)
    void dryRunDecidesForANewRevision(boolean runs, String ofPrivileged, String ofOther, boolean raises) {
        ElasticCluster cluster = Fixtures.clusterWith("update: {restartTrigger: now}");
        Observation seen = (runs ? World.settled(Fixtures.cluster()) : new World(cluster)).observe();

        Revision fitted = fit(cluster, seen, ofPrivileged, ofOther);

        assertThat(PodTemplate.raisesMaxMapCount(fitted.template())).isEqualTo(raises);
        assertThat(fitted.hash()).isEqualTo(revision(cluster).hash());
    }

    @Test
    void equalRefusalBringsNoContainerToAClusterWithoutIt() {
        ElasticCluster cluster = Fixtures.clusterWith("update: {restartTrigger: now}");
        Observation seen = World.settled(Fixtures.cluster()).observe();
        seen.statefulSets().forEach(set -> set.getSpec()
                .setTemplate(PodTemplate.withoutPrivilege(set.getSpec().getTemplate())));

        assertThat(PodTemplate.raisesMaxMapCount(
                        fit(cluster, seen, "no label", "no label").template()))
                .isFalse();
    }

    @Test
    void refusalThatEndsBetweenTheDryRunsDoesNotCount() {
        ElasticCluster cluster = Fixtures.cluster();
        Queue<String> refusals = new ArrayDeque<>(List.of("serviceaccount \"search\" not found"));

        assertThat(PodPrivilegeRule.fit(
                        cluster,
                        pool(cluster),
                        new World(cluster).observe(),
                        revision(cluster),
                        tried -> Optional.ofNullable(refusals.poll())))
                .isEqualTo(revision(cluster));
    }

    @Test
    void storedRevisionIsNotDecidedAgain() {
        ElasticCluster cluster = Fixtures.cluster();

        assertThat(fit(cluster, World.settled(cluster).observe(), REFUSED, null))
                .isEqualTo(revision(cluster));
    }

    @ParameterizedTest
    @ValueSource(strings = {"InitContainer", "AssumeConfigured", "DisableMmap"})
    void modeOfTheUserStays(String mode) {
        ElasticCluster cluster = Fixtures.clusterWith("kernel: {maxMapCount: {mode: " + mode + "}}");

        assertThat(fit(cluster, new World(cluster).observe(), REFUSED, null)).isEqualTo(revision(cluster));
    }

    @Test
    void changesOfTheContainerGoWithIt() {
        ElasticCluster cluster = Fixtures.clusterOfPool(
                "podTemplate: {spec: {initContainers: [{name: max-map-count, imagePullPolicy: Always}]}}");

        assertThat(fit(cluster, new World(cluster).observe(), REFUSED, null)
                        .template()
                        .getSpec()
                        .getInitContainers())
                .singleElement()
                .returns(Names.PREPARE_CONTAINER, Container::getName)
                .satisfies(prepare -> assertThat(prepare.getEnv()).contains(new EnvVar("MMAP_NEEDS", "262144", null)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                       | echo 1048576 >
            {mode: InitContainer}    | echo 1048576 >
            {value: 262144}          | echo 262144 >
            {mode: AssumeConfigured} | name=MIN_MAP_COUNT, value=262144
            """)
    void valueOfANewRevision(String fields, String expected) {
        assertThat(revision(Fixtures.clusterWith("kernel: {maxMapCount: " + fields + "}"))
                        .template()
                        .getSpec()
                        .getInitContainers()
                        .toString())
                .contains(expected);
    }

    @Test
    void askingForTheContainerRestartsOnlyPodsThatLackItAndOnlyOnce() {
        ElasticCluster asked = Fixtures.clusterWith(ASKED);
        Revision with = revision(Fixtures.cluster());
        Revision without = new Revision(with.hash(), PodTemplate.withoutPrivilege(with.template()));

        assertThat(afterAsking(asked, with).hash()).isEqualTo(with.hash());
        assertThat(afterAsking(Fixtures.cluster(), without).hash()).isEqualTo(without.hash());
        Revision next = afterAsking(asked, without);
        assertThat(next.hash()).isNotEqualTo(without.hash());
        assertThat(afterAsking(asked, next).hash()).isEqualTo(next.hash());
    }

    @Test
    void removingTheModeRestartsNothingButTakesBackARestartThatHasNotEnded() {
        ElasticCluster plain = Fixtures.cluster();
        Revision with = revision(plain);
        Revision without = new Revision(with.hash(), PodTemplate.withoutPrivilege(with.template()));
        Revision requested = afterAsking(Fixtures.clusterWith(ASKED), without);

        assertThat(afterAsking(plain, requested).hash()).isEqualTo(requested.hash());
        assertThat(afterAsking(plain, requested, without).hash()).isEqualTo(without.hash());
        ElasticCluster changed = Fixtures.clusterWith("update: {restartTrigger: now}");
        assertThat(afterAsking(changed, requested)).isEqualTo(revision(changed));
    }

    private static Revision afterAsking(ElasticCluster cluster, Revision... stored) {
        World world = new World(cluster);
        for (Revision revision : stored) {
            world.revision(revision.asRecord(cluster, pool(cluster).name()));
        }
        return revision(PodPrivilegeRule.withRequestedContainer(cluster, world.observe()));
    }

    private static Revision fit(ElasticCluster cluster, Observation seen, String ofPrivileged, String ofOther) {
        return PodPrivilegeRule.fit(cluster, pool(cluster), seen, revision(cluster), tried -> Optional.ofNullable(
                        PodTemplate.raisesMaxMapCount(tried.template()) ? ofPrivileged : ofOther)
                .map(refusal -> refusal.replace("QUOTA", QUOTA)));
    }

    private static Revision revision(ElasticCluster cluster) {
        return Fixtures.revision(cluster, pool(cluster), Optional.empty());
    }

    private static NodePool pool(ElasticCluster cluster) {
        return cluster.getSpec().nodePools().getFirst();
    }
}
