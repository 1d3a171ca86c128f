package dev.shardwright.cli.takeover;

import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.cli.convert.Conversion;
import dev.shardwright.cli.convert.Converter;
import dev.shardwright.cli.convert.source.InvalidManifestException;
import dev.shardwright.cli.kubeconfig.PodLogin;
import dev.shardwright.cli.takeover.access.KubernetesFailure;
import dev.shardwright.cli.takeover.access.PodLogins;
import dev.shardwright.cli.takeover.access.TakeoverObserver;
import dev.shardwright.cli.takeover.access.Time;
import dev.shardwright.cli.takeover.client.TakeoverApi;
import dev.shardwright.cli.takeover.kibana.KibanaStart;
import dev.shardwright.cli.takeover.objects.Data;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.Namespace;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import dev.shardwright.cli.takeover.objects.Pods;
import dev.shardwright.cli.takeover.plan.Outline;
import dev.shardwright.cli.takeover.plan.TakeoverPreparation;
import dev.shardwright.cli.takeover.plan.TakeoverRecord;
import dev.shardwright.cli.takeover.preflight.Choices;
import dev.shardwright.cli.takeover.preflight.PreflightFindings;
import dev.shardwright.cli.takeover.preflight.SourceFacts;
import dev.shardwright.cli.takeover.preflight.TakeoverPreflight;
import dev.shardwright.cli.takeover.source.NodeSet;
import dev.shardwright.cli.takeover.source.Source;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks a source, and stores what a takeover needs. The record is written last: with it, the takeover has begun. */
record TakeoverStart(TakeoverObserver observer, Time time, TakeoverRequest request, Output output) {

    /** The result is empty if the takeover has begun. */
    Optional<ExitCode> of(Source source, Namespace namespace) {
        Map<String, List<PodLogin>> logins = logins(source, namespace);
        KibanaStart kibanas = new KibanaStart(observer.kubernetes(), facts(source, namespace, logins));
        TakeoverPreflight preflight = kibanas.preflight();
        if (request.mode() == TakeoverRequest.Mode.PRINT_RESOURCE
                && preflight.record().isPresent()) {
            output.resource(preflight.record().get());
            return Optional.of(ExitCode.DONE);
        }
        PreflightFindings findings = preflight.findings();
        if (source.front(namespace).security().isEnabled()) {
            new LoginChecks(source, namespace, request.choices(), request.commands())
                    .obstacles(askEachPod(namespace, logins))
                    .forEach(findings::obstacle);
        }
        Rights.missingForWriting(observer.kubernetes()).forEach(findings::obstacle);
        if (observer.kubernetes().hasOperator().equals(Optional.of(false))) {
            findings.obstacle(
                    "The operator does not run: no replica holds the Lease shardwright-operator. Install it first.");
        }
        preflight.record().ifPresent(record -> validate(record, findings));

        output.line("Source: " + source + ", "
                + source.sets().stream().mapToInt(NodeSet::replicas).sum() + " nodes in namespace " + namespace.name());
        output.findings("Notes", findings.notes());
        output.findings("Changes", findings.changes());
        if (request.mode() == TakeoverRequest.Mode.DRY_RUN) {
            preflight
                    .record()
                    .ifPresent(record -> output.list(
                            "Steps",
                            Stream.of(
                                            Stream.concat(kibanas.secrets().stream(), preflight.copies().stream())
                                                    .map(copy -> "Create " + Metadata.title(copy))
                                                    .toList(),
                                            List.of("Record the takeover in ConfigMap "
                                                    + TakeoverRecord.name(record.cluster())),
                                            Outline.steps(record))
                                    .flatMap(List::stream)
                                    .toList()));
        }
        if (!findings.obstacles().isEmpty()) {
            return Optional.of(output.refuse(findings.obstacles()));
        }
        if (request.mode() != TakeoverRequest.Mode.RUN) {
            output.line("There are no obstacles. Nothing was changed.");
            return Optional.of(ExitCode.DONE);
        }
        for (Secret secret : kibanas.secrets()) {
            observer.kubernetes().of(secret).write(secret);
            output.progress("Create " + Metadata.title(secret));
        }
        store(preflight, namespace);
        return Optional.empty();
    }

    private Map<String, List<PodLogin>> logins(Source source, Namespace namespace) {
        Optional<String> password = request.choices().password(source.front(namespace));
        Map<String, List<PodLogin>> logins = new LinkedHashMap<>();
        for (NodeSet set : source.sets()) {
            List<PodLogin> login =
                    List.of(PodLogins.ofOld(set, password, request.choices().httpTrust()));
            set.podNames().forEach(pod -> logins.put(pod, login));
        }
        return logins;
    }

    private Map<String, Reply<?>> askEachPod(Namespace namespace, Map<String, List<PodLogin>> logins) {
        Map<String, Reply<?>> replies = new LinkedHashMap<>();
        logins.forEach((pod, login) -> {
            if (namespace.get(Kind.POD, pod).filter(Pods::isRunning).isPresent()) {
                replies.put(pod, observer.ask(namespace, pod, login, TakeoverApi::certificateSerials));
            }
        });
        return replies;
    }

    private SourceFacts facts(Source source, Namespace namespace, Map<String, List<PodLogin>> logins) {
        Choices choices = request.choices();
        TakeoverObserver.Contact contact = observer.contact(namespace, logins);
        return new SourceFacts(
                source,
                namespace,
                choices,
                convert(source, namespace),
                contact.reply(),
                ask(contact, TakeoverApi::inventory),
                ask(contact, TakeoverApi::reservedUsers),
                choices.withoutSnapshot() ? Reply.answer(Optional.empty()) : ask(contact, TakeoverApi::newestSnapshot),
                time.now(),
                request.commands());
    }

    /** If the conversion fails, the user can still give a resource. */
    private Conversion convert(Source source, Namespace namespace) {
        try {
            return Converter.convert(SourceFacts.documents(source, namespace));
        } catch (InvalidManifestException e) {
            output.err().println("The source cannot be converted: " + e.getMessage());
            return Converter.convert(List.of());
        }
    }

    private static <T> Reply<T> ask(TakeoverObserver.Contact contact, Function<TakeoverApi, Reply<T>> question) {
        return contact.reply().then(any -> question.apply(contact.api().orElseThrow()));
    }

    private void validate(TakeoverRecord record, PreflightFindings findings) {
        try {
            observer.kubernetes().tryCreate(TakeoverPreparation.withoutNodes(record));
            observer.kubernetes().tryCreate(ObjectJson.asWritten(record.resource()));
        } catch (KubernetesFailure e) {
            if (e.isNotFound()) {
                findings.obstacle("The kind ElasticCluster is not installed. Install the operator first.");
            } else if (!e.isOutdated()) { // The check of the names has reported that it exists.
                findings.obstacle("The API server refuses the ElasticCluster: " + e.getMessage()
                        + ". Correct the output of --print-resource, and name it with --file.");
            }
        }
    }

    private void store(TakeoverPreflight preflight, Namespace namespace) {
        for (HasMetadata copy : preflight.copies()) {
            Optional<HasMetadata> earlier = namespace.stored(copy);
            HasMetadata wanted = earlier.isPresent() ? Data.withContentOf(earlier.get(), copy) : copy;
            if (!earlier.equals(Optional.of(wanted))) {
                observer.kubernetes().write(wanted);
                output.progress("Create " + Metadata.title(copy));
            }
        }
        TakeoverRecord record = preflight.record().orElseThrow();
        ConfigMap stored = record.storedIn(Data.newConfigMap(
                TakeoverRecord.name(record.cluster()), Map.of(TakeoverRecord.LABEL, record.cluster())));
        observer.kubernetes().write(stored);
        output.progress("Record the takeover in " + Metadata.title(stored));
    }
}
