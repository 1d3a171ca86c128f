package dev.shardwright.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noCodeUnits;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import dev.shardwright.api.snapshot.BackupReason;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Clock;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the layers in docs/architecture.md, and that plans, rules and desired objects are pure functions. */
@AnalyzeClasses(packages = "dev.shardwright", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    /** Besides each package named plan or resources, these have only pure code, as have the packages below them. */
    private static final List<String> OTHER_PURE_PACKAGES = List.of(
            "dev.shardwright.base.capacity",
            "dev.shardwright.base.integrity",
            "dev.shardwright.cli.convert",
            "dev.shardwright.cli.preview.outlook",
            "dev.shardwright.cli.sizing.calculation",
            "dev.shardwright.cli.validation",
            "dev.shardwright.cli.takeover.preflight",
            "dev.shardwright.cluster.autoscaling",
            "dev.shardwright.snapshot.catalog",
            "dev.shardwright.snapshot.recovery.choice",
            "dev.shardwright.snapshot.recovery.point",
            "dev.shardwright.snapshot.recovery.succession",
            "dev.shardwright.snapshot.datadrop");

    private static final DescribedPredicate<JavaClass> PURE = resideInAnyPackage(Stream.concat(
                    Stream.of("dev.shardwright..plan", "dev.shardwright..resources"), OTHER_PURE_PACKAGES.stream())
            .map(name -> name + "..")
            .toArray(String[]::new));

    /** A takeover and the copy Job send requests that the operator does not need. */
    private static final String[] CLIENTS = {
        "dev.shardwright.base.elasticsearch..",
        "dev.shardwright.cli.takeover.client",
        "dev.shardwright.migration.documents.worker.client"
    };

    /** Otherwise, renaming a package would end its check. */
    @ArchTest
    static void eachListedPurePackageExists(JavaClasses classes) {
        assertThat(OTHER_PURE_PACKAGES).allMatch(classes::containPackage);
    }

    @ArchTest
    static final ArchRule pureCodeUsesNoClient = noClasses()
            .that(PURE)
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "io.fabric8.kubernetes.client..",
                            "io.javaoperatorsdk..",
                            "org.apache.hc..",
                            "co.elastic..",
                            "dev.shardwright.base.workflow",
                            "dev.shardwright.base.elasticsearch.http..",
                            "java.net..",
                            "jakarta..",
                            "io.quarkus..")
                    .and(DescribedPredicate.not(equivalentTo(CustomResource.class)))
                    .or(
                            nameMatching(
                                    "dev[.]shardwright[.].*(KubernetesApi|Applier|EventWriter|TargetClusters?|References|Workflows|Reconciler)"))
                    .or(resideInAnyPackage(CLIENTS)
                            .and(DescribedPredicate.describe(
                                    "talk to Elasticsearch",
                                    c -> c.getSimpleName().startsWith("Http")
                                            || c.getSimpleName().endsWith("Api")
                                            || c.getSimpleName().endsWith("Connection")))));

    @ArchTest
    static final ArchRule pureCodeUsesNoClockAndNoRandomNumbers = noClasses()
            .that(PURE)
            .should()
            .accessTargetWhere(
                    DescribedPredicate.describe("reads a clock or uses random numbers", ArchitectureTest::isImpure))
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(RandomGenerator.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Random.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Clock.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(InstantSource.class);

    @ArchTest
    static final ArchRule deletionsAreLogged = noClasses()
            .that()
            .resideOutsideOfPackages("dev.shardwright.base.elasticsearch..", "dev.shardwright.base.kubernetes.apply")
            .and()
            .haveNameNotMatching(".*[.](TargetCluster|KubernetesActions)")
            .should()
            .accessTargetWhere(
                    DescribedPredicate.describe(
                            "deletes without a line in the log",
                            access -> access.getTarget()
                                    .getFullName()
                                    .matches(
                                            ".*(Api[.]delete(Index|DataStream|Snapshot|Within)[(].*|KubernetesApi[.]delete[(][^,]*)")));

    @ArchTest
    static final ArchRule desiredObjectsDoNotDependOnThePlan = noClasses()
            .that()
            .resideInAPackage("dev.shardwright.cluster..resources..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.shardwright.cluster..plan..",
                    "dev.shardwright.cluster.observation..",
                    "dev.shardwright.cluster.actions..",
                    "dev.shardwright.cluster.status..");

    @ArchTest
    static final ArchRule planDoesNotActOrReport = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.shardwright.cluster.plan..",
                    "dev.shardwright.cluster.trial.plan..",
                    "dev.shardwright.cluster.autoscaling..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.shardwright.cluster.actions..",
                    "dev.shardwright.cluster.status..",
                    "dev.shardwright.cluster.security..");

    @ArchTest
    static final ArchRule onlyWatchingActingAndReportingCodeHoldsAClient = noClasses()
            .that()
            .resideInAPackage("dev.shardwright.cluster..")
            .and()
            .resideOutsideOfPackages(
                    "dev.shardwright.cluster",
                    "dev.shardwright.cluster.recovery",
                    "dev.shardwright.cluster.trial",
                    "dev.shardwright.cluster.actions..",
                    "dev.shardwright.cluster.observation..",
                    "dev.shardwright.cluster.status..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(KubernetesClient.class);

    /** What each package at the top may use, besides base and api. */
    private static final Map<String, List<String>> LAYERS = Map.of(
            "operator", List.of("cli", "migration", "cluster"),
            "cli", List.of("migration", "lifecycle", "snapshot", "content", "kibana", "user", "cluster"),
            "migration", List.of("snapshot", "cluster"),
            "lifecycle", List.of("snapshot", "cluster"),
            "snapshot", List.of("cluster"),
            "content", List.of("cluster"),
            "kibana", List.of("cluster"),
            "user", List.of("cluster"),
            "cluster", List.of(),
            "base", List.of());

    /** What each part of base may use, besides util and api. */
    private static final Map<String, List<String>> PARTS_OF_BASE = Map.of(
            "workflow.reconcile",
            List.of("connection", "workflow", "elasticsearch", "kubernetes"),
            "connection",
            List.of("workflow", "elasticsearch", "kubernetes"),
            "workflow",
            List.of("kubernetes"),
            "elasticsearch",
            List.of("certificates", "kubernetes"),
            "integrity",
            List.of("kubernetes"),
            "kubernetes",
            List.of("certificates"),
            "certificates",
            List.of(),
            "capacity",
            List.of(),
            "version",
            List.of(),
            "util",
            List.of());

    @ArchTest
    static void dependenciesRunDownwards(JavaClasses classes) {
        LayeredArchitecture layers = layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .ensureAllClassesAreContainedInArchitectureIgnoring(nameMatching("dev[.]shardwright[.]package-info"))
                .layer("api")
                .definedBy("dev.shardwright.api..");
        for (String layer : LAYERS.keySet()) {
            layers = layers.layer(layer).definedBy("dev.shardwright." + layer + "..");
        }
        for (var layer : LAYERS.entrySet()) {
            layers = layers.whereLayer(layer.getKey()).mayOnlyAccessLayers(with(layer.getValue(), "base", "api"));
        }
        layers.check(classes);
    }

    @ArchTest
    static void dependenciesInBaseRunDownwards(JavaClasses classes) {
        LayeredArchitecture parts = layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .ensureAllClassesAreContainedInArchitectureIgnoring(resideOutsideOfPackage("dev.shardwright.base.*.."));
        for (String part : PARTS_OF_BASE.keySet()) {
            parts = parts.layer(part).definedBy("dev.shardwright.base." + part + (part.equals("workflow") ? "" : ".."));
        }
        for (var part : PARTS_OF_BASE.entrySet()) {
            parts = parts.whereLayer(part.getKey()).mayOnlyAccessLayers(with(part.getValue(), part.getKey(), "util"));
        }
        parts.check(classes);
    }

    private static String[] with(List<String> layers, String... more) {
        return Stream.concat(layers.stream(), Stream.of(more)).toArray(String[]::new);
    }

    private static final Predicate<String> OF_COMMANDS_OR_JOB =
            Pattern.compile("^(cli|command-line|migration/documents/worker)/").asPredicate();

    /** The API is left out: it is the same for all who read a resource. */
    @Test
    void whatOnlyCommandsOrTheCopyJobUseLivesWithThem() throws IOException {
        ClassReferences all = ClassReferences.read();
        Set<String> ofTools =
                all.reachedFrom(all.classes().filter(OF_COMMANDS_OR_JOB).toList(), any -> true);
        // The operator begins at classes that no tool reaches, such as Main and the reconcilers.
        Set<String> ofOperator = all.reachedFrom(
                all.classes().filter(name -> !ofTools.contains(name)).toList(), OF_COMMANDS_OR_JOB.negate());

        assertThat(ofOperator).contains("base/util/Json");
        assertThat(ofTools.stream()
                        .filter(OF_COMMANDS_OR_JOB.negate())
                        .filter(name -> !name.startsWith("api/") && !ofOperator.contains(name)))
                .as("classes that belong into cli or migration.documents.worker")
                .isEmpty();
    }

    /** After a change of the commands, make verify keeps the passes of the tests that run only the operator. */
    @Test
    void theOperatorUsesNoCommandAndNothingOfTheCopyJob() throws IOException {
        ClassReferences all = ClassReferences.read();

        assertThat(all.classes().filter(OF_COMMANDS_OR_JOB.negate()).flatMap(name -> all.byClass().get(name).stream()
                        .filter(OF_COMMANDS_OR_JOB)
                        .map(used -> name + " uses " + used)))
                .containsExactly(
                        "operator/Main uses cli/command/RootCommand",
                        "operator/Main uses cli/terminal/Terminal",
                        "operator/Main uses migration/documents/worker/CopyDocumentsCommand");
    }

    /** The operator would load such a class without a reference to it. */
    @ArchTest
    static final ArchRule noFrameworkDiscoversACommand = noClasses()
            .that()
            .resideInAPackage("dev.shardwright.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "jakarta..",
                    "io.quarkus..",
                    "io.quarkiverse..",
                    "io.smallrye..",
                    "io.javaoperatorsdk..",
                    "org.eclipse.microprofile..")
            .orShould()
            .beAssignableTo(CustomResource.class);

    /** You can review them alone. */
    @ArchTest
    static final ArchRule certificatesAndCalculationsKnowNoResource = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.shardwright.base.certificates..",
                    "dev.shardwright.base.capacity..",
                    "dev.shardwright.base.util..",
                    "dev.shardwright.base.version..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.shardwright.api..");

    /** A takeover acts with the rights of its user, so it must not run the operator's own code by mistake. */
    @ArchTest
    static final ArchRule takeoverUsesNoFeature = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.shardwright.cli.takeover..",
                    "dev.shardwright.cli.kubeconfig..",
                    "dev.shardwright.cli.command..")
            .should()
            .dependOnClassesThat(resideInAPackage("dev.shardwright..")
                    .and(resideOutsideOfPackages(
                            "dev.shardwright.cli..", "dev.shardwright.base..", "dev.shardwright.api..")));

    /** The plain restore and the steps that all three workflows share. */
    private static final DescribedPredicate<JavaClass> PLAIN_RESTORE =
            resideInAnyPackage("dev.shardwright.snapshot.restore", "dev.shardwright.snapshot.restore.plan..");

    @ArchTest
    static final ArchRule thePlainRestoreKnowsNoOtherWorkflow = noClasses()
            .that(PLAIN_RESTORE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.shardwright.snapshot.restore.controller",
                    "dev.shardwright.snapshot.restore.replacing",
                    "dev.shardwright.snapshot.recovery..",
                    "dev.shardwright.cluster.recovery..");

    @ArchTest
    static final ArchRule noWorkflowAsksWhatARestoreIsFor = noClasses()
            .that(PLAIN_RESTORE.or(resideInAnyPackage(
                    "dev.shardwright.snapshot.restore.replacing", "dev.shardwright.snapshot.recovery..")))
            .should()
            .accessTargetWhere(DescribedPredicate.describe("tells the purpose", access -> access.getTarget()
                    .getFullName()
                    .matches(".*[.](Restore[.](purpose|onlyRecordsDrill)"
                            + "|TestCopies[.]areMadeBy|AttemptKind[.]of)[(].*")));

    /** It creates Snapshot resources before an upgrade, as a user does. */
    @ArchTest
    static final ArchRule kibanaDoesNotUseTheCodeOfSnapshots = noClasses()
            .that()
            .resideInAPackage("dev.shardwright.kibana..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.shardwright.snapshot..")
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(BackupReason.class);

    /** Other code uses the interfaces, such as ElasticsearchApi and DataApi, which tests replace. */
    @ArchTest
    static final ArchRule theTransportIsInternalToTheClient = noClasses()
            .that()
            .resideOutsideOfPackages(CLIENTS)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.shardwright.base.elasticsearch.http..", "dev.shardwright.base.elasticsearch.aws..");

    @ArchTest
    static final ArchRule apiHasOnlyTypesOfResources = classes()
            .that()
            .resideInAPackage("dev.shardwright.api..")
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(
                            "dev.shardwright.api..",
                            "java.lang..",
                            "java.util..",
                            "com.fasterxml.jackson.annotation..",
                            "io.fabric8..annotation..",
                            "io.fabric8.kubernetes.api.model..")
                    .or(equivalentTo(CustomResource.class)));

    @ArchTest
    static final ArchRule onlyTheClientSendsRequestsToElasticsearch = noClasses()
            .that()
            .resideOutsideOfPackages(CLIENTS)
            .and()
            // It talks only to the unix socket of kubectl.
            .doNotHaveSimpleName("KubectlProxy")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("co.elastic..", "org.apache.hc..impl..");

    /** Commands start quickly, because they do not start a framework. */
    @ArchTest
    static final ArchRule commandsNeedNoKubernetes = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.shardwright.cli.command..", "dev.shardwright.cli.sizing..", "dev.shardwright.base.capacity..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.fabric8..", "io.javaoperatorsdk..", "io.quarkus..", "jakarta..", "org.slf4j..");

    /** Only preview and takeover can afford the time that the client in Java needs to start. */
    @ArchTest
    static final ArchRule dailyCommandsUseKubectl = noClasses()
            .that()
            .resideInAPackage("dev.shardwright.cli..")
            .and()
            .resideOutsideOfPackages("..cli.preview..", "..cli.takeover..", "..cli.kubeconfig..", "..cli.convert..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.fabric8.kubernetes.client..", "io.javaoperatorsdk..", "io.quarkus..");

    /** Workflows do not know how a cluster runs its nodes. */
    @ArchTest
    static final ArchRule workflowsUseNoInternalsOfClusters = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.shardwright.snapshot..",
                    "dev.shardwright.migration..",
                    "dev.shardwright.lifecycle..",
                    "dev.shardwright.content..")
            .should()
            .dependOnClassesThat(resideInAPackage("dev.shardwright.cluster.*..")
                    .and(resideOutsideOfPackages(
                            "dev.shardwright.cluster.handover",
                            "dev.shardwright.cluster.identity",
                            "dev.shardwright.cluster.legacy",
                            "dev.shardwright.cluster.recovery..",
                            "dev.shardwright.cluster.users")));

    /** Kibana uses the cluster code that creates pods and passwords, but not the code that decides about nodes. */
    @ArchTest
    static final ArchRule kibanaDoesNotDependOnThePlanOfClusters = noClasses()
            .that()
            .resideInAPackage("dev.shardwright.kibana..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.shardwright.cluster.plan..",
                    "dev.shardwright.cluster.autoscaling..",
                    "dev.shardwright.cluster.actions..",
                    "dev.shardwright.cluster.status..");

    /** The operator never loads these libraries, so they cost it no memory. */
    @ArchTest
    static final ArchRule onlyThePreviewEvaluatesCel = noClasses()
            .that()
            .resideOutsideOfPackage("dev.shardwright.cli.preview.schema")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.cel..", "com.google..");

    @ArchTest
    static final ArchRule logsAreWrittenWithSlf4j =
            noClasses().should().dependOnClassesThat().resideInAPackage("org.jboss.logging..");

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("dev.shardwright.(**)").should().beFreeOfCycles();

    /** Another release may have worded it. The simulations find a search that is spread over several methods. */
    @ArchTest
    static final ArchRule noMethodSearchesAStoredMessage = noCodeUnits()
            .that(access("(.*[.]Condition[.]getMessage|dev[.]shardwright[.]api[.].*[.](message|waitingFor))[(][)]"))
            .should(
                    ArchCondition.from(
                            access(
                                    "java[.].*[.](String[.](contains|startsWith|endsWith|indexOf|matches|replace)|Pattern[.]matcher).*")));

    private static DescribedPredicate<JavaCodeUnit> access(String member) {
        Predicate<String> matches = Pattern.compile(member).asMatchPredicate();
        return DescribedPredicate.describe("access " + member, unit -> unit.getAccessesFromSelf().stream()
                .map(access -> access.getTarget().getFullName())
                .anyMatch(matches));
    }

    private static final Set<String> CLOCKS =
            Set.of("java.lang.System.currentTimeMillis", "java.lang.System.nanoTime", "java.util.UUID.randomUUID");

    private static boolean isImpure(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String target = owner.getName() + "." + access.getTarget().getName();
        boolean now = owner.getPackageName().startsWith("java.time")
                && access.getTarget().getName().equals("now");
        boolean date = owner.getName().equals("java.util.Date")
                && access.getTarget().getName().equals("<init>");
        boolean isRandom = target.equals("java.lang.Math.random");
        return now || date || isRandom || CLOCKS.contains(target);
    }
}
