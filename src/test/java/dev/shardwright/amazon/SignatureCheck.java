package dev.shardwright.amazon;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Calculates signatures as an AWS server does: from the request that it received, by the public specification of Signature
 * Version 4. It uses only the JDK, so that it runs as a source file, too, and shares no code with the operator.
 */
final class SignatureCheck {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final String UNRESERVED = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~";

    private SignatureCheck() {}

    /**
     * A request as it arrived.
     *
     * @param path    as it was sent, with its escapes
     * @param query   as it was sent; empty if there is none
     * @param headers values by name in lower case
     */
    record Received(String method, String path, String query, Map<String, List<String>> headers, String body) {
        String header(String name) {
            return String.join(",", headers.getOrDefault(name, List.of("")));
        }
    }

    /**
     * The parts of an Authorization header.
     *
     * @param scope date, region, service and {@code aws4_request}
     */
    record Claim(String accessKeyId, List<String> scope, List<String> signedHeaders, String signature) {
        static Claim of(String authorization) {
            Map<String, String> parts = new TreeMap<>();
            for (String part : authorization.substring(ALGORITHM.length()).split(",", -1)) {
                String[] pair = part.strip().split("=", 2);
                parts.put(pair[0], pair[1]);
            }
            List<String> credential = Arrays.asList(parts.get("Credential").split("/", -1));
            return new Claim(
                    credential.getFirst(),
                    credential.subList(1, credential.size()),
                    Arrays.asList(parts.get("SignedHeaders").split(";")),
                    parts.get("Signature"));
        }
    }

    static boolean isSigned(Received request) {
        return request.header("authorization").startsWith(ALGORITHM);
    }

    /** The signature that the request must have with this secret key. */
    static String signature(Received request, Claim claim, String secretKey) {
        String toSign = String.join(
                "\n",
                ALGORITHM,
                request.header("x-amz-date"),
                String.join("/", claim.scope()),
                hash(canonical(request, claim.signedHeaders()).getBytes(StandardCharsets.UTF_8)));
        byte[] key = ("AWS4" + secretKey).getBytes(StandardCharsets.UTF_8);
        for (String part : claim.scope()) {
            key = hmac(key, part);
        }
        return HexFormat.of().formatHex(hmac(key, toSign));
    }

    /** The canonical request. */
    static String canonical(Received request, List<String> signedHeaders) {
        String headers = signedHeaders.stream()
                .map(name -> name + ":"
                        + request.headers().getOrDefault(name, List.of()).stream()
                                .map(value -> value.strip().replaceAll(" +", " "))
                                .collect(Collectors.joining(","))
                        + "\n")
                .collect(Collectors.joining());
        return String.join(
                "\n",
                request.method(),
                encoded(request.path().getBytes(StandardCharsets.UTF_8), UNRESERVED + "/"),
                query(request.query()),
                headers,
                String.join(";", signedHeaders),
                hash(request.body().getBytes(StandardCharsets.UTF_8)));
    }

    private static String query(String query) {
        List<String> parameters = new ArrayList<>();
        for (String parameter : query.isEmpty() ? new String[0] : query.split("&", -1)) {
            String[] pair = parameter.split("=", 2);
            parameters.add(encoded(decoded(pair[0]), UNRESERVED) + "="
                    + (pair.length == 1 ? "" : encoded(decoded(pair[1]), UNRESERVED)));
        }
        parameters.sort(null);
        return String.join("&", parameters);
    }

    private static String encoded(byte[] text, String kept) {
        StringBuilder result = new StringBuilder();
        for (byte one : text) {
            if (one > 0 && kept.indexOf(one) >= 0) {
                result.append((char) one);
            } else {
                result.append("%%%02X".formatted(one));
            }
        }
        return result.toString();
    }

    private static byte[] decoded(String text) {
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '%') {
                result.write(HexFormat.fromHexDigits(new String(bytes, i + 1, 2, StandardCharsets.US_ASCII)));
                i += 2;
            } else {
                result.write(bytes[i]);
            }
        }
        return result.toByteArray();
    }

    static String hash(byte[] text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The headers with lower-case names, sorted by name. */
    static Map<String, List<String>> lowerCase(Map<String, List<String>> headers) {
        Map<String, List<String>> result = new TreeMap<>();
        headers.forEach((name, values) -> result.put(name.toLowerCase(Locale.ROOT), List.copyOf(values)));
        return result;
    }
}
