package dev.shardwright.bench;

import java.util.List;
import java.util.stream.IntStream;

/** A number of requests for each cluster of a fleet. */
record RequestCounts(List<Long> byCluster) {
    RequestCounts since(RequestCounts earlier) {
        return new RequestCounts(IntStream.range(0, byCluster.size())
                .mapToObj(i -> byCluster.get(i) - earlier.byCluster.get(i))
                .toList());
    }

    long total() {
        return byCluster.stream().mapToLong(Long::longValue).sum();
    }

    /** The number of clusters that have received at least one. */
    long clusters() {
        return byCluster.stream().filter(count -> count > 0).count();
    }
}
