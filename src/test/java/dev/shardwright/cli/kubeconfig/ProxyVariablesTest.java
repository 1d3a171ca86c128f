package dev.shardwright.cli.kubeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyVariablesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://api.corp.test      | ''                 | true
            https://api.corp.test      | *                  | false
            https://api.corp.test      | 'a.test, CORP.test' | false
            https://api.corp.test      | *.corp.test        | false
            https://corp.test          | .corp.test         | true
            https://mycorp.test        | corp.test          | true
            https://api.corp.test/k8s  | corp.test:443      | false
            https://api.corp.test:6443 | corp.test:443      | true
            https://api.corp.test      | 192.0.2.0/24       | true
            https://192.0.2.7:6443     | 192.0.2.0/24       | false
            https://192.0.2.7:6443     | 192.0.2.7:6443     | false
            https://192.0.2.7:6443     | 192.0.2.8          | true
            https://192.0.2.7:6443     | 192.0.2.0/99       | true
            https://[2001:db8::1]:6443 | 2001:db8::/32      | false
            https://[2001:db8::1]:6443 | 192.0.2.0/24       | true
            https://127.0.0.1:6443     | ''                 | false
            https://[::1]:6443         | ''                 | false
            https://localhost:6443     | ''                 | false
            http://api.corp.test       | ''                 | false
            """)
    void aServerIsBehindTheProxyUnlessItIsExcluded(String server, String excluded, boolean usesProxy) {
        ProxyVariables variables = new ProxyVariables(Map.of("HTTPS_PROXY", "proxy.test:3128", "no_proxy", excluded));

        assertThat(variables.proxyFor(server).isPresent()).isEqualTo(usesProxy);
    }

    @Test
    void theProxyKeepsItsLoginAndGetsASchemeAndAPort() {
        ProxyVariables variables = new ProxyVariables(Map.of(
                "HTTPS_PROXY", "ann:Secret@one.test", "https_proxy", "no.test", "http_proxy", "socks5://two.test/"));

        assertThat(variables.proxyFor("https://api.test")).hasValue("http://ann:Secret@one.test:80");
        assertThat(variables.proxyFor("http://api.test")).hasValue("socks5://two.test:1080");
    }
}
