package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import java.util.function.Supplier;
import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;

/** A reconcile of a cluster, as an event for the JDK Flight Recorder. It costs nothing without a recording. */
final class ReconcileEvent {
    private ReconcileEvent() {}

    /** Runs a reconcile and records it, also if it fails. */
    static <T> T around(ElasticCluster cluster, Supplier<T> reconcile) {
        // The first use of an event's class loads a hundred classes of the recorder.
        if (!FlightRecorder.isInitialized()) {
            return reconcile.get();
        }
        Recorded event = new Recorded();
        event.begin();
        try {
            return reconcile.get();
        } finally {
            event.end();
            if (event.shouldCommit()) {
                event.namespace = cluster.getMetadata().getNamespace();
                event.name = cluster.getMetadata().getName();
                event.commit();
            }
        }
    }

    @Name("dev.shardwright.Reconcile")
    @Label("Reconcile")
    @Category("Shardwright")
    @Description("One reconcile of one ElasticCluster")
    @StackTrace(false)
    static final class Recorded extends Event {
        @Label("Namespace")
        String namespace;

        @Label("Name")
        String name;
    }
}
