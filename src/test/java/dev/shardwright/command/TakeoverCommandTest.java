package dev.shardwright.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TakeoverCommandTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            --timeout 0                      | --timeout must be at least 1
            --print-resource --rollback      | use either
            -n a/b                           | is not the name of a namespace
            --file missing.yaml              | missing.yaml
            --file samples/kibana.yaml       | must have one ElasticCluster
            --http-ca README.md              | has no certificate
            --kubeconfig target/no-such-file | cannot be read
            """)
    @DisplayName("takeover refuses invalid input with one line, before it connects")
    void invalid(String arguments, String problem) {
        String kubeconfig = arguments.contains("--kubeconfig") ? "" : " --kubeconfig LICENSE";
        CommandRun run = CommandRun.of(("takeover " + arguments + kubeconfig).split(" ", -1));
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.errors()).hasLineCount(1).contains(problem);
    }
}
