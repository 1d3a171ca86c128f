package dev.shardwright.cli.preview;

import static dev.shardwright.cli.preview.PreviewFiles.CLUSTER;
import static dev.shardwright.cli.preview.PreviewFiles.cluster;
import static dev.shardwright.cli.preview.PreviewFiles.compare;
import static dev.shardwright.cli.preview.PreviewFiles.resource;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cli.command.CommandRun;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row has a value before, a value after, and the verdict: harmless, not judged, or what is lost. */
class VerdictsTest {
    private static final String OF_CLUSTER = "clusterRef: {name: search}, ";
    private static final String BACKED_UP =
            CLUSTER + resource("SnapshotRepository", "b", OF_CLUSTER + "s3: {bucket: one}");
    private static final String NIGHTLY = "schedule: 0 2 * * *";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http: {service: {type: LoadBalancer}} |                                       | access
            http: {service: {type: LoadBalancer}} | http: {service: {type: NodePort}}     | access
            http: {service: {type: NodePort}}     | http: {service: {type: LoadBalancer}} | harmless
            http: {tls: {subjectAltNames: [a.example]}} |                                 | access
            http: {tls: {clientAuthentication: Required, clientCAs: [{secretName: a}, {secretName: b}]}} | http: {tls: {clientAuthentication: Required, clientCAs: [{secretName: a}]}} | access
            http: {service: {type: LoadBalancer}} | http: {service: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]}} | not judged
            metadata: {labels: {app: a}}          | metadata: {labels: {app: b}}          | not judged
            http: {service: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8, 10.1.0.0/16]}} | http: {service: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]}} | not judged
            http: {service: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8, 10.1.0.0/16]}} | http: {service: {type: LoadBalancer, loadBalancerSourceRanges: [10.1.0.0/16]}} | access
            transport: {trustedCAs: [{secretName: a}]} |                                  | access
            restoreFrom: {repositoryRef: {name: b}} | restoreFrom: {repositoryRef: {name: bb}} | not judged
            restoreFrom: {repositoryRef: {name: b}} | restoreFrom: {repositoryRef: {name: b}, before: "2026-01-01T00:00:00Z"} | not judged
            restoreFrom: {repositoryRef: {name: b}} | restoreFrom: {repositoryRef: {name: b}, snapshot: s} | not judged
            restoreFrom: {repositoryRef: {name: b}} | restoreFrom: {repositoryRef: {name: b}, includeSecurity: false} | not judged
            restoreFrom: {repositoryRef: {name: b}} |                                     | not judged
                                                  | restoreFrom: {repositoryRef: {name: b}} | harmless
                                                  | update: {ignoreRules: [OnlyCopyOfShard]} | not judged
                                                  | metadata: {labels: {team: a}}         | harmless
            """)
    void ofACluster(String before, String after, String verdict) {
        check(before, after, verdict, field -> BACKED_UP.replace(CLUSTER, cluster(field)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            service: {} |             | access
                        | service: {} | harmless
            service: {type: NodePort, nodePort: 30001} | service: {type: NodePort, nodePort: 30002} | not judged
            """)
    void ofAPool(String before, String after, String verdict) {
        check(before, after, verdict, field -> CLUSTER.replace("heap: 4Gi", field));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | labels: {team: a}                                         | harmless
            | annotations: {shardwright.dev/suspend: search-data-0}     | not judged
            annotations: {argocd.argoproj.io/sync-options: Prune=false} | | not judged
            """)
    void ofMetadata(String before, String after, String verdict) {
        check(before, after, verdict, field -> CLUSTER.replace("name: search", "name: search\n  " + field));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            schedule: 0 2 * * *     |                                    | snapshots
            schedule: 0 2 * * *     | schedule: 0 2 * * *, suspend: true | snapshots
            schedule: 0 2 * * *     | schedule: 0 2 * * 0                | not judged
            schedule: "*/5 * * * *" | schedule: "*/5 * * * 1-5"          | not judged
            schedule: 0 */12 * * *  | schedule: 0 1-4 * * *              | not judged
            schedule: 0 2 * * *     | schedule: 0 * * * *                | harmless
            schedule: 0 2 * * *, retention: {maxCount: 7} | schedule: 0 2 * * *, retention: {maxAge: 30d} | not judged
            schedule: 0 2 * * *, retention: {maxCount: 7} | schedule: 0 */12 * * *, retention: {maxCount: 14} | harmless
            """)
    void ofASchedule(String before, String after, String verdict) {
        check(before, after, verdict, spec -> BACKED_UP + (spec.isEmpty() ? "" : schedule("s", spec, "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                     | indices: ["*", ".*"]      | harmless
            indices: [a-*]           |                           | harmless
            indices: [a-1*]          | indices: [a-*, b]         | harmless
            indices: ["*", -a*]      | indices: ["*"]            | harmless
                                     | indices: ["*", -a*]       | snapshots
            indices: ["*", -a*, ab]  | indices: ["*", ab, -a*]   | snapshots
            indices: [a-*]           | indices: [b-*]            | not judged
                                     | includeGlobalState: false | snapshots
            """)
    void ofWhatAScheduleSaves(String before, String after, String verdict) {
        check(
                before,
                after,
                verdict,
                saved -> BACKED_UP + schedule("s", NIGHTLY + ", retention: {maxCount: 7}", saved));
    }

    @Test
    void backupsEndInAReadOnlyRepository() {
        check(
                "",
                "readOnly: true, ",
                "snapshots",
                field -> BACKED_UP.replace("s3:", field + "s3:") + schedule("s", NIGHTLY, ""));
    }

    @Test
    void anotherRoleNeedsAGrantThatTheFilesShow() {
        String spec = "clusterRef: {name: search, namespace: other}, roles: ";
        check("[a]", "[a, b]", "not judged", roles -> resource("ElasticUser", "u", spec + roles));
    }

    @Test
    void aScheduleForExcludedIndicesChangesWhatARecoveryTakes() {
        String files = BACKED_UP + schedule("s", NIGHTLY, "indices: ['*', -logs-*]");
        check("", schedule("logs", NIGHTLY, "indices: [logs-*]"), "not judged", files::concat);
    }

    @ParameterizedTest
    @CsvSource({"30d, harmless", "1d, not judged"})
    void aLongerPolicyKeepsMoreOnlyWithTheSameRollover(String rollover, String verdict) {
        String phases = "{phases: {hot: {actions: {rollover: {max_age: %s}}}, delete: {min_age: %s}}}";
        String spec =
                "lifecyclePolicies: {p: " + phases.formatted("30d", "7d") + ", q: " + phases.formatted(rollover, "8d")
                        + "}, indexTemplates: {t: {index_patterns: [a-*], template: {settings: {lifecycle.name: ";
        check("p", "q", verdict, name -> CLUSTER + content("c", spec + name + "}}}}"));
    }

    @Test
    void aRenamedLifecycleIsNoLoss() {
        String spec = OF_CLUSTER + "allowDeletionWithoutSnapshot: true, rules: {deleteAfter: 9d}, indices: [a-*]";
        check("one", "other", "not judged", name -> CLUSTER + resource("IndexLifecycle", name, spec));
    }

    @Test
    void aRenamedScheduleIsNoLoss() {
        check("one", "other", "not judged", name -> BACKED_UP + schedule(name, NIGHTLY, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app-*, web-*   | app-*          | harmless
            app-*          | app-a-*        | harmless
            app-*          | app-*, -app-a* | harmless
            app-*, web-*   | web-*, app-*   | harmless
            app-*, -app-a* | app-*          | indices
            app-*          | web-*          | not judged
            """)
    void ofTheIndicesOfALifecycle(String before, String after, String verdict) {
        String spec = OF_CLUSTER + "allowDeletionWithoutSnapshot: true, rules: {deleteAfter: 9d}, indices: ";
        check(before, after, verdict, names -> CLUSTER + resource("IndexLifecycle", "l", spec + "[" + names + "]"));
    }

    @ParameterizedTest
    @CsvSource({
        "7d, 30d, harmless",
        "7d, 168h, harmless",
        "90m, 2h, harmless",
        "1d, 90m, indices",
        "7d, soon, not judged"
    })
    void ofTheAgeInAPolicy(String before, String after, String verdict) {
        check(before, after, verdict, age -> CLUSTER + content("c", policy(age)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            indices: {goods-1: {aliases: {goods: {}}}} | indices: {goods-2: {aliases: {goods: {}}}}           | access
            indices: {a: {aliases: {g: {}}}}           | indices: {a: {}, b: {aliases: {g: {}}}}              | access
            indices: {a: {aliases: {g: {}}}, b: {}}    | indices: {b: {aliases: {g: {}}}}                     | not judged
            indices: {a: {aliases: {g: {}}}} | indices: {a: {aliases: {g: {}}}, b: {aliases: {g: {}}}}        | not judged
            indices: {a: {aliases: {g: {}}}} | indices: {a: {aliases: {g: {filter: {term: {a: b}}}}}}         | not judged
            indices: {a: {aliases: {g: {}}}} | indices: {a: {aliases: {g: {}, h: {}}}, b: {}}                 | harmless
            indices: {a: {}}                 | indices: {a: {mappings: {properties: {f: {type: text}}}}}      | harmless
            indices: {a: {mappings: {properties: {f: {type: text}}}}} | indices: {a: {mappings: {properties: {f: {type: text, index: false}}}}} | not judged
            indices: {a: {}}                 | indices: {a: {settings: {index.blocks.write: true}}}           | not judged
            roles: {r: {indices: [{names: [a], privileges: [read]}]}} | roles: {r: {indices: [{names: [a*], privileges: [read, write]}]}} | harmless
            roles: {r: {indices: [{names: [a], privileges: [read]}]}} | roles: {r: {indices: [{names: [a], privileges: [read], query: q}]}} | not judged
            roles: {r: {cluster: [monitor]}} | roles: {r: {}}                                                 | access
            | synonymSets: {s: {synonyms_set: []}}                                                            | harmless
            synonymSets: {s: {synonyms_set: []}} | synonymSets: {s: {synonyms_set: [{synonyms: a => b}]}}     | not judged
            ingestPipelines: {p: {processors: []}} | ingestPipelines: {p: {processors: [{drop: {}}]}}         | not judged
            | componentTemplates: {c: {template: {}}}, indexTemplates: {t: {index_patterns: [a-*], composed_of: [c]}} | harmless
            | indexTemplates: {t: {index_patterns: [a-*], composed_of: [elsewhere]}}                          | not judged
            indexTemplates: {t: {index_patterns: [a-*], composed_of: [c]}} | indexTemplates: {t: {index_patterns: [a-*], composed_of: [c]}}, componentTemplates: {c: {template: {lifecycle: {data_retention: 1d}}}} | not judged
            | indexTemplates: {t: {index_patterns: [logs-*], priority: 500}}                                  | not judged
            | indexTemplates: {t: {index_patterns: [logs-shop-*], priority: 500}}                             | harmless
            | indices: {b: {aliases: {g: {is_write_index: true}}}}                                            | not judged
            indices: {a: {}}                 | indices: {a: {mappings: {runtime: {f: {type: long}}}}}         | not judged
            roles: {r: {cluster: [all, monitor]}} | roles: {r: {cluster: [all]}}                              | not judged
            | existing: Adopt, roles: {r: {}}                                                                 | not judged
            """)
    void ofContent(String before, String after, String verdict) {
        check(before, after, verdict, spec -> CLUSTER + content("c", spec));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [events-audit-*], priority: 300      | [events-audit-*], priority: 30       | indices
            [events-audit-*, a-*], priority: 300 | [a-*], priority: 300                 | indices
            [events-audit-*], priority: 300      | [events-audit-eu-*], priority: 300   | indices
            ["*-audit"], priority: 300           | ["*-audit"]                          | indices
            [a-*]                                | [a-*], composed_of: [expiring]       | indices
            [events-audit-*], priority: 300      | [events-audit-*], priority: 250      | harmless
            [events-audit-*], priority: 300      | [events-audit-*, a-*], priority: 300 | harmless
            [events-audit-*], priority: 300      | [events-audit-*], priority: 200      | not judged
            [events-audit-*], priority: 300      | [e*], priority: 300                  | not judged
            """)
    void ofATemplateBesideOneThatDeletes(String before, String after, String verdict) {
        String deleting = policy("7d")
                + ", componentTemplates: {expiring: {template: {settings: {index: {lifecycle.name: p}}}}}"
                + ", indexTemplates: {events: {index_patterns: [events-*], priority: 200, composed_of: [expiring]}";
        String audit = "audit: {index_patterns: ";
        check(before, after, verdict, rest -> CLUSTER + content("c", deleting + ", " + audit + rest + "}}"));
        check(
                before,
                after,
                verdict,
                rest -> CLUSTER
                        + content("c", deleting + "}")
                        + content("d", "indexTemplates: {" + audit + rest + "}}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {drop: {}}                | true
            {set: {a: 1}, date: {}}   | true
            {set: {a: 2}, date: {}}   | false
            """)
    void anItemWithSeveralProcessorsIsRefusedUnlessTheOldFilesHaveIt(String oldItem, boolean isRefused) {
        String spec = "ingestPipelines: {p: {processors: [%s]}}";
        CommandRun run = compare(
                folder,
                CLUSTER + content("c", spec.formatted(oldItem)),
                CLUSTER + content("c", spec.formatted("{drop: {}}, {set: {a: 2}, date: {}}")));

        assertThat(run.output().contains("processors[1] has several processors"))
                .as(run.output() + run.errors())
                .isEqualTo(isRefused);
    }

    private void check(String before, String after, String verdict, UnaryOperator<String> files) {
        CommandRun run =
                compare(folder, files.apply(before == null ? "" : before), files.apply(after == null ? "" : after));

        assertThat(run.exitCode()).as(run.output() + run.errors()).isEqualTo(verdict.equals("harmless") ? 0 : 3);
        if (verdict.equals("harmless") || verdict.equals("not judged")) {
            assertThat(run.output()).contains("  " + verdict + ": ").doesNotContain("loss:");
        } else {
            assertThat(run.output()).contains("loses " + verdict);
        }
    }

    private static String schedule(String name, String spec, String saved) {
        return resource(
                "SnapshotSchedule", name, spec + ", template: {spec: {repositoryRef: {name: b}, " + saved + "}}");
    }

    private static String content(String name, String spec) {
        return resource("ClusterContent", name, OF_CLUSTER + spec);
    }

    private static String policy(String age) {
        return "lifecyclePolicies: {p: {policy: {phases: {delete: {min_age: " + age + ", actions: {delete: {}}}}}}}";
    }
}
