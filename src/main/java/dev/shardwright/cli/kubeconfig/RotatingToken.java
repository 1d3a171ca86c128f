package dev.shardwright.cli.kubeconfig;

import io.fabric8.kubernetes.client.OAuthTokenProvider;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads a token again for each request, because a takeover can last longer than a token. If there is none, the last one counts. */
final class RotatingToken implements OAuthTokenProvider {
    private final Supplier<Optional<String>> source;
    private String last;

    RotatingToken(String first, Supplier<Optional<String>> source) {
        this.source = source;
        last = first;
    }

    @Override
    public synchronized String getToken() {
        last = source.get().orElse(last);
        return last;
    }
}
