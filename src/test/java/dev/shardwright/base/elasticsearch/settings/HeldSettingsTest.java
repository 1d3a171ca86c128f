package dev.shardwright.base.elasticsearch.settings;

import static dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope.PERSISTENT;
import static dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope.TRANSIENT;
import static dev.shardwright.base.elasticsearch.settings.PartialResults.EQL;
import static dev.shardwright.base.elasticsearch.settings.PartialResults.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.fakes.HeldInMemory;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HeldSettingsTest {
    private static final HeldSettings NONE = new HeldSettings(Map.of(), Map.of());
    private static final Holder SWAP = new Holder("cluster.metadata.shardwright_swap_Restore_orders");
    private static final Holder RESTORE = new Holder("cluster.metadata.shardwright_rate_Restore_logs");
    private static final Map<String, String> OFF = Map.of(SEARCH, "false");
    private static final Map<String, String> BOTH_OFF = Map.of(SEARCH, "false", EQL, "false");
    private static final String RATE = "indices.recovery.max_bytes_per_sec";

    private static HeldSettings hold(HeldSettings before, Holder holder, Scope scope, Map<String, String> values) {
        return HeldInMemory.after(before, before.hold(holder, scope, values));
    }

    private static HeldSettings release(HeldSettings before, Holder holder) {
        return HeldInMemory.after(before, before.release(holder::equals));
    }

    private static HeldSettings byUser(HeldSettings before, Scope scope, String setting, String value) {
        var change = Map.of(setting, Optional.of(value));
        return HeldInMemory.after(
                before,
                scope == PERSISTENT ? new SettingsUpdate(change, Map.of()) : new SettingsUpdate(Map.of(), change));
    }

    /** A later release must read these keys. */
    @Test
    void aHoldHasItsSettingItsReceiptAndItsOwnKey() {
        assertThat(hold(NONE, SWAP, TRANSIENT, OFF).temporary())
                .isEqualTo(Map.of(
                        "search.default_allow_partial_results", "false",
                        "cluster.metadata.shardwright.held.search.default_allow_partial_results", "false",
                        "cluster.metadata.shardwright_swap_Restore_orders", "search.default_allow_partial_results"));
    }

    @ParameterizedTest
    @CsvSource({"TRANSIENT, TRANSIENT", "PERSISTENT, TRANSIENT", "PERSISTENT, PERSISTENT"})
    void aSettingGoesWithItsLastHolder(Scope ofRestart, Scope ofSwap) {
        HeldSettings both = hold(hold(NONE, Holder.RESTART, ofRestart, OFF), SWAP, ofSwap, BOTH_OFF);

        assertThat(both.hold(SWAP, ofSwap, BOTH_OFF).changesNothing()).isTrue();
        assertThat(release(both, SWAP)).isEqualTo(hold(NONE, Holder.RESTART, ofRestart, OFF));
        assertThat(release(both, Holder.RESTART)).isEqualTo(hold(NONE, SWAP, ofSwap, BOTH_OFF));
        assertThat(release(release(both, SWAP), Holder.RESTART)).isEqualTo(NONE);
    }

    @ParameterizedTest
    @CsvSource({"TRANSIENT, true", "TRANSIENT, false", "PERSISTENT, true", "PERSISTENT, false"})
    void aValueThatAUserHasSetBeforeIsNeverTouched(Scope scope, String value) {
        HeldSettings own = byUser(NONE, scope, SEARCH, value);

        for (Scope held : Scope.values()) {
            assertThat(own.hold(SWAP, held, OFF).changesNothing()).isTrue();
        }
        assertThat(own.release(any -> true).changesNothing()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aValueThatAUserSetsMeanwhileCountsAtOnceForAllHolders(Scope scope) {
        HeldSettings both = hold(hold(NONE, Holder.RESTART, TRANSIENT, OFF), SWAP, TRANSIENT, OFF);

        HeldSettings seen = hold(byUser(both, scope, SEARCH, "true"), SWAP, TRANSIENT, OFF);

        assertThat(seen.temporary().get(SEARCH)).isNotEqualTo("false");
        assertThat(release(seen, Holder.RESTART)).isEqualTo(byUser(NONE, scope, SEARCH, "true"));
    }

    /** The swap was deleted by force, and a user has removed one setting. Nothing else would end its hold. */
    @ParameterizedTest
    @CsvSource({SEARCH + ", true", SEARCH + ", false", EQL + ", true", EQL + ", false"})
    void anExternalHoldEndsWhenAUserRemovesOneOfItsSettings(String setting, boolean restarts) {
        HeldSettings now = HeldInMemory.after(
                hold(NONE, external("shop"), TRANSIENT, BOTH_OFF),
                new SettingsUpdate(Map.of(), Map.of(setting, Optional.empty())));

        if (restarts) {
            now = hold(now, Holder.RESTART, TRANSIENT, BOTH_OFF);
        }

        assertThat(release(now, Holder.RESTART)).isEqualTo(NONE);
    }

    @Test
    void anExternalHoldOutlastsOtherHolders() {
        HeldSettings alone = hold(NONE, external("shop"), TRANSIENT, BOTH_OFF);

        for (Holder other : List.of(Holder.RESTART, SWAP, external("test"))) {
            assertThat(release(hold(alone, other, TRANSIENT, OFF), other)).isEqualTo(alone);
        }
    }

    private static Holder external(String namespace) {
        Restore restore = new Restore();
        restore.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName("orders")
                .build());
        return Holder.ofSwap(restore, true);
    }

    @Test
    void aRateHidesAPersistentOneAndKeepsTheValueOfItsFirstHolder() {
        HeldSettings own = byUser(NONE, PERSISTENT, RATE, "9mb");
        HeldSettings both =
                hold(hold(own, RESTORE, TRANSIENT, Map.of(RATE, "0")), SWAP, TRANSIENT, Map.of(RATE, "1mb"));

        assertThat(both.temporary()).containsEntry(RATE, "0");
        assertThat(release(release(both, RESTORE), SWAP)).isEqualTo(own);
    }

    @Test
    void theKeysOfAStandbyAreNoHolds() {
        HeldSettings standby = new HeldSettings(
                Map.of("cluster.metadata.shardwright.standby", "true", "cluster.metadata.shardwright.saved.a", "5m"),
                Map.of());

        assertThat(standby.release(any -> true).changesNothing()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "shardwright_restart, search.default_allow_partial_results, TRANSIENT",
        "shardwright_restart, search.default_allow_partial_results, PERSISTENT",
        "shardwright_takeover, search.default_allow_partial_results, PERSISTENT",
        "shardwright_swap, shardwright-replace-a1b2c3d4e5, TRANSIENT"
    })
    void aHoldOfAnEarlierReleaseIsSharedAndReleased(String name, String value, Scope scope) {
        Holder earlier = new Holder("cluster.metadata." + name);
        HeldSettings stored = byUser(byUser(NONE, scope, SEARCH, "false"), scope, earlier.key(), value);

        assertThat(stored.release(SWAP::equals).changesNothing()).isTrue();
        assertThat(release(stored, earlier)).isEqualTo(NONE);
        HeldSettings both = hold(stored, SWAP, TRANSIENT, OFF);
        assertThat(release(both, earlier)).isEqualTo(hold(NONE, SWAP, TRANSIENT, OFF));
        assertThat(release(both, SWAP).heldBy(earlier)).isEqualTo(OFF);
    }

    @Test
    void aValueWithoutAHoldIsRemovedOnlyByWorkThatKnowsIt() {
        HeldSettings stored = HeldInMemory.after(NONE, NONE.set(Map.of(RATE, "0")));

        assertThat(stored).isEqualTo(byUser(NONE, TRANSIENT, RATE, "0"));
        assertThat(stored.set(Map.of(RATE, "1mb")).changesNothing()).isTrue();
        assertThat(stored.release(any -> true).changesNothing()).isTrue();
        assertThat(stored.unset(Map.of(RATE, "1mb")).changesNothing()).isTrue();
        assertThat(HeldInMemory.after(stored, stored.unset(Map.of(RATE, "0")))).isEqualTo(NONE);
        HeldSettings ofAnother = hold(NONE, RESTORE, TRANSIENT, Map.of(RATE, "0"));
        assertThat(ofAnother.unset(Map.of(RATE, "0")).changesNothing()).isTrue();
    }

    @Test
    void aHoldThatNamesOtherSettingsNeitherSetsNorRemovesThem() {
        HeldSettings stored = new HeldSettings(
                Map.of(
                        SWAP.key(),
                        "cluster.blocks.read_only,action.auto_create_index,*",
                        "action.auto_create_index",
                        "false"),
                Map.of());

        assertThat(stored.release(Holder.RESTART::equals).changesNothing()).isTrue();
        assertThat(release(stored, SWAP).persistent()).isEqualTo(Map.of("action.auto_create_index", "false"));
    }

    /**
     * A holder between two requests.
     *
     * @param pending what it has decided from its last reading, and not sent yet
     */
    private record Party(int rule, SettingsUpdate pending, boolean isDone) {}

    private record Moment(HeldSettings settings, List<Party> parties) {}

    /**
     * Tries each order of the readings and writes. At any time, a holder can be killed before its write, and then begins
     * again.
     */
    private static void race(
            HeldSettings start, List<Function<HeldSettings, SettingsUpdate>> rules, Consumer<HeldSettings> atTheEnd) {
        List<Party> parties = new ArrayList<>();
        rules.forEach(rule -> parties.add(new Party(parties.size(), null, false)));
        List<Moment> open = new ArrayList<>(List.of(new Moment(start, parties)));
        Set<Moment> seen = new HashSet<>(open);
        int ends = 0;
        while (!open.isEmpty()) {
            Moment now = open.removeLast();
            if (now.parties().stream().allMatch(Party::isDone)) {
                atTheEnd.accept(now.settings());
                ends++;
            }
            for (Party party : now.parties()) {
                if (party.isDone()) {
                    continue;
                }
                SettingsUpdate update = rules.get(party.rule()).apply(now.settings());
                List<Party> next = new ArrayList<>(now.parties());
                next.set(party.rule(), new Party(party.rule(), update, update.changesNothing()));
                List<Moment> following = new ArrayList<>(List.of(new Moment(now.settings(), List.copyOf(next))));
                if (party.pending() != null) {
                    next.set(party.rule(), new Party(party.rule(), null, false));
                    following.add(new Moment(HeldInMemory.after(now.settings(), party.pending()), List.copyOf(next)));
                }
                following.stream().filter(seen::add).forEach(open::add);
            }
        }
        assertThat(ends).isPositive();
    }

    @Test
    void holdersThatEndAtOnceLeaveNothing() {
        HeldSettings all = hold(
                hold(hold(NONE, Holder.RESTART, TRANSIENT, OFF), SWAP, TRANSIENT, BOTH_OFF),
                Holder.TAKEOVER,
                TRANSIENT,
                BOTH_OFF);

        race(
                all,
                List.of(
                        now -> now.release(Holder.RESTART::equals),
                        now -> now.release(SWAP::equals),
                        now -> now.release(Holder.TAKEOVER::equals)),
                end -> assertThat(end).isEqualTo(NONE));
    }

    @Test
    void aHolderThatBeginsWhileOthersEndIsProtectedInTheEnd() {
        race(
                hold(hold(NONE, Holder.RESTART, TRANSIENT, BOTH_OFF), Holder.TAKEOVER, TRANSIENT, OFF),
                List.of(
                        now -> now.release(Holder.RESTART::equals),
                        now -> now.release(Holder.TAKEOVER::equals),
                        now -> now.add(SWAP, TRANSIENT, OFF)),
                end -> assertThat(end).isEqualTo(hold(NONE, SWAP, TRANSIENT, OFF)));
    }

    @Test
    void aHibernationBesideASwapThatEndsKeepsOnlyItsPersistentHold() {
        race(
                hold(hold(NONE, Holder.RESTART, TRANSIENT, OFF), SWAP, TRANSIENT, OFF),
                List.of(now -> now.hold(Holder.RESTART, PERSISTENT, OFF), now -> now.release(SWAP::equals)),
                end -> assertThat(end).isEqualTo(hold(NONE, Holder.RESTART, PERSISTENT, OFF)));
    }
}
