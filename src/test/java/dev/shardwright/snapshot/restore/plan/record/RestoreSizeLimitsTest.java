package dev.shardwright.snapshot.restore.plan.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.snapshot.restore.RestoreFixtures;
import dev.shardwright.snapshot.restore.RestoreResources;
import dev.shardwright.snapshot.restore.plan.MismatchFile;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import dev.shardwright.snapshot.verification.PackedJson;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Size limits: a ConfigMap holds 1 MiB, and a status a little more. */
class RestoreSizeLimitsTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final Restore RESTORE = RestoreResources.restore();
    private final Random random = new Random(1);

    private static int size(ConfigMap map) {
        int text = map.getData() == null
                ? 0
                : map.getData().values().stream().mapToInt(String::length).sum();
        return map.getBinaryData() == null
                ? text
                : text
                        + map.getBinaryData().values().stream()
                                .mapToInt(v -> Base64.getDecoder().decode(v).length)
                                .sum();
    }

    private String uuid() {
        byte[] bytes = new byte[16];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Test
    void aRecordIsReadAsItWasWritten() {
        RestoreRecord preparing =
                RestoreFixtures.preparing(Map.of("a", RestoreFixtures.A, "b", new Identity("u", null)));
        assertThat(read(preparing.text())).contains(preparing);
        assertThat(read(RestoreFixtures.made().text())).contains(RestoreFixtures.made());
        assertThat(RestoreFixtures.made().text()).contains("\"index.refresh_interval\":null");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 194})
    void aRestoreOfTenThousandIndicesFits(int padding) {
        Map<String, String> targets = new TreeMap<>();
        Map<String, Identity> inTheWay = new TreeMap<>();
        Map<String, RestoredIndex> made = new TreeMap<>();
        for (int i = 0; i < RestoreSpec.MOST_INDICES; i++) {
            String name = "logs-of-a-service-with-a-long-name-2026.01.01-%06d".formatted(i) + "x".repeat(padding);
            targets.put(name, "restored-" + name);
            inTheWay.put("restored-" + name, new Identity(uuid(), uuid()));
            made.put("restored-" + name, new RestoredIndex(new Identity(uuid(), uuid()), RestoreFixtures.originals()));
        }
        RestoreRecord record = new RestoreRecord(
                RestoreFixtures.PLACE,
                List.copyOf(targets.keySet()),
                targets,
                inTheWay,
                List.copyOf(inTheWay.keySet()),
                Map.of(),
                made,
                null,
                null);
        assertThat(record.text()).hasSizeLessThan(MEBIBYTE * 5 / 4); // the limit of etcd is 1.5 MiB
        assertThat(read(record.text())).contains(record);
        RestoreMark mark = RestoreMark.running(RestoreStatus.none(), record);
        assertThat(RestoreMark.of(RESTORE, Map.of(RestoreMark.name(RESTORE), PackedJson.pack(mark)))
                        .content()
                        .known())
                .contains(mark);
    }

    @Test
    void manyMismatchesFit() {
        List<Mismatch> mismatches = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            mismatches.add(new Mismatch(
                    "logs-of-a-service-with-a-long-name-" + i,
                    "" + random.nextInt(),
                    random.nextLong(),
                    "document " + uuid() + " is missing"));
        }
        assertThat(size(MismatchFile.of(RESTORE, mismatches))).isLessThan(MEBIBYTE);
        assertThat(MismatchFile.of(RESTORE, mismatches.subList(0, 1)).getData()).containsKey("mismatches.json");
    }

    @Test
    void anUnreadableRecordIsEmpty() {
        assertThat(read(null)).isEmpty();
        for (String text : List.of("", "{", "{}", "null", "[]", "{\"names\":[]}", "%", "e30=")) {
            assertThat(read(text)).as(text).isEmpty();
        }
    }

    private static Optional<RestoreRecord> read(String text) {
        return RestoreRecord.of(RestoreStatus.none().toBuilder().record(text).build());
    }
}
