package dev.shardwright.apiserver.manual;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.shardwright.apiserver.ApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the flags, kinds, JSON paths, conditions and patches in commands of kubectl. */
final class KubectlCommands {
    private static final Pattern BEGINS_WITH_A_KIND =
            Pattern.compile("get|describe|delete|patch|edit|wait|annotate|label|scale|rollout .*|set .*");
    private static final Pattern ACCEPTS_KIND_AND_NAME = Pattern.compile("logs|exec|port-forward");
    private static final Pattern EXPRESSION = Pattern.compile("\\{(range )?(end|[.\\[][^}]*)}");
    private static final Pattern STEP = Pattern.compile("\\[([^]]*)]|((?:\\\\.|[^.\\[])+)");
    private static final Pattern FILTER = Pattern.compile("\\?\\(@([\\w.]+)");

    private final ApiServer server;
    private final ServedKinds kinds;
    private final Manifests manifests;
    private final Requests requests;
    private final Map<String, String> helpTexts = new HashMap<>();
    private final String reasons = Files.readString(Path.of("docs/reasons.md"));
    private final String commonFlags;

    KubectlCommands(ApiServer server, ServedKinds kinds, Manifests manifests, Requests requests) throws IOException {
        this.server = server;
        this.kinds = kinds;
        this.manifests = manifests;
        this.requests = requests;
        commonFlags = server.kubectl("options").output();
    }

    /** Returns the arguments as kubectl reads them. */
    Arguments check(List<String> arguments) {
        Arguments line = Arguments.of(arguments, command -> helpTexts.computeIfAbsent(command, this::help));
        for (ServedKind kind : kindsIn(line)) {
            for (String output : line.values("--output")) {
                checkOutput(kind, output);
            }
            for (String awaited : line.values("--for")) {
                checkOutput(kind, awaited);
                checkCondition(kind, awaited);
            }
            for (String path : line.values("--sort-by")) {
                requireFields(kind, path);
            }
            for (String selector : line.values("--field-selector")) {
                Stream.of(selector.split(",", -1)).forEach(term -> requireFields(kind, term.replaceFirst("!?=.*", "")));
            }
            for (String patch : line.values("--patch")) {
                checkPatch(kind, Manifests.documents(patch).getFirst(), line.values("--type"));
            }
        }
        return line;
    }

    private String help(String command) {
        return server.kubectl((command + " --help").strip().split(" ", -1)).output() + commonFlags;
    }

    private List<ServedKind> kindsIn(Arguments line) {
        boolean beginsWithAKind = BEGINS_WITH_A_KIND.matcher(line.command()).matches();
        if (!beginsWithAKind && !ACCEPTS_KIND_AND_NAME.matcher(line.command()).matches()) {
            return List.of();
        }
        List<ServedKind> found = new ArrayList<>();
        for (String operand : line.operands()) {
            boolean isFirst = operand.equals(line.operands().getFirst());
            if (!(isFirst && beginsWithAKind) && !operand.matches("\\w+/[^=]+")) {
                continue;
            }
            for (String name : operand.replaceFirst("/.*", "").split(",", -1)) {
                if (!name.equals(Snippet.PLACEHOLDER_VALUE)) {
                    kinds.named(name).ifPresent(found::add);
                }
            }
        }
        return List.copyOf(found);
    }

    private static void checkOutput(ServedKind kind, String output) {
        if (output.startsWith("custom-columns=")) {
            Stream.of(output.split(",", -1)).forEach(column -> requireFields(kind, column.split(":", 2)[1]));
        }
        if (!output.startsWith("jsonpath=")) {
            return;
        }
        Deque<String> ranges = new ArrayDeque<>(List.of(""));
        for (MatchResult expression : EXPRESSION.matcher(output).results().toList()) {
            if (expression.group(2).equals("end")) {
                ranges.pop();
                continue;
            }
            String path = ranges.peek() + expression.group(2);
            requireFields(kind, path);
            if (expression.group(1) != null) {
                ranges.push(path);
            }
        }
    }

    /** Checks a JSON path, and the fields in its filters. */
    private static void requireFields(ServedKind kind, String jsonPath) {
        List<String> path = new ArrayList<>();
        String inOneObject = jsonPath.replaceFirst("^\\.items\\[[^]]*]", "");
        for (MatchResult step : STEP.matcher(inOneObject).results().toList()) {
            path.add(step.group(1) == null ? step.group(2) : "*");
            FILTER.matcher(step.group())
                    .results()
                    .forEach(filter -> requireFields(kind, String.join(".", path) + filter.group(1)));
        }
        kind.requireField(path);
    }

    /** The first table of docs/reasons.md has the conditions of each kind. */
    private void checkCondition(ServedKind kind, String awaited) {
        if (!kind.isOurs() || !awaited.startsWith("condition=")) {
            return;
        }
        String type = awaited.split("=", -1)[1];
        Pattern row = Pattern.compile("(?m)^\\|[^|]*\\b" + kind.name() + "\\b.*`" + Pattern.quote(type) + "`");
        if (!row.matcher(reasons).find()) {
            throw new Mistake(kind.name() + " has no condition " + type);
        }
    }

    private void checkPatch(ServedKind kind, JsonNode patch, List<String> type) {
        if (patch.isArray() != type.contains("json") || (kind.isOurs() && type.isEmpty())) {
            throw new Mistake("this patch needs --type " + (patch.isArray() ? "json" : "merge"));
        }
        Optional<JsonNode> example = manifests.exampleOf(kind);
        if (example.isEmpty()) {
            throw new Mistake("add a " + kind.name() + " to " + Manifests.EXAMPLES + ", to try this patch on it");
        }
        requests.tryToPatch(kind, example.get(), patch.isArray() ? applicable(kind, patch, example.get()) : patch);
    }

    /** An operation may test or remove what the user's resource has and the example lacks. Then only its path is checked. */
    private static JsonNode applicable(ServedKind kind, JsonNode operations, JsonNode example) {
        ArrayNode applicable = JsonNodeFactory.instance.arrayNode();
        for (JsonNode operation : operations) {
            String path = operation.path("path").asText();
            kind.requireField(List.of(path.substring(1).split("/", -1)));
            String name = operation.path("op").asText();
            if (!name.equals("test")
                    && !(name.equals("remove") && example.at(path).isMissingNode())) {
                applicable.add(operation);
            }
        }
        return applicable;
    }
}
