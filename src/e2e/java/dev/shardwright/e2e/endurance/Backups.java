package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Checks that backups go on, that they restore, and that the lifecycle deletes only what they have. */
final class Backups {

    private static final int OLD_DOCUMENTS = 2000;
    private static final Duration UNTIL_DELETED = Duration.ofMinutes(10);

    /** The retention of the schedule in shop.yaml. */
    private static final int MAX_COUNT = 5;

    private final Installation shop;
    private final Documents documents;

    /** The indices for the lifecycle, each with the time at which it was complete. */
    private final Map<String, Instant> oldIndices = new ConcurrentHashMap<>();

    private volatile Optional<Instant> catalog = Optional.empty();
    private volatile Optional<String> calledProtected = Optional.empty();
    private volatile Optional<Instant> damage = Optional.empty();

    Backups(Installation shop) {
        this.shop = shop;
        this.documents = new Documents(shop.observer());
    }

    static boolean isCopy(String index) {
        return index.matches("(\\.ds-)?(drill-|\\.?shardwright[.-](drill|proof)[.-]|copy).*");
    }

    /** Adds an index for the lifecycle, and one that never changes: its files are in each later snapshot. */
    void addIndices(int round) {
        String index =
                "app-" + LocalDate.of(2020, 1, 1).plusDays(round).toString().replace('-', '.');
        oldIndices.put(index, fill(index));
        if (catalog.isEmpty()) {
            catalog = Optional.of(fill("catalog"));
        }
    }

    /** A drill reads no system index, so it finds lost files only if another index needs some of them. */
    boolean hasLastingFiles() {
        return catalog.filter(lastGood()::isAfter).isPresent();
    }

    private Instant fill(String index) {
        documents.fill(index, OLD_DOCUMENTS);
        return Instant.now();
    }

    void damaged() {
        damage = Optional.of(Instant.now());
    }

    void lostAllSince(Instant snapshot) {
        oldIndices.values().removeIf(snapshot::isBefore);
        catalog = catalog.filter(snapshot::isAfter);
    }

    /** When the newest snapshot that is called complete began. */
    Instant lastGood() {
        return shop.api().list("snapshots").stream()
                .filter(snapshot -> Api.is(snapshot, "Succeeded"))
                .map(snapshot -> Api.time(snapshot, "/status/startedAt"))
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    /** Does what the manual asks of a team, and returns what is still to come. */
    List<String> open(Instant faultsEnded) {
        List<String> open = new ArrayList<>(removeCopy());
        JsonNode schedule = shop.api().schedule();
        String protection = Api.condition(schedule, "Protected");
        if (damage.isPresent() && protection.startsWith("False SnapshotsInDoubt")) {
            checkOldIndices();
            shop.history().count("damaged repositories that were reported", 1);
            shop.git().moveBackups();
            damage = Optional.empty();
        }
        if (!protection.startsWith("True")) {
            open.add("Protected is " + protection);
        }
        shop.observer().view().stream()
                .flatMap(view -> view.indices().stream())
                .filter(index -> oldIndices
                        .getOrDefault(index, faultsEnded)
                        .plus(UNTIL_DELETED)
                        .isBefore(faultsEnded))
                .forEach(index -> open.add("the lifecycle has not deleted " + index));
        shop.api().list("snapshotrepositories").stream()
                .filter(repository -> repository.at("/spec/readOnly").asBoolean())
                .filter(repository -> !Api.condition(repository, "Trusted").startsWith("False"))
                .forEach(repository -> open.add("the damaged repository " + Api.name(repository) + " is not in doubt"));
        if (lastGood().isBefore(faultsEnded)) {
            open.add("no snapshot since the faults");
        }
        if (damage.filter(at -> lastDrill("True").isBefore(at)).isPresent()) {
            open.add("no drill has passed or raised a doubt since the bucket lost files");
        }
        return open;
    }

    /** Remembers the last snapshot that was called Protected. Nobody can know of lost files before a drill has ended. */
    void watch() {
        JsonNode schedule = shop.api().schedule();
        if (damage.filter(at -> lastDrill("True|False").isBefore(at)).isPresent()) {
            calledProtected = Optional.empty();
        } else if (Api.is(schedule, "Protected")) {
            calledProtected =
                    Optional.of(schedule.at("/status/lastSuccess/name").asText());
        }
    }

    /** No other fault says anything about the files of the bucket. */
    void watchDoubt() {
        if (damage.isEmpty()) {
            JsonNode doubt = shop.api()
                    .get("snapshotrepositories", shop.git().repository())
                    .at("/status/doubt");
            // The bucket can lose its files during the request.
            if (doubt.isObject() && damage.isEmpty()) {
                shop.history()
                        .finding("the intact bucket is in doubt: "
                                + doubt.path("cause").asText());
            }
        }
    }

    void checkProtection() {
        watch();
        calledProtected.map(name -> shop.api().get("snapshots", name)).ifPresent(this::checkRestores);
    }

    private void checkRestores(JsonNode snapshot) {
        String subject = "the Protected snapshot " + Api.name(snapshot);
        documents
                .inSnapshot(
                        snapshot.at("/spec/repositoryRef/name").asText(),
                        snapshot.at("/status/snapshot").asText(),
                        "orders")
                .ifPresentOrElse(
                        found -> compare(subject, found, Api.time(snapshot, "/status/startedAt")),
                        () -> shop.history().finding(subject + " cannot be restored"));
    }

    void checkOldIndices() {
        List<String> existing =
                shop.observer().ask("GET /_cat/indices/app-*?format=json").findValuesAsText("index");
        for (String index : Set.copyOf(oldIndices.keySet())) {
            if (!existing.contains(index)) {
                checkDeleted(index);
                oldIndices.remove(index);
            }
        }
    }

    private void checkDeleted(String index) {
        String repository = shop.git().repository();
        List<JsonNode> snapshots = shop.observer()
                .ask("GET /_snapshot/" + repository + "/_all?ignore_unavailable=true")
                .path("snapshots")
                .valueStream()
                .filter(snapshot -> snapshot.path("state").asText().equals("SUCCESS"))
                .toList();
        Instant lastSeen = shop.observer().lastSeen(index);
        Optional<Integer> count = snapshots.reversed().stream()
                .filter(snapshot -> snapshot.path("indices").toString().contains(index))
                .findFirst()
                .flatMap(snapshot -> documents.inSnapshot(
                        repository, snapshot.path("snapshot").asText(), index))
                .map(Map::size);
        // Retention can keep older snapshots beside the newest ones, for a recovery.
        boolean hasExpired = !snapshots.isEmpty()
                && Api.time(snapshots.get(Math.max(0, snapshots.size() - MAX_COUNT)), "/start_time")
                        .isAfter(lastSeen);
        // Files can be lost between the proof and the deletion, which faults delay.
        boolean wasDamagedTooLate =
                damage.filter(at -> at.plusSeconds(90).isAfter(lastSeen)).isPresent();
        if (count.equals(Optional.of(OLD_DOCUMENTS))) {
            shop.history().count("deleted indices that were restored", 1);
        } else if (hasExpired || wasDamagedTooLate) {
            shop.history().count("deleted indices whose snapshot has expired or was damaged since", 1);
        } else {
            shop.history()
                    .finding("%s is deleted, and its snapshot gives %d of %d documents"
                            .formatted(index, count.orElse(0), OLD_DOCUMENTS));
        }
    }

    /** A Restore may fail under faults, but must end, and must be right if it succeeds. */
    private List<String> removeCopy() {
        JsonNode restore = shop.api().get("restores", "copy");
        String result = Api.condition(restore, "Succeeded");
        if (!restore.isMissingNode()) {
            boolean asksForDeletion = Api.condition(restore, "Stalled").matches("(?si)True .*delete this Restore.*");
            if (restore.at("/status/finishedAt").isMissingNode() && !asksForDeletion) {
                return List.of("the Restore has not ended: " + result);
            }
            if (result.startsWith("True")) {
                compare("the verified Restore", documents.in("copy"), Api.time(restore, "/status/snapshotTime"));
            }
            shop.api().delete("restores", "copy");
        }
        if (shop.observer()
                .view()
                .filter(view -> view.indices().contains("copy"))
                .isPresent()) {
            shop.observer().ask("DELETE /copy?ignore_unavailable=true");
        }
        return List.of();
    }

    private void compare(String subject, Map<String, Long> found, Instant began) {
        List<String> wrong = shop.ledger().wrongIn(found, began);
        shop.history().count("snapshots restored and compared", 1);
        if (!wrong.isEmpty()) {
            shop.history().finding("%s has %d wrong documents: %s".formatted(subject, wrong.size(), wrong.getFirst()));
        }
    }

    /** When the newest drill with such a result was created. */
    private Instant lastDrill(String results) {
        return shop.api().list("restores").stream()
                .filter(restore -> restore.at("/metadata/labels").has("shardwright.dev/schedule"))
                .filter(restore -> Api.condition(restore, "Succeeded").matches("(?s)(" + results + ") .*"))
                .map(restore -> Api.time(restore, "/metadata/creationTimestamp"))
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }
}
