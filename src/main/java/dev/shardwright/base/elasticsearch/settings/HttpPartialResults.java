package dev.shardwright.base.elasticsearch.settings;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.shardwright.base.elasticsearch.answer.FlatSettings;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.http.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads {@link PartialResults#toTurnOff} for work that does not poll the nodes. */
public final class HttpPartialResults {
    private static final String NODES = "/_nodes/settings?timeout=3s&flat_settings=true"
            + "&filter_path=_nodes,nodes.*.version,nodes.*.settings.*allow_partial_results";
    private static final String SETTINGS = "/_cluster/settings?master_timeout=3s&include_defaults=true"
            + "&flat_settings=true&filter_path=persistent,transient,defaults.*allow_partial_results";

    /** A node that has not answered may be of the oldest version. */
    private static final PartialResults.Member SILENT = new PartialResults.Member(Optional.of("7.17.0"), Map.of());

    private HttpPartialResults() {}

    public interface Client {
        <T> Reply<T> ask(Request<T> request);
    }

    /** @param settings all persistent and transient settings */
    public record Reading(HeldSettings settings, Map<String, String> toTurnOff) {}

    public static Reply<Reading> read(Client client) {
        return client.ask(Request.get(NODES, Nodes.class, Nodes::members))
                .then(members -> client.ask(Request.get(SETTINGS, Sections.class, sections -> sections.read(members))));
    }

    record Nodes(@JsonProperty("_nodes") Asked asked, Optional<Map<String, Node>> nodes) {
        record Asked(int total, int successful) {}

        record Node(String version, Optional<FlatSettings> settings) {}

        List<PartialResults.Member> members() {
            return Stream.concat(
                            nodes.orElse(Map.of()).values().stream()
                                    .map(node -> new PartialResults.Member(
                                            Optional.of(node.version()),
                                            node.settings()
                                                    .map(FlatSettings::values)
                                                    .orElse(Map.of()))),
                            Stream.of(SILENT).filter(silent -> asked.successful() < asked.total()))
                    .toList();
        }
    }

    record Sections(
            FlatSettings persistent,
            @JsonProperty("transient") FlatSettings temporary,
            Optional<FlatSettings> defaults) {
        Reading read(List<PartialResults.Member> members) {
            PartialResults all = PartialResults.of(persistent, temporary, defaults.orElse(new FlatSettings(Map.of())));
            return new Reading(all.settings(), all.toTurnOff(members));
        }
    }
}
