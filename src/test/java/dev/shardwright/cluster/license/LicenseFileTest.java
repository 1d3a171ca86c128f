package dev.shardwright.cluster.license;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.license.plan.LicenseFile;
import dev.shardwright.cluster.license.plan.SignedLicense;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The Secret of a license, as people create it. */
class LicenseFileTest {
    private static final String FILE = LicenseFiles.file(license());

    private final ElasticCluster cluster = Fixtures.clusterWith("license: {secretName: paid}");

    static Stream<byte[]> usable() {
        return Stream.of(
                FILE.getBytes(UTF_8),
                ("\uFEFF" + FILE + "\r\n").getBytes(UTF_8),
                ("\uFEFF" + FILE).getBytes(UTF_16LE),
                license().toPrettyString().getBytes(UTF_8),
                ("{\"licenses\": [" + license() + "]}").getBytes(UTF_8),
                LicenseFiles.fileForEck(license()).getBytes(UTF_8));
    }

    @ParameterizedTest
    @MethodSource("usable")
    void eachFormHasTheSameLicense(byte[] content) {
        LicenseFile file = read(Map.of("acme-2027.json", Base64.getEncoder().encodeToString(content)));

        assertThat(file.defect()).isEmpty();
        assertThat(file.licenses())
                .map(SignedLicense::json)
                .map(Object::toString)
                .containsExactly(license().toString());
        assertThat(file.toString()).doesNotContainIgnoringCase("confidential");
    }

    static Stream<Arguments> unusable() {
        return Stream.of(
                arguments("", "does not have a JSON document"),
                arguments("confidential.json", "does not have a JSON document"),
                arguments(FILE.substring(0, 200), "does not have a JSON document"),
                arguments(FILE.replace('"', '\''), "does not have a JSON document"),
                arguments(encoded(FILE), "base64 twice"),
                arguments("{}", "has no license"),
                arguments("{\"license\": \"confidential\"}", "has no license"),
                arguments("{\"licenses\": []}", "has no license"),
                arguments("{\"licenses\": [null]}", "has no license"),
                arguments(LicenseFiles.file(license().put("type", "confidential")), "has no license"),
                arguments(LicenseFiles.file(license().put("expiry_date_in_millis", "soon")), "has no license"),
                arguments(LicenseFiles.file(license().put("type", "basic")), "Remove spec.license"),
                arguments(LicenseFiles.file(license().put("type", "enterprise_trial")), "cannot be copied"),
                arguments("{\"uid\": \"\", \"type\": \"trial\"}", "cannot be copied"),
                arguments(LicenseFiles.file(license().without("signature")), "without a signature"),
                arguments(signed("confidential text"), "damaged signature"),
                arguments(signed("AAAA"), "damaged signature"),
                arguments(signed(LicenseFiles.signature(13).substring(0, 200)), "damaged signature"),
                arguments(signed(LicenseFiles.signature(Integer.MAX_VALUE)), "damaged signature"),
                arguments(signed(LicenseFiles.signature(-1)), "damaged signature"));
    }

    @ParameterizedTest
    @MethodSource("unusable")
    void defectIsNamedWithoutTheContent(String content, String text) {
        LicenseFile file = read(Map.of("license", encoded(content)));

        assertThat(file.licenses()).isEmpty();
        assertThat(file.defect().orElseThrow().text()).contains(text).doesNotContainIgnoringCase("confidential");
    }

    @Test
    void ofSeveralKeysOneMustBeNamedLicense() {
        assertThat(read(Map.of("README", encoded("text"), "license", encoded(FILE)))
                        .licenses())
                .hasSize(1);
        assertThat(read(Map.of("a.json", encoded(FILE), "b.json", encoded(FILE)))
                        .defect()
                        .orElseThrow()
                        .text())
                .contains("several keys (a.json, b.json)");
        assertThat(read(Map.of()).defect().orElseThrow().text()).contains("is empty");
    }

    private LicenseFile read(Map<String, String> data) {
        return LicenseFile.of(cluster, name -> Optional.of(SecretData.ofBytes(cluster, name, data)))
                .orElseThrow();
    }

    private static ObjectNode license() {
        return LicenseFiles.license("confidential-uid", "enterprise", Instant.EPOCH, Fixtures.NOW);
    }

    private static String signed(String signature) {
        return LicenseFiles.file(license().put("signature", signature));
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
