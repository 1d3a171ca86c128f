package dev.shardwright.simulation;

import static dev.shardwright.simulation.ScriptedStory.spec;

import io.fabric8.kubernetes.api.model.Pod;

/** The part of the command takeover that edits the resource. The volumes of an earlier resource stand for the old owner's. */
final class TakeoverScripts {
    static final String POOLS = "master: 3, data: 2";
    private static final String RESTART = "update: {restartTrigger: now}";

    private TakeoverScripts() {}

    /** Data nodes start first, two nodes go back and return, and the user asks for a restart and a node too early. */
    static void backAndForth(ScriptRunner d) {
        String takeover = stopOldOwner(d);
        d.apply(spec("master: 0, data: 2", takeover));
        d.await("the data nodes", world -> world.store().list(Pod.class).size() == 2);
        d.apply(spec(POOLS, takeover));
        awaitMembers(d, 5);

        d.world().disturb(120_000);
        d.apply(spec("master: 2, data: 1", takeover));
        d.await("two stopped nodes", world -> world.store().list(Pod.class).size() == 3);
        d.apply(spec(POOLS, takeover));
        awaitMembers(d, 5);

        d.apply(spec("master: 3, data: 3", takeover, RESTART));
        d.advance(300_000);
        d.apply(spec("master: 3, data: 3", RESTART));
    }

    /** The field is removed before any node has moved, and the spec names other volumes. */
    static void endedTooEarly(ScriptRunner d) {
        String takeover = stopOldOwner(d);
        d.apply(spec("masters: 3, datas: 1"));
        d.advance(600_000);
        d.apply(spec(POOLS, takeover));
        awaitMembers(d, 5);
        d.apply(spec(POOLS));
    }

    private static String stopOldOwner(ScriptRunner d) {
        d.settle();
        d.index(2, 1);
        d.settle();
        String takeover = "takeover: {clusterUUID: '%s'}"
                .formatted(d.world().resource().live().getStatus().clusterUUID());
        d.applyAnew(spec("master: 0, data: 0", takeover));
        d.advance(30_000);
        return takeover;
    }

    private static void awaitMembers(ScriptRunner d, int nodes) {
        d.await(nodes + " members", world -> world.stayingMembers().size() == nodes);
        d.advance(60_000);
    }
}
