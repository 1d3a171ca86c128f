package dev.shardwright.base.connection;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi;
import dev.shardwright.base.kubernetes.DecisionLog;
import dev.shardwright.base.util.CallDeadline;
import dev.shardwright.base.workflow.WaitingException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends the requests of one workflow to a cluster, and blocks until there is an answer. */
public final class TargetCluster {
    private final TargetClusters clusters;
    private final Supplier<LinkState> lookup;
    private final Runnable check;
    private final Supplier<Optional<Duration>> limit;

    TargetCluster(
            TargetClusters clusters, Supplier<LinkState> lookup, Runnable check, Supplier<Optional<Duration>> limit) {
        this.clusters = clusters;
        this.lookup = lookup;
        this.check = check;
        this.limit = limit;
    }

    /** The same cluster, whose calls time out after the time that this gives before each of them, if it gives one. */
    public TargetCluster limitedBy(Supplier<Optional<Duration>> time) {
        return new TargetCluster(clusters, lookup, check, time);
    }

    /** The answer to a request. If there is none, the workflow must wait. */
    public <T> T ask(Function<DataApi, Reply<T>> request) {
        return clusters.call(endpoint().name(), check, () -> answer(request));
    }

    /** The cluster may have been deleted, or may have another address, since the request started to wait. */
    private <T> T answer(Function<DataApi, Reply<T>> request) {
        ClusterEndpoint endpoint = endpoint();
        Supplier<Reply<T>> call = () -> request.apply(clusters.connection(endpoint));
        return answered(limit.get().map(time -> CallDeadline.within(time, call)).orElseGet(call), () -> endpoint);
    }

    /** The answer in a reply that the caller has already. If there is none, the workflow must wait. */
    public <T> T answered(Reply<T> reply) {
        return answered(reply, this::endpoint);
    }

    private static <T> T answered(Reply<T> reply, Supplier<ClusterEndpoint> endpoint) {
        return switch (reply) {
            case Reply.Answer<T>(var value) -> value;
            case Reply.Failure<T> failure ->
                throw waiting(endpoint.get(), reason(failure.problem()), failure.message());
        };
    }

    private static WaitingException waiting(ClusterEndpoint endpoint, ConnectionReason reason, String message) {
        if (reason == ConnectionReason.Unauthorized && endpoint.paused().isPresent()) {
            return new WaitingException(reason, endpoint.paused().get());
        }
        return new WaitingException(reason, ErrorText.noAnswer(new LinkState.Usable(endpoint), message));
    }

    /** The reason of the condition for a request without an answer. */
    public static ConnectionReason reason(FailureKind problem) {
        return switch (problem) {
            case UNAUTHORIZED, FORBIDDEN -> ConnectionReason.Unauthorized;
            case BLOCKED -> ConnectionReason.Refused;
            case TLS -> ConnectionReason.CertificateNotTrusted;
            case BUSY -> ConnectionReason.Overloaded;
            case NO_MASTER -> ConnectionReason.NoMaster;
            case NO_ENDPOINT, UNREACHABLE, TIMED_OUT, UNAVAILABLE -> ConnectionReason.Unreachable;
            case SERVER_ERROR, UNEXPECTED, MALFORMED -> ConnectionReason.UnexpectedAnswer;
        };
    }

    /** The answer to a request that the workflow can do without; empty if it fails or is refused. */
    public <T> Optional<T> attempt(Function<DataApi, Reply<Outcome<T>>> request) {
        return ask(api -> Reply.answer(
                request.apply(api) instanceof Reply.Answer<Outcome<T>>(Outcome.Accepted<T>(T value))
                        ? Optional.of(value)
                        : Optional.<T>empty()));
    }

    /** The answer to a request that must succeed. If the cluster refuses it, the workflow must wait. */
    public <T> T require(Function<DataApi, Reply<Outcome<T>>> request) {
        return accepted(ask(request));
    }

    public void deleteIndex(String name, String why) {
        delete("index " + name, why, api -> api.deleteIndex(name));
    }

    public void deleteDataStream(String name, String why) {
        delete("data stream " + name, why, api -> api.deleteDataStream(name));
    }

    public void deleteSnapshot(String repository, String name, String why) {
        delete("snapshot " + name + " of repository " + repository, why, api -> api.deleteSnapshot(repository, name));
    }

    /** Like {@link #require}, with a line in the log. */
    public <T> void delete(String object, String why, Function<DataApi, Reply<Outcome<T>>> request) {
        require(api -> logDeletion(object, why, request.apply(api)));
    }

    /** Elasticsearch goes on after a time-out, and the next attempt may find nothing to delete. So that is logged too. */
    public static <T> Reply<Outcome<T>> logDeletion(String object, String why, Reply<Outcome<T>> reply) {
        if (reply instanceof Reply.Answer<Outcome<T>>(Outcome.Accepted<T>(T value))
                && value != IndexApi.Deletion.NOTHING_THERE) {
            DecisionLog.deleted(object, why);
        } else if (reply instanceof Reply.Failure<Outcome<T>> failure && failure.problem() == FailureKind.TIMED_OUT) {
            DecisionLog.write("may have deleted " + object + " (no answer in time)", why);
        }
        return reply;
    }

    /**
     * The value of an answer that the caller has already. If the cluster has refused the request, the workflow must
     * wait.
     */
    public static <T> T accepted(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Accepted<T>(var value) -> value;
            case Outcome.Refused<T>(var why) -> throw new WaitingException(ConnectionReason.Refused, ErrorText.of(why));
        };
    }

    /** The address of the cluster. If it is not known, the workflow must wait. */
    public ClusterEndpoint endpoint() {
        check.run();
        return lookup.get().require();
    }
}
