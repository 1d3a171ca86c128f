package dev.shardwright.elasticsearch.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One index in the answer of {@code GET /_recovery}. */
record RecoveriesJson(List<Recovery> shards) {
    static final String FILTER = "*.shards.id,*.shards.stage,*.shards.target.name,"
            + "*.shards.index.size.recovered_in_bytes,*.shards.translog.recovered";

    record Recovery(int id, String stage, Node target, Files index, Translog translog) {}

    record Node(String name) {}

    record Files(Size size) {}

    record Size(long recoveredInBytes) {}

    record Translog(long recovered) {}

    static Map<String, Long> amounts(Map<String, RecoveriesJson> byIndex) {
        Map<String, Long> amounts = new HashMap<>();
        byIndex.forEach((index, of) -> of.shards.forEach(copy -> amounts.put(
                index + "[" + copy.id + "] " + copy.target.name + " " + copy.stage,
                copy.index.size.recoveredInBytes + copy.translog.recovered)));
        return amounts;
    }
}
