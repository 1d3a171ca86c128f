package dev.shardwright.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What was written against the last release keeps working, unless the upgrade notes list it: see docs/compatibility.md. */
class CompatibilityTest {
    private static final Path PAGE = Path.of("docs/upgrade-notes.md");

    private static Offer today;
    private static Offer release;
    private static List<RemovedName> listed;

    @BeforeAll
    static void readToday() throws IOException, InterruptedException, ReflectiveOperationException {
        today = Offer.today();
        String next = System.getProperty("compatibility.record");
        if (next != null) {
            LastRelease.RECORDED.replace(next, today);
        }
        release = LastRelease.RECORDED.offer();
        listed = RemovedName.in(Files.readString(PAGE));
    }

    @Test
    void nothingIsGoneThatTheUpgradeNotesDoNotList() {
        assertThat(release.lostIn(today))
                .filteredOn(lost -> listed.stream().noneMatch(name -> name.covers(lost)))
                .as("what the last release offered, and is gone or limited now. Give it back, or list it in %s", PAGE)
                .isEmpty();
    }

    @Test
    void eachListedNameIsGone() {
        List<String> lost = release.lostIn(today);

        assertThat(listed).allSatisfy(name -> assertThat(lost).anyMatch(name::covers));
    }

    @ParameterizedTest
    @CsvSource({
        "SnapshotRepository/v1alpha1.spec.allowSecondWriter, true",
        "ElasticCluster/v1alpha1.spec.update.ignoreRules[]: enum=HealthAllows, true",
        "conditions ElasticCluster: CredentialsSound, true",
        "Snapshot/v1alpha1.spec.allowSecondWriter, false",
        "SnapshotRepository/v1alpha1.spec, false",
        "conditions ElasticCluster: AllCredentialsSound, false"
    })
    void aListedNameExcusesOnlyItself(String lost, boolean isExcused) {
        List<RemovedName> names = RemovedName.in("""
                # Upgrade notes

                ## Removed names

                | name | where | do this |
                |---|---|---|
                | `spec.allowSecondWriter` | SnapshotRepository | remove it |
                | `HealthAllows` | `update.ignoreRules` of an ElasticCluster | write `ClusterNotHealthy` |
                | `CredentialsSound` | a condition of an ElasticCluster | read `CredentialsValid` |

                ## Upgrading from an earlier release

                | `spec` | SnapshotRepository | remove it |
                """);

        assertThat(names.stream().anyMatch(name -> name.covers(lost))).isEqualTo(isExcused);
    }

    /** Removes the first line of each kind from today's lists. It also fails if the release has no such line. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ElasticCluster/v1alpha1.spec.",
                "Restore/v1alpha1.status.",
                "values.",
                "kind ",
                "column ",
                "subresources ",
                "conditions ",
                "reasons ",
                "status.plan[].blockedBy",
                "metric elasticsearch_",
                "metric shardwright_",
                "metric operator_sdk_",
                "alert ",
                "key shardwright.dev/",
                "property ",
                "variable AWS_",
                "variable QUARKUS_",
                "variable ZONE_",
                "commands of the jar",
                "flags of plan",
                "commands of the plugin",
                "flags of the plugin",
                "kinds of the plugin",
                "folder "
            })
    void removalIsReportedByName(String prefix) {
        String name = Stream.concat(release.schemas().names().stream(), release.names().names().stream())
                .filter(candidate -> candidate.startsWith(prefix))
                .findFirst()
                .orElseThrow();
        Offer damaged = new Offer(without(today.schemas(), name), without(today.names(), name));

        assertThat(release.lostIn(damaged)).contains(name);
    }

    private static Inventory without(Inventory all, String name) {
        Inventory rest = new Inventory();
        all.names().stream().filter(other -> !other.equals(name)).forEach(other -> rest.add(other, all.words(other)));
        return rest;
    }
}
