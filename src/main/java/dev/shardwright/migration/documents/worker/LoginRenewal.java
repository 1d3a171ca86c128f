package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.migration.documents.worker.client.DocumentsApi;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import dev.shardwright.migration.documents.worker.client.HttpDocuments;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.IntConsumer;

/**
 * The client of a cluster. It reads the files of its Secret again after a refused login, and regularly: a server can
 * refuse an outdated client certificate by closing the connection, which looks like any other failure.
 */
final class LoginRenewal implements PatientCluster.Client {
    /**
     * How often the files are read again. A cluster that replaces its authorities waits two minutes, and the kubelet
     * can need 90 seconds of them.
     */
    static final Duration PERIOD = Duration.ofSeconds(20);

    private final MountedLogin login;
    private final IntConsumer received;
    private final InstantSource clock;
    private HttpDocuments client;
    private Instant nextRead = Instant.MIN;

    LoginRenewal(MountedLogin login, IntConsumer received) {
        this(login, received, InstantSource.system());
    }

    LoginRenewal(MountedLogin login, IntConsumer received, InstantSource clock) {
        this.login = login;
        this.received = received;
        this.clock = clock;
    }

    @Override
    public synchronized DocumentsApi api() {
        if (!clock.instant().isBefore(nextRead)) {
            Target target = read();
            if (client == null) {
                client = new HttpDocuments(target, received);
            }
            client.retarget(target);
            nextRead = clock.instant().plus(PERIOD);
        }
        return client;
    }

    @Override
    public synchronized void loginRefused() {
        nextRead = Instant.MIN;
    }

    private Target read() {
        try {
            return login.read();
        } catch (IllegalArgumentException e) {
            throw new DocumentsException(
                    DocumentsException.Cause.LOGIN, "Its Secret is not valid: " + e.getMessage() + ".");
        }
    }
}
