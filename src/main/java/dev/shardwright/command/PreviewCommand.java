package dev.shardwright.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.capacity.InvalidInputException;
import dev.shardwright.kibana.plan.VersionRule.ClusterState.Unknown;
import dev.shardwright.preview.Baseline;
import dev.shardwright.preview.Manifest;
import dev.shardwright.preview.Preview;
import dev.shardwright.preview.PreviewFailedException;
import dev.shardwright.preview.ResourceReport;
import dev.shardwright.preview.ResourceReportBuilder;
import dev.shardwright.preview.check.Previewer;
import dev.shardwright.preview.files.OldFiles;
import dev.shardwright.preview.live.LiveCluster;
import dev.shardwright.preview.output.Format;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code preview}: says what applying manifests would do. */
@Command(
        name = "preview",
        description = {
            "Says whether manifests are valid, what is lost, and which nodes restart or go if you apply them.",
            "It changes nothing. Without --against or --offline, it compares with the cluster of your kubeconfig."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:all was read, and nothing restarts or is lost; with --offline: valid",
            "1:there is no preview, for example because the cluster does not answer",
            "2:a manifest or the command line is not valid",
            "3:data or access is lost, nodes restart or go, or that is not known"
        },
        footer = {"", "See docs/preview.md"},
        usageHelpWidth = 110,
        sortOptions = false)
final class PreviewCommand implements Callable<Integer> {
    private static final int FAILED = 1;
    private static final int DISRUPTIVE = 3;

    private static final String WITH_CLUSTER =
            "resources that were removed from the files or renamed. Only --against finds their deletion";
    private static final String WITHOUT_CLUSTER = "what only the cluster shows: its health and shards, Secrets that are"
            + " not in the files, quotas, and whether Elasticsearch starts with the settings and the image";

    @Parameters(paramLabel = "FILE", description = "YAML or JSON, a directory, or - for standard input")
    List<String> names = new ArrayList<>();

    @Option(
            names = "--against",
            paramLabel = "OLD",
            description = "use no cluster, and compare with this file or directory; can be repeated")
    List<String> against = new ArrayList<>();

    @Option(names = "--offline", description = "use no cluster, and only check the files")
    boolean offline;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "text (default), markdown or json")
    Format format = Format.text;

    @Option(names = "--no-checklist", description = "leave out the warnings of docs/production-checklist.md")
    boolean withoutChecklist;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "for manifests without a namespace; default: that of the context")
    String namespace;

    @Option(
            names = "--kubectl",
            paramLabel = "PROGRAM",
            description = "builds kustomizations if there is no kustomize; default: kubectl")
    String kubectl = "kubectl";

    @Mixin
    KubeconfigOptions kubeconfig = new KubeconfigOptions();

    @Mixin
    HelpOption help;

    private final Terminal terminal;

    PreviewCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        checkOptions();
        // With an old directory, an empty one means that all its resources are deleted.
        PreviewInput input = new PreviewInput(names, terminal.in(), false, !against.isEmpty(), kubectl);
        Preview preview;
        try {
            preview = preview(input);
        } catch (PreviewFailedException e) {
            return fail(e.getMessage() + ". To use no cluster, add --offline or --against OLD");
        }
        terminal.out().writeBytes(format.write(preview).getBytes(UTF_8));
        if (terminal.out().checkError()) {
            return fail("the output could not be written completely");
        }
        return switch (preview.result()) {
            case Invalid -> RootCommand.INVALID_INPUT;
            case Disruptive, Unknown -> DISRUPTIVE;
            case NoRestart, Valid -> 0;
        };
    }

    private void checkOptions() {
        if (names.isEmpty()) {
            throw new InvalidInputException("a file is missing: name one, or - for standard input");
        }
        if (names.contains("-") && against.contains("-")) {
            throw new InvalidInputException("standard input can have the new or the old manifests, but not both");
        }
        if (!usesCluster() && (kubeconfig.file != null || kubeconfig.context != null)) {
            throw new InvalidInputException(
                    "--against and --offline use no cluster: remove them, or --kubeconfig and --context");
        }
        if (namespace != null && !namespace.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
            throw new InvalidInputException("--namespace: " + namespace + " is not the name of a namespace");
        }
        if (kubeconfig.file != null && !Files.isReadable(kubeconfig.file)) {
            throw new InvalidInputException("--kubeconfig: " + kubeconfig.file + " cannot be read");
        }
    }

    private boolean usesCluster() {
        return !offline && against.isEmpty();
    }

    private Preview preview(PreviewInput input) {
        Optional<PreviewInput> old = against.isEmpty()
                ? Optional.empty()
                : Optional.of(new PreviewInput(against, terminal.in(), true, true, kubectl));
        List<ResourceReport> reports = usesCluster() ? withCluster(input) : withFiles(input, old);
        List<String> skipped = UnreadInput.of(input, old);
        // A wrong path must not look like a change that is safe.
        if (reports.isEmpty()
                && !(usesCluster()
                        && Manifest.allIn(input.files.documents(), "").stream().anyMatch(Manifest::isSecret))) {
            throw new InvalidInputException(
                    input.skipped.isEmpty()
                            ? "no resource of Shardwright is in "
                                    + String.join(", ", names).replaceAll("^-$", "standard input")
                            : input.skipped.getFirst().why());
        }
        return new Preview(
                usesCluster() || old.isPresent(),
                reports,
                List.of(usesCluster() ? WITH_CLUSTER : WITHOUT_CLUSTER),
                skipped);
    }

    private List<ResourceReport> withCluster(PreviewInput input) {
        try (Baseline cluster = LiveCluster.connect(
                Optional.ofNullable(kubeconfig.file),
                Optional.ofNullable(kubeconfig.context),
                Optional.ofNullable(namespace))) {
            return reports(input, Manifest.allIn(input.files.documents(), cluster.defaultNamespace()), cluster);
        }
    }

    private List<ResourceReport> withFiles(PreviewInput input, Optional<PreviewInput> old) {
        String assumed = Objects.requireNonNullElse(namespace, "");
        Environments environments = new Environments(
                List.of(input.sources, old.map(side -> side.sources).orElse(List.of())), assumed);
        List<ResourceReport> all = new ArrayList<>();
        for (List<String> environment : environments.all()) {
            OldFiles baseline = old.map(side ->
                            OldFiles.of(environments.manifests(environment, side.sources), assumed, Instant.now()))
                    .orElseGet(() -> OldFiles.none(assumed, Instant.now()));
            reports(input, environments.manifests(environment, input.sources), baseline)
                    .forEach(report -> all.add(ResourceReportBuilder.builder(report)
                            .environment(String.join("/", environment))
                            .build()));
        }
        return all;
    }

    private List<ResourceReport> reports(PreviewInput input, List<Manifest> manifests, Baseline baseline) {
        FindingPlaces places = new FindingPlaces(input.files, manifests);
        return Previewer.reports(manifests, baseline, !withoutChecklist).stream()
                .map(places::addTo)
                .toList();
    }

    private int fail(String problem) {
        terminal.err().println("preview: " + RootCommand.oneLine(problem));
        return FAILED;
    }
}
