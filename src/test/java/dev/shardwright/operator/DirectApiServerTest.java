package dev.shardwright.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client reads these properties as it reads the variables. No request is sent. */
@Isolated("it sets system properties")
class DirectApiServerTest {
    @AfterEach
    void forget() {
        System.clearProperty("https.proxy");
        System.clearProperty("no.proxy");
    }

    @ParameterizedTest
    @CsvSource({
        "http://localhost:3128, *",
        "http://localhost:3128, *.example.org",
        "http://localhost:3128, 'a.test, b_c'",
        "http://localhost,      .svc"
    })
    void theClientStartsWithEveryValue(String proxy, String noProxy) {
        System.setProperty("https.proxy", proxy);
        System.setProperty("no.proxy", noProxy);
        Config config = Config.empty();
        Config.configFromSysPropsOrEnvVars(config);
        config.setMasterUrl("https://localhost:6443/");
        assertThatThrownBy(() -> start(config)).as("without the customizer").isInstanceOf(RuntimeException.class);

        new DirectApiServer().customize(config);
        assertThatCode(() -> start(config)).doesNotThrowAnyException();
        assertThat(config.getHttpsProxy()).isNull();
    }

    @Test
    void aClientWithoutTheCustomizerStartsToo() {
        System.setProperty("https.proxy", "http://localhost:3128");
        System.setProperty("no.proxy", "*.example.org");
        DirectApiServer.hideNoProxy();
        Config config = Config.empty();
        Config.configFromSysPropsOrEnvVars(config);
        config.setMasterUrl("https://localhost:6443/");
        assertThatCode(() -> start(config)).doesNotThrowAnyException();
    }

    @Test
    void theProxyOfAKubeconfigStays() {
        Config config = Config.empty();
        config.setHttpsProxy("http://localhost:8888");
        new DirectApiServer().customize(config);
        assertThat(config.getHttpsProxy()).isEqualTo("http://localhost:8888");
    }

    private static void start(Config config) {
        new KubernetesClientBuilder().withConfig(config).build().close();
    }
}
