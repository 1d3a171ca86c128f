package dev.shardwright.e2e.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the table of {@link CombinationsTest}, without a cluster. */
class EveryPairTest {
    @ParameterizedTest
    @EnumSource
    void eachKindMeetsTheSituation(Situation situation) {
        assertThat(Combination.TABLE)
                .filteredOn(row -> row.has(situation))
                .flatMap(Combination::uses)
                .contains(Use.values());
    }
}
