package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.ApplicationData;
import dev.shardwright.api.snapshot.RestoreStatus.Candidate;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.integrity.SnapshotTrust;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import dev.shardwright.snapshot.datadrop.Amounts;
import dev.shardwright.snapshot.restore.plan.select.WantedPart;
import dev.shardwright.snapshot.verification.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The snapshots that a user sees beside the one that _latest has chosen. It decides nothing.
 *
 * @param resources gives the name of the Snapshot that has taken a snapshot
 * @param counts gives the counts of that Snapshot. Those in the repository are sums if there are many indices
 */
record CandidateList(
        SnapshotCatalog catalog,
        WantedPart part,
        SnapshotRepository repository,
        Function<String, Optional<String>> resources,
        Function<String, Optional<Counts>> counts) {
    private static final int NEWER = 2;
    private static final int EARLIER = 4;

    /** Each earlier snapshot costs a request, and most can be of other indices. */
    private static final int SEARCHED = 20;

    /** The newest first: a few that were passed over, the chosen one, a few earlier ones, and the fuller ones. */
    List<Candidate> around(LatestSnapshot latest) {
        WantedSnapshot wanted = WantedSnapshot.forRestore(part.spec());
        List<CatalogEntry> allowed = catalog.newestFirst().stream()
                .filter(one -> one.name().equals(latest.name())
                        || (!one.isOfIlm() && wanted.isOfSchedule(one.name()) && wanted.isInTime(one)))
                .toList();
        int chosen = allowed.stream().map(CatalogEntry::name).toList().indexOf(latest.name());
        if (!part.isIn(allowed.get(chosen))) {
            return List.of(); // No snapshot fits, and the refusal says what the newest one lacks.
        }
        List<String> fuller = latest.fuller().map(FullerSnapshot.Found::names).orElse(List.of());
        List<Candidate> listed = new ArrayList<>();
        int earlier = 0;
        for (int place = 0; place < allowed.size(); place++) {
            CatalogEntry one = allowed.get(place);
            if (place == chosen || place < Math.min(chosen, NEWER) || fuller.contains(one.name())) {
                listed.add(candidate(one, place == chosen));
            } else if (place > chosen && place <= chosen + SEARCHED && earlier < EARLIER && mayFit(one)) {
                listed.add(candidate(one, false));
                earlier++;
            }
        }
        return listed;
    }

    private boolean mayFit(CatalogEntry snapshot) {
        try {
            return snapshot.isComplete() && part.isIn(snapshot);
        } catch (WaitingException e) {
            return true;
        }
    }

    private Candidate candidate(CatalogEntry snapshot, boolean isChosen) {
        Long documents = null;
        String problem;
        try {
            problem = problem(snapshot);
            if (snapshot.isComplete() && part.isIn(snapshot)) {
                documents = documents(snapshot);
            }
        } catch (WaitingException e) {
            problem = "cannot be read";
        }
        return new Candidate(
                ShortText.of(snapshot.name(), 255),
                resources.apply(snapshot.name()).orElse(null),
                snapshot.summary().start().map(Timestamps::text).orElse(null),
                documents,
                isChosen ? true : null,
                problem);
    }

    private String problem(CatalogEntry snapshot) {
        if (!snapshot.isComplete()) {
            return "is not complete: " + snapshot.summary().state();
        }
        if (!part.isIn(snapshot)) {
            return "lacks " + part.lackedBy(snapshot);
        }
        SnapshotTrust trust =
                SnapshotTrust.of(snapshot.name(), snapshot.summary().start(), repository);
        return trust.isInDoubt() ? "is in doubt" : null;
    }

    private Long documents(CatalogEntry snapshot) {
        ApplicationData data = Amounts.of(
                snapshot.info(),
                part.indices(snapshot),
                counts.apply(snapshot.name()).map(Counts::indices).orElse(Map.of()),
                Optional.empty());
        return data.indices() > 0 && data.uncounted() == 0 ? data.documents() : null;
    }
}
