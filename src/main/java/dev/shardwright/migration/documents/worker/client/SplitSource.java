package dev.shardwright.migration.documents.worker.client;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.migration.documents.plan.VectorFields;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * A document as its vectors and all the rest. It builds no tree, because a document can have megabytes of vectors.
 *
 * @param vectors by their place in the document. Each weight of a sparse vector has its own
 */
public record SplitSource(SourceBytes rest, Map<String, Vector> vectors) {
    /**
     * The embeddings of semantic_text fields, which the server computes. 9.3 does not return them for the parameter of
     * the URL with which the copy asks for vectors. If another version does, they are no difference.
     */
    private static final String EMBEDDINGS = "_inference_fields";

    /**
     * By what share of itself a float can change. It is rounded at most five times: when it is read, divided by the
     * length of its vector, multiplied again, and printed on each side.
     */
    private static final double OF_FLOAT = 0x1p-21;

    /** The same for bfloat16, which is rounded to 8 binary digits, and for a sparse weight, which is cut to 9. */
    private static final double OF_SHORT_FLOAT = 0x1p-8 + OF_FLOAT;

    @SuppressWarnings("ArrayRecordComponent") // A list would box each number, and only isNear compares them.
    private record Vector(float[] values, double rounding) {
        boolean isNear(Vector other) {
            if (other == null || other.values.length != values.length) {
                return false;
            }
            for (int i = 0; i < values.length; i++) {
                double allowed = rounding * Math.max(Math.abs(values[i]), Math.abs(other.values[i]));
                if (!(Math.abs((double) values[i] - other.values[i]) <= allowed + Float.MIN_NORMAL)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Whether both documents have the same values, except for what the server does to an index with these fields. */
    public static boolean haveSameContent(SourceBytes one, SourceBytes other, VectorFields fields) {
        return of(one, fields)
                .flatMap(split -> of(other, fields).map(split::hasContentOf))
                .orElse(false);
    }

    /** Splits a document; empty if a vector field has something else than a vector. */
    private static Optional<SplitSource> of(SourceBytes source, VectorFields fields) {
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        Map<String, Vector> vectors = new HashMap<>();
        try (JsonParser in = source.parser();
                JsonGenerator out = SourceBytes.JSON.createGenerator(rest)) {
            while (in.nextToken() != null) {
                String path = in.hasToken(JsonToken.FIELD_NAME) ? placeOf(in.getParsingContext(), false) : "";
                JsonNode field = fields.byPath().get(path);
                if (field != null) {
                    String place = placeOf(in.getParsingContext(), true);
                    in.nextToken();
                    read(in, place, field, vectors);
                } else if (path.equals(EMBEDDINGS)) {
                    in.nextToken();
                    in.skipChildren();
                } else if (fields.rewritesFractions() && isDouble(in)) {
                    out.writeNumber(Double.parseDouble(in.getText()));
                } else {
                    SourceBytes.copyToken(in, out);
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
        return Optional.of(new SplitSource(SourceBytes.of(rest.toByteArray()), vectors));
    }

    private static boolean isDouble(JsonParser in) throws IOException {
        return in.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && Double.isFinite(Double.parseDouble(in.getText()));
    }

    private boolean hasContentOf(SplitSource other) {
        return vectors.size() == other.vectors.size()
                && vectors.entrySet().stream().allMatch(one -> one.getValue().isNear(other.vectors.get(one.getKey())))
                && rest.hasContentOf(other.rest);
    }

    /** The name with dots of the present field, optionally with its position in each list on the way. */
    private static String placeOf(JsonStreamContext at, boolean withPositions) {
        if (at.inRoot()) {
            return "";
        }
        String parent = placeOf(at.getParent(), withPositions);
        if (at.inArray()) {
            return withPositions ? parent + "[" + at.getCurrentIndex() + "]" : parent;
        }
        return parent.isEmpty() ? at.getCurrentName() : parent + "." + at.getCurrentName();
    }

    private static void read(JsonParser in, String place, JsonNode field, Map<String, Vector> vectors)
            throws IOException {
        double rounding = field.path("element_type").asText().equals("bfloat16") ? OF_SHORT_FLOAT : OF_FLOAT;
        if (field.path("type").asText().equals(VectorFields.SPARSE)) {
            readWeights(in, place, vectors);
        } else if (in.hasToken(JsonToken.VALUE_STRING)) {
            vectors.put(place, new Vector(decode(in.getText(), field), rounding));
        } else if (!in.hasToken(JsonToken.VALUE_NULL)) {
            require(in.hasToken(JsonToken.START_ARRAY));
            if (in.nextToken().isNumeric()) {
                vectors.put(place, new Vector(numbers(in), rounding));
            }
            // A field of the type rank_vectors has a list of vectors.
            for (int i = 0; !in.hasToken(JsonToken.END_ARRAY); i++, in.nextToken()) {
                read(in, place + "[" + i + "]", field, vectors);
            }
        }
    }

    /** Reads a map of weights, or a list of such maps. Of several weights for one token, the server keeps the highest. */
    private static void readWeights(JsonParser in, String place, Map<String, Vector> vectors) throws IOException {
        if (in.hasToken(JsonToken.START_ARRAY)) {
            while (in.nextToken() != JsonToken.END_ARRAY) {
                readWeights(in, place, vectors);
            }
        } else if (!in.hasToken(JsonToken.VALUE_NULL)) {
            require(in.hasToken(JsonToken.START_OBJECT));
            for (String token = in.nextFieldName(); token != null; token = in.nextFieldName()) {
                if (in.nextToken() != JsonToken.VALUE_NULL) {
                    vectors.merge(
                            place + "/" + token,
                            new Vector(new float[] {Float.parseFloat(in.getText())}, OF_SHORT_FLOAT),
                            (one, other) -> one.values()[0] >= other.values()[0] ? one : other);
                }
            }
        }
    }

    private static float[] numbers(JsonParser in) throws IOException {
        float[] values = new float[64];
        int count = 0;
        for (; !in.hasToken(JsonToken.END_ARRAY); in.nextToken()) {
            values = count < values.length ? values : Arrays.copyOf(values, 2 * count);
            values[count++] = in.getFloatValue();
        }
        return Arrays.copyOf(values, count);
    }

    /** Reads a vector that is written as text: bytes in hex or Base64, or floats of four or two bytes in Base64. */
    private static float[] decode(String text, JsonNode field) {
        String type = field.path("element_type").asText();
        boolean hasBytes = type.equals("byte") || type.equals("bit");
        float[] values = new float[field.path("dims").asInt() / (type.equals("bit") ? Byte.SIZE : 1)];
        boolean isHex =
                hasBytes && text.length() == 2 * values.length && text.chars().allMatch(HexFormat::isHexDigit);
        ByteBuffer bytes = ByteBuffer.wrap(
                isHex ? HexFormat.of().parseHex(text) : Base64.getDecoder().decode(text));
        boolean isShort = bytes.capacity() == Short.BYTES * values.length;
        require(
                hasBytes
                        ? bytes.capacity() == values.length
                        : isShort || bytes.capacity() == Float.BYTES * values.length);
        for (int i = 0; i < values.length; i++) {
            values[i] =
                    hasBytes ? bytes.get() : Float.intBitsToFloat(isShort ? bytes.getShort() << 16 : bytes.getInt());
        }
        return values;
    }

    private static void require(boolean isVector) {
        if (!isVector) {
            throw new IllegalArgumentException("not a vector");
        }
    }
}
