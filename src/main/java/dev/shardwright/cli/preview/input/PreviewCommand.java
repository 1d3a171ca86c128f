package dev.shardwright.cli.preview.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.base.capacity.InvalidInputException;
import dev.shardwright.cli.kubeconfig.Kubeconfig;
import dev.shardwright.cli.kubectl.ConnectionOptions;
import dev.shardwright.cli.preview.Baseline;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.Preview;
import dev.shardwright.cli.preview.PreviewFailedException;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.cli.preview.check.Previewer;
import dev.shardwright.cli.preview.files.OldFiles;
import dev.shardwright.cli.preview.input.Environments.Source;
import dev.shardwright.cli.preview.live.LiveCluster;
import dev.shardwright.cli.preview.output.Format;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.HelpOption;
import dev.shardwright.cli.terminal.Printable;
import dev.shardwright.cli.terminal.Terminal;
import java.io.File;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
        customSynopsis = "kubectl shardwright preview FILE...")
public final class PreviewCommand implements Callable<Integer> {
    private static final int FAILED = 1;
    private static final int INVALID = 2;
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
            names = "--kubectl",
            paramLabel = "PROGRAM",
            description = "builds kustomizations if there is no kustomize; default: kubectl")
    String kubectl = "kubectl";

    @Option(names = "--no-remote", description = "build no kustomization that can fetch an address or run git")
    boolean refusesRemote;

    @Mixin
    ConnectionOptions kubeconfig = new ConnectionOptions();

    @Mixin
    HelpOption help;

    private final Computer computer;
    private final Terminal terminal;

    public PreviewCommand(Computer computer) {
        this.computer = computer;
        this.terminal = computer.terminal();
    }

    @Override
    public Integer call() {
        checkOptions();
        PreviewInput input = read(names, false);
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
            case Invalid -> INVALID;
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
        if (!usesCluster() && !kubeconfig.words().isEmpty()) {
            throw new InvalidInputException(
                    "--against and --offline use no cluster: remove them, or --kubeconfig, --context and --as");
        }
        if (kubeconfig.namespace != null && !kubeconfig.namespace.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
            throw new InvalidInputException("--namespace: " + kubeconfig.namespace + " is not the name of a namespace");
        }
        if (kubeconfig.file != null && !Files.isReadable(kubeconfig.file)) {
            throw new InvalidInputException("--kubeconfig: " + kubeconfig.file + " cannot be read");
        }
    }

    private PreviewInput read(List<String> side, boolean isOld) {
        Kustomizations.Programs programs = new Kustomizations.Programs(
                computer.find("kustomize"),
                new File(kubectl).getParent() == null ? computer.find(kubectl) : Optional.of(kubectl));
        return new PreviewInput(
                side, terminal.in(), isOld, new PreviewInput.Options(!against.isEmpty(), programs, refusesRemote));
    }

    private boolean usesCluster() {
        return !offline && against.isEmpty();
    }

    private Preview preview(PreviewInput input) {
        Optional<PreviewInput> old = against.isEmpty() ? Optional.empty() : Optional.of(read(against, true));
        List<ResourceReport> reports = usesCluster() ? withCluster(input) : withFiles(input, old);
        List<String> skipped = new ArrayList<>(UnreadInput.of(input, old));
        old.ifPresent(side -> skipped.addAll(changedBases(input, side)));
        // A wrong path must not look like a change that is safe.
        if (reports.isEmpty() && !(usesCluster() && input.manifests("").stream().anyMatch(Manifest::isSecret))) {
            throw new InvalidInputException(
                    input.skipped.isEmpty()
                            ? "no resource of Shardwright is in "
                                    + String.join(", ", names).replaceAll("^-$", "standard input")
                            : input.skipped.getFirst().why());
        }
        return new Preview(
                usesCluster() || old.isPresent(),
                reports,
                Stream.concat(
                                UnreadInput.paths(input).stream(),
                                Stream.of(usesCluster() ? WITH_CLUSTER : WITHOUT_CLUSTER))
                        .toList(),
                skipped);
    }

    private List<ResourceReport> withCluster(PreviewInput input) {
        try (LiveCluster cluster =
                LiveCluster.connect(new Kubeconfig(computer, kubeconfig), Optional.ofNullable(kubeconfig.namespace))) {
            return reports(input, input.manifests(cluster.defaultNamespace()), cluster);
        }
    }

    private List<ResourceReport> withFiles(PreviewInput input, Optional<PreviewInput> old) {
        String assumed = Objects.requireNonNullElse(kubeconfig.namespace, "");
        old.ifPresent(side -> {
            input.addBasesDeployedIn(side);
            side.addBasesDeployedIn(input);
        });
        List<Source> earlier = old.map(side -> side.sources).orElse(List.of());
        Environments environments = new Environments(List.of(input.sources, earlier), assumed);
        DeployedPaths paths = new DeployedPaths(input.manifests(""), assumed);
        List<ResourceReport> all = new ArrayList<>();
        for (List<String> environment : environments.all()) {
            List<Source> before = environments.sources(environment, earlier);
            List<Source> after = environments.sources(environment, input.sources);
            paths.addTo(compared(input, before, after), before, after)
                    .forEach(report -> all.add(report.with()
                            .environment(String.join("/", environment))
                            .build()));
        }
        return all;
    }

    /**
     * Returns a line for each base whose own change is not shown to be harmless. The base can be deployed itself, and
     * the patches of an overlay can hide what happens there.
     */
    private List<String> changedBases(PreviewInput input, PreviewInput old) {
        DeployedPaths paths = new DeployedPaths(old.manifests(""), "");
        List<String> lines = new ArrayList<>();
        for (Source base : old.bases) {
            if (base.folder().toString().matches("(.*\\W)?_?bases?(\\W.*)?") && !paths.has(base.folder())) {
                continue;
            }
            List<Source> next = input.bases.stream()
                    .filter(other -> other.folder().equals(base.folder()))
                    .toList();
            Preview alone = new Preview(true, compared(input, List.of(base), next), List.of(), List.of());
            // A base that is not valid without its overlays is not deployed.
            if (alone.result() == Preview.Result.Disruptive || alone.result() == Preview.Result.Unknown) {
                lines.add("./" + base.folder() + " is a base, and its own change is not shown to be harmless."
                        + " If it is deployed itself, preview its folder");
            }
        }
        return lines;
    }

    private List<ResourceReport> compared(PreviewInput input, List<Source> before, List<Source> after) {
        String assumed = Objects.requireNonNullElse(kubeconfig.namespace, "");
        OldFiles baseline = against.isEmpty()
                ? OldFiles.none(Instant.now())
                : OldFiles.of(Source.manifests(before, assumed), Instant.now());
        return reports(input, Source.manifests(after, assumed), baseline);
    }

    private List<ResourceReport> reports(PreviewInput input, List<Manifest> manifests, Baseline baseline) {
        FindingPlaces places = new FindingPlaces(input.files, manifests);
        return Previewer.reports(manifests, baseline, !withoutChecklist).stream()
                .map(places::addTo)
                .toList();
    }

    private int fail(String problem) {
        terminal.err().println("preview: " + Printable.oneLine(problem));
        return FAILED;
    }
}
