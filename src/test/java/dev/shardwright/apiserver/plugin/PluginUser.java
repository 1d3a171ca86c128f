package dev.shardwright.apiserver.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.fakes.ExecutableFile;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the plugin in a new namespace of the real API server. No operator runs there: the test writes each status. */
final class PluginUser {
    static final String CLUSTER_SPEC =
            "{version: 9.5.3, nodePools: [{name: node, replicas: 3, roles: [master, data], storage: {size: 1Gi}}]}";

    private final ApiServer server = ApiServer.shared();
    private final KubernetesClient client = server.client();
    private final String namespace = server.newNamespace();
    private final Path folder;

    /** The folder is the current one of the plugin, its TMPDIR, and the first in its PATH. */
    PluginUser(Path folder) {
        this.folder = folder;
    }

    String namespace() {
        return namespace;
    }

    /** Runs {@code kubectl shardwright} in the namespace, unless the arguments name another one. */
    Kubectl run(String... arguments) {
        return PluginRun.of(command(arguments));
    }

    /** Runs a printed command with the words that a shell reads in it. */
    Kubectl paste(String line) {
        String printed = Kubectl.run(new ProcessBuilder("bash", "-c", "kubectl() { printf '%s\\0' \"$@\"; }\n" + line))
                .output();
        return server.plugin(folder, printed.substring(0, printed.length() - 1).split("\0", -1));
    }

    /** What kubectl's completion gets for these words. */
    String complete(String... words) {
        return server.plugin(
                        folder,
                        Stream.concat(Stream.of("shardwright", "__complete"), Stream.of(words))
                                .toArray(String[]::new))
                .output();
    }

    ProcessBuilder command(String... arguments) {
        List<String> line = new ArrayList<>(List.of("shardwright", "-n", namespace));
        line.addAll(List.of(arguments));
        return server.pluginCommand(folder, line.toArray(String[]::new));
    }

    void create(String yaml) {
        client.resource(yaml).inNamespace(namespace).create();
    }

    /** Creates one of our resources, with a status that is about its spec. */
    void withStatus(String kind, String name, String spec, String status) {
        createWithStatus("apiVersion: shardwright.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec:\n%sstatus:\n%s"
                .formatted(kind, name, spec.indent(2), ("observedGeneration: 1\n" + status).indent(2)));
    }

    /** Creates any object, and then writes the status that the YAML has. */
    void createWithStatus(String yaml) {
        GenericKubernetesResource wanted = Serialization.unmarshal(yaml, GenericKubernetesResource.class);
        HasMetadata created = client.resource(wanted).inNamespace(namespace).create();
        wanted.setMetadata(created.getMetadata());

        client.resource(wanted).inNamespace(namespace).updateStatus();
    }

    /** The object as Kubernetes has it now, for example esc/search. */
    JsonNode get(String object) {
        try {
            return new ObjectMapper().readTree(kubectl("get", object, "-o", "json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs kubectl in the namespace. It must succeed. */
    String kubectl(String... arguments) {
        List<String> line = new ArrayList<>(List.of("-n", namespace));
        line.addAll(List.of(arguments));
        Kubectl result = server.kubectl(line.toArray(String[]::new));
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    /** The plugin runs this bash script in place of a program. In it, {@code real} runs the real kubectl. */
    void standIn(String program, String script) {
        try {
            ExecutableFile.write(
                    folder.resolve(program), "#!/bin/bash\nreal() { PATH=${PATH#*:} kubectl \"$@\"; }\n" + script);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Hides the Leases that the operators of other tests have left in other namespaces. */
    void withOwnLeasesOnly() {
        standIn("kubectl", """
                [[ $* == *leases* ]] || { real "$@"; exit; }
                real "${@/#-A/--all-namespaces=false}"
                """);
    }

    /** As a user who has only a role in the namespace of the cluster. */
    void withoutLeases() {
        standIn("kubectl", """
                [[ $* == *leases* ]] || { real "$@"; exit; }
                real "$@" --as=nobody
                """);
    }

    /** Creates the Lease of an operator that was last seen at this time. */
    void operatorSeenAt(Instant time, String holder, String build) {
        create("""
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: {name: shardwright-operator, annotations: {shardwright.dev/build: "%s"}}
                spec: {holderIdentity: "%s", renewTime: "%s"}
                """.formatted(
                build, holder, time.truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", ".000000Z")));
    }

    /** Each time that the plugin sleeps, the object gets the next status, for its current spec. Then it stays as it is. */
    void operatorWrites(String object, String... statuses) {
        StringBuilder script = new StringBuilder("echo >>slept\ncase $(($(wc -l <slept))) in\n");
        for (int i = 0; i < statuses.length; i++) {
            script.append("%d) status='%s' ;;\n".formatted(i + 1, statuses[i]));
        }
        standIn("sleep", script + """
                *) exit ;;
                esac
                generation=$(real -n %1$s get %2$s -o 'jsonpath={.metadata.generation}')
                real -n %1$s patch %2$s --subresource=status --type=merge \\
                    -p "status: {observedGeneration: $generation, $status}" >/dev/null
                """.formatted(namespace, object));
    }

    /** The plugin does not sleep, and gets the first status after a sleep again and again, without a request. */
    void withFastPolls() {
        standIn("kubectl", """
                if [[ -e slept && $* == *' get elasticclusters'* ]]; then
                    [ -e frozen ] || real "$@" >frozen
                    exec cat frozen
                fi
                real "${@/#-A/--all-namespaces=false}"
                """);
    }

    /** The field conditions in one line of YAML. Each is given as "Type Status Reason message". */
    static String conditions(String... conditions) {
        return Stream.of(conditions)
                .map(condition -> (Object[]) condition.split(" ", 4))
                .map(
                        "{type: %s, status: \"%s\", reason: %s, message: \"%s\", lastTransitionTime: \"2026-01-01T00:00:00Z\"}"
                                ::formatted)
                .collect(Collectors.joining(", ", "conditions: [", "]"));
    }

    static String ago(Duration time) {
        return Instant.now().minus(time).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** A command that waits reads the status again at once. */
    void withoutSleep() {
        standIn("sleep", "");
    }
}
