package dev.shardwright.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes count as a break. */
class ChangesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            properties: {a: {properties: {b: {}}}}     | properties: {c: {}}                   | .a
            type: string                               | type: integer                         | : type=string
            x-kubernetes-int-or-string: true           | type: string                          | : type=integer
            items: {enum: [A, B]}                      | items: {enum: [A, C]}                 | []: enum=B
            type: string                               | type: string, enum: [A]               | : now enum=A
            properties: {a: {}}                        | properties: {a: {}}, required: [a]    | .a: now required
            type: object                               | properties: {a: {}}, required: [a]    | .a: now required
            maximum: 10                                | maximum: 9.0                          | : now maximum=9
            type: integer                              | maximum: 10000                        | : now maximum=10000
            type: integer                              | minimum: 0                            | : now minimum=0
            maxItems: 30                               | maxItems: 20                          | : now maxItems=20
            minLength: 1                               | minLength: 2                          | : now minLength=2
            additionalProperties: {}                   | additionalProperties: {maxLength: 3}  | .*: now maxLength=3
            pattern: a+                                | pattern: b+                           | : now pattern=b+
            default: 1                                 | default: 2                            | : now default=2
            type: array                                | x-kubernetes-list-type: set           | : now list-type=set
            x-kubernetes-preserve-unknown-fields: true | description: closed                   | : open
            """)
    void schemaThatAcceptsLessIsABreak(String earlier, String later, String expected) throws IOException {
        assertThat(SchemaChanges.between(schema(earlier), schema(later))).containsExactly("Thing/v1" + expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            properties: {a: {}}        | properties: {a: {}, b: {properties: {c: {}}, required: [c]}}
            properties: {a: {}}        | properties: {a: {default: 1}}, required: [a]
            type: string               | x-kubernetes-int-or-string: true
            enum: [A]                  | enum: [A, B]
            enum: [A], maxLength: 3    | description: anything
            minimum: 1, maximum: 5     | minimum: 0, maximum: 50
            type: integer              | maximum: 2147483647
            additionalProperties: {}   | x-kubernetes-preserve-unknown-fields: true
            """)
    void schemaThatAcceptsMoreIsNoBreak(String earlier, String later) throws IOException {
        assertThat(SchemaChanges.between(schema(earlier), schema(later))).isEmpty();
    }

    @Test
    void removedNamesAndWordsAreBreaksAndAddedOnesAreNot() {
        Inventory earlier = Inventory.parse("metric a: name namespace\nmetric b\nreasons: Slow Done");
        Inventory later = Inventory.parse("metric a: cluster namespace\nmetric c\nreasons: Done Slow New");

        assertThat(earlier.missingIn(later)).containsExactly("metric a: name", "metric b");
    }

    private static Inventory schema(String yaml) throws IOException {
        return Schemas.fields(List.of(new YAMLMapper()
                .readTree("spec: {names: {kind: Thing}, versions: [{name: v1, schema: {openAPIV3Schema: {" + yaml
                        + "}}}]}")));
    }
}
