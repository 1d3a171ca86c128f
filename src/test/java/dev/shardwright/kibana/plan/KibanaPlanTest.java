package dev.shardwright.kibana.plan;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.PodUser;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.kibana.plan.KibanaConfiguration.Change;
import dev.shardwright.kibana.plan.KibanaConfiguration.Workload;
import dev.shardwright.kibana.plan.rules.SavedObjects;
import dev.shardwright.kibana.resources.KibanaObjects;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KibanaPlanTest {
    private static final ElasticVersion OLD = ElasticVersion.parse("8.18.0").orElseThrow();
    private static final ElasticVersion NEW = ElasticVersion.parse("8.19.0").orElseThrow();
    private static final String KEYS = KibanaNames.encryptionKeys("kb");
    private static final KibanaCluster ACCESS = new KibanaCluster(
            new LinkState.Usable(new ClusterEndpoint(
                    "ns/es", new Target(List.of(), true, "operator", "p", List.of("ca"), Optional.empty()))),
            Optional.empty(),
            Optional.empty());

    private final CertificateChecks checks = new CertificateChecks();
    private final List<HasMetadata> objects = new ArrayList<>();
    private final Map<String, Optional<Secret>> secrets = new HashMap<>(Map.of(KEYS, Optional.empty()));
    private KibanaCluster access = ACCESS;
    private PodUser podUserOfCluster = PodUser.Image;
    private Kibana kibana = kibana("");
    private Optional<Reply<PolledCluster>> answer = answer(OLD, true, Optional.empty());
    private Optional<UpgradeSnapshot> snapshot = Optional.empty();

    @Test
    void beforeTheClusterAnswersOnlyTheServiceAndTheUserAreWritten() {
        answer = Optional.empty();
        assertThat(plan()).isInstanceOfSatisfying(KibanaPlan.Wait.class, wait -> {
            assertThat(wait.basics().service()).isPresent();
            assertThat(wait.basics().user().map(KibanaUser::isNew)).contains(true);
            assertThat(wait.next()).isEqualTo(Duration.ofMinutes(1));
        });
    }

    @Test
    void orphansAreAdoptedOnlyWithConsentAndNotWhilePaused() {
        Service orphan = KibanaObjects.service(kibana);
        orphan.getMetadata().setOwnerReferences(List.of());
        objects.add(orphan);
        assertThat(((KibanaPlan.Adopt) plan()).orphans()).isEmpty();
        assertThat(((KibanaPlan.Adopt) plan()).finding().reason()).isEqualTo(KibanaReason.NameTaken);

        kibana.getMetadata().setAnnotations(Map.of(Labels.ADOPT_ORPHANS, "true"));
        assertThat(((KibanaPlan.Adopt) plan()).orphans()).containsExactly(orphan);

        kibana = kibana("paused: true");
        kibana.getMetadata().setAnnotations(Map.of(Labels.ADOPT_ORPHANS, "true"));
        assertThat(((KibanaPlan.Adopt) plan()).orphans()).isEmpty();
    }

    @Test
    void newKibanaStartsOnlyIfItsKeysAndCertificatesAreStored() {
        storeUser();
        KibanaConfiguration configuration = configuration();
        assertThat(configuration.findings()).isEmpty();
        assertThat(configuration.certificates()).hasSize(2);
        assertThat(configuration.wanted().keys()).isPresent();
        assertThat(version(configuration.wanted())).contains(OLD);
        assertThat(configuration.fallback()).isEqualTo(Change.NONE);
    }

    @Test
    void nothingStartsUntilTheNodesAcceptTheUser() {
        storeUser();
        answer = answer(OLD, false, Optional.empty());
        assertThat(configuration().findings())
                .extracting(ResourceFinding::reason)
                .containsExactly(KibanaReason.WaitingForCluster);
        assertThat(configuration().wanted()).isEqualTo(Change.NONE);
    }

    @Test
    void userThatAPausedClusterDoesNotGetNamesThePause() {
        storeUser();
        answer = answer(OLD, false, Optional.empty());
        ClusterEndpoint paused =
                new ClusterEndpoint("ns/es", ACCESS.target().orElseThrow(), Optional.of("it is paused"));
        access = new KibanaCluster(new LinkState.Usable(paused), Optional.empty(), Optional.empty());
        assertThat(configuration().findings())
                .extracting(ResourceFinding::message)
                .containsExactly("it is paused");
    }

    @Test
    void savedObjectsWithoutTheirKeysGetNoNewOnes() {
        storeUser();
        answer = answer(OLD, true, Optional.of(OLD));
        Change change = configuration().wanted();
        assertThat(change.finding().map(ResourceFinding::reason)).contains(KibanaReason.KeysLost);
        assertThat(change.keys()).isEmpty();
        assertThat(change.pods()).isEmpty();
    }

    @Test
    void deletedKeysAreThoseOfThePodsAgain() {
        start();
        Optional<Secret> before = secrets.put(KEYS, Optional.empty());
        assertThat(configuration().wanted().keys()).isEqualTo(before);
    }

    @Test
    void withAnObstacleThePodsKeepTheirConfigurationAndAreStillScaled() {
        Workload before = start();
        kibana = kibana("replicas: 3, secureSettings: [{secretName: missing}]");
        secrets.put("missing", Optional.empty());
        assertThat(configuration().findings())
                .extracting(ResourceFinding::reason)
                .containsExactly(KibanaReason.SecretMissing);
        Workload after = workload(configuration().wanted());
        assertThat(after.deployment().getSpec().getTemplate())
                .isEqualTo(before.deployment().getSpec().getTemplate());
        assertThat(after.deployment().getSpec().getReplicas()).isEqualTo(3);
    }

    @Test
    void pausedKibanaHasNoWrites() {
        start();
        kibana = kibana("paused: true");
        secrets.put(KEYS, Optional.empty());
        assertThat(((KibanaPlan.Configure) plan()).basics())
                .isEqualTo(new KibanaPlan.Basics(List.of(), Optional.empty(), Optional.empty()));
        assertThat(configuration().certificates()).isEmpty();
        assertThat(configuration().wanted().keys()).isEmpty();
        assertThat(configuration().wanted().pods().orElseThrow().objects()).isEmpty();
    }

    @Test
    void upgradeWaitsForItsSnapshotWhichIsTakenOnlyWithoutAnObstacle() {
        start();
        answer = answer(NEW, true, Optional.of(OLD));
        SnapshotRepository repository = Serialization.unmarshal(
                "metadata: {name: backups}\nspec: {clusterRef: {name: es}}\n"
                        + "status: {conditions: [{type: Ready, status: 'True'}]}",
                SnapshotRepository.class);
        snapshot = Optional.of(
                UpgradeSnapshot.find("before", name -> Optional.empty(), List.of(repository), List.of(repository)));
        Change change = configuration().wanted();
        assertThat(change.snapshot().orElseThrow().getSpec().repositoryRef().name())
                .isEqualTo("backups");
        assertThat(change.finding().map(ResourceFinding::reason)).contains(KibanaReason.TakingSnapshot);
        assertThat(version(change)).contains(OLD);
        assertThat(configuration().fallback().snapshot()).isEmpty();

        kibana = kibana("config: {server.ssl.enabled: false}");
        assertThat(configuration().wanted().snapshot()).isEmpty();

        kibana = kibana("");
        snapshot = Optional.empty();
        assertThat(version(configuration().wanted())).contains(NEW);
    }

    @Test
    void sameInputsGiveTheSamePlan() {
        storeUser();
        KibanaObservation seen = observation();
        KibanaCredentials credentials = KibanaCredentials.of(seen, checks);
        KibanaConfiguration first = ((KibanaPlan.Configure) KibanaPlan.of(seen, credentials, "")).configuration();
        KibanaConfiguration second = ((KibanaPlan.Configure) KibanaPlan.of(seen, credentials, "")).configuration();
        assertThat(second).isEqualTo(first);
    }

    @Test
    void podUserIsThatOfTheClusterUnlessTheSpecHasOne() {
        podUserOfCluster = PodUser.Platform;
        assertThat(runAsUser(start())).isNull();

        kibana = kibana("podUser: Image");
        assertThat(runAsUser(workload(configuration().wanted()))).isEqualTo(1000);
    }

    @Test
    void existingPodsGetThePodUserOfTheClusterOnlyWithTheirNextChange() {
        Workload before = start();
        podUserOfCluster = PodUser.Platform;
        assertThat(workload(configuration().wanted()).deployment()).isEqualTo(before.deployment());

        kibana = kibana("basePath: /kibana");
        assertThat(runAsUser(workload(configuration().wanted()))).isNull();
    }

    private static Long runAsUser(Workload workload) {
        return workload.deployment()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getSecurityContext()
                .getRunAsUser();
    }

    private void storeUser() {
        objects.add(KibanaUser.of(observation().view()).secret());
    }

    /** Stores what the first plan writes. */
    private Workload start() {
        storeUser();
        KibanaConfiguration first = configuration();
        Workload workload = workload(first.wanted());
        objects.addAll(first.certificates());
        objects.addAll(List.of(workload.config(), workload.deployment()));
        secrets.put(KEYS, first.wanted().keys());
        return workload;
    }

    private KibanaObservation observation() {
        return new KibanaObservation(
                KibanaView.of(kibana, NOW, Map.copyOf(secrets), List.copyOf(objects), List.of()),
                new ObservedCluster(access, answer, Optional.empty(), podUserOfCluster, false),
                Optional.empty(),
                snapshot);
    }

    private KibanaPlan plan() {
        KibanaObservation seen = observation();
        return KibanaPlan.of(seen, KibanaCredentials.of(seen, checks), "");
    }

    private KibanaConfiguration configuration() {
        return ((KibanaPlan.Configure) plan()).configuration();
    }

    private static Workload workload(Change change) {
        return change.pods().orElseThrow().objects().orElseThrow();
    }

    private static Optional<ElasticVersion> version(Change change) {
        return change.pods().flatMap(pods -> pods.rendering().version());
    }

    /** @param saved the version of the saved objects; empty if there are none */
    private static Optional<Reply<PolledCluster>> answer(
            ElasticVersion nodes, boolean accepted, Optional<ElasticVersion> saved) {
        return Optional.of(Reply.answer(new PolledCluster(
                new TreeSet<>(Set.of(nodes)),
                1,
                false,
                accepted,
                Optional.of(new SavedObjects(saved.isPresent(), saved, false)))));
    }

    private static Kibana kibana(String spec) {
        return Serialization.unmarshal(
                "metadata: {name: kb, namespace: ns, uid: u}\nspec: {clusterRef: {name: es}, " + spec + "}",
                Kibana.class);
    }
}
