package dev.shardwright.cluster.security;

import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the signatures that this thread makes and verifies while it is open. Other tests use the provider, too. */
final class CountedSignatures implements AutoCloseable {
    private static final String NAME = "CountedSignatures";

    private final AtomicInteger count = new AtomicInteger();
    private final Thread owner = Thread.currentThread();

    CountedSignatures() {
        Provider real = List.of(Security.getProviders()).stream()
                .filter(p -> p.getService("Signature", "SHA256withECDSA") != null)
                .findFirst()
                .orElseThrow();
        Security.insertProviderAt(new Counting(real.getService("Signature", "SHA256withECDSA")), 1);
    }

    int count() {
        return count.get();
    }

    @Override
    public void close() {
        Security.removeProvider(NAME);
    }

    private final class Counting extends Provider {
        private static final long serialVersionUID = 1L;

        Counting(Service real) {
            super(NAME, "1", "counts");
            putService(new Service(this, "Signature", "SHA256withECDSA", real.getClassName(), List.of(), null) {
                @Override
                public Object newInstance(Object parameter) throws NoSuchAlgorithmException {
                    if (Thread.currentThread().equals(owner)) {
                        count.incrementAndGet();
                    }
                    return real.newInstance(parameter);
                }
            });
        }
    }
}
