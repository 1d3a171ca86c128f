package dev.shardwright.cli.logs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.cli.terminal.Age;
import dev.shardwright.cli.terminal.Printable;
import java.time.Duration;
import java.util.List;

/** The field state or lastState of a container. */
public record ContainerRun(JsonNode state) {
    boolean isRunning() {
        return state.has("running");
    }

    boolean isWaiting() {
        return state.has("waiting");
    }

    boolean hasEnded() {
        return state.has("terminated");
    }

    public boolean hasFailed() {
        return state.at("/terminated/exitCode").asInt() != 0;
    }

    String endedAt() {
        return state.at("/terminated/finishedAt").asText("");
    }

    public boolean endedWithinADay() {
        return Age.isBelow(endedAt(), Duration.ofDays(1));
    }

    /** For example "ended 3 hours ago with exit code 137 (OOMKilled)". */
    public String ending() {
        String reason = state.at("/terminated/reason").asText();
        return "ended " + (endedAt().isEmpty() ? "" : Age.of(endedAt()) + " ago ") + "with exit code "
                + state.at("/terminated/exitCode").asInt()
                + (List.of("", "Error", "Completed").contains(reason) ? "" : " (" + Printable.line(reason) + ")");
    }
}
