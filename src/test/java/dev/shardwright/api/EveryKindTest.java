package dev.shardwright.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.api.KindLists.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The places that need a decision for each kind. The plain lists are generated: see {@link KindLists}. */
class EveryKindTest {
    private static final YAMLMapper YAML = new YAMLMapper();

    /** Why a user who cannot read Secrets may create these. */
    private static final Map<String, String> WITHOUT_ADMISSION_POLICY = Map.of(
            "Snapshot", "it names no Secret and no address, and writes only to a SnapshotRepository that exists");

    static List<Names> kinds() throws IOException {
        List<Names> kinds = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("deploy/crds"))) {
            for (Path file :
                    files.filter(f -> !f.endsWith("kustomization.yaml")).toList()) {
                kinds.add(Names.of(YAML.readTree(file.toFile())));
            }
        }
        return kinds;
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void theOperatorMayWatchItAndWriteItsStatus(Names names) throws IOException {
        assertThat(verbs(names.plural())).contains("get", "list", "watch");
        assertThat(verbs(names.plural() + "/status")).contains("patch");
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void teamsMayReadAndWriteItButNotItsStatus(Names names) throws IOException {
        String editor = "deploy/team-roles/editor/editor.yaml";
        assertThat(verbs("deploy/team-roles/viewer.yaml", names.plural())).containsExactly("get", "list", "watch");
        assertThat(verbs(editor, names.plural()))
                .contains("get", "list", "watch", "create", "update", "patch", "delete");
        assertThat(Files.readString(Path.of(editor))).doesNotContain("/status", "*");
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void theAdmissionPolicyChecksItUnlessItIsExempt(Names names) throws IOException {
        List<String> checked = texts(
                read("deploy/admission-policy/policy.yaml").at("/spec/matchConstraints/resourceRules/0/resources"));
        assertThat(checked.contains(names.plural()))
                .as("add %s to the admission policy, or with a reason to the exempt kinds", names.plural())
                .isNotEqualTo(WITHOUT_ADMISSION_POLICY.containsKey(names.kind()));
    }

    /** A finalizer that is left when the operator is gone blocks the deletion of the CRD. */
    @ParameterizedTest
    @MethodSource("kinds")
    void theInstructionsDeleteItBeforeTheOperator(Names names) throws IOException {
        assertThat(Files.readString(Path.of("docs/installation.md")))
                .containsPattern("kubectl delete (\\w+,)*" + names.shortName() + "(,\\w+)* --all ");
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void theConsoleListsItAndHasItsFacts(Names names) throws IOException {
        assertThat(Files.readString(Path.of("src/main/resources/dev/shardwright/command-line/console/lists.js")))
                .contains("'" + names.plural() + "'");
        assertThat(Files.readString(Path.of("src/main/resources/dev/shardwright/command-line/console/resource.js")))
                .contains("\n    " + names.kind() + ": ");
    }

    private static List<String> verbs(String resource) throws IOException {
        return verbs("deploy/base/cluster-role.yaml", resource);
    }

    private static List<String> verbs(String role, String resource) throws IOException {
        return read(role)
                .path("rules")
                .valueStream()
                .filter(rule -> texts(rule.path("apiGroups")).contains("shardwright.dev")
                        && texts(rule.path("resources")).contains(resource))
                .flatMap(rule -> texts(rule.path("verbs")).stream())
                .toList();
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    /** The first document of a file. */
    private static JsonNode read(String file) throws IOException {
        return YAML.readTree(Path.of(file).toFile());
    }
}
