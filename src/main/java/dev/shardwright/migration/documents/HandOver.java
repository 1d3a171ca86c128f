package dev.shardwright.migration.documents;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.layout.DatedSeries;
import dev.shardwright.base.elasticsearch.layout.OriginalIndex;
import dev.shardwright.base.elasticsearch.layout.RecreatedState;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.migration.documents.plan.LastSteps;
import dev.shardwright.migration.documents.plan.LastSteps.BlockedAtStart;
import dev.shardwright.migration.documents.plan.WantedCopy;
import dev.shardwright.migration.plan.IgnoredSettings;
import dev.shardwright.migration.plan.TargetRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Gives the copies the part of their {@link RecreatedState} that would be in the way while documents are copied. Each step
 * can be repeated.
 */
public final class HandOver {
    private final Migration migration;
    private final TargetCluster target;
    private final ControlIndex control;
    private final WantedCopies wanted;
    private final Supplier<TargetView> views;
    private final TargetRollovers rollovers;

    HandOver(Migration migration, ControlIndex control, WantedCopies wanted, Supplier<TargetView> views) {
        this.migration = migration;
        this.target = control.target();
        this.control = control;
        this.wanted = wanted;
        this.views = views;
        this.rollovers = new TargetRollovers(migration, wanted.source(), target);
    }

    /** The shard copies of the target that have not started. */
    public record Replicas(long copying, long unassigned) {}

    /** What the user must know before the start about the state of these indices. */
    DocumentCopy.Findings check(List<WantedCopy> copies) {
        List<OriginalIndex> originals = copies.stream().map(this::original).toList();
        return new DocumentCopy.Findings(
                TargetRollovers.obstacles(originals),
                RecreatedState.beforeCopy(originals, (goal, path) -> TargetRequest.of(migration, goal, "POST", path)));
    }

    /**
     * Records which blocks the indices of the source have, unless that is recorded already. It runs before the order of
     * a first copy.
     */
    void noteWriteBlocks(List<WantedCopy> copies) {
        if (control.blockedAtStart().isEmpty()) {
            control.write(new BlockedAtStart(copies.stream()
                    .filter(copy -> !original(copy).blocks().isEmpty())
                    .collect(Collectors.toMap(
                            WantedCopy::name, copy -> original(copy).blocks()))));
        }
    }

    /** Ends the settings for the first copy, and returns the names of the copies. */
    public List<String> settle() {
        TargetView view = views.get();
        TargetSettings settings = new TargetSettings(view);
        List<String> own =
                view.ledger().copies().keySet().stream().filter(view::isOwn).toList();
        Map<String, WantedCopy> copies = wanted.of(wanted.selection()).stream()
                .collect(Collectors.toMap(WantedCopy::target, copy -> copy, (one, other) -> one));
        for (String index : own) {
            settings.want(
                    index, copies.containsKey(index) ? copies.get(index).settingsAfterCopy() : defaults(index, view));
        }
        settings.sendTo(target);
        return own;
    }

    /**
     * The values that set the settings for the first copy back to their defaults. It is for an index that the source
     * has deleted, whose own values are no longer known.
     */
    private Map<String, Optional<String>> defaults(String index, TargetView view) {
        Map<String, Optional<String>> values = new TreeMap<>();
        for (Map.Entry<String, JsonNode> setting : wanted.meanwhile().properties()) {
            if (view.setting(index, setting.getKey())
                    .equals(Optional.of(setting.getValue().asText()))) {
                values.put(setting.getKey(), Optional.empty());
            }
        }
        return values;
    }

    public Replicas replicas(List<String> indices) {
        List<ShardCopy.State> states = target.ask(api -> api.existingShardStates(indices)).stream()
                .flatMap(index -> index.copies().stream())
                .map(IndexShards.Copy::state)
                .toList();
        return new Replicas(
                states.stream().filter(ShardCopy.State.INITIALIZING::equals).count(),
                states.stream().filter(ShardCopy.State.UNASSIGNED::equals).count());
    }

    /** Makes the copies what the application expects. Afterwards no order may follow: the pipelines would run for its documents. */
    public void beforeSwitch(Instant now) {
        TargetView view = views.get();
        List<WantedCopy> copies = wanted.of(wanted.selection()).stream()
                .filter(copy -> view.isCopy(copy.target()))
                .toList();
        TargetSettings settings = new TargetSettings(view);
        for (WantedCopy copy : copies) {
            if (view.isOwn(copy.target())) {
                settings.want(copy.target(), copy.settingsAfterCopy());
                settings.want(copy.target(), copy.pipelines());
            }
        }
        new Tombstones(control, view).drop(copies, settings);
        rollovers.prepare(copies, view, settings);
        settings.sendTo(target);
        new TargetStreams(migration.getSpec(), wanted.source(), target).assemble(copies, view, now);
        LastSteps steps = lastSteps(copies, view);
        if (!steps.equals(LastSteps.NONE)) {
            control.write(steps);
        }
    }

    private LastSteps lastSteps(List<WantedCopy> copies, TargetView view) {
        Map<String, List<String>> atStart =
                control.blockedAtStart().map(BlockedAtStart::blocks).orElse(Map.of());
        Map<String, List<String>> blocks = new TreeMap<>();
        List<DatedSeries> series = new ArrayList<>();
        for (WantedCopy copy : copies) {
            OriginalIndex index = original(copy);
            List<String> own = new ArrayList<>(index.blocks());
            own.retainAll(atStart.getOrDefault(copy.name(), List.of()));
            if (migration.getStatus().blockedIndices().contains(copy.name())) {
                own.remove(OriginalIndex.WRITE_BLOCK);
            }
            if (!own.isEmpty() && view.isOwn(copy.target())) {
                blocks.put(copy.target(), own);
            }
            DatedSeries.of(index).filter(DatedSeries::isAutomatic).ifPresent(series::add);
        }
        return new LastSteps(blocks, series);
    }

    /** Whether {@link #afterSwitch} has something to do beside the policies. */
    public boolean hasLastSteps() {
        return !control.lastSteps().equals(LastSteps.NONE);
    }

    /**
     * Makes the rollovers, starts the policies, and sets the blocks, for which it needs only the target. The rollovers
     * come before ILM could make them, and the blocks last, because they would refuse the policies.
     *
     * @param startPolicies like this method, it returns the end of the message of the result
     */
    public Message afterSwitch(Instant now, Supplier<Message> startPolicies) {
        LastSteps steps = control.lastSteps();
        if (steps.equals(LastSteps.NONE)) {
            return startPolicies.get();
        }
        TargetView view = views.get();
        List<Message> remarks = new ArrayList<>();
        for (DatedSeries series : steps.series()) {
            remarks.add(rollovers.continueSeries(series, view, now));
        }
        remarks.add(startPolicies.get());
        TargetSettings settings = new TargetSettings(view);
        steps.blocks().forEach((index, blocks) -> {
            if (view.isCopy(index)) {
                blocks.forEach(block -> settings.want(index, Map.of(block, Optional.of("true"))));
            }
        });
        settings.sendTo(target);
        return Message.join("", remarks);
    }

    private OriginalIndex original(WantedCopy copy) {
        return OriginalIndex.of(copy.source(), copy.target(), IgnoredSettings.of(migration.getSpec())::contains);
    }
}
