package dev.postage.report.measure.timing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.Timing;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Times simulated programs, so no clock is involved. */
final class TimedProgramTest {
    private static final long MOST = 1_000_000_000;
    private static final long STARTUP_NS = 100_000_000;

    private final List<Usage> runs = new ArrayList<>();

    @Test
    void findsTheSteadyCostOfFastAndSlowMessagesInBoundedTime() throws Exception {
        for (long messageNs : List.of(10L, 3_000L, 10_000_000L)) {
            runs.clear();
            Timing.Side side = time(messages -> run(messages, messages, messageNs, 300_000_000), 1, MOST);

            assertThat(side.processorNs().mean()).isEqualByComparingTo(BigDecimal.valueOf(messageNs));
            assertThat(side.bytes().high()).isEqualByComparingTo("24");
            assertThat(side.caveats()).isEmpty();
            assertThat(runs.stream().mapToLong(Usage::elapsedNs).sum()).isLessThan(20 * MOST);
        }
    }

    @Test
    void saysSoIfTheJitDoesNotFinish() throws Exception {
        Timing.Side side = time(messages -> run(messages, messages, 1_000, 60 * MOST), 1, MOST);
        assertThat(side.caveats()).singleElement().asString().contains("still compiling");
    }

    @Test
    void staysWithinAQueueAndUsesMultiplesOfTheFirstRun() throws Exception {
        Timing.Side side = time(messages -> run(messages, messages, 5_000, 0), 64, 50_000);

        assertThat(runs).allMatch(run -> run.messages() <= 50_000 && run.messages() % 64 == 0);
        assertThat(side.caveats()).singleElement().asString().contains("limited to 49,984 messages");
    }

    @Test
    void fallsBackOnTheLargestRunThatSucceeded() throws Exception {
        Stopwatch limited = messages -> {
            if (messages > 10_000) {
                throw new LaunchException("it ran out of rows");
            }
            return run(messages, messages, 20_000, 0);
        };
        Timing.Side side = time(limited, 1, MOST);

        assertThat(side.processorNs().mean()).isEqualByComparingTo("20000");
        assertThat(side.caveats()).singleElement().asString().endsWith("because it ran out of rows.");
    }

    @Test
    void refusesAProgramThatIgnoresFurtherMessages() {
        assertThatThrownBy(() -> time(messages -> run(messages, Math.min(messages, 1_000), 700_000, 0), 1, MOST))
                .hasMessageContaining("takes barely longer");
    }

    @Test
    void intervalsFollowStudentsT() {
        Timing.Range mean = Intervals.mean(List.of(9.0, 10.0, 11.0));
        assertThat(List.of(mean.low(), mean.mean(), mean.high())).hasToString("[7.516, 10.000, 12.484]");
        assertThat(Intervals.mean(List.of(-1.0, 0.0, 1.0)).low()).isZero();
    }

    @Test
    void aDriftThatAffectsBothSidesLeavesTheRatioAlone() {
        Timing.Range ratio =
                Intervals.ratio(List.of(2.0, 4.0, 6.0), List.of(1.0, 2.0, 3.0)).orElseThrow();
        assertThat(List.of(ratio.low(), ratio.high())).hasToString("[2.000, 2.000]");
        assertThat(Intervals.ratio(List.of(1.0, -1.0), List.of(1.0, -1.0))).isEmpty();
    }

    private static Timing.Side time(Stopwatch stopwatch, long step, long most) throws Exception {
        TimedProgram program = new TimedProgram(step);
        while (program.wantsMore()) {
            program.addPair(stopwatch, most);
        }
        return program.figures().orElseThrow();
    }

    /** While the JIT works, a message takes ten times as long and allocates 32 more bytes. */
    private Usage run(long asked, long handled, long messageNs, long jitNs) {
        long cold = Math.min(handled, jitNs / (10 * messageNs));
        long ns = STARTUP_NS + (handled + 9 * cold) * messageNs;
        Usage usage = new Usage(
                asked, ns, new Usage.ProcessorTime(ns, ns, 10 * cold * messageNs), 24 * handled + 32 * cold, true, 1);
        runs.add(usage);
        return usage;
    }
}
