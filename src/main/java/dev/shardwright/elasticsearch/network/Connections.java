package dev.shardwright.elasticsearch.network;

import dev.shardwright.certificates.TlsTrust;
import dev.shardwright.certificates.TlsTrust.UnreadableCertificateException;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.elasticsearch.target.Trust;
import java.net.InetAddress;
import java.time.Duration;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * The connections to one cluster with one trust. When the trust changes, the old connections stay open until the last
 * request that uses them has ended. The client has no threads, and no redirects, cookies or retries.
 */
public final class Connections {
    private static final Timeout CONNECT = Timeout.ofSeconds(2);
    private static final TimeValue IDLE_LIMIT = TimeValue.ofSeconds(30);
    private static final TimeValue CHECK_WHEN_IDLE = TimeValue.ofSeconds(1);
    private static final TimeValue LIFETIME = TimeValue.ofMinutes(10);
    private static final int PER_NODE = 4;
    private static final int TOTAL = 8;
    private static final int LINE_LIMIT = 16 * 1024;
    private static final int HEADER_LIMIT = 100;

    private final PoolingHttpClientConnectionManager pool;
    private final CloseableHttpClient client;
    private int users = 1; // the one that opened them

    private Connections(PoolingHttpClientConnectionManager pool) {
        this.pool = pool;
        ProxyRoutes routes = new ProxyRoutes(HttpProxies.current());
        this.client = HttpClients.custom()
                .setRoutePlanner(routes)
                .setDefaultCredentialsProvider(routes)
                .setConnectionManager(pool)
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setConnectionRequestTimeout(CONNECT)
                        .build())
                .setUserAgent("shardwright")
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableAuthCaching()
                .disableCookieManagement()
                // Otherwise it loads the list of all public suffixes, which is for cookies only.
                .setDefaultCookieSpecRegistry(name -> null)
                .disableContentCompression()
                .build();
    }

    /** @param longest how long a node may be silent at most */
    public static Connections open(Target target, Duration longest) throws UnreadableCertificateException {
        PoolingHttpClientConnectionManagerBuilder pool = PoolingHttpClientConnectionManagerBuilder.create()
                .setMaxConnPerRoute(PER_NODE)
                .setMaxConnTotal(TOTAL)
                .setDnsResolver(new NameLookup(InetAddress::getAllByName))
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                        .http1Config(Http1Config.custom()
                                .setMaxLineLength(LINE_LIMIT)
                                .setMaxHeaderCount(HEADER_LIMIT)
                                .build())
                        .build())
                .setDefaultTlsConfig(
                        TlsConfig.custom().setHandshakeTimeout(CONNECT).build())
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setConnectTimeout(CONNECT)
                        .setSocketTimeout(Timeout.of(longest))
                        .setValidateAfterInactivity(CHECK_WHEN_IDLE)
                        .setTimeToLive(LIFETIME)
                        .build());
        if (target.tls()) {
            TlsTrust trust =
                    switch (target.trust()) {
                        case Trust.Public() -> TlsTrust.ofPublicAuthorities();
                        case Trust.Given(var caPems, var pinnedLeafPem, var own) ->
                            TlsTrust.of(caPems, pinnedLeafPem, own);
                    };
            pool.setTlsSocketStrategy(
                    new DefaultClientTlsStrategy(trust.context(), HostnameVerificationPolicy.CLIENT, trust.verifier()));
        }
        return new Connections(pool.build());
    }

    public CloseableHttpClient client() {
        return client;
    }

    /** Begins a use. False when the connections are closed. */
    public synchronized boolean acquire() {
        if (users == 0) {
            return false;
        }
        users++;
        return true;
    }

    /** Ends a use. The last one closes the connections. */
    public synchronized void release() {
        users--;
        if (users == 0) {
            client.close(CloseMode.IMMEDIATE);
        }
    }

    /** Closes idle connections. There is no thread that would do it later. */
    public void closeIdle() {
        pool.closeExpired();
        pool.closeIdle(IDLE_LIMIT);
    }

    /** Cancels requests in progress. */
    public void abort() {
        client.close(CloseMode.IMMEDIATE);
    }
}
