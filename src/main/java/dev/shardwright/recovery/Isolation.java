package dev.shardwright.recovery;

import java.util.List;
import java.util.Map;

public final class Isolation {
    public static final Map<String, String> SETTINGS = Map.of();
    public static final List<String> REMOVED = List.of("cluster.remote.");

    private Isolation() {}
}
