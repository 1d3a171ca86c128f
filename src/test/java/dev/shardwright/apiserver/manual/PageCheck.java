package dev.shardwright.apiserver.manual;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.cli.command.CommandRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the mistakes in the commands and manifests of a page. It runs none of the commands. */
final class PageCheck {
    private static final Pattern FILE = Pattern.compile("(?:^|=)((?:samples|deploy|dev|docs|src)/[\\w./-]*)$");
    private static final Pattern LABEL = Pattern.compile("(?<![\\w.])shardwright\\.dev/[a-z]+(?:-[a-z]+)*\\b");
    private static final Pattern CLUSTER_VALUES = Pattern.compile("(?s)name: .*\nrepository:.*");
    private static final Pattern JAR_OR_IMAGE = Pattern.compile("(.*/)?shardwright(.*\\.jar|:.*)?");

    private final ApiServer server;
    private final Path folder;
    private final ServedKinds kinds;
    private final Manifests manifests;
    private final KubectlCommands kubectl;
    private final Set<List<String>> acceptedByPlugin = new HashSet<>();
    private final Map<String, String> helmHelp = new HashMap<>();
    private final String labels = Files.readString(Path.of("docs/labels.md"));
    private final String makefile = Files.readString(Path.of("Makefile"));
    private final JsonNode chartValues = Manifests.documents(Files.readString(Path.of("deploy/chart/values.yaml")))
            .getFirst();

    PageCheck(ApiServer server, Path folder) throws IOException {
        this.server = server;
        this.folder = folder;
        Requests requests = new Requests(server);
        kinds = new ServedKinds(server.client());
        manifests = new Manifests(kinds, requests);
        kubectl = new KubectlCommands(server, kinds, manifests, requests);
    }

    /** Each mistake begins with the number of the line where its block begins. */
    List<String> mistakes(String page) {
        List<String> mistakes = new ArrayList<>();
        for (Snippet snippet : Snippet.in(page)) {
            try {
                check(snippet);
            } catch (Mistake mistake) {
                mistakes.add(snippet.line() + ": " + mistake.getMessage());
            }
        }
        return mistakes;
    }

    private void check(Snippet snippet) {
        for (String label :
                LABEL.matcher(snippet.text()).results().map(MatchResult::group).toList()) {
            require(labels.contains("`" + label + "`"), "docs/labels.md has no " + label);
        }
        if (snippet.language().equals("yaml")) {
            manifests.check(
                    CLUSTER_VALUES.matcher(snippet.text()).matches() ? rendered(snippet.text()) : snippet.text());
        } else if (snippet.language().matches("sh|bash|shell")) {
            ShellText shell = ShellText.of(snippet.text());
            shell.commands().forEach(this::checkCommand);
            shell.inputs().stream().filter(input -> input.contains("kind:")).forEach(manifests::check);
        }
    }

    /** The manifests that the chart for clusters makes of these values. */
    private String rendered(String values) {
        try {
            Path file = Files.writeString(folder.resolve("values.yaml"), values);
            Kubectl helm = server.helm(4, folder, "template", "deploy/cluster-chart", "--values=" + file);
            require(helm.exitCode() == 0, helm.output().strip());
            return helm.output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void checkCommand(List<String> words) {
        List<String> arguments = words.subList(1, words.size());
        if (words.getFirst().equals("kubectl") && arguments.indexOf("shardwright") != 0) {
            // Only these flags take files: elsewhere, deploy/indexer is a Deployment.
            Arguments line = kubectl.check(arguments);
            Stream.of("--filename", "--kustomize", "--from-file")
                    .map(line::values)
                    .forEach(PageCheck::checkFiles);
            return;
        }
        checkFiles(words);
        switch (words.getFirst()) {
            case "kubectl" -> checkPlugin(arguments.subList(1, arguments.size()));
            case "helm" -> checkHelm(arguments);
            case "make" -> checkMake(arguments);
            case "java" -> checkJar(afterJarOrImage(arguments));
            case "docker" -> checkJar(arguments.contains("run") ? afterJarOrImage(arguments) : List.of());
            default -> {
                // Of other programs, only the files are checked.
            }
        }
    }

    /** Other files are those of the user. */
    private static void checkFiles(List<String> words) {
        for (String word : words) {
            Matcher file = FILE.matcher(word);
            if (file.find()) {
                require(Files.exists(Path.of(file.group(1))), "there is no file " + file.group(1));
            }
        }
    }

    private static List<String> afterJarOrImage(List<String> arguments) {
        return arguments.stream()
                .dropWhile(word -> !JAR_OR_IMAGE.matcher(word).matches())
                .skip(1)
                .toList();
    }

    /** With --help, a command reads all its arguments and does nothing. */
    private static void checkJar(List<String> arguments) {
        CommandRun run = CommandRun.of(withHelp(arguments));
        require(run.exitCode() == 0, run.errors().strip());
    }

    private void checkPlugin(List<String> arguments) {
        if (arguments.stream().limit(1).anyMatch(word -> word.matches("preview|plan|convert|takeover"))) {
            checkJar(arguments);
            return;
        }
        // The tables of reasons repeat a few commands very often.
        if (acceptedByPlugin.contains(arguments)) {
            return;
        }
        // The plugin refuses an unknown command or option before --help, and otherwise prints its usage.
        Kubectl usage = server.plugin(
                folder,
                withHelp(Stream.concat(Stream.of("shardwright"), arguments.stream())
                        .toList()));
        require(usage.exitCode() == 0, usage.output().strip());
        List<String> operands = List.of(String.join(" ", arguments)
                .replaceAll("(^| )(-A|--all-namespaces|--help|-\\S+=\\S+|-\\S+ \\S+)", "")
                .strip()
                .split(" ", -1));
        // Later operands can be paths of a request.
        operands.stream()
                .limit(2)
                .filter(operand -> operand.contains("/") && !operand.startsWith(Snippet.PLACEHOLDER_VALUE))
                .forEach(operand -> kinds.named(operand.replaceFirst("/.*", "")));
        acceptedByPlugin.add(arguments);
    }

    private void checkHelm(List<String> arguments) {
        Arguments line = Arguments.of(arguments, command -> helmHelp.computeIfAbsent(command, this::helpOfHelm));
        for (String setting : line.values("--set")) {
            JsonNode value = chartValues;
            for (String key : setting.replaceFirst("[\\[=].*", "").split("\\.", -1)) {
                // The user chooses the keys of a map that is empty by default.
                value = value.isObject() && value.isEmpty() ? value : value.path(key);
            }
            require(!value.isMissingNode(), "the chart has no value " + setting);
        }
    }

    private String helpOfHelm(String command) {
        return server.helm(3, folder, (command + " --help").strip().split(" ", -1))
                .output();
    }

    private void checkMake(List<String> arguments) {
        for (String target : arguments) {
            require(
                    !target.matches("[a-z][a-z0-9-]*") || makefile.contains("\n" + target + ":"),
                    "the Makefile has no target " + target);
        }
    }

    private static String[] withHelp(List<String> arguments) {
        return Stream.concat(arguments.stream().filter(word -> !word.equals("--help")), Stream.of("--help"))
                .toArray(String[]::new);
    }

    private static void require(boolean condition, String mistake) {
        if (!condition) {
            throw new Mistake(mistake);
        }
    }
}
