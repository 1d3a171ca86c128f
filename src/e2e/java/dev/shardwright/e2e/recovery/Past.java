package dev.shardwright.e2e.recovery;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.e2e.harness.Template;
import dev.shardwright.e2e.harness.clients.NodeClient;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import dev.shardwright.e2e.harness.versions.RealModules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Gives a cluster those sorts of recovery/sorts.yaml that the seed chooses. */
public final class Past {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final JsonNode SORTS = parse(Template.fill("recovery/sorts.yaml", Map.of()));
    private static final Pattern CHOICE = Pattern.compile("<([^>]*)>");
    private static final int USUAL_PERCENT = 40;

    private final Dice dice;
    private final Consumer<String> log;
    private final List<String> indices = new ArrayList<>();
    private final Map<String, String> logins = new TreeMap<>();

    public Past(Dice dice, Consumer<String> log) {
        this.dice = dice;
        this.log = log;
    }

    /** The header Authorization of each user and API key, also of those that have ended. */
    public Map<String, String> logins() {
        return Map.copyOf(logins);
    }

    /** Adds only what keeps a cluster green while it changes and loses nodes. */
    public void addSteadyData(NodeClient node) {
        add(node, "data", sort -> sort.path("steady").asBoolean());
    }

    void add(NodeClient node, String group) {
        add(node, group, Past::suitsImage);
    }

    /** Images with Elastic's modules lack the routes of the test plugin. */
    private static boolean suitsImage(JsonNode sort) {
        return sort.path("requests").asText().contains(" /_test/")
                ? !ElasticsearchImage.hasRealModules()
                : !sort.has("module") || RealModules.include(sort.path("module").asText());
    }

    private void add(NodeClient node, String group, Predicate<JsonNode> isAllowed) {
        JsonNode host = node.require("GET /_cat/nodes?format=json&full_id=true&h=id,ip,name&s=name:desc")
                .get(0);
        SORTS.required(group).forEachEntry((name, sort) -> {
            if (!isAllowed.test(sort) || !dice.chance(sort.path("percent").asInt(USUAL_PERCENT), name)) {
                return;
            }
            CHOICE.matcher(sort.path("requests").asText())
                    .replaceAll(choice -> Matcher.quoteReplacement(
                            dice.oneOf(List.of(choice.group(1).split("\\|", -1)), name + choice.group())))
                    .replace("$INDEX", indices.isEmpty() ? "" : dice.oneOf(indices, "index for " + name))
                    .replace("$NAME", host.path("name").asText())
                    .replace("$ID", host.path("id").asText())
                    .replace("$IP", host.path("ip").asText())
                    .lines()
                    .filter(line -> !line.isBlank())
                    .forEach(line -> run(node, name, line));
            if (sort.has("index")) {
                indices.add(node.require("GET /" + sort.path("index").asText() + "/_settings?expand_wildcards=all")
                        .fieldNames()
                        .next());
            }
        });
    }

    private void run(NodeClient node, String sort, String line) {
        String[] words = line.split(" ", 3);
        switch (words[0]) {
            case "FILL" -> fill(node, words[1]);
            case "SET" -> {
                String scope = dice.chance(75, "scope of " + sort) ? "persistent" : "transient";
                run(node, sort, "PUT /_cluster/settings {%s: {%s %s}}".formatted(scope, words[1], words[2]));
            }
            default -> {
                log.accept(line);
                send(node, words[0] + " " + words[1], words.length > 2 ? parse(words[2]) : MissingNode.getInstance());
            }
        }
    }

    private void send(NodeClient node, String request, JsonNode body) {
        JsonNode answer = node.require(request, body.isMissingNode() ? null : body.toString());
        if (answer.has("encoded")) {
            logins.put(
                    answer.path("name").asText(),
                    "ApiKey " + answer.path("encoded").asText());
        } else if (body.has("password")) {
            String user = request.substring(request.lastIndexOf('/') + 1);
            logins.put(user, NodeClient.login(user, body.path("password").asText()));
        }
    }

    void fill(NodeClient node, String target) {
        log.accept("FILL " + target);
        String body = IntStream.range(0, 5 + dice.below(30, "size of " + target))
                .mapToObj(id -> """
                        {"create": {"_id": "%1$d"}}
                        {"@timestamp": "2026-01-01", "number": %1$d, "text": "größe %2$d", "parts": [{"a": 1}, {"a": 2}]}
                        """.formatted(id, dice.below(1_000_000, target + id)))
                .collect(Collectors.joining());
        JsonNode answer = node.require("POST /" + target + "/_bulk", body);
        if (answer.path("errors").asBoolean()) {
            throw new IllegalStateException("cannot fill " + target + ": " + answer.findValue("error"));
        }
    }

    private static JsonNode parse(String yaml) {
        try {
            return YAML.readTree(yaml);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(yaml, e);
        }
    }
}
