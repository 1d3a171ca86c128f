package dev.shardwright.snapshot.restore.plan.replace;

import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec.Conflict;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Words the refusal of a Restore whose indices exist, with only those ways that work in this state. */
public record ConflictAdvice(ReplaceCheck check) {
    private static final int LISTED = 5;

    /** The existing indices that Elasticsearch cannot overwrite, because the snapshot has another number of shards. */
    public List<String> withOtherShards() {
        List<String> different = new ArrayList<>();
        check.existing().forEach((source, index) -> check.storedShards(source)
                .filter(shards -> shards != index.shards())
                .ifPresent(shards -> different.add("index " + index.name() + " cannot be overwritten, because it has "
                        + index.shards() + " shards, and " + shards + " in the snapshot")));
        return different;
    }

    /** The obstacle, with the ways out. Those without a command are its advice. */
    public Obstacle refusal() {
        List<Message> parts = new ArrayList<>();
        String names = ShortList.of(
                check.existing().values().stream().map(IndexDetails::name).toList());
        parts.add(Message.of(
                switch (check.spec().conflict()) {
                    case Fail -> "these indices already exist: " + names;
                    case Overwrite -> ShortList.of(withOtherShards(), LISTED);
                    case Replace -> names + " cannot be replaced: " + whyNotReplaced();
                }));
        Optional<String> impossible = check.impossible();
        if (impossible.isEmpty()) {
            parts.addAll(check.preparations().stream().limit(LISTED).toList());
            parts.add(replace());
        } else {
            if (check.spec().conflict() != Conflict.Replace) {
                parts.add(sentence("They cannot be replaced: " + impossible.get()));
            }
            if (!check.red().isEmpty()) {
                parts.add(commands()
                        .why("For a red index, this prints the ways back, with the one that loses least first"));
            }
            if (check.unsuitableIndex().isPresent()) {
                parts.add(withoutCopy());
            }
        }
        if (!check.others().isEmpty() && impossible.isEmpty()) {
            String goal = "Restore the others separately";
            parts.add(
                    check.spec().rename() == null && commands().canRestore(check.others())
                            ? restore(goal, check.others())
                            : sentence(goal + ": " + ShortList.of(check.others(), LISTED)));
        }
        parts.add(beside());
        return new Obstacle(RestoreReason.IndexConflict, parts.stream().reduce(Message.NONE, Message::followedBy));
    }

    private static Message sentence(String text) {
        return Message.of("", text);
    }

    private String whyNotReplaced() {
        return check.impossible()
                .or(check::unsuitableOption)
                .orElse(
                        check.preparations().isEmpty()
                                ? "the Restore also selects data that replaces nothing"
                                : "a closed or blocked index cannot be copied");
    }

    private Message replace() {
        String goal = (check.preparations().isEmpty() ? "To" : "Once they are open and have no block, to")
                + " replace the existing documents, and keep them in a copy (writes are refused while it is made)";
        Set<String> sources = check.existing().keySet();
        if (!commands().canRestore(sources)
                || check.spec().compareWith() != null
                || (check.spec().rename() != null && sources.size() > 1)) {
            return sentence(goal + ", apply a Restore of only these indices with spec.conflict: Replace");
        }
        return check.spec().rename() == null
                ? restore(goal, sources, "--replace")
                : restore(
                        goal,
                        sources,
                        "--to",
                        check.existing().values().iterator().next().name(),
                        "--replace");
    }

    /** The way to the same name if the existing documents cannot be kept. */
    private Message withoutCopy() {
        if (check.existing().keySet().stream().anyMatch(check.planned().missing()::containsKey)) {
            return sentence("Choose another snapshot");
        }
        if (!withOtherShards().isEmpty()) {
            return commands()
                    .index(
                            "The snapshot has another number of shards, so the name is free only after a deletion, which loses the writes since the snapshot",
                            "DELETE",
                            firstWithOtherShards(),
                            "");
        }
        boolean areKnown = check.existing().keySet().stream()
                .allMatch(source -> check.storedShards(source).isPresent());
        return sentence("To lose the writes since this snapshot, set spec.conflict: Overwrite"
                + (areKnown ? "" : ", which needs the same number of shards in the snapshot"));
    }

    private String firstWithOtherShards() {
        return check.existing().entrySet().stream()
                .filter(index -> check.storedShards(index.getKey())
                        .filter(shards -> shards != index.getValue().shards())
                        .isPresent())
                .map(index -> index.getValue().name())
                .findFirst()
                .orElseThrow();
    }

    /**
     * The remedy that keeps both indices, by a restore under another name. It has a command only for one index with
     * counts, because the plugin restores no others under another name.
     */
    private Message beside() {
        Set<String> sources = check.existing().keySet();
        String source = sources.iterator().next();
        if (sources.size() > 1 || !commands().canRestore(sources) || !check.hasOwnCount(source)) {
            return sentence("To keep both, restore under other names (spec.rename)");
        }
        // A pattern such as orders* does not match this name, so applications find no document twice.
        String base = "restored-" + source.replaceAll("(?s)^(.{1,50}).*", "$1");
        Set<String> taken =
                check.facts().indices().stream().map(IndexDetails::name).collect(Collectors.toSet());
        String name = base;
        for (int number = 2; taken.contains(name); number++) {
            name = base + "-" + number;
        }
        return restore("To keep both", sources, "--to", name);
    }

    private Message restore(String description, Collection<String> indices, String... options) {
        return commands().restore(description, check.spec(), indices, options);
    }

    private Commands commands() {
        return check.commands();
    }
}
