package dev.shardwright.witness;

import com.fasterxml.jackson.databind.JsonNode;

/** Sends requests to one server, with one login. */
interface Http {
    /** An empty body stands for none. */
    Answer send(String method, String path, String body);

    /** The body of a successful answer. */
    default JsonNode get(String path) {
        return send("GET", path, "").accepted("GET " + path);
    }

    /** The number of documents that a search finds, if all shards answer. */
    default long count(String path) {
        JsonNode answer = get(path);
        if (!answer.at("/_shards/successful").equals(answer.at("/_shards/total"))) {
            throw Objection.forNow("not all shards answer GET " + path + ": " + answer);
        }
        return answer.path("count").asLong();
    }

    record Answer(int status, String body) {
        JsonNode accepted(String request) {
            if (status >= 300) {
                throw refusal(request);
            }
            return Json.parse(body);
        }

        Objection refusal(String request) {
            return Objection.forNow(request + " gets " + status + ": " + body);
        }
    }
}
