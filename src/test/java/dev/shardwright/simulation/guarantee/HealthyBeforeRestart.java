package dev.shardwright.simulation.guarantee;

import dev.shardwright.api.OverridableRule;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.Shard;
import java.util.Optional;

/**
 * No member is restarted while a shard is missing or recovering, unless no node could take it or the user has
 * overridden the rule. See also {@link MissingCopies}.
 */
final class HealthyBeforeRestart implements Guarantee {
    private final MissingCopies missing = new MissingCopies();
    private long version = -1;
    private Optional<Shard> recovering = Optional.empty();
    private long since;

    @Override
    public void always(World world) {
        missing.update(world);
        long now = world.elasticsearch().version();
        if (now == version) {
            return;
        }
        version = now;
        boolean before = recovering.isPresent();
        recovering = world.elasticsearch().routing().recovering();
        if (!before) {
            since = world.clock().now();
        }
    }

    @Override
    public void before(World world, TakeDown takeDown) {
        boolean overridden =
                world.resource().live().getSpec().update().ignoreRules().contains(OverridableRule.ClusterNotHealthy);
        boolean known = recovering.isPresent() && world.clock().now() - since > World.MAX_FACTS_AGE;
        if (takeDown.is(TakeDown.Kind.RESTART) && known && !overridden) {
            takeDown.nodes().stream()
                    .flatMap(n -> world.member(n).stream())
                    .filter(n -> !missing.concern(n, world))
                    .forEach(n -> {
                        throw broken(n, " is restarted while ", recovering.get(), " is missing or recovering");
                    });
        }
    }
}
