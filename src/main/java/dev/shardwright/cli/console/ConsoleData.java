package dev.shardwright.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.console.ProxySocket.Failure;
import dev.shardwright.cli.kubectl.KubectlJson;
import dev.shardwright.cli.kubectl.OperatorLeases;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.status.ShownVerdict;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads what the pages show. A page names a subject and a few names, never a path or a selector, so it gets nothing else.
 *
 * @param kubectl has the options for the command of a verdict
 */
record ConsoleData(ProxySocket api, UserKubectl kubectl) {
    private static final Pattern NAME = Pattern.compile("([a-z0-9]([a-z0-9.-]*[a-z0-9])?)?");
    private static final String CORE = "/api/v1/";

    Page read(String subject, Map<String, String> query) {
        String namespace = query.getOrDefault("namespace", "");
        String name = query.getOrDefault("name", "");
        if (!NAME.matcher(namespace).matches() || !NAME.matcher(name).matches()) {
            return Page.notFound();
        }
        try {
            return read(subject, namespace, name, OwnKind.called(query.getOrDefault("kind", "")))
                    .map(json -> Page.json(200, json))
                    .orElseGet(Page::notFound);
        } catch (Failure e) {
            return Page.json(e.status, object().put("message", e.getMessage()));
        }
    }

    private Optional<JsonNode> read(String subject, String namespace, String name, Optional<OwnKind> about)
            throws Failure {
        Optional<OwnKind> kind =
                OwnKind.called(subject).filter(found -> found.plural().equals(subject));
        if (kind.isPresent()) {
            return Optional.of(resources(kind.get(), namespace, name));
        }
        boolean isNamed = !namespace.isEmpty() && !name.isEmpty();
        return Optional.ofNullable(
                switch (subject) {
                    case "operator" -> operator(namespace);
                    case "events" -> events(namespace, name, about);
                    case "namespace" -> namespace.isEmpty() ? null : existence(namespace);
                    case "pods", "persistentvolumeclaims" -> isNamed ? columns(subject, namespace, name) : null;
                    case "counts" -> isNamed ? counts(namespace, name) : null;
                    default -> null;
                });
    }

    /** One resource, or a list. A cluster gets the verdict of the command status. */
    private JsonNode resources(OwnKind kind, String namespace, String name) throws Failure {
        Optional<String> downFor =
                kind == OwnKind.ElasticCluster ? leases(namespace).downFor() : Optional.empty();
        String path = "/apis/" + OwnKind.API_VERSION + "/" + place(namespace, kind.plural());
        if (!name.isEmpty()) {
            return shown(kind, api.get(path + "/" + name), downFor);
        }
        ObjectNode list = object();
        list.putArray("items")
                .addAll(api.get(path + "?resourceVersion=0")
                        .path("items")
                        .valueStream()
                        .map(item -> shown(kind, item, downFor))
                        .toList());
        return list;
    }

    private ObjectNode shown(OwnKind kind, JsonNode resource, Optional<String> downFor) {
        ObjectNode shown = ShownFields.of(resource);
        if (kind == OwnKind.ElasticCluster) {
            ShownVerdict verdict = ShownVerdict.of(StoredResource.of(kind, resource), downFor, kubectl);
            shown.putObject("verdict")
                    .put("state", verdict.state())
                    .put("cause", verdict.cause())
                    .put("command", verdict.command())
                    .put("last", verdict.last());
        }
        return shown;
    }

    private JsonNode operator(String namespace) throws Failure {
        OperatorLeases.Seen seen = leases(namespace);
        return object().put("downFor", seen.downFor().orElse(null)).put("isHidden", seen.isHidden());
    }

    /** Looks in the same places as {@link OperatorLeases#read}, without a new kubectl for each refresh of a page. */
    private OperatorLeases.Seen leases(String namespace) throws Failure {
        Optional<List<JsonNode>> everywhere = leasesIn("");
        if (everywhere.isPresent()) {
            return OperatorLeases.seen(everywhere.get(), true);
        }
        List<JsonNode> nearby = new ArrayList<>();
        for (String place : Stream.of(namespace, OperatorLeases.USUAL_NAMESPACE)
                .filter(name -> !name.isEmpty())
                .toList()) {
            leasesIn(place).ifPresent(nearby::addAll);
        }
        return OperatorLeases.seen(nearby, false);
    }

    /**
     * Lists the Leases of the operator in a namespace, or in all for an empty name. Empty if the user lacks the
     * permission.
     */
    private Optional<List<JsonNode>> leasesIn(String namespace) throws Failure {
        try {
            return Optional.of(api.get("/apis/coordination.k8s.io/v1/" + place(namespace, "leases") + "?fieldSelector="
                            + UrlText.of("metadata.name=" + OperatorLeases.NAME))
                    .path("items")
                    .valueStream()
                    .toList());
        } catch (Failure e) {
            if (e.isForbidden()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private JsonNode events(String namespace, String name, Optional<OwnKind> kind) throws Failure {
        String about = kind.map(found -> ",involvedObject.kind=" + found + ",involvedObject.name=" + name)
                .orElse("");
        return api.get(CORE + place(namespace, "events") + "?limit=1000&fieldSelector="
                + UrlText.of("involvedObject.apiVersion=" + OwnKind.API_VERSION + about));
    }

    /** Fails if the namespace does not exist. */
    private JsonNode existence(String namespace) throws Failure {
        api.get(CORE + "namespaces/" + namespace);
        return object();
    }

    private JsonNode columns(String plural, String namespace, String cluster) throws Failure {
        String labels = "app.kubernetes.io/managed-by=" + Names.OPERATOR + "," + Labels.CLUSTER + "=" + cluster;
        return api.table(CORE + place(namespace, plural) + "?includeObject=None&labelSelector=" + UrlText.of(labels));
    }

    /** The documents of each index of a snapshot, null if they were not counted. Any other ConfigMap is not found. */
    private JsonNode counts(String namespace, String name) throws Failure {
        ConfigMap file = KubectlJson.as(api.get(CORE + place(namespace, "configmaps") + "/" + name), ConfigMap.class);
        Counts counts = CountsFile.read(file).orElseThrow(() -> new Failure(404, name + " has no counts"));
        ObjectNode json = object().put("snapshot", counts.snapshot());
        ObjectNode indices = json.putObject("indices");
        counts.indices().forEach((index, count) -> indices.put(index, count.isCounted() ? count.lowest() : null));
        ObjectNode streams = json.putObject("streams");
        if (counts.streams() != null) {
            counts.streams().forEach((stream, members) -> members.forEach(index -> streams.put(index, stream)));
        }
        return json;
    }

    private static String place(String namespace, String plural) {
        return (namespace.isEmpty() ? "" : "namespaces/" + namespace + "/") + plural;
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
