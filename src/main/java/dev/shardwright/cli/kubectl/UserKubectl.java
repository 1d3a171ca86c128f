package dev.shardwright.cli.kubectl;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.api.Remedy;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.ShellWords;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs kubectl with the options of the user, and writes commands that the user can paste.
 *
 * @param options those that select the cluster and the user
 * @param namespace empty for that of the context
 */
public record UserKubectl(
        Computer computer, List<String> options, Optional<String> namespace, Optional<String> context) {

    public static UserKubectl of(Computer computer, ConnectionOptions given) {
        return new UserKubectl(
                computer, given.words(), Optional.ofNullable(given.namespace), Optional.ofNullable(given.context));
    }

    public UserKubectl in(String other) {
        return new UserKubectl(computer, options, Optional.of(other), context);
    }

    public UserKubectl withoutNamespace() {
        return new UserKubectl(computer, options, Optional.empty(), context);
    }

    public KubectlCall start(String... arguments) {
        return computer.hasKeyboard()
                ? new KubectlCall(launch(withKeyboard(builder(arguments))), computer)
                : withInput("", arguments);
    }

    /**
     * Passes standard input on to kubectl, if it is a terminal. A login can ask for a password or a code, but only if
     * kubectl has the terminal.
     */
    private ProcessBuilder withKeyboard(ProcessBuilder builder) {
        return computer.hasKeyboard() ? builder.redirectInput(ProcessBuilder.Redirect.INHERIT) : builder;
    }

    /** Begins {@code kubectl get -o json}. */
    public KubectlCall get(String... arguments) {
        return start(Stream.of(Stream.of("get"), Stream.of(arguments), Stream.of("-o", "json"))
                .flatMap(words -> words)
                .toArray(String[]::new));
    }

    public KubectlCall withInput(String input, String... arguments) {
        Process process = launch(builder(arguments));
        KubectlCall call = new KubectlCall(process, computer);
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        } catch (IOException e) {
            // kubectl has ended before it has read the input, and its error says why.
        }
        return call;
    }

    /** Starts a kubectl that serves until it is closed. For the parameters, see {@link KubectlServer}. */
    public KubectlServer serve(String ready, Consumer<String> otherLines, String... arguments) {
        Process process = launch(withKeyboard(builder(arguments)).redirectErrorStream(true));
        return new KubectlServer(process, ready, new LoginPrompts(computer), otherLines, none -> {});
    }

    /**
     * Starts a kubectl that serves, and can run a login at any time. So its standard error goes to the terminal at once.
     *
     * @param hidden the lines that are left out
     */
    KubectlServer serveAloud(String ready, Pattern hidden, String... arguments) {
        Process process = launch(withKeyboard(builder(arguments)));
        return new KubectlServer(process, ready, new LoginPrompts(computer), computer::warn, part -> {
            computer.terminal().err().print(hidden.matcher(part).replaceAll(""));
            computer.terminal().err().flush();
        });
    }

    private ProcessBuilder builder(String... arguments) {
        List<String> line = new ArrayList<>(options);
        namespace.ifPresent(name -> line.add("--namespace=" + name));
        line.addAll(List.of(arguments));
        return computer.program("kubectl", line);
    }

    private static Process launch(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new CommandFailure("kubectl cannot be started: " + e.getMessage(), e);
        }
    }

    public StoredResource read(ResourceName id) {
        return new StoredResource(id, get(id.kind().type(), id.name()).json());
    }

    /** The names of objects; none if they cannot be listed. */
    public List<String> names(String... arguments) {
        return start(Stream.of(Stream.of("get"), Stream.of(arguments), Stream.of("-o", "name"))
                        .flatMap(words -> words)
                        .toArray(String[]::new))
                .optionalText()
                .orElse("")
                .lines()
                .map(ResourceName::withoutType)
                .toList();
    }

    /** Shows what the login prints, and throws a {@link KubectlFailure} only if it fails. */
    public void requireLogin() {
        try {
            start("get", "--raw=/version").text();
        } catch (KubectlFailure e) {
            if (e.isOfLogin()) {
                throw e;
            }
        }
    }

    public boolean may(String verb, String what) {
        return start("auth", "can-i", "--quiet", verb, what).ending().succeeded();
    }

    public List<String> contexts() {
        return start("config", "get-contexts", "-o", "name")
                .optionalText()
                .orElse("")
                .lines()
                .toList();
    }

    /** For example "context production". */
    public String currentContext() {
        return "context "
                + context.or(() -> start("config", "current-context")
                                .optionalText()
                                .map(String::strip))
                        .orElse("(none)");
    }

    public String currentNamespace() {
        if (namespace.isPresent() && !namespace.get().isEmpty()) {
            return namespace.get();
        }
        KubectlCall ofContext = start("config", "view", "--minify", "-o", "jsonpath={.contexts[0].context.namespace}");
        return PodAccount.namespace(computer, ofContext.optionalText().orElse(""));
    }

    /** A command of the plugin, with the namespace and the context. */
    public String advised(String... words) {
        return plainAdvised(
                Stream.concat(Stream.of("shardwright"), Stream.of(words)).toArray(String[]::new));
    }

    /** A command of kubectl itself, with the namespace and the context. */
    public String plainAdvised(String... words) {
        List<String> line = new ArrayList<>(List.of("kubectl"));
        line.addAll(List.of(words));
        namespace.ifPresent(name -> line.addAll(endOfOptions(line), List.of("-n", name)));
        return quoted(line);
    }

    /** A command that has its namespace. The operator does not know the context of the user, so this adds it. */
    public String quoted(List<String> command) {
        List<String> line = new ArrayList<>(command);
        line.addAll(endOfOptions(line), options);
        return ShellWords.of(line);
    }

    private static int endOfOptions(List<String> line) {
        return line.contains("--") ? line.indexOf("--") : line.size();
    }

    /** A text of a status, in which each of its remedies has the context of the user. */
    public String inContext(StoredResource resource, String text) {
        return options.isEmpty() ? text : withRemedies(resource, text, command -> command);
    }

    /**
     * Gives each remedy in a text of a status the context of the user, and then applies the layout to it. The text can quote other
     * programs, so a command counts only after its description, or if it is the whole text.
     */
    public String withRemedies(StoredResource resource, String text, UnaryOperator<String> layout) {
        // The longest comes first, because one command can begin with another.
        Map<String, List<String>> commands = new TreeMap<>(Comparator.reverseOrder());
        Map<String, String> patterns = new TreeMap<>(Comparator.reverseOrder());
        for (Remedy remedy : resource.remedies()) {
            commands.put(remedy.text(), remedy.command());
            patterns.merge(remedy.text(), pattern(remedy), (one, other) -> one + "|" + other);
        }
        return commands.isEmpty()
                ? text
                : Pattern.compile(String.join("|", patterns.values()))
                        .matcher(text)
                        .replaceAll(
                                found -> Matcher.quoteReplacement(layout.apply(quoted(commands.get(found.group())))));
    }

    /** Earlier releases stored no description, and wrote commands in the middle of sentences. */
    private static String pattern(Remedy remedy) {
        String command = Pattern.quote(remedy.text());
        return remedy.description() == null
                ? command + "(?![\\w-])"
                : "(?<=^|" + Pattern.quote(remedy.description() + ": ") + ")" + command + "(?=$|[.](?!\\S)|\\n|  )";
    }

    /** The message of a condition, in the context of the user. */
    public String message(StoredResource resource, String condition) {
        return inContext(resource, resource.message(condition));
    }
}
