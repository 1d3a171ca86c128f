package dev.shardwright.e2e.startup;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.TestNamespace;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A mistake that keeps a node from starting. It can be made in a new cluster or in one that runs.
 *
 * @param surroundings creates what the namespace has besides the cluster
 * @param change makes the mistake in the pool with the given name
 * @param cause a regular expression that is found in the first sentence of Stalled
 * @param advice a text that follows this sentence
 */
public record StartMistake(
        String name,
        Consumer<TestNamespace> surroundings,
        BiFunction<ClusterManifest, String, ClusterManifest> change,
        String cause,
        String advice) {

    private static final Pattern END_OF_SENTENCE = Pattern.compile("\\. (?=[A-Z])");
    private static final String MISSPELLED = "{search.max_bucket: 20000}";
    private static final String PLAIN_LOG = """
            appender.console.type = Console
            appender.console.name = console
            appender.console.layout.type = PatternLayout
            appender.console.layout.pattern = [%d{ISO8601}][%-5p][%-25c{1.}] [%node_name]%marker %m%n
            rootLogger.level = info
            rootLogger.appenderRef.console.ref = console
            """;
    private static final String JSON_LOG = """
            appender.console.type = Console
            appender.console.name = console
            appender.console.layout.type = ESJsonLayout
            appender.console.layout.type_name = server
            rootLogger.level = info
            rootLogger.appenderRef.console.ref = console
            """;

    private static final List<StartMistake> END_A_CONTAINER = List.of(
            config("a misspelled setting", MISSPELLED, "unknown setting \\[search.max_bucket]", "config"),
            config(
                    "a value without a unit",
                    "{indices.recovery.max_bytes_per_sec: 40}",
                    "indices.recovery.max_bytes_per_sec.*\\[40]",
                    "config"),
            config("an index setting", "{index.number_of_replicas: 0}", "index.number_of_replicas", "index template"),
            config(
                    "a secure setting in config",
                    "{bootstrap.password: not-here}",
                    "bootstrap.password.*secure setting",
                    "secureSettings"),
            config("a variable that is not set", "{node.attr.rack: '${RACK}'}", "placeholder 'RACK'", "podTemplate"),
            config("a file that is not mounted", """
                    {xpack.security.authc.realms.ldap.company: {order: 1, url: 'ldaps://ldap.invalid', \
                    user_dn_templates: ['cn={0}'], ssl.certificate_authorities: [ldap/ca.pem]}}""", "config/ldap/ca.pem", "podTemplate"),
            config(
                    "a failed bootstrap check",
                    "{bootstrap.memory_lock: true}",
                    "memory locking requested",
                    "bootstrap.memory_lock"),
            new StartMistake(
                    "an ordinary setting in secureSettings",
                    objects(
                            "{apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {search.max_buckets: '5'}}"),
                    (manifest, pool) -> manifest.put("/secureSettings", "[{secretName: keys}]"),
                    "search.max_buckets",
                    "secureSettings"),
            spec("a misspelled plugin", "/plugins", "[analysis-ico]", "plugin analysis-ico", "spec.plugins"),
            container(
                    "an option that Java does not know",
                    "env: [{name: ES_JAVA_OPTS, value: '-XX:+UseConcMarkSweepGC'}]",
                    "Unrecognized VM option 'UseConcMarkSweepGC'",
                    "ES_JAVA_OPTS"),
            pool("too little heap", "heap", "24Mi", "ran out of Java heap \\(24Mi\\)", "nodePools[].heap"),
            pool(
                    "too little memory",
                    "resources",
                    "{limits: {memory: 200Mi}}",
                    "more memory than its limit of 200Mi",
                    "limit"),
            pod(
                    "a failing init container",
                    "{initContainers: [{name: words, command: [bash, -c, 'cp /words/stop.txt /tmp']}]}",
                    "words.*cannot stat '/words/stop.txt'",
                    "kubectl logs"),
            ownLog("a misspelled setting with an own plain log", PLAIN_LOG, MISSPELLED, "search.max_bucket]", "config"),
            ownLog("a misspelled setting with an own JSON log", JSON_LOG, MISSPELLED, "search.max_bucket]", "config"),
            ownLog(
                    "a mistake in log4j2.properties",
                    PLAIN_LOG.replace("appender.console.type = Console\n", ""),
                    "{}",
                    "log4j2.properties.*No type attribute provided for Appender console",
                    "podTemplate"));

    private static final List<StartMistake> FAIL_IN_KUBERNETES = List.of(
            spec(
                    "a tag that does not exist",
                    "/version",
                    AVAILABLE.withoutImage(),
                    "image \\S+:" + AVAILABLE.withoutImage() + " cannot be pulled",
                    "spec.version"),
            namespace(
                    "a quota",
                    objects(
                            "{apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {limits.memory: 600Mi}}}"),
                    "exceeded quota: team.*limits.memory",
                    "ResourceQuota"),
            namespace(
                    "a LimitRange",
                    objects(
                            "{apiVersion: v1, kind: LimitRange, metadata: {name: small}, spec: {limits: [{type: Container, max: {memory: 600Mi}}]}}"),
                    "maximum memory usage per Container is 600Mi",
                    "LimitRange"),
            new StartMistake(
                    "a privileged container under Pod Security",
                    namespace -> namespace.enforce("restricted"),
                    (manifest, pool) -> manifest.put("/kernel/maxMapCount/mode", "InitContainer")
                            .put("/update/restartTrigger", "again"),
                    "forbids the privileged init container",
                    "spec.kernel.maxMapCount.mode"),
            pod(
                    "a missing service account",
                    "{serviceAccountName: search}",
                    "serviceaccount \"search\" not found",
                    "podTemplate"),
            container(
                    "a missing Secret",
                    "env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: tokens, key: token}}}]",
                    "secret \"tokens\" not found",
                    "podTemplate"),
            pod(
                    "a missing ConfigMap",
                    mounted("synonyms", "synonyms.txt"),
                    "configmap \"synonyms\" not found",
                    "podTemplate"),
            pod(
                    "a host that does not exist",
                    "{nodeSelector: {disk: no-such-disk}}",
                    "didn't match Pod's node affinity/selector",
                    "podTemplate"),
            pool(
                    "more processors than a host has",
                    "resources",
                    "{requests: {cpu: '900'}, limits: {memory: 1Gi}}",
                    "Insufficient cpu",
                    "resources"),
            pool(
                    "a storage class that does not exist",
                    "storage",
                    "{size: 2Gi, storageClassName: no-such-class}",
                    "\"no-such-class\" not found",
                    "StorageClass"));

    /** All of them. To test only some, set the system property mistake to a regular expression. */
    static List<StartMistake> selected() {
        Pattern only = Pattern.compile(System.getProperty("mistake", ""));
        return Stream.concat(END_A_CONTAINER.stream(), FAIL_IN_KUBERNETES.stream())
                .filter(mistake -> only.matcher(mistake.name()).find())
                .toList();
    }

    /** Whether a node and a trial pod report it from the end of a container, and so in the same words. */
    boolean endsAContainer() {
        return END_A_CONTAINER.contains(this);
    }

    /** Asserts that the first sentence has the cause, and the rest says what to do. */
    void assertExplainedBy(String message) {
        List<String> sentences = List.of(END_OF_SENTENCE.split(message, 2));
        assertThat(sentences).as(message).hasSize(2);
        assertThat(sentences.getFirst()).containsPattern(cause);
        assertThat(sentences.getLast()).contains(advice);
        assertThat(message).doesNotContain(".java:", "fatal exception", "CrashLoopBackOff");
    }

    /** Prepares the namespace, and returns the manifest with the mistake in this pool. */
    public ClusterManifest make(TestNamespace namespace, ClusterManifest manifest, String pool) {
        surroundings.accept(namespace);
        return change.apply(manifest, pool);
    }

    @Override
    public String toString() {
        return name;
    }

    private static StartMistake spec(String name, String pointer, String yaml, String cause, String advice) {
        return new StartMistake(name, namespace -> {}, (manifest, pool) -> manifest.put(pointer, yaml), cause, advice);
    }

    private static StartMistake pool(String name, String field, String yaml, String cause, String advice) {
        return new StartMistake(
                name, namespace -> {}, (manifest, pool) -> manifest.putInPool(pool, field, yaml), cause, advice);
    }

    private static StartMistake config(String name, String yaml, String cause, String advice) {
        return pool(name, "config", yaml, cause, advice);
    }

    private static StartMistake pod(String name, String spec, String cause, String advice) {
        return pool(name, "podTemplate", "{spec: " + spec + "}", cause, advice);
    }

    private static StartMistake container(String name, String fields, String cause, String advice) {
        return pod(name, "{containers: [{name: elasticsearch, " + fields + "}]}", cause, advice);
    }

    /** A rule of the namespace applies only to new pods, so the nodes of a running cluster must restart. */
    private static StartMistake namespace(String name, Consumer<TestNamespace> rule, String cause, String advice) {
        return new StartMistake(
                name, rule, (manifest, pool) -> manifest.put("/update/restartTrigger", "again"), cause, advice);
    }

    private static StartMistake ownLog(String name, String properties, String config, String cause, String advice) {
        return new StartMistake(
                name,
                objects("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: logging}\ndata:\n  log4j2.properties: |\n"
                        + properties.indent(4)),
                (manifest, pool) -> manifest.putInPool(pool, "config", config)
                        .putInPool(pool, "podTemplate", "{spec: " + mounted("logging", "log4j2.properties") + "}"),
                cause,
                advice);
    }

    private static String mounted(String configMap, String file) {
        return """
                {volumes: [{name: own, configMap: {name: %s}}], containers: [{name: elasticsearch, \
                volumeMounts: [{name: own, subPath: %s, mountPath: /usr/share/elasticsearch/config/%s}]}]}""".formatted(configMap, file, file);
    }

    /** The client would read a text that begins with a bracket as JSON. */
    private static Consumer<TestNamespace> objects(String yaml) {
        return namespace -> namespace.apply("---\n" + yaml);
    }
}
