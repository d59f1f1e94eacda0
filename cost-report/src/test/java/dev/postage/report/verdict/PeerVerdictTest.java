package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.BlockedTime;
import dev.postage.report.cost.Cost;
import dev.postage.report.sample.BuiltIns;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits on round trips, delayed writes and blocked time catch regressions, and never fail because of timing. */
final class PeerVerdictTest {
    private static final String TRIPS = "socket.roundtrips";
    private static final String DELAYED = "socket.writes.delayed";

    @Test
    void anotherRoundTripFails() throws Exception {
        assertThat(broken(judged(BuiltIns.of(TRIPS, 1), BuiltIns.of(TRIPS, 2)))).containsExactly(TRIPS);
    }

    @Test
    void theRoundTripsOfAPipelineNeitherFailNorImprove() throws Exception {
        BuiltIns pipelined = new BuiltIns().and(TRIPS, 0.1, 0.12);

        assertThat(judged(pipelined, BuiltIns.of(TRIPS, 1)).verdict()).isEqualTo(new Verdict.Pass());
        assertThat(judged(BuiltIns.of(TRIPS, 1), pipelined).verdict()).isEqualTo(new Verdict.Pass());
        assertThat(BlockedTimeCheck.of(pipelined.cost(), pipelined.cost(), List.of(), List.of())
                        .limits())
                .isEmpty();
    }

    @Test
    void delayedWritesFailOnlyIfTheyReplacePromptOnes() throws Exception {
        assertThat(broken(judged(writes(3, 0), writes(3, 3)))).containsExactly(DELAYED);
        assertThat(broken(judged(writes(3, 3), writes(4, 4)))).containsExactly("socket.writes");
        assertThat(broken(judged(writes(3, 3), writes(3, 0)))).isEmpty();
    }

    /** The microseconds are those of the old and the new side in turns, for as long as the check asks for more. */
    @ParameterizedTest
    @CsvSource({
        "a slower peer, 20000 200000 22000 190000, true",
        "growth that scheduling could explain, 100 5000 100 5000 100 5000 100 5000, true",
        "a machine that has become busy, 20000 200000 150000 200000, false",
        "a burst of load, 20000 200000 20000 21000, false",
        "two bursts, 100 5000 100 5000 100 120, false",
        "less than double, 20000 39000, false",
        "less than a millisecond, 50 900, false"
    })
    void blockedTimeFailsOnlyIfItGrowsEveryTime(String story, String micros, boolean fails) throws Exception {
        Iterator<BlockedTime> times = Stream.of(micros.split(" ", -1))
                .map(each -> new BlockedTime(List.of(BlockedTime.ON_PEERS.counts(Long.parseLong(each))), 1))
                .iterator();
        BuiltIns client = BuiltIns.of(TRIPS, 1);
        List<Limit> limits = BlockedTimeCheck.of(client.cost(), client.cost(), List.of(), List.of())
                .limits();

        BlockedTimeCheck check = new BlockedTimeCheck(limits, times.next(), times.next(), 0);
        while (check.needsRepeat()) {
            check = check.repeated(times.next(), times.next());
        }

        assertThat(times).as(story).isExhausted();
        assertThat(broken(check.applyTo(judged(client, client))))
                .isEqualTo(fails ? List.of("socket.micros") : List.of());
    }

    @Test
    void blockedTimeJoinsTheLimitsThatTheCountsBreak() throws Exception {
        BuiltIns client = BuiltIns.of(TRIPS, 1);
        BlockedTimeCheck check = new BlockedTimeCheck(
                BlockedTimeCheck.of(client.cost(), client.cost(), List.of(), List.of())
                        .limits(),
                new BlockedTime(List.of(BlockedTime.ON_PEERS.counts(100)), 1),
                new BlockedTime(List.of(BlockedTime.ON_PEERS.counts(90_000)), 1),
                1);

        assertThat(broken(check.applyTo(judged(client, BuiltIns.of(TRIPS, 2)))))
                .containsExactly(TRIPS, "socket.micros");
    }

    @Test
    void blockingInsteadOfSleepingIsNoRegression() throws Exception {
        Cost polling = BuiltIns.of(TRIPS, 1).and("waits.micros", 10_000).cost();

        assertThat(BlockedTimeCheck.of(polling, BuiltIns.of(TRIPS, 1).cost(), List.of(), List.of())
                        .limits())
                .isEmpty();
    }

    @Test
    void aLimitOnBlockedTimeReplacesTheDefaultAndNeedsAnUpgrade() throws Exception {
        Cost cost = BuiltIns.of(TRIPS, 1).cost();
        List<ScopedLimit> own = List.of(ScopedLimit.parse("*:socket.micros<=+0%+500000"));

        assertThat(BlockedTimeCheck.of(cost, cost, List.of(), own).limits())
                .containsExactly(own.get(0).limit());
        assertThat(BlockedTimeCheck.judgeCounts(baseline(cost), cost, List.of(), own)
                        .verdict())
                .isEqualTo(new Verdict.Pass());
        assertThat(new Judge(baseline(cost), own).judge(cost, List.of()).verdict())
                .isInstanceOf(Verdict.NotComparable.class);
    }

    private static BuiltIns writes(double all, double delayed) {
        return BuiltIns.of("socket.writes", all).and(DELAYED, delayed);
    }

    private static Optional<BaselineFile> baseline(Cost cost) {
        return Optional.of(BaselineFile.of("main", List.of(cost)));
    }

    private static Judged judged(BuiltIns before, BuiltIns now) throws Exception {
        return new Judge(baseline(before.cost()), List.of()).judge(now.cost(), List.of());
    }

    private static List<String> broken(Judged judged) {
        return judged.verdict() instanceof Verdict.Breach breach
                ? breach.broken().stream()
                        .map(check -> check.limit().measure().label())
                        .toList()
                : List.of();
    }
}
