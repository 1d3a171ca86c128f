package dev.shardwright.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.snapshot.SnapshotReason;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ConditionReasonTest {
    @ParameterizedTest
    @EnumSource
    void hasMeaningAndHelp(ConditionReason reason) {
        assertThat(reason.meaning()).isNotBlank();
        assertThat(reason.help()).isNotBlank();
    }

    @ParameterizedTest
    @EnumSource
    void hasMeaningAndHelp(KibanaReason reason) {
        assertThat(reason.meaning()).isNotBlank();
        assertThat(reason.help()).isNotBlank();
    }

    @ParameterizedTest
    @EnumSource
    void hasMeaningAndHelp(SnapshotReason reason) {
        assertThat(Arrays.stream(SnapshotReason.Of.values()).flatMap(of -> reason.text(of).stream()))
                .isNotEmpty()
                .allSatisfy(text -> assertThat(text.meaning()).isNotBlank())
                .allSatisfy(text -> assertThat(text.help()).isNotBlank());
    }
}
