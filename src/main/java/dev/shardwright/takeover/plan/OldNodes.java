package dev.shardwright.takeover.plan;

import dev.shardwright.certificates.CertificateInfo;
import dev.shardwright.kubernetes.Digest;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.takeover.objects.DataKey;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.PemBlocks;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.takeover.plan.TakeoverRecord.TrustFile;
import dev.shardwright.takeover.source.SourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets the old nodes of a rolling takeover trust and find the new ones, by files that they read without a restart. */
final class OldNodes {
    private OldNodes() {}

    /** The operator's authorities for transport, except those that the old nodes have always trusted. */
    static List<String> newAuthorities(Situation s) {
        String old = s.record().trust().stream().map(TrustFile::original).collect(Collectors.joining("\n"));
        return PemBlocks.without(PemBlocks.of(published(s).orElse("")), old);
    }

    static Optional<String> published(Situation s) {
        return new DataKey(Kind.SECRET, Names.transportAuthority(s.record().cluster()), "ca.crt").text(s.namespace());
    }

    static Optional<Step> trust(Situation s) {
        return changeFiles(s, "Add the operator's authority for transport to ", (file, text) -> {
            List<String> missing = PemBlocks.without(newAuthorities(s), text);
            return missing.isEmpty() ? text : text.stripTrailing() + "\n" + String.join("\n", missing) + "\n";
        });
    }

    /** If another client has replaced the authorities in the meantime, its ones stay. */
    static Optional<Step> distrust(Situation s) {
        return changeFiles(s, "Remove the operator's authority from ", (file, text) -> {
            List<String> present = PemBlocks.of(text);
            List<String> others = PemBlocks.without(present, String.join("\n", newAuthorities(s)));
            if (others.size() == present.size()) {
                return text;
            }
            return others.equals(PemBlocks.of(file.original())) ? file.original() : String.join("\n", others) + "\n";
        });
    }

    private static Optional<Step> changeFiles(Situation s, String what, BiFunction<TrustFile, String, String> change) {
        return s.record().trust().stream()
                .flatMap(file -> change(s, file.key(), what, text -> change.apply(file, text)).stream())
                .findFirst();
    }

    private static Optional<Step> change(Situation s, DataKey key, String what, Function<String, String> change) {
        return s.namespace().get(key.kind(), key.name()).flatMap(object -> object.data(key.key())
                .filter(text -> !change.apply(text).equals(text))
                .map(text -> new Step.Write(what + key, object.withData(key.key(), change.apply(text)))));
    }

    /** No node stops before each old node has the new authority in its file. */
    static Optional<Step> awaitTrust(Situation s) {
        if (s.record().fullStop()) {
            return Optional.empty();
        }
        List<String> serials = PemBlocks.of(published(s).orElseThrow()).stream()
                .flatMap(pem -> CertificateInfo.parse(pem).stream())
                .map(CertificateInfo::serial)
                .toList();
        String mark = Digest.shortOf(serials);
        List<Node> lacking = s.record().nodes().stream()
                .filter(node -> !s.serialsOf().apply(node.before().pod()).containsAll(serials))
                .toList();
        // After a change of a pod, the kubelet updates its mounted Secrets at once instead of within a minute.
        return lacking.stream()
                .flatMap(node -> s.pod(Side.OLD, node).stream())
                .filter(pod -> !mark.equals(pod.annotations().get(Labels.SECRETS_CHANGED)))
                .findFirst()
                .<Step>map(pod -> new Step.Write(
                        "Let Kubernetes update the files of " + pod, pod.withAnnotation(Labels.SECRETS_CHANGED, mark)))
                .or(() -> lacking.stream()
                        .findFirst()
                        .map(node -> new Step.Wait(node.before().pod() + " to have the operator's authority")));
    }

    /** ECK lists the IP addresses of its master pods, and updates them only while it manages the cluster. */
    static Optional<Step> seeds(Situation s, boolean wanted) {
        TakeoverRecord record = s.record();
        if (record.sourceKind() != SourceKind.ECK) {
            return Optional.empty();
        }
        List<String> hosts = new ArrayList<>(record.seedHosts());
        hosts.add(Names.nodesService(record.cluster()) + "." + s.namespace().name() + ".svc");
        DataKey key = new DataKey(Kind.CONFIG_MAP, record.sourceName() + "-es-unicast-hosts", "unicast_hosts.txt");
        // After a way back, the IP addresses are outdated until ECK runs again. So the old Services stay in the list.
        List<String> listed = wanted ? hosts : record.seedHosts();
        return change(s, key, "Update the seed hosts in ", text -> Stream.concat(
                        text.lines().filter(line -> !hosts.contains(line)), listed.stream())
                .collect(Collectors.joining("\n")));
    }
}
