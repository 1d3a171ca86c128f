package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Requests;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Summarizes requests to the Kubernetes API. */
final class RequestSummary {
    private RequestSummary() {}

    /** The average number of requests per cluster for each verb, without requests for leases. */
    static String byVerb(Requests requests, int clusters) {
        Map<String, Long> counts = requests.all().stream()
                .filter(r -> !r.resource().startsWith("leases"))
                .collect(Collectors.groupingBy(Requests.Request::verb, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(e -> e.getKey() + " " + Figure.text((double) e.getValue() / clusters))
                .collect(Collectors.joining(", "));
    }

    /** The writes to child objects of clusters, without status updates and events. */
    static Requests toChildren(Requests requests) {
        return requests.writes()
                .where(r -> !r.resource().equals("events")
                        && !r.resource().startsWith("elasticclusters")
                        // The operator checks its own permissions with these.
                        && !r.resource().startsWith("selfsubject"));
    }
}
