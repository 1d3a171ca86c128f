package dev.shardwright.apiserver.crds;

import static dev.shardwright.compatibility.StoredResources.FORMATS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.apiserver.AuditLog.Call;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.RawResources;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.apply.ServerSideApply;
import dev.shardwright.compatibility.StoredResources;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Resources are stored while the CRDs have the removed names, and then get today's CRDs. From then on, the API server
 * prunes a removed field in each answer, but keeps a removed value of an enum.
 */
@Isolated("it changes the CRDs")
@Controllers({ElasticCluster.class, SnapshotRepository.class})
class RemovedNamesTest extends OperatorTest {
    private static final String SCHEMA = "/spec/versions/0/schema/openAPIV3Schema/properties";
    private static final String RULES = SCHEMA + "/spec/properties/update/properties/ignoreRules/items/enum";
    private static final String RULE_NAMES = """
            - {op: add, path: RULES/-, value: HealthAllows}
            - {op: add, path: RULES/-, value: OtherCopiesStarted}
            - {op: add, path: RULES/-, value: DrainCanEnd}
            - {op: add, path: RULES/-, value: ReplacementsJoined}
            """.replace("RULES", RULES);
    private static final String FIELDS = """
            - {op: add, path: SCHEMA/spec/properties/allowSecondWriter, value: {type: boolean}}
            - {op: add, path: SCHEMA/status/properties/recovery/properties/leftOut, value: {type: array, items: {type: string}}}
            """.replace("SCHEMA", SCHEMA);

    @Test
    void storedResourcesOfEachFormatOpenAndNothingIsDeletedOrRestarted() {
        Map<String, Long> generations = storeWithEarlierCrds();
        long mark = server.auditLog().mark();

        startOperator();
        for (String format : FORMATS) {
            patiently().untilAsserted(() -> assertThat(
                            live(name(format)).getStatus().conditions())
                    .extracting(Condition::getType)
                    .contains("Overridden")
                    .doesNotContain("CredentialsSound"));
            assertThat(condition(name(format), "Overridden").getMessage())
                    .contains("rules: ClusterNotHealthy, OnlyCopyOfShard, NoRoomForShards, ReplacementsNotJoined.");
            patiently().untilAsserted(() -> assertThat(text(SnapshotRepository.class, format))
                    .contains("ClusterNotFormed")
                    .doesNotContain("allowSecondWriter", "leftOut"));
        }
        assertThat(text(ElasticCluster.class, FORMATS.getFirst())).contains("HealthAllows");

        // The step of the upgrade notes.
        for (String format : FORMATS) {
            stored(ElasticCluster.class, format)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"update\": {\"ignoreRules\": null}}}");
            patiently().until(() -> live(name(format)).getStatus().observedGeneration() == 2);
        }
        catchUp();
        assertThat(generations()).isEqualTo(generations);
        assertThat(writes(mark)).extracting(Call::verb).doesNotContain("delete", "deletecollection");

        // The operator can remove its finalizer.
        FORMATS.forEach(format -> stored(SnapshotRepository.class, format).delete());
        patiently().until(() -> FORMATS.stream()
                .allMatch(format -> stored(SnapshotRepository.class, format).get() == null));
    }

    /** Leaves no operator running. Returns the generations of the StatefulSets. */
    private Map<String, Long> storeWithEarlierCrds() {
        Runnable restoreClusters = extendCrd(ElasticCluster.class, RULE_NAMES);
        Runnable restoreRepositories = extendCrd(SnapshotRepository.class, FIELDS);
        List<Class<? extends HasMetadata>> kinds = List.of(SnapshotRepository.class, ElasticCluster.class);
        try {
            for (String format : FORMATS) {
                // The API server refuses them until it serves the changed CRDs.
                kinds.forEach(kind -> patiently()
                        .untilAsserted(
                                () -> sample(kind, format).fieldManager("user").serverSideApply()));
            }
            patiently().until(() -> generations().size() == FORMATS.size());
            settle();
            stop();
            for (String format : FORMATS) {
                // As the earlier operator wrote it: with the same field manager as today's.
                kinds.forEach(kind -> stored(kind, format)
                        .subresource("status")
                        .patch(
                                ServerSideApply.FORCED,
                                json(kind, format).without("spec").toString()));
                assertThat(text(SnapshotRepository.class, format)).contains("\"allowSecondWriter\":true");
            }
        } finally {
            restoreClusters.run();
            restoreRepositories.run();
        }
        RawResources raw = new RawResources(client, namespace);
        JsonNode spec = json(ElasticCluster.class, FORMATS.getFirst()).get("spec");
        patiently().untilAsserted(() -> {
            assertThat(raw.get("SnapshotRepository", name(FORMATS.getFirst()))
                            .path("spec")
                            .has("allowSecondWriter"))
                    .isFalse();
            assertThat(raw.tryToReplace("ElasticCluster", name("5b8961f7"), spec)
                            .body())
                    .contains("Unsupported value");
        });
        return generations();
    }

    /** Returns what takes the change back. */
    private Runnable extendCrd(Class<? extends HasMetadata> kind, String patch) {
        var crd =
                client.apiextensions().v1().customResourceDefinitions().withName(HasMetadata.getFullResourceName(kind));
        var today = crd.get().getSpec();
        crd.patch(PatchContext.of(PatchType.JSON), RawResources.yaml(patch).toString());
        return () -> edit(crd.get(), live -> live.edit().withSpec(today).build());
    }

    private static String name(String format) {
        return "of-" + format;
    }

    private static ObjectNode json(Class<?> kind, String format) {
        ObjectNode json = StoredResources.json(format, kind);
        json.withObject("/metadata").put("name", name(format));
        if (kind == SnapshotRepository.class) {
            json.withObject("/spec/clusterRef").put("name", name(format));
        }
        return json;
    }

    private Resource<GenericKubernetesResource> sample(Class<? extends HasMetadata> kind, String format) {
        return client.genericKubernetesResources(ResourceDefinitionContext.fromResourceType(kind))
                .inNamespace(namespace)
                .resource(client.getKubernetesSerialization()
                        .convertValue(json(kind, format).without("status"), GenericKubernetesResource.class));
    }

    private Resource<GenericKubernetesResource> stored(Class<? extends HasMetadata> kind, String format) {
        return client.genericKubernetesResources(ResourceDefinitionContext.fromResourceType(kind))
                .inNamespace(namespace)
                .withName(name(format));
    }

    /** The spec and the status as the API server returns them. */
    private String text(Class<? extends HasMetadata> kind, String format) {
        JsonNode json = new RawResources(client, namespace).get(kind.getSimpleName(), name(format));
        return json.path("spec") + " " + json.path("status");
    }

    private Map<String, Long> generations() {
        return client.resources(StatefulSet.class).inNamespace(namespace).list().getItems().stream()
                .collect(Collectors.toMap(set -> set.getMetadata().getUid(), set -> set.getMetadata()
                        .getGeneration()));
    }
}
