package dev.postage.report.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ExpensiveMessageCheckTest {
    private final List<Long> started = new ArrayList<>();
    private long startup = 100_000;
    private boolean acceptsAnyNumber = true;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void addsNoRunForCheapMessages(boolean deliveryPoint) throws Exception {
        assertThat(length(deliveryPoint, message -> message == 1 ? 4_000_000 : 500_000))
                .isEqualTo(1_000);
        assertThat(started).containsExactly(1L, 1_000L, 2_000L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void endsBeforeTheLargestRun(boolean deliveryPoint) throws Exception {
        assertThat(length(deliveryPoint, message -> 500_001)).isEqualTo(100);
        assertThat(started).containsExactly(1L, 1_000L, 20L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void makesNoLongRunOfVeryExpensiveMessages(boolean deliveryPoint) throws Exception {
        assertThat(length(deliveryPoint, message -> 30_000_000)).isEqualTo(10);
        assertThat(started).containsExactly(1L, 20L, 4L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void runsAtMostFourMessagesOfABillionInstructions(boolean deliveryPoint) throws Exception {
        assertThat(length(deliveryPoint, message -> 1_000_000_000)).isEqualTo(2);
        assertThat(started).containsExactly(1L, 4L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsTheMessagesThatShowACostFromTheFifthOn(boolean deliveryPoint) throws Exception {
        assertThat(length(deliveryPoint, message -> message == 1 || message > 4 ? 1_000_000_000 : 100))
                .isEqualTo(10);
    }

    @Test
    void ignoresAWarmUpOfSeveralMessages() throws Exception {
        assertThat(length(true, message -> message <= 8 ? 60_000_000 : 100)).isEqualTo(1_000);
    }

    @ParameterizedTest
    @CsvSource({"true, 100, 1000, 1", "false, 100, 1000, 1", "true, 1000000, 100, 2", "false, 1000000000, 2, 2"})
    void choosesBeforeAnyOtherRun(boolean deliveryPoint, long instructions, long length, int runs) throws Exception {
        assertThat(new ExpensiveMessageCheck(1_000, true)
                        .lengthAfter(List.of(), n -> run(n, deliveryPoint, message -> instructions)))
                .isEqualTo(length);
        assertThat(started).startsWith(4L).hasSize(runs);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ignoresTheStartupAndTheFirstMessage(boolean deliveryPoint) throws Exception {
        startup = 5_000_000_000L;

        assertThat(length(deliveryPoint, message -> message == 1 ? startup : 100))
                .isEqualTo(1_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 15, 50, 500})
    void ignoresOneTimeWorkInALaterMessage(long slow) throws Exception {
        assertThat(length(true, message -> message == 1 || message == slow ? 5_000_000_000L : 100))
                .isEqualTo(1_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsTheMessagesThatShowALateCost(boolean deliveryPoint) throws Exception {
        assertThat(length(deliveryPoint, message -> message > 256 ? 9_000_000 : 100))
                .isEqualTo(1_000);
    }

    @Test
    void endsIfAGrowingCostIsSoonExpensive() throws Exception {
        assertThat(length(true, message -> 20_000 * message)).isEqualTo(100);
    }

    @Test
    void keepsTheOnlyNumbersThatAProgramAccepts() throws Exception {
        acceptsAnyNumber = false;

        assertThat(length(true, message -> 60_000_000)).isEqualTo(1_000);
        assertThat(started).containsExactly(1L, 20L, 1_000L, 2_000L);
    }

    private long length(boolean deliveryPoint, LongUnaryOperator instructions) throws InterruptedException {
        ExpensiveMessageCheck check = new ExpensiveMessageCheck(1_000, false);
        RunCheck.Trial runs = n -> run(n, deliveryPoint, instructions);
        List<Run> made = new ArrayList<>();
        try {
            for (long n : List.of(1L, 1_000L, 2_000L)) {
                check.check(made, runs);
                made.add(runs.run(n));
            }
        } catch (LaunchException e) {
            assertThat(check.length()).isLessThan(1_000);
        }
        return check.length();
    }

    private Run run(long n, boolean deliveryPoint, LongUnaryOperator instructions) throws LaunchException {
        started.add(n);
        if (!acceptsAnyNumber && n % 1_000 > 1) {
            throw new LaunchException("no such file");
        }
        RawCounts counts = counts(
                n, last -> LongStream.rangeClosed(1, last).map(instructions).sum());
        try {
            return deliveryPoint
                    ? Run.withDeliveryPoint(n, counts, ThreadFilter.standard())
                    : Run.whole(n, counts, ThreadFilter.standard());
        } catch (RunException e) {
            throw new AssertionError(e);
        }
    }

    private RawCounts counts(long n, LongUnaryOperator upTo) {
        SampleProgram program =
                new SampleProgram().method("Main", "message", "()V", new long[] {startup, 0, 0}, new long[] {1, 0, 0});
        List<Snapshot> snapshots = new ArrayList<>(List.of(program.snapshot(new Mark(Mark.Kind.FIRST_BEGIN, 1), 0)));
        LongStream.of(1, 10, 100, 1_000, n / 4, n / 2 - 1, n - (n + 3) / 4, n - 1)
                .filter(mark -> mark > 0 && mark < n)
                .sorted()
                .distinct()
                .forEach(mark -> snapshots.add(
                        program.snapshot(new Mark(Mark.Kind.DELIVERY_END, mark), upTo.applyAsLong(mark))));
        snapshots.add(program.snapshot(new Mark(Mark.Kind.LAST_END, n), upTo.applyAsLong(n)));
        snapshots.add(program.snapshot(new Mark(Mark.Kind.EXIT, 0), upTo.applyAsLong(n)));
        return program.raw(n, snapshots);
    }
}
