package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSpecBuilder;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.api.user.ElasticUserStatus;
import dev.shardwright.base.util.Json;
import dev.shardwright.migration.documents.order.CopyReport;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the Job of a copy of documents gets its pods. */
class CopyWorkersTest {
    private static final String CPU_LIMIT = "{spec: {containers: [{name: copy, resources: {limits: {cpu: 1}}}]}}";
    private static final String NO_LIMIT = "failed quota: team: must specify limits.cpu for: copy";
    private static final String FULL = "exceeded quota: team, requested: pods=1, used: pods=3, limited: pods=3";

    @ParameterizedTest
    @ValueSource(strings = {NO_LIMIT, FULL, "violates PodSecurity \"restricted:latest\"", "a policy denied request"})
    void dryRunNamesARefusalOfThePodUntilTheTemplateFits(String refusal) {
        DocumentWorld world = new DocumentWorld(1, "dryRun: true");
        refusePods(world, refusal, pod -> !hasCpuLimit(pod));

        assertThat(world.run(60).status().checks().obstacles())
                .singleElement()
                .asString()
                .contains(refusal, "spec.podTemplate")
                .doesNotContain("move-copy-0-");

        setTemplate(world, CPU_LIMIT);
        assertThat(world.run(60).result()).contains("No obstacle was found");
    }

    @Test
    void ruleThatBeginsAfterTheStartIsNamedAndTheTemplateEndsTheWait() {
        DocumentWorld world = copying();
        refusePods(world, NO_LIMIT, pod -> !hasCpuLimit(pod));
        assertThat(world.run(60).result()).contains("JobNotRunning", NO_LIMIT);

        setTemplate(world, CPU_LIMIT);

        assertThat(Json.text(job(world.run(90)))).contains("\"cpu\":\"1\"");
        world.trouble = order -> Optional.empty();
        assertThat(world.run(90).result()).startsWith("True Verified");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {spec: {containers: [{name: kopy}]}} | InvalidSpec   | is named `copy`
            {spec: {hostNetwork: true}}          | JobNotRunning | violates PodSecurity
            """)
    void mistakeInTheTemplateKeepsTheJob(String template, String reason, String text) {
        DocumentWorld world = copying();
        refusePods(world, "violates PodSecurity", pod -> pod.getSpec().getHostNetwork() != null);
        Job before = job(world);

        setTemplate(world, template);

        assertThat(world.run(90).result()).contains(reason, text);
        assertThat(job(world)).isSameAs(before);
    }

    @Test
    void quotaThatThePodsFillDoesNotKeepThem() {
        DocumentWorld world = copying();
        refusePods(world, FULL, pod -> true);

        setTemplate(world, CPU_LIMIT);

        assertThat(Json.text(job(world.run(90)))).contains("\"cpu\":\"1\"");
    }

    @Test
    void anotherImageOfTheOperatorKeepsTheJob() {
        DocumentWorld world = copying("podTemplate: " + CPU_LIMIT);
        Job before = job(world);

        world.kubernetes
                .all(Pod.class)
                .forEach(pod -> pod.getSpec().getContainers().getFirst().setImage("op:2"));

        assertThat(job(world.run(300))).isSameAs(before);
    }

    @ParameterizedTest
    @CsvSource({
        "AddressUnusable, True Verified",
        "CertificateNotVerifiable, True Verified",
        "NotAccepted, Unknown JobNotRunning"
    })
    void certificateThatOnlyOtherClientsRefuseIsNoObstacle(String reason, String result) {
        DocumentWorld world = new DocumentWorld(1);
        world.kubernetes.afterWrite = world.kubernetes.afterWrite.andThen(object -> {
            if (object instanceof ElasticUser user) {
                user.setStatus(Serialization.unmarshal("""
                        conditions:
                        - {type: Ready, status: "False", reason: %s, observedGeneration: 1}
                        - {type: Stalled, status: "True", observedGeneration: 1}
                        """.formatted(reason), ElasticUserStatus.class));
            }
        });

        assertThat(world.run(60).result()).startsWith(result);
    }

    @Test
    void podStartsWhileTheNodesLoadItsLoginAndCopiesAsSoonAsTheyAcceptIt() {
        DocumentWorld world = withLoginThatIsNotReady("secretName: move-writer");
        world.trouble = order -> Optional.of(CopyReport.State.Waiting);

        assertThat(world.run(30).result()).startsWith("Unknown Copying waiting until the nodes accept");
        assertThat(world.kubernetes.all(Job.class)).hasSize(1);

        world.trouble = order -> Optional.of(CopyReport.State.Working);
        assertThat(world.run(5).result()).startsWith("Unknown Copying 0 of 6 documents copied");

        world.trouble = order -> Optional.empty();
        assertThat(world.run(10).result()).startsWith("True Verified");
    }

    @Test
    void podIsNotCreatedBeforeTheSecretThatItMounts() {
        DocumentWorld world = withLoginThatIsNotReady("");

        assertThat(world.run(30).result()).startsWith("Unknown Copying waiting until the nodes accept");
        assertThat(world.kubernetes.all(Job.class)).isEmpty();
    }

    private static DocumentWorld withLoginThatIsNotReady(String status) {
        DocumentWorld world = new DocumentWorld(1);
        world.kubernetes.afterWrite = world.kubernetes.afterWrite.andThen(object -> {
            if (object instanceof ElasticUser user) {
                user.setStatus(Serialization.unmarshal(
                        "conditions: [{type: Ready, status: 'False', reason: WaitingForNodes, observedGeneration: 1}]\n"
                                + status,
                        ElasticUserStatus.class));
            }
        });
        return world;
    }

    /** A Migration whose first copy does not end. */
    private static DocumentWorld copying(String... spec) {
        DocumentWorld world = new DocumentWorld(1, spec);
        world.trouble = order -> Optional.of(CopyReport.State.Working);
        return world.run(30);
    }

    private static Job job(DocumentWorld world) {
        return world.kubernetes.all(Job.class).findFirst().orElseThrow();
    }

    private static boolean hasCpuLimit(Pod pod) {
        return pod.getSpec()
                .getContainers()
                .getFirst()
                .getResources()
                .getLimits()
                .containsKey("cpu");
    }

    private static void refusePods(DocumentWorld world, String why, Predicate<Pod> isRefused) {
        world.kubernetes.admission = object -> {
            if (object instanceof Pod pod && isRefused.test(pod)) {
                throw new KubernetesClientException(new StatusBuilder()
                        .withCode(403)
                        .withMessage("pods \"move-copy-0-x7k2p\" is forbidden: " + why)
                        .build());
            }
        };
    }

    private static void setTemplate(DocumentWorld world, String yaml) {
        Migration next = Serialization.clone(world.resource);
        next.setSpec(MigrationSpecBuilder.builder(next.getSpec())
                .podTemplate(Serialization.unmarshal("---\n" + yaml, new TypeReference<Map<String, Object>>() {}))
                .build());
        next.getMetadata().setGeneration(next.getMetadata().getGeneration() + 1);
        world.change(next);
    }
}
