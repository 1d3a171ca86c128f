package dev.shardwright.migration.documents.order;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * How far one pod is with its share of an order. The counts of all pods add up.
 *
 * @param order the number of the order
 * @param copied documents that it has written for this order
 * @param deleted documents that it has deleted on the target for this order
 * @param compared documents that it has found equal for this order
 * @param problem what is wrong, with the index and the document; null if nothing is
 * @param requests those whose answers the pod waits for
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CopyReport(
        int order,
        State state,
        long copied,
        long deleted,
        long compared,
        String problem,
        List<LayoutRequest> requests) {
    public CopyReport {
        requests = requests == null ? List.of() : List.copyOf(requests);
    }

    /** The report of a pod that begins an order. */
    public static CopyReport first(int order) {
        return new CopyReport(order, State.Working, 0, 0, 0, null, List.of());
    }

    /** The ID of the document of a pod in the control index. Nobody reads that of a pod with another protocol. */
    public static String id(int pod) {
        return "report-" + JobContract.PROTOCOL + "-" + pod;
    }

    public enum State {
        Working,
        /** A cluster does not answer, is busy, or refuses the login. The pod tries again. */
        Waiting,
        /** The target refuses a document. The pod tries again, because the user can correct either side. */
        Refused,
        /** An index of the order is gone or is another one, or the source changes during Finish. It needs a new order. */
        Outdated,
        /**
         * A document differs on the target, although the source has not changed it. Each later order reports this too,
         * until the user has deleted the document.
         */
        Altered,
        /** The copy cannot be made equal to the source. */
        Differs,
        Done
    }
}
