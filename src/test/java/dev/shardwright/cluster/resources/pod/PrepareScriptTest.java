package dev.shardwright.cluster.resources.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.resources.ScriptInFolder;
import dev.shardwright.fakes.ExecutableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the real script with its absolute paths in a temporary folder. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the scripts of the pods need the tools of Linux")
class PrepareScriptTest {
    private static final String SETTING = "cluster.initial_master_nodes: [\"es-master-0\"]";

    @TempDir
    private Path root;

    private Path data;
    private Path config;
    private Path script;
    private final Map<String, String> environment = new HashMap<>(Map.of("NODE_NAME", "n1"));

    @BeforeEach
    void layOut() throws IOException {
        data = Files.createDirectories(root.resolve("usr/share/elasticsearch/data"));
        config = Files.createDirectories(root.resolve("mnt/shardwright/config"));
        Path home = Files.createDirectories(root.resolve("usr/share/elasticsearch/config"));
        for (String file : List.of("elasticsearch.yml", "jvm.options", "users", "users_roles", "roles.yml")) {
            Files.writeString(home.resolve(file), "of the image\n");
        }
        Path revision = Files.createDirectories(root.resolve("mnt/shardwright/revision"));
        Files.writeString(revision.resolve("elasticsearch.yml"), "cluster.name: es\n");
        Files.writeString(revision.resolve("heap.options"), "-Xmx1g\n");
        Files.createDirectories(root.resolve("dev"));
        Files.createDirectories(root.resolve("proc/sys/vm"));
        Files.writeString(root.resolve("proc/sys/vm/max_map_count"), "65530\n");
        try (InputStream original = PodTemplate.class.getResourceAsStream("/dev/shardwright/pod/prepare.sh")) {
            String text = new String(original.readAllBytes(), UTF_8);
            for (String path :
                    List.of("/usr/share/elasticsearch", "/mnt/shardwright", "/dev/termination-log", "/proc/sys")) {
                text = text.replace(path, root + path);
            }
            script = Files.writeString(root.resolve("prepare.sh"), text);
        }
    }

    @Test
    void laysOutTheConfiguration() throws Exception {
        assertThat(run()).isEqualTo("{\"data\":\"empty\",\"offer\":\"none\"}");
        assertThat(yml()).startsWith("cluster.name: es\n").doesNotContain("initial_master_nodes");
        assertThat(config.resolve("jvm.options.d/heap.options")).hasContent("-Xmx1g");
        assertThat(config.resolve("jvm.options")).hasContent("of the image");
        assertThat(Files.readSymbolicLink(config.resolve("users"))).hasToString("file-realm/users");
    }

    @Test
    void gcLogsAreSmallerUnlessTheImageHasItsOwnSize() throws Exception {
        Path ofImage = root.resolve("usr/share/elasticsearch/config/jvm.options");
        String options = "-XX:+UseG1GC\n-Xlog:gc*,gc+age=trace,safepoint:file=gc.log:utctime,level,pid,tags:";
        Files.writeString(ofImage, options + "filecount=32,filesize=64m\n");
        run();
        assertThat(config.resolve("jvm.options")).hasContent(options + "filecount=4,filesize=32m");

        Files.writeString(ofImage, options + "filecount=16,filesize=64m\n");
        run();
        assertThat(config.resolve("jvm.options")).hasSameTextualContentAs(ofImage);
    }

    /** The log configuration of the image stays as it is, and a user can mount another one in its place. */
    @Test
    void startupErrorsGoToTheTerminationLog() throws Exception {
        Files.writeString(root.resolve("usr/share/elasticsearch/config/log4j2.properties"), "status = error");
        run();
        run();
        assertThat(config.resolve("log4j2.properties")).hasContent("status = error");
        assertThat(config.resolve(".shardwright/log4j2.properties"))
                .content()
                .containsOnlyOnce("appender.termination.fileName = ${sys:es.logs.base_path}/termination-log\n");
    }

    @Test
    void addressOfTheOtherNodesIsInAFile() throws Exception {
        Files.writeString(root.resolve("mnt/shardwright/revision/unicast_hosts.txt"), "es-nodes.ns.svc\n");
        run();
        run();
        assertThat(yml()).containsOnlyOnce("\ndiscovery.seed_providers: file\ndiscovery.seed_hosts: []\n");
        assertThat(config.resolve("unicast_hosts.txt")).hasContent("es-nodes.ns.svc");
    }

    @Test
    void nodeOfATakeoverStillFindsTheOthersAfterIt() throws Exception {
        Files.writeString(root.resolve("mnt/shardwright/revision/unicast_hosts.txt"), "es-nodes.ns.svc\n");
        Files.createDirectories(root.resolve("mnt/shardwright/seed-hosts"));
        run();
        assertThat(yml())
                .containsOnlyOnce("discovery.seed_providers")
                .containsOnlyOnce("discovery.seed_hosts")
                .contains("\ndiscovery.seed_hosts: \"es-nodes.ns.svc\"\n");
    }

    @Test
    void imageOfALaterMajorVersionDoesNotStartOnData() throws Exception {
        Files.writeString(root.resolve("mnt/shardwright/revision/version"), "8.19.21");
        Path lib = Files.createDirectories(root.resolve("usr/share/elasticsearch/lib"));
        Files.createFile(lib.resolve("elasticsearch-core-9.5.3.jar"));
        Files.createFile(lib.resolve("elasticsearch-9.5.3.jar"));
        assertThat(run()).contains("empty");
        state("_state/node-0.st");
        assertThat(runFailing()).startsWith("spec.image has Elasticsearch 9.5.3, but spec.version is 8.19.21");
        Files.writeString(root.resolve("mnt/shardwright/revision/version"), "9.0.0");
        assertThat(run()).contains("present");
    }

    @Test
    void imageWithOtherFileNamesIsAskedForItsVersion() throws Exception {
        Files.writeString(root.resolve("mnt/shardwright/revision/version"), "9.5.3");
        ExecutableFile.write(
                root.resolve("usr/share/elasticsearch/bin/elasticsearch"),
                "#!/bin/sh\necho 'Version: 10.0.1, Build: docker/a/b, JVM: 27.0.1'\n");
        state("_state/node-0.st");
        assertThat(runFailing()).startsWith("spec.image has Elasticsearch 10.0.1, but spec.version is 9.5.3");
    }

    @Test
    void takeoverRefusesAnEmptyVolume() throws Exception {
        environment.put("NEEDS_NODE_STATE", "true");
        assertThat(runFailing()).contains("has no node state");
        assertThat(data).isEmptyDirectory();

        state("_state/node-0.st");
        assertThat(run()).isEqualTo("{\"data\":\"present\",\"offer\":\"none\"}");
    }

    @Test
    void seedHostsOfATakeoverFollowTheirConfigMap() throws Exception {
        run();
        assertThat(yml()).doesNotContain("seed_providers");

        Path hosts = Files.createDirectories(root.resolve("mnt/shardwright/seed-hosts"))
                .resolve("unicast_hosts.txt");
        run();
        run();
        Files.writeString(hosts, "old-masters");
        assertThat(yml()).containsOnlyOnce("\ndiscovery.seed_providers: file\n");
        assertThat(config.resolve("unicast_hosts.txt")).hasContent("old-masters");
    }

    @Test
    void filesOfAnotherUserAreReported() throws Exception {
        state("node.lock");
        Files.setPosixFilePermissions(data.resolve("node.lock"), PosixFilePermissions.fromString("r--r--r--"));
        // Root may write any file, unless it loses its capabilities.
        if (Files.isWritable(data.resolve("node.lock"))) {
            script = Files.writeString(
                    root.resolve("unprivileged.sh"), "exec setpriv --bounding-set=-all --inh-caps=-all bash " + script);
        }
        assertThat(runFailing()).contains("node.lock belongs to user", "securityContext.runAsUser");
    }

    @Test
    void emptyVolumeTakesTheOffer() throws Exception {
        offer("uid-1");
        assertThat(run()).isEqualTo("{\"data\":\"empty\",\"offer\":\"taken\"}");
        assertThat(yml()).contains(SETTING);
        assertThat(data.resolve(".shardwright-bootstrap")).hasContent("uid-1");
    }

    @Test
    void volumeWithStateIgnoresTheOffer() throws Exception {
        offer("uid-1");
        state("_state/node-0.st");
        assertThat(run()).isEqualTo("{\"data\":\"present\",\"offer\":\"ignored\"}");
        assertThat(yml()).doesNotContain("initial_master_nodes");
        assertThat(data.resolve(".shardwright-bootstrap")).doesNotExist();
    }

    @Test
    void stateOfVersion7IsDetected() throws Exception {
        offer("uid-1");
        state("nodes/0/_state/node-0.st");
        assertThat(run()).isEqualTo("{\"data\":\"present\",\"offer\":\"ignored\"}");
    }

    @Test
    void restartWithTheSameOfferTakesItAgain() throws Exception {
        offer("uid-1");
        run();
        state("_state/node-0.st");
        assertThat(run()).isEqualTo("{\"data\":\"present\",\"offer\":\"taken\"}");
        assertThat(yml()).containsOnlyOnce(SETTING);
    }

    @Test
    void stateOfAStartWithoutAnyOfferTakesTheFirstOffer() throws Exception {
        run();
        state("_state/node-0.st");
        offer("uid-1");
        assertThat(run()).isEqualTo("{\"data\":\"present\",\"offer\":\"taken\"}");
    }

    /** #1573, #965: an offer of a re-created resource never reaches volumes that an earlier one bootstrapped. */
    @Test
    void offerOfAnotherResourceIsIgnored() throws Exception {
        offer("uid-1");
        run();
        state("_state/node-0.st");
        offer("uid-2");
        assertThat(run()).isEqualTo("{\"data\":\"present\",\"offer\":\"ignored\"}");
        assertThat(yml()).doesNotContain("initial_master_nodes");
        assertThat(data.resolve(".shardwright-bootstrap")).hasContent("uid-1");
    }

    @Test
    void removedOfferRemovesTheSetting() throws Exception {
        offer("uid-1");
        run();
        state("_state/node-0.st");
        Files.delete(root.resolve("mnt/shardwright/bootstrap/initialMasterNodes"));
        assertThat(run()).isEqualTo("{\"data\":\"present\",\"offer\":\"none\"}");
        assertThat(yml()).doesNotContain("initial_master_nodes");
        assertThat(data.resolve(".shardwright-bootstrap")).hasContent("uid-1");
    }

    @Test
    void emptyOfferCountsAsNoOffer() throws Exception {
        offer("uid-1");
        Files.writeString(root.resolve("mnt/shardwright/bootstrap/initialMasterNodes"), "");
        assertThat(run()).isEqualTo("{\"data\":\"empty\",\"offer\":\"none\"}");
    }

    @Test
    void lowKernelLimitFailsWithInstructions() throws Exception {
        environment.put("MIN_MAP_COUNT", "262144");
        assertThat(runFailing())
                .contains("vm.max_map_count on Kubernetes node n1 is 65530", "sysctl -w vm.max_map_count=262144");
        assertThat(data.resolve(".shardwright-bootstrap")).doesNotExist();
        environment.put("MIN_MAP_COUNT", "65530");
        assertThat(run()).contains("empty");
    }

    @ParameterizedTest
    @CsvSource({"65530, false", "262143, false", "262144, true", "1048576, true"})
    void podWithoutPrivilegeMapsMemoryOnlyIfItsHostAllowsIt(String ofHost, boolean maps) throws Exception {
        Files.writeString(root.resolve("proc/sys/vm/max_map_count"), ofHost + "\n");
        environment.put("MMAP_NEEDS", "262144");

        assertThat(run().contains("\"mmap\":false")).isEqualTo(!maps);
        assertThat(yml().contains("\nnode.store.allow_mmap: false\n")).isEqualTo(!maps);
    }

    /** Variables from envFrom are known only in the pod. */
    @Test
    void settingOfTheOperatorInTheEnvironmentStopsWithItsName() throws Exception {
        environment.put("OWNED_VARIABLES", EnvironmentSettings.pattern(false));
        environment.put("TIER", "hot");
        environment.put("node.attr.rack", "r1");
        assertThat(run()).contains("empty");
        environment.put("cluster.initial_master_nodes", "es-master-0");
        environment.put("ES_SETTING_NODE_NAME", "x");
        assertThat(runFailing())
                .contains("override settings of the operator: ES_SETTING_NODE_NAME cluster.initial_master_nodes.")
                .doesNotContain("TIER", "es-master-0");
    }

    @Test
    void heapInTheEnvironmentStopsWithTheFieldToUse() throws Exception {
        environment.put("OWNED_VARIABLES", EnvironmentSettings.pattern(false));
        environment.put("ES_JAVA_OPTS", "-XX:+UseZGC");
        assertThat(run()).contains("empty");
        environment.put("ES_JAVA_OPTS", "-XX:+UseZGC -Xmx8g");
        assertThat(runFailing()).contains("ES_JAVA_OPTS", "use nodePools[].heap");
    }

    /** A node with two native realms, or with two realms of one name, does not start. */
    @Test
    void nativeRealmIsAddedUnlessTheEnvironmentHasOne() throws Exception {
        Files.writeString(root.resolve("mnt/shardwright/revision/native-realm.yml"), "native: realm\n");
        environment.put("xpack.security.authc.realms.ldap.native.order", "1");
        run();
        run();
        assertThat(yml()).isEqualTo("cluster.name: es\nnative: realm\n");
        for (String variable : List.of(
                "xpack.security.authc.realms.native.mine.order",
                "ES_SETTING_XPACK_SECURITY_AUTHC_REALMS_NATIVE_MINE_ORDER",
                "ES_SETTING_XPACK_SECURITY_AUTHC_REALMS_LDAP_DEFAULT__NATIVE_ORDER")) {
            environment.put(variable, "5");
            run();
            assertThat(yml()).as(variable).isEqualTo("cluster.name: es\n");
            environment.remove(variable);
        }
    }

    /** The volume for plugins hides those of the image. */
    @Test
    void pluginsOfTheImageAreCopiedToTheVolume() throws Exception {
        Files.createDirectories(root.resolve("usr/share/elasticsearch/plugins/of-the-image"));
        run();
        assertThat(config.resolve(".plugins-of-the-image")).doesNotExist();
        Path volume = Files.createDirectories(root.resolve("mnt/shardwright/plugins"));
        run();
        run();
        assertThat(volume.resolve("of-the-image")).isDirectory();
        assertThat(config.resolve(".plugins-of-the-image")).hasContent("of-the-image");
    }

    @Test
    void zoneOfTheKubernetesNodeIsWrittenDown() throws Exception {
        environment.put("ZONE_KEY", "topology.kubernetes.io/zone");
        Files.createDirectories(root.resolve("mnt/shardwright/zones"));
        Files.writeString(root.resolve("mnt/shardwright/zones/n1"), "z-1");
        run();
        assertThat(yml()).contains("\nnode.attr.zone: \"z-1\"\n");
    }

    /** The operator is down, so the ConfigMap does not have the new host. */
    @Test
    void zoneOfTheVolumeIsUsedOnAnUnknownHost() throws Exception {
        new ScriptInFolder(root, "prepare.sh").command("sleep", "exit 0");
        environment.put("PATH", root + "/commands:" + System.getenv("PATH"));
        environment.put("ZONE_KEY", "topology.kubernetes.io/zone");
        assertThat(runFailing()).contains("the zone of Kubernetes node n1 is not known", "operator");
        Files.createDirectories(root.resolve("mnt/shardwright/zones"));
        Files.writeString(root.resolve("mnt/shardwright/zones/n1"), "z-1");
        run();
        Files.writeString(root.resolve("mnt/shardwright/zones/n1"), "z-2");
        run();
        environment.put("NODE_NAME", "n2");
        assertThat(run()).contains("\"data\":\"empty\"");
        assertThat(yml()).contains("\nnode.attr.zone: \"z-2\"\n");
        environment.put("ZONE_KEY", "topology.kubernetes.io/region");
        assertThat(runFailing()).contains("the zone of Kubernetes node n2 is not known");
    }

    /** Zones and names come from ConfigMaps. More users may have write access to ConfigMaps than to pods. */
    @Test
    void configMapCannotInjectSettings() throws Exception {
        environment.put("ZONE_KEY", "topology.kubernetes.io/zone");
        Files.createDirectories(root.resolve("mnt/shardwright/zones"));
        Files.writeString(root.resolve("mnt/shardwright/zones/n1"), "z\"\nxpack.security.enabled: \"false");
        assertThat(runFailing()).contains("the zone of Kubernetes node n1");
        assertThat(yml()).doesNotContain("xpack");
        Files.writeString(root.resolve("mnt/shardwright/zones/n1"), "z-1");
        offer("uid-1");
        Files.writeString(
                root.resolve("mnt/shardwright/bootstrap/initialMasterNodes"),
                "\"es-master-0\"]\nxpack.security.enabled: [false");
        assertThat(runFailing()).contains("names of the first masters");
        assertThat(yml()).doesNotContain("xpack");
    }

    @Test
    void secureSettingsGoIntoTheKeystoreByName() throws Exception {
        keystoreTool("for a in \"$@\"; do echo \"$a\"; done >>" + root + "/calls");
        Files.createDirectories(root.resolve("mnt/shardwright/secure-settings"));
        Files.writeString(root.resolve("mnt/shardwright/secure-settings/s3.client.default.access_key"), "key");
        Files.writeString(root.resolve("mnt/shardwright/secure-settings/a b"), "x");
        run();
        assertThat(Files.readAllLines(root.resolve("calls")))
                .contains("create", "add-file", "a b", "s3.client.default.access_key")
                .doesNotContain("key");
    }

    /** The files that Kubernetes adds to a mounted Secret are not keystore entries. */
    @Test
    void emptySecureSettingsLeaveNoKeystore() throws Exception {
        keystoreTool("touch $ES_PATH_CONF/elasticsearch.keystore");
        Path settings = Files.createDirectories(root.resolve("mnt/shardwright/secure-settings"));
        Files.createDirectories(settings.resolve("..2026_05_01"));
        Files.writeString(settings.resolve("a.b"), "x");
        run();
        assertThat(config.resolve("elasticsearch.keystore")).exists();
        Files.delete(settings.resolve("a.b"));
        run();
        assertThat(config.resolve("elasticsearch.keystore")).doesNotExist();
    }

    @Test
    void keystoreThatComesWithTheImageStays() throws Exception {
        Files.writeString(root.resolve("usr/share/elasticsearch/config/elasticsearch.keystore"), "of the image");
        run();
        run();
        assertThat(config.resolve("elasticsearch.keystore")).hasContent("of the image");
    }

    @Test
    void keystoreErrorIsReportedWithoutTheValue() throws Exception {
        keystoreTool("[ \"$1\" = create ]");
        Files.createDirectories(root.resolve("mnt/shardwright/secure-settings"));
        Files.writeString(root.resolve("mnt/shardwright/secure-settings/BAD"), "secret-value");
        assertThat(runFailing()).contains("the keystore refused", "BAD").doesNotContain("secret-value");
    }

    /** The kubelet runs it again in the same pod: after a failure, and after a reboot of the host. */
    @Test
    void secondRunInTheSamePodDoesTheSame() throws Exception {
        keystoreTool("[ \"$1\" = create ]");
        Files.createDirectories(root.resolve("mnt/shardwright/secure-settings"));
        Files.writeString(root.resolve("mnt/shardwright/secure-settings/BAD"), "x");
        String first = runFailing();
        assertThat(runFailing()).isEqualTo(first);
        keystoreTool("true");
        assertThat(run()).isEqualTo("{\"data\":\"empty\",\"offer\":\"none\"}");
        assertThat(yml()).isEqualTo("cluster.name: es\n");
        assertThat(Files.readSymbolicLink(config.resolve("roles.yml"))).hasToString("file-realm/roles.yml");
    }

    private void offer(String id) throws IOException {
        Path bootstrap = Files.createDirectories(root.resolve("mnt/shardwright/bootstrap"));
        Files.writeString(bootstrap.resolve("initialMasterNodes"), "\"es-master-0\"");
        Files.writeString(bootstrap.resolve("id"), id);
    }

    private void state(String file) throws IOException {
        Path path = data.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, "x");
    }

    private void keystoreTool(String body) throws IOException {
        Path tool = root.resolve("usr/share/elasticsearch/bin/elasticsearch-keystore");
        ExecutableFile.write(tool, "#!/usr/bin/env bash\n" + body + "\n");
    }

    private String yml() throws IOException {
        return Files.readString(config.resolve("elasticsearch.yml"));
    }

    /** Runs the script, expects success, and returns the termination log. */
    private String run() throws Exception {
        assertThat(execute()).as(() -> log()).isZero();
        return log();
    }

    private String runFailing() throws Exception {
        assertThat(execute()).isEqualTo(1);
        return log();
    }

    private String log() {
        try {
            return Files.readString(root.resolve("dev/termination-log")).strip();
        } catch (IOException e) {
            return "no termination log";
        }
    }

    private int execute() throws Exception {
        ProcessBuilder builder = new ProcessBuilder("bash", script.toString());
        builder.environment().putAll(environment);
        builder.redirectErrorStream(true).redirectOutput(root.resolve("output").toFile());
        return builder.start().waitFor();
    }
}
