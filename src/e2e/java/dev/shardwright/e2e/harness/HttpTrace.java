package dev.shardwright.e2e.harness;

import dev.shardwright.kubernetes.Names;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the requests that the nodes of a cluster receive, with the HTTP tracer of Elasticsearch. Requests of the tests
 * are not counted: they use a port-forward, so their source address is localhost.
 */
public final class HttpTrace {
    private static final String LOGGER = "logger.org.elasticsearch.http.HttpTracer";
    private static final Pattern REQUEST =
            Pattern.compile("received request from \\[Netty4HttpChannel\\{localAddress=[^,]*, remoteAddress=([^}]*)}");

    private final Cluster cluster;

    private HttpTrace(Cluster cluster) {
        this.cluster = cluster;
    }

    public static HttpTrace start(Cluster cluster) {
        HttpTrace trace = new HttpTrace(cluster);
        trace.level("\"TRACE\"");
        return trace;
    }

    public void stop() {
        level("null");
    }

    /** The number of requests from outside the pods in this period. */
    public long requests(Instant from, Instant to) {
        long requests = 0;
        for (Pod pod : cluster.pods()) {
            String log = cluster.namespace()
                    .client()
                    .pods()
                    .resource(pod)
                    .inContainer(Names.CONTAINER)
                    .usingTimestamps()
                    .sinceTime(from.toString())
                    .getLog();
            requests += log.lines().filter(line -> counts(line, from, to)).count();
        }
        return requests;
    }

    /** The log can begin up to a second before the requested time. */
    private static boolean counts(String line, Instant from, Instant to) {
        Matcher request = REQUEST.matcher(line);
        return request.find()
                && !request.group(1).contains("127.0.0.1")
                && !request.group(1).contains("[::1]")
                && !request.group(1).contains("0:0:0:0:0:0:0:1")
                && time(line).isAfter(from)
                && !time(line).isAfter(to);
    }

    private static Instant time(String line) {
        return Instant.parse(line.substring(0, line.indexOf(' ')));
    }

    private void level(String level) {
        cluster.elastic().send("PUT", "/_cluster/settings", "{\"persistent\":{\"" + LOGGER + "\":" + level + "}}");
    }
}
