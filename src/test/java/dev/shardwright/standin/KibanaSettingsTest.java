package dev.shardwright.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stand-in accepts and rejects the same settings as a Kibana of its version. */
class KibanaSettingsTest {
    private static final int OK = 0;
    private static final int UNKNOWN_KEYS = 64;
    private static final int INVALID = 78;

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}: {1}")
    @DisplayName("exit code by version")
    @CsvSource(
            delimiter = '|',
            value = {
                "9.5.3 | server.name: kibana | 0 | ''",
                "9.5.3 | {server: {customResponseHeaders: {x-one: two}}} | 0 | ''",
                "9.5.3 | {xpack.alerting.rules.run.timeout: 5m, logging.root.level: warn} | 0 | ''",
                "9.5.3 | {servr.name: kibana, xpack.wrong: 1} | 64 | Unknown configuration key(s): \"servr.name\", \"xpack.wrong\"",
                "9.5.3 | server.nme: kibana | 78 | [config validation of [server].nme]: definition for this key is missing",
                "7.17.29 | kibana.index: .mine | 0 | ''",
                "8.19.21 | kibana.index: .mine | 64 | Unknown configuration key(s): \"kibana.index\"",
                "7.17.29 | xpack.security.enabled: true | 0 | ''",
                "8.19.21 | xpack.security.enabled: true | 78 | [config validation of [xpack.security].enabled]",
                "8.19.21 | status.statusPageBypassMonitorPrivilege: true | 78 | definition for this key is missing",
                "9.5.3 | status.statusPageBypassMonitorPrivilege: true | 0 | ''",
                "7.17.29 | elasticsearch.username: elastic | 0 | ''",
                "8.19.21 | elasticsearch.username: elastic | 78 | value of \"elastic\" is forbidden",
                "9.5.3 | elasticsearch.password: 12345 | 78 | expected value of type [string] but got [number]",
                "9.5.3 | xpack.encryptedSavedObjects.encryptionKey: short | 78 | must have a minimum length of [32]",
                "9.5.3 | server.ssl.enabled: true | 78 | must specify [certificate] and [key]",
            })
    void checked(String version, String yaml, int exitCode, String message) throws IOException {
        int actual = OK;
        try {
            read(version, yaml, Map.of());
        } catch (Fatal e) {
            actual = e.exitCode();
            assertThat(e).hasMessageContaining(message);
        }
        assertThat(actual).isEqualTo(exitCode).isIn(OK, UNKNOWN_KEYS, INVALID);
    }

    @Test
    @DisplayName("environment variables override kibana.yml, and kibana.yml can refer to them")
    void sources() throws IOException {
        String yaml = "{elasticsearch.username: '${USER_OF_KIBANA}', elasticsearch.password: file, server.name: file}";

        Settings settings =
                read("9.5.3", yaml, Map.of("USER_OF_KIBANA", "kibana", "ELASTICSEARCH_PASSWORD", "environment"));

        assertThat(settings.text("elasticsearch.username")).contains("kibana");
        assertThat(settings.text("elasticsearch.password")).contains("environment");
        assertThat(settings.text("server.name")).contains("file");
    }

    /** Kubernetes sets such a variable for each Service, here for one with the name server. */
    @Test
    @DisplayName("a variable of a Service is read as a setting")
    void variableOfService() throws IOException {
        Settings settings = read("9.5.3", "{}", Map.of("SERVER_PORT", "tcp://10.96.0.7:5601"));

        assertThatThrownBy(() -> settings.number("server.port", 5601)).isInstanceOf(NumberFormatException.class);
    }

    private Settings read(String version, String yaml, Map<String, String> environment) throws IOException {
        return Settings.read(
                Files.writeString(folder.resolve("kibana.yml"), yaml), environment, Version.parse(version));
    }
}
