package dev.shardwright.cli.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.WorkStatus;
import dev.shardwright.cli.convert.text.YamlWriter;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Printable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** A command that sets a field of a spec. The operator does the work. */
abstract class ChangingCommand extends KubectlCommand {
    @Option(
            names = "--dry-run",
            order = 1,
            converter = DryRunValue.class,
            description = "print the changed resource, and change nothing")
    boolean isDryRun;

    ChangingCommand(Computer computer, OwnKind... kinds) {
        super(computer, kinds);
    }

    /** Checks the resource, and sets the field. */
    abstract void request(StoredResource before);

    /** Waits if it should, and prints the result. */
    abstract void finish(StoredResource before);

    @Override
    protected final int run(List<String> operands) {
        // Argo CD can leave no other mark.
        ResourceName id = target();
        StoredResource before = new StoredResource(
                id,
                kubectl.get(id.kind().type(), id.name(), "--show-managed-fields")
                        .json());
        request(before);
        if (!isDryRun) {
            finish(before);
        }
        return 0;
    }

    /** Sets a field such as paused, unless it has this value. */
    final void setSwitch(StoredResource before, String field, boolean value) {
        if (isDryRun || before.json().path("spec").path(field).asBoolean() != value) {
            set(before, List.of(field), JsonNodeFactory.instance.booleanNode(value));
        }
    }

    /**
     * Sets a field of the spec with a patch, and warns if a tool may revert the change.
     *
     * @param path that of the field in the spec
     */
    final void set(StoredResource before, List<String> path, JsonNode value) {
        warnIfReverted(before, "spec." + String.join(".", path), value);
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode parent = patch.putObject("spec");
        for (String field : path.subList(0, path.size() - 1)) {
            parent = parent.putObject(field);
        }
        parent.set(path.getLast(), value);
        patch(before.id().kind().type(), before.id().name(), patch);
    }

    /** Merges the patch into an object. A dry run prints the result. */
    final void patch(String type, String name, JsonNode patch) {
        JsonNode changed = kubectl.start(
                        "patch",
                        type,
                        name,
                        "--type=merge",
                        "-p",
                        patch.toString(),
                        "--dry-run=" + (isDryRun ? "server" : "none"),
                        "-o",
                        "json")
                .json();
        if (isDryRun) {
            computer.terminal()
                    .out()
                    .writeBytes(YamlWriter.write(List.of(((ObjectNode) changed).<ObjectNode>without("status")))
                            .getBytes(UTF_8));
        }
    }

    /**
     * Warns if Flux, Argo CD or Helm manages the resource. A tool that applies the resource from a manifest can take
     * the change back.
     */
    private void warnIfReverted(StoredResource resource, String field, JsonNode value) {
        JsonNode metadata = resource.json().path("metadata");
        Predicate<String> has = mark -> metadata.path("annotations").has(mark)
                || metadata.path("labels").has(mark);
        String name = resource.id().name();
        if (has.test("kustomize.toolkit.fluxcd.io/name")) {
            // Flux also removes the fields that kubectl has added.
            computer.warn("Warning: Flux manages " + name + ", and reverts this at its next sync. To keep it, set "
                    + field + ": " + value + " in Git.");
        } else if (has.test("argocd.argoproj.io/tracking-id")
                || has.test("argocd.argoproj.io/instance")
                || metadata.path("managedFields").findValuesAsText("manager").contains("argocd-controller")) {
            computer.warn("Warning: Argo CD manages " + name + ". If Git has " + field
                    + ", the next sync reverts this: set it to " + value + " there.");
        } else if (has.test("meta.helm.sh/release-name")) {
            computer.warn("Warning: Helm manages " + name + ". If the chart has " + field
                    + ", the next upgrade reverts this: set it to " + value + " there.");
        }
    }

    /**
     * Waits until the resource has the result, and prints what the operator does meanwhile.
     *
     * @param earlier see {@link ResultWait#until}
     */
    final StoredResource waitFor(ResourceName id, Predicate<StoredResource> isDone, Optional<StoredResource> earlier) {
        return new ResultWait(kubectl, id, harmless()).until(isDone, ChangingCommand::work, earlier);
    }

    /** The reasons of Stalled that do not hold this command. */
    Set<ConditionReason> harmless() {
        return Set.of();
    }

    /** What the operator does now. Only a cluster has a list of its work. */
    private static String work(StoredResource resource) {
        List<String> work = resource.clusterStatus().work().stream()
                .map(WorkStatus::message)
                .toList();
        return work.isEmpty()
                ? resource.message(resource.isTrue("Reconciling") ? "Reconciling" : "Ready")
                : Printable.message(String.join("; ", work));
    }

    /** Whether the resource is ready. A standby never is, so it counts when all its nodes have joined. */
    static boolean isUp(StoredResource resource) {
        return resource.isTrue("Ready")
                || (isStandby(resource) && resource.nodes().stream().allMatch(node -> "Member".equals(node.state())));
    }

    /** What to call a resource that is up. */
    static String upState(StoredResource resource) {
        return isStandby(resource) ? "a standby again" : "ready";
    }

    private static boolean isStandby(StoredResource resource) {
        return resource.reason("Ready").equals(ConditionReason.Standby.name());
    }

    final void requireFormed(StoredResource resource, String participle) {
        if (resource.id().isCluster() && !resource.isTrue("Bootstrapped")) {
            throw new CommandFailure(resource.id() + " has not formed yet, and must not be " + participle
                    + " before. See: " + kubectl.advised("why", resource.id().name()));
        }
    }

    final void requireUnpaused(StoredResource resource, String verb) {
        if (resource.isPaused()) {
            throw new CommandFailure(resource.id() + " is paused, so the operator does not " + verb + " it. First run: "
                    + kubectl.advised("resume", resource.id().toString()));
        }
    }

    static void requireKept(boolean isKept, StoredResource resource, String field) {
        if (!isKept) {
            throw new CommandFailure("somebody has changed spec." + field + " of " + resource.id()
                    + " back. If the manifest is in Git, change it there");
        }
    }
}
