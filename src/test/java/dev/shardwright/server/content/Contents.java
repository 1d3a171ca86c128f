package dev.shardwright.server.content;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.server.Site;

/** Waits for ClusterContents. */
final class Contents {
    private Contents() {}

    /** Waits until the status of the current spec has this reason. */
    static ClusterContentStatus await(Site site, String name, String reason) {
        site.await(ClusterContent.class, name, "Ready", reason.equals("Applied") ? "True" : "False", reason);
        return site.get(ClusterContent.class, name).getStatus();
    }
}
