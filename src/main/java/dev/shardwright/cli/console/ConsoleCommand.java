package dev.shardwright.cli.console;

import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.cli.kubectl.ConnectionOptions;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.KubectlProxy;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.PrivateFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code console}. */
@Command(
        customSynopsis = "kubectl shardwright console [NAME]",
        description = "The page only reads, and opens only with the printed link. It is open until you press Ctrl-C.",
        footerHeading = "%nExamples:%n",
        footer = {"  kubectl shardwright console", "  kubectl shardwright console search -n shop"})
public final class ConsoleCommand extends KubectlCommand {
    @Option(
            names = {"-A", "--all-namespaces"},
            description = "all namespaces; this is the default if you may list them")
    boolean everywhere;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "the port on this computer; by default any that is free")
    int port;

    public ConsoleCommand(Computer computer) {
        super(computer);
    }

    @Override
    protected int run(List<String> operands) {
        String route = "";
        if (!operands.isEmpty()) {
            StoredResource resource = kubectl.read(target());
            route = "#/" + resource.id().kind().plural() + "/" + resource.namespace() + "/"
                    + resource.id().name();
        }
        UserKubectl pinned = pinned();
        try (PrivateFolder folder = new PrivateFolder(computer);
                KubectlProxy proxy = KubectlProxy.start(pinned, "--reject-methods=^(POST|PUT|PATCH|DELETE)$");
                ConsoleServer server = serve(proxy, pinned)) {
            String link = server.link()
                    + scope().map(namespace -> "?namespace=" + UrlText.of(namespace))
                            .orElse("")
                    + route;
            computer.print(
                    "The console is open until you press Ctrl-C. Everybody on this computer who has this link can read it:\n\n  "
                            + link + "\n");
            browse(link, folder);
            if (!proxy.awaitEnd()) {
                throw new CommandFailure("kubectl has ended, so the console is closed");
            }
        }
        return 0;
    }

    /** The namespace that the page shows first; empty for all. */
    private Optional<String> scope() {
        if (connection.namespace != null || everywhere) {
            return kubectl.namespace();
        }
        return kubectl.start("auth", "can-i", "list", OwnKind.ElasticCluster.type(), "-A", "-q")
                        .ending()
                        .succeeded()
                ? Optional.empty()
                : Optional.of(kubectl.currentNamespace());
    }

    /**
     * Returns a kubectl whose options name the current context and the absolute path of the kubeconfig. The page and
     * its commands must reach the same Kubernetes: from any folder and terminal, and after a change of the current
     * context.
     */
    private UserKubectl pinned() {
        ConnectionOptions pinned = new ConnectionOptions();
        pinned.namespace = connection.namespace;
        pinned.user = connection.user;
        pinned.context = kubectl.context()
                .or(() -> kubectl.start("config", "current-context")
                        .optionalText()
                        .map(String::strip))
                .orElse(null);
        pinned.file = Optional.ofNullable(connection.file)
                // No option can name a list of files.
                .or(() -> Optional.ofNullable(computer.environment().get("KUBECONFIG"))
                        .filter(files -> !files.isEmpty() && !files.contains(File.pathSeparator))
                        .map(Path::of))
                .map(computer.folder()::resolve)
                .orElse(null);
        return UserKubectl.of(computer, pinned);
    }

    private ConsoleServer serve(KubectlProxy proxy, UserKubectl pinned) {
        try {
            return new ConsoleServer(port, new ConsoleData(new ProxySocket(proxy), pinned), pinned.options());
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure(
                    "the page cannot be served: " + e.getMessage()
                            + ". If the port is in use, leave out --port, or choose another one",
                    e);
        }
    }

    /**
     * Opens the link in the user's browser, if there is a desktop. Other users can see the arguments of a browser, so
     * it gets a private file that leads to the link.
     */
    private void browse(String link, PrivateFolder folder) {
        boolean hasDesktop = Stream.of("DISPLAY", "WAYLAND_DISPLAY")
                .anyMatch(name -> !computer.environment().getOrDefault(name, "").isEmpty());
        String opener = System.getProperty("os.name").startsWith("Mac") ? "open" : hasDesktop ? "xdg-open" : "";
        if (opener.isEmpty()) {
            return;
        }
        Path page = folder.write(
                "open.html", "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url=" + link + "\">\n");
        try {
            computer.program(opener, List.of(page.toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException | CommandFailure e) {
            // The link is on the screen.
        }
    }
}
