package dev.shardwright.witness;

import java.util.List;
import java.util.function.BiConsumer;

/** A condition that tells users that something works, and the check that throws an {@link Objection} if it does not. */
record Claim(String kind, String type, String status, String reason, BiConsumer<Kubernetes, PlainObject> check) {
    private static final String ANY = "";

    static final List<Claim> ALL = List.of(
            new Claim("ElasticCluster", "Ready", "True", ANY, ClusterChecks::serves),
            new Claim("ElasticCluster", "Reconciling", "False", "Done", ClusterChecks::matchesSpec),
            new Claim("ElasticUser", "Ready", "True", ANY, UserCheck::secretWorks),
            new Claim("Kibana", "Ready", "True", ANY, KibanaCheck::serves),
            new Claim("ClusterContent", "Ready", "True", "Applied", IndexChecks::aliasesWork),
            new Claim("IndexLifecycle", "Ready", "True", "Managing", IndexChecks::managedIndicesAnswer),
            new Claim("SnapshotRepository", "Ready", "True", "Verified", BackupChecks::repositoryKeepsSnapshots),
            new Claim("SnapshotSchedule", "Protected", "True", ANY, BackupChecks::countedSnapshotsExist),
            new Claim("Restore", "Succeeded", "True", "Verified", RestoreCheck::documentsAreBack));

    boolean isMadeBy(PlainObject resource) {
        return resource.text("/kind").equals(kind) && resource.says(type, status, reason);
    }

    String inWords() {
        return (type + "=" + status + " " + reason).strip();
    }
}
