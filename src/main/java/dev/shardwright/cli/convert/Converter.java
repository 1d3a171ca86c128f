package dev.shardwright.cli.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.cli.convert.draft.ClusterDraft;
import dev.shardwright.cli.convert.draft.KibanaDeployment;
import dev.shardwright.cli.convert.draft.OldPods;
import dev.shardwright.cli.convert.eck.EckCluster;
import dev.shardwright.cli.convert.eck.EckFields;
import dev.shardwright.cli.convert.eck.EckKibana;
import dev.shardwright.cli.convert.helm.BitnamiChart;
import dev.shardwright.cli.convert.helm.Chart;
import dev.shardwright.cli.convert.helm.ChartCluster;
import dev.shardwright.cli.convert.helm.ChartKibana;
import dev.shardwright.cli.convert.helm.ElasticChart;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.Input;
import dev.shardwright.cli.convert.source.InvalidManifestException;
import dev.shardwright.cli.convert.source.PodGroup;
import dev.shardwright.cli.validation.KibanaSpecCheck;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Converts the manifests of ECK, of Elastic's chart and of Bitnami's chart. It is a pure function. */
public final class Converter {
    private static final List<Chart> CHARTS = List.of(new BitnamiChart(), new ElasticChart());

    private final Input input;
    private final Map<List<String>, ObjectNode> resources = new LinkedHashMap<>();
    private final List<PoolSource> pools = new ArrayList<>();

    private final List<OldPods> oldPods = new ArrayList<>();

    private Converter(Input input) {
        this.input = input;
    }

    /**
     * Converts the clusters and Kibanas in these documents, and warns about each field that is lost.
     *
     * @param documents objects or lists of them, from files or from an API server. Add the ConfigMaps, Services and
     *     ServiceAccounts of a chart, and the Secrets that a resource of ECK names. Of a Secret, only the keys are
     *     read.
     * @throws InvalidManifestException if a value has the wrong type, or if no valid resource is possible
     */
    public static Conversion convert(List<JsonNode> documents) {
        return run(documents, Converter::convertAll);
    }

    /** Like {@link #convert}, for a cluster that gets new Services and Secrets. A takeover keeps the old ones. */
    public static Conversion convertWithNewNames(List<JsonNode> documents) {
        return run(documents, converter -> {
            converter.convertAll();
            OldNameSearch.check(converter.input, converter.oldPods);
        });
    }

    /**
     * Converts a Kibana for a takeover, which provides its cluster, its keys, its certificate and its Service.
     *
     * @param documents first a Kibana of ECK or a Deployment of Kibana, and then the objects that it can name
     */
    public static Conversion convertKibana(List<JsonNode> documents) {
        return run(
                documents,
                converter -> converter.kibana(converter.input.documents().getFirst(), true));
    }

    /**
     * Runs a conversion, and repeats it if a document has a labelSelector. A pod can select the pods of a later
     * document, so the second pass gets the labels that the first one has found.
     */
    private static Conversion run(List<JsonNode> documents, Consumer<Converter> pass) {
        Converter converter = new Converter(new Input(documents, List.of()));
        pass.accept(converter);
        if (documents.stream().anyMatch(document -> document.findValue("labelSelector") != null)) {
            converter = new Converter(new Input(documents, converter.groups()));
            pass.accept(converter);
        }
        return converter.result();
    }

    /** Says why the operator would not start this Kibana for a cluster of this version. */
    public static List<String> problemsOfKibana(Kibana kibana, String clusterVersion) {
        return new KibanaSpecCheck(kibana, ElasticVersion.parse(clusterVersion), Optional.empty())
                .problems(Map.of()).stream().map(ResourceFinding::message).toList();
    }

    private void convertAll() {
        for (Field document : input.documents()) {
            if (EckFields.is(document, "Elasticsearch")) {
                add(EckCluster.convert(document, input), document);
            } else if (EckFields.is(document, "Kibana")) {
                kibana(document, false);
            } else if (document.source().kind().equals("StatefulSet")) {
                statefulSet(document);
            } else if (document.peek()
                    .path("apiVersion")
                    .asText()
                    .matches("(elasticsearch|kibana).k8s.elastic.co/.*")) {
                document.get("kind")
                        .warn("it does not fit the apiVersion, so the document is left out. Check its spelling");
            }
        }
        // After the clusters, because their Services show which of them such a Kibana uses.
        input.all("Deployment", "").forEach(this::deployment);
        List<PodGroup> groups = groups();
        for (OldPods pods : oldPods) {
            List<Field> others = input.others(pods.document().source().namespace());
            Protections protections = new Protections(pods, groups);
            protections.keepClients(others);
            others.forEach(protections::check);
            Dependents.checkResources(pods, input);
        }
        input.documents().forEach(new OtherSelectors(input, groups)::check);
    }

    private List<PodGroup> groups() {
        return oldPods.stream().flatMap(pods -> pods.groups().stream()).toList();
    }

    /**
     * Converts a Deployment if it is a Kibana, and leaves it out with a warning if it is not valid. The Kibana of a
     * chart is often next to a cluster, and must not prevent the conversion of that.
     */
    private void deployment(Field document) {
        try {
            kibana(document, false);
        } catch (InvalidManifestException e) {
            document.get("spec").warn("this Kibana is left out: " + e.getMessage());
            document.skip();
        }
    }

    private Conversion result() {
        return new Conversion(
                List.copyOf(resources.values()), input.warnings(), input.notes(), List.copyOf(pools), input.leftOut());
    }

    private void kibana(Field document, boolean isTakenOver) {
        if (EckFields.is(document, "Kibana")) {
            add(EckKibana.convert(document, input, isTakenOver));
            return;
        }
        List<OldPods> clusters =
                oldPods.stream().filter(pods -> !pods.isKibana()).toList();
        KibanaDeployment.container(document.peek())
                .ifPresent(container -> add(ChartKibana.convert(document, container, input, clusters, isTakenOver)));
    }

    /**
     * Converts the cluster of a chart to which this StatefulSet belongs, with all its StatefulSets. The later ones are
     * then already converted, and are skipped.
     */
    private void statefulSet(Field document) {
        for (Chart chart : CHARTS) {
            Optional<Chart.Member> member = chart.member(document);
            if (member.isPresent() && !input.isConverted(document)) {
                List<Chart.Member> members = input.all(
                                "StatefulSet", document.source().namespace())
                        .filter(other -> !input.isConverted(other))
                        .flatMap(other -> chart.member(other).stream())
                        .filter(other -> other.identity().equals(member.get().identity()))
                        .toList();
                add(ChartCluster.convert(chart, members, input), document);
            }
        }
    }

    private void add(ClusterDraft cluster, Field document) {
        add(OldPods.of(cluster, document));
        Dependents.checkLicense(cluster, document);
        cluster.pools()
                .forEach(pool -> pools.add(new PoolSource(
                        document.source().namespace(), cluster.name(), pool.name(), pool.statefulSet())));
    }

    private void add(OldPods pods) {
        ObjectNode resource = pods.resource();
        Field document = pods.document();
        oldPods.add(pods);
        String kind = resource.get("kind").asText();
        String name = resource.at("/metadata/name").asText();
        ObjectNode other = resources.putIfAbsent(List.of(kind, document.source().namespace(), name), resource);
        if (other != null) {
            throw document.get("metadata", "name")
                    .invalid("gives a second " + kind + " named " + name + ", which would replace the first:"
                            + " convert them one by one");
        }
    }
}
