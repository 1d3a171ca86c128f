package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.S3Credentials;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.resources.PodPaths;
import dev.shardwright.cluster.resources.TemplateOverlay;
import dev.shardwright.kubernetes.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of a pod with which the S3 plugin exchanges the token of the service account for a role: the token at the
 * expected path, and the expected variables. Users can still change them in a podTemplate.
 */
public final class WebIdentity {
    private static final String VOLUME = "aws-web-identity";
    private static final String FOLDER = "repository-s3";
    private static final String FILE = "aws-web-identity-token-file";
    private static final String AUDIENCE = "sts.amazonaws.com";
    private static final int A_DAY = 86_400;

    private WebIdentity() {}

    /** The cluster with the role that its repositories need. If there are several, one repository decides. */
    public static ElasticCluster addTo(ElasticCluster asked, List<SnapshotRepository> repositories) {
        Optional<S3Credentials> identity = identitySource(repositories).flatMap(WebIdentity::of);
        if (identity.isEmpty()) {
            return asked;
        }
        Map<String, Object> overlay =
                overlay(asked, Optional.ofNullable(identity.get().roleArn()));
        return asked.withSpec(asked.getSpec()
                .withPools(pool -> pool.withPodTemplate(TemplateOverlay.compose(overlay, pool.podTemplate()))));
    }

    /** The repository whose identity the pods use: the first one that needs an identity. */
    public static Optional<SnapshotRepository> identitySource(List<SnapshotRepository> repositories) {
        return repositories.stream().filter(r -> of(r).isPresent()).findFirst();
    }

    /** The identity that a repository needs for the nodes of its cluster; empty if it needs none. */
    public static Optional<S3Credentials> of(SnapshotRepository repository) {
        return Optional.ofNullable(repository.getSpec().s3())
                .map(s3 -> s3.credentials())
                .filter(c -> c.type() == S3Credentials.Type.WebIdentity
                        && repository.getSpec().clusterRef() != null);
    }

    private static Map<String, Object> overlay(ElasticCluster cluster, Optional<String> role) {
        String folder = PodPaths.CONFIG + "/" + FOLDER;
        List<Map<String, Object>> env = new ArrayList<>();
        env.add(Map.of("name", "AWS_WEB_IDENTITY_TOKEN_FILE", "value", folder + "/" + FILE));
        env.add(Map.of(
                "name", "AWS_ROLE_SESSION_NAME", "value", cluster.getMetadata().getName()));
        role.ifPresent(arn -> env.add(Map.of("name", "AWS_ROLE_ARN", "value", arn)));
        Map<String, Object> container = Map.of(
                "name",
                Names.CONTAINER,
                "env",
                env,
                "volumeMounts",
                List.of(Map.of("name", VOLUME, "mountPath", folder, "readOnly", true)));
        Map<String, Object> token = Map.of("audience", AUDIENCE, "expirationSeconds", A_DAY, "path", FILE);
        Map<String, Object> volume =
                Map.of("name", VOLUME, "projected", Map.of("sources", List.of(Map.of("serviceAccountToken", token))));
        return Map.of("spec", Map.of("containers", List.of(container), "volumes", List.of(volume)));
    }
}
