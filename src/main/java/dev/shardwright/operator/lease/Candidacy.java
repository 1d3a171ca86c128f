package dev.shardwright.operator.lease;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Decides from the reads of a waiting replica when it may take the lease. The holder of a lease that somebody has
 * deleted still works until its next renewal. So a deleted lease counts as renewed when its deletion was noticed.
 */
final class Candidacy {
    private final String identity;
    private final InstantSource clock;
    private Lease last = LeaseRules.absent();
    private boolean existed;

    Candidacy(String identity, InstantSource clock) {
        this.identity = identity;
        this.clock = clock;
    }

    /** Returns the lease to take, which may not exist yet, or nothing if the replica must wait. */
    Optional<Lease> free(Optional<Lease> read) {
        if (read.isPresent()) {
            last = read.get();
        } else if (existed && LeaseRules.hasHolder(last)) {
            last = LeaseRules.renewed(last, clock.instant());
        }
        existed = read.isPresent();
        if (!LeaseRules.mayTake(last, identity, clock.instant())) {
            return Optional.empty();
        }
        return Optional.of(read.orElseGet(LeaseRules::absent));
    }
}
