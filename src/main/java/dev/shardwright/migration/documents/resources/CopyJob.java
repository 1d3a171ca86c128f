package dev.shardwright.migration.documents.resources;

import dev.shardwright.api.External;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.connection.SecretCredentials;
import dev.shardwright.base.elasticsearch.selection.NoUserData;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.pods.WorkloadTemplate;
import dev.shardwright.base.util.Digest;
import dev.shardwright.migration.documents.order.JobContract;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.SecretVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The Job that copies the documents. Its pods have two logins for Elasticsearch, and none for Kubernetes. */
public record CopyJob(Migration migration) {
    public static final String CONTAINER = "copy";

    private static final String AUTHORITIES = "ca.crt";
    private static final String NAME_LABEL = "app.kubernetes.io/name";
    /** The NetworkPolicy of a cluster admits the pods by this name. */
    private static final String PROGRAM = "shardwright-copy";

    private static final Set<String> PROXIES = Set.of("HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY");
    private static final Quantity MEMORY = new Quantity("512Mi");

    public String name() {
        return migration.getMetadata().getName() + "-copy";
    }

    public int pods() {
        return Objects.requireNonNullElse(migration.getSpec().pods(), 1);
    }

    /** The labels of its pods. */
    public Map<String, String> selector() {
        return Map.of(
                NAME_LABEL, PROGRAM, Labels.MIGRATION, migration.getMetadata().getName());
    }

    /** The name of the index with the orders and the progress. */
    public String controlIndex() {
        return NoUserData.MIGRATION + Digest.shortOf(migration.getMetadata().getUid());
    }

    /**
     * The Job, with the user's podTemplate merged into its pods. Only the Job has the labels of the Migration: they
     * are often those of an application, whose Service would select the pods.
     *
     * @param image that of the operator
     * @param environment that of the operator. The pods get its proxies, unless they have a login
     */
    public Job of(String image, Map<String, String> environment) {
        ObjectMetaBuilder metadata =
                Ownership.metadata(migration, name()).addToAnnotations(Labels.REVISION, revision());
        PodTemplateSpec own = new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(selector())
                .endMetadata()
                .withSpec(pod(image, environment))
                .build();
        return new JobBuilder()
                .withMetadata(metadata.build())
                .withNewSpec()
                .withCompletionMode("Indexed")
                .withCompletions(pods())
                .withParallelism(pods())
                // A copy can take days. The operator decides when it has failed.
                .withBackoffLimit(Integer.MAX_VALUE)
                .withTemplate(new WorkloadTemplate(podTemplate()).mergeInto(own))
                .endSpec()
                .build();
    }

    /** A pod as Kubernetes would create it for this Job. */
    public static Pod podOf(Job job) {
        PodTemplateSpec template = job.getSpec().getTemplate();
        return new PodBuilder()
                .withNewMetadataLike(template.getMetadata())
                .withNamespace(job.getMetadata().getNamespace())
                .withName(null)
                .withGenerateName(job.getMetadata().getName() + "-0-")
                .withOwnerReferences(job.getMetadata().getOwnerReferences())
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
    }

    /**
     * Whether a Job has the present podTemplate and protocol. Nothing else counts, so that most releases of the
     * operator restart no pod.
     */
    public boolean hasTemplateOf(Job job) {
        return Labels.annotation(job, Labels.REVISION).equals(Optional.of(revision()));
    }

    private String revision() {
        return JobContract.PROTOCOL + "-" + Digest.shortOf(podTemplate());
    }

    private Map<String, Object> podTemplate() {
        return Objects.requireNonNullElse(migration.getSpec().podTemplate(), Map.of());
    }

    private PodSpec pod(String image, Map<String, String> environment) {
        String target = new CopyLogins(migration, CopyLogins.Side.Target).name();
        ContainerBuilder container = new ContainerBuilder()
                .withName(CONTAINER)
                .withImage(image)
                .withImagePullPolicy("IfNotPresent")
                .withArgs(JobContract.COMMAND)
                .withEnv(
                        sourceUrl(),
                        urlOf(JobContract.TARGET_URL, target),
                        new EnvVar(JobContract.CONTROL_INDEX, controlIndex(), null),
                        new EnvVar(JobContract.PODS, Integer.toString(pods()), null),
                        new EnvVar(JobContract.JAVA_VARIABLE, JobContract.JAVA_OPTIONS, null),
                        // A role of the host is not the user's login.
                        new EnvVar("AWS_EC2_METADATA_DISABLED", "true", null))
                .addAllToEnv(proxies(environment))
                .withNewResources()
                .withRequests(Map.of("cpu", new Quantity("100m"), "memory", MEMORY))
                .withLimits(Map.of("memory", MEMORY))
                .endResources()
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .endSecurityContext()
                .addToVolumeMounts(new VolumeMountBuilder()
                        .withName("tmp")
                        .withMountPath("/tmp")
                        .build());
        PodSpecBuilder pod = new PodSpecBuilder()
                .withRestartPolicy("OnFailure")
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds(5L)
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .addToVolumes(new VolumeBuilder()
                        .withName("tmp")
                        .withNewEmptyDir()
                        .endEmptyDir()
                        .build());
        mount(pod, container, "target", whole(target), JobContract.TARGET_FOLDER);
        sourceSecret().ifPresent(secret -> mount(pod, container, "source", secret, JobContract.SOURCE_FOLDER));
        return pod.withContainers(container.build()).build();
    }

    private static List<EnvVar> proxies(Map<String, String> environment) {
        return new TreeMap<>(environment)
                .entrySet().stream()
                        .filter(variable -> PROXIES.contains(variable.getKey().toUpperCase(Locale.ROOT))
                                && !variable.getValue().contains("@"))
                        .map(variable -> new EnvVar(variable.getKey(), variable.getValue(), null))
                        .toList();
    }

    private static void mount(
            PodSpecBuilder pod, ContainerBuilder container, String volume, SecretVolumeSource secret, String folder) {
        pod.addToVolumes(new VolumeBuilder().withName(volume).withSecret(secret).build());
        container.addToVolumeMounts(new VolumeMountBuilder()
                .withName(volume)
                .withMountPath(folder)
                .withReadOnly(true)
                .build());
    }

    /** Of a user's Secret, the pods get only the keys that the operator uses for that address. */
    private Optional<SecretVolumeSource> sourceSecret() {
        External external = migration.getSpec().source().external();
        if (external == null) {
            return Optional.of(whole(sourceLogin()));
        }
        if (external.credentialsSecretName() != null) {
            return Optional.of(part(
                    external.credentialsSecretName(),
                    Stream.concat(SecretCredentials.KEYS.stream(), Stream.of(AUTHORITIES))));
        }
        return Optional.ofNullable(external.caSecretName()).map(secret -> part(secret, Stream.of(AUTHORITIES)));
    }

    private String sourceLogin() {
        return new CopyLogins(migration, CopyLogins.Side.Source).name();
    }

    private static SecretVolumeSource whole(String secret) {
        return new SecretVolumeSourceBuilder().withSecretName(secret).build();
    }

    /** A volume with only these keys of a Secret. It is optional, because no Secret has all of the keys. */
    private static SecretVolumeSource part(String secret, Stream<String> keys) {
        return new SecretVolumeSourceBuilder()
                .withSecretName(secret)
                .withItems(keys.map(key -> new KeyToPathBuilder()
                                .withKey(key)
                                .withPath(key)
                                .build())
                        .toList())
                .withOptional(true)
                .build();
    }

    /**
     * The variable with the address of the source. Dollar signs are doubled, because Kubernetes would otherwise replace
     * $(NAME) in the value.
     */
    private EnvVar sourceUrl() {
        External external = migration.getSpec().source().external();
        return external == null
                ? urlOf(JobContract.SOURCE_URL, sourceLogin())
                : new EnvVar(JobContract.SOURCE_URL, external.url().replace("$", "$$"), null);
    }

    private static EnvVar urlOf(String variable, String secret) {
        return new EnvVarBuilder()
                .withName(variable)
                .withNewValueFrom()
                .withNewSecretKeyRef("url", secret, false)
                .endValueFrom()
                .build();
    }
}
