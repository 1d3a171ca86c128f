package dev.shardwright.cli.takeover.kibana;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.base.certificates.CertificateInfo;
import dev.shardwright.base.certificates.SuppliedCertificate;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.util.Json;
import dev.shardwright.cli.convert.Conversion;
import dev.shardwright.cli.convert.Converter;
import dev.shardwright.cli.convert.source.InvalidManifestException;
import dev.shardwright.cli.convert.source.Warning;
import dev.shardwright.cli.takeover.objects.CommandLines;
import dev.shardwright.cli.takeover.objects.Data;
import dev.shardwright.cli.takeover.objects.HelmReleases;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.Namespace;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import dev.shardwright.cli.takeover.objects.Policies;
import dev.shardwright.cli.takeover.objects.Selectors;
import dev.shardwright.cli.takeover.plan.InterferenceRule;
import dev.shardwright.cli.takeover.plan.KibanaMove;
import dev.shardwright.cli.takeover.plan.TakeoverRecord;
import dev.shardwright.cli.takeover.preflight.PreflightFindings;
import dev.shardwright.cli.takeover.preflight.SourceFacts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Proposes the new Kibana for an old one, and says what changes. It is a pure function. */
final class KibanaProposal {
    static final String WAY_OUT = " Or add --without-kibana to leave Kibana as it is.";

    private final OldKibana old;
    private final SourceFacts facts;
    private final TakeoverRecord record;
    private final PreflightFindings findings;
    private final String namespace;
    private final CommandLines commands;
    private final List<Secret> secrets = new ArrayList<>();

    KibanaProposal(OldKibana old, SourceFacts facts, TakeoverRecord record, PreflightFindings findings) {
        this.old = old;
        this.facts = facts;
        this.record = record;
        this.findings = findings;
        this.namespace = old.namespace().name();
        this.commands = facts.commands().inNamespace(namespace);
    }

    /** Returns the Secrets that the new Kibana needs, besides that with the keys. */
    List<Secret> secrets() {
        return secrets;
    }

    /**
     * @param given the Kibana from the user's file
     * @param copies the objects that the takeover creates for the cluster
     */
    Optional<KibanaMove> propose(Optional<ObjectNode> given, KeptKeys keys, List<HasMetadata> copies) {
        Optional<ObjectNode> found = given.map(ObjectNode::deepCopy).or(this::converted);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode resource = found.get();
        resource.remove("status");
        resource.withObject("/metadata").retain("name", "labels", "annotations").put("namespace", namespace);
        KibanaMove move =
                new KibanaMove(old.isOfEck(), old.name(), !old.keys().equals(keys.current()), services(), resource);
        ObjectNode spec = resource.withObject("/spec");
        cluster(spec, copies);
        keys(spec, keys);
        certificate(move);
        names(move, keys);
        surroundings(move);
        availability(move);
        return Optional.of(move);
    }

    private Optional<ObjectNode> converted() {
        Stream<HasMetadata> named =
                old.namespace().all(List.of(Kind.CONFIG_MAP, Kind.SECRET, Kind.SERVICE_ACCOUNT)).stream();
        try {
            Conversion conversion = Converter.convertKibana(Stream.concat(Stream.of(old.definition()), named)
                    .map(Json::tree)
                    .toList());
            Warning.lines(conversion.warnings()).forEach(findings::change);
            return Optional.of(conversion.resources().getFirst());
        } catch (InvalidManifestException e) {
            findings.obstacle(old + " cannot be converted: " + e.getMessage() + ". Write a Kibana of this name, and add"
                    + " it to the file of --file." + WAY_OUT);
            return Optional.empty();
        }
    }

    private List<String> services() {
        List<String> names = new ArrayList<>();
        for (Service service : old.services()) {
            boolean isShared = old.namespace().all(Kind.DEPLOYMENT).stream()
                    .filter(other -> !old.deployment().equals(Optional.of(other)))
                    .anyMatch(other -> Selectors.matches(Selectors.of(service), OldKibana.podLabels(other)));
            if (isShared) {
                findings.change(Metadata.title(service) + " selects " + old
                        + " and other pods, so it keeps its selector." + " Let it select the new pods yourself.");
            } else {
                names.add(Metadata.name(service));
            }
        }
        return names;
    }

    private void cluster(ObjectNode spec, List<HasMetadata> copies) {
        Namespace own = facts.namespace();
        spec.remove(List.of("clusterRef", "external"));
        if (namespace.equals(own.name())) {
            spec.putObject("clusterRef").put("name", record.cluster());
            return;
        }
        spec.remove("userSecretSuffix");
        List<HasMetadata> known = new ArrayList<>(copies);
        known.addAll(own.all(Kind.SECRET));
        Optional<String> address =
                OldKibanaLogin.address(record, known, facts.source().services(own));
        String login = OldKibanaLogin.secretName(record, namespace);
        spec.putObject("external")
                .put("url", address.orElse("https://elasticsearch.invalid"))
                .put("credentialsSecretName", login);
        String cause = old + " is in another namespace than its cluster, so it uses that as an external one";
        if (address.isEmpty()) {
            findings.obstacle(cause + ", and checks its name. The cluster's certificate has no name such as <service>."
                    + own.name() + ".svc. Name one that has it in spec.http.tls.secretName." + WAY_OUT);
        } else if (record.resource()
                .at("/spec/http/tls/clientAuthentication")
                .asText()
                .equals("Required")) {
            findings.obstacle(cause + ", without a client certificate. Set spec.http.tls.clientAuthentication to"
                    + " Optional." + WAY_OUT);
        } else {
            findings.note(cause + ". Its user and a copy of the cluster's authority are in Secret " + login
                    + " there. Update ca.crt in it before the cluster gets another authority.");
        }
    }

    private void keys(ObjectNode spec, KeptKeys keys) {
        String secret = KeptKeys.secretName(record, namespace);
        spec.put("encryptionKeysSecretName", secret);
        if (!keys.earlier().isEmpty()
                && ObjectJson.entry(spec.path("secureSettings"), "secretName", secret)
                        .isMissingNode()) {
            ObjectNode reference = spec.withArray("secureSettings").addObject().put("secretName", secret);
            reference.putArray("entries").addObject().put("key", KibanaNames.EARLIER_KEYS);
        }
    }

    private void certificate(KibanaMove move) {
        JsonNode tls = move.resource().at("/spec/http/tls");
        if (old.hasTls() == tls.path("disabled").asBoolean()) {
            findings.obstacle("The clients of " + old + " use " + (old.hasTls() ? "https" : "http")
                    + ". Set spec.http.tls.disabled of the new Kibana to " + !old.hasTls()
                    + ", and change it afterwards.");
            return;
        }
        boolean isUsers = old.namespace()
                .get(Kind.SECRET, tls.path("secretName").asText())
                .filter(secret -> Data.text(secret, "tls.key").isPresent())
                .filter(secret -> HelmReleases.of(secret).isEmpty()
                        && !Metadata.name(secret).equals(keptCertificate(move)))
                .isPresent();
        if (!old.hasTls() || isUsers) {
            return;
        }
        Set<String> names = new LinkedHashSet<>();
        tls.path("subjectAltNames").forEach(name -> names.add(name.asText()));
        for (String service : move.services()) {
            names.addAll(List.of(service, service + "." + namespace, service + "." + namespace + ".svc"));
        }
        Map<String, String> files = old.certificate();
        Optional<CertificateInfo> info =
                Optional.ofNullable(files.get("tls.crt")).flatMap(CertificateInfo::parse);
        ObjectNode wanted = move.resource().withObject("/spec/http").putObject("tls");
        String trust = "ca.crt of Secret " + KibanaNames.httpCertificates(move.name());
        if (info.isEmpty() || isUnusable(files)) {
            wanted.set("subjectAltNames", Json.tree(names));
            findings.change(
                    "The certificate of " + old + " is not a valid one in PEM format, so the operator issues one."
                            + " Let its clients trust " + trust + ".");
            return;
        }
        wanted.put("secretName", keptCertificate(move));
        boolean isNextToCluster = namespace.equals(facts.namespace().name());
        Map<String, String> labels = isNextToCluster ? Map.of(TakeoverRecord.LABEL, record.cluster()) : Map.of();
        Secret copy = old.namespace()
                .get(Kind.SECRET, keptCertificate(move))
                .orElse(Data.newSecret(keptCertificate(move), labels));
        secrets.add(Data.with(copy, files));
        names.addAll(info.get().hosts());
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/spec/http/tls").putNull("secretName").set("subjectAltNames", Json.tree(names));
        findings.note("The clients of " + old + " get the same certificate. Nobody renews it, and it ends on "
                + info.get().notAfter() + ". Before that, let the operator issue one with the same names, and let the"
                + " clients trust " + trust + ":\n  "
                + commands.kubectl(
                        "patch", Kind.KIBANA.resource(), move.name(), "--type=merge", "-p", patch.toString()));
    }

    private boolean isUnusable(Map<String, String> files) {
        return SuppliedCertificate.of(
                        Optional.of(files.get("tls.crt")),
                        Optional.of(files.get("tls.key")),
                        Optional.ofNullable(files.get("ca.crt")))
                .forKibana()
                .problem(facts.now())
                .isPresent();
    }

    static String keptCertificate(KibanaMove move) {
        return move.name() + "-kept-kibana-certs";
    }

    /** A Kibana that the user has applied already is used as it is, if it has the same keys. */
    private void names(KibanaMove move, KeptKeys keys) {
        Namespace place = old.namespace();
        for (Kibana other : place.all(Kind.KIBANA)) {
            ClusterRef cluster = other.getSpec().clusterRef();
            boolean hasName = Metadata.name(other).equals(move.name());
            boolean hasCluster = cluster != null
                    && cluster.name().equals(record.cluster())
                    && namespace.equals(facts.namespace().name());
            boolean hasKeys = KeptKeys.secretOf(other).equals(KeptKeys.secretName(record, namespace))
                    || KeptKeys.of(other, place).first().equals(keys.first());
            if (hasName && !hasCluster && !(cluster == null && hasKeys)) {
                findings.obstacle(
                        "The operator's Kibana " + move.name() + " in namespace " + namespace + " shows another"
                                + " cluster. Give the new one another name in the output of --print-resource, and name that with --file.");
            } else if (hasCluster && !hasKeys) {
                findings.obstacle(
                        "The operator's Kibana " + Metadata.name(other) + " does not have the encryption keys of "
                                + old + ". Delete it: the takeover creates one with these keys.\n  "
                                + commands.kubectl("delete", Kind.KIBANA.resource(), Metadata.name(other)));
            }
        }
        String name = move.name();
        Stream<String> secretNames = Stream.of(
                KibanaNames.config(name),
                KibanaNames.authority(name),
                KibanaNames.httpCertificates(name),
                KibanaNames.user(place.get(Kind.KIBANA, name).orElseGet(() -> Kind.KIBANA.read(move.resource()))));
        Stream.<Stream<? extends HasMetadata>>of(
                        place.get(Kind.DEPLOYMENT, KibanaNames.deployment(name)).stream(),
                        place.get(Kind.SERVICE, KibanaNames.service(name)).stream(),
                        secretNames
                                .filter(secret -> move.resource().at("/spec").has("clusterRef")
                                        || !secret.equals(KibanaNames.user(name)))
                                .flatMap(secret -> place.get(Kind.SECRET, secret).stream()))
                .flatMap(objects -> objects)
                .filter(object -> !Metadata.owners(object, Kind.KIBANA).contains(name))
                .forEach(object -> findings.obstacle("Kibana " + name + " needs the name of " + Metadata.title(object)
                        + " in namespace " + namespace + ". Give it another name or a userSecretSuffix in the output of"
                        + " --print-resource, and name that with --file."));
    }

    private void surroundings(KibanaMove move) {
        Namespace place = old.namespace();
        Optional<String> tool = InterferenceRule.tracker(old.definition());
        if (tool.isPresent() && !facts.choices().gitOpsSuspended()) {
            findings.obstacle(tool.get() + " tracks " + old + ", and would start it again. Suspend its synchronization,"
                    + " without pruning, and add --gitops-suspended.");
        }
        String label = Labels.KIBANA + "=" + move.name();
        Map<String, String> ours = new TreeMap<>(Labels.ofKibana(move.name()));
        ours.putAll(ObjectJson.texts(move.resource().at("/spec/metadata/labels")));
        ours.putAll(ObjectJson.texts(move.resource().at("/spec/podTemplate/metadata/labels")));
        Predicate<LabelSelector> isLost =
                selector -> Selectors.matches(selector, old.podLabels()) && !Selectors.matches(selector, ours);
        Stream<HasMetadata> rules = Stream.concat(
                place.all(Kind.NETWORK_POLICY).stream()
                        .filter(policy -> Policies.podSelectors(policy).stream().anyMatch(isLost)),
                place.all(Kind.BUDGET).stream()
                        .filter(budget -> isLost.test(budget.getSpec().getSelector())));
        rules.forEach(rule -> findings.change(Metadata.title(rule) + " selects the pods of " + old
                + ", and not the new ones. Write the same rule for the label " + label + "."));
        for (HorizontalPodAutoscaler scaler : place.all(Kind.AUTOSCALER)) {
            CrossVersionObjectReference target = scaler.getSpec().getScaleTargetRef();
            Kind<?> kind = old.isOfEck() ? Kind.ECK_KIBANA : Kind.DEPLOYMENT;
            if (target.getName().equals(old.name())
                    && kind.is(Objects.toString(target.getApiVersion(), ""), target.getKind())) {
                findings.change(Metadata.title(scaler) + " scales " + old + ", and not the new one. Change its"
                        + " scaleTargetRef afterwards.");
            }
        }
        if (old.isOfEck()
                && place.get(Kind.SECRET, old.name() + "-kb-policy-config").isPresent()) {
            findings.change("A StackConfigPolicy has settings for " + old + ", and only ECK applies it. Add them to"
                    + " config or secureSettings of the new Kibana.");
        }
    }

    private void availability(KibanaMove move) {
        String ready = " until the new Kibana " + move.name() + " is ready";
        if (!old.hasPods()) {
            return;
        }
        if (hasTokenOfEck(old, facts)
                || !facts.source().front(facts.namespace()).security().isEnabled()) {
            findings.change(old + " cannot log in to the new nodes. It is unavailable from when the cluster's Service"
                    + " selects them" + ready + ", which starts after the last node has moved.");
        } else if (move.stopsFirst()) {
            findings.change(old + " does not have all the encryption keys of the new one, so it stops first. It is"
                    + " unavailable" + ready + ", and its users log in again.");
        } else {
            findings.note(old + " runs" + ready + ", with the same keys. It is available whenever its cluster is.");
        }
    }

    /** ECK gives such a token to the nodes in a file, which the new nodes do not have. */
    static boolean hasTokenOfEck(OldKibana old, SourceFacts facts) {
        return old.refersTo(facts.source(), facts.namespace().name())
                && old.setting("elasticsearch.serviceAccountToken").isPresent();
    }
}
