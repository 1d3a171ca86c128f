package dev.shardwright.cli.preview;

import java.util.List;
import java.util.Optional;

/** What the files are compared with: a live cluster, or earlier files. */
public interface Baseline {
    /**
     * Says what applying the manifests does. It changes nothing.
     *
     * <p>The reports have the problems that depend on what exists: rules of the CRDs about a change, and all rules of the
     * pods of an ElasticCluster or a Kibana. The caller adds the other rules, and the production checklist.
     *
     * @param manifests those of our resources that fit their CRD, and all objects of other kinds, such as Secrets
     * @return a report for each of our resources, and one for each other resource whose pods are affected
     * @throws PreviewFailedException if there is no result at all
     */
    List<ResourceReport> compare(List<Manifest> manifests);

    /**
     * Our resources of one kind that exist in a namespace, for example to find the schedule of a cluster.
     *
     * @return empty if they cannot be read, which does not mean that there are none
     */
    default Optional<List<Manifest>> existing(String kind, String namespace) {
        return Optional.empty();
    }

    /** One of our resources before the change; empty if it is new, or cannot be read. */
    default Optional<Manifest> earlier(ResourceId id) {
        return existing(id.kind(), id.namespace()).stream()
                .flatMap(List::stream)
                .filter(manifest -> manifest.id().equals(id))
                .findFirst();
    }
}
