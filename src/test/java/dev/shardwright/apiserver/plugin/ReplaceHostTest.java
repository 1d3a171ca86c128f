package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.conditions;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kubectl shardwright replace-volume --host}, for a cluster in each of two namespaces. */
@Tag(SuiteShare.FULL)
class ReplaceHostTest {
    private static final String CLAIM = "data-es-node-0";
    private static final String NO_ROOM = "plan: [{node: es-node-0, state: Member}], "
            + conditions("Stalled True NoRoomForShards no other node can take it");
    private static final String DRAINED = "plan: [{node: es-node-0, state: Member, drained: true}], conditions: []";

    private final ApiServer server = ApiServer.shared();
    private final KubernetesClient client = server.client();
    private Path folder;
    private PluginUser first;
    private PluginUser second;
    private String pool;
    private String old;
    private String spare;

    @BeforeEach
    void twoClustersShareAHost(@TempDir Path folder) {
        this.folder = folder;
        PluginUser one = new PluginUser(folder);
        PluginUser other = new PluginUser(folder);
        first = one.namespace().compareTo(other.namespace()) < 0 ? one : other;
        second = first.equals(one) ? other : one;
        pool = first.namespace();
        old = host("old");
        spare = host("spare");
        cluster(first);
        cluster(second);
        operator(DRAINED);
    }

    @AfterEach
    void removeHosts() {
        client.nodes().withLabel("pool", pool).delete();
    }

    @Test
    void movesTheNodesOfAllClustersAndContinuesAfterAnInterruption() {
        String zonal = claim(first, "data-es-node-1", "topology.kubernetes.io/zone", pool);
        String elsewhere = claim(first, "data-es-node-2", "kubernetes.io/hostname", spare);
        first.standIn("kubectl", """
                [[ $* == *%s*' delete --wait'* && ! -e failed ]] && touch failed && exit 1
                real "$@"
                """.formatted(second.namespace()));

        assertThat(replaceHost().exitCode()).isOne();
        assertThat(hasNewVolume(first)).isTrue();
        assertThat(hasNewVolume(second)).isFalse();
        Kubectl again = replaceHost();

        assertThat(again.output())
                .containsOnlyOnce("Deleted the volume claim")
                .contains("No ElasticCluster has a local volume on " + old);
        assertThat(again.exitCode()).isZero();
        assertThat(hasNewVolume(second)).isTrue();
        assertThat(isCordoned()).isTrue();
        assertThat(first.get("pvc").findValuesAsText("uid")).contains(zonal, elsewhere);
        assertThat(first.get("pvc").findValues("deletionTimestamp")).isEmpty();
    }

    @Test
    void aLackOfRoomInTheLastClusterIsSaidBeforeTheFirstMoves() {
        operator(NO_ROOM);
        first.standIn("kubectl", """
                [[ $* == *annotate* ]] && echo "${*: -1}" >>'%s'
                real "$@"
                """.formatted(folder.resolve("annotated")));

        Kubectl refused = replaceHost();

        String request = Labels.REPLACE_VOLUME + "=true";
        String withdrawal = Labels.REPLACE_VOLUME + "-";
        assertThat(folder.resolve("annotated")).hasContent(String.join("\n", request, withdrawal, request, withdrawal));
        assertThat(refused.output()).contains("no other node can take it", "why es -n " + second.namespace());
        assertNothingChanged(refused);
    }

    @Test
    void eachNodeOfAClusterIsCheckedBeforeTheFirstMoves() {
        claim(first, "data-es-node-1", "kubernetes.io/hostname", old);
        pod(first, "es-node-1");
        String other = "{node: es-node-1, state: Member}]";
        String idle = "plan: [{node: es-node-0, state: Member}, " + other + ", conditions: []";
        first.kubectl("patch", "esc/es", "--subresource=status", "--type=merge", "-p", "status: {" + idle + "}");
        first.standIn("sleep", """
                status='%2$s'
                [[ $(real -n %1$s get pvc data-es-node-0 -o json) == *replace-volume* ]] && status='%3$s'
                [[ $(real -n %1$s get pvc data-es-node-1 -o json) == *replace-volume* ]] && status='%4$s'
                [[ $(real -n %1$s get pvc -o json) == *deletionTimestamp* ]] && status='%4$s'
                real -n %1$s patch esc/es --subresource=status --type=merge -p "status: {$status}"
                """.formatted(
                        first.namespace(),
                        idle,
                        DRAINED.replaceFirst("]", ", " + other),
                        NO_ROOM.replaceFirst("]", ", " + other)));

        Kubectl refused = first.run("replace-volume", "--host", old);

        assertThat(refused.output()).contains("es-node-1 keeps its volume");
        assertNothingChanged(refused);
        assertThat(first.get("pvc").findValues(Labels.REPLACE_VOLUME)).isEmpty();
    }

    @Test
    void aNewVolumeOnTheSameHostIsAFailure() {
        String volume = "pv-" + first.get("pvc/" + CLAIM).at("/metadata/uid").asText();
        first.standIn("kubectl", """
                if [[ $* == *'get pv '* ]]; then
                    uid=$(real -n %s get pvc %s -o 'jsonpath={.metadata.uid}')
                    real patch pv %s --type=merge -p "spec: {claimRef: {uid: '$uid'}}" >/dev/null
                fi
                real "$@"
                """.formatted(first.namespace(), CLAIM, volume));

        Kubectl failed = first.run("replace-volume", "--host", old);

        assertThat(failed.output()).contains(old + " still has the volumes of " + first.namespace() + "/es-node-0");
        assertThat(failed.exitCode()).isOne();
    }

    @Test
    void allOtherObstaclesAreSaidAtOnce() {
        first.kubectl(
                "patch",
                "pod/es-node-0",
                "--type=json",
                "-p",
                "[{\"op\": \"add\", \"path\": \"/spec/tolerations/-\", \"value\": {\"operator\": \"Exists\"}}]");
        first.kubectl("cordon", spare);
        second.kubectl("delete", "pod", "es-node-0", "--force");
        claim(first, "data-es-node-7", "kubernetes.io/hostname", old);

        Kubectl refused = replaceHost();

        assertThat(refused.output())
                .contains("no host can take " + first.namespace() + "/es-node-0", "is cordoned")
                .contains(first.namespace() + "/es-node-0 tolerates a cordoned host")
                .contains(second.namespace() + "/es-node-0 does not run on " + old, "kubectl uncordon " + old)
                .contains("kubectl delete pvc data-es-node-7 -n " + first.namespace());
        assertNothingChanged(refused);
        assertThat(first.run("replace-volume", "--host=typo").output()).contains("there is no host typo");
        assertThat(first.run("replace-volume", "es", "--host=" + old).output()).contains("or only a host");
    }

    @Test
    void aNamespaceThatTheUserMayNotReadIsLeftAloneAndNamed() {
        first.standIn("kubectl", """
                [[ $* == *%s* || $* == *'pods --all-namespaces'* ]] || { real "$@"; exit; }
                real "$@" --as=nobody
                """.formatted("--namespace=" + second.namespace() + "' '"));

        Kubectl partly = replaceHost();
        Kubectl own = first.run("replace-volume", "--host", "node/" + old);

        assertThat(partly.output()).contains("you may not read: " + second.namespace() + "/" + CLAIM);
        assertThat(partly.exitCode()).isOne();
        assertThat(own.output()).contains("No ElasticCluster in the namespace " + first.namespace());
        assertThat(own.exitCode()).isZero();
        assertThat(hasNewVolume(first)).isTrue();
        assertThat(hasNewVolume(second)).isFalse();
    }

    private Kubectl replaceHost() {
        return PluginRun.of(server.pluginCommand(folder, "shardwright", "replace-volume", "--host", old));
    }

    private void assertNothingChanged(Kubectl refused) {
        assertThat(refused.exitCode()).isOne();
        assertThat(isCordoned()).isFalse();
        for (PluginUser user : new PluginUser[] {first, second}) {
            JsonNode claim = user.get("pvc/" + CLAIM);
            assertThat(claim.findValues("deletionTimestamp")).isEmpty();
            assertThat(claim.at("/metadata/annotations").has(Labels.REPLACE_VOLUME))
                    .isFalse();
            assertThat(hasNewVolume(user)).isFalse();
        }
    }

    private boolean isCordoned() {
        return first.get("node/" + old).at("/spec/unschedulable").asBoolean();
    }

    private boolean hasNewVolume(PluginUser user) {
        return user.get("pvc/" + CLAIM).at("/metadata/labels").has(Labels.CLUSTER_UUID);
    }

    /** While the command sleeps, each requested drain gets its answer, and each deleted claim is replaced. */
    private void operator(String answerOfSecond) {
        first.standIn("sleep", """
                step() {
                    status='plan: [{node: es-node-0, state: Member}], conditions: []'
                    case $(real -n $1 get pvc %1$s -o json) in
                    *deletionTimestamp*)
                        real -n $1 patch pvc %1$s -p '{"metadata": {"finalizers": null}}'
                        real -n $1 create -f - <<<'%2$s' ;;
                    *replace-volume*) status=$2 ;;
                    esac
                    real -n $1 patch esc/es --subresource=status --type=merge -p "status: {$status}"
                }
                step %3$s '%4$s'
                step %5$s '%6$s'
                """.formatted(
                        CLAIM,
                        claimManifest(CLAIM, ", " + Labels.CLUSTER_UUID + ": new"),
                        first.namespace(),
                        DRAINED,
                        second.namespace(),
                        answerOfSecond));
    }

    /** The label and the taint keep the pods and hosts of other tests apart from these. */
    private String host(String kind) {
        String name = pool + "-" + kind;
        client.resource("""
                apiVersion: v1
                kind: Node
                metadata: {name: %1$s, labels: {pool: %2$s, kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: %2$s}}
                spec: {taints: [{key: pool, effect: NoSchedule}]}
                status: {allocatable: {memory: 2Gi}, conditions: [{type: Ready, status: "True"}]}
                """.formatted(name, pool)).create();
        return name;
    }

    private void cluster(PluginUser user) {
        user.withStatus("ElasticCluster", "es", PluginUser.CLUSTER_SPEC, "plan: [{node: es-node-0, state: Member}]");
        claim(user, CLAIM, "kubernetes.io/hostname", old);
        user.create("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: nodes}");
        pod(user, "es-node-0");
    }

    private void pod(PluginUser user, String name) {
        user.create("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s}
                spec:
                  nodeName: %s
                  nodeSelector: {pool: %s}
                  tolerations: [{key: pool, operator: Exists}]
                  serviceAccountName: nodes
                  containers: [{name: a, image: a, resources: {limits: {memory: 1Gi}}, readinessProbe: {tcpSocket: {port: 1}}}]
                """.formatted(name, old, pool));
    }

    /** Creates a claim, and a volume for the hosts with this label. Returns the UID of the claim. */
    private String claim(PluginUser user, String name, String key, String value) {
        PersistentVolumeClaim claim = client.persistentVolumeClaims()
                .inNamespace(user.namespace())
                .resource(client.getKubernetesSerialization()
                        .unmarshal(claimManifest(name, ""), PersistentVolumeClaim.class))
                .create();
        String uid = claim.getMetadata().getUid();
        client.resource("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: pv-%1$s}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  local: {path: /disk}
                  claimRef: {uid: "%1$s", namespace: %2$s, name: %3$s}
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %4$s, operator: In, values: [%5$s]}]}]}}
                """.formatted(uid, user.namespace(), name, key, value)).create();
        return uid;
    }

    private static String claimManifest(String name, String labels) {
        return """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s, labels: {shardwright.dev/cluster: es%s}}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(name, labels);
    }
}
