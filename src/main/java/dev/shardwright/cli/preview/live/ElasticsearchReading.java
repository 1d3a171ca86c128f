package dev.shardwright.cli.preview.live;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFacts;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFactsReader;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.kubeconfig.PodLogin;
import dev.shardwright.cli.kubeconfig.PodPort;
import dev.shardwright.cli.kubeconfig.PortForwards;
import dev.shardwright.cli.preview.explain.Forecast;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.observation.UpgradeWatch.UpgradeReading;
import dev.shardwright.cluster.observation.polls.ClusterReadings;
import dev.shardwright.cluster.plan.spec.UpgradeRule;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** One poll of a cluster, with the operator's requests and user, through port-forwards. */
public record ElasticsearchReading(ElasticsearchFacts facts, Optional<UpgradeReading> upgrade) {
    static final ElasticsearchReading NONE = new ElasticsearchReading(ElasticsearchFacts.NONE, Optional.empty());

    /** A poll has no shards if the cluster state has changed between its requests. */
    private static final int ATTEMPTS = 3;

    /** Each node gives the same answers, and each port-forward is a process with its own login. */
    private static final int MOST_PODS = 3;

    /** The preview cannot ask the nodes. The operator probably can. */
    static ElasticsearchReading failed(String why) {
        return new ElasticsearchReading(failure(FailureKind.UNREACHABLE, why, Instant.now()), Optional.empty());
    }

    /** The operator gets no answer either, however long it waits. */
    static ElasticsearchReading withoutNodes() {
        Reply<UpgradeFacts> none = Reply.failure(FailureKind.NO_ENDPOINT, "no node runs.");
        return new ElasticsearchReading(
                failure(FailureKind.NO_ENDPOINT, "no node runs", Instant.now()),
                Optional.of(new UpgradeReading(Instant.now(), Instant.EPOCH, none)));
    }

    /** Asks through port-forwards to at least one pod. */
    static <T> T forwarded(
            ObjectMeta cluster,
            List<Pod> pods,
            KubernetesAccess kubernetes,
            Function<List<Endpoint>, T> ask,
            Function<String, T> failed) {
        try (PortForwards<Target> forwards = new PortForwards<>(kubernetes, address -> address, address -> {})) {
            String first = pods.getFirst().getMetadata().getName();
            new ApiServer(kubernetes.client()).requirePortForward(cluster.getNamespace(), first);
            List<Endpoint> nodes = new ArrayList<>();
            Optional<String> problem = Optional.empty();
            for (Pod pod : pods.stream().limit(MOST_PODS).toList()) {
                try {
                    RunningNode.endpointOf(cluster.getName(), pod)
                            .map(node -> new PodLogin(
                                    node.hostName(), node.port(), new Authentication.None(), Optional.empty()))
                            .ifPresent(login ->
                                    nodes.addAll(forwards.to(pod, login).endpoints()));
                } catch (PodPort.UnreachableException e) {
                    problem = Optional.of(pod.getMetadata().getName() + ": " + e.getMessage());
                }
            }
            return nodes.isEmpty() && problem.isPresent() ? failed.apply(problem.get()) : ask.apply(nodes);
        } catch (ApiServer.DeniedException e) {
            return failed.apply(e.getMessage());
        }
    }

    /** Reads what the rules need for this plan. */
    static ElasticsearchReading read(Forecast forecast, Target target) {
        // This can take minutes, and the rules accept only shards that were read a moment ago.
        Optional<UpgradeReading> upgrade = Optional.empty();
        if (UpgradeRule.needsFacts(
                forecast.cluster(), forecast.seen(), forecast.plan().bootstrap())) {
            Reply<UpgradeFacts> reply = UpgradeFactsReader.read(target);
            upgrade = Optional.of(new UpgradeReading(Instant.now(), Instant.now(), reply));
        }
        ClusterReadings.Depth depth =
                forecast.plan().needsSizes() ? ClusterReadings.Depth.SIZES : ClusterReadings.Depth.SHARDS;
        try (HttpElasticsearch elasticsearch = new HttpElasticsearch(target)) {
            return new ElasticsearchReading(poll(elasticsearch, depth, InstantSource.system()), upgrade);
        }
    }

    public static ElasticsearchFacts poll(ElasticsearchApi api, ClusterReadings.Depth depth, InstantSource clock) {
        ClusterReadings readings = new ClusterReadings(clock);
        Optional<Reply.Failure<?>> failed = readings.read(api, depth);
        for (int i = 1; i < ATTEMPTS && (failed.isPresent() || !hasShards(readings)); i++) {
            failed = readings.read(api, depth);
        }
        if (failed.isEmpty()) {
            return new ElasticsearchFacts(readings.known(), Optional.empty());
        }
        Reply.Failure<?> why = failed.get()
                .withMessage(PortForwards.withoutAddress(failed.get().message()));
        Instant now = clock.instant();
        return new ElasticsearchFacts(Optional.empty(), Optional.of(ElasticsearchFacts.PollFailure.of(why, now, now)));
    }

    private static ElasticsearchFacts failure(FailureKind kind, String why, Instant now) {
        return new ElasticsearchFacts(
                Optional.empty(), Optional.of(new ElasticsearchFacts.PollFailure(kind, why, now, now)));
    }

    private static boolean hasShards(ClusterReadings readings) {
        return readings.known().flatMap(ElasticsearchFacts.Known::details).isPresent();
    }
}
