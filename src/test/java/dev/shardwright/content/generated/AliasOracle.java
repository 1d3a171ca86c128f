package dev.shardwright.content.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ClusterContentStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Judges the aliases after a step. Specs and states are by the name of the index. */
record AliasOracle(JsonNode specBefore, JsonNode spec, JsonNode before, JsonNode after, ClusterContentStatus status) {
    private static final String WRITES = "is_write_index";

    /** Whether Elasticsearch has refused an index, because its alias would have two write indices or be half hidden. */
    static boolean isContradictory(ClusterContentStatus status, String index) {
        return status.problems().stream()
                .filter(problem -> problem.object().equals("indices/" + index))
                .anyMatch(problem ->
                        problem.message().matches(".*(more than one write index|is_hidden set to true on).*"));
    }

    /** Whether the index has its declared aliases, or has lost them to an index of others with a warning. */
    boolean areInEffect(String index, boolean hasOtherProblem) {
        List<String> problems = Story.reasons(status.problems(), "indices/" + index);
        boolean areAll = true;
        for (Map.Entry<String, JsonNode> alias :
                spec.path(index).path("aliases").properties()) {
            JsonNode has = options(after, index, alias.getKey());
            List<String> open = declared(index, alias.getKey())
                    .propertyStream()
                    .filter(option -> !text(option.getValue()).equals(text(has.path(option.getKey()))))
                    .map(Map.Entry::getKey)
                    .toList();
            boolean isLost = has.isMissingNode() || open.equals(List.of(WRITES));
            boolean isExcused = isLost && isLeftAlone(index, alias.getKey());
            areAll &= isExcused || (has.isObject() && open.isEmpty());
        }
        if (!areAll) {
            boolean waits = problems.contains("DependencyNotApplied")
                    && status.problems().stream()
                            .anyMatch(problem -> !problem.reason().equals("DependencyNotApplied"));
            boolean needsAbsentIndex =
                    spec.propertyStream().anyMatch(other -> !after.has(other.getKey())) && !problems.isEmpty();
            assertThat(waits
                            || needsAbsentIndex
                            || problems.contains("NameTaken")
                            || isContradictory(status, index)
                            || hasOtherProblem)
                    .as("a reason why %s lacks an alias in %s", index, after)
                    .isTrue();
        }
        return areAll;
    }

    private boolean isLeftAlone(String index, String alias) {
        boolean hasMoved = holders(specBefore, alias).stream()
                .anyMatch(other -> options(before, other, alias).isObject());
        boolean isNewDeclaration =
                hasMoved && !options(specBefore, index, alias).isObject();
        return Story.reasons(status.warnings(), "indices/" + index).contains("LeftAlone")
                && !isNewDeclaration
                && holders(after, alias).stream()
                        .anyMatch(other -> !options(spec, other, alias).isObject());
    }

    void assertRestIsUnchanged() {
        for (String alias : Vocabulary.ALIASES) {
            before.fieldNames().forEachRemaining(index -> assertKept(index, alias));
            assertWritesGoOn(alias);
            assertMoved(alias);
        }
    }

    private void assertKept(String index, String alias) {
        JsonNode old = options(before, index, alias);
        JsonNode has = options(after, index, alias);
        boolean isDeclared = options(spec, index, alias).isObject();
        if (old.isMissingNode()) {
            assertThat(has.isMissingNode() || isDeclared)
                    .as("%s has got %s", index, alias)
                    .isTrue();
            return;
        }
        Optional<String> heir = writeIndex(after, alias)
                .or(() -> holders(after, alias).stream().findFirst())
                .filter(other ->
                        !other.equals(index) && options(spec, other, alias).isObject());
        if (has.isMissingNode()) {
            assertThat(!isDeclared && heir.isPresent() && holders(spec, alias).size() == 1)
                    .as("%s has lost %s", index, alias)
                    .isTrue();
            return;
        }
        List<String> named = new ArrayList<>();
        declared(index, alias).fieldNames().forEachRemaining(named::add);
        if (heir.isPresent() && declared(heir.get(), alias).path(WRITES).asBoolean()) {
            named.add(WRITES);
        }
        assertThat(has.<ObjectNode>deepCopy().remove(named))
                .as("other options of %s on %s", alias, index)
                .isEqualTo(old.<ObjectNode>deepCopy().remove(named));
    }

    private void assertWritesGoOn(String alias) {
        boolean isWanted = holders(spec, alias).stream().anyMatch(index -> {
            JsonNode flag = declared(index, alias).path(WRITES);
            return !flag.isMissingNode() && !flag.asBoolean();
        });
        boolean isReported = status.warnings().stream()
                .anyMatch(warning -> warning.reason().equals("NoWriteIndex")
                        && warning.message().contains(alias));
        if (writeIndex(before, alias).isPresent() && !isWanted && !isReported) {
            assertThat(writeIndex(after, alias))
                    .as("the write index of %s in %s", alias, after)
                    .isPresent();
        }
    }

    /** An alias that the spec has taken from its only index and given to another one has moved, with its filter. */
    private void assertMoved(String alias) {
        List<String> from = holders(specBefore, alias);
        List<String> to = holders(spec, alias);
        if (from.size() != 1
                || to.size() != 1
                || from.equals(to)
                || !holders(before, alias).equals(from)) {
            return;
        }
        ObjectNode declared = declared(to.getFirst(), alias);
        if (holders(after, alias).contains(to.getFirst())
                && !declared.path(WRITES).equals(BooleanNode.FALSE)) {
            assertThat(holders(after, alias)).as("the indices of %s", alias).isEqualTo(to);
            JsonNode filter = declared.has("filter")
                    ? declared.get("filter")
                    : options(before, from.getFirst(), alias).path("filter");
            assertThat(text(options(after, to.getFirst(), alias).path("filter")))
                    .isEqualTo(text(filter));
        }
    }

    private static Optional<String> writeIndex(JsonNode state, String alias) {
        List<String> all = holders(state, alias);
        return all.stream()
                .filter(index -> options(state, index, alias).path(WRITES).asBoolean(all.size() == 1))
                .findFirst();
    }

    private ObjectNode declared(String index, String alias) {
        ObjectNode declared = Server.object();
        options(spec, index, alias).forEachEntry((key, value) -> {
            for (String option : key.equals("routing") ? List.of("index_routing", "search_routing") : List.of(key)) {
                declared.set(option, value);
            }
        });
        return declared;
    }

    private static Object text(JsonNode value) {
        return value.isObject() ? value : value.isNull() ? "" : value.asText();
    }

    private static List<String> holders(JsonNode state, String alias) {
        return state.propertyStream()
                .map(Map.Entry::getKey)
                .filter(index -> options(state, index, alias).isObject())
                .toList();
    }

    private static JsonNode options(JsonNode state, String index, String alias) {
        return state.path(index).path("aliases").path(alias);
    }
}
