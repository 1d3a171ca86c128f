package dev.shardwright.e2e.combinations;

import static dev.shardwright.e2e.combinations.Situation.CLIENT_CERTIFICATES;
import static dev.shardwright.e2e.combinations.Situation.HIBERNATED;
import static dev.shardwright.e2e.combinations.Situation.KEPT_VOLUMES;
import static dev.shardwright.e2e.combinations.Situation.OWN_AUTHORITY;
import static dev.shardwright.e2e.combinations.Situation.OWN_CERTIFICATE;
import static dev.shardwright.e2e.combinations.Situation.PAUSED;
import static dev.shardwright.e2e.combinations.Situation.RESTRICTED_NAMESPACE;
import static dev.shardwright.e2e.combinations.Situation.TAKEN_OVER;
import static dev.shardwright.e2e.combinations.Situation.TLS_OFF;

import java.util.List;

/** One cluster with one node: its situations, and the kinds that use it. */
record Combination(List<Situation> situations, List<Use> uses) {
    private static final List<Use> EVERY_KIND = List.of(Use.values());

    static final List<Combination> TABLE = List.of(
            new Combination(
                    List.of(OWN_CERTIFICATE, CLIENT_CERTIFICATES, RESTRICTED_NAMESPACE, HIBERNATED), EVERY_KIND),
            new Combination(List.of(OWN_AUTHORITY, CLIENT_CERTIFICATES, KEPT_VOLUMES), EVERY_KIND),
            new Combination(List.of(TLS_OFF, PAUSED), EVERY_KIND),
            new Combination(List.of(TAKEN_OVER), EVERY_KIND));

    boolean has(Situation situation) {
        return situations.contains(situation);
    }

    @Override
    public String toString() {
        return situations.toString();
    }
}
