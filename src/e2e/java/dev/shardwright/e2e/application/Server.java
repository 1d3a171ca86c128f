package dev.shardwright.e2e.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.Serial;

/** Elasticsearch, as the application sees it. */
interface Server {
    JsonNode send(String method, String path, String body) throws IOException;

    /** An error status, of a request or of one document in it. */
    final class StatusException extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        private final int status;

        StatusException(int status, String body) {
            super("status " + status + " " + body);
            this.status = status;
        }

        /** A node that stops drops the state of its searches first, which is reported as 404. */
        boolean isTemporary() {
            return status == 429
                    || status >= 500
                    || (status == 403 && getMessage().contains("cluster_block_exception"))
                    || (status == 404 && getMessage().contains("search_context_missing"));
        }
    }
}
