package dev.postage.report.runs;

import static dev.postage.report.sample.LiveRuns.type;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a service's load is repeated, because what it retains may be a pool that is filling up. */
final class PoolGrowthTest {
    private static final int MESSAGES = 100;

    @Test
    void newThreadsThatRetainObjectsMayBeAPool() {
        assertThat(repeatsAfter(1, round -> snapshot(1 + round, sessions(round))))
                .isTrue();
    }

    @Test
    void soMayNewValuesOfThreadLocals() {
        String entry = "java.lang.ThreadLocal$ThreadLocalMap$Entry";

        assertThat(repeatsAfter(1, round -> snapshot(1, sessions(round), type(entry, round, 32L * round))))
                .isTrue();
    }

    @Test
    void objectsThatPileUpWithoutNewThreadsAreALeak() {
        assertThat(repeatsAfter(1, round -> snapshot(1, sessions(round)))).isFalse();
    }

    @Test
    void newThreadsThatRetainNothingNeedNoFurtherRound() {
        assertThat(repeatsAfter(1, round -> snapshot(1 + round, sessions(0)))).isFalse();
    }

    @Test
    void aNewLargeBufferMayBeAPoolButAnArrayThatGrowsIsNot() {
        assertThat(repeatsAfter(1, round -> snapshot(1, type("[B", 1L + round, (1L + round) << 20))))
                .isTrue();
        assertThat(repeatsAfter(1, round -> snapshot(1, type("[B", 1, (1L + round) << 20))))
                .isFalse();
    }

    @Test
    void aRoundWithoutNewThreadsDecides() {
        assertThat(repeatsAfter(2, round -> snapshot(1 + Math.min(1, round), sessions(round))))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"7, true", "8, false"})
    void aPoolHasEightHundredMessagesToFillUp(int rounds, boolean repeats) {
        assertThat(repeatsAfter(rounds, round -> snapshot(1 + round, sessions(round))))
                .isEqualTo(repeats);
    }

    private static boolean repeatsAfter(int rounds, IntFunction<RawCounts> afterRound) {
        return PoolGrowth.needsAnotherRound(
                IntStream.rangeClosed(0, rounds).mapToObj(afterRound).toList(), MESSAGES);
    }

    /** One for each message so far. */
    private static LiveMemory.Type sessions(long rounds) {
        return type("shop.Session", MESSAGES * rounds, 24 * MESSAGES * rounds);
    }

    private static RawCounts snapshot(int threads, LiveMemory.Type... live) {
        List<ThreadCounts> workers = IntStream.range(0, threads)
                .mapToObj(number -> new ThreadCounts("worker-" + number, 0, 0, 0, 0, List.of(), List.of()))
                .toList();
        return new RawCounts(
                new TreeMap<>(),
                0,
                new Coverage(1, 1, 0, 0, List.of(), List.of()),
                List.of(),
                List.of(),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), workers)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(new LiveMemory(List.of(live), Optional.empty())),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }
}
