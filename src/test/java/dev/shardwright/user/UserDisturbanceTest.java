package dev.shardwright.user;

import static dev.shardwright.user.UserWorld.TWO_MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator is killed before and after each write, while an application uses its Secret. */
class UserDisturbanceTest {
    private static final String SHOP = "shop/app";

    @ParameterizedTest
    @CsvSource({"Password, ApiKey", "ApiKey, Password"})
    void noApplicationIsRefusedAndNothingStaysValid(String type, String laterType) {
        int points = story(type, laterType, -1);
        assertThat(points).isGreaterThan(30);

        IntStream.range(0, points)
                .filter(point -> SuiteShare.has(point, 7))
                .forEach(point -> story(type, laterType, point));
    }

    @ParameterizedTest
    @CsvSource({"Password", "ApiKey"})
    void noKeyOfALostClusterStaysValid(String type) {
        int points = recovery(type, -1);

        assertThat(points).isGreaterThan(10);
        IntStream.range(0, points).filter(point -> SuiteShare.has(point, 7)).forEach(point -> recovery(type, point));
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        StoredMessages.assertNotRead("rotations", () -> story("Password", "ApiKey", 20));
        StoredMessages.assertNotRead("recovery", () -> recovery("ApiKey", 5));
    }

    private static int recovery(String type, int killAt) {
        UserWorld world = new UserWorld();
        world.killAt = killAt;
        world.grants("[{namespace: shop, roles: [reader]}]");
        world.recovery(RecoveryStatus.State.Restoring);
        world.pass(TWO_MINUTES);
        List<Authentication> restored = Stream.of("shop_app", "shop_deleted")
                .<Authentication>map(account -> world.security.addKey(
                        "shardwright-user-" + account + "_keys", "file1", Set.of("all"), List.of("superuser")))
                .toList();
        world.recovery(RecoveryStatus.State.Restored);
        Authentication current = world.ready(SHOP, "roles: [reader], credential: " + type);

        String when = "killed at " + killAt;
        assertThat(restored).as(when).allMatch(key -> world.acceptingNodes(key) == 0);
        assertThat(world.acceptingNodes(current)).as(when).isEqualTo(3);
        return world.points;
    }

    private static int story(String type, String laterType, int killAt) {
        UserWorld world = new UserWorld();
        world.killAt = killAt;
        world.grants("[{namespace: shop, roles: [reader, writer]}]");
        world.runApplication(SHOP);
        Authentication first = world.ready(SHOP, "roles: [reader], credential: " + type);
        Authentication second = world.ready(SHOP, "roles: [reader], rotationTrigger: a, credential: " + type);
        Authentication third = world.ready(SHOP, "roles: [writer], rotationTrigger: a, credential: " + laterType);
        world.pass(Duration.ofMinutes(12));

        String when = "killed at " + killAt;
        assertThat(List.of(first, second, third)).as(when).doesNotHaveDuplicates();
        assertThat(world.login(SHOP)).as(when).isEqualTo(third);
        assertThat(world.privileges(third)).as(when).containsOnly("write");
        assertThat(world.acceptingNodes(first) + world.acceptingNodes(second))
                .as(when)
                .isZero();
        assertThat(world.security.keys).as(when).hasSize(laterType.equals("ApiKey") ? 1 : 0);

        world.delete(SHOP);
        world.pass(TWO_MINUTES);
        assertThat(world.acceptingNodes(third)).as(when).isZero();
        return world.points;
    }
}
