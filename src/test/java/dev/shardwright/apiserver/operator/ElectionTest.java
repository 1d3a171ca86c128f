package dev.shardwright.apiserver.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.AuditLog;
import dev.shardwright.apiserver.SettableClock;
import dev.shardwright.operator.lease.Election;
import dev.shardwright.operator.lease.LeaseClient;
import dev.shardwright.operator.lease.LeaseTimes;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The leader election on a real API server. No lease expires by itself here: the tests move the clocks. */
class ElectionTest {
    private static final String LEASE = "shardwright-operator";
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration OFTEN = Duration.ofMillis(100);
    private static final Duration NEVER = Duration.ofMinutes(30);
    private static final Duration VALID = Duration.ofHours(2);

    private static final LeaseTimes QUICK = new LeaseTimes(VALID, OFTEN, OFTEN);
    private static final LeaseTimes ONLY_BY_THE_WATCH = new LeaseTimes(VALID, NEVER, NEVER);
    private static final LeaseTimes WITHOUT_RENEWALS = new LeaseTimes(VALID, NEVER, OFTEN);

    private final ApiServer server = ApiServer.shared();
    private final String namespace = server.newNamespace();
    private final long mark = server.auditLog().mark();
    private final List<Replica> replicas = new ArrayList<>();

    private final class Replica {
        final SettableClock clock = new SettableClock();
        final CompletableFuture<String> lost = new CompletableFuture<>();
        final KubernetesClient client;
        final LeaseClient leases;
        final Election election;
        final List<Future<?>> tasks = new ArrayList<>();

        Replica(String identity, LeaseTimes times) {
            this(identity, times, server.client(identity + "/" + namespace));
        }

        Replica(String identity, LeaseTimes times, KubernetesClient client) {
            this.client = client;
            leases = new LeaseClient(client, namespace);
            election = new Election(leases, identity, times, clock, lost::complete);
            replicas.add(this);
        }

        <T> Future<T> inTheBackground(Callable<T> work) {
            FutureTask<T> task = new FutureTask<>(work);
            tasks.add(task);
            Thread.ofVirtual().start(task);
            return task;
        }

        void advanceClock(Duration time) {
            clock.set(clock.instant().plus(time));
        }

        Replica leads() {
            assertThat(inTheBackground(election::acquire))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo(true);
            return this;
        }

        /** Returns when the replica has seen that the lease is taken. */
        Future<Boolean> waits() {
            Future<Boolean> acquired = inTheBackground(election::acquire);
            await().dontCatchUncaughtExceptions().atMost(PATIENCE).until(() -> verbs().contains("get"));
            return acquired;
        }

        List<String> verbs() {
            return server.auditLog().since(mark, client.getConfiguration().getUserAgent()).stream()
                    .map(AuditLog.Call::verb)
                    .toList();
        }

        void awaitRenewals(int more) {
            int before = verbs().size();
            await().dontCatchUncaughtExceptions().atMost(PATIENCE).until(() -> verbs().size() >= before + more);
        }
    }

    @AfterEach
    void stop() {
        replicas.forEach(replica -> replica.tasks.forEach(task -> task.cancel(true)));
        for (Replica replica : replicas) {
            replica.election.resign();
            replica.leases.close();
            replica.client.close();
        }
    }

    @Test
    void renewalIsOneRequest() {
        Replica leader = new Replica("first", QUICK).leads();

        leader.awaitRenewals(3);

        assertThat(leader.verbs()).startsWith("get", "create", "update", "update", "update");
    }

    @Test
    void waitingReplicaLearnsOfAReleaseFromItsWatch() {
        Replica leader = new Replica("first", QUICK).leads();
        Replica other = new Replica("second", ONLY_BY_THE_WATCH);
        Future<Boolean> acquired = other.waits();
        leader.awaitRenewals(5);
        assertThat(acquired).isNotDone();
        assertThat(other.verbs()).containsExactly("get");

        leader.election.resign();

        assertThat(acquired).succeedsWithin(PATIENCE).isEqualTo(true);
        assertThat(lease().get().getSpec().getHolderIdentity()).isEqualTo("second");
        assertThat(leader.lost).isNotDone();
    }

    @Test
    void replicaThatMayNotWatchStillTakesAReleasedLease() {
        Replica leader = new Replica("first", QUICK).leads();
        Future<Boolean> acquired = new Replica("second", QUICK, allowedTo("get", "create", "update")).waits();

        leader.election.resign();

        assertThat(acquired).succeedsWithin(PATIENCE).isEqualTo(true);
    }

    @Test
    void holderThatDoesNotRenewStopsBeforeAnotherReplicaTakesOver() {
        Replica leader = new Replica("first", WITHOUT_RENEWALS).leads();
        Replica other = new Replica("second", QUICK);
        Future<Boolean> acquired = other.waits();

        leader.advanceClock(VALID.minusMinutes(10));
        other.advanceClock(VALID.minusMinutes(10));
        assertThat(leader.lost).succeedsWithin(PATIENCE).asString().contains("the last known renewal");
        assertThat(acquired).isNotDone();

        other.advanceClock(Duration.ofMinutes(11));
        assertThat(acquired).succeedsWithin(PATIENCE).isEqualTo(true);
    }

    @Test
    void labelOrDeletionCostsTheHolderNothing() {
        Replica leader = new Replica("first", QUICK).leads();
        Future<Boolean> acquired = new Replica("second", QUICK).waits();

        lease().patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"labels\":{\"team\":\"search\"}}}");
        leader.awaitRenewals(5);
        assertThat(lease().get().getMetadata().getLabels()).containsEntry("team", "search");

        lease().delete();
        await().dontCatchUncaughtExceptions().atMost(PATIENCE).until(() -> lease().get() != null);
        leader.awaitRenewals(5);

        assertThat(lease().get().getSpec().getHolderIdentity()).isEqualTo("first");
        assertThat(leader.lost).isNotDone();
        assertThat(acquired).isNotDone();
    }

    @Test
    void ofTwoProcessesWithOneIdentityTheEarlierOneStopsAndReleasesNothing() {
        Replica earlier = new Replica("same", QUICK).leads();
        Replica later = new Replica("same", QUICK).leads();

        assertThat(earlier.lost).succeedsWithin(PATIENCE).isEqualTo("another operator has the lease");
        earlier.election.resign();

        later.awaitRenewals(3);
        assertThat(later.lost).isNotDone();
    }

    /** Releases up to 101212f0 use the lock of fabric8, and run beside this one during an upgrade. */
    @Test
    void sharesTheLeaseWithTheElectorOfFabric8() {
        LeaseLock earlier = new LeaseLock(namespace, LEASE, "earlier");
        ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
        earlier.create(server.client(), new LeaderElectionRecord("earlier", VALID, now, now, 0));
        Replica replica = new Replica("later", QUICK);
        Future<Boolean> acquired = replica.waits();
        assertThat(acquired).isNotDone();

        earlier.update(server.client(), new LeaderElectionRecord("", Duration.ofSeconds(1), now, now, 0));
        assertThat(acquired).succeedsWithin(PATIENCE).isEqualTo(true);
        LeaderElectionRecord held = earlier.get(server.client());
        assertThat(held.getHolderIdentity()).isEqualTo("later");
        assertThat(held.getLeaseDuration()).isEqualTo(VALID);

        replica.election.resign();
        assertThat(earlier.get(server.client()).getHolderIdentity()).isNullOrEmpty();
    }

    @Test
    void replicaThatHasResignedTakesNoLease() throws InterruptedException {
        Replica replica = new Replica("first", QUICK);

        replica.election.resign();

        assertThat(replica.election.acquire()).isFalse();
        assertThat(lease().get()).isNull();
    }

    @Test
    void missingPermissionsEndTheStart() {
        Replica blind = new Replica("first", QUICK, server.clientAs(namespace, "nobody"));
        Replica reader = new Replica("second", QUICK, allowedTo("get"));

        assertThatThrownBy(blind.election::awaitApiServer)
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("cannot get resource \"leases\"");
        assertThatThrownBy(reader.election::acquire)
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("cannot create resource \"leases\"");
    }

    private KubernetesClient allowedTo(String... verbs) {
        server.client()
                .resource(new RoleBuilder()
                        .withNewMetadata()
                        .withName("lease")
                        .withNamespace(namespace)
                        .endMetadata()
                        .addNewRule()
                        .withApiGroups("coordination.k8s.io")
                        .withResources("leases")
                        .withVerbs(verbs)
                        .endRule()
                        .build())
                .create();
        server.client()
                .resource(new RoleBindingBuilder()
                        .withNewMetadata()
                        .withName("lease")
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "Role", "lease")
                        .addNewSubject("", "ServiceAccount", "limited", namespace)
                        .build())
                .create();
        server.awaitRight(ApiServer.user(namespace, "limited"), "get", Lease.class, namespace);
        return server.clientAs(namespace, "limited");
    }

    private Resource<Lease> lease() {
        return server.client().leases().inNamespace(namespace).withName(LEASE);
    }
}
