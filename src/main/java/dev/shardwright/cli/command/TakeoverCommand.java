package dev.shardwright.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.capacity.InvalidInputException;
import dev.shardwright.cli.kubeconfig.Kubeconfig;
import dev.shardwright.cli.kubectl.ConnectionOptions;
import dev.shardwright.cli.manifests.ManifestFiles;
import dev.shardwright.cli.takeover.ExitCode;
import dev.shardwright.cli.takeover.TakeoverRequest;
import dev.shardwright.cli.takeover.TakeoverRequest.Goal;
import dev.shardwright.cli.takeover.TakeoverRequest.Mode;
import dev.shardwright.cli.takeover.UserCluster;
import dev.shardwright.cli.takeover.objects.CommandLines;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.PemBlocks;
import dev.shardwright.cli.takeover.preflight.Choices;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.HelpOption;
import dev.shardwright.cli.terminal.Printable;
import dev.shardwright.cli.terminal.Terminal;
import dev.shardwright.cli.terminal.TextFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code takeover}. */
@Command(
        name = "takeover",
        customSynopsis = "kubectl shardwright takeover",
        description =
                "Moves a running cluster of ECK, Elastic's chart or Bitnami's chart to the operator, with its volumes."
                        + " It uses your kubeconfig. You can kill it at any time and run it again.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:finished",
            "1:there are obstacles or the login has failed, and nothing was changed",
            "2:the command line is not valid",
            "3:stopped on the way: run it again"
        })
final class TakeoverCommand implements Callable<Integer> {
    @Option(names = "--source", paramLabel = "NAME", description = "the cluster, if the namespace has several")
    String source;

    @Option(names = "--dry-run", description = "print the obstacles and all steps, and change nothing")
    boolean dryRun;

    @Option(names = "--full-stop", description = "stop all nodes at once, instead of one at a time")
    boolean fullStop;

    @Option(names = "--rollback", description = "move the nodes back to the old owner")
    boolean rollback;

    @Option(names = "--finish", description = "after the takeover: delete the old owner's objects, if none is in use")
    boolean finish;

    @Option(names = "--print-resource", description = "print the ElasticCluster, and change nothing")
    boolean printResource;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "your own ElasticCluster, instead of the derived one")
    String file;

    @Option(names = "--without-snapshot", description = "begin although there is no snapshot of the last 24 hours")
    boolean withoutSnapshot;

    @Option(
            names = "--without-kibana",
            description = "leave Kibana with its old owner; its encryption keys are still saved")
    boolean withoutKibana;

    @Option(names = "--accept-changes", description = "begin although something is different afterwards")
    boolean acceptChanges;

    @Option(names = "--gitops-suspended", description = "confirm that Argo CD or Flux does not apply the old objects")
    boolean gitOpsSuspended;

    @Option(
            names = "--gitops-removed",
            description = "for --finish: confirm that Argo CD or Flux no longer has the old objects")
    boolean gitOpsRemoved;

    @Option(
            names = "--password-secret",
            paramLabel = "NAME",
            description = "a Secret with the password of elastic in the key password")
    String passwordSecret;

    @Option(
            names = "--http-ca",
            paramLabel = "FILE",
            description = "the certificate of the old nodes or of their authority, in PEM format")
    String httpCa;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description =
                    "stop if one wait lasts longer, such as 90s, 6m or 1h; a plain number is minutes; default: 30m")
    String timeout = "30";

    @Mixin
    ConnectionOptions kubeconfig = new ConnectionOptions();

    @Mixin
    HelpOption help;

    private final Computer computer;
    private final Terminal terminal;

    TakeoverCommand(Computer computer) {
        this.computer = computer;
        this.terminal = computer.terminal();
    }

    @Override
    public Integer call() throws InterruptedException {
        Duration patience = TakeoverRequest.patience(timeout)
                .orElseThrow(() -> new InvalidInputException(
                        "--timeout must be at least 1 second, written as 90s, 6m, 1h30m or a number of minutes: "
                                + timeout));
        if (Stream.of(printResource, rollback, finish).filter(given -> given).count() > 1) {
            throw new InvalidInputException("use either --print-resource, --rollback or --finish");
        }
        if (kubeconfig.namespace != null && !kubeconfig.namespace.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
            throw new InvalidInputException("--namespace: " + kubeconfig.namespace + " is not the name of a namespace");
        }
        Optional<String> trust =
                Optional.ofNullable(httpCa).map(name -> TextFile.read(name, 1).text());
        if (trust.filter(pem -> PemBlocks.of(pem).isEmpty()).isPresent()) {
            throw new InvalidInputException("--http-ca: " + httpCa + " has no certificate in PEM format");
        }

        List<JsonNode> given = file == null ? List.of() : new ManifestFiles(List.of(file), terminal.in()).documents();
        Choices choices = new Choices(
                fullStop,
                withoutSnapshot,
                acceptChanges,
                gitOpsSuspended,
                Optional.ofNullable(file).map(name -> resource(name, given)),
                Optional.ofNullable(passwordSecret),
                trust,
                withoutKibana,
                given.stream()
                        .filter(document -> Kind.KIBANA.is(
                                document.path("apiVersion").asText(),
                                document.path("kind").asText()))
                        .map(ObjectNode.class::cast)
                        .toList());
        Goal goal = finish ? Goal.FINISH : rollback ? Goal.ROLLBACK : Goal.MOVE;
        Mode mode = printResource ? Mode.PRINT_RESOURCE : dryRun ? Mode.DRY_RUN : Mode.RUN;
        try {
            return new UserCluster(new Kubeconfig(computer, kubeconfig), Optional.ofNullable(kubeconfig.namespace))
                    .run(
                            new TakeoverRequest(
                                    Optional.ofNullable(source),
                                    mode,
                                    goal,
                                    gitOpsRemoved,
                                    patience,
                                    choices,
                                    commandLines()),
                            terminal.out(),
                            terminal.err())
                    .number();
        } catch (Kubeconfig.InvalidException e) {
            throw new InvalidInputException(e.getMessage());
        } catch (CommandFailure e) {
            computer.warn("takeover: " + Printable.oneLine(e.getMessage()));
            return ExitCode.REFUSED.number();
        }
    }

    private CommandLines commandLines() {
        List<String> connection = new ArrayList<>();
        addOption(connection, "--context", kubeconfig.context);
        addOption(connection, "--kubeconfig", kubeconfig.file);
        addOption(connection, "--as", kubeconfig.user);
        List<String> options = new ArrayList<>();
        addOption(options, "--source", source);
        addOption(options, "--http-ca", httpCa);
        List<String> program = Program.words(
                Path.of(System.getProperty("java.home")), System.getProperty("java.class.path"), System.getenv());
        return new CommandLines(program, connection, options);
    }

    private static void addOption(List<String> words, String name, Object value) {
        if (value != null) {
            words.addAll(List.of(name, value.toString()));
        }
    }

    private static ObjectNode resource(String name, List<JsonNode> documents) {
        List<ObjectNode> clusters = documents.stream()
                .filter(document -> document.path("kind").asText().equals("ElasticCluster"))
                .map(ObjectNode.class::cast)
                .toList();
        if (clusters.size() != 1
                || !clusters.getFirst().at("/metadata/name").isTextual()
                || !clusters.getFirst().at("/spec/nodePools").isArray()) {
            throw new InvalidInputException(
                    "--file: " + name + " must have one ElasticCluster with metadata.name and spec.nodePools");
        }
        return clusters.getFirst();
    }
}
