package dev.shardwright.cli.connection;

import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.KubectlServer;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.PrivateFolder;
import dev.shardwright.cli.terminal.ShellWords;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code connect}. */
@Command(
        customSynopsis = "kubectl shardwright connect NAME",
        description =
                "It prints a curl command and an address for your browser. You need permission to read Secrets and to forward ports.",
        footerHeading = "%nExamples:%n",
        footer = {"  kubectl shardwright connect search", "  kubectl shardwright connect eskb/search --port 8080"})
public final class ConnectCommand extends KubectlCommand {
    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "the port on this computer: by default 9200 or 5601, and with 0 any that is free")
    Integer port;

    public ConnectCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster, OwnKind.Kibana);
    }

    @Override
    protected int run(List<String> operands) {
        ResourceName id = target();
        ServiceAccess access = ServiceAccess.read(kubectl, kubectl.read(id));
        try (PrivateFolder folder = new PrivateFolder(computer)) {
            writeFiles(access, folder);
            try (KubectlServer forward = access.forward(
                    kubectl, Objects.requireNonNullElse(port, access.port()).toString(), this::warn)) {
                Optional<String> address = access.address(forward);
                address.ifPresent(opened -> printHowToUse(id, access, folder, opened));
                if (address.isEmpty() || !forward.awaitEnd()) {
                    throw new CommandFailure("the connection to " + id + " has ended. If no pod runs, see: "
                            + kubectl.advised("why", id.toString()));
                }
            }
        }
        return 0;
    }

    private void warn(String line) {
        computer.warn(line);
        if (line.contains("unable to listen")) {
            computer.warn("To use another port of this computer: --port PORT, or --port 0 for any that is free");
        }
    }

    private static void writeFiles(ServiceAccess access, PrivateFolder folder) {
        StringBuilder curl = new StringBuilder();
        if (!access.authority().isEmpty()) {
            curl.append(option("cacert", folder.write("ca.crt", access.authority())));
        }
        access.password().ifPresent(password -> {
            folder.write("password", password + "\n");
            curl.append(option("user", "elastic:" + password));
        });
        access.client()
                .ifPresent(client -> curl.append(option("cert", folder.write("tls.crt", client.certificatePem())))
                        .append(option("key", folder.write("tls.key", client.privateKeyPem()))));
        folder.write("curl", curl.toString());
    }

    /** A line of a configuration of curl. */
    private static String option(String name, Object value) {
        return name + " = \""
                + value.toString().replaceAll("[\"\\\\]", "\\\\$0").replace("\n", "\\n") + "\"\n";
    }

    private void printHowToUse(ResourceName id, ServiceAccess access, PrivateFolder folder, String address) {
        String root = address + access.basePath();
        computer.print(id.name() + " is open until you press Ctrl-C.\n\n  "
                + ShellWords.of(List.of(
                        "curl",
                        "-K",
                        folder.file("curl").toString(),
                        root + (id.isCluster() ? "/_cluster/health?pretty" : "/api/status")))
                + "\n\nIn a browser: " + root);
        computer.print(
                access.password().isPresent()
                        ? "User elastic, with the password that this command shows: cat "
                                + ShellWords.quoted(folder.file("password").toString())
                        : "Log in as a user of the Elasticsearch cluster. For curl, add: -u USER");
        if (!access.authority().isEmpty()) {
            computer.print("Browsers warn until they know the certificate authority in " + folder.file("ca.crt"));
        }
        if (!access.ownCertificate().isEmpty()) {
            computer.print("If the certificate in Secret " + access.ownCertificate()
                    + " is not valid for localhost, use a name of it in the URL, and add to curl:\n  --connect-to ::"
                    + URI.create(address).getAuthority());
        }
    }
}
