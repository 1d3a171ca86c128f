package dev.shardwright.migration.documents.worker.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.util.Json;
import dev.shardwright.migration.documents.plan.VectorFields;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VectorFieldsTest {
    private static final VectorFields FIELDS = VectorFields.of(Json.parse("""
            {"properties": {
              "v": {"type": "dense_vector", "dims": 2},
              "half": {"type": "dense_vector", "dims": 2, "element_type": "bfloat16"},
              "bytes": {"type": "dense_vector", "dims": 2, "element_type": "byte"},
              "bits": {"type": "dense_vector", "dims": 16, "element_type": "bit"},
              "sparse": {"type": "sparse_vector"},
              "rank": {"type": "rank_vectors", "dims": 2},
              "price": {"type": "float"},
              "a": {"properties": {"b.v": {"type": "dense_vector", "dims": 2}}},
              "parts": {"type": "nested", "properties": {"v": {"type": "dense_vector", "dims": 2}}}}}""").orElseThrow());

    private static SourceBytes source(String text) {
        return SourceBytes.of(text.replace('\'', '"').getBytes(UTF_8));
    }

    private static boolean areSame(String one, String other) {
        SourceBytes first = source(one);
        SourceBytes second = source(other);
        boolean same = SplitSource.haveSameContent(first, second, FIELDS);
        assertThat(SplitSource.haveSameContent(second, first, FIELDS)).isEqualTo(same);
        return same;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'v':[0.099999994,0.19999999]}          | {'v':[0.1,0.2]}                        | {'v':[0.1,0.2000003]}
            {'v':[1,0.123456789012345],'n':1}       | {'n':1,'v':[1.0,0.12345679]}           | {'n':2,'v':[1.0,0.12345679]}
            {'v':[1,1e-60]}                         | {'v':[1.0,0.0]}                        | {'v':[1.0,1e-30]}
            {'v':[1,2]}                             | {'v':'P4AAAEAAAAA='}                   | {'v':[1,2,3]}
            {'v':null}                              | {}                                     | {'v':[1,2]}
            {'half':[0.3,1]}                        | {'half':[0.30078125,1.0]}              | {'half':[0.302734375,1.0]}
            {'half':'P4BAAA=='}                     | {'half':[1.0,2.0]}                     | {'half':[2.0,1.0]}
            {'bytes':'7f80'}                        | {'bytes':[127,-128]}                   | {'bytes':[126,-128]}
            {'bytes':'f4A='}                        | {'bytes':[127,-128]}                   | {'bytes':'no vector'}
            {'bits':'01ff'}                         | {'bits':[1,-1]}                        | {'bits':[0,-1]}
            {'sparse':{'a.b':0.3,'c':1}}            | {'sparse':{'c':1.0,'a.b':0.2998047}}   | {'sparse':{'c':1.0,'a.b':0.297}}
            {'sparse':[{'a':'2'},{'a':1,'b':null}]} | {'sparse':{'a':2.0}}                   | {'sparse':{'a':2.0,'b':1.0}}
            {'rank':[[0.1234567891,1],[2,3]]}       | {'rank':[[0.12345679,1.0],[2.0,3.0]]}  | {'rank':[[2.0,3.0],[0.12345679,1.0]]}
            {'a':{'n':1},'a.b.v':[1,2]}             | {'a':{'n':1,'b.v':[0.99999994,2.0]}}   | {'a':{'n':1},'v':[1,2]}
            {'parts':[{},{'v':[1,2]}]}              | {'parts':[{},{'v':[0.99999994,2.0]}]}  | {'parts':[{'v':[1,2]},{}]}
            {'price':1.10,'v':[1,2]}                | {'v':[1.0,2.0],'price':1.1}            | {'v':[1.0,2.0],'price':1.1000001}
            {'x':{'v':[1.0]}}                       | {'x':{'v':[1.00]}}                     | {'x':{'v':[0.99999994]}}
            {'text':'a'}                            | {'text':'a','_inference_fields':{'text':{}}} | {'text':'b','_inference_fields':{}}
            {'v':[1,2]}                             | {'v':[1.0,2.0]}                        | {'v':{'a':[1,true]}}
            """)
    void onlyWhatTheServerDoesToAVectorIsNoDifference(String sent, String rebuilt, String different) {
        assertThat(areSame(sent, rebuilt)).isTrue();
        assertThat(areSame(sent, different)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'dense_vector'}                            | 0.10000000000000001  | 0.1                   | true
            {'type':'semantic_text'}                           | 1234567890.123456789 | 1.2345678901234567E9  | true
            {'type':'text','fields':{'s':{'type':'semantic_text'}}} | [1e-400]        | [0.0]                 | true
            {'type':'dense_vector'}                            | 0.1                  | 0.10000000000000002   | false
            {'type':'dense_vector'}                            | 9007199254740993     | 9007199254740992      | false
            {'type':'dense_vector'}                            | 1e400                | 'Infinity'            | false
            {'type':'text'}                                    | 0.10000000000000001  | 0.1                   | false
            """)
    void onlyAnIndexWithVectorsMayReturnAFractionAsADouble(String field, String sent, String returned, boolean same) {
        VectorFields fields = VectorFields.of(Json.parse(("{'properties':{'v':" + field + "}}").replace('\'', '"'))
                .orElseThrow());

        assertThat(SplitSource.haveSameContent(source("{'n':" + sent + "}"), source("{'n':" + returned + "}"), fields))
                .isEqualTo(same);
    }

    @Test
    void megabytesOfVectorsThatWereScaledToLengthOneAndBackAreTheSame() {
        Random random = new Random(1);
        float[] sent = new float[200_000];
        float[] rebuilt = new float[sent.length];
        for (int i = 0; i < sent.length; i++) {
            float length = 1 + 100 * random.nextFloat();
            sent[i] = (float) random.nextGaussian();
            rebuilt[i] = sent[i] / length * length;
        }
        String document = "{'v':" + Arrays.toString(sent) + "}";

        assertThat(rebuilt).isNotEqualTo(sent);
        assertThat(areSame(document, "{'v':" + Arrays.toString(rebuilt) + "}")).isTrue();
        rebuilt[150_000] *= 1.00001f;
        assertThat(areSame(document, "{'v':" + Arrays.toString(rebuilt) + "}")).isFalse();
    }
}
