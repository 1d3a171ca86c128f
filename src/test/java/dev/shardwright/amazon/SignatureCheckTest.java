package dev.shardwright.amazon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.amazon.SignatureCheck.Claim;
import dev.shardwright.amazon.SignatureCheck.Received;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples that AWS publishes for Signature Version 4: the test server must agree with them. */
class SignatureCheckTest {
    private static final String SECRET = "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY";
    private static final String DATE = "20150830T123600Z";

    @ParameterizedTest(name = "{0}")
    @DisplayName("signatures: the published test suite")
    @CsvSource(
            nullValues = "-",
            value = {
                "get-vanilla, GET, /, '', '', 5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31",
                "get-vanilla-query-order-key-case, GET, /, Param2=value2&Param1=value1, '', "
                        + "b97d918cfa904a5beff61c982a1b6f458b799221646efd99d3219ec94cdf2500",
                "get-vanilla-query-unreserved, GET, /, "
                        + "-._~0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz="
                        + "-._~0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz, '', "
                        + "9c3e54bfcdf0b19771a7f523ee5669cdf59bc7cc0884027167c21bb143a40197",
                "get-utf8, GET, /ሴ, '', '', 8318018e0b0f223aa2bbf98705b62bb787dc9c0e678f255a891fd03141be5d85",
                "post-vanilla, POST, /, '', '', 5da7c1a2acd57cee7505fc6676e4e544621c30862966e37dddb68e92efbe5d6b",
                "post-x-www-form-urlencoded, POST, /, '', Param1=value1, "
                        + "ff11897932ad3f4e8b18135d722051e5ac45fc38421b1da7b9d196a0fe09473a",
            })
    void signatures(String name, String method, String path, String query, String body, String signature) {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        if (!body.isEmpty()) {
            headers.put("content-type", List.of("application/x-www-form-urlencoded"));
        }
        headers.put("host", List.of("example.amazonaws.com"));
        headers.put("x-amz-date", List.of(DATE));
        assertThat(signature("service", new Received(method, path, query, headers, body)))
                .isEqualTo(signature);
    }

    @Test
    @DisplayName("signatures: the example of the documentation, step by step")
    void documentation() {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        headers.put("content-type", List.of("application/x-www-form-urlencoded; charset=utf-8"));
        headers.put("host", List.of("iam.amazonaws.com"));
        headers.put("x-amz-date", List.of(DATE));
        Received request = new Received("GET", "/", "Action=ListUsers&Version=2010-05-08", headers, "");
        assertThat(SignatureCheck.hash(bytes(SignatureCheck.canonical(
                        request, headers.keySet().stream().toList()))))
                .isEqualTo("f536975d06c0309214f805bb90ccff089219ecd68b2577efef23edd43b7e1a59");
        assertThat(signature("iam", request))
                .isEqualTo("5d672d79c15b13162d9279b0855cfba6789a8edb4c82c400e06b5924a6f2b5d7");
    }

    private static String signature(String service, Received request) {
        Claim claim = Claim.of("AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20150830/us-east-1/" + service
                + "/aws4_request, SignedHeaders="
                + String.join(";", request.headers().keySet()) + ", Signature=");
        return SignatureCheck.signature(request, claim, SECRET);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
