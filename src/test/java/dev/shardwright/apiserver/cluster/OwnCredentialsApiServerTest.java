package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.security.realm.PasswordHash;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who owns and changes the Secrets with the password of elastic, and when the operator has its role for content. */
@Controllers(ElasticCluster.class)
class OwnCredentialsApiServerTest extends OperatorTest {
    private static final String USUAL = "es-elastic-user";

    private static String supplying(String secret) {
        return SMALL + "auth: {elasticUser: {secretName: " + secret + "}}\n";
    }

    private String text(String secret, String key) {
        return SecretData.text(Optional.ofNullable(secret(secret)), key).orElse("");
    }

    private boolean accepts(String password) {
        return text("es-file-realm", "users")
                .lines()
                .anyMatch(line -> line.startsWith("elastic:") && PasswordHash.matches(password, line.substring(8)));
    }

    private void setPassword(String secret, String password) {
        edit(
                secret(secret),
                s -> new SecretBuilder(s).addToStringData("password", password).build());
    }

    @Test
    void secretThatExistsBeforeTheClusterIsUsedAndNeverChanged() {
        secret(USUAL, Map.of("password", "from-the-vault\n"));
        Secret before = secret(USUAL);
        create("es", SMALL);
        patiently().untilAsserted(() -> {
            assertThat(condition("es", "Stalled").getReason()).isEqualTo("NameTaken");
            assertThat(condition("es", "Stalled").getMessage()).contains("spec.auth.elasticUser.secretName");
        });
        update("es", supplying(USUAL));
        patiently().until(() -> statefulSet("es-data") != null);
        assertThat(accepts("from-the-vault")).isTrue();
        settle();
        assertThat(secret(USUAL)).isEqualTo(before);
        setPassword(USUAL, "rotated");
        patiently().until(() -> accepts("rotated"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void generatedSecretIsEmptiedFilledAgainAndGivenToTheUser() {
        create("es", SMALL);
        patiently().until(() -> statefulSet("es-data") != null);
        setPassword(USUAL, "set-by-hand");
        secret("vault", Map.of("password", "from-the-vault"));
        update("es", supplying("vault"));
        patiently()
                .until(() ->
                        accepts("from-the-vault") && text(USUAL, "password").isEmpty());
        settle();
        Secret emptied = secret(USUAL);
        catchUp();
        assertThat(secret(USUAL)).isEqualTo(emptied);

        update("es", SMALL);
        patiently().until(() -> accepts(text(USUAL, "password")));
        String generated = text(USUAL, "password");
        assertThat(secret(USUAL).getData()).doesNotContainKey("note");

        update("es", supplying(USUAL));
        patiently().until(() -> secret(USUAL).getMetadata().getOwnerReferences().isEmpty());
        settle();
        assertThat(secret(USUAL).getMetadata().getLabels()).isNullOrEmpty();
        assertThat(secret(USUAL).getMetadata().getAnnotations()).isNullOrEmpty();
        assertThat(text(USUAL, "password")).isEqualTo(generated);
        assertThat(accepts(generated)).isTrue();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void operatorHasItsRoleForContentOnlyWhileAResourceNeedsIt() {
        create("es", SMALL);
        patiently().until(() -> secret("es-file-realm") != null);
        assertThat(text("es-file-realm", "users_roles")).doesNotContain("shardwright_content");
        client.resource("""
                apiVersion: shardwright.dev/v1alpha1
                kind: ClusterContent
                metadata: {name: settings}
                spec: {clusterRef: {name: es}, clusterSettings: {search.max_buckets: 20000}}
                """).inNamespace(namespace).create();
        patiently()
                .until(() -> text("es-file-realm", "users_roles").contains("shardwright_content:shardwright-operator"));
        client.resources(ClusterContent.class).inNamespace(namespace).delete();
        patiently().until(() -> !text("es-file-realm", "users_roles").contains("shardwright_content"));
    }
}
