package dev.shardwright.migration.documents.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.Json;
import dev.shardwright.migration.MigrationSpecCheck;
import dev.shardwright.migration.documents.plan.CopyRate;
import dev.shardwright.migration.documents.plan.PodTrouble;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyJobTest {
    private static Migration migration(String source) {
        return Serialization.unmarshal("""
                metadata: {name: move, namespace: ns, uid: u1}
                spec: {method: Documents, pods: 3, source: %s, target: {clusterRef: {name: new}}}
                """.formatted(source), Migration.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {external: {url: "http://a", credentialsSecretName: keys}} | move-writer keys
            {external: {url: "http://a", caSecretName: ca}}            | move-writer ca
            {external: {url: "http://a"}}                              | move-writer
            {clusterRef: {name: old}}                                  | move-writer move-reader
            """)
    void podsGetOnlyTheTwoLogins(String source, String secrets) {
        PodSpec pod = new CopyJob(migration(source))
                .of("op:1", Map.of())
                .getSpec()
                .getTemplate()
                .getSpec();

        assertThat(pod.getAutomountServiceAccountToken()).isFalse();
        assertThat(pod.getServiceAccountName()).isNull();
        assertThat(pod.getVolumes().stream().map(Volume::getSecret).filter(Objects::nonNull))
                .extracting(SecretVolumeSource::getSecretName)
                .containsExactly(secrets.split(" "));
    }

    /** A Secret with an authority often has a key and a password too, which the operator sends nowhere. */
    @ParameterizedTest
    @CsvSource({"caSecretName, ca.crt, password", "credentialsSecretName, password, tls.key"})
    void podsGetOnlyTheKeysThatTheOperatorUses(String field, String used, String other) {
        Job job = new CopyJob(migration("{external: {url: 'https://a', " + field + ": s}}")).of("op:1", Map.of());

        assertThat(CopyJob.podOf(job)
                        .getSpec()
                        .getVolumes()
                        .getLast()
                        .getSecret()
                        .getItems())
                .extracting(KeyToPath::getKey)
                .contains(used, "ca.crt")
                .doesNotContain(other);
    }

    private static Migration withTemplate(String template) {
        return migration("{clusterRef: {name: old}}, podTemplate: " + template);
    }

    @Test
    void templateIsMergedAndCannotHideThePods() {
        CopyJob job = new CopyJob(withTemplate("""
                {metadata: {labels: {team: a, app.kubernetes.io/name: mine}}, spec: {tolerations: [{key: search}],
                  imagePullSecrets: [{name: pull}], containers: [{name: copy, resources: {limits: {cpu: 2}}}]}}"""));

        Pod pod = CopyJob.podOf(job.of("op:1", Map.of()));

        assertThat(pod.getMetadata().getLabels()).containsEntry("team", "a").containsAllEntriesOf(job.selector());
        assertThat(pod.getSpec().getTolerations()).hasSize(1);
        assertThat(pod.getSpec().getImagePullSecrets()).hasSize(1);
        assertThat(pod.getSpec().getContainers()).singleElement().satisfies(container -> {
            assertThat(container.getImage()).isEqualTo("op:1");
            assertThat(container.getResources().getLimits()).containsOnlyKeys("cpu", "memory");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {spec: {tolerations: yes}}                                        | at podTemplate.spec.tolerations
            {metadata: {labels: {shardwright.dev/migration: x}}}              | `shardwright.dev/migration` is set by
            {spec: {containers: [{name: worker}]}}                            | is named `copy`
            {spec: {containers: [{name: copy, args: [x]}]}}                   | `args` is set by
            {spec: {containers: [{name: copy, env: [{name: PODS}]}]}}         | `PODS` is set by
            {spec: {containers: [{name: copy, env: [{name: HTTPS_PROXY}]}]}}  |
            {spec: {containers: [{name: a, image: b, env: [{name: PODS}]}]}}  |
            """)
    void templateIsChecked(String template, String expected) {
        Optional<String> problem = MigrationSpecCheck.problem(withTemplate(template));

        assertThat(problem.isPresent()).isEqualTo(expected != null);
        problem.ifPresent(
                text -> assertThat(text).startsWith("spec.podTemplate: ").contains(expected));
    }

    @Test
    void onlyAnotherTemplateOrProtocolOutdatesAJob() {
        CopyJob plain = new CopyJob(migration("{clusterRef: {name: old}}"));
        CopyJob adapted = new CopyJob(withTemplate("{spec: {nodeSelector: {a: b, c: d}}}"));
        Job ofEarlierRelease = Serialization.unmarshal("metadata: {name: move-copy}", Job.class);

        assertThat(plain.hasTemplateOf(ofEarlierRelease)).isFalse();
        assertThat(new CopyJob(withTemplate("{}")).hasTemplateOf(plain.of("op:2", Map.of())))
                .isTrue();
        assertThat(new CopyJob(withTemplate("{spec: {nodeSelector: {c: d, a: b}}}"))
                        .hasTemplateOf(adapted.of("op:2", Map.of())))
                .isTrue();
        assertThat(adapted.hasTemplateOf(ofEarlierRelease)).isFalse();
        assertThat(plain.hasTemplateOf(adapted.of("op:1", Map.of()))).isFalse();
    }

    @Test
    void addressIsNotExpandedByKubernetes() {
        Job job = new CopyJob(migration("{external: {url: 'http://a/$(TARGET_URL)'}}")).of("op:1", Map.of());

        assertThat(job.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getEnv()
                        .getFirst()
                        .getValue())
                .isEqualTo("http://a/$$(TARGET_URL)");
    }

    @Test
    void podsGetOnlyProxiesWithoutALoginFromTheOperator() {
        Map<String, String> operator = Map.of(
                "https_proxy", "http://proxy:3128", "HTTP_PROXY", "http://me:secret@proxy", "AWS_ROLE_ARN", "secret");

        String job = Json.text(new CopyJob(migration("{clusterRef: {name: old}}")).of("op:1", operator));

        assertThat(job).contains("http://proxy:3128").doesNotContain("secret@", "AWS_ROLE_ARN");
    }

    @Test
    void loginForTheSourceCannotWrite() {
        Object roles = new CopyLogins(migration("{clusterRef: {name: old}}"), CopyLogins.Side.Source)
                .role(List.of("orders"))
                .getSpec()
                .roles();

        assertThat(Json.text(roles)).contains("\"names\":[\"orders\"]").doesNotContain("write", "cluster", "*");
    }

    @ParameterizedTest
    @CsvSource({", 20971520", "512KB, 524288", "1gb, 1073741824", "Unlimited,"})
    void rateIsRead(String field, Long bytes) {
        assertThat(CopyRate.bytesPerSecond(field)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | {containerStatuses: [{name: copy, restartCount: 4, state: {running: {startedAt: '2026-01-01T11:00:00Z'}}}]} |
            3 | {containerStatuses: [{name: copy, restartCount: 4, state: {running: {startedAt: '2026-01-01T11:59:00Z'}}}]} | has stopped
            3 | {containerStatuses: [{name: copy, restartCount: 1, state: {running: {startedAt: '2026-01-01T11:59:00Z'}}}]} |
            2 | {containerStatuses: [{name: copy, restartCount: 0, state: {running: {}}}]}                       | has 2 of 3 pods
            3 | {phase: Failed}                                                                      | has 0 of 3 pods
            3 | {phase: Pending}                                                                     | kubectl describe pod p -n ns
            3 | {containerStatuses: [{name: copy, restartCount: 0, state: {waiting: {reason: ErrImagePull}}}]}   | (ErrImagePull)
            3 | {containerStatuses: [{name: copy, restartCount: 1, state: {waiting: {reason: CrashLoopBackOff}}}]} | kubectl logs --previous p -c copy -n ns
            3 | {containerStatuses: [{name: a, state: {running: {}}}, {name: copy, state: {terminated: {}}}]} | -c copy
            3 | {containerStatuses: [{name: a, state: {terminated: {}}}, {name: copy, restartCount: 0, state: {running: {}}}]} |
            3 | {initContainerStatuses: [{name: a, state: {terminated: {exitCode: 1}}}]}             | -c a
            3 | {initContainerStatuses: [{name: a, state: {terminated: {exitCode: 0}}}]}             | has not started yet
            3 | {conditions: [{reason: Unschedulable, message: 2 nodes had a taint.}]}               | had a taint. Add a host, or set tolerations
            """)
    void podsThatDoNotRunAreExplained(int count, String status, String expected) {
        Pod pod = Serialization.unmarshal("metadata: {name: p, namespace: ns}\nstatus: " + status, Pod.class);

        Optional<Message> trouble = PodTrouble.of(
                new CopyJob(migration("{clusterRef: {name: old}}")).of("op:1", Map.of()),
                Collections.nCopies(count, pod),
                Instant.parse("2026-01-01T12:00:00Z"));

        assertThat(trouble.isPresent()).isEqualTo(expected != null);
        trouble.ifPresent(message -> {
            assertThat(message.text()).contains(expected);
            assertThat(message.withoutRemedies().text()).doesNotContain("kubectl");
        });
    }
}
