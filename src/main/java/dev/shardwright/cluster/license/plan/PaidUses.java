package dev.shardwright.cluster.license.plan;

import static java.util.stream.Collectors.joining;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.LicenseStatus;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.elasticsearch.license.LicenseType;
import dev.shardwright.base.elasticsearch.license.PaidFeature;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.resources.pod.UserSettings;
import dev.shardwright.cluster.security.realm.RoleChecks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The settings and the roles of a spec that need a paid license. The status and the preview name them with this class. */
public record PaidUses(ElasticCluster cluster, List<PaidUse> all) {
    private static final int SHOWN = 6;
    private static final int LONGEST_ENTRY = 250;

    /**
     * One feature in one place.
     *
     * @param role its name, if it is a role
     */
    public record PaidUse(PaidFeature feature, String place, Optional<String> role) {
        private String text() {
            return ShortText.of(feature.name() + " (" + place, LONGEST_ENTRY) + ", needs "
                    + feature.least().text() + ")";
        }
    }

    /** @param roles those of {@code spec.auth}; empty if they are not known */
    public static PaidUses of(ElasticCluster cluster, Optional<RoleChecks> roles) {
        List<PaidUse> all = new ArrayList<>();
        cluster.getSpec().nodePools().forEach(pool -> all.addAll(ofSettings(cluster, pool)));
        for (RoleChecks.Role role : roles.map(RoleChecks::roles).orElse(List.of())) {
            role.definition()
                    .filter(RoleChecks.Definition::restricts)
                    .ifPresent(definition -> all.add(new PaidUse(
                            PaidFeature.ofRole(role.name()),
                            "Secret " + definition.secret(),
                            Optional.of(role.name()))));
        }
        return new PaidUses(cluster, all.stream().distinct().toList());
    }

    private static List<PaidUse> ofSettings(ElasticCluster cluster, NodePool pool) {
        Map<String, String> values = new HashMap<>();
        Map<String, String> places = new HashMap<>();
        for (UserSettings.Entry entry : UserSettings.of(cluster, pool).entries()) {
            values.put(entry.name(), entry.text());
            places.put(entry.name(), entry.place());
        }
        return PaidFeature.in(values).stream()
                .map(asked -> new PaidUse(
                        asked.feature(), asked.shown() + " in " + places.get(asked.setting()), Optional.empty()))
                .toList();
    }

    /** Those that a license turns off; none if the license is not known. */
    public PaidUses offWith(Optional<LicenseStatus> license) {
        if (license.isEmpty()) {
            return new PaidUses(cluster, List.of());
        }
        String version = cluster.getSpec().version();
        return new PaidUses(
                cluster,
                all.stream()
                        .filter(use -> use.feature().isOffWith(license.get(), version))
                        .toList());
    }

    /** The names of the roles among them. */
    public Set<String> roles() {
        return all.stream().flatMap(use -> use.role().stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** The warning for the status. */
    public Optional<Problem> warning(LicenseStatus license) {
        Remedy trial = Remedies.of(cluster)
                .plugin(
                        "If this cluster has had no trial yet, you can start one of 30 days",
                        "es",
                        "POST",
                        "/_license/start_trial?acknowledge=true");
        boolean isBasic = license.type().equals(LicenseType.BASIC.text());
        return describe(license)
                .map(text ->
                        new Problem(ConditionReason.NotLicensed, isBasic ? Message.of(text, trial) : Message.of(text)));
    }

    /** What a license turns off, and the way out; empty if there is nothing. */
    public Optional<String> describe(LicenseStatus license) {
        List<PaidUse> off = offWith(Optional.of(license)).all();
        if (off.isEmpty()) {
            return Optional.empty();
        }
        String secret = cluster.getSpec().license() == null
                ? "a Secret and name that in spec.license.secretName"
                : "Secret " + cluster.getSpec().license().secretName();
        return Optional.of("the " + (license.expired() ? "expired " : "") + license.type() + " license turns off "
                + off.stream().limit(SHOWN).map(PaidUse::text).collect(joining("; "))
                + (off.size() > SHOWN ? "; and " + (off.size() - SHOWN) + " more" : "")
                + ". Remove " + (off.size() == 1 ? "it" : "them") + ", or put a license that is sufficient into "
                + secret);
    }
}
