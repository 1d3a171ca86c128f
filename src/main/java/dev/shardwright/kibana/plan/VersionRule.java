package dev.shardwright.kibana.plan;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.kibana.plan.VersionRule.ClusterState.Answers;
import dev.shardwright.kibana.plan.VersionRule.ClusterState.Unknown;
import dev.shardwright.kubernetes.ElasticVersion;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Decides which version Kibana runs. It is never newer than a node of the cluster, because such a Kibana does not start. It
 * never gets an earlier version than before, because that one cannot read the migrated saved objects.
 *
 * @param version the version for the pods; empty while Kibana must not start
 * @param finding why this is not the wanted version
 */
public record VersionRule(Optional<ElasticVersion> version, Optional<Finding> finding) {
    private static final int OLDEST_MAJOR = 7;
    private static final int OLDEST_MINOR = 17;

    /**
     * The decision.
     *
     * @param wanted spec.version; without it, Kibana follows the cluster
     * @param running the version that Kibana has now
     * @param goal the version that the cluster will have after its upgrade, if it is known
     */
    public static VersionRule decide(
            Optional<ElasticVersion> wanted,
            ClusterState cluster,
            Optional<ElasticVersion> running,
            Optional<ElasticVersion> goal) {
        return switch (cluster) {
            // Without an answer nothing starts, and nothing that runs changes its version.
            case Unknown(Finding why) ->
                new VersionRule(running, Optional.of(why).filter(w -> running.isEmpty()));
            case Answers answers
            when answers.red() && running.isEmpty() ->
                keep(
                        running,
                        KibanaReason.WaitingForCluster,
                        "the health of the cluster is red: Kibana starts when all primary shards are available");
            case Answers answers -> decide(wanted, answers, running, goal);
        };
    }

    private static VersionRule decide(
            Optional<ElasticVersion> wanted,
            Answers cluster,
            Optional<ElasticVersion> running,
            Optional<ElasticVersion> goal) {
        ElasticVersion lowest = cluster.versions().first();
        ElasticVersion highest = cluster.versions().last();
        ElasticVersion target = wanted.orElse(highest);
        if (target.compareTo(lowest) > 0) {
            boolean expected = target.compareTo(highest) <= 0
                    || goal.filter(g -> target.compareTo(g) <= 0).isPresent();
            return expected
                    ? keep(
                            running,
                            KibanaReason.WaitingForVersion,
                            "the cluster is being upgraded: Kibana gets version " + target
                                    + " when all nodes have it. The lowest version of a node is " + lowest)
                    : keep(
                            running,
                            KibanaReason.NewerThanCluster,
                            "spec.version " + target + " is newer than the cluster, which runs " + lowest
                                    + ": upgrade the cluster first, or remove spec.version, so that Kibana follows it");
        }
        if (!target.atLeast(OLDEST_MAJOR, OLDEST_MINOR)) {
            return keep(
                    running,
                    KibanaReason.IncompatibleVersion,
                    "the cluster runs " + lowest
                            + ", and the operator supports Kibana 7.17 and later: upgrade the cluster");
        }
        if (target.major() < lowest.major()) {
            return keep(
                    running,
                    KibanaReason.IncompatibleVersion,
                    "spec.version " + target + " does not work with Elasticsearch " + lowest
                            + ": remove spec.version, so that Kibana follows the cluster, or set it to " + lowest);
        }
        if (running.filter(now -> now.compareTo(target) > 0).isPresent()) {
            return downgrade(running, running.get(), target);
        }
        return new VersionRule(Optional.of(target), Optional.empty());
    }

    /**
     * The decision for a Kibana that has no Deployment. An earlier one may have migrated the saved objects.
     *
     * @param saved empty if they are not known
     */
    public VersionRule forFirstStart(Optional<SavedObjects> saved) {
        if (version.isEmpty()) {
            return this;
        }
        if (saved.isEmpty()) {
            return keep(
                    Optional.empty(),
                    KibanaReason.WaitingForCluster,
                    "it is not known yet whether the cluster has saved objects of an earlier Kibana");
        }
        return saved.get()
                .version()
                .filter(migrated -> migrated.compareTo(version.get()) > 0)
                .map(migrated -> downgrade(Optional.empty(), migrated, version.get()))
                .orElse(this);
    }

    private static VersionRule downgrade(
            Optional<ElasticVersion> running, ElasticVersion migrated, ElasticVersion target) {
        return keep(
                running,
                KibanaReason.IncompatibleVersion,
                "Kibana " + migrated + " has migrated the saved objects, and version " + target
                        + " cannot read them: use " + migrated + " or later");
    }

    private static VersionRule keep(Optional<ElasticVersion> running, KibanaReason reason, String message) {
        return new VersionRule(running, Optional.of(new Finding(reason, message)));
    }

    /** The state of the cluster as far as Kibana depends on it. */
    public sealed interface ClusterState {

        /** The cluster does not exist, or does not answer. */
        record Unknown(Finding why) implements ClusterState {}

        /**
         * The cluster answers.
         *
         * @param versions the versions of all nodes
         * @param red whether primary shards are missing
         */
        record Answers(SortedSet<ElasticVersion> versions, boolean red) implements ClusterState {}
    }
}
