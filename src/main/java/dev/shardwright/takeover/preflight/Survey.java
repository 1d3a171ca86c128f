package dev.shardwright.takeover.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.convert.Conversion;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.cluster.ClusterView;
import dev.shardwright.elasticsearch.takeover.ClusterFacts;
import dev.shardwright.elasticsearch.takeover.ClusterInventory;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.plan.Cleanup;
import dev.shardwright.takeover.source.NodeSet;
import dev.shardwright.takeover.source.Source;
import dev.shardwright.takeover.source.SourceKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What is known about a source before a takeover. An answer that is missing is an obstacle. */
public record Survey(
        Source source,
        Namespace namespace,
        Choices choices,
        Conversion conversion,
        Reply<ClusterFacts> facts,
        Reply<ClusterInventory> inventory,
        Reply<Map<String, String>> reservedUsers,
        Reply<Optional<Instant>> newestSnapshot,
        Instant now) {

    /** The documents from which {@link Converter} derives the ElasticCluster. */
    public static List<JsonNode> documents(Source source, Namespace namespace) {
        Stream<KubeObject> objects = source.kind() == SourceKind.ECK
                ? namespace.get(Kind.ECK, source.name()).stream()
                : Stream.of(
                                source.sets().stream().map(NodeSet::statefulSet).toList(),
                                source.services(namespace),
                                namespace.all(Kind.CONFIG_MAP),
                                namespace.all(Kind.SERVICE_ACCOUNT))
                        .flatMap(List::stream);
        return Stream.concat(objects, namespace.all(Kind.SECRET).stream())
                .<JsonNode>map(KubeObject::json)
                .toList();
    }

    NodeSet front() {
        return source.front(namespace);
    }

    boolean isRolling() {
        return !choices.fullStop();
    }

    Optional<ClusterView.Member> member(String pod) {
        return facts.asOptional().flatMap(known -> known.member(pod));
    }

    List<String> pods() {
        return source.sets().stream().flatMap(set -> set.podNames().stream()).toList();
    }

    Optional<KubeObject> claim(NodeSet set, String pod) {
        return set.claimTemplate().flatMap(template -> namespace.get(Kind.CLAIM, template + "-" + pod));
    }

    List<KubeObject> claims(NodeSet set) {
        return set.podNames().stream().flatMap(pod -> claim(set, pod).stream()).toList();
    }

    /** Whether the object is deleted together with ECK's resource or with the Helm release. */
    boolean isOfOldOwner(KubeObject object) {
        String release = "meta.helm.sh/release-name";
        return object.at("/metadata/ownerReferences").findValuesAsText("kind").contains(Kind.ECK.toString())
                || Cleanup.OWNER_LABELS_OF_ECK.stream().anyMatch(object.labels()::containsKey)
                || (object.annotations().containsKey(release)
                        ? source.sets().stream().anyMatch(set -> object.annotations()
                                .get(release)
                                .equals(set.statefulSet().annotations().get(release)))
                        : "Helm"
                                .equals(object.labels()
                                        .getOrDefault(
                                                Labels.MANAGED_BY,
                                                object.labels().get("heritage"))));
    }
}
