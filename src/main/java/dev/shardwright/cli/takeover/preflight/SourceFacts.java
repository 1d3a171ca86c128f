package dev.shardwright.cli.takeover.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.util.Json;
import dev.shardwright.cli.convert.Conversion;
import dev.shardwright.cli.takeover.client.ClusterFacts;
import dev.shardwright.cli.takeover.client.ClusterInventory;
import dev.shardwright.cli.takeover.objects.CommandLines;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.Namespace;
import dev.shardwright.cli.takeover.plan.Cleanup;
import dev.shardwright.cli.takeover.plan.TakeoverRecord;
import dev.shardwright.cli.takeover.source.NodeSet;
import dev.shardwright.cli.takeover.source.Source;
import dev.shardwright.cli.takeover.source.SourceKind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What is known about a source before a takeover. An answer that is missing is an obstacle. */
public record SourceFacts(
        Source source,
        Namespace namespace,
        Choices choices,
        Conversion conversion,
        Reply<ClusterFacts> cluster,
        Reply<ClusterInventory> inventory,
        Reply<Map<String, String>> reservedUsers,
        Reply<Optional<Instant>> newestSnapshot,
        Instant now,
        CommandLines commands) {

    /** Returns the documents from which {@link Converter} derives the ElasticCluster. */
    public static List<JsonNode> documents(Source source, Namespace namespace) {
        List<HasMetadata> objects = new ArrayList<>();
        if (source.kind() == SourceKind.ECK) {
            namespace.get(Kind.ECK, source.name()).ifPresent(objects::add);
        } else {
            source.sets().forEach(set -> objects.add(set.statefulSet()));
            objects.addAll(source.services(namespace));
            objects.addAll(namespace.all(List.of(Kind.CONFIG_MAP, Kind.SERVICE_ACCOUNT)));
        }
        objects.addAll(namespace.all(List.of(Kind.SECRET, Kind.NETWORK_POLICY)));
        return objects.stream().map(Json::tree).toList();
    }

    NodeSet front() {
        return source.front(namespace);
    }

    boolean isRolling() {
        return !choices.fullStop();
    }

    Optional<ClusterView.Member> member(String pod) {
        return cluster.asOptional().flatMap(known -> known.member(pod));
    }

    List<String> pods() {
        return source.sets().stream().flatMap(set -> set.podNames().stream()).toList();
    }

    Optional<PersistentVolumeClaim> claim(NodeSet set, String pod) {
        return set.claimTemplate().flatMap(template -> namespace.get(Kind.CLAIM, template + "-" + pod));
    }

    List<PersistentVolumeClaim> claims(NodeSet set) {
        return set.podNames().stream().flatMap(pod -> claim(set, pod).stream()).toList();
    }

    /** Returns a Secret that is the user's own, and so stays when the old owner is removed. */
    Optional<Secret> usersSecret(String name) {
        return namespace
                .get(Kind.SECRET, name)
                .filter(secret ->
                        !isOfOldOwner(secret) && !Metadata.labels(secret).containsKey(TakeoverRecord.LABEL));
    }

    /** Returns ECK's Secret of this cluster whose name has this end. */
    Optional<Secret> secretOfEck(String suffix) {
        return source.kind() == SourceKind.ECK
                ? namespace.get(Kind.SECRET, source.name() + "-es-" + suffix)
                : Optional.empty();
    }

    /** Whether the object is deleted together with ECK's resource or with the Helm release. */
    boolean isOfOldOwner(HasMetadata object) {
        String release = "meta.helm.sh/release-name";
        return !Metadata.owners(object, Kind.ECK).isEmpty()
                || Cleanup.OWNER_LABELS_OF_ECK.stream().anyMatch(Metadata.labels(object)::containsKey)
                || (Metadata.annotations(object).containsKey(release)
                        ? source.sets().stream().anyMatch(set -> Metadata.annotations(object)
                                .get(release)
                                .equals(Metadata.annotations(set.statefulSet()).get(release)))
                        : "Helm"
                                .equals(Metadata.labels(object)
                                        .getOrDefault(
                                                Labels.MANAGED_BY,
                                                Metadata.labels(object).get("heritage"))));
    }
}
