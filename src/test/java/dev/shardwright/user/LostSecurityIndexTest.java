package dev.shardwright.user;

import static dev.shardwright.user.UserWorld.TWO_MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Roles of the API and all API keys are in the security index. Passwords and roles of the file realm are not. */
class LostSecurityIndexTest {
    private static final String SHOP = "data/shop";

    private final UserWorld world = new UserWorld();

    @ParameterizedTest
    @CsvSource({"Password, reader, false", "ApiKey, reader, false", "ApiKey, shop, false", "Password, shop, true"})
    void aUserIsReadyOnlyIfItDoesNotNeedTheIndex(String credential, String role, boolean works) {
        world.fileRoles.put("shop", "read");
        world.ready("data/other", "roles: [writer]");
        world.ready(SHOP, "credential: " + credential + ", roles: [" + role + "]");

        world.security.refused.addAll(List.of("roles", "keys", "create key"));
        world.security.keys.clear();
        world.pass(TWO_MINUTES);
        assertThat(world.state(SHOP, "Ready").startsWith("True")).isEqualTo(works);

        world.security.refused.clear();
        world.pass(TWO_MINUTES);
        assertThat(world.state(SHOP, "Ready")).isEqualTo("True Available");
    }

    @Test
    void aShortFailureChangesNothing() {
        world.ready(SHOP, "roles: [reader]");

        world.security.refused.add("roles");
        world.pass(Duration.ofSeconds(45));

        assertThat(world.state(SHOP, "Ready")).isEqualTo("True Available");
    }
}
