package dev.shardwright.cli.takeover.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.CertificateInfo;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.certificates.PeerCertificate;
import dev.shardwright.base.certificates.SuppliedCertificate;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.util.Json;
import dev.shardwright.cli.takeover.objects.Data;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.plan.TakeoverRecord;
import dev.shardwright.cli.takeover.source.NodeSecurity;
import dev.shardwright.cli.takeover.source.NodeSet;
import dev.shardwright.cli.takeover.source.Source;
import dev.shardwright.cli.takeover.source.SourceKind;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets clients of the HTTP port continue as they are, and prepares the change to a certificate that the operator renews:
 * that one gets the old names, and the Secrets that clients mount get its authority.
 */
final class KeptCertificate {
    private static final String AUTHORITY = "ca.crt";

    private final SourceFacts facts;
    private final ObjectNode spec;
    private final String cluster;
    private final PreflightFindings findings;
    private final NodeSecurity security;
    private final List<Secret> copies = new ArrayList<>();

    KeptCertificate(SourceFacts facts, ObjectNode resource, PreflightFindings findings) {
        this.facts = facts;
        this.spec = resource.withObject("/spec");
        this.cluster = resource.at("/metadata/name").asText();
        this.findings = findings;
        this.security = facts.front().security();
    }

    /** Completes spec.http.tls, and returns the Secrets to create for it. */
    List<Secret> addToResource() {
        checkTransport();
        boolean disabled = spec.at("/http/tls/disabled").asBoolean();
        if (!security.isEnabled()) {
            if (!disabled && !spec.at("/http/tls/secretName").isTextual()) {
                addNames();
            }
        } else if (!security.hasHttpTls()) {
            spec.withObject("/http").putObject("tls").put("disabled", true);
        } else if (disabled) {
            findings.obstacle(
                    "spec.http.tls.disabled: clients use https now. Remove the field, and set it after the takeover.");
        } else {
            continueTls();
        }
        return copies;
    }

    /** No client depends on the transport certificate. So one that goes with the old owner, or is refused, is not kept. */
    private void checkTransport() {
        String name = spec.at("/transport/tls/secretName").asText();
        if (name.isEmpty()) {
            return;
        }
        Secret secret = facts.usersSecret(name).orElse(null);
        Optional<String> refusal = secret == null
                ? Optional.of("it is missing or belongs to the old owner")
                : PeerCertificate.refusal(
                        Data.text(secret, "tls.crt"),
                        Data.text(secret, "tls.key"),
                        Data.text(secret, AUTHORITY),
                        new CertificateChecks(),
                        facts.now());
        refusal.ifPresent(why -> {
            spec.withObject("/transport").remove("tls");
            findings.change("The new nodes get a transport certificate from the operator, and not that in Secret "
                    + name + ": " + why + ". You can set spec.transport.tls.secretName after the takeover.");
        });
    }

    private void continueTls() {
        Optional<String> certificate = security.httpKey().isPresent() ? security.httpCertificate() : Optional.empty();
        Optional<Secret> own = facts.usersSecret(spec.at("/http/tls/secretName").asText());
        if (own.isPresent()) {
            if (!Data.text(own.get(), "tls.crt").equals(certificate)) {
                findings.change("The new nodes have the certificate in " + Metadata.title(own.get())
                        + ". Check that all clients trust it.");
            }
            // ECK has copied each renewal of the user's certificate to its public Secret.
            addTrustSecrets(publicSecretOfEck());
        } else if (certificate.isEmpty()) {
            issue();
            findings.change("The certificate for HTTP is not in PEM format, so the new nodes get one from the operator."
                    + " Let clients trust ca.crt of Secret " + Names.httpCertificates(cluster)
                    + ", or put the old one into a Secret and name it in spec.http.tls.secretName.");
        } else if (isFromUsersAuthority(certificate.get())) {
            issue();
            addTrustSecrets(mountedByClients());
            findings.note(
                    "The operator issues and renews the certificate for HTTP, with the same authority and names.");
        } else {
            keep(certificate.get());
        }
    }

    private void issue() {
        spec.withObject("/http/tls").remove("secretName");
        addNames();
    }

    private boolean isFromUsersAuthority(String certificate) {
        Secret secret = facts.usersSecret(
                        spec.at("/certificates/authoritySecretName").asText())
                .orElse(null);
        if (secret == null) {
            return false;
        }
        String files = Data.text(secret, "ca.key").isPresent() ? "ca." : "tls.";
        return CertificateAuthority.parse(
                        Data.text(secret, files + "crt").orElse(""),
                        Data.text(secret, files + "key").orElse(""))
                .filter(authority -> authority.hasIssued(certificate))
                .isPresent();
    }

    private void keep(String certificate) {
        Map<String, String> files = new TreeMap<>(
                Map.of("tls.crt", certificate, "tls.key", security.httpKey().orElseThrow()));
        security.httpAuthority().ifPresent(authority -> files.put(AUTHORITY, authority));
        String name = copy("http-certs", files);
        spec.withObject("/http/tls").put("secretName", name);
        addNames();
        List<String> trusted = addTrustSecrets(mountedByClients());
        if (trusted.isEmpty()) {
            trusted = addTrustSecrets(List.of(copy(
                    "http-authority", Map.of(AUTHORITY, security.httpAuthority().orElse(certificate)))));
        }
        Optional<SuppliedCertificate.Defect> defect = SuppliedCertificate.of(
                        Optional.of(certificate), security.httpKey(), security.httpAuthority())
                .problem(facts.now());
        if (defect.isPresent()) {
            findings.obstacle("The certificate for HTTP of " + facts.front() + " cannot be kept: "
                    + defect.get().message() + ". Renew it, or name another one in spec.http.tls.secretName.");
            return;
        }
        reportKept(certificate, name, trusted);
    }

    private void reportKept(String certificate, String secret, List<String> trusted) {
        Instant end = new CertificateChecks()
                .server(certificate, security.httpAuthority().orElse(certificate))
                .ends();
        String service = Names.httpService(cluster);
        boolean coversNewService = CertificateInfo.parse(certificate)
                .orElseThrow()
                .covers(service + "." + facts.namespace().name() + ".svc");
        findings.change(
                "Clients get the same certificate, from Secret " + secret + ". Nobody renews it, and it ends on "
                        + end + "." + (coversNewService ? "" : " It lacks the name of the new Service " + service + ".")
                        + " After the takeover, ca.crt in Secret " + String.join(", ", trusted)
                        + " also has the operator's authority. When all clients have read that, change to a certificate that"
                        + " the operator renews, with the old and the new names:\n  "
                        + facts.commands()
                                .kubectl(
                                        "patch",
                                        Kind.CLUSTER.resource(),
                                        cluster,
                                        "--type=merge",
                                        "-p",
                                        "{\"spec\":{\"http\":{\"tls\":{\"secretName\":null}}}}"));
    }

    /** Each pool of a chart can have a certificate with other names. */
    private void addNames() {
        Set<String> names = new LinkedHashSet<>(texts("subjectAltNames"));
        for (Service service : facts.source().services(facts.namespace())) {
            String inNamespace =
                    Metadata.name(service) + "." + facts.namespace().name();
            names.addAll(List.of(
                    Metadata.name(service), inNamespace, inNamespace + ".svc", inNamespace + ".svc.cluster.local"));
        }
        facts.source().sets().stream()
                .filter(set -> set.security().hasHttpTls())
                .flatMap(set -> set.security().httpCertificate().flatMap(CertificateInfo::parse).stream())
                .flatMap(info -> info.hosts().stream())
                .filter(LeafRequest::isName)
                .forEach(names::add);
        spec.withObject("/http/tls").set("subjectAltNames", Json.tree(names));
    }

    /** Returns all entries. One from a printed resource that was renamed names a copy that will not exist. */
    private List<String> addTrustSecrets(List<String> secrets) {
        List<String> all = Stream.concat(
                        texts("trustSecrets").stream()
                                .filter(name ->
                                        facts.namespace().get(Kind.SECRET, name).isPresent()),
                        secrets.stream())
                .distinct()
                .toList();
        if (all.isEmpty()) {
            spec.withObject("/http/tls").remove("trustSecrets");
        } else {
            spec.withObject("/http/tls").set("trustSecrets", Json.tree(all));
        }
        return all;
    }

    /** A chart has no Secret for clients, so they mount the one with the certificate of the nodes. */
    private List<String> mountedByClients() {
        if (facts.source().kind() == SourceKind.ECK) {
            return publicSecretOfEck();
        }
        List<Source> others = Source.in(facts.namespace()).stream()
                .filter(source -> !source.name().equals(facts.source().name()))
                .toList();
        return facts.namespace().all(Kind.SECRET).stream()
                .filter(secret -> facts.isOfOldOwner(secret) && !Data.isImmutable(secret))
                .filter(secret -> security.httpAuthority().isPresent()
                        && Data.text(secret, AUTHORITY).equals(security.httpAuthority()))
                .map(Metadata::name)
                .filter(name -> mounts(facts.source(), name) && others.stream().noneMatch(other -> mounts(other, name)))
                .toList();
    }

    private static boolean mounts(Source source, String secret) {
        return source.sets().stream()
                .map(NodeSet::podSpec)
                .flatMap(pod -> pod.getVolumes().stream())
                .anyMatch(volume -> volume.getSecret() != null
                        && secret.equals(volume.getSecret().getSecretName()));
    }

    private List<String> publicSecretOfEck() {
        return facts.secretOfEck("http-certs-public").map(Metadata::name).stream()
                .toList();
    }

    private List<String> texts(String field) {
        return spec.at("/http/tls/" + field).valueStream().map(JsonNode::asText).toList();
    }

    private String copy(String suffix, Map<String, String> texts) {
        String name = cluster + "-kept-" + suffix;
        copies.add(Data.with(Data.newSecret(name, Map.of(TakeoverRecord.LABEL, cluster)), texts));
        return name;
    }
}
