package dev.shardwright.cluster.resources.pod;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.MaxMapCount;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.PodUser;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The pod template of a pool, without the podTemplate of the user. */
public final class PodTemplate {
    /** The variable of the prepare container that has placement.zoneKey. */
    public static final String ZONE_KEY = "ZONE_KEY";

    /** The user of the official image. Its configuration files are readable for group 0. */
    private static final long USER = 1000;

    private static final long GROUP = 0;

    private PodTemplate() {}

    public static PodTemplateSpec of(
            ElasticCluster cluster, NodePool pool, String image, String revision, boolean secureSettings) {
        Map<String, String> files = PodFiles.of(cluster, pool);
        PodVolumes volumes = PodVolumes.of(cluster, pool, files.keySet(), secureSettings);
        List<Container> init = new ArrayList<>();
        MaxMapCount maxMapCount = cluster.getSpec().kernel().maxMapCount();
        ResourceRequirements resources = InitResources.of(Heap.resources(pool));
        if (maxMapCount.raises()) {
            init.add(raiseMaxMapCount(image, maxMapCount.lowest(), resources));
        }
        init.add(prepare(cluster, image, volumes, resources));
        if (!cluster.getSpec().plugins().isEmpty()) {
            init.add(installPlugins(cluster.getSpec().plugins(), image, volumes, resources));
        }
        boolean fixedUser = cluster.getSpec().podUser() == PodUser.Image;
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(labels(Labels.of(cluster.getMetadata().getName()), pool))
                .withAnnotations(annotations(files))
                .addToAnnotations(Labels.REVISION, revision)
                .addToAnnotations(Labels.VERSION, cluster.getSpec().version())
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName(
                        Names.serviceAccount(cluster.getMetadata().getName()))
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds(StopHook.gracePeriodSeconds(cluster))
                .withAffinity(Spreading.affinity(cluster))
                .withTopologySpreadConstraints(Spreading.overZones(cluster, pool))
                .withNewSecurityContext()
                .withRunAsUser(fixedUser ? USER : null)
                .withRunAsGroup(GROUP)
                .withRunAsNonRoot(true)
                .withFsGroup(fixedUser ? USER : null)
                // Without this, the kubelet changes the group of all files on the volume at every start.
                .withFsGroupChangePolicy("OnRootMismatch")
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .withInitContainers(init)
                .withContainers(elasticsearch(cluster, pool, image, volumes))
                .withVolumes(volumes.volumes())
                .endSpec()
                .build();
    }

    /** Whether a template has the privileged init container. */
    public static boolean raisesMaxMapCount(PodTemplateSpec template) {
        return template.getSpec().getInitContainers().stream()
                .anyMatch(container -> Names.MAX_MAP_COUNT_CONTAINER.equals(container.getName()));
    }

    /** The template without that container. Each of its pods uses memory mapping only if its host allows it. */
    public static PodTemplateSpec withoutPrivilege(PodTemplateSpec template) {
        return new PodTemplateSpecBuilder(template)
                .editSpec()
                .removeMatchingFromInitContainers(
                        container -> Names.MAX_MAP_COUNT_CONTAINER.equals(container.getName()))
                .editMatchingInitContainer(container -> Names.PREPARE_CONTAINER.equals(container.getName()))
                .addToEnv(new EnvVar("MMAP_NEEDS", String.valueOf(MaxMapCount.NEEDED), null))
                .endInitContainer()
                .endSpec()
                .build();
    }

    private static Map<String, String> annotations(Map<String, String> files) {
        Map<String, String> annotations = new HashMap<>();
        files.forEach((name, text) -> annotations.put(Labels.FILE + name, text));
        return annotations;
    }

    /** The labels of a pod or a volume claim, with those for its pool. */
    public static Map<String, String> labels(Map<String, String> ofCluster, NodePool pool) {
        Map<String, String> labels = new HashMap<>(ofCluster);
        labels.put(Labels.POOL, pool.name());
        if (pool.isMasterEligible()) {
            labels.put(Labels.MASTER_ELIGIBLE, "true");
        }
        if (pool.holdsShards()) {
            labels.put(Labels.HOLDS_SHARDS, "true");
        }
        return labels;
    }

    private static Container raiseMaxMapCount(String image, int value, ResourceRequirements resources) {
        String script = "have=$(cat /proc/sys/vm/max_map_count); [ \"$have\" -ge " + value + " ] || echo " + value
                + " > /proc/sys/vm/max_map_count";
        return new ContainerBuilder()
                .withName(Names.MAX_MAP_COUNT_CONTAINER)
                .withImage(image)
                .withCommand("bash", "-c", script)
                .withResources(resources)
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withNewSecurityContext()
                .withPrivileged(true)
                .withRunAsUser(0L)
                .withRunAsNonRoot(false)
                .withReadOnlyRootFilesystem(true)
                .endSecurityContext()
                .build();
    }

    private static Container prepare(
            ElasticCluster cluster, String image, PodVolumes volumes, ResourceRequirements resources) {
        List<EnvVar> env = new ArrayList<>();
        env.add(field("NODE_NAME", "spec.nodeName"));
        MaxMapCount maxMapCount = cluster.getSpec().kernel().maxMapCount();
        if (maxMapCount.mode() == MaxMapCount.Mode.AssumeConfigured) {
            env.add(new EnvVar("MIN_MAP_COUNT", String.valueOf(maxMapCount.lowest()), null));
        }
        String zoneKey = cluster.getSpec().placement().zoneKey();
        if (zoneKey != null) {
            env.add(new EnvVar(ZONE_KEY, zoneKey, null));
        }
        return new ContainerBuilder()
                .withName(Names.PREPARE_CONTAINER)
                .withImage(image)
                .withCommand("bash", PodPaths.REVISION + "/prepare.sh")
                .withEnv(env)
                .withResources(resources)
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withSecurityContext(restrictedContext())
                .withVolumeMounts(volumes.prepareMounts())
                .build();
    }

    private static Container installPlugins(
            List<String> plugins, String image, PodVolumes volumes, ResourceRequirements resources) {
        return new ContainerBuilder()
                .withName(Names.PLUGINS_CONTAINER)
                .withImage(image)
                .withCommand("bash", PodPaths.REVISION + "/install-plugins.sh")
                .withArgs(plugins)
                .withResources(resources)
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withSecurityContext(restrictedContext())
                .withVolumeMounts(volumes.pluginMounts())
                .build();
    }

    private static Container elasticsearch(ElasticCluster cluster, NodePool pool, String image, PodVolumes volumes) {
        return new ContainerBuilder()
                .withName(Names.CONTAINER)
                .withImage(image)
                .withEnv(
                        field("POD_NAME", "metadata.name"),
                        field("POD_UID", "metadata.uid"),
                        field("POD_IP", "status.podIP"),
                        field(HostAttribute.VARIABLE, "spec.nodeName"))
                .addNewPort()
                .withName("http")
                .withContainerPort(Names.HTTP_PORT)
                .withProtocol("TCP")
                .endPort()
                .addNewPort()
                .withName("transport")
                .withContainerPort(Names.TRANSPORT_PORT)
                .withProtocol("TCP")
                .endPort()
                .withResources(Heap.resources(pool))
                .withReadinessProbe(ReadinessProbe.probe(cluster.getSpec().version()))
                // prepare.sh makes Elasticsearch write there why it cannot start.
                .withTerminationMessagePath(PodPaths.LOGS + "/termination-log")
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withSecurityContext(restrictedContext())
                .withVolumeMounts(volumes.elasticsearchMounts())
                .build();
    }

    private static SecurityContext restrictedContext() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withPrivileged(false)
                .withReadOnlyRootFilesystem(true)
                .withRunAsNonRoot(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .build();
    }

    private static EnvVar field(String name, String path) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef()
                .withApiVersion("v1")
                .withFieldPath(path)
                .endFieldRef()
                .endValueFrom()
                .build();
    }
}
