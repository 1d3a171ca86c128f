package dev.shardwright.cluster;

import static dev.shardwright.cluster.Fixtures.NOW;

import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.cluster.observation.NodeProcess;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.OwnAnswer;
import dev.shardwright.elasticsearch.answer.FailureKind;
import dev.shardwright.elasticsearch.cluster.NodeHealth;
import java.util.Map;
import java.util.Optional;

/** Scenes in which one node was asked at its own address. */
public final class SickScene {
    public static final String NODE = "es-all-0";

    private SickScene() {}

    /** The only node is no longer ready, and polls fail. */
    public static Scene alone(FailureKind polls) {
        return Scene.running("all 1 master,data")
                .pod(NODE, SickScene::noLongerReady)
                .facts(new ElasticsearchFacts(
                        Optional.empty(), Optional.of(new PollFailure(polls, "it is so", NOW.minusSeconds(70), NOW))));
    }

    /** A data node is no longer ready, and the master does not list it. */
    public static Scene dropped() {
        return Scene.running("master 1 master", "all 2 data")
                .pod(NODE, SickScene::noLongerReady)
                .answers(answer -> answer.without(NODE));
    }

    public static Pods noLongerReady(Pods pod) {
        return pod.running().condition("Ready", "False", NOW.minusSeconds(60).toString());
    }

    /** The node has given this result for so many seconds. */
    public static Scene answering(Scene scene, NodeHealth.State state, int seconds) {
        return answering(scene, new OwnAnswer(new NodeHealth(state), NOW.minusSeconds(seconds), NOW));
    }

    public static Scene answering(Scene scene, OwnAnswer answer) {
        Observation seen = scene.observe();
        NodeProcess process = seen.pod(NODE).flatMap(NodeProcess::of).orElseThrow();
        return scene.facts(seen.elasticsearch().withOwnAnswers(Map.of(process, answer)));
    }
}
