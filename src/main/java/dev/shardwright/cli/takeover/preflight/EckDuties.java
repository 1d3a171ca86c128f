package dev.shardwright.cli.takeover.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cli.convert.eck.EckDependent;
import dev.shardwright.cli.takeover.client.ClusterInventory;
import dev.shardwright.cli.takeover.client.ClusterInventory.KeyOwner;
import dev.shardwright.cli.takeover.client.ClusterInventory.License;
import dev.shardwright.cli.takeover.objects.Data;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.plan.RealmFiles;
import dev.shardwright.cli.takeover.source.Source;
import dev.shardwright.cli.takeover.source.SourceKind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Names what ECK does for a cluster all the time, and what nobody does after a takeover. */
record EckDuties(SourceFacts facts, PreflightFindings findings) {
    static void check(SourceFacts facts, PreflightFindings findings) {
        if (facts.source().kind() != SourceKind.ECK) {
            return;
        }
        EckDuties duties = new EckDuties(facts, findings);
        facts.inventory().asOptional().ifPresent(inventory -> {
            duties.license(inventory.license());
            duties.ownKeys(inventory);
        });
        duties.associations();
        duties.autoscalers();
        facts.secretOfEck("keystore-password")
                .ifPresent(
                        secret -> findings.change(
                                "ECK protects the keystore with a password, as FIPS mode requires."
                                        + " The operator's keystore has none. Turn FIPS mode off first, or move the data with a Migration."));
    }

    private void license(Reply<License> reply) {
        String remedy = " When it has ended, paid features stop working, and no node restarts. "
                + EckDependent.LICENSE_ADVICE + ".";
        if (facts.choices()
                .resource()
                .filter(given -> given.at("/spec/license").has("secretName"))
                .isPresent()) {
            findings.note(
                    "ECK no longer renews the license. After the takeover, the operator installs that of spec.license.");
            return;
        }
        switch (reply) {
            case Reply.Failure<License> failure ->
                findings.change("ECK no longer renews a paid license, and the license cannot be read: "
                        + failure.message() + remedy);
            case Reply.Answer<License>(var license) -> {
                if (!license.type().equals("basic")) {
                    findings.change(
                            "The " + license.type() + " license stays in the cluster, but ECK no longer renews it."
                                    + license.end()
                                            .map(end -> " It ends on " + end + ".")
                                            .orElse("") + remedy);
                }
            }
        }
    }

    private void ownKeys(ClusterInventory inventory) {
        long keys = inventory.keyOwners().asOptional().orElse(List.of()).stream()
                .filter(owner -> RealmFiles.isInternal(owner.user()))
                .mapToLong(KeyOwner::keys)
                .sum();
        if (keys > 0) {
            findings.change(
                    "ECK has created API keys for AutoOps or for remote clusters (" + keys + "). They stay valid,"
                            + " and ECK no longer manages them. Configure these clients yourself, and revoke the keys that are left.");
        }
    }

    private void associations() {
        Set<String> clients = new TreeSet<>();
        facts.namespace().all(Kind.SECRET).forEach(secret -> addConnected(secret, clients));
        Stream.concat(Kind.ECK_CLIENTS.stream(), Stream.of(Kind.ECK))
                .flatMap(kind -> facts.namespace().all(kind).stream())
                .forEach(resource -> addReferring(resource, clients));
        if (!clients.isEmpty()) {
            findings.change("ECK connects " + String.join(", ", clients) + " to this cluster, and disconnects them when"
                    + " its resource is deleted. " + EckDependent.clientAdvice() + ". Do that before --finish.");
        }
    }

    /** ECK keeps a user or a token next to the cluster for each client, so this also finds those in other namespaces. */
    private void addConnected(Secret secret, Set<String> clients) {
        Map<String, String> labels = Metadata.labels(secret);
        if (!facts.source().name().equals(labels.get(Source.ECK_CLUSTER))
                || !Set.of("user", "service-account-token")
                        .contains(labels.getOrDefault("common.k8s.elastic.co/type", ""))
                || Data.text(secret, "name").isEmpty()) {
            return;
        }
        for (EckDependent kind : EckDependent.clients()) {
            String name = labels.get(kind.associationLabel("name"));
            if (name != null) {
                boolean sendsMonitoring =
                        labels.getOrDefault(kind.associationLabel("type"), "").endsWith("-monitoring");
                add(kind, labels.get(kind.associationLabel("namespace")) + "/" + name, sendsMonitoring, clients);
            }
        }
    }

    /** This also finds a client that ECK has not connected yet. The monitoring of the cluster itself ends anyway. */
    private void addReferring(GenericKubernetesResource resource, Set<String> clients) {
        JsonNode json = Json.tree(resource);
        EckDependent kind = EckDependent.of(json).orElseThrow();
        if (kind == EckDependent.Elasticsearch
                && Metadata.name(resource).equals(facts.source().name())) {
            return;
        }
        for (List<String> place : references(json)) {
            add(kind, facts.namespace().name() + "/" + Metadata.name(resource), place.contains("monitoring"), clients);
        }
    }

    /** The Kibanas of the cluster move with it, and remote clusters have their own check. */
    private static void add(EckDependent kind, String name, boolean sendsMonitoring, Set<String> clients) {
        if (sendsMonitoring || (kind != EckDependent.Kibana && kind != EckDependent.Elasticsearch)) {
            clients.add(kind + " " + name + (sendsMonitoring ? " (monitoring)" : ""));
        }
    }

    private List<List<String>> references(JsonNode resource) {
        return EckDependent.references(
                resource,
                "elasticsearchRef",
                facts.namespace().name(),
                facts.source().name());
    }

    private void autoscalers() {
        List<String> autoscalers = facts.namespace().all(Kind.ECK_AUTOSCALER).stream()
                .filter(scaler -> !references(Json.tree(scaler)).isEmpty())
                .map(Metadata::title)
                .toList();
        if (!autoscalers.isEmpty()) {
            findings.change(ShortList.of(autoscalers) + " no longer changes the nodes. Delete it after the takeover. "
                    + EckDependent.ElasticsearchAutoscaler.advice() + ".");
        }
    }
}
