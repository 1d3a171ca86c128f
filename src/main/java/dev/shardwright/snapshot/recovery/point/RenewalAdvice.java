package dev.shardwright.snapshot.recovery.point;

import static dev.shardwright.snapshot.recovery.point.NextRuns.name;
import static dev.shardwright.snapshot.recovery.point.NextRuns.savesAll;

import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotSpec;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.Cron;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Why an overdue recovery point is not renewed, and the edit that ends this. See {@link OverdueRule} for the fields. */
record RenewalAdvice(
        SnapshotRepository repository,
        RestoreFrom from,
        List<SnapshotSchedule> schedules,
        List<SnapshotSchedule> renewing,
        Optional<PastRuns.Series> series) {

    Message message() {
        if (!renewing.isEmpty()) {
            String name =
                    renewing.stream().map(NextRuns::name).sorted().findFirst().orElseThrow();
            return Message.of(
                    "The runs of SnapshotSchedule " + name + " do not succeed",
                    Remedies.kubectl(repository, "Correct what this reports", "describe", "essched", name));
        }
        return Message.of(withoutRuns());
    }

    private String withoutRuns() {
        Optional<String> earlier = series.map(PastRuns.Series::name).map(name -> ShortText.of(name, 255));
        if (series.filter(PastRuns.Series::isPolicy).isPresent()
                && schedules.stream().noneMatch(NextRuns::savesAll)) {
            return "SLM policy " + earlier.orElseThrow() + " no longer succeeds: correct what GET /_slm/policy/"
                    + earlier.orElseThrow() + " and GET /_slm/status report";
        }
        // A schedule that saves only some indices has another purpose, so it is named only if it has taken the backups
        // so far.
        Optional<SnapshotSchedule> best = schedules.stream()
                .filter(schedule -> earlier.isEmpty() || earlier.get().equals(name(schedule)) || savesAll(schedule))
                .min(Comparator.comparing((SnapshotSchedule schedule) -> !earlier.equals(Optional.of(name(schedule))))
                        .thenComparing(schedule -> edits(schedule).size())
                        .thenComparing(NextRuns::name));
        if (best.isPresent()) {
            return "SnapshotSchedule " + name(best.get()) + " does not renew it: "
                    + String.join(", and ", edits(best.get()));
        }
        return "SnapshotSchedule " + earlier.orElseThrow() + " is gone, or names no repository of this cluster:"
                + " apply it with SnapshotRepository "
                + repository.getMetadata().getName() + " again";
    }

    private List<String> edits(SnapshotSchedule schedule) {
        SnapshotSpec template = schedule.getSpec().template().spec();
        List<String> edits = new ArrayList<>();
        if (schedule.getSpec().suspend()) {
            edits.add("set spec.suspend to false");
        }
        if (Cron.ofRuns(schedule.getSpec()).cron().isEmpty()) {
            edits.add("correct spec.schedule or spec.timeZone");
        }
        if (from.schedule() == null && !savesAll(schedule)) {
            edits.add("remove spec.template.spec.indices, which selects only a part of the cluster");
        }
        String target = template.repositoryRef().name();
        if (!target.equals(repository.getMetadata().getName())) {
            edits.add("in the ElasticCluster, set spec.restoreFrom.repositoryRef.name to " + target);
        } else if (repository.getSpec().readOnly()) {
            edits.add("set spec.readOnly of SnapshotRepository " + target + " to false");
        }
        if (from.schedule() != null && !from.schedule().equals(name(schedule))) {
            edits.add("in the ElasticCluster, set spec.restoreFrom.schedule to " + name(schedule));
        }
        return edits.isEmpty() ? editsOfState(template) : edits;
    }

    /**
     * The edits that make a schedule save the global state and the users. A run is no backup without them, if an
     * earlier snapshot has them.
     */
    private static List<String> editsOfState(SnapshotSpec template) {
        List<String> edits = new ArrayList<>();
        if (!template.includeGlobalState()) {
            edits.add("set spec.template.spec.includeGlobalState to true");
        }
        List<String> features = template.featureStates();
        if (features.contains("none")) {
            edits.add("remove spec.template.spec.featureStates, which leaves out the users");
        } else if (!features.isEmpty() && !features.contains("security")) {
            edits.add("add security to spec.template.spec.featureStates");
        }
        return edits;
    }
}
