package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.scripts.ScriptRunner.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The end-to-end tests on the Kubernetes of a user change nothing without consent, and remove only what they made. */
class ExistingKubernetesTest {
    private static final String INSTALLED = "search shardwright-operator registry.example.org/team/shardwright:0.1.0";

    /** The variables are what the Kubernetes has. Each command that writes is appended to the file WRITES. */
    private static final String KUBECTL = """
            case "$*" in
              'config current-context') echo production ;;
              version) echo 'Server Version: v1.33.1' ;;
              auth*) [ -z "$LIMITED" ] ;;
              'get storageclasses'*) echo "$CLASS" ;;
              'get deployments'*) printf '%s' "$OPERATORS" ;;
              *'get deployment '*image*) echo registry.example.org/team/shardwright:0.1.0 ;;
              'get --kustomize'*) echo "$PARTS" ;;
              'get nodes --selector'*) echo node/cordoned ;;
              'get namespaces --selector shardwright.dev/e2e-operator='*) ! grep -q ^create "$WRITES" || echo ours ;;
              'get customresourcedefinitions'*) echo crd/kibanas.shardwright.dev; echo crd/kibanas.kibana.k8s.elastic.co ;;
              'get kibanas.shardwright.dev --all-namespaces'*) echo "$RESOURCES" ;;
              'get persistentvolumes'*claimRef*) printf '%s\\n' "pvc-1 Retain e2e-a-b-$E2E_RUN 1" "static Retain e2e-a-b-$E2E_RUN 2" \\
                'pvc-3 Retain shop 3' 'pvc-4 Retain e2e-a-b-other 4' 'free Retain' ;;
              create* | apply*) cat >/dev/null; echo "$*" >>"$WRITES" ;;
              delete* | patch* | *restart* | *annotate*) echo "$*" >>"$WRITES" ;;
            esac""";

    @TempDir
    private Path work;

    private ScriptRunner runner;

    @BeforeEach
    void kubernetes() throws IOException {
        runner = new ScriptRunner(work)
                .set("WRITES", Files.createFile(work.resolve("writes")).toString())
                .set("E2E_RESULTS", work.resolve("results.md").toString())
                .set("KUBECONFIG", work.resolve("config").toString())
                .set("CLASS", "fast (ebs.csi.aws.com)")
                .set("OPERATORS", INSTALLED)
                .set("IMAGE", "registry.example.org/shardwright:new")
                .set("CONFIRM", "")
                .set("HOSTS", "")
                .set("E2E_ELASTICSEARCH_IMAGE", "")
                .program("kubectl", KUBECTL)
                .program("mvn", "echo \"tests in $E2E_OPERATOR_NAMESPACE may disturb [$E2E_DISTURB]\"");
    }

    @ParameterizedTest
    @CsvSource({"no, ''", "'', ''", "yes, staging", "yes, true"})
    void withoutConsentItDescribesTheRunAndChangesNothing(String answer, String confirm) throws Exception {
        runner.set("CONFIRM", confirm);

        Result result = run(answer);

        assertThat(result.code()).isOne();
        assertThat(result.output())
                .containsSubsequence("context production", "They create", "They disturb", "othing was changed")
                .doesNotContain("may disturb");
        assertThat(writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "LIMITED,   yes,                                                  cluster-admin",
        "CLASS,     '',                                                   default storage class",
        "HOSTS,     1,                                                    use yes or no",
        "OPERATORS, team shardwright-operator image NAMESPACES,           watches all namespaces",
        "OPERATORS, 'a shardwright-operator x\nb shardwright-operator x', one Deployment",
        "PARTS,     crd/kibanas.shardwright.dev,                          parts of one exist",
        "IMAGE,     ghcr.io/shardwright/shardwright:dev,                  Set IMAGE",
    })
    void anUnsuitableKubernetesIsRefusedBeforeAnyChange(String variable, String value, String cause) throws Exception {
        runner.set("OPERATORS", "").set(variable, value);

        Result result = run("yes");

        assertThat(result.code()).isOne();
        assertThat(result.messages().getLast()).contains(cause);
        assertThat(writes()).isEmpty();
    }

    @Test
    void anInstalledOperatorIsUsedAsItIsAndOnlyObjectsOfTheRunAreRemoved() throws Exception {
        Result result = run("yes");

        assertThat(result.code()).isZero();
        assertThat(result.output()).contains("tests in search may disturb []", "the volume static, which is kept");
        assertThat(writes())
                .satisfiesExactly(
                        write -> assertThat(write).startsWith("patch node/cordoned"),
                        write -> assertThat(write).matches("delete namespaces --selector \\S+/e2e=[0-9a-f]{6} .*"),
                        write -> assertThat(write).startsWith("patch persistentvolume pvc-1 "));
        assertThat(work.resolve("results.md"))
                .content()
                .contains("v1.33.1", "ebs.csi.aws.com", "| shardwright:0.1.0 |", "(official images)")
                .doesNotContain("production", "example.org");
    }

    @Test
    void anOperatorOfTheRunMayBeDisturbedAndIsRemovedLast() throws Exception {
        runner.set("OPERATORS", "").set("HOSTS", "yes").set("CONFIRM", "production");

        assertThat(run("").output()).contains("tests in shardwright-system may disturb [operator hosts]");
        assertThat(writes().getLast()).startsWith("delete").endsWith("dev/manifests/operator");
    }

    @Test
    void theCrdsStayIfSomebodyHasCreatedAResourceMeanwhile() throws Exception {
        runner.set("OPERATORS", "").set("RESOURCES", "kibana.shardwright.dev/shop");

        assertThat(run("yes").output()).contains("The operator stays installed");
        assertThat(writes()).isNotEmpty().noneMatch(write -> write.contains("--kustomize"));
    }

    @Test
    void failedTestsFailTheCommandAfterItHasCleanedUp() throws Exception {
        runner.program("mvn", "exit 1");

        assertThat(run("yes").code()).isOne();
        assertThat(writes()).anyMatch(write -> write.startsWith("delete namespaces"));
    }

    private Result run(String answer) throws IOException, InterruptedException {
        return runner.run("/bin/sh", "-c", "printf %s \"${0:+$0\n}\" | dev/e2e", answer);
    }

    private List<String> writes() throws IOException {
        return Files.readAllLines(work.resolve("writes"));
    }
}
