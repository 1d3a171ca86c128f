package dev.shardwright.simulation.year;

import static dev.shardwright.simulation.year.Accident.DELETION_OVER_SEVERAL_RUNS;
import static dev.shardwright.simulation.year.Accident.DOCUMENTS_DELETED;
import static dev.shardwright.simulation.year.Accident.EVERYTHING_DELETED;
import static dev.shardwright.simulation.year.Accident.FAILING_RUNS;
import static dev.shardwright.simulation.year.Accident.INDICES_DELETED;
import static dev.shardwright.simulation.year.Accident.NEWEST_UNREADABLE;
import static dev.shardwright.simulation.year.Accident.POINTED_ELSEWHERE;
import static dev.shardwright.simulation.year.Accident.SCHEDULE_DELETED;
import static dev.shardwright.simulation.year.Accident.SLOW_DELETION;
import static dev.shardwright.simulation.year.Accident.SUSPENDED;

import dev.shardwright.base.integrity.UpgradeSnapshotScope;
import java.util.List;
import java.util.stream.Stream;

/**
 * Ordinary ways to use a cluster. They come from the documentation of Elasticsearch and from our manual. Do not derive one
 * from the rule that chooses a snapshot, and do not change one so that the rule passes.
 *
 * <p>Each cluster has users, Kibana, the repository {@code backups}, and a {@code restoreFrom} that names only that
 * repository. Applications and lifecycles work at noon.
 */
final class Usages {
    private Usages() {}

    static List<Usage> all() {
        return Stream.of(ofData(), ofSchedules(), ofOtherSnapshots(), ofOperations())
                .flatMap(List::stream)
                .toList();
    }

    /** One nightly schedule saves data that grows and shrinks. */
    private static List<Usage> ofData() {
        return List.of(
                new Usage("a shop with the backup of the manual", DELETION_OVER_SEVERAL_RUNS, year -> {
                    year.schedule("nightly", Times.NIGHTLY).retention("maxAge: 30d, minCount: 7");
                    shop(year);
                }),
                new Usage("daily logs for two weeks", INDICES_DELETED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    logs(year, 14);
                }),
                new Usage("daily logs for three days, with quiet weekends", EVERYTHING_DELETED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.daily(() -> {
                        year.data().write(year.dated("logs-"), year.isWeekend() ? 500 : 10_000);
                        year.data().deleteOlderThan("logs-", 3);
                    });
                }),
                new Usage(
                        "the defaults of APM: a rollover after 30 days, deletion 10 days later",
                        DOCUMENTS_DELETED,
                        year -> {
                            year.schedule("nightly", Times.NIGHTLY);
                            stream(year, "traces-apm-default", 30, 10);
                            stream(year, "logs-apm.error-default", 30, 10);
                        }),
                new Usage("a data stream with a weekly rollover and a retention of a week", SLOW_DELETION, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    stream(year, "metrics-app-default", 7, 7);
                }),
                new Usage("monthly indices, each deleted a week after its month", DELETION_OVER_SEVERAL_RUNS, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.daily(() -> year.data().write("events-" + year.day() / 30, 1_000));
                    year.every(30, 37, () -> year.data().delete("events-" + (year.day() / 30 - 1)));
                }),
                new Usage("a lifecycle meets old logs, and its retention is halved later", SUSPENDED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.daily(() -> year.data().write("logs-" + year.day() / 7, 1_000));
                    year.every(1, 100, () -> year.data().deleteOlderThan("logs-", year.day() < 200 ? 42 : 14));
                }),
                new Usage("a weekly reload that keeps the old index for one night", DOCUMENTS_DELETED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    reload(year, 1);
                }),
                new Usage("a weekly reload that keeps the old index for three nights", FAILING_RUNS, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    reload(year, 3);
                }),
                new Usage("a reindex into a new index in each quarter", INDICES_DELETED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.every(90, 0, () -> year.data().write("products-v" + year.day() / 90, 1_000 - year.day() / 90));
                    year.every(90, 91, () -> year.data().delete("products-v" + (year.day() / 90 - 1)));
                }),
                new Usage("old documents are purged twice a year", NEWEST_UNREADABLE, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.daily(() -> year.data().write("sessions", 1_000));
                    year.every(180, 170, () -> year.data().keepDocuments("sessions", 0.15));
                }),
                new Usage("a warm phase shrinks and force merges each index", SCHEDULE_DELETED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.daily(() -> year.data().write("logs-" + year.day() / 30, 100_000));
                    year.every(30, 32, () -> year.data().shrinkAndMerge("logs-" + (year.day() / 30 - 1)));
                    year.every(30, 33, () -> year.data().delete("logs-" + (year.day() / 30 - 1)));
                    year.daily(() -> year.data().deleteOlderThan("shrink-", 45));
                }),
                new Usage("a cold phase mounts each index as a searchable snapshot", POINTED_ELSEWHERE, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.daily(() -> year.data().write("logs-" + year.day() / 30, 100_000));
                    year.every(30, 33, () -> year.data().mount("logs-" + (year.day() / 30 - 1), Year.BACKUPS));
                }),
                new Usage("old indices are closed, and opened for an audit", INDICES_DELETED, year -> {
                    year.schedule("weekly", Times.WEEKLY);
                    year.daily(() -> year.data().write("audit-" + year.day() / 60, 1_000));
                    year.every(60, 65, () -> year.data().setOpen("audit-" + (year.day() / 60 - 1), false));
                    year.on(200, () -> year.data().setOpen("audit-0", true));
                    year.on(203, () -> year.data().setOpen("audit-0", false));
                }));
    }

    private static List<Usage> ofSchedules() {
        return List.of(
                new Usage("a schedule for weekdays", DOCUMENTS_DELETED, year -> {
                    year.schedule("weekdays", Times.WEEKDAYS);
                    shop(year);
                }),
                new Usage("a weekly schedule", FAILING_RUNS, year -> {
                    year.schedule("weekly", Times.WEEKLY);
                    stream(year, "logs-app-default", 30, 7);
                }),
                new Usage("a monthly schedule", INDICES_DELETED, year -> {
                    year.schedule("monthly", Times.MONTHLY);
                    shop(year);
                }),
                new Usage("frequent and weekly runs of everything", DELETION_OVER_SEVERAL_RUNS, year -> {
                    year.schedule("frequent", Times.FREQUENT);
                    year.schedule("weekly", Times.WEEKLY);
                    shop(year);
                }),
                new Usage("frequent runs of orders beside nightly runs of everything", SUSPENDED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.schedule("orders", Times.FREQUENT).indices("orders");
                    year.mayNeedScheduleNamed("nightly");
                    shop(year);
                }),
                new Usage("daily runs of logs beside runs of everything on weekdays", POINTED_ELSEWHERE, year -> {
                    year.schedule("weekdays", Times.WEEKDAYS);
                    year.schedule("logs", Times.EVENINGS).indices("logs-*");
                    year.mayNeedScheduleNamed("weekdays");
                    shop(year);
                    logs(year, 3);
                }),
                new Usage("two schedules split the indices", DOCUMENTS_DELETED, year -> {
                    year.schedule("nightly", Times.NIGHTLY).indices("*", "-logs-*");
                    year.schedule("logs", Times.WEEKLY).indices("logs-*");
                    year.mayNeedScheduleNamed("nightly");
                    shop(year);
                    logs(year, 3);
                }),
                new Usage("a weekly copy in a second repository", SCHEDULE_DELETED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.repository("offsite");
                    year.schedule("offsite", Times.WEEKLY).repository("offsite");
                    year.mayNeedScheduleNamed("nightly");
                    shop(year);
                }),
                new Usage("the backups move to another bucket", EVERYTHING_DELETED, year -> {
                    Schedule weekly = year.schedule("weekly", Times.WEEKLY);
                    year.on(150, () -> {
                        year.repository("new-bucket");
                        weekly.repository("new-bucket");
                        year.mayNeedRepositoryNamed("new-bucket");
                    });
                    shop(year);
                }),
                new Usage("a schedule that excludes logs is renamed", SLOW_DELETION, year -> {
                    Schedule first = year.schedule("nightly", Times.NIGHTLY).indices("*", "-logs-*");
                    year.on(120, () -> {
                        year.schedule("every-night", Times.NIGHTLY).indices("*", "-logs-*");
                        year.delete(first);
                    });
                    shop(year);
                    logs(year, 3);
                }),
                new Usage("logs are excluded from the middle of the year", FAILING_RUNS, year -> {
                    Schedule nightly = year.schedule("nightly", Times.NIGHTLY);
                    year.on(180, () -> nightly.indices("*", "-logs-*"));
                    shop(year);
                    logs(year, 3);
                }),
                new Usage("the schedule is suspended for an hour of maintenance in each month", SUSPENDED, year -> {
                    Schedule nightly = year.schedule("nightly", Times.NIGHTLY);
                    year.every(30, 10, "01:30", () -> nightly.suspend(true));
                    year.every(30, 10, "02:30", () -> nightly.suspend(false));
                    shop(year);
                }),
                new Usage("some runs fail or are partial, and their retries succeed", NEWEST_UNREADABLE, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.every(20, 5, "01:55", () -> year.data().failsUntil = Year.time(year.day(), "02:05"));

                    year.every(20, 15, "01:55", () -> {
                        year.data().losesShardsUntil = Year.time(year.day(), "02:30");
                        year.mayStopUntilNextRun();
                    });

                    shop(year);
                }));
    }

    private static List<Usage> ofOtherSnapshots() {
        return List.of(
                new Usage(
                        "logs are excluded, and a Snapshot of everything precedes each release",
                        DOCUMENTS_DELETED,
                        year -> {
                            year.schedule("nightly", Times.NIGHTLY).indices("*", "-logs-*");
                            year.every(45, 20, () -> year.snapshot("before-release-" + year.day(), ""));
                            shop(year);
                            logs(year, 3);
                        }),
                new Usage("an index is exported by hand in each month", INDICES_DELETED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.every(30, 12, () -> {
                        year.snapshot("export-" + year.day(), "indices: [orders], includeGlobalState: false");
                        year.mayStopUntilNextRun();
                    });
                    shop(year);
                }),
                new Usage("SLM saves everything beside a schedule", SUSPENDED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.daily("18:30", () -> year.data().runPolicy("daily-snap", "*", Year.BACKUPS));
                    year.mayNeedScheduleNamed("nightly");
                    shop(year);
                }),
                new Usage("SLM saves logs beside a schedule", DELETION_OVER_SEVERAL_RUNS, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.daily("18:30", () -> year.data().runPolicy("logs-snap", "logs-*", Year.BACKUPS));
                    year.mayNeedScheduleNamed("nightly");
                    shop(year);
                    logs(year, 3);
                }),
                new Usage("SLM saves only the cluster state beside a schedule", SCHEDULE_DELETED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.daily("18:30", () -> year.data().runPolicy("cluster-state", "-*", Year.BACKUPS));
                    shop(year);
                }),
                new Usage("only SLM takes snapshots", SUSPENDED, year -> {
                    year.daily("01:30", () -> year.data().runPolicy("nightly-snap", "*", Year.BACKUPS));
                    stream(year, "logs-app-default", 30, 7);
                }),
                new Usage("a schedule replaces SLM", EVERYTHING_DELETED, year -> {
                    year.daily("01:30", () -> {
                        if (year.day() <= 100) {
                            year.data().runPolicy("nightly-snap", "*", Year.BACKUPS);
                        }
                    });
                    year.on(100, () -> year.schedule("nightly", Times.NIGHTLY));
                    shop(year);
                }));
    }

    private static List<Usage> ofOperations() {
        return List.of(
                new Usage(
                        "the first day, on which applications write before the first run", POINTED_ELSEWHERE, year -> {
                            year.schedule("weekly", Times.WEEKLY);
                            year.mayStopUntilNextRun();
                            shop(year);
                        }),
                new Usage("the applications arrive a month after the cluster", SLOW_DELETION, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    // The simulated operator first runs at an event, and the empty month needs its snapshots.
                    year.daily(() -> {});
                    year.every(1, 30, () -> year.data().write("orders", 100));
                }),
                new Usage("Elasticsearch and Kibana are upgraded in each quarter", DOCUMENTS_DELETED, year -> {
                    year.schedule("nightly", Times.NIGHTLY).indices("*", "-logs-*");
                    year.every(90, 40, () -> year.snapshotBeforeUpgrade("es", UpgradeSnapshotScope.CLUSTER));
                    year.every(90, 40, "13:00", () -> year.data().version = "9." + year.day() / 90 + ".0");
                    year.every(
                            90, 40, "14:00", () -> year.snapshotBeforeUpgrade("kibana", UpgradeSnapshotScope.KIBANA));
                    shop(year);
                    logs(year, 3);
                }),
                new Usage("hibernation at weekends", SUSPENDED, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.every(7, 7, "19:00", () -> year.hibernate(true));
                    year.every(7, 10, "07:00", () -> year.hibernate(false));
                    shop(year);
                }),
                new Usage("logs for a week, and three weeks of hibernation", FAILING_RUNS, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.on(100, () -> year.hibernate(true));
                    year.on(121, () -> year.hibernate(false));
                    logs(year, 7);
                }),
                new Usage("a recovery in the middle of the year", DELETION_OVER_SEVERAL_RUNS, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.on(180, year::loseAndRecover);
                    shop(year);
                }),
                new Usage("a read-only copy of a production that has ended", NEWEST_UNREADABLE, year -> {
                    year.schedule("nightly", Times.NIGHTLY);
                    year.on(10, year::continueAsCopy);
                    shop(year);
                }));
    }

    private static void shop(Year year) {
        year.on(0, () -> year.data().write("products", 2_000));
        year.daily(() -> year.data().write("orders", 100));
    }

    private static void logs(Year year, int days) {
        year.daily(() -> {
            year.data().write(year.dated("logs-"), 100_000);
            year.data().deleteOlderThan("logs-", days);
        });
    }

    /** As in ILM, the age of a backing index counts from its rollover. */
    private static void stream(Year year, String name, int rolloverDays, int deletionDays) {
        year.every(rolloverDays, rolloverDays, () -> year.data().rollOver(name));
        year.daily(() -> {
            year.data().append(name, 1_000);
            year.data().deleteRolledOver(name, deletionDays);
        });
    }

    /** Each load differs from the last by 2 %. */
    private static void reload(Year year, int nights) {
        year.every(7, 0, () -> year.data().write("catalog-" + year.day() / 7, year.day() % 2 == 0 ? 10_100 : 9_900));
        year.every(7, 7 + nights, () -> year.data().delete("catalog-" + (year.day() / 7 - 1)));
    }
}
