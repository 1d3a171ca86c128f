package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Postpones an upgrade that has met new keys of the bucket, as docs/upgrade-elasticsearch.md says. The nodes get the keys
 * by a restart, which waits for the snapshot that needs them. After any other fault, the upgrade must go on by itself.
 */
final class BlockedUpgrade {

    private static final Pattern WAY_OUT = Pattern.compile(
            "(?s)^True UpgradeBlocked.* has no snapshot: .*set spec\\.version back to ([0-9]+\\.[0-9]+\\.[0-9]+)");

    private final Installation shop;

    /** The version to set again. */
    private Optional<String> postponed = Optional.empty();

    /** The advice must work at the first attempt, and a run has only one upgrade. */
    private boolean wasPostponed;

    BlockedUpgrade(Installation shop) {
        this.shop = shop;
    }

    /** Does the next step of the advice, and returns what is still open. */
    List<String> followStatus(JsonNode cluster) {
        if (postponed.isPresent()) {
            return resume(cluster, postponed.get());
        }
        Matcher advice = WAY_OUT.matcher(Api.condition(cluster, "Stalled"));
        if (wasPostponed || !advice.find() || !roundHasRotatedKeys()) {
            return List.of();
        }
        wasPostponed = true;
        postponed = Optional.of(shop.git().cluster().spec().path("version").asText());
        shop.git().change(manifest -> manifest.withVersion(advice.group(1)));
        shop.history().count("upgrades that were postponed for new keys", 1);
        return List.of("the upgrade was just postponed");
    }

    private List<String> resume(JsonNode cluster, String version) {
        if (!Api.condition(cluster, "Reconciling").startsWith("False Done")
                || !Api.is(shop.api().get("snapshotrepositories", shop.git().repository()), "Ready")) {
            return List.of("the upgrade waits until the nodes have the new keys of the bucket");
        }
        shop.git().change(manifest -> manifest.withVersion(version));
        postponed = Optional.empty();
        return List.of("the upgrade was just requested again");
    }

    private boolean roundHasRotatedKeys() {
        return shop.history().spans().reversed().stream()
                .takeWhile(span -> span.result() != History.Result.WITHOUT_FAULTS)
                .anyMatch(span -> span.lane().equals(Action.ROTATE_BUCKET_KEYS.inWords()));
    }
}
