package dev.shardwright.server.twin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ContentFinding;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.util.Json;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.Site;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One seed: two equal indices, an edit that copies one of them, and what the application does meanwhile. */
final class TwinStory {
    private static final String CONTENT = "shop";
    private static final String PASSWORD = "twin-password";
    private static final int WRITES_IN_A_TURN = 3;

    /** What the first edit leaves out. Ten seeds in a row have each of these with an alias and without one. */
    private enum Gap {
        NOTHING,
        /** An entry of the definition. The story goes on with the printed edit. */
        ENTRY,
        /** The same, and the story goes on with {@code drop}. */
        DROPPED_ENTRY,
        /** A field that the old index gets during the copy. */
        LATER_FIELD,
        /** The name of the new index in the role. */
        ROLE
    }

    private final Site site;
    private final ServerClient admin;
    private final SplittableRandom random;
    private final Gap gap;
    private final boolean usesAlias;
    /** The name that the application uses for the copied index. */
    private final String goods;

    private final String twin;
    private final List<String> lines = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private final List<Part> dropped = new ArrayList<>();
    private final Requests requests;
    private final Application application;

    private Optional<Part> laterField = Optional.empty();
    private List<String> corrected = List.of();
    private String lastState = "";
    private boolean wasRefused;
    private boolean isSwitched;
    private Throwable failure;

    TwinStory(Site site, long seed) {
        this.site = site;
        admin = site.elastic();
        random = new SplittableRandom(seed);
        gap = List.of(Gap.values()).get(Math.floorMod(seed, Gap.values().length));
        usesAlias = seed % 2 == 0;
        goods = site.name("goods");
        twin = site.name("twin");
        List<String> lacking = new ArrayList<>(admin.hasModule("reindex") ? List.of() : List.of("requests by query"));
        for (Part part : Part.all(goods)) {
            boolean isChosen = random.nextInt(3) == 0 || !part.sometimes();
            if (!part.runsOn(ElasticVersion.parse(site.version()).orElseThrow(), admin::hasModule)) {
                lacking.add(part.name());
            } else if (isChosen) {
                parts.add(part);
            }
        }
        if (!lacking.isEmpty()) {
            System.out.println("Seed " + seed + " runs without what this server lacks: " + String.join(", ", lacking));
        }
        requests = new Requests(random.split(), parts, admin::hasModule);
        ServerClient user = admin.as(goods, PASSWORD);
        application = new Application(new Client(admin, user, goods), new Client(admin, user, twin), this::tell);
    }

    String text() {
        return String.join("\n", lines);
    }

    void run() throws JsonProcessingException {
        List<Part> omitted =
                switch (gap) {
                    case NOTHING, ROLE -> List.of();
                    case ENTRY -> List.of(anyPart(part -> part.entry() != null));
                    case DROPPED_ENTRY -> List.of(anyPart(Part::droppable));
                    case LATER_FIELD -> List.of(anyPart(Part::isField));
                };
        if (gap == Gap.LATER_FIELD) {
            parts.removeAll(omitted);
        }
        int oldShards = 1 + random.nextInt(2);
        begin(oldShards);
        laterField = omitted.stream().filter(part -> !parts.contains(part)).findFirst();

        int shards = oldShards + 1 + random.nextInt(2);
        ObjectNode index = Part.definition(shards, parts, omitted).put("copyFrom", oldIndex(goods));
        index.putObject("aliases").putObject(goods);
        JsonNode indices = Json.tree(Map.of(goods + "-2", index));
        site.beforeEachRequest(method -> takeTurn());
        declare(indices, gap == Gap.ROLE);
        if (gap != Gap.NOTHING) {
            ContentFinding stop = awaitStop(causes(omitted));
            if (gap == Gap.DROPPED_ENTRY) {
                dropped.addAll(omitted);
                index.putArray("drop").add(omitted.getFirst().entry());
                indices = Json.tree(Map.of(goods + "-2", index));
            } else if (gap != Gap.ROLE) {
                indices = Part.YAML.readTree(stop.edit());
            }
            declare(indices, false);
        }
        assertThat(await()).as("%s", site.state()).isEqualTo("Applied");
        site.checkClaims(ClusterContent.class, CONTENT);
        end(shards);
    }

    private Part anyPart(Predicate<Part> fits) {
        List<Part> fitting = parts.stream().filter(fits).toList();
        return fitting.get(random.nextInt(fitting.size()));
    }

    /** Creates the role, the user and both indices, and shows that each search finds something. */
    private void begin(int shards) {
        declare(Json.tree(Map.of()), gap == Gap.ROLE);
        site.await(ClusterContent.class, CONTENT, "Ready", "True", "Applied");
        admin.send(
                "PUT", "/_security/user/" + goods, Json.text(Map.of("password", PASSWORD, "roles", List.of(role()))));
        parts.forEach(part -> part.pipelines()
                .forEach((name, body) -> admin.send("PUT", "/_ingest/pipeline/" + name, body.toString())));
        for (String name : List.of(goods, twin)) {
            ObjectNode index = Part.definition(shards, parts, List.of());
            ObjectNode aliases = index.putObject("aliases");
            aliases.set(name + "_cheap", Json.tree(Map.of("filter", Map.of("term", Map.of("price", 5)))));
            if (usesAlias) {
                aliases.putObject(name);
            }
            lines.add("PUT /" + oldIndex(name) + " " + index);
            admin.send("PUT", "/" + oldIndex(name), index.toString());
        }
        JsonNode filled = application.require(requests.fill());
        assertThat(filled.findValues("error")).isEmpty();
        for (Part part : searched().toList()) {
            assertThat(application.require(Requests.searchesOf(part)).path("responses"))
                    .as(part.name())
                    .isNotEmpty()
                    .allSatisfy(found ->
                            assertThat(found.at("/hits/hits")).as("%s", found).isNotEmpty());
        }
        write(5);
    }

    private void end(int shards) {
        assertThat(isSwitched).as("the alias is on the new index").isTrue();
        assertThat(wasRefused).as("the application has met the write block").isTrue();
        assertThat(admin.get("/" + goods + "/_settings")
                        .findPath("number_of_shards")
                        .asInt())
                .isEqualTo(shards);
        lines.add("== Ready");
        application.repeat();
        assertThat(application.isWaiting()).as("a request is still refused").isFalse();
        readAll();
        Stream.generate(requests::anyWrite).limit(40).forEach(application::require);
        application.require(requests.newField());
        application.require(requests.awaitedWrite());
        readAll();
    }

    // ---- the edits

    /** The time limit of the block is not the subject, and the turns of the application count for it. */
    private void declare(JsonNode indices, boolean onlyOldNames) {
        List<String> names = Stream.of(goods, twin)
                .flatMap(
                        name -> onlyOldNames ? Stream.of(name, oldIndex(name), name + "_cheap") : Stream.of(name + "*"))
                .distinct()
                .toList();
        String spec = """
                clusterRef: {name: %s}
                copyJob: {maxBlockSeconds: 600}
                roles: {%s: {indices: [{names: %s, privileges: [read, write]}]}}
                indices: %s
                """.formatted(Site.CLUSTER, role(), Json.text(names), indices);
        lines.add("== apply\n" + spec);
        site.apply("ClusterContent", CONTENT, spec);
    }

    /** The stop names one of these. With strict mappings, the Job can meet a later field before the operator does. */
    private List<String> causes(List<Part> omitted) {
        if (gap == Gap.ROLE) {
            return List.of(role());
        }
        String entry = omitted.getFirst().entry();
        return gap == Gap.LATER_FIELD
                ? List.of(entry, "dynamic introduction of [" + entry.replace("mappings.properties.", "") + "]")
                : List.of(entry);
    }

    private ContentFinding awaitStop(List<String> causes) {
        assertThat(await()).as("the stop for %s", causes).isEqualTo("CannotCopy");
        ContentFinding stop =
                site.get(ClusterContent.class, CONTENT).getStatus().problems().getFirst();
        lines.add("== " + stop.message());
        assertThat(stop.message()).containsAnyOf(causes.toArray(String[]::new));
        assertThat(isSwitched).as("the alias has moved in spite of the stop").isFalse();
        application.repeat();
        application.require(requests.awaitedWrite());
        corrected = causes;
        return stop;
    }

    /**
     * Runs the operator until the copy has ended or stopped. A stop that the story has corrected does not count: the
     * status has it until the copy is checked again.
     */
    private String await() {
        site.until("the end of the copy, or a stop", () -> {
            takeTurn();
            if (failure != null) {
                throw new AssertionError(failure.getMessage(), failure);
            }
            return ready().filter(ready -> List.of("Applied", "CannotCopy").contains(ready.getReason()))
                    .filter(ready -> corrected.stream().noneMatch(ready.getMessage()::contains))
                    .isPresent();
        });
        return ready().orElseThrow().getReason();
    }

    private Optional<Condition> ready() {
        return site.condition(ClusterContent.class, CONTENT, "Ready");
    }

    // ---- the application

    /**
     * The application has a turn in each phase, and after each change of the indices that it could notice. The
     * operator waits meanwhile, and the Job does not. A failure is kept, because a workflow would catch it.
     */
    private void takeTurn() {
        try {
            JsonNode indices = admin.get(
                    "/" + goods + "*?features=aliases,settings&expand_wildcards=all&filter_path="
                            + "*.aliases,*.settings.index.uuid,*.settings.index.hidden,*.settings.index.blocks,*.settings.index.*pipeline");
            String phases = site.all(Migration.class).stream()
                    .map(copy -> Json.tree(copy).at("/status/phase").asText())
                    .toList()
                    .toString();
            if (failure == null && !lastState.equals(phases + indices)) {
                lastState = phases + indices;
                lines.add("== " + phases);
                act(indices);
            }
        } catch (RuntimeException | AssertionError e) {
            failure = e;
        }
    }

    private void act(JsonNode indices) {
        if (indices.has(goods + "-2")) {
            laterField.ifPresent(this::addField);
        }
        if (!isSwitched
                && indices.propertyStream()
                        .anyMatch(index -> !index.getKey().equals(oldIndex(goods))
                                && index.getValue().path("aliases").has(goods))) {
            isSwitched = true;
            lines.add("== the aliases have moved");
            forgetDeletionsOfTwin();
        }
        application.require(Requests.allDocuments());
        application.require(Requests.count("$_cheap"));
        application.send(Requests.count(usesAlias ? "$-*" : "$*"));
        application.repeat();
        write(WRITES_IN_A_TURN);
        wasRefused |= application.isWaiting();
    }

    private void write(int times) {
        application.send(requests.newField());
        Stream.generate(requests::anyWrite).limit(times).forEach(application::send);
    }

    private void readAll() {
        Stream.of(Stream.of(Requests.allDocuments()), searched().map(Requests::searchesOf), requests.otherReads())
                .flatMap(reads -> reads)
                .forEach(application::require);
    }

    private Stream<Part> searched() {
        return parts.stream().filter(part -> !part.searches().isEmpty() && !dropped.contains(part));
    }

    private void addField(Part part) {
        lines.add("== both indices get " + part.index());
        admin.send(
                "PUT",
                "/" + goods + "," + twin + "/_mapping",
                part.index().get("mappings").toString());
        parts.add(part);
        laterField = Optional.empty();
    }

    /** The limit that docs/copy-documents.md states: the new index does not know the versions of deleted documents. */
    private void forgetDeletionsOfTwin() {
        admin.send("PUT", "/" + twin + "/_settings", "{\"gc_deletes\": -1}");
        admin.send("POST", "/" + twin + "/_refresh", null);
        admin.send("PUT", "/" + twin + "/_settings", "{\"gc_deletes\": \"1h\"}");
    }

    private String oldIndex(String name) {
        return usesAlias ? name + "-1" : name;
    }

    private String role() {
        return site.name("application");
    }

    private void tell(String line) {
        String flat = line.replace('\n', ' ');
        lines.add(flat.substring(0, Math.min(flat.length(), 240)));
    }
}
