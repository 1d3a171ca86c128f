package dev.shardwright.operator;

import dev.shardwright.connection.ConnectionPool;
import dev.shardwright.kubernetes.OperatorSettings;
import dev.shardwright.kubernetes.reconcile.ControllerStop;
import dev.shardwright.kubernetes.reconcile.RunningReconciles;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Only one replica of the operator reconciles at a time: the holder of the lease. When the operator is stopped, it
 * first finishes its reconciles and then releases the lease, so that the next leader does not wait until the lease
 * expires. If the operator loses the lease or cannot renew it, the process ends at once, before another replica can
 * acquire the lease.
 */
@Singleton
public class Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private static final String LEASE = "shardwright-operator";
    private static final Duration LEASE_DURATION = Duration.ofSeconds(15);
    private static final Duration RENEW = Duration.ofSeconds(10);

    /** The leader renews the lease at this interval. The others check it within 2.2 times as long: less than 3 s. */
    private static final Duration RETRY = Duration.ofMillis(1300);

    /** Reconciles end by themselves. One that does not end must not block the stop of the operator forever. */
    private static final Duration RECONCILES_TIMEOUT = Duration.ofSeconds(9);

    private static final int BEFORE_THE_FRAMEWORK = 1;
    private static final int AFTER_THE_FRAMEWORK = 10_000;

    private final String namespace;
    private final String identity;
    private final KubernetesClient client;
    private final LeaseWatchdog watchdog;
    private volatile boolean stopping;
    private volatile boolean ended;

    Leadership(OperatorSettings settings, KubernetesClient client, InstantSource clock) {
        this.namespace = settings.leaseNamespace();
        this.identity = settings.identity();
        this.client = client;
        this.watchdog = new LeaseWatchdog(
                clock,
                System::nanoTime,
                () -> own().map(Leadership::renewed),
                read -> Thread.ofVirtual().name("lease-look").start(read),
                this::halt);
    }

    @Produces
    @Singleton
    LeaderElectionConfiguration configuration() {
        return LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(LEASE)
                .withLeaseNamespace(namespace)
                .withIdentity(identity)
                .withLeaseDuration(LEASE_DURATION)
                .withRenewDeadline(RENEW)
                .withRetryPeriod(RETRY)
                // Otherwise the exit would wait for the stop of which it is a part.
                .withExitOnStopLeading(false)
                .withLeaderCallbacks(new LeaderCallbacks(this::onElected, this::lost, leader -> {}))
                .build();
    }

    /**
     * If the lease has the identity of this pod, an earlier container of the pod acquired it. The elector would become
     * leader at once, without a check whether another replica has acquired the lease. So the lease is released first,
     * and then acquired as usual.
     */
    void onStartup(@Observes @Priority(BEFORE_THE_FRAMEWORK) StartupEvent event) {
        untilAnswered(this::releaseLease, Duration.ofSeconds(1));
    }

    /**
     * Repeats a request while the API server does not answer, for example because all hosts have just started. If the process
     * ended instead, Kubernetes would wait longer before each new start, up to five minutes.
     */
    static void untilAnswered(Runnable request, Duration pause) {
        while (true) {
            try {
                request.run();
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() > 0) { // an answer
                    throw e;
                }
                LOG.warn("the API server does not answer yet: {}", e.getMessage());
                LockSupport.parkNanos(pause.toNanos());
            }
        }
    }

    /** Starts no new reconcile, and waits for the running ones and their background work. */
    void endWork(
            @Observes @Priority(BEFORE_THE_FRAMEWORK) ShutdownEvent event,
            Operator operator,
            RunningReconciles reconciles,
            ConnectionPool connections)
            throws Exception {
        stopping = true;
        if (!ControllerStop.stop(operator, reconciles, RECONCILES_TIMEOUT)) {
            // It may still write, so the lease must expire.
            LOG.error("a reconcile is still running: the lease is not released, and the operator exits immediately");
            halt();
        }
        ended = true;
        connections.close();
    }

    void release(@Observes @Priority(AFTER_THE_FRAMEWORK) ShutdownEvent event) {
        if (!ended) {
            LOG.warn("the work could not be ended: the lease is not released, and the next leader must wait until it"
                    + " expires");
            return;
        }
        try {
            releaseLease();
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "the lease could not be released, and the next leader must wait until it expires: {}",
                    e.getMessage());
        }
    }

    private void releaseLease() {
        own().ifPresent(lease -> {
            try {
                client.resource(free(lease)).update();
                LOG.info("the lease is released");
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
                LOG.info("another operator already has the lease");
            }
        });
    }

    private Optional<Lease> own() {
        return Optional.ofNullable(
                        client.leases().inNamespace(namespace).withName(LEASE).get())
                .filter(lease -> identity.equals(lease.getSpec().getHolderIdentity()));
    }

    private static Instant renewed(Lease lease) {
        return lease.getSpec().getRenewTime().toInstant();
    }

    /** The request is refused if the lease was changed since it was read. */
    private static Lease free(Lease lease) {
        return new LeaseBuilder(lease)
                .editSpec()
                .withHolderIdentity("")
                .withLeaseDurationSeconds(1)
                .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                .endSpec()
                .build();
    }

    /** If the operator is about to stop, it does not become the leader. */
    private void onElected() {
        if (stopping) {
            releaseLease();
            halt();
        }
        watchdog.start();
    }

    /** Another replica may already reconcile, so there is no orderly stop, which takes time and may write. */
    private void lost() {
        if (ended) {
            return;
        }
        LOG.error("the lease is lost and another operator may become leader: the operator exits immediately");
        halt();
    }

    private void halt() {
        Runtime.getRuntime().halt(1);
    }
}
