package dev.shardwright.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.operator.metrics.ExportedMetrics;
import dev.shardwright.operator.metrics.Monitoring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Everything of one version that users can write a manifest, a query or a script against.
 *
 * @param schemas the fields of the CRDs and the values of the chart
 * @param names all else
 */
record Offer(Inventory schemas, Inventory names) {
    private static final String FIELD = "field ";

    /** Reads what {@link #lines} returns. */
    static Offer of(Collection<String> lines) {
        StringJoiner schemas = new StringJoiner("\n");
        StringJoiner names = new StringJoiner("\n");
        for (String line : lines) {
            if (line.startsWith(FIELD)) {
                schemas.add(line.substring(FIELD.length()));
            } else {
                names.add(line);
            }
        }
        return new Offer(Inventory.parse(schemas.toString()), Inventory.parse(names.toString()));
    }

    /** Asks the code and the generated files of this checkout. */
    static Offer today() throws IOException, InterruptedException, ReflectiveOperationException {
        Path checkout = Path.of("");
        List<JsonNode> crds = Schemas.crds(checkout);
        Inventory schemas = Inventory.parse(
                Schemas.fields(crds).text() + Schemas.chartValues(checkout).text());

        List<Set<String>> classes = CompiledTexts.ofClasses(Path.of("target/classes"));
        Inventory names = new Inventory();
        crds.forEach(crd -> addKind(names, crd.path("spec")));
        StatusWords.addTo(names);
        Settings.addTo(names, classes);
        Commands.addTo(names);
        addKeys(names, classes);
        addMonitoring(names);
        addFolders(names);
        return new Offer(schemas, names);
    }

    /** What a later version lacks, or no longer accepts. */
    List<String> lostIn(Offer later) {
        return Stream.concat(
                        SchemaChanges.between(schemas, later.schemas).stream(), names.missingIn(later.names).stream())
                .toList();
    }

    List<String> lines() {
        return Stream.concat(names.text().lines(), schemas.text().lines().map(FIELD::concat))
                .toList();
    }

    static void addKind(Inventory names, JsonNode crd) {
        String kind = crd.at("/names/kind").asText();
        for (String field : List.of("/group", "/scope", "/names/plural", "/names/singular")) {
            names.add(
                    "kind " + kind,
                    field.replaceFirst(".*/", "") + "=" + crd.at(field).asText());
        }
        crd.at("/names/shortNames").forEach(name -> names.add("kind " + kind, "shortName=" + name.asText()));
        crd.at("/names/categories").forEach(name -> names.add("kind " + kind, "category=" + name.asText()));
        for (JsonNode version : crd.path("versions")) {
            if (version.path("served").asBoolean()) {
                String served = kind + "/" + version.path("name").asText();
                version.path("subresources")
                        .properties()
                        .forEach(one -> names.add("subresources " + served, one.getKey()));
                for (JsonNode column : version.path("additionalPrinterColumns")) {
                    names.add(
                            "column " + served + " " + column.path("name").asText(),
                            column.path("jsonPath").asText(),
                            column.path("priority").asInt() == 0 ? "shown" : "");
                }
            }
        }
    }

    /** Adds the keys of labels, annotations and finalizers. */
    private static void addKeys(Inventory names, List<Set<String>> classes) {
        classes.stream()
                .flatMap(Set::stream)
                .filter(text -> text.matches("(shardwright\\.dev|app\\.kubernetes\\.io)/(?!v\\d)[\\w.-]+"))
                .forEach(key -> names.add("key " + key));
    }

    private static void addMonitoring(Inventory names) throws IOException, InterruptedException {
        ExportedMetrics.labels().forEach((metric, labels) -> names.add("metric " + metric, labels));
        for (JsonNode rule : Monitoring.rules()) {
            String alert = "alert " + rule.path("alert").asText();
            names.add(alert);
            rule.path("labels")
                    .properties()
                    .forEach(label -> names.add(
                            alert, label.getKey() + "=" + label.getValue().asText()));
            rule.path("annotations").properties().forEach(annotation -> names.add(alert, annotation.getKey()));
        }
    }

    /** The folders for {@code kubectl apply -k}. */
    private static void addFolders(Inventory names) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("deploy"))) {
            files.filter(file -> file.endsWith("kustomization.yaml"))
                    .forEach(file -> names.add("folder " + file.getParent()));
        }
    }
}
