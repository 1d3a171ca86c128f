package dev.shardwright.cluster.observation;

import dev.shardwright.base.kubernetes.Names;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a user can do about the common reasons why a pod or a node does not start. The first entry that matches counts. */
public final class Advice {
    private record Entry(Pattern cause, String text) {
        Entry(String cause, String text) {
            this(Pattern.compile(cause, Pattern.CASE_INSENSITIVE), text);
        }
    }

    /** {@link SizeAdvice} adapts these two to a pool with autoscaling. */
    static final String LARGER_VOLUME = "Raise storage.size";

    static final String SMALLER_VOLUME = "Lower storage.size";

    private static final String CONFIG = "spec.config or nodePools[].config";

    /** Policies also name this container for its image or its resources. OpenShift and Kyverno name only its position. */
    private static final Pattern PRIVILEGED_CONTAINER_REFUSED = Pattern.compile(
            "(?s)^(?=.*(PodSecurity|privilege|securityContext|as.?(non.?)?root))(?=.*(forbid|denied|violat|refuse))"
                    + ".*(" + Names.MAX_MAP_COUNT_CONTAINER + "|initContainers\\W0\\W+(securityContext\\W)?privileged)",
            Pattern.CASE_INSENSITIVE);

    private static final List<Entry> FOR_ELASTICSEARCH = List.of(
            new Entry("^log4j2.properties", "Correct the file, or remove its mount from the podTemplate"),
            new Entry("^Java does not start", "Correct ES_JAVA_OPTS or the files in jvm.options.d in the podTemplate"),
            new Entry(
                    "index level settings",
                    "Remove them from " + CONFIG
                            + ", and set them in an index template, for example with a ClusterContent"),
            new Entry("is a secure setting", "Move it from " + CONFIG + " to a Secret of spec.secureSettings"),
            new Entry("is a non-secure setting", "Move it from the Secret of spec.secureSettings to spec.config"),
            new Entry("unknown secure setting", "Correct or remove it in the Secret of spec.secureSettings"),
            new Entry(
                    "resolve placeholder",
                    "Set this variable for the container elasticsearch in the podTemplate, or correct " + CONFIG),
            new Entry(
                    "memory locking requested",
                    "Remove bootstrap.memory_lock from " + CONFIG + ": it is not needed on hosts without swap"),
            new Entry(
                    "vm.max_map_count",
                    "Raise it on the host, or set spec.kernel.maxMapCount.mode to InitContainer or DisableMmap"),
            new Entry(
                    "max file descriptors|max number of threads",
                    "Raise this limit in the container runtime of the host"),
            new Entry("no space left on device", LARGER_VOLUME),
            new Entry(
                    "failed to obtain node locks", "Check that the volume is writable, and that no other pod uses it"),
            new Entry(
                    "was built for Elasticsearch|plugin-descriptor|jar hell",
                    "Use plugins that are made for spec.version, in spec.plugins or in the image"),
            new Entry(
                    "no such file|does not exist|permission denied|read-only file system|access denied",
                    "Mount it with the podTemplate, or correct the path in " + CONFIG),
            new Entry(
                    "unknown setting",
                    "Correct or remove it in " + CONFIG
                            + ". If it belongs to a plugin, add the plugin to spec.plugins"),
            new Entry("setting|failed to parse|Duplicate field", "Correct it in " + CONFIG));

    private static final List<Entry> FOR_KUBERNETES = List.of(
            new Entry("failed quota", "Set it in nodePools[].resources, or change the ResourceQuota"),
            new Entry(
                    "exceeded quota.*(storage|persistentvolumeclaims)",
                    SMALLER_VOLUME + ", or raise the ResourceQuota"),
            new Entry("exceeded quota", "Lower nodePools[].resources, or raise the ResourceQuota"),
            new Entry(
                    "usage per (Container|Pod)|limit to request ratio",
                    "Change nodePools[].resources, or the LimitRange"),
            new Entry("violates PodSecurity", "Correct the podTemplate, or use a namespace that allows this"),
            new Entry(
                    "(secret|configmap|serviceaccount|persistentvolumeclaim) \"[^\"]*\" not found|no PriorityClass",
                    "Create it, or correct the podTemplate"),
            new Entry("couldn't find key|references non-existent", "Add the key, or correct the podTemplate"),
            new Entry(
                    "storageclass\\S* \"[^\"]*\" not found",
                    "Create the StorageClass, or correct storage.storageClassName"),
            new Entry(
                    "PersistentVolume's node affinity|volume node affinity conflict",
                    "The volume is bound to its host or zone: the pod must fit there. To move to other hosts, give the pool a new name"),
            new Entry("Insufficient ", "Add a host, or lower the requests in nodePools[].resources"),
            new Entry("anti-affinity|topology spread", "Add a host, or change spec.placement or the podTemplate"),
            new Entry(
                    "Pod's node affinity/selector|untolerated taint",
                    "Add a host that fits, or correct nodeSelector, affinity or tolerations in the podTemplate"));

    private Advice() {}

    /** What to do about an error of Elasticsearch; empty if it is not a common one. */
    static Optional<String> forElasticsearch(String cause) {
        return find(FOR_ELASTICSEARCH, cause);
    }

    /** A message of Kubernetes, followed by what to do if that is known. */
    public static String after(String cause) {
        return ofRefusedPrivilege(cause)
                .or(() -> find(FOR_KUBERNETES, cause).map(advice -> join(cause, advice)))
                .orElse(cause);
    }

    /** What to do if the privileged init container is refused. It comes first, because such a refusal is long. */
    public static Optional<String> ofRefusedPrivilege(String cause) {
        return PRIVILEGED_CONTAINER_REFUSED.matcher(cause).find()
                ? Optional.of("the namespace forbids the privileged init container. Set spec.kernel.maxMapCount.mode to"
                        + " DisableMmap, or to AssumeConfigured if vm.max_map_count is already set on the hosts. "
                        + cause)
                : Optional.empty();
    }

    /** Joins a cause and its advice as two sentences. */
    public static String join(String cause, String advice) {
        return cause.replaceAll("[.:\\s]+$", "") + ". " + advice;
    }

    private static Optional<String> find(List<Entry> entries, String cause) {
        return entries.stream()
                .filter(entry -> entry.cause().matcher(cause).find())
                .map(Entry::text)
                .findFirst();
    }
}
