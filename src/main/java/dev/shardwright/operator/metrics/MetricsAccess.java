package dev.shardwright.operator.metrics;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets Kubernetes decide who may read the metrics: a request needs TLS, and the token of a user who may get the URL /metrics.
 * This holds for all paths except those of the probes. No answer is cached, so a revoked right ends at once.
 */
@Singleton
public class MetricsAccess {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsAccess.class);
    private static final Pattern PROBES = Pattern.compile("/q/health(/[a-z]+)?");
    private static final Pattern BEARER = Pattern.compile("(?i)Bearer +(\\S+)");

    /** Anybody can send a token, and reviews share their connections to the API server with the reconciles. */
    static final int MOST_REVIEWS = 8;

    private enum Refusal {
        PLAIN(HTTP_FORBIDDEN, "the metrics need TLS: use port 8443 of this pod"),
        NO_LOGIN(HTTP_UNAUTHORIZED, "send a valid token of Kubernetes in the header Authorization: Bearer"),
        NO_RIGHT(HTTP_FORBIDDEN, "the user needs a ClusterRole with the verb get and the nonResourceURL /metrics"),
        BUSY(HTTP_UNAVAILABLE, "too many tokens are being reviewed: try again"),
        UNKNOWN(HTTP_UNAVAILABLE, "Kubernetes did not review the token: see the log of the operator");

        private final int status;
        private final String text;

        Refusal(int status, String text) {
            this.status = status;
            this.text = text;
        }

        void send(RoutingContext request) {
            if (status == HTTP_UNAUTHORIZED) {
                request.response().putHeader("WWW-Authenticate", "Bearer");
            }
            request.response().setStatusCode(status).end(text + "\n");
        }
    }

    private final KubernetesClient client;
    private final boolean enabled;
    private final Semaphore reviews = new Semaphore(MOST_REVIEWS);

    public MetricsAccess(
            KubernetesClient client,
            @ConfigProperty(name = "shardwright.metrics.authorization", defaultValue = "false") boolean enabled) {
        this.client = client;
        this.enabled = enabled;
    }

    /** Comes before all other routes, also before those that Quarkus adds. */
    public void route(@Observes Router router) {
        if (enabled) {
            router.route().order(Integer.MIN_VALUE).handler(this::check);
        }
    }

    private void check(RoutingContext request) {
        Matcher token =
                BEARER.matcher(Objects.requireNonNullElse(request.request().getHeader(HttpHeaders.AUTHORIZATION), ""));
        if (PROBES.matcher(request.normalizedPath()).matches()) {
            request.next();
        } else if (!request.request().isSSL()) {
            Refusal.PLAIN.send(request);
        } else if (!token.matches()) {
            Refusal.NO_LOGIN.send(request);
        } else if (!reviews.tryAcquire()) {
            Refusal.BUSY.send(request);
        } else {
            request.vertx().executeBlocking(() -> review(token.group(1)), false).onComplete(review -> {
                reviews.release();
                if (review.failed()) {
                    LOG.warn(
                            "a token for the metrics could not be reviewed: {}",
                            review.cause().getMessage());
                    Refusal.UNKNOWN.send(request);
                } else {
                    review.result().ifPresentOrElse(refusal -> refusal.send(request), request::next);
                }
            });
        }
    }

    /** Empty only if Kubernetes has said yes to both questions. */
    private Optional<Refusal> review(String token) {
        TokenReviewStatus login = client.tokenReviews()
                .create(new TokenReviewBuilder()
                        .withNewSpec()
                        .withToken(token)
                        .endSpec()
                        .build())
                .getStatus();
        if (login == null || !Boolean.TRUE.equals(login.getAuthenticated())) {
            return Optional.of(Refusal.NO_LOGIN);
        }
        UserInfo user = login.getUser();
        SubjectAccessReviewStatus right = client.authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser(user.getUsername())
                        .withUid(user.getUid())
                        .withGroups(user.getGroups())
                        .withExtra(user.getExtra())
                        .withNewNonResourceAttributes()
                        .withPath("/metrics")
                        .withVerb("get")
                        .endNonResourceAttributes()
                        .endSpec()
                        .build())
                .getStatus();
        return right != null && Boolean.TRUE.equals(right.getAllowed())
                ? Optional.empty()
                : Optional.of(Refusal.NO_RIGHT);
    }
}
