package dev.shardwright.snapshot.schedule;

import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.reconcile.SharedRequest;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks whether the operator has the permission to create ElasticClusters. Only drills with throwAwayCluster need it,
 * and the default installation does not grant it. At most one request per minute is sent for a namespace.
 */
final class DrillClusterRight {
    private static final Duration ASK_AGAIN = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>(); // by namespace

    DrillClusterRight(KubernetesClient client) {
        this.client = client;
    }

    private record Answer(SharedRequest<Boolean> given, Instant until) {
        boolean isValidAt(Instant now) {
            return now.isBefore(until) && !given.hasFailed();
        }
    }

    /** False if the drills of a schedule need the permission and the operator does not have it. */
    boolean isSufficient(SnapshotSchedule schedule, Instant now) {
        if (schedule.getSpec().drill() == null || schedule.getSpec().drill().throwAwayCluster() == null) {
            return true;
        }
        Answer answer = answers.compute(
                schedule.getMetadata().getNamespace(),
                (namespace, last) -> last != null && last.isValidAt(now)
                        ? last
                        : new Answer(new SharedRequest<>(() -> isGiven(namespace)), now.plus(ASK_AGAIN)));
        return answer.given().result(); // outside of compute, whose lock other namespaces share
    }

    private boolean isGiven(String namespace) {
        SelfSubjectAccessReview review = new SelfSubjectAccessReviewBuilder()
                .withNewSpec()
                .withNewResourceAttributes()
                .withNamespace(namespace)
                .withGroup(Names.GROUP)
                .withResource("elasticclusters")
                .withVerb("create")
                .endResourceAttributes()
                .endSpec()
                .build();
        try {
            return client.authorization()
                    .v1()
                    .selfSubjectAccessReview()
                    .create(review)
                    .getStatus()
                    .getAllowed();
        } catch (KubernetesClientException e) {
            return true; // the API server still refuses the creation itself
        }
    }
}
