package dev.shardwright.user;

import static dev.shardwright.user.UserWorld.TWO_MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What the most users of a cluster cost. */
class ManyUsersTest {
    private final UserWorld world = new UserWorld();

    @Test
    void theyShareWritesAndRequestsAndTheNextOneIsRefused() {
        for (int user = 0; user < 500; user++) {
            world.apply("data/user" + user, "roles: [reader], credential: " + (user % 2 == 0 ? "Password" : "ApiKey"));
            if (user % 25 == 0) {
                world.pass(Duration.ofSeconds(1));
            }
        }
        world.pass(TWO_MINUTES);
        assertThat(world.objects.users.keySet())
                .allMatch(user -> world.state(user, "Ready").equals("True Available"));
        assertThat(world.security.realmWrites()).isLessThan(8);
        assertThat(world.objects.written.stream().filter(UserWorld.ACCOUNTS::equals))
                .hasSizeLessThan(15);
        assertThat(world.security.requests).hasSizeLessThan(500 * 8);

        world.apply("data/a-late-one", "roles: [reader]");
        world.pass(Duration.ofSeconds(10));
        assertThat(world.condition("data/a-late-one", "Stalled").getMessage()).contains("a-late-one", "at most 500");

        world.objects.written.clear();
        world.security.requests.clear();
        world.pass(Duration.ofMinutes(1));
        assertThat(world.objects.written).isEmpty();
        assertThat(world.security.requests).hasSizeLessThanOrEqualTo(3);

        world.restartOperator();
        world.pass(Duration.ofSeconds(30));
        assertThat(world.objects.written).as("after a restart of the operator").isEmpty();

        world.delete("data/user7");
        world.pass(TWO_MINUTES);
        assertThat(world.state("data/a-late-one", "Ready")).isEqualTo("True Available");
    }
}
