package dev.shardwright.cli.convert.draft;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.util.Json;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.Input;
import dev.shardwright.cli.convert.source.ResourceMetadata;
import dev.shardwright.cli.convert.source.SourcePod;
import dev.shardwright.cli.convert.source.ValueList;
import dev.shardwright.cluster.resources.pod.PodFiles;
import dev.shardwright.cluster.resources.pod.PodTemplate;
import dev.shardwright.cluster.resources.pod.ProtectedPodFields;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An ElasticCluster while it is converted, with the steps that are the same for all sources. */
public final class ClusterDraft {
    public static final int MOST_POOLS = 30;
    public static final int MOST_REPLICAS = 500;

    private static final int LONGEST_NAME = 40;
    private static final int LONGEST_POOL = 30;
    private static final int LONGEST_STATEFUL_SET = 52;
    private static final List<String> SPEC_ORDER = ValueList.split(
            "version image clusterName plugins kernel placement http"
                    + " transport certificates networkPolicy auth secureSettings update volumeRetention metadata config nodePools");
    private static final List<String> POOL_ORDER =
            ValueList.split("name replicas roles heap resources storage service config podTemplate");

    private final ObjectNode resource;
    private final Input input;
    private final List<PoolDraft> pools = new ArrayList<>();

    /** @param named the field that has the name */
    public ClusterDraft(String name, Field named, Field document, Input input) {
        this.input = input;
        resource = ResourceMetadata.resource("ElasticCluster", nameOf(name), document);
        if (!name().equals(name)) {
            named.warn("this is not a valid name of an ElasticCluster, so its name is " + name()
                    + ". Change it if you prefer another one");
        }
    }

    public static String nameOf(String sourceName) {
        return ResourceMetadata.resourceName(sourceName, LONGEST_NAME);
    }

    public String name() {
        return resource.at("/metadata/name").asText();
    }

    public ObjectNode resource() {
        return resource;
    }

    public ObjectNode spec() {
        return resource.withObjectProperty("spec");
    }

    public List<PoolDraft> pools() {
        return pools;
    }

    public Input input() {
        return input;
    }

    public int nodes() {
        return pools.stream().mapToInt(PoolDraft::replicas).sum();
    }

    boolean hasZones() {
        return spec().path("placement").has("zoneKey");
    }

    public void setClusterName(String clusterName, Field from) {
        if (!clusterName.matches("[^:$\\p{C}\\p{Z}]([^:$\\p{C}]{0,251}[^:$\\p{C}\\p{Z}])?")) {
            from.refuse("clusterName cannot have this value. Set it to the name that GET / returns");
        } else if (!clusterName.equals(name())) {
            set("/clusterName", TextNode.valueOf(clusterName), from);
        }
    }

    /** Sets a field of the spec that the source has for each pool. */
    public void set(String pointer, JsonNode value, Field from) {
        JsonPointer field = JsonPointer.compile(pointer);
        JsonNode known = spec().at(field);
        if (known.isMissingNode()) {
            spec().withObject(field.head()).set(field.last().getMatchingProperty(), value);
        } else if (!known.equals(value)) {
            from.warn("the pools differ, but " + pointer.substring(1).replace('/', '.')
                    + " is the same for all. The first pool has set it: check it");
        }
    }

    /** Adds to a list of the spec what it does not have yet. */
    public void add(String pointer, JsonNode entry) {
        ArrayNode list = spec().withArray(pointer);
        if (list.valueStream().noneMatch(entry::equals)) {
            list.add(entry);
        }
    }

    /** @param oldStatefulSets they exist while the cluster moves, so ours need other names */
    public PoolDraft addPool(
            Field source, String wanted, String statefulSet, SourcePod pod, Set<String> oldStatefulSets) {
        int longest = Math.min(LONGEST_POOL, LONGEST_STATEFUL_SET - name().length() - 1);
        String name = ResourceMetadata.validName(wanted, longest);
        if (!name.equals(wanted)) {
            source.warn("the name is too long or not valid for a pool, which gets another one. Change it if you like");
        }
        for (int n = 1; isTaken(name, oldStatefulSets); n++) {
            name = ResourceMetadata.validName(wanted + "-nodes" + (n > 1 ? "-" + n : ""), longest);
        }
        PoolDraft pool = PoolDraft.of(source, name, statefulSet, pod);
        pools.add(pool);
        return pool;
    }

    private boolean isTaken(String pool, Set<String> oldStatefulSets) {
        return oldStatefulSets.contains(Names.statefulSet(name(), pool))
                || pools.stream().anyMatch(other -> other.name().equals(pool));
    }

    /** The last step: what is left of the settings and the pods becomes config and podTemplate. */
    public void finish() {
        RoleConversion.complete(this);
        pools.forEach(pool -> PlacementConversion.convert(this, pool));
        for (PoolDraft pool : pools) {
            ObjectNode config = NodeSettings.config(this, pool);
            if (!config.isEmpty()) {
                pool.json().set("config", config);
            }
            ObjectNode template = PodOverlay.of(pool.pod(), target(pool), config);
            Zones.addScheduling(this, pool, template);
            NodeSettings.checkPlaceholders(pool.settings(), config, template);
            if (!template.isEmpty()) {
                pool.json().set("podTemplate", template);
            }
            FieldOrder.sort(pool.json(), POOL_ORDER);
        }
        spec().putArray("nodePools").addAll(pools.stream().map(PoolDraft::json).toList());
        sort(spec());
    }

    /** Puts the fields of a spec into the order of the output. */
    public static void sort(ObjectNode spec) {
        FieldOrder.sort(spec, SPEC_ORDER);
    }

    private PodOverlay.Target target(PoolDraft pool) {
        ElasticCluster cluster = typed(pool.json());
        NodePool typed = cluster.getSpec().nodePools().getFirst();
        if (PodFiles.settingsKibibytes(cluster, typed) > PodFiles.MOST_KIBIBYTES) {
            throw pool.source().invalid("has more than " + PodFiles.MOST_KIBIBYTES + " KiB of settings: shorten them");
        }
        PodTemplateSpec own = PodTemplate.of(cluster, typed, "", "", true);
        return new PodOverlay.Target(
                Names.CONTAINER,
                Stream.concat(own.getSpec().getVolumes().stream().map(Volume::getName), Stream.of(Names.DATA_VOLUME))
                        .collect(Collectors.toSet()),
                own.getSpec().getContainers().getFirst().getEnv().stream()
                        .map(EnvVar::getName)
                        .collect(Collectors.toSet()),
                template -> {
                    ElasticCluster with = typed(pool.json().deepCopy().set("podTemplate", template));
                    return ProtectedPodFields.changes(
                            with, with.getSpec().nodePools().getFirst());
                });
    }

    private ElasticCluster typed(ObjectNode onlyPool) {
        ObjectNode spec = spec().deepCopy();
        spec.putArray("nodePools").add(onlyPool);
        ElasticCluster cluster = new ElasticCluster();
        cluster.setMetadata(new ObjectMetaBuilder()
                .withName(name())
                .withNamespace(resource.at("/metadata/namespace").asText("default"))
                .build());
        cluster.setSpec(Json.convert(spec, ElasticClusterSpec.class));
        return cluster;
    }
}
