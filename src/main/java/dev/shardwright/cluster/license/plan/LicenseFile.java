package dev.shardwright.cluster.license.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.SecretRef;
import dev.shardwright.base.elasticsearch.license.LicenseType;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.secrets.SecretText;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.plan.problems.Problem;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The Secret of {@code spec.license}. No message has text from its value.
 *
 * @param licenses one, or those of a file for ECK; none if there is a defect
 * @param defect why the Secret cannot be used, and what to do
 */
public record LicenseFile(String secret, List<SignedLicense> licenses, Optional<Message> defect) {
    private static final String KEY = "license";

    /** The way out of most defects. */
    static final String UNCHANGED = "Put the JSON file from Elastic into it, unchanged";

    /** A signature has its version, and then this many parts, each after its length. */
    private static final int PARTS_OF_SIGNATURE = 3;

    private static final class DefectException extends Exception {
        private static final long serialVersionUID = 1;

        DefectException(String message) {
            super(message);
        }
    }

    /** Empty if the spec names no license. */
    public static Optional<LicenseFile> of(ElasticCluster cluster, Function<String, Optional<Secret>> secrets) {
        SecretRef named = cluster.getSpec().license();
        if (named == null) {
            return Optional.empty();
        }
        String name = named.secretName();
        Optional<Secret> secret = secrets.apply(name);
        if (secret.isEmpty()) {
            return Optional.of(broken(
                    name,
                    Message.of(
                            "does not exist",
                            Remedies.kubectl(
                                    cluster,
                                    "Create it from your file",
                                    "create",
                                    "secret",
                                    "generic",
                                    name,
                                    "--from-file=license=license.json"))));
        }
        try {
            return Optional.of(new LicenseFile(name, licenses(json(value(secret.get()))), Optional.empty()));
        } catch (DefectException e) {
            return Optional.of(broken(name, Message.of(e.getMessage())));
        }
    }

    private static LicenseFile broken(String name, Message defect) {
        return new LicenseFile(name, List.of(), Optional.of(defect));
    }

    public Problem warning(String what) {
        return warning(Message.of(what));
    }

    /** @param what continues a sentence that begins with the Secret */
    public Problem warning(Message what) {
        return new Problem(
                ConditionReason.LicenseNotInstalled,
                what.withCause(text -> "spec.license: Secret " + secret + " " + text));
    }

    private static byte[] value(Secret secret) throws DefectException {
        Map<String, String> data = new TreeMap<>(secret.getData() == null ? Map.of() : secret.getData());
        if (data.isEmpty()) {
            throw new DefectException("is empty. " + UNCHANGED);
        }
        if (data.size() > 1 && !data.containsKey(KEY)) {
            throw new DefectException("has several keys (" + ShortList.of(data.keySet())
                    + "). Keep only one, or name that of the license `" + KEY + "`");
        }
        String value = data.getOrDefault(KEY, data.values().iterator().next());
        return Base64.getMimeDecoder().decode(value == null ? "" : value);
    }

    /** Editors on Windows add a byte order mark, and PowerShell writes UTF-16. */
    private static JsonNode json(byte[] bytes) throws DefectException {
        boolean isUtf16 = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe && (bytes[1] & 0xfe) == 0xfe;
        String text = new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .replaceFirst("^\uFEFF", "");
        if (SecretText.isEncodedTwice(text)) {
            throw new DefectException("is encoded in base64 twice. `data` needs the file encoded once, and"
                    + " `stringData` needs it as it is");
        }
        return Json.parse(text)
                .filter(JsonNode::isObject)
                .orElseThrow(() -> new DefectException("does not have a JSON document. " + UNCHANGED));
    }

    /** The file for ECK holds licenses for clusters. The Secret that ECK writes for one cluster has only the fields. */
    private static List<SignedLicense> licenses(JsonNode file) throws DefectException {
        JsonNode outer = file.has(KEY) ? file.get(KEY) : file;
        JsonNode list = file.has("licenses") ? file.get("licenses") : outer.path("cluster_licenses");
        if (list.isEmpty()) {
            return List.of(license(outer));
        }
        List<SignedLicense> all = new ArrayList<>();
        for (JsonNode entry : list) {
            all.add(license(entry.has(KEY) ? entry.get(KEY) : entry));
        }
        return all;
    }

    private static SignedLicense license(JsonNode fields) throws DefectException {
        String typeName = fields.path("type").asText();
        if (typeName.matches("enterprise[_-]trial") || (typeName.equals("trial") && !isSigned(fields))) {
            throw new DefectException("has a trial that cannot be copied: each cluster starts its own. Remove"
                    + " spec.license, or use a paid license");
        }
        if (typeName.equals(LicenseType.BASIC.text())) {
            throw new DefectException("has a basic license, which needs no file. Remove spec.license");
        }
        Optional<LicenseType> type = LicenseType.of(typeName);
        JsonNode end = fields.path("expiry_date_in_millis");
        if (type.isEmpty() || !fields.path("uid").isTextual() || !end.isIntegralNumber()) {
            throw new DefectException(
                    "has no license with uid, expiry_date_in_millis and a type of Elasticsearch. " + UNCHANGED);
        }
        if (!isSigned(fields)) {
            throw new DefectException("has a license without a signature, as GET /_license shows it. " + UNCHANGED);
        }
        if (!isWhole(fields.get("signature").asText())) {
            throw new DefectException("has a license with a damaged signature. " + UNCHANGED);
        }
        long start = Math.max(
                fields.path("start_date_in_millis").asLong(),
                fields.path("issue_date_in_millis").asLong());
        return new SignedLicense(
                fields.get("uid").asText(),
                type.get(),
                Instant.ofEpochMilli(start),
                Instant.ofEpochMilli(end.asLong()),
                fields);
    }

    private static boolean isSigned(JsonNode fields) {
        return !fields.path("signature").asText("").isEmpty();
    }

    /** A node allocates the lengths in a signature without a check, so a damaged one could exhaust its heap. */
    private static boolean isWhole(String signature) {
        ByteBuffer bytes;
        try {
            bytes = ByteBuffer.wrap(Base64.getDecoder().decode(signature));
        } catch (IllegalArgumentException e) {
            return false;
        }
        if (bytes.remaining() < Integer.BYTES || bytes.getInt() <= 0) {
            return false;
        }
        for (int part = 0; part < PARTS_OF_SIGNATURE; part++) {
            int length = bytes.remaining() < Integer.BYTES ? -1 : bytes.getInt();
            if (length < 0 || length > bytes.remaining()) {
                return false;
            }
            bytes.position(bytes.position() + length);
        }
        return true;
    }
}
