package dev.shardwright.takeover.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.takeover.objects.Edits;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.Metadata;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.plan.TakeoverRecord.Phase;
import dev.shardwright.takeover.source.SourceKind;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps after the last node has moved. */
public final class Cleanup {
    /** ECK deletes the Secrets that have these labels together with its resource. */
    public static final List<String> OWNER_LABELS_OF_ECK = List.of(
            "eck.k8s.elastic.co/owner-kind", "eck.k8s.elastic.co/owner-name", "eck.k8s.elastic.co/owner-namespace");

    private Cleanup() {}

    static Step next(TakeoverState state) {
        return OldNodes.distrust(state).orElseGet(() -> state.to() == Side.NEW ? complete(state) : undo(state));
    }

    private static Step complete(TakeoverState state) {
        TakeoverRecord record = state.record();
        if (state.cluster().isEmpty()) {
            return new Step.Blocked("ElasticCluster " + record.cluster()
                    + " was deleted. Create it again: it adopts its claims." + " takeover --print-resource shows it.");
        }
        ElasticCluster cluster = state.cluster().get();
        if (Preparation.isOurs(cluster, record)) {
            if (state.facts().isEmpty()) {
                return state.waitForAnswer();
            }
            return Leftovers.ofOldOwner(state, state.facts().get())
                    .or(() -> releaseServices(state))
                    .or(() -> releaseSecrets(state))
                    .or(() -> state.namespace()
                            .get(Kind.SECRET, TakeoverRecord.keptUsers(record.cluster()))
                            .filter(users -> !RealmFiles.withoutInternal(users).equals(users))
                            .map(users -> new Step.Write(
                                    "Remove ECK's own users from " + Metadata.title(users), RealmFiles.withoutInternal(users))))
                    .orElseGet(() -> new Step.Write(
                            "Remove spec.takeover and the old authority from " + Metadata.title(cluster),
                            Preparation.completed(cluster, record)));
        }
        if (!Metadata.isObserved(cluster)) {
            return new Step.Wait("the operator to take charge of " + Metadata.title(cluster));
        }
        return state.namespace()
                .get(Kind.SECRET, TakeoverRecord.oldAuthorities(record.cluster()))
                .map(Cleanup::delete)
                .orElseGet(() -> TakeoverPlan.enter(state, Phase.FINISHED, "Record that the takeover is finished"));
    }

    private static Optional<Step> releaseServices(TakeoverState state) {
        return state.record().addresses().stream()
                .filter(address -> !address.namesPods())
                .flatMap(address -> state.namespace().get(Kind.SERVICE, address.service()).stream())
                .filter(service -> !Metadata.owners(service, Kind.ECK).isEmpty())
                .findFirst()
                .map(service -> new Step.Write(
                        "Keep " + Metadata.title(service) + ": remove its owner reference",
                        Edits.copy(service, copy -> copy.getMetadata().getOwnerReferences().clear())));
    }

    /** Applications mount ECK's Secrets with the password and with the public certificate, so these must stay. */
    private static Optional<Step> releaseSecrets(TakeoverState state) {
        return Stream.of("-es-elastic-user", "-es-http-certs-public")
                .filter(suffix -> state.record().sourceKind() == SourceKind.ECK)
                .flatMap(suffix -> state.namespace().get(Kind.SECRET, state.record().sourceName() + suffix).stream())
                .filter(secret -> OWNER_LABELS_OF_ECK.stream().anyMatch(Metadata.labels(secret)::containsKey)
                        || !secret.getMetadata().getOwnerReferences().isEmpty())
                .findFirst()
                .map(secret ->
                        new Step.Write("Keep " + Metadata.title(secret) + ": remove the labels of its owner", Edits.copy(secret, copy -> {
                            OWNER_LABELS_OF_ECK.forEach(Metadata.labels(copy)::remove);
                            copy.getMetadata().getOwnerReferences().clear();
                        })));
    }

    /** The record is deleted last. */
    private static Step undo(TakeoverState state) {
        TakeoverRecord record = state.record();
        return OldNodes.seeds(state, false)
                .or(() -> state.cluster()
                        .filter(cluster -> Preparation.isOurs(cluster, record) && !cluster.isMarkedForDeletion())
                        .map(Cleanup::delete))
                .or(() -> record.nodes().stream()
                        .filter(node -> VolumeSteps.mayDeleteNewClaim(state, node))
                        .flatMap(node -> state.claim(Side.NEW, node).filter(claim -> !claim.isMarkedForDeletion()).stream())
                        .findFirst()
                        .map(Cleanup::delete))
                .or(() -> state.namespace().all(Kind.OF_STEPS).stream()
                        .filter(object -> Metadata.owners(object, Kind.CLUSTER).contains(record.cluster()))
                        .findFirst()
                        .map(object -> new Step.Wait("Kubernetes to delete " + Metadata.title(object))))
                .or(() -> copies(state.namespace(), record.cluster()).stream()
                        .findFirst()
                        .map(Cleanup::delete))
                .orElseGet(() -> delete(state.namespace()
                        .get(Kind.CONFIG_MAP, TakeoverRecord.name(record.cluster()))
                        .orElseThrow()));
    }

    /** Returns the Secrets and ConfigMaps that a takeover has created, except its record. */
    public static List<HasMetadata> copies(Namespace namespace, String cluster) {
        return namespace.all(List.of(Kind.SECRET, Kind.CONFIG_MAP)).stream()
                .filter(object ->
                        cluster.equals(Metadata.labels(object).get(TakeoverRecord.LABEL)) && !(object instanceof ConfigMap map && TakeoverRecord.isStoredIn(map)))
                .toList();
    }

    /** Whether nothing uses the copies: there is no record, no ElasticCluster and no claim of this name. */
    public static boolean hasNotBegun(Namespace namespace, String cluster) {
        return namespace.get(Kind.CLUSTER, cluster).isEmpty()
                && namespace.get(Kind.CONFIG_MAP, TakeoverRecord.name(cluster)).isEmpty()
                && namespace.all(Kind.CLAIM).stream()
                        .noneMatch(claim -> cluster.equals(Metadata.labels(claim).get(Labels.CLUSTER)));
    }

    private static Step delete(HasMetadata object) {
        return new Step.Delete("Delete " + Metadata.title(object), object);
    }
}
