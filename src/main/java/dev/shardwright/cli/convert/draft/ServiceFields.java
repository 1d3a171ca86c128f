package dev.shardwright.cli.convert.draft;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.ResourceMetadata;
import java.util.Set;

/** A Service for clients: the template of ECK, or an object of a chart. */
public final class ServiceFields {
    private static final String OWN_SERVICE =
            "the Service of the operator has no such field. Create your own Service" + " for the same pods";
    private static final Set<String> TYPES = Set.of("ClusterIP", "NodePort", "LoadBalancer");
    private static final int MOST_RANGES = 100;

    private ServiceFields() {}

    /** The fields of http.service. The caller has used the selector, if it can. */
    public static ObjectNode convert(Field service, int port, ObjectNode resource) {
        ObjectNode fields = resource.objectNode();
        Field spec = service.get("spec");
        String type = spec.get("type").text().orElse("ClusterIP");
        if (!TYPES.contains(type)) {
            spec.get("type").refuse("use ClusterIP, NodePort or LoadBalancer");
        } else if (!type.equals("ClusterIP")) {
            fields.put("type", type);
        }
        Field metadata = service.get("metadata");
        ResourceMetadata.skipServerFields(metadata);
        metadata.get("annotations").texts().forEach((key, value) -> fields.withObjectProperty("annotations")
                .put(key, value));
        metadata.get("labels").entries().forEach(label -> ResourceMetadata.add(label, "/labels", fields));
        if (type.equals("LoadBalancer")) {
            for (Field range : spec.get("loadBalancerSourceRanges").items(MOST_RANGES)) {
                range.require(
                        text -> text.asText().strip().matches("[0-9a-fA-F:.]+/[0-9]{1,3}"),
                        "must be a range such as 10.0.0.0/8");
                fields.withArrayProperty("loadBalancerSourceRanges")
                        .add(range.requiredText().strip());
            }
            spec.get("loadBalancerClass").text().ifPresent(name -> fields.put("loadBalancerClass", name));
        }
        if (!type.equals("ClusterIP")) {
            spec.get("externalTrafficPolicy")
                    .text()
                    .filter("Local"::equals)
                    .ifPresent(policy -> fields.put("externalTrafficPolicy", policy));
        }
        skipDefaults(spec);
        spec.get("ports").items().forEach(entry -> port(entry, port, type));
        spec.unused().toList().forEach(field -> field.refuse(OWN_SERVICE));
        return fields;
    }

    private static void skipDefaults(Field spec) {
        spec.get("sessionAffinity").skipIf("None");
        spec.get("publishNotReadyAddresses").skipIf(false);
        spec.get("externalTrafficPolicy").skipIf("Cluster");
        spec.get("internalTrafficPolicy").skipIf("Cluster");
        spec.get("ipFamilyPolicy").skipIf("SingleStack");
        spec.get("allocateLoadBalancerNodePorts").skipIf(true);
        // In a resource of ECK, only a user can have written them.
        if (isAllocated(spec)) {
            spec.skipAll("clusterIP", "clusterIPs", "ipFamilies", "healthCheckNodePort");
        }
    }

    private static void port(Field entry, int port, String type) {
        int number = entry.get("port").integer().orElse(0);
        if (entry.get("nodePort").exists() && !isAllocated(entry)) {
            entry.get("nodePort")
                    .refuse(
                            "two Services cannot have the same port. When the old Service is deleted, set nodePort in the"
                                    + " field service of the new resource");
        }
        // The headless Service of the operator has the transport port, but only inside Kubernetes.
        if (number == port || (number == Names.TRANSPORT_PORT && type.equals("ClusterIP"))) {
            entry.skipAll("name", "targetPort", "nodePort");
            entry.get("protocol").skipIf("TCP");
        } else {
            entry.refuse("the Service of the operator has only the port " + port + ". For " + number
                    + ", create your own Service for the same pods");
        }
    }

    private static boolean isAllocated(Field field) {
        return field.isLive() && field.source().kind().equals("Service");
    }
}
