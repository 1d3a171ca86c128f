package dev.shardwright.base.kubernetes;

import dev.shardwright.api.CommonMetadata;
import dev.shardwright.api.Copies;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.util.Digest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Adds the labels and annotations of {@code spec.metadata} to pods and volume claims, and removes those that the spec no
 * longer has. Kubernetes creates these objects from templates, so no apply of the operator owns their fields. Two
 * annotations record what came from the spec. Labels and annotations from elsewhere are never changed.
 */
public final class SpecMetadata {
    private static final Set<String> OWN_LABELS = Set.of(Labels.NAME, Labels.INSTANCE, Labels.MANAGED_BY);
    /** Argo CD, kapp and kubectl delete objects with these labels that are not in their configuration. */
    private static final List<String> TRACKING =
            List.of("argocd.argoproj.io/", "kapp.k14s.io/", "applyset.kubernetes.io/");

    private SpecMetadata() {}

    /**
     * A change of labels and annotations. A null removes one.
     *
     * @param labels the labels to set or remove
     * @param annotations the annotations to set or remove
     */
    public record Change(Map<String, String> labels, Map<String, String> annotations) {}

    /** The labels of users among these, without those that only the operator may set, or by which tools track objects. */
    public static Map<String, String> users(Map<String, String> all) {
        return all == null
                ? Map.of()
                : all.entrySet().stream()
                        .filter(e -> !e.getKey().startsWith(Names.GROUP + "/") && !OWN_LABELS.contains(e.getKey()))
                        .filter(e -> TRACKING.stream().noneMatch(e.getKey()::startsWith))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** What the claims of a pool get: storage.metadata wins over spec.metadata. */
    public static CommonMetadata ofClaims(ElasticClusterSpec spec, NodePool pool) {
        CommonMetadata own = pool.storage() == null ? null : pool.storage().metadata();
        if (own == null) {
            return spec.metadata();
        }
        Map<String, String> labels = new HashMap<>(spec.metadata().labels());
        labels.putAll(own.labels());
        Map<String, String> annotations = new HashMap<>(spec.metadata().annotations());
        annotations.putAll(own.annotations());
        return new CommonMetadata(labels, annotations);
    }

    /** The metadata of a template with what the spec has now. */
    public static ObjectMeta applyTo(CommonMetadata wanted, ObjectMeta template) {
        Map<String, String> before = Copies.of(template.getAnnotations());
        boolean none = wanted.labels().isEmpty() && wanted.annotations().isEmpty();
        if (none && !before.containsKey(Labels.SPEC_LABELS) && !before.containsKey(Labels.SPEC_ANNOTATIONS)) {
            return template;
        }
        Map<String, String> labels = without(before.get(Labels.SPEC_LABELS), template.getLabels());
        Map<String, String> annotations = without(before.get(Labels.SPEC_ANNOTATIONS), before);
        annotations.remove(Labels.SPEC_LABELS);
        annotations.remove(Labels.SPEC_ANNOTATIONS);
        Optional<String> addedLabels = add(users(wanted.labels()), labels);
        Optional<String> addedAnnotations = add(users(wanted.annotations()), annotations);
        addedLabels.ifPresent(keys -> annotations.put(Labels.SPEC_LABELS, keys));
        addedAnnotations.ifPresent(keys -> annotations.put(Labels.SPEC_ANNOTATIONS, keys));
        return new ObjectMetaBuilder(template)
                .withLabels(labels)
                .withAnnotations(annotations)
                .build();
    }

    /** How an existing object must change to have what the spec has now; empty if it has it. */
    public static Optional<Change> change(CommonMetadata spec, HasMetadata existing) {
        ObjectMeta now = existing.getMetadata();
        ObjectMeta wanted = applyTo(spec, now);
        if (wanted.equals(now)) {
            return Optional.empty();
        }
        Change change = new Change(
                difference(Copies.of(now.getLabels()), Copies.of(wanted.getLabels())),
                difference(Copies.of(now.getAnnotations()), Copies.of(wanted.getAnnotations())));
        return change.labels().isEmpty() && change.annotations().isEmpty() ? Optional.empty() : Optional.of(change);
    }

    private static Map<String, String> without(String recorded, Map<String, String> all) {
        Map<String, String> rest = new HashMap<>(Copies.of(all));
        if (recorded != null) {
            rest.entrySet()
                    .removeIf(entry -> Arrays.asList(recorded.split(",", -1)).contains(record(entry)));
        }
        return rest;
    }

    /** Contains the value: if an admission policy or a user changes it, the operator no longer owns it, and keeps it. */
    private static String record(Map.Entry<String, String> entry) {
        return entry.getKey() + "=" + Digest.shortOf(entry.getValue());
    }

    /** Adds what is not there yet. Returns what was added, if there is anything. */
    private static Optional<String> add(Map<String, String> wanted, Map<String, String> all) {
        Map<String, String> added = new TreeMap<>(wanted);
        added.keySet().removeAll(all.keySet());
        all.putAll(added);
        return added.entrySet().stream().map(SpecMetadata::record).reduce((one, next) -> one + "," + next);
    }

    private static Map<String, String> difference(Map<String, String> before, Map<String, String> after) {
        Map<String, String> changes = new HashMap<>();
        before.keySet().stream().filter(key -> !after.containsKey(key)).forEach(key -> changes.put(key, null));
        after.forEach((key, value) -> {
            if (!Objects.equals(before.get(key), value)) {
                changes.put(key, value);
            }
        });
        return changes;
    }
}
