package dev.shardwright.cli.why;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.cli.kubectl.KubectlCall;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.OperatorLeases;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.Computer;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** The command {@code why}. */
@Command(
        customSynopsis = "kubectl shardwright why NAME",
        description = {
            "NAME is a cluster, or a resource of another kind, such as eskb/NAME, esrestore/NAME or essched/NAME.",
            "For a cluster, it begins with the verdict, and includes its other resources. For an exit code, use status --exit-code."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  kubectl shardwright why search -n shop", "  kubectl shardwright why esrepo/backups"})
public final class WhyCommand extends KubectlCommand {
    public WhyCommand(Computer computer) {
        super(computer);
    }

    @Override
    protected int run(List<String> operands) {
        ResourceName id = target();
        // The requests run at the same time. ECK has a kind Kibana too, so the events are selected by their group.
        OperatorLeases leases = new OperatorLeases(kubectl);
        KubectlCall events = kubectl.get(
                "events",
                "--field-selector",
                "involvedObject.apiVersion=" + OwnKind.API_VERSION + ",involvedObject.kind=" + id.kind()
                        + ",involvedObject.name=" + id.name());
        Optional<KubectlCall> pods = ofCluster(id, "pods");
        Optional<KubectlCall> budgets = ofCluster(id, "poddisruptionbudgets");
        StoredResource resource = kubectl.read(id);
        computer.terminal()
                .out()
                .print(new ResourceExplanation(resource, leases.readIfPossible().downFor(), kubectl)
                        .text(items(pods), items(budgets), items(Optional.of(events))));
        if (resource.isTrue("Bootstrapped")
                && !List.of("Hibernating", "Hibernated").contains(resource.reason("Ready"))) {
            HeapUse.remarks(kubectl, resource).forEach(remark -> computer.print("\n" + remark));
        }
        if (id.isCluster() && resource.reason("Ready").equals("HealthRed") && resource.isTrue("Stalled")) {
            computer.print(new WaysBack(resource, kubectl).text());
        }
        return 0;
    }

    private Optional<KubectlCall> ofCluster(ResourceName id, String type) {
        return id.isCluster() ? Optional.of(kubectl.get(type, "-l", id.selector())) : Optional.empty();
    }

    private static List<JsonNode> items(Optional<KubectlCall> call) {
        return call.flatMap(KubectlCall::optionalItems).orElse(List.of());
    }
}
