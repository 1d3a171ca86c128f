package dev.shardwright.base.connection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.connection.directory.IdentitySupport;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.fakes.FakeElasticsearch;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The first resource of a kind needs a role for the operator, which a paused cluster does not get. */
class PausedClusterTest {
    @Test
    void missingPrivilegeNamesThePause() {
        assertThatThrownBy(() -> fail(true, FailureKind.FORBIDDEN))
                .hasMessageStartingWith("ElasticCluster es is paused")
                .hasMessageContaining("spec.paused");
    }

    @Test
    void otherFailuresKeepTheirCause() {
        assertThatThrownBy(() -> fail(true, FailureKind.UNREACHABLE)).hasMessage("the cause");
        assertThatThrownBy(() -> fail(false, FailureKind.FORBIDDEN)).hasMessage("the cause");
    }

    private static void fail(boolean paused, FailureKind failure) {
        ElasticCluster cluster = Fixtures.cluster(Fixtures.SPEC + "paused: " + paused);
        ClusterDirectory.Entry entry = new ClusterDirectory.Entry(
                Fixtures.UID,
                Optional.of(Fixtures.UUID),
                Set.of(),
                Set.of(),
                Optional.empty(),
                false,
                new IdentitySupport("9.5.3", false),
                false,
                RecoveryState.NONE,
                Optional.empty(),
                Optional.empty(),
                Target.outside(BaseUrl.of("https://es.example.org"), new Authentication.None(), new Trust.Public()));
        LinkState link = LinkRule.of(ResourceID.fromResource(cluster), Optional.of(cluster), Optional.of(entry), false);
        new TargetClusters(endpoint -> new FakeElasticsearch())
                .at(() -> link, () -> {})
                .ask(api -> Reply.failure(failure, "the cause"));
    }
}
