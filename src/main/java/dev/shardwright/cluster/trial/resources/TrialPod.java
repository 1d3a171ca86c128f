package dev.shardwright.cluster.trial.resources;

import static dev.shardwright.base.kubernetes.pods.UserContainers.each;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.Legacy;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.kubernetes.pods.SelectorMatch;
import dev.shardwright.base.kubernetes.pods.YmlSettings;
import dev.shardwright.cluster.resources.NodePod;
import dev.shardwright.cluster.resources.pod.ElasticsearchContainer;
import dev.shardwright.cluster.resources.pod.ElasticsearchYml;
import dev.shardwright.cluster.resources.pod.Heap;
import dev.shardwright.cluster.resources.pod.MisnamedContainers;
import dev.shardwright.cluster.resources.pod.PodFiles;
import dev.shardwright.cluster.resources.pod.PodPaths;
import dev.shardwright.cluster.resources.pod.SeedHosts;
import dev.shardwright.cluster.resources.pod.UserSettings;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A pod that shows whether Elasticsearch starts from a template. It differs from a node only where it could otherwise
 * affect the cluster, its clients or other pods.
 */
public final class TrialPod {
    /** Within this time, images must be pulled, and Elasticsearch must start. */
    public static final Duration LIMIT = Duration.ofMinutes(10);

    /** Annotation of a trial pod: why no host could take a node when the trial began. */
    public static final String LACKS_PLACE = Names.GROUP + "/trial-lacks-place";

    /** The end of the name of the pod that tries the running template, after the changed one has failed. */
    public static final String CONTROL = "-control";

    /** Kubernetes ends the pod after this time, also if the operator is down. */
    private static final Duration LIFETIME = LIMIT.multipliedBy(2);

    private static final long HEAP_MEBIBYTES = 640;
    private static final Quantity MEMORY = new Quantity(2 * HEAP_MEBIBYTES + "Mi");

    /** No container has this name, because it has a capital letter. */
    private static final String HEAP = "Heap";

    /** The limit stays as it is, because settings are checked against the number of processors. */
    private static final Quantity CPU_REQUEST = new Quantity("500m");

    private static final String VERSION_CONTAINER = "shardwright-check-version";
    private static final String VERSION_SCRIPT = PodFiles.PodScript.read("check-version.sh");
    private static final Integer WRONG_VERSION = 65;

    /** A node that listens only inside its pod would skip the bootstrap checks. */
    private static final String BOOTSTRAP_CHECKS = "-Des.enforce.bootstrap.checks=true\n";

    private static final Pattern LABEL_FIELD = Pattern.compile("metadata[.]labels\\['(.*)']");

    private TrialPod() {}

    /**
     * What a trial pod depends on besides the pod of a node.
     *
     * @param selectors those of Services, PodDisruptionBudgets and anti-affinities, which must not select it
     * @param checksVersion whether the image may have another version than the spec
     * @param inputs the value of {@link Labels#TRIAL_INPUTS}
     */
    public record Circumstances(List<LabelSelector> selectors, boolean checksVersion, String inputs) {}

    public static boolean is(Pod pod) {
        return Labels.label(pod, Labels.TRIAL_OF).isPresent();
    }

    /** Whether it is a trial pod of this resource, or one that an earlier resource of this name has left. */
    public static boolean isOf(ElasticCluster cluster, Pod pod) {
        return Labels.label(pod, Labels.TRIAL_OF)
                        .filter(cluster.getMetadata().getName()::equals)
                        .isPresent()
                && (pod.getMetadata().getOwnerReferences().isEmpty()
                        || Ownership.by(cluster, pod)
                        || Ownership.byEarlier(cluster, pod));
    }

    /** @param node the {@link NodePod} of the pool */
    public static Pod of(ElasticCluster cluster, NodePool pool, Pod node, Circumstances circumstances) {
        Pod trial = new PodBuilder(node).build();
        trial.setMetadata(metadata(cluster, pool, node, circumstances));
        PodSpec pod = trial.getSpec();
        standAside(pod);
        // Scripts take the number of a node from the end of its host name.
        pod.setHostname("trial-0");
        emptyVolumes(pod);
        if (circumstances.checksVersion()) {
            pod.getInitContainers().addFirst(versionCheck(pod, cluster.getSpec().version()));
        }
        boolean countsProcessors = UserSettings.of(cluster, pool).entries().stream()
                .anyMatch(entry -> entry.name().matches("node[.]processors|thread_pool[.].*[.]size"));
        containers(pod).forEach(container -> adapt(container, node, countsProcessors));
        for (Container container : pod.getContainers()) {
            container.setStartupProbe(null);
            if (Names.CONTAINER.equals(container.getName())) {
                probeHttpPort(container);
            } else {
                // A sidecar could ship data, or work on the cluster. The kubelet still needs its image and its
                // variables.
                container.setCommand(List.of("true"));
                container.setArgs(List.of());
            }
        }
        return trial;
    }

    /**
     * Lets a trial pod ask for the place that a node lacks, so that an autoscaler can bring such a host.
     *
     * @param volume the hosts that reach the volume of that node
     */
    public static void askForPlace(Pod trial, Pod node, Optional<NodeSelector> volume, String lack) {
        trial.getMetadata().getAnnotations().put(LACKS_PLACE, lack);
        PodSpec pod = trial.getSpec();
        for (Container container : containers(pod)) {
            containers(node.getSpec()).stream()
                    .filter(same -> same.getName().equals(container.getName()))
                    .forEach(same -> container.setResources(same.getResources()));
        }
        volume.map(reach -> SelectorMatch.required(pod)
                        .map(own -> SelectorMatch.both(own, reach))
                        .orElse(reach))
                .ifPresent(hosts -> trial.setSpec(pod.edit()
                        .editOrNewAffinity()
                        .editOrNewNodeAffinity()
                        .withRequiredDuringSchedulingIgnoredDuringExecution(hosts)
                        .endNodeAffinity()
                        .endAffinity()
                        .build()));
    }

    /** A template of an earlier release has its settings in a ConfigMap, so a pod from it would join the cluster. */
    @Legacy(upTo = "e168811")
    public static boolean canBeMadeOf(Pod node) {
        return Labels.annotation(node, file(PodFiles.SETTINGS)).isPresent();
    }

    /** Turns the trial pod of a running template into a control pod: it has the settings of that template, not of the spec. */
    public static void asControl(ElasticCluster cluster, NodePool pool, Pod trial, Pod node) {
        Map<String, String> files = node.getMetadata().getAnnotations();
        Map<String, Object> running = YmlSettings.readAll(files.get(file(PodFiles.SETTINGS)));
        trial.getMetadata()
                .getAnnotations()
                .put(
                        file(PodFiles.SETTINGS),
                        TrialSettings.of(cluster, pool, running, files.containsKey(file(SeedHosts.FILE))));
        trial.getMetadata().setName(trial.getMetadata().getName() + CONTROL);
    }

    /** Whether a container of this trial pod has a lower memory limit than in a node. */
    public static boolean hasReducedLimit(Pod pod, String container) {
        String reduced = Labels.annotation(pod, Labels.TRIAL_REDUCED).orElse("");
        return List.of(reduced.split(",", -1)).contains(container);
    }

    public static boolean isOfOperator(String initContainer) {
        return VERSION_CONTAINER.equals(initContainer)
                || MisnamedContainers.OWN_INIT_CONTAINERS.contains(initContainer);
    }

    /** Whether Elasticsearch has less heap in this trial pod than in a node. */
    public static boolean hasReducedHeap(Pod pod) {
        return hasReducedLimit(pod, HEAP);
    }

    /** Whether a container has ended because the image has another version. Its message then says what to do. */
    public static boolean isWrongVersion(String container, ContainerStateTerminated end) {
        return VERSION_CONTAINER.equals(container)
                && WRONG_VERSION.equals(end.getExitCode())
                && end.getMessage() != null;
    }

    /** The other labels of the user stay, because network policies, webhooks and admission policies can need them. */
    private static ObjectMeta metadata(ElasticCluster cluster, NodePool pool, Pod node, Circumstances circumstances) {
        String name = cluster.getMetadata().getName();
        Map<String, String> labels = new HashMap<>(node.getMetadata().getLabels());
        labels.keySet().removeAll(Labels.of(name).keySet());
        labels.keySet().removeAll(NodePod.LABELS_OF_STATEFUL_SET);
        labels.keySet().removeIf(key -> key.startsWith(Names.GROUP + "/"));
        for (LabelSelector selector : circumstances.selectors()) {
            if (SelectorMatch.match(selector, labels)) {
                SelectorMatch.keys(selector).forEach(labels::remove);
            }
        }
        labels.put(Labels.MANAGED_BY, Names.OPERATOR);
        labels.put(Labels.TRIAL_OF, name);

        Map<String, String> annotations = new HashMap<>(node.getMetadata().getAnnotations());
        boolean hostsInFile = annotations.replace(file(SeedHosts.FILE), "") != null;
        annotations.put(
                file(PodFiles.SETTINGS),
                TrialSettings.of(cluster, pool, ElasticsearchYml.settings(cluster, pool), hostsInFile));
        annotations.put(file(PodFiles.HEAP), PodFiles.heapOptions(heap(pool)) + BOOTSTRAP_CHECKS);
        annotations.put(Labels.TRIAL_INPUTS, circumstances.inputs());
        annotations.put(Labels.TRIAL_REDUCED, String.join(",", reduced(pool, node.getSpec())));
        return Ownership.metadata(cluster, Names.trialPod(name, pool.name()))
                .withLabels(labels)
                .withAnnotations(annotations)
                .build();
    }

    private static List<String> reduced(NodePool pool, PodSpec node) {
        List<String> reduced = new ArrayList<>();
        if (heap(pool) < Heap.mebibytes(pool).orElseThrow()) {
            reduced.add(HEAP);
        }
        for (Container container : containers(node)) {
            Quantity limit = container.getResources() == null
                    ? null
                    : container.getResources().getLimits().get("memory");
            if (limit != null && isMore(limit, MEMORY)) {
                reduced.add(container.getName());
            }
        }
        return reduced;
    }

    private static List<Container> containers(PodSpec pod) {
        return Stream.concat(each(pod.getInitContainers()), each(pod.getContainers()))
                .toList();
    }

    private static String file(String name) {
        return Labels.FILE + name;
    }

    /** A small node is tried as it is, so that too little memory is found too. */
    private static long heap(NodePool pool) {
        long ofNode = Heap.mebibytes(pool).orElseThrow();
        Quantity limit = Heap.resources(pool).getLimits().get("memory");
        return isMore(limit, MEMORY) ? Math.min(ofNode, HEAP_MEBIBYTES) : ofNode;
    }

    /** The pod runs once, shares a host with nodes, and displaces no other pod. */
    private static void standAside(PodSpec pod) {
        pod.setRestartPolicy("Never");
        pod.setActiveDeadlineSeconds(LIFETIME.toSeconds());
        // So it also disappears from a host that does not answer, and its name is free for the next trial.
        pod.setTerminationGracePeriodSeconds(0L);
        pod.setPriorityClassName(null);
        pod.setPriority(null);
        pod.setPreemptionPolicy(null);
        pod.setResources(null);
        pod.setSubdomain(null);
        pod.setReadinessGates(List.of());
        pod.setTopologySpreadConstraints(List.of());
        if (pod.getAffinity() != null) {
            pod.getAffinity().setPodAntiAffinity(null);
        }
    }

    /** The data and the files that a node writes are in volumes that end with the pod. */
    private static void emptyVolumes(PodSpec pod) {
        Set<String> own = writtenVolumes(pod);
        pod.getVolumes()
                .replaceAll(volume -> own.contains(volume.getName()) && volume.getEmptyDir() == null
                        ? new VolumeBuilder()
                                .withName(volume.getName())
                                .withNewEmptyDir()
                                .endEmptyDir()
                                .build()
                        : volume);
    }

    /** The names of the volumes that a trial pod replaces by empty ones. */
    static Set<String> writtenVolumes(PodSpec pod) {
        Set<String> names = new HashSet<>(Set.of(Names.DATA_VOLUME));
        for (VolumeMount mount : ElasticsearchContainer.in(pod).orElseThrow().getVolumeMounts()) {
            if (PodPaths.LOGS.equals(mount.getMountPath()) || PodPaths.TMP.equals(mount.getMountPath())) {
                names.add(mount.getName());
            }
        }
        return names;
    }

    private static Container versionCheck(PodSpec pod, String version) {
        Container elasticsearch = ElasticsearchContainer.in(pod).orElseThrow();
        return new ContainerBuilder()
                .withName(VERSION_CONTAINER)
                .withImage(elasticsearch.getImage())
                .withImagePullPolicy(elasticsearch.getImagePullPolicy())
                .withCommand("bash", "-c", VERSION_SCRIPT, VERSION_CONTAINER, version)
                .withNewResourcesLike(elasticsearch.getResources())
                .endResources()
                .withSecurityContext(elasticsearch.getSecurityContext())
                .withVolumeMounts(ElasticsearchContainer.mountsAt(elasticsearch, PodPaths.TMP))
                .build();
    }

    /** Hooks and probes of users expect a node of the cluster: they wait for it, or take it out of the cluster. */
    private static void adapt(Container container, Pod node, boolean countsProcessors) {
        container.setLifecycle(null);
        container.setLivenessProbe(null);
        container.setReadinessProbe(null);
        List<EnvVar> env = new ArrayList<>();
        each(container.getEnv())
                .filter(variable -> !TrialSettings.isOverriddenBy(variable.getName()))
                .map(variable -> withLabelOf(node, variable))
                .forEach(env::add);
        env.add(new EnvVar("SHARDWRIGHT_TRIAL", "true", null));
        container.setEnv(env);
        ResourceRequirements resources = container.getResources();
        if (resources != null) {
            Map<String, Quantity> limits = new HashMap<>(resources.getLimits());
            // Kubernetes uses the limit if there is no request.
            Map<String, Quantity> requests = new HashMap<>(limits);
            requests.putAll(resources.getRequests());
            limits.computeIfPresent("memory", (name, asked) -> atMost(asked, MEMORY));
            requests.computeIfPresent("memory", (name, asked) -> atMost(asked, MEMORY));
            // With a lower request, it could get a host with fewer processors than such settings need.
            requests.computeIfPresent("cpu", (name, asked) -> countsProcessors ? asked : atMost(asked, CPU_REQUEST));
            resources.setLimits(limits);
            resources.setRequests(requests);
        }
    }

    /** A variable from a label has the value that it has in a node, although the trial pod may lack the label. */
    private static EnvVar withLabelOf(Pod node, EnvVar variable) {
        if (variable.getValueFrom() == null || variable.getValueFrom().getFieldRef() == null) {
            return variable;
        }
        Matcher label =
                LABEL_FIELD.matcher(variable.getValueFrom().getFieldRef().getFieldPath());
        return label.matches()
                ? new EnvVar(
                        variable.getName(), Labels.label(node, label.group(1)).orElse(""), null)
                : variable;
    }

    /** Elasticsearch opens this port last: after it has loaded settings, keystore and plugins, and made its checks. */
    private static void probeHttpPort(Container elasticsearch) {
        elasticsearch.setReadinessProbe(new ProbeBuilder()
                .withNewExec()
                .withCommand("bash", "-c", ": 2>/dev/null </dev/tcp/" + TrialSettings.LOOPBACK + "/" + Names.HTTP_PORT)
                .endExec()
                .withPeriodSeconds(1)
                .withTimeoutSeconds(5)
                .build());
    }

    private static Quantity atMost(Quantity asked, Quantity most) {
        return isMore(asked, most) ? most : asked;
    }

    private static boolean isMore(Quantity one, Quantity than) {
        return Quantities.isMore(one.toString(), than.toString());
    }
}
