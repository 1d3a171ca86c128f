package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.content.CopyJobSpec;
import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSpecBuilder;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.api.snapshot.NewIndex;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.CallDeadline;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.Receiver;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.resources.CopyJob;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long copyFrom refuses the writes of an application that repeats them as the manual says. */
class WriteBlockLimitTest {
    private static final int LIMIT = CopyJobSpec.DEFAULT.blockSeconds();
    private static final String RECIPE =
            "Repeat a request up to eight times. Wait 0.1 s at first, and twice as long each time.";
    private static final int REPEATS = 8;
    private static final long FIRST_WAIT = 100;

    private DocumentWorld world;
    private FakeIndex old;
    private Set<String> confirmed;
    private List<String> givenUp;
    /** The times in which writes were refused, in milliseconds. */
    private List<Block> blocks;

    private record Block(long from, long to) {}

    /** @param alias goods, or goods-1 for a switch that clones the old index */
    private DocumentWorld copy(long seed, String alias) {
        String definition = "{mappings: {properties: {price: {type: long}}}, aliases: {" + alias + ": {}}}";
        world = DocumentWorld.withinOneCluster(
                seed,
                "goods-1",
                new NewIndex("shop", "goods-2", FakeContent.json(definition).toString()));
        old = world.add("goods-1");
        old.aliases.put("goods", true);
        world.operator.problems = List.of(FailureKind.TIMED_OUT);
        Pod pod = Serialization.unmarshal(
                "metadata: {name: copy, namespace: ns}\nstatus: {containerStatuses: [{name: copy, restartCount: 0, state: {running: {}}}]}",
                Pod.class);
        pod.getMetadata().setLabels(new CopyJob(world.resource).selector());
        world.kubernetes.add(pod);
        confirmed = new TreeSet<>(old.documents.keySet());
        givenUp = new ArrayList<>();
        blocks = new ArrayList<>();
        allow(LIMIT);
        watch(false);
        keepWriting();
        return world;
    }

    private void allow(int seconds) {
        Migration next = world.copy();
        next.setSpec(MigrationSpecBuilder.builder(next.getSpec())
                .cutover(new Cutover(Cutover.Move.Proceed, null, null, seconds))
                .build());
        world.change(next);
    }

    private FakeIndex used() {
        return world.source.indices.values().stream()
                .filter(index -> index.aliases.containsKey("goods"))
                .findFirst()
                .orElseThrow();
    }

    private void watch(boolean wasBlocked) {
        world.source.copyShards();
        boolean isBlocked = !used().isWritable();
        long now = world.clock.now();
        if (isBlocked) {
            blocks.add(new Block(wasBlocked ? blocks.removeLast().from() : now, now));
        }
        world.clock.after(100, () -> watch(isBlocked));
    }

    private void keepWriting() {
        write("at-" + world.clock.now(), 0);
        world.clock.after(1000, this::keepWriting);
    }

    private void write(String id, int repeats) {
        if (used().isWritable()) {
            used().write(id, "x");
            confirmed.add(id);
        } else if (repeats == REPEATS) {
            givenUp.add(id);
        } else {
            world.clock.after(Duration.ofMillis(FIRST_WAIT << repeats), () -> write(id, repeats + 1));
        }
    }

    /** The pod needs these seconds for the first, the second, and each later round before a block. */
    private void roundsTake(IntUnaryOperator seconds) {
        Map<Integer, Long> ends = new HashMap<>();
        world.trouble = order -> order.task() == Task.Copy
                        && world.clock.now()
                                < ends.computeIfAbsent(
                                        order.number(),
                                        number -> world.clock.now() + 1000L * seconds.applyAsInt(ends.size()))
                ? Optional.of(State.Working)
                : Optional.empty();
    }

    private void podDiesInBlock(BooleanSupplier dies) {
        world.trouble = order ->
                order.task() == Task.Finish && dies.getAsBoolean() ? Optional.of(State.Working) : Optional.empty();
    }

    private RequestOutcome hang(RequestOutcome outcome) {
        world.clock.advance(CallDeadline.limit(Duration.ofMinutes(1)));
        return outcome;
    }

    private boolean wasEverStalled() {
        return world.written.stream().anyMatch(status -> Conditions.find(status.conditions(), "Stalled")
                .isPresent());
    }

    private void assertShortBlocks() {
        assertThat(blocks)
                .allSatisfy(block -> assertThat(block.to() - block.from()).isLessThan(1000L * LIMIT));
        assertThat(givenUp).isEmpty();
    }

    private void assertSwitched() {
        assertThat(world.result()).startsWith("True Switched");
        assertThat(used().name).isEqualTo("goods-2");
        assertThat(used().documents.keySet()).isEqualTo(confirmed);
    }

    @Test
    void recipeOfTheManualOutlastsTheLimit() throws IOException {
        assertThat(Files.readString(Path.of("docs/applications.md"))).contains(RECIPE);
        assertThat(Files.readString(Path.of("docs/change-a-mapping.md"))).contains("at most " + LIMIT + " seconds");
        assertThat(FIRST_WAIT * ((1 << REPEATS) - 1)).isGreaterThan(1000L * LIMIT);
    }

    @Test
    void threeAttemptsAMinuteApartThenALongerBlockGoesOnWithTheSameCopy() {
        copy(1, "goods");
        podDiesInBlock(() -> blocks.size() <= 3);
        world.run(900);

        assertShortBlocks();
        assertThat(blocks).hasSize(3);
        assertThat(List.of(1, 2)).allSatisfy(next -> assertThat(
                        blocks.get(next).from() - blocks.get(next - 1).to())
                .isBetween(59_000L, 70_000L));
        assertThat(world.result()).startsWith("Unknown BlockTooLong").contains("spec.copyJob.maxBlockSeconds");
        assertThat(Conditions.isTrue(world.resource, "Stalled")).isTrue();
        FakeIndex copy = world.source.indices.get("goods-2");

        allow(2 * LIMIT);
        world.run(60);

        assertSwitched();
        assertThat(used()).isSameAs(copy);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void copyWhosePodComesBackIsNeverStalled(int deaths) {
        copy(1, "goods");
        podDiesInBlock(() -> blocks.size() <= deaths);
        world.run(300);

        assertShortBlocks();
        assertSwitched();
        assertThat(wasEverStalled()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"goods, LostBefore", "goods-1, LostAfter"})
    void anyRequestOfTheBlockCanHang(String alias, RequestOutcome outcome) {
        for (int number = 1; ; number += SuiteShare.step(5)) {
            copy(1, alias);
            AtomicInteger left = new AtomicInteger(number);
            world.operator.outcomes = receiver ->
                    receiver == Receiver.Elasticsearch && !used().isWritable() && left.decrementAndGet() == 0
                            ? hang(outcome)
                            : RequestOutcome.Answered;
            world.run(100);

            assertShortBlocks();
            assertSwitched();
            if (left.get() > 0) {
                assertThat(number).isGreaterThan(10);
                return;
            }
        }
    }

    @Test
    void requestThatOpensTheIndexCanHangToo() {
        copy(1, "goods");
        podDiesInBlock(() -> blocks.size() <= 1);
        AtomicBoolean hangs = new AtomicBoolean(true);
        world.operator.outcomes = receiver -> world.operator.request.equals("allowWrites") && hangs.getAndSet(false)
                ? hang(RequestOutcome.LostBefore)
                : RequestOutcome.Answered;
        world.run(120);

        assertThat(hangs).isFalse();
        assertShortBlocks();
        assertSwitched();
    }

    /** The master takes the changes in the order of their arrival. */
    @Test
    void blockThatABusyMasterSetsAfterTheLimitIsRemoved() {
        AtomicBoolean isQueued = new AtomicBoolean();
        copy(1, "goods").operator.outcomes = receiver -> {
            if (world.operator.request.equals("blockWrites")) {
                isQueued.set(true);
                return hang(RequestOutcome.LostBefore);
            }
            if (world.operator.request.equals("putSettings") && isQueued.getAndSet(false)) {
                old.block(true);
            }
            return RequestOutcome.Answered;
        };
        world.run(60);

        assertThat(world.status().phase()).isEqualTo(Phase.Waiting);
        assertThat(old.isWritable()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 12, 13, 14})
    void slowMasterAfterALongLastRoundKeepsTheLimit(int seconds) {
        copy(1, "goods");
        podDiesInBlock(() ->
                blocks.size() == 1 && world.clock.now() < blocks.getFirst().from() + 1000L * seconds);
        AtomicBoolean isSlow = new AtomicBoolean();
        world.operator.outcomes = receiver -> {
            String request = world.operator.request;
            isSlow.compareAndSet(false, request.equals("changeAliases"));
            if (!isSlow.get()
                    || used().isWritable()
                    || !Set.of("changeAliases", "putSettings", "moveAliases").contains(request)) {
                return RequestOutcome.Answered;
            }
            Duration update = Duration.ofMillis(2500);
            boolean isInTime = CallDeadline.limit(update).equals(update);
            world.clock.advance(update);
            return isInTime ? RequestOutcome.Answered : RequestOutcome.LostAfter;
        };
        world.run(120);

        assertShortBlocks();
        assertSwitched();
    }

    @Test
    void cloneThatTakesTooLongIsGivenUp() {
        copy(1, "goods-1").operator.outcomes = receiver ->
                world.operator.request.equals("cloneIndex") && blocks.size() <= 1
                        ? hang(RequestOutcome.LostAfter)
                        : RequestOutcome.Answered;

        world.run(60);
        assertThat(old.isWritable()).isTrue();
        assertThat(world.source.indices.keySet()).noneMatch(CopyName.KEPT::isOf);
        assertThat(world.source.transientSettings).isEmpty();
        world.run(60);

        assertShortBlocks();
        assertSwitched();
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 14, 16, 19, 50, 500})
    void roundThatWouldNotFitIsFollowedByNoBlock(int seconds) {
        copy(1, "goods");
        roundsTake(round -> seconds);
        world.run(12 * seconds + 300);

        assertThat(blocks).isEmpty();
        assertThat(world.result()).startsWith("Unknown BlockTooLong");
    }

    /** @param percent of the time of a round that the next one takes */
    @ParameterizedTest
    @CsvSource({"9, 100", "400, 30", "200, 85"})
    void slowCopyThatCatchesUpIsNeverStalled(int first, int percent) {
        copy(1, "goods");
        roundsTake(round -> (int) (first * Math.pow(percent / 100.0, round)));
        world.run(1500);

        assertThat(blocks).hasSizeLessThan(2);
        assertSwitched();
        assertThat(wasEverStalled()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 9, 13})
    void restartOfTheOperatorNeitherLengthensABlockNorAddsAnAttempt(int afterSeconds) {
        copy(afterSeconds, "goods");
        podDiesInBlock(() -> true);
        world.operator.downtime = () -> Duration.ofSeconds(3);
        world.operator.before(
                "blockWrites", () -> world.clock.after(Duration.ofSeconds(afterSeconds), world.operator::kill));
        world.run(600);

        assertThat(world.operator.kills()).isEqualTo(3);
        assertThat(blocks).hasSize(3);
        assertShortBlocks();
        assertThat(world.result()).startsWith("Unknown BlockTooLong");
    }

    @Test
    void progressHasATotalAndSpeaksOfTheOldAndTheNewIndex() {
        copy(1, "goods").trouble = order -> world.clock.now() < 15_000 ? Optional.of(State.Working) : Optional.empty();
        world.run(60);

        assertThat(world.written.stream()
                        .flatMap(status -> Conditions.find(status.conditions(), "Reconciling").stream())
                        .map(Condition::getMessage))
                .anyMatch(message -> message.matches("0 of 1\\d documents copied, 0 compared"))
                .anyMatch(message -> message.contains("old index"))
                .noneMatch(message -> message.contains("source") || message.contains("target"));
    }

    /** An earlier release has allowed ten minutes, and the ClusterContent now lowers that. */
    @Test
    void blockThatBeganWithALongerLimitEndsAndTheCopyGoesOn() {
        copy(1, "goods");
        allow(600);
        podDiesInBlock(() -> blocks.size() <= 1);
        world.run(100);

        allow(LIMIT);
        world.run(2);
        assertThat(old.isWritable()).isTrue();
        world.run(80);

        assertSwitched();
    }
}
