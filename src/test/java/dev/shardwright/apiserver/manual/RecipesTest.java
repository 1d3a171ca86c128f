package dev.shardwright.apiserver.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.ApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The API server accepts the manifests and patches of the documentation, and what its commands name exists. */
class RecipesTest {
    private static PageCheck check;

    @BeforeAll
    static void connect(@TempDir Path folder) throws IOException {
        check = new PageCheck(ApiServer.shared(), folder);
    }

    @Test
    void noPageHasAMistake() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(Path.of("README.md"), Path.of("samples/README.md")));
        try (Stream<Path> files = Files.walk(Path.of("docs"))) {
            files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
        }
        List<String> mistakes = new ArrayList<>();
        for (Path page : pages) {
            check.mistakes(Files.readString(page)).forEach(mistake -> mistakes.add(page + ":" + mistake));
        }

        assertThat(mistakes).isEmpty();
    }

    @Test
    void eachCommandInTheAdviceExists() throws IOException {
        List<String> commands = Pattern.compile("`kubectl .*?`")
                .matcher(Files.readString(Path.of("src/main/resources/dev/shardwright/command-line/advice.txt")))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();

        assertThat(commands).hasSizeGreaterThan(20).allSatisfy(command -> assertThat(check.mistakes(command))
                .isEmpty());
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
            kubectl gte esc => no command gte
            kubectl rollout state deployment/a => no command rollout state
            kubectl -n <namespace> get esc,esbackup => no kind esbackup
            kubectl wait --for=condition=Ready esc/a esk/a => no kind esk
            kubectl wait --for=condition=Succeeded esc/a => no condition Succeeded
            kubectl wait --for=condition=Ready --time-out=1m esc/a => no flag --time-out
            kubectl apply -f samples/quick-start.yaml => no file samples/quick-start.yaml
            kubectl annotate esc a shardwright.dev/adopt-orphan=true => no shardwright.dev/adopt-orphan
            id=$(kubectl get esc a -o jsonpath='{.status.uuid}' | cat) => no field status.uuid
            kubectl get esc -o jsonpath='{range .items[*].status.plan[*]}{.pod}{end}' => no field status.plan.*.pod
            kubectl get esc a -o jsonpath='{.status.conditions[?(@.kind=="Ready")]}' => no field status.conditions.*.kind
            kubectl get pvc -o custom-columns=SIZE:.spec.size => no field spec.size
            kubectl get events --field-selector object.name=a => no field object.name
            kubectl patch esc a --type merge -p '{"spec": {"pause": true}}' => unknown field "spec.pause"
            kubectl patch esc a --type merge -p '{"spec": {"version": "6.8.0"}}' => 6.8.0 is not supported
            kubectl patch esc a -p '{"spec": {"hibernate": true}}' => needs --type merge
            kubectl patch esc a --type json -p '[{"op": "remove", "path": "/spec/pools/0"}]' => no field spec.pools.0
            kubectl shardwright -n a explain b => unknown command
            kubectl shardwright why a --verbose => unknown option --verbose
            kubectl shardwright preview --of-line a => --of-line
            java -jar shardwright.jar takeover --finnish => --finnish
            docker run --rm shardwright plan --dayly 1GB => --dayly
            helm install a deploy/chart --create-namespaces => no flag --create-namespaces
            helm install a deploy/chart --wait --set image.repo=a => no value image.repo
            make jars => no target jars
            """)
    void mistakeInACommandIsFound(String command, String cause) {
        assertThat(check.mistakes("Run:\n```sh\n" + command + "   # it's a comment\n```"))
                .singleElement()
                .asString()
                .startsWith("2: ")
                .contains(cause);
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiterString = " => ", textBlock = """
            {apiVersion: shardwright.dev/v1alpha1, kind: Restore, metadata: {name: a}, spec: {}} => snapshotRef
            {apiVersion: shardwright.dev/v1, kind: Kibana, metadata: {name: a}} => shardwright.dev/v1
            {apiVersion: shardwrite.dev/v1alpha1, kind: Kibana, metadata: {name: a}} => no kind Kibana.shardwrite.dev
            {apiVersion: v1, kind: Secret, metadata: {name: a}, strings: {}} => unknown field "strings"
            {kind: ElasticUser, spec: {role: a}} => unknown field "spec.role"
            {http: {tls: {secret: a}}} => unknown field "spec.http.tls.secret"
            [{name: data, replicas: -1}] => replicas
            {nodePool: []} => no kind has the fields [nodePool]
            {spec: {}, spec: {}} => Duplicate field
            """)
    void mistakeInAManifestIsFound(String yaml, String cause) {
        assertThat(check.mistakes("1. Apply:\n   ```yaml\n   " + yaml + "\n   ```"))
                .singleElement()
                .asString()
                .contains(cause);
    }

    @Test
    void mistakeInTheValuesOfAClusterIsFound() {
        assertThat(check.mistakes("```yaml\nname: a\ncluster: {version: 9.5.3}\nrepository: {gcs: {buckit: b}}\n```"))
                .singleElement()
                .asString()
                .contains("spec.gcs.buckit");
    }

    @Test
    void mistakesInHereDocumentsAndSentencesAreFound() {
        assertThat(check.mistakes("""
                ```sh
                kubectl apply \\
                  -f - <<END
                apiVersion: shardwright.dev/v1alpha1
                kind: Snapshot
                metadata: {name: <name>}
                spec: {repository: backups}
                END
                ```
                | `kubectl get essnaps \\| head` |
                """))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("1: ").contains("spec.repository"),
                        second -> assertThat(second).isEqualTo("10: the API server has no kind essnaps"));
    }
}
