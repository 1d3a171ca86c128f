package dev.shardwright.cli.kubectl;

import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.capacity.InvalidInputException;
import dev.shardwright.cli.terminal.AtExit;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.HelpOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A command that works through kubectl. Its synopsis declares its operands, with ... if the last one can repeat. */
public abstract class KubectlCommand implements Callable<Integer> {
    public static final int FAILED = 1;

    @Parameters(hidden = true)
    private List<String> operands = new ArrayList<>();

    @Mixin
    protected ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    HelpOption help;

    @Spec
    CommandSpec spec;

    protected final Computer computer;
    protected UserKubectl kubectl;

    private final List<OwnKind> kinds;
    private Optional<ResourceName> target = Optional.empty();

    /**
     * Creates a command for resources of these kinds.
     *
     * @param kinds those that its NAME can have; none for all
     */
    protected KubectlCommand(Computer computer, OwnKind... kinds) {
        this.computer = computer;
        this.kinds = List.of(kinds.length == 0 ? OwnKind.values() : kinds);
    }

    /** Returns the exit code, or throws a {@link CommandFailure}. */
    protected abstract int run(List<String> operands);

    @Override
    public final Integer call() {
        kubectl = UserKubectl.of(computer, connection);
        try {
            refuseExtraOperands();
            int code = run(List.copyOf(operands));
            if (code == 0 && !endsWithItsReader() && computer.terminal().out().checkError()) {
                throw new CommandFailure("the output is incomplete, because it could not be written");
            }
            return code;
        } catch (CommandFailure | InvalidInputException e) {
            if (!AtExit.hasBegun()) {
                report(e);
            }
            return FAILED;
        }
    }

    /** Whether the end of a pipe, as with head, is a usual end of this command. */
    protected boolean endsWithItsReader() {
        return false;
    }

    private void report(RuntimeException failure) {
        if (failure instanceof KubectlFailure) {
            computer.warn(failure.getMessage());
            new KubectlErrors(kubectl, target).explain(failure.getMessage()).forEach(computer::warn);
        } else {
            computer.warn("kubectl shardwright: " + failure.getMessage());
        }
    }

    /** The operands in the synopsis, such as NAME and INDEX... */
    public List<String> placeholders() {
        return Stream.of(spec.usageMessage()
                        .customSynopsis()[0]
                        .replaceAll("[\\[\\]]", "")
                        .split(" ", -1))
                .filter(word -> Character.isUpperCase(word.charAt(0)))
                .toList();
    }

    public List<String> operands() {
        return operands;
    }

    public List<OwnKind> kinds() {
        return kinds;
    }

    private void refuseExtraOperands() {
        List<String> allowed = placeholders();
        if (operands.size() <= allowed.size()
                || (!allowed.isEmpty() && allowed.getLast().endsWith("..."))) {
            return;
        }
        String extra = "'" + operands.get(allowed.size()) + "' is too much";
        throw new CommandFailure(
                allowed.size() == 1
                        ? "only one " + allowed.getFirst() + " is possible, and " + extra
                        : extra + ". See: kubectl shardwright " + spec.name() + " --help");
    }

    /** The resource that the first operand names. */
    protected final ResourceName target() {
        if (operands.isEmpty()) {
            throw new CommandFailure("name a cluster, for example: kubectl shardwright " + spec.name()
                    + " quickstart. To list them: kubectl shardwright status");
        }
        ResourceName id = ResourceName.parse(operands.getFirst());
        if (!kinds.contains(id.kind())) {
            String accepted = kinds.stream().map(OwnKind::withArticle).collect(Collectors.joining(", "));
            throw new CommandFailure("'" + spec.name() + "' needs " + accepted.replaceFirst(", ([^,]*)$", " or $1")
                    + ", and " + operands.getFirst() + " is of the kind " + id.kind());
        }
        if (id.kind() == OwnKind.Snapshot) {
            return workOn(snapshotCalled(id.name()).map(StoredResource::id).orElse(id));
        }
        return workOn(id);
    }

    /** From now on, an error of kubectl is explained for this resource. */
    protected final ResourceName workOn(ResourceName id) {
        target = Optional.of(id);
        return id;
    }

    /** The Snapshot that has this name, or else has taken a snapshot of this name. */
    protected final Optional<StoredResource> snapshotCalled(String name) {
        List<StoredResource> all = snapshots();
        return Stream.concat(
                        all.stream()
                                .filter(snapshot -> name.equals(snapshot.id().name())),
                        all.stream()
                                .filter(snapshot -> name.equals(
                                        snapshot.status(SnapshotStatus.class).snapshot())))
                .findFirst();
    }

    /** The Snapshots of the namespace; none if they cannot be listed. */
    protected final List<StoredResource> snapshots() {
        return kubectl.get(OwnKind.Snapshot.type()).optionalItems().orElse(List.of()).stream()
                .map(item -> StoredResource.of(OwnKind.Snapshot, item))
                .toList();
    }
}
