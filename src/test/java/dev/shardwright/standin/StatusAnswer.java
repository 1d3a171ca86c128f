package dev.shardwright.standin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;

/** The response to {@code GET /api/status}. It depends on the version, the state of Elasticsearch and the caller. */
record StatusAnswer(int code, ObjectNode body) {
    private static final int UNAUTHORIZED = 401;
    private static final int UNAVAILABLE = 503;

    /** How well Elasticsearch and the saved objects work for Kibana. */
    enum Level {
        AVAILABLE,
        UNAVAILABLE,
        CRITICAL;

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** An unauthenticated caller, a user, or a user with the cluster privilege {@code monitor}. */
    enum Caller {
        ANONYMOUS,
        USER,
        MONITOR
    }

    /** The state of Kibana. {@code isStarted} means that the saved objects are migrated. */
    record State(boolean isStarted, Level level, String summary) {}

    /** @param format the query of the request, for example {@code v7format=true} */
    static StatusAnswer of(Version version, Settings settings, State state, Caller caller, String format) {
        boolean open = settings.flag("status.allowAnonymous");
        if (!state.isStarted) {
            return new StatusAnswer(UNAVAILABLE, redacted(Level.UNAVAILABLE));
        }
        if (!version.isAtLeast(8, 9) && !open && caller == Caller.ANONYMOUS) {
            return new StatusAnswer(UNAUTHORIZED, error(UNAUTHORIZED, "Unauthorized", "Unauthorized"));
        }
        int code = state.level == Level.AVAILABLE ? 200 : UNAVAILABLE;
        boolean mayReadAll = open
                || caller == Caller.MONITOR
                || (caller == Caller.USER
                        && (!version.isAtLeast(9, 5) || settings.flag("status.statusPageBypassMonitorPrivilege")));
        if (!mayReadAll) {
            return new StatusAnswer(code, redacted(state.level));
        }
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("name", settings.text("server.name").orElse("kibana"));
        body.putObject("version").put("number", version.toString());
        boolean isOldFormat =
                version.isAtLeast(8, 0) ? format.contains("v7format=true") : !format.contains("v8format=true");
        ObjectNode overall = body.putObject("status").putObject("overall");
        if (isOldFormat) {
            overall.put("state", state.level == Level.AVAILABLE ? "green" : "red")
                    .put("title", state.summary);
        } else {
            overall.put("level", state.level.word()).put("summary", state.summary);
        }
        return new StatusAnswer(code, body);
    }

    private static ObjectNode redacted(Level level) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putObject("status").putObject("overall").put("level", level.word());
        return body;
    }

    /** An error body in the format that all Kibana endpoints use. */
    static ObjectNode error(int code, String error, String message) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("statusCode", code)
                .put("error", error)
                .put("message", message);
    }
}
