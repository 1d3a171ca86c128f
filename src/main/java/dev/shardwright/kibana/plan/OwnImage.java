package dev.shardwright.kibana.plan;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.cluster.resources.pod.ImageName;
import dev.shardwright.kibana.plan.rules.PodTemplateRule;
import dev.shardwright.kibana.plan.rules.SavedObjects;
import dev.shardwright.kibana.plan.rules.VersionRule;
import dev.shardwright.kibana.resources.Rendering;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Optional;

/**
 * The image that a user has chosen for Kibana, against the version that Kibana is to run. Before it runs, only the tag shows what it
 * contains.
 *
 * @param version the version in the tag; empty if it has none, or if the tags of this image are numbers of its own
 */
public record OwnImage(String name, Optional<ElasticVersion> version) {
    /**
     * The image in the spec; empty if there is none.
     *
     * @param deployed the pod template of the Deployment
     * @param cluster the version of the cluster, if it is known
     */
    public static Optional<OwnImage> of(
            KibanaSpec spec, Optional<PodTemplateSpec> deployed, Optional<ElasticVersion> cluster) {
        return PodTemplateRule.ownImage(spec)
                .map(name -> new OwnImage(name, version(ImageName.of(name), spec, deployed, cluster)));
    }

    private static Optional<ElasticVersion> version(
            ImageName image, KibanaSpec spec, Optional<PodTemplateSpec> deployed, Optional<ElasticVersion> cluster) {
        Optional<ElasticVersion> asked = ElasticVersion.parse(spec.version());
        if (asked.isPresent() && image.has(spec.version())) {
            return asked;
        }
        Optional<ElasticVersion> running = deployed.flatMap(Rendering::version);
        Optional<ImageName> before = deployed.stream()
                .flatMap(template -> template.getSpec().getContainers().stream())
                .filter(container -> KibanaNames.CONTAINER.equals(container.getName()))
                .map(container -> ImageName.of(container.getImage()))
                .filter(other -> other.repository().equals(image.repository()))
                .findFirst();
        if (before.isPresent() && running.isPresent()) {
            if (before.get().has(running.get().toString())) {
                return image.version();
            }
            if (before.get().version().isEmpty()
                    && before.get().hasOwnNumber(running.get().toString())) {
                return Optional.empty();
            }
        }
        // An image such as dashboards:8.1.0 can contain any version, and Kibana is not asked for it.
        Optional<Integer> major = asked.or(() -> running).or(() -> cluster).map(ElasticVersion::major);
        return image.version().filter(tag -> image.isNamedAfter("kibana") || major.equals(Optional.of(tag.major())));
    }

    /** Without spec.version, Kibana has the version of its image, because the image cannot follow the cluster. */
    public Optional<ElasticVersion> impliedVersion(Optional<ElasticVersion> running) {
        return version.filter(tag -> running.isEmpty() || running.get().compareTo(tag) <= 0);
    }

    /**
     * A Kibana that is ready has left its version in the saved objects. This only reports, and holds no change.
     *
     * @param running the version for which the pods were created
     */
    static Optional<ResourceFinding> earlierThan(ElasticVersion running, SavedObjects saved) {
        return saved.version()
                .filter(shown -> shown.compareTo(running) < 0)
                .map(shown -> new ResourceFinding(
                        KibanaReason.InvalidSpec,
                        "the image of the pods has Kibana " + shown
                                + ", as the saved objects show, but Kibana is to run "
                                + running + ". Use an image of " + running + ". To stay with " + shown
                                + ", set spec.version to it, and spec.replicas to 0 until status.version has changed"));
    }

    /**
     * Returns the decision unchanged, unless the image has another version than Kibana is to run. Then the pods keep
     * their version.
     *
     * @param asked spec.version
     */
    public VersionRule check(VersionRule rule, Optional<ElasticVersion> asked, Optional<ElasticVersion> running) {
        if (version.isEmpty()) {
            return rule;
        }
        String found = "the image " + name + " is one of Kibana " + version.get();
        if (asked.isPresent() ? !asked.equals(version) : impliedVersion(running).isEmpty()) {
            String message = asked.isPresent()
                    ? found + ", but spec.version is " + asked.get() + ". Change both to the same version"
                    : found + ", but Kibana was set up for " + running.orElseThrow()
                            + ". Use an image of that version or" + " a later one";
            return new VersionRule(
                    running,
                    Optional.of(
                            new ResourceFinding(
                                    KibanaReason.InvalidSpec,
                                    message
                                            + ". If the tag is not the version of Kibana, name the image by its digest alone")));
        }
        return new VersionRule(
                rule.version(),
                rule.finding()
                        .map(why -> asked.isEmpty()
                                        && (why.reason() == KibanaReason.NewerThanCluster
                                                || why.reason() == KibanaReason.IncompatibleVersion)
                                ? why.withMessage(found + ", and counts as spec.version: " + why.message())
                                : why));
    }
}
