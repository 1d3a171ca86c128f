package dev.shardwright.cluster.wordlists;

import dev.shardwright.cluster.Scene;

/** Clusters whose data nodes mount word lists. */
public final class WordListScene {
    private WordListScene() {}

    /** The field podTemplate with a volume at config/analysis. The path of the mount can be continued, with more fields. */
    public static String mount(String volume, String more) {
        return "podTemplate: {spec: {volumes: [{name: words, %s}], containers: [{name: elasticsearch, volumeMounts: [{name: words, mountPath: /usr/share/elasticsearch/config/analysis%s}]}]}}"
                .formatted(volume, more);
    }

    /** All nodes must restart. es-data-2 is the first, and has a shard of the index goods. */
    public static Scene restart() {
        return Scene.running("master 3 master", "data 3 data")
                .wantsInPool("data", mount("configMap: {name: words}", ""))
                .changed()
                .answers(a -> a.shards("goods/0: es-data-2 es-data-1"));
    }
}
