package dev.shardwright.simulation.story;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterSpecBuilder;
import dev.shardwright.api.Http;
import dev.shardwright.api.HttpTls;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodePoolBuilder;
import dev.shardwright.api.NodeRole;
import dev.shardwright.api.OverridableRule;
import dev.shardwright.api.Storage;
import dev.shardwright.api.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Creates copies of a spec with one change. */
record SpecEditor(ElasticClusterSpec spec) {

    ElasticClusterSpec pools(List<NodePool> pools) {
        return with(spec.version(), spec.image(), pools, spec.config(), spec.update(), spec.paused(), spec.hibernate());
    }

    ElasticClusterSpec pool(NodePool old, UnaryOperator<NodePool> change) {
        return pools(spec.nodePools().stream()
                .map(p -> p.equals(old) ? change.apply(p) : p)
                .toList());
    }

    ElasticClusterSpec plus(NodePool pool) {
        List<NodePool> pools = new ArrayList<>(spec.nodePools());
        pools.add(pool);
        return pools(pools);
    }

    ElasticClusterSpec minus(NodePool pool) {
        return pools(spec.nodePools().stream().filter(p -> !p.equals(pool)).toList());
    }

    ElasticClusterSpec instead(NodePool old, NodePool... pools) {
        Stream<NodePool> others = spec.nodePools().stream().filter(p -> !p.equals(old));
        return pools(Stream.concat(others, Stream.of(pools)).toList());
    }

    ElasticClusterSpec version(String version) {
        return with(
                version, spec.image(), spec.nodePools(), spec.config(), spec.update(), spec.paused(), spec.hibernate());
    }

    ElasticClusterSpec image(String image) {
        return with(
                spec.version(), image, spec.nodePools(), spec.config(), spec.update(), spec.paused(), spec.hibernate());
    }

    ElasticClusterSpec config(Map<String, Object> config) {
        return with(
                spec.version(), spec.image(), spec.nodePools(), config, spec.update(), spec.paused(), spec.hibernate());
    }

    ElasticClusterSpec surge(int nodes) {
        Update u = spec.update();
        return with(
                spec.version(),
                spec.image(),
                spec.nodePools(),
                spec.config(),
                new Update(u.maxUnavailable(), nodes, u.restartTrigger(), u.ignoreRules(), u.check()),
                spec.paused(),
                spec.hibernate());
    }

    ElasticClusterSpec ignoring(List<OverridableRule> rules) {
        Update u = spec.update();
        Update next = new Update(u.maxUnavailable(), u.maxSurge(), u.restartTrigger(), rules, u.check());
        return with(
                spec.version(), spec.image(), spec.nodePools(), spec.config(), next, spec.paused(), spec.hibernate());
    }

    ElasticClusterSpec restartTrigger(String text) {
        Update u = spec.update();
        return with(
                spec.version(),
                spec.image(),
                spec.nodePools(),
                spec.config(),
                new Update(u.maxUnavailable(), u.maxSurge(), text, u.ignoreRules(), u.check()),
                spec.paused(),
                spec.hibernate());
    }

    ElasticClusterSpec paused(boolean paused) {
        return with(
                spec.version(), spec.image(), spec.nodePools(), spec.config(), spec.update(), paused, spec.hibernate());
    }

    ElasticClusterSpec hibernate(boolean hibernate) {
        return with(
                spec.version(), spec.image(), spec.nodePools(), spec.config(), spec.update(), spec.paused(), hibernate);
    }

    ElasticClusterSpec httpCertificate(String secretName) {
        Http http = new Http(
                new HttpTls(secretName, null, null, null, null, null),
                spec.http().service());
        return with(
                spec.version(),
                spec.image(),
                spec.nodePools(),
                spec.config(),
                http,
                spec.update(),
                spec.paused(),
                spec.hibernate());
    }

    /** A copy of the pool with another name and other roles. */
    static NodePool roles(NodePool p, String name, List<NodeRole> roles) {
        return NodePoolBuilder.builder(p).name(name).roles(roles).build();
    }

    static NodePool replicas(NodePool p, int replicas) {
        return NodePoolBuilder.builder(p).replicas(replicas).build();
    }

    static NodePool named(NodePool p, String name) {
        return NodePoolBuilder.builder(p).name(name).build();
    }

    /** A copy of the pool with this number of additional gibibytes of storage. */
    static NodePool grown(NodePool p, int more) {
        int now = Integer.parseInt(p.storage().size().replace("Gi", ""));
        return NodePoolBuilder.builder(p)
                .storage(new Storage(
                        now + more + "Gi",
                        p.storage().storageClassName(),
                        p.storage().replaceLostVolumeAfter(),
                        null,
                        null))
                .build();
    }

    static NodePool config(NodePool p, Map<String, Object> config) {
        return NodePoolBuilder.builder(p).config(config).build();
    }

    static NodePool podTemplate(NodePool p, Map<String, Object> template) {
        return NodePoolBuilder.builder(p).podTemplate(template).build();
    }

    private ElasticClusterSpec with(
            String version,
            String image,
            List<NodePool> pools,
            Map<String, Object> config,
            Update update,
            boolean paused,
            boolean hibernate) {
        return with(version, image, pools, config, spec.http(), update, paused, hibernate);
    }

    private ElasticClusterSpec with(
            String version,
            String image,
            List<NodePool> pools,
            Map<String, Object> config,
            Http http,
            Update update,
            boolean paused,
            boolean hibernate) {
        return ElasticClusterSpecBuilder.builder(spec)
                .version(version)
                .image(image)
                .nodePools(pools)
                .config(config)
                .http(http)
                .update(update)
                .paused(paused)
                .hibernate(hibernate)
                .build();
    }
}
