package dev.shardwright.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.convert.text.YamlWriter;
import dev.shardwright.cli.kubectl.KubectlCall;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.KubectlJson;
import dev.shardwright.cli.kubectl.OperatorLeases;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.Age;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.PrivateFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import picocli.CommandLine.Command;

/** The command {@code report}. */
@Command(
        customSynopsis = "kubectl shardwright report [NAME]",
        description =
                "Without a NAME, it covers the namespace. Logs and most events are unchanged: read the archive before you send it.",
        footerHeading = "%nExamples:%n",
        footer = "  kubectl shardwright report search")
public final class ReportCommand extends KubectlCommand {
    private static final String OBJECTS =
            "statefulsets,deployments,pods,services,persistentvolumeclaims,poddisruptionbudgets,networkpolicies";
    private static final int ONLY_FOR_OWNER = 0b110_000_000;

    /**
     * Matches the events of a ClusterContent whose message is left out of the report. The event for an object that
     * Elasticsearch refuses has its answer, which can quote the body.
     */
    private static final Pattern QUOTES_BODY =
            Pattern.compile("( (?:InvalidSpec|NeedsNewIndex|ObjectRefused|ContentLeft) +clustercontent/[^ ]+).*");

    private final String name = "shardwright-report-" + Age.stamp(Instant.now());
    private final StringBuilder errors = new StringBuilder();
    private TarArchiveOutputStream archive;

    public ReportCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster, OwnKind.Kibana);
    }

    @Override
    protected int run(List<String> operands) {
        String selector = "app.kubernetes.io/managed-by=" + Names.OPERATOR;
        if (!operands.isEmpty()) {
            selector += "," + kubectl.read(target()).id().selector();
        }
        // The report notes each other error, and goes on.
        kubectl.requireLogin();
        String file = name + ".tar.gz";
        try (PrivateFolder folder = new PrivateFolder(computer)) {
            // A temporary file is only for its owner, and an interrupted run leaves no half archive.
            Path unfinished = Files.createTempFile(folder.file(""), "report", "");
            try (TarArchiveOutputStream tar =
                    new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(unfinished)))) {
                tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
                archive = tar;
                collect(selector);
            }
            Files.move(unfinished, computer.folder().resolve(file), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException | UncheckedIOException e) {
            throw new CommandFailure(file + " cannot be written: " + e, e);
        }
        computer.print(file + " contains resources, events and logs, and no values of Secrets.");
        if (!errors.isEmpty()) {
            computer.print("Some parts are missing: see errors.txt in it.");
        }
        computer.print(
                "Look at it before you send it: names of hosts and indices are in it, and logs are as the programs wrote them.");
        return 0;
    }

    private void collect(String selector) {
        ReportedFields fields = new ReportedFields();
        add("version.txt", output(kubectl, "version").output());
        add("hosts.txt", output(kubectl, "get", "nodes", "-o", "wide").output());
        String kinds = Stream.of(OwnKind.values()).map(OwnKind::type).collect(Collectors.joining(","));
        addYaml("resources.yaml", fields.of(json(kubectl, kinds), "resource"));
        addYaml("objects.yaml", fields.of(json(kubectl, "-l", selector, OBJECTS), "object"));
        // With this template, no value leaves kubectl.
        add(
                "secrets.txt",
                output(
                                kubectl,
                                "get",
                                "secrets",
                                "-o",
                                "go-template={{range .items}}{{.metadata.name}} ({{.type}}):{{range $key, $value := .data}} {{$key}}{{end}}{{\"\\n\"}}{{end}}")
                        .output());
        addEvents("events.txt", kubectl);
        addLogs("logs/", kubectl, json(kubectl, "pods", "-l", selector));
        for (String namespace : operatorNamespaces()) {
            UserKubectl there = kubectl.in(namespace);
            String folder = "operator/" + namespace + "/";
            JsonNode pods = json(there, "pods", "-l", OperatorLeases.POD_SELECTOR);
            addYaml(folder + "pods.yaml", fields.of(pods, "object"));
            addEvents(folder + "events.txt", there);
            String build = json(there, "lease", OperatorLeases.NAME, "--ignore-not-found")
                    .at("/metadata/annotations")
                    .path(OperatorLeases.BUILD)
                    .asText();
            add(folder + "version.txt", (build.isEmpty() ? "" : build + "\n").getBytes(UTF_8));
            addLogs(folder, there, pods);
        }
        add("errors.txt", errors.toString().getBytes(UTF_8));
    }

    /**
     * Returns the namespaces that have pods of the operator. For a user without permission for all namespaces, it
     * returns this one and the usual one, where that user can still find the operator.
     */
    private List<String> operatorNamespaces() {
        return kubectl.get("pods", "-A", "-l", OperatorLeases.POD_SELECTOR)
                .optionalItems()
                .map(pods ->
                        pods.stream().map(pod -> pod.at("/metadata/namespace").asText()))
                .orElseGet(() -> Stream.of(kubectl.currentNamespace(), OperatorLeases.USUAL_NAMESPACE))
                .distinct()
                .toList();
    }

    private void addEvents(String file, UserKubectl place) {
        String table = output(place, "get", "events", "--sort-by=.lastTimestamp", "-o", "wide")
                .text();
        add(
                file,
                QUOTES_BODY
                        .matcher(table)
                        .replaceAll("$1   " + ReportedFields.REMOVED)
                        .getBytes(UTF_8));
    }

    /** One file for each pod, and one for containers that ran in it before. */
    private void addLogs(String folder, UserKubectl place, JsonNode pods) {
        for (JsonNode pod : pods.path("items")) {
            addLog(folder, place, KubectlJson.name(pod), false);
            if (pod.at("/status/containerStatuses")
                    .valueStream()
                    .anyMatch(container -> container.path("restartCount").asInt() > 0)) {
                addLog(folder, place, KubectlJson.name(pod), true);
            }
        }
    }

    private void addLog(String folder, UserKubectl place, String pod, boolean isPrevious) {
        add(
                folder + pod + (isPrevious ? "-previous.log" : ".log"),
                output(
                                place,
                                "logs",
                                pod,
                                "--all-containers",
                                "--prefix",
                                "--timestamps",
                                "--ignore-errors",
                                "--tail=20000",
                                "--previous=" + isPrevious)
                        .output());
    }

    private JsonNode json(UserKubectl place, String... what) {
        return KubectlJson.tree(output(
                        place,
                        Stream.concat(Stream.of("get", "-o", "json"), Stream.of(what))
                                .toArray(String[]::new))
                .text());
    }

    /**
     * Runs kubectl, and records a failure for errors.txt instead of throwing it, because a report with gaps is useful
     * too.
     */
    private KubectlCall.Ending output(UserKubectl place, String... arguments) {
        KubectlCall.Ending ending = place.start(arguments).ending();
        if (!ending.succeeded()) {
            ending.errors()
                    .lines()
                    .forEach(line -> errors.append("kubectl " + String.join(" ", arguments) + ": " + line + "\n"));
        }
        return ending;
    }

    private void addYaml(String file, JsonNode list) {
        if (list.isObject()) {
            add(file, YamlWriter.write(List.of(list)).getBytes(UTF_8));
        }
    }

    private void add(String file, byte[] content) {
        if (content.length == 0) {
            return;
        }
        TarArchiveEntry entry = new TarArchiveEntry(name + "/" + file);
        entry.setSize(content.length);
        entry.setMode(ONLY_FOR_OWNER);
        try {
            archive.putArchiveEntry(entry);
            archive.write(content);
            archive.closeArchiveEntry();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
