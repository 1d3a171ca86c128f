package dev.shardwright.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.migration.documents.order.JobContract;
import dev.shardwright.migration.documents.resources.CopyJob;
import dev.shardwright.migration.documents.worker.CopyPod;
import dev.shardwright.migration.documents.worker.PodSettings;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Stands in for the controller of Jobs and the kubelet: each pod of a Migration is a thread with the real worker. */
final class JobPods implements AutoCloseable {
    private final SiteKubernetes kubernetes;
    private final InstantSource clock;
    /** By the UID of the pod. */
    private final Map<String, Running> running = new HashMap<>();

    private boolean isSuspended;

    /** @param folder has one folder for each mounted Secret */
    private record Running(Thread thread, Path folder) {}

    JobPods(SiteKubernetes kubernetes, InstantSource clock) {
        this.kubernetes = kubernetes;
        this.clock = clock;
    }

    void suspend(boolean suspended) {
        isSuspended = suspended;
        reconcile();
    }

    void reconcile() {
        for (Job job : kubernetes.all(Job.class).toList()) {
            for (int number = 0; number < job.getSpec().getParallelism(); number++) {
                Pod pod = podOf(job, number);
                if (isSuspended) {
                    kubernetes.delete(pod);
                } else if (kubernetes.read(pod).isEmpty() && hasSecrets(pod)) {
                    start(kubernetes.create(pod), number);
                }
            }
        }
        Set<String> existing =
                kubernetes.all(Pod.class).map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        List.copyOf(running.keySet()).stream()
                .filter(uid -> !existing.contains(uid))
                .forEach(uid -> stop(running.remove(uid)));
    }

    private Pod podOf(Job job, int number) {
        Pod pod = new PodBuilder(CopyJob.podOf(job))
                .editMetadata()
                .withName(job.getMetadata().getName() + "-" + number)
                .withOwnerReferences(List.of())
                .endMetadata()
                .withNewStatus()
                .withPhase("Running")
                .addNewContainerStatus()
                .withName(CopyJob.CONTAINER)
                .withRestartCount(0)
                .withNewState()
                .withNewRunning(Timestamps.text(clock.instant()))
                .endState()
                .endContainerStatus()
                .endStatus()
                .build();
        pod.addOwnerReference(job);
        return pod;
    }

    private boolean hasSecrets(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .map(Volume::getSecret)
                .filter(source -> source != null && !Boolean.TRUE.equals(source.getOptional()))
                .allMatch(source -> secret(pod, source.getSecretName()).isPresent());
    }

    private void start(Pod pod, int number) {
        Map<String, String> environment = new HashMap<>();
        for (EnvVar variable : pod.getSpec().getContainers().getFirst().getEnv()) {
            environment.put(variable.getName(), value(pod, variable));
        }
        try {
            Path folder = Files.createTempDirectory("shardwright-pod-");
            environment.put(JobContract.POD, Integer.toString(number));
            environment.put(JobContract.OTHER_SOURCE_FOLDER, mount(pod, JobContract.SOURCE_FOLDER, folder));
            environment.put(JobContract.OTHER_TARGET_FOLDER, mount(pod, JobContract.TARGET_FOLDER, folder));
            String name = pod.getMetadata().getName();
            CopyPod worker =
                    CopyPod.connected(PodSettings.of(environment), line -> System.out.println(name + ": " + line));
            running.put(
                    pod.getMetadata().getUid(),
                    new Running(Thread.ofPlatform().daemon().name(name).start(worker), folder));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String value(Pod pod, EnvVar variable) {
        if (variable.getValueFrom() == null) {
            return variable.getValue();
        }
        SecretKeySelector key = variable.getValueFrom().getSecretKeyRef();
        return SecretData.text(secret(pod, key.getName()), key.getKey()).orElseThrow();
    }

    /** Writes the files that the pod has at this path into a new folder, and returns that. */
    private String mount(Pod pod, String path, Path parent) throws IOException {
        Path folder = Files.createDirectory(parent.resolve(Path.of(path).getFileName()));
        List<String> names = pod.getSpec().getContainers().getFirst().getVolumeMounts().stream()
                .filter(mount -> mount.getMountPath().equals(path))
                .map(VolumeMount::getName)
                .toList();
        for (Volume volume : pod.getSpec().getVolumes()) {
            if (names.contains(volume.getName())) {
                Optional<Secret> secret = secret(pod, volume.getSecret().getSecretName());
                List<String> only = volume.getSecret().getItems().stream()
                        .map(KeyToPath::getKey)
                        .toList();
                for (String key : secret.map(Secret::getData).orElse(Map.of()).keySet()) {
                    if (only.isEmpty() || only.contains(key)) {
                        Files.writeString(
                                folder.resolve(key),
                                SecretData.text(secret, key).orElseThrow());
                    }
                }
            }
        }
        return folder.toString();
    }

    private Optional<Secret> secret(Pod pod, String name) {
        return kubernetes.cached(Secret.class, pod.getMetadata().getNamespace(), name);
    }

    private static void stop(Running pod) {
        pod.thread().interrupt();
        try {
            assertThat(pod.thread().join(Duration.ofMinutes(2)))
                    .as("the end of the pod %s", pod.thread().getName())
                    .isTrue();
            MoreFiles.deleteRecursively(pod.folder());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        running.values().forEach(JobPods::stop);
    }
}
