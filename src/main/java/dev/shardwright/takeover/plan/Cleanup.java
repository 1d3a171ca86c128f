package dev.shardwright.takeover.plan;

import dev.shardwright.kubernetes.Labels;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.plan.TakeoverRecord.Phase;
import dev.shardwright.takeover.source.SourceKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps after the last node has moved. */
public final class Cleanup {
    /** ECK deletes the Secrets that have these labels together with its resource. */
    public static final List<String> OWNER_LABELS_OF_ECK = List.of(
            "eck.k8s.elastic.co/owner-kind", "eck.k8s.elastic.co/owner-name", "eck.k8s.elastic.co/owner-namespace");

    private Cleanup() {}

    static Step next(Situation s) {
        return OldNodes.distrust(s).orElseGet(() -> s.to() == Side.NEW ? complete(s) : undo(s));
    }

    private static Step complete(Situation s) {
        TakeoverRecord record = s.record();
        if (s.cluster().isEmpty()) {
            return new Step.Blocked("ElasticCluster " + record.cluster()
                    + " was deleted. Create it again: it adopts its claims." + " takeover --print-resource shows it.");
        }
        KubeObject cluster = s.cluster().get();
        if (Preparation.isOurs(cluster, record)) {
            if (s.facts().isEmpty()) {
                return s.waitForAnswer();
            }
            return Leftovers.ofOldOwner(s, s.facts().get())
                    .or(() -> releaseServices(s))
                    .or(() -> releaseSecrets(s))
                    .or(() -> s.namespace()
                            .get(Kind.SECRET, TakeoverRecord.keptUsers(record.cluster()))
                            .filter(users -> !RealmFiles.withoutInternal(users).equals(users))
                            .map(users -> new Step.Write(
                                    "Remove ECK's own users from " + users, RealmFiles.withoutInternal(users))))
                    .orElseGet(() -> new Step.Write(
                            "Remove spec.takeover and the old authority from " + cluster,
                            Preparation.completed(cluster, record)));
        }
        if (!cluster.isObserved()) {
            return new Step.Wait("the operator to take charge of " + cluster);
        }
        return s.namespace()
                .get(Kind.SECRET, TakeoverRecord.oldAuthorities(record.cluster()))
                .map(Cleanup::delete)
                .orElseGet(() -> TakeoverPlan.enter(s, Phase.FINISHED, "Record that the takeover is finished"));
    }

    private static Optional<Step> releaseServices(Situation s) {
        return s.record().addresses().stream()
                .filter(address -> !address.namesPods())
                .flatMap(address -> s.namespace().get(Kind.SERVICE, address.service()).stream())
                .filter(service -> service.at("/metadata/ownerReferences")
                        .findValuesAsText("kind")
                        .contains(Kind.ECK.toString()))
                .findFirst()
                .map(service -> new Step.Write(
                        "Keep " + service + ": remove its owner reference",
                        service.with(json -> json.withObject("/metadata").remove("ownerReferences"))));
    }

    /** Applications mount these two. */
    private static Optional<Step> releaseSecrets(Situation s) {
        return Stream.of("-es-elastic-user", "-es-http-certs-public")
                .filter(suffix -> s.record().sourceKind() == SourceKind.ECK)
                .flatMap(suffix -> s.namespace().get(Kind.SECRET, s.record().sourceName() + suffix).stream())
                .filter(secret -> OWNER_LABELS_OF_ECK.stream().anyMatch(secret.labels()::containsKey)
                        || !secret.at("/metadata/ownerReferences").isEmpty())
                .findFirst()
                .map(secret ->
                        new Step.Write("Keep " + secret + ": remove the labels of its owner", secret.with(json -> {
                            json.withObject("/metadata/labels").remove(OWNER_LABELS_OF_ECK);
                            json.withObject("/metadata").remove("ownerReferences");
                        })));
    }

    /** The record is deleted last. */
    private static Step undo(Situation s) {
        TakeoverRecord record = s.record();
        return OldNodes.seeds(s, false)
                .or(() -> s.cluster()
                        .filter(cluster -> Preparation.isOurs(cluster, record) && !cluster.isDeleting())
                        .map(Cleanup::delete))
                .or(() -> record.nodes().stream()
                        .filter(node -> VolumeSteps.mayDeleteNewClaim(s, node))
                        .flatMap(node -> s.claim(Side.NEW, node).filter(claim -> !claim.isDeleting()).stream())
                        .findFirst()
                        .map(Cleanup::delete))
                .or(() -> Stream.of(Kind.values())
                        .flatMap(kind -> s.namespace().all(kind).stream())
                        .filter(object -> object.at("/metadata/ownerReferences")
                                .valueStream()
                                .anyMatch(owner -> owner.path("kind").asText().equals(Kind.CLUSTER.toString())
                                        && owner.path("name").asText().equals(record.cluster())))
                        .findFirst()
                        .map(object -> new Step.Wait("Kubernetes to delete " + object)))
                .or(() -> copies(s.namespace(), record.cluster()).stream()
                        .findFirst()
                        .map(Cleanup::delete))
                .orElseGet(() -> delete(s.namespace()
                        .get(Kind.CONFIG_MAP, TakeoverRecord.name(record.cluster()))
                        .orElseThrow()));
    }

    /** The Secrets and ConfigMaps that a takeover has created, except its record. */
    public static List<KubeObject> copies(Namespace namespace, String cluster) {
        return Stream.of(Kind.SECRET, Kind.CONFIG_MAP)
                .flatMap(kind -> namespace.all(kind).stream())
                .filter(object ->
                        cluster.equals(object.labels().get(TakeoverRecord.LABEL)) && !TakeoverRecord.isStoredIn(object))
                .toList();
    }

    /** Whether nothing uses the copies: there is no record, no ElasticCluster and no claim of this name. */
    public static boolean hasNotBegun(Namespace namespace, String cluster) {
        return namespace.get(Kind.CLUSTER, cluster).isEmpty()
                && namespace.get(Kind.CONFIG_MAP, TakeoverRecord.name(cluster)).isEmpty()
                && namespace.all(Kind.CLAIM).stream()
                        .noneMatch(claim -> cluster.equals(claim.labels().get(Labels.CLUSTER)));
    }

    private static Step delete(KubeObject object) {
        return new Step.Delete("Delete " + object, object);
    }
}
