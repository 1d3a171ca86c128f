package dev.shardwright.cli.change;

import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code replace-volume}, for one node or for all nodes of a host. */
@Command(
        customSynopsis = {
            "kubectl shardwright replace-volume NAME POD",
            "       kubectl shardwright replace-volume --host HOST"
        },
        description =
                "It deletes the volume claim when other nodes have all its data. After an interruption, run it again.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  kubectl shardwright replace-volume search search-data-2",
            "  kubectl shardwright replace-volume --host host-3"
        })
public final class ReplaceVolumeCommand extends KubectlCommand {
    @Option(
            names = "--host",
            paramLabel = "HOST",
            description =
                    "cordon this host, and move each node with a local volume on it; without -n, in all namespaces")
    String host;

    public ReplaceVolumeCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster);
    }

    @Override
    protected int run(List<String> operands) {
        if (operands.size() != (host == null ? 2 : 0)) {
            throw new CommandFailure("name a cluster and one of its pods, or only a host, for example:"
                    + " kubectl shardwright replace-volume quickstart quickstart-data-0");
        }
        if (host == null) {
            NodeVolume.of(kubectl, kubectl.read(target()), ResourceName.withoutType(operands.get(1)))
                    .replace();
        } else {
            new HostReplacement(kubectl, ResourceName.withoutType(host)).run();
        }
        return 0;
    }
}
