package dev.shardwright.e2e.endurance;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;

import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Template;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.S3Server;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** The manifests of the team. Each change applies all of them, as Argo CD would. */
final class Git {

    private final TestNamespace namespace;
    private final S3Server minio;
    private final boolean recovers;
    private final boolean proves;
    private final Map<String, String> users = new ConcurrentSkipListMap<>(
            Map.of("web", "Password", "batch", "ApiKey", "guest-0", "Password", "partner-0", "ApiKey"));
    private volatile ClusterManifest cluster;
    private final AtomicInteger repositories = new AtomicInteger(1);
    private int rotations;

    /** An earlier release gets no field that it lacks. Empty stands for the code of this folder. */
    Git(TestNamespace namespace, S3Server minio, Layout layout, String release) {
        this.namespace = namespace;
        this.minio = minio;
        String fields = release.isEmpty() ? "" : Command.run("git", "grep", "-h", ":$", release, "--", "deploy/crds");
        recovers = release.isEmpty() || fields.contains(" restoreFrom:");
        proves = release.isEmpty() || fields.contains(" proof:");
        // The test image of version 7 has no plugin for S3.
        cluster = ClusterManifest.load(layout.manifest())
                .named("shop")
                .withVersion(AVAILABLE.major(8))
                .withStopDelay(Duration.ofSeconds(3))
                .put("/config/monitor.fs.health.refresh_interval", NodeSicknesses.VOLUME_CHECK.toSeconds() + "s");
    }

    TestNamespace namespace() {
        return namespace;
    }

    boolean recovers() {
        return recovers;
    }

    ClusterManifest cluster() {
        return cluster;
    }

    Set<String> users() {
        return Set.copyOf(users.keySet());
    }

    String repository() {
        return "backups-" + repositories.get();
    }

    synchronized void change(UnaryOperator<ClusterManifest> edit) {
        cluster = edit.apply(cluster);
        sync();
    }

    synchronized void rotateLogins() {
        rotations++;
        sync();
    }

    /** Deletes the users that no client uses, and adds others. */
    synchronized void replaceGuests(int round) {
        for (String user : users()) {
            if (user.contains("-")) {
                repeat(() -> namespace
                        .client()
                        .genericKubernetesResources("shardwright.dev/v1alpha1", "ElasticUser")
                        .inNamespace(namespace.name())
                        .withName(user)
                        .delete());
                users.put(user.replaceFirst("-.*", "-" + round), users.remove(user));
            }
        }
        sync();
    }

    /** The steps of docs/repositories.md#damaged-backups. */
    synchronized void moveBackups() {
        repositories.incrementAndGet();
        sync();
    }

    synchronized void loseNamespace(Runnable whenGone) {
        namespace.recreate();
        whenGone.run();
        sync();
    }

    /** Applies something that is not in Git. */
    synchronized void applyOnce(String yaml) {
        repeat(() -> namespace.apply(yaml));
    }

    synchronized void sync() {
        repeat(() -> namespace.apply(minio.keys().credentials("keys")));
        for (int i = 1; i <= repositories.get(); i++) {
            apply(
                    "repository",
                    Map.of(
                            "NAME",
                            "backups-" + i,
                            "ENDPOINT",
                            minio.endpoint(),
                            "READ_ONLY",
                            String.valueOf(i < repositories.get())));
        }
        applyOnce((recovers ? cluster.put("/restoreFrom/repositoryRef/name", repository()) : cluster).yaml());
        apply("shop", Map.of("REPOSITORY", repository(), "PROOF", proves ? ", proof: true" : ""));
        users.forEach((name, credential) ->
                apply("user", Map.of("NAME", name, "CREDENTIAL", credential, "ROTATION", "r" + rotations)));
    }

    private void apply(String template, Map<String, String> values) {
        applyOnce(Template.fill("endurance/" + template + ".yaml", values));
    }

    /** The API server can be down at any time. */
    static void repeat(Runnable request) {
        Waiting.until("the API server to accept a request", Duration.ofMinutes(2), () -> "", () -> {
            request.run();
            return true;
        });
    }
}
