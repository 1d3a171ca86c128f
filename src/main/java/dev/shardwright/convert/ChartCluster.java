package dev.shardwright.convert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the StatefulSets of one cluster of a Helm chart, with their Services. */
final class ChartCluster {
    private static final Pattern TAG = Pattern.compile("[^@]*:(\\d+[.]\\d+[.]\\d+)[^:/@]*(@.*)?");

    private final Chart chart;
    private final ClusterDraft cluster;

    private ChartCluster(Chart chart, ClusterDraft cluster) {
        this.chart = chart;
        this.cluster = cluster;
    }

    static ClusterDraft convert(Chart chart, List<Chart.Member> members, Input input) {
        Field first = members.getFirst().statefulSet();
        Set<String> names = new HashSet<>();
        for (Chart.Member member : members) {
            Field name = member.statefulSet().get("metadata", "name");
            if (!names.add(name.requiredText()) || names.size() > ClusterDraft.MOST_POOLS) {
                throw name.invalid("is in the input twice, or its cluster has more than " + ClusterDraft.MOST_POOLS
                        + " StatefulSets: remove it");
            }
        }
        ClusterDraft cluster =
                new ClusterDraft(members.getFirst().cluster(), first.get("metadata", "name"), first, input);
        ChartCluster conversion = new ChartCluster(chart, cluster);
        // In the order of their names, so that files and an API server give the same result.
        members.stream()
                .sorted(Comparator.comparing(
                        member -> member.statefulSet().source().name()))
                .forEach(member -> conversion.pool(member, names));
        InitContainers.convert(cluster);
        Zones.convert(cluster);
        conversion.services(first.source().namespace());
        conversion.volumeRetention();
        cluster.finish();
        return cluster;
    }

    /** The version in the tag of the image, or else in a label. */
    static String version(ClusterDraft cluster, PoolDraft pool) {
        Field image = pool.pod().main().get("image");
        Matcher tag = TAG.matcher(image.requiredText());
        String version = tag.matches() ? tag.group(1) : pool.labels().getOrDefault("app.kubernetes.io/version", "");
        if (version.isEmpty()) {
            throw image.invalid("does not name the version: use a tag such as 8.19.0");
        }
        EckFields.version(version, image);
        String known = cluster.spec().path("version").asText(version);
        if (!known.equals(version)) {
            throw image.invalid(
                    "has the version " + version + ", and other nodes have " + known + ": finish the upgrade first");
        }
        cluster.spec().put("version", version);
        return version;
    }

    private void pool(Chart.Member member, Set<String> statefulSets) {
        Field document = member.statefulSet();
        cluster.input().convert(document);
        Field spec = document.get("spec");
        SourcePod pod = SourcePod.of(spec.get("template"), member.container());
        PoolDraft pool = cluster.addPool(spec, member.pool(), document.source().name(), pod, statefulSets);
        pool.json()
                .put(
                        "replicas",
                        spec.get("replicas")
                                .integer(0, ClusterDraft.MOST_REPLICAS)
                                .orElse(1));
        if (!spec.get("replicas").exists()) {
            spec.get("replicas")
                    .warn("it is missing, as with an autoscaler, so it is 1. Set replicas or autoscaling of the pool");
        }
        metadata(document, pod);
        spec.skipAll("selector", "serviceName", "podManagementPolicy", "revisionHistoryLimit");
        spec.get("updateStrategy", "type").skipIf("RollingUpdate", "OnDelete");
        spec.get("updateStrategy", "rollingUpdate", "partition").skipIf(0);
        spec.get("updateStrategy", "rollingUpdate", "maxUnavailable").skipIf(1);
        Memory.resources(pool.json(), pod.main().get("resources"));
        chart.convert(cluster, pool);
        pool.settings().take("cluster.name").ifPresent(name -> cluster.setClusterName(name.text(), name.field()));
        Roles.convert(pool);
        Memory.heapOfVariable(pool);
        DataVolume.convert(pool, spec.get("volumeClaimTemplates"), chart.dataDirectory(), "");
        skipWhatTheOperatorSets(pod);
        serviceAccount(pool);
    }

    private void metadata(Field document, SourcePod pod) {
        Stream<Field> claims = document.get("spec", "volumeClaimTemplates").items().stream();
        Stream.concat(Stream.of(document, pod.template()), claims).forEach(this::skipLabelsOfChart);
        document.get("spec", "selector", "matchLabels").entries().forEach(label -> pod.template()
                .get("metadata", "labels", label.key())
                .skip());
        document.get("metadata", "annotations", "esMajorVersion").skip();
        ResourceMetadata.skipServerFields(pod.template().get("metadata"));
        pod.template().get("metadata", "annotations").entries().stream()
                .filter(annotation -> annotation.key().matches("configchecksum|checksum/.*"))
                .forEach(Field::skip);
        ResourceMetadata.copy(document.get("metadata"), cluster.resource());
    }

    private void skipLabelsOfChart(Field object) {
        chart.labels().forEach(label -> object.get("metadata", "labels", label).skip());
    }

    private static void skipWhatTheOperatorSets(SourcePod pod) {
        Field main = pod.main();
        main.get("imagePullPolicy").skipIf("IfNotPresent");
        for (Field port : main.get("ports").items()) {
            int number = port.peek().path("containerPort").asInt();
            if ((number == Names.HTTP_PORT || number == Names.TRANSPORT_PORT)
                    && !port.get("hostPort").exists()) {
                port.skip();
            } else if (port.name().matches("http|rest-api|transport")) {
                port.refuse("nodes have the ports 9200 and 9300. For another port, create your own Service");
            }
        }
        for (String name : List.of("readinessProbe", "livenessProbe", "startupProbe")) {
            Field probe = main.get(name);
            if (probe.get("tcpSocket").exists()
                    || probe.peek().toString().matches(".*(_cluster/health|healthcheck.sh).*")) {
                probe.skip();
            } else {
                probe.refuse(
                        "the operator has its own probe, which needs no password. If you need yours, add it to podTemplate");
            }
        }
        // The defaults of Kubernetes and of Elastic's chart. That of the operator is longer.
        pod.spec().get("terminationGracePeriodSeconds").skipIf(30, 120);
        pod.spec().skipAll("enableServiceLinks");
        for (Field context : List.of(pod.spec().get("securityContext"), main.get("securityContext"))) {
            // The user of the official image gets access to the files of Bitnami's user by fsGroup.
            Stream.of("runAsUser", "runAsGroup", "fsGroup")
                    .forEach(field -> context.get(field).skipIf(1000, 1001));
            context.get("fsGroupChangePolicy").skipIf("Always", "OnRootMismatch");
            Stream.of("runAsNonRoot", "readOnlyRootFilesystem")
                    .forEach(field -> context.get(field).skipIf(true));
            Stream.of("privileged", "allowPrivilegeEscalation")
                    .forEach(field -> context.get(field).skipIf(false));
            context.get("capabilities", "drop").skipIf("[\"ALL\"]");
            context.get("seccompProfile", "type").skipIf("RuntimeDefault");
        }
    }

    /** The account of the chart matters only if it has an identity in a cloud, or secrets to pull images. */
    private void serviceAccount(PoolDraft pool) {
        Field name = pool.pod().spec().get("serviceAccountName");
        Field token = pool.pod().spec().get("automountServiceAccountToken");
        token.skipIf(false);
        if (name.peek().asText().equals(pool.statefulSet())) {
            boolean plain = cluster.input()
                    .find("ServiceAccount", pool.statefulSet(), name)
                    .filter(account -> {
                        ResourceMetadata.skipServerFields(account.get("metadata"));
                        return !account.get("metadata", "annotations").hasContent()
                                && !account.get("imagePullSecrets").hasContent();
                    })
                    .isPresent();
            if (plain) {
                name.skip();
            } else {
                name.warn(
                        "it is copied, but helm uninstall deletes this ServiceAccount. Keep it, or remove it from podTemplate");
            }
        }
        if (!name.hasContent()) {
            token.skip();
        }
    }

    private void services(String namespace) {
        Map<Field, List<PoolDraft>> services = new LinkedHashMap<>();
        cluster.input()
                .all("Service", namespace)
                .filter(service ->
                        !service.peek().at("/spec/clusterIP").asText().equals("None"))
                .filter(service -> !service.peek().at("/spec/selector").isEmpty())
                .forEach(service -> services.put(
                        service,
                        cluster.pools().stream()
                                .filter(pool -> Placement.hasAll(
                                        pool.labels(), service.peek().at("/spec/selector")))
                                .toList()));
        services.values().removeIf(List::isEmpty);
        services.forEach((service, pools) -> {
            boolean forCluster = !cluster.spec().path("http").has("service")
                    && (services.size() == 1
                            || pools.size() > 1
                            || cluster.pools().size() == 1);
            if (forCluster) {
                ObjectNode fields = service(service);
                if (pools.size() < cluster.pools().size()) {
                    pools.forEach(pool -> fields.withArray("pools").add(pool.name()));
                }
                cluster.set("/http/service", fields, service);
            } else if (pools.size() == 1 && !pools.getFirst().json().has("service")) {
                pools.getFirst().json().set("service", service(service));
            } else {
                service.get("spec", "selector")
                        .warn("the operator creates no further Service for these nodes. Keep this" + " one, and select "
                                + Labels.CLUSTER + ": " + cluster.name());
            }
        });
    }

    private ObjectNode service(Field service) {
        cluster.input().convert(service);
        skipLabelsOfChart(service);
        service.get("spec", "selector").skip();
        ObjectNode fields = cluster.spec().objectNode().put("type", "ClusterIP");
        return fields.setAll(ServiceFields.convert(service, Names.HTTP_PORT, cluster.resource()));
    }

    /** Volumes are deleted only if the source deletes those of all pools. */
    private void volumeRetention() {
        List<Field> policies = cluster.pools().stream()
                .map(pool -> pool.source().get("persistentVolumeClaimRetentionPolicy"))
                .toList();
        boolean deletes = policies.stream()
                .allMatch(policy -> policy.peek().path("whenDeleted").asText().equals("Delete"));
        if (deletes) {
            cluster.spec().put("volumeRetention", "Delete");
        }
        for (Field policy : policies) {
            policy.get("whenScaled").skipIf("Retain");
            policy.get("whenDeleted").skipIf(deletes ? "Delete" : "Retain");
        }
    }
}
