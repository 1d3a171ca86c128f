package dev.shardwright.convert;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Converts the manifests of ECK, of Elastic's chart and of Bitnami's chart. It is a pure function. */
public final class Converter {
    private Converter() {}

    /**
     * @param documents single objects with apiVersion and kind, from files or from an API server. Add the ConfigMaps and
     *     Services of a chart: they have a part of its settings.
     */
    public static Conversion convert(List<JsonNode> documents) {
        return new Conversion(List.of(), List.of(), List.of(), List.of());
    }
}
