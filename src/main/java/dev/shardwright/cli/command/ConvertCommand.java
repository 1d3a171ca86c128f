package dev.shardwright.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.base.capacity.InvalidInputException;
import dev.shardwright.cli.convert.Conversion;
import dev.shardwright.cli.convert.Converter;
import dev.shardwright.cli.convert.source.InvalidManifestException;
import dev.shardwright.cli.convert.source.SourceObject;
import dev.shardwright.cli.convert.source.Warning;
import dev.shardwright.cli.convert.text.YamlWriter;
import dev.shardwright.cli.manifests.ManifestFiles;
import dev.shardwright.cli.terminal.HelpOption;
import dev.shardwright.cli.terminal.Printable;
import dev.shardwright.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code convert}: prints our resources for the manifests of another operator or of a chart. */
@Command(
        name = "convert",
        description = {
            "Prints our resources for manifests of ECK, or of the Helm charts of Elastic and Bitnami.",
            "It needs no Kubernetes and changes nothing. Each field that has no counterpart is a warning."
        },
        footer = {"", "For a chart: helm get manifest RELEASE | kubectl shardwright convert -", "See docs/convert.md"},
        customSynopsis = "kubectl shardwright convert FILE...")
final class ConvertCommand implements Callable<Integer> {
    private static final int FAILED = 1;

    @Parameters(paramLabel = "FILE", description = "YAML or JSON, a directory, or - for standard input")
    List<String> names = new ArrayList<>();

    @Option(names = "--strict", description = "with a warning, print no resource and end with exit code 1")
    boolean strict;

    @Mixin
    HelpOption help;

    private final Terminal terminal;

    ConvertCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Conversion conversion = convert();
        if (conversion.resources().isEmpty()) {
            throw new InvalidInputException(
                    "no Elasticsearch or Kibana of ECK, and no StatefulSet of the two charts, is"
                            + " in " + String.join(", ", names).replaceAll("^-$", "standard input")
                            + (conversion.leftOut().isEmpty() ? "" : " (found: " + kinds(conversion.leftOut()) + ")")
                            + ". For the values of a chart, " + ManifestFiles.RENDER);
        }
        if (!conversion.leftOut().isEmpty()) {
            report("left out: " + kinds(conversion.leftOut()));
        }
        Warning.lines(conversion.warnings()).forEach(line -> report((strict ? "error: " : "warning: ") + line));
        conversion.notes().forEach(note -> report("note: " + note));
        if (strict && !conversion.warnings().isEmpty()) {
            return FAILED;
        }
        // kubectl reads UTF-8, whatever the encoding of the terminal is.
        terminal.out().writeBytes(YamlWriter.write(conversion.resources()).getBytes(UTF_8));
        if (terminal.out().checkError()) {
            report("the output could not be written completely");
            return FAILED;
        }
        return 0;
    }

    private Conversion convert() {
        if (names.isEmpty()) {
            throw new InvalidInputException("a file is missing: name one, or - for standard input");
        }
        ManifestFiles files = new ManifestFiles(names, terminal.in());
        try {
            return Converter.convertWithNewNames(files.documents());
        } catch (InvalidManifestException e) {
            throw files.located(e);
        }
    }

    /** Counts the objects by kind, for example {@code 1 Secret, 2 Service}. */
    private static String kinds(List<SourceObject> objects) {
        return objects.stream()
                .collect(Collectors.groupingBy(
                        object -> object.kind().isEmpty() ? "without a kind" : object.kind(),
                        TreeMap::new,
                        Collectors.counting()))
                .entrySet()
                .stream()
                .map(kind -> kind.getValue() + " " + kind.getKey())
                .collect(Collectors.joining(", "));
    }

    private void report(String line) {
        terminal.err().println("convert: " + Printable.oneLine(line));
    }
}
