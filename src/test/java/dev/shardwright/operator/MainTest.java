package dev.shardwright.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MainTest {
    /** The YAML parser has a logger, and so has the end of the process. */
    @Test
    void aCommandPrintsNothingAboutTheLoggingOfTheOperator() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "convert",
                        "-")
                .start();
        try (OutputStream input = process.getOutputStream()) {
            input.write("""
                    apiVersion: elasticsearch.k8s.elastic.co/v1
                    kind: Elasticsearch
                    metadata: {name: shop}
                    spec: {version: 8.19.4, nodeSets: [{name: all, count: 1}]}
                    """.getBytes(UTF_8));
        }

        assertThat(new String(process.getErrorStream().readAllBytes(), UTF_8)).isEmpty();
        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).contains("kind: ElasticCluster");
        assertThat(process.waitFor()).isZero();
    }
}
