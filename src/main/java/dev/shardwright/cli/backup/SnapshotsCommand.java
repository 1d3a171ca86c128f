package dev.shardwright.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.cli.connection.ForwardedCluster;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.KubectlFailure;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Printable;
import dev.shardwright.cli.terminal.TextTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code snapshots}. */
@Command(
        customSynopsis = "kubectl shardwright snapshots REPOSITORY",
        description = {
            "In place of a SnapshotRepository, you can name a cluster. SNAPSHOT is the name in the storage, and RESOURCE that of its Snapshot.",
            "The command restore accepts both."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  kubectl shardwright snapshots backups", "  kubectl shardwright snapshots search --index 'orders*'"
        })
public final class SnapshotsCommand extends KubectlCommand {
    private static final String FIELDS =
            "error,snapshots.snapshot,snapshots.indices,snapshots.data_streams,snapshots.state,snapshots.start_time,snapshots.end_time";
    private static final int NAMED = 3;

    @Option(
            names = "--index",
            paramLabel = "INDEX",
            description = "only those with this index or data stream; * is a wildcard")
    String index;

    public SnapshotsCommand(Computer computer) {
        super(computer);
    }

    @Override
    protected int run(List<String> operands) {
        if (operands.isEmpty()) {
            throw new CommandFailure(
                    "name a SnapshotRepository or a cluster, for example: kubectl shardwright snapshots backups. To list them: kubectl get esrepo");
        }
        String name = ResourceName.parse(operands.getFirst()).name();
        if (!isCluster(operands.getFirst())) {
            list(name);
            return 0;
        }
        // After a loss, one repository can be unreadable, and the next one has the snapshots.
        List<String> unread = new ArrayList<>();
        for (String repository : ClusterRepositories.of(name, kubectl.get(OwnKind.SnapshotRepository.type()))
                .names()) {
            computer.print("SnapshotRepository " + repository);
            try {
                list(repository);
            } catch (ForwardedCluster.Unreachable | KubectlFailure e) {
                throw e;
            } catch (CommandFailure e) {
                computer.warn(e.getMessage());
                unread.add(repository);
            }
        }
        if (!unread.isEmpty()) {
            throw new CommandFailure("the snapshots of " + String.join(", ", unread) + " are not listed");
        }
        return 0;
    }

    /**
     * Whether the operand names a cluster. A name without a type stands for a SnapshotRepository if one has this name.
     */
    private boolean isCluster(String word) {
        return word.contains("/")
                ? ResourceName.parse(word).isCluster()
                : kubectl.names(OwnKind.SnapshotRepository.type(), word).isEmpty()
                        && !kubectl.names(OwnKind.ElasticCluster.type(), word).isEmpty();
    }

    private void list(String name) {
        StoredResource repository = kubectl.read(workOn(OwnKind.SnapshotRepository.named(name)));
        String path = "/_snapshot/"
                + UrlText.of(Objects.toString(
                        repository.spec(SnapshotRepositorySpec.class).name(), name)) + "/_all";
        String clusterName = repository.clusterName();
        if (clusterName.isEmpty()) {
            throw new CommandFailure(name + " belongs to an external cluster. Ask that cluster: GET " + path);
        }
        ForwardedCluster.Reply reply;
        try (ForwardedCluster cluster =
                new ForwardedCluster(kubectl, kubectl.read(workOn(OwnKind.ElasticCluster.named(clusterName))))) {
            reply = cluster.get(
                    path + "?ignore_unavailable=true&filter_path=" + FIELDS,
                    Duration.ofMinutes(5),
                    "See: " + kubectl.advised("why", clusterName));
        }
        if (reply.status() != 200) {
            throw new CommandFailure("the repository cannot be read: " + reply.refusal() + ". See: "
                    + kubectl.advised("why", repository.id().toString()));
        }
        JsonNode answer = reply.json()
                .orElseThrow(() ->
                        new CommandFailure("the answer of " + clusterName + " is incomplete. Run the command again"));
        computer.print(table(answer.path("snapshots"), repository.isFalse("Trusted")));
        Doubt doubt = repository.status(SnapshotRepositoryStatus.class).doubt();
        if (!repository.isFalse("Trusted") && doubt != null && doubt.readSnapshot() != null) {
            computer.print("The snapshots before \"" + Printable.name(doubt.readSnapshot()) + "\" ("
                    + Printable.message(doubt.readSnapshotAt())
                    + ") are in doubt: see docs/repositories.md#damaged-backups");
        }
    }

    private String table(JsonNode snapshots, boolean isInDoubt) {
        Map<String, String> resources = new HashMap<>();
        snapshots()
                .forEach(resource -> resources.put(
                        resource.status(SnapshotStatus.class).snapshot(),
                        resource.id().name()));
        Predicate<String> isShown = index == null
                ? name -> !name.startsWith(".")
                : Pattern.compile(
                                Stream.of(index.split("[*]", -1))
                                        .map(Pattern::quote)
                                        .collect(Collectors.joining(".*")),
                                Pattern.DOTALL)
                        .asMatchPredicate();
        TextTable table = new TextTable("SNAPSHOT", "RESOURCE", "STARTED", "ENDED", "STATE", "INDICES", "NAMES");
        boolean hasRow = false;
        for (JsonNode snapshot : snapshots) {
            List<String> names = Stream.of("indices", "data_streams")
                    .flatMap(list -> snapshot.path(list).valueStream())
                    .map(JsonNode::asText)
                    .filter(isShown)
                    .toList();
            if (index == null || !names.isEmpty()) {
                String name = snapshot.path("snapshot").asText();
                String state = Printable.name(snapshot.path("state").asText());
                hasRow = true;
                table.add(
                        Printable.name(name),
                        resources.getOrDefault(name, "-"),
                        time(snapshot.path("start_time")),
                        time(snapshot.path("end_time")),
                        isInDoubt && state.equals("SUCCESS") ? "IN_DOUBT" : state,
                        String.valueOf(snapshot.path("indices").size()),
                        names.stream().limit(NAMED).map(Printable::name).collect(Collectors.joining(", "))
                                + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : ""));
            }
        }
        if (hasRow) {
            return table.text();
        }
        return snapshots.isEmpty()
                ? "The repository has no snapshot."
                : "None of the " + snapshots.size() + " snapshots has " + index + ".";
    }

    /**
     * Formats a time of a snapshot, or returns "-" if it has none. Elasticsearch gives the start of 1970 as the end of
     * a running snapshot, so that counts as none.
     */
    private static String time(JsonNode text) {
        return Timestamps.parse(text.asText())
                .filter(Instant.EPOCH::isBefore)
                .map(Timestamps::text)
                .orElse("-");
    }
}
