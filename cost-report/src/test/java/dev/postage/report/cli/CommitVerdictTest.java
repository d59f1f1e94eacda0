package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.cli.MeteredSuite.Edit;
import dev.postage.report.cli.MeteredSuite.Row;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.measure.suite.SuiteGate;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a comparison of two commits judges a test, from what each method cost in it on both sides. */
final class CommitVerdictTest {
    private static final int CASES = 150;
    private static final List<Edit> EDITS = List.of(Edit.NONE, Edit.SAME_CALLS, Edit.NEW_CALL);
    private static final String SUBJECT = "subject";

    @TempDir
    Path folder;

    /** All that the verdict says about one test. */
    private record Outcome(
            List<LimitCheck> checks, List<String> contributors, Optional<String> cause, boolean indirect) {}

    @Test
    void otherTestsChangeNeitherTheVerdictNorTheCauseAndAMeasuredCauseHasGrown() throws Exception {
        Random random = new Random(20270101);
        Set<String> kinds = new TreeSet<>();
        for (int i = 0; i < CASES; i++) {
            List<Edit> edits = Stream.generate(() -> EDITS.get(random.nextInt(EDITS.size())))
                    .limit(MeteredSuite.METHODS)
                    .toList();
            long seed = random.nextLong();
            Row before = row(seed, new Random(), 0);
            Row now = row(seed, random, 1 + random.nextInt(3) * random.nextInt(100));
            boolean strict = random.nextBoolean();
            Outcome alone = outcome(edits, before, now, random, 0, strict);

            for (int others : List.of(1, 3, 40)) {
                assertThat(outcome(edits, before, now, random, others, strict))
                        .as("case %d", i)
                        .isEqualTo(alone);
            }
            if (alone.cause().isPresent() && !alone.indirect()) {
                assertThat(now.costOf(alone.cause().get()))
                        .as("case %d", i)
                        .isGreaterThan(before.costOf(alone.cause().get()));
            }
            alone.contributors().forEach(other -> assertThat(now.costOf(other)).isGreaterThan(before.costOf(other)));
            kinds.add(alone.cause().isEmpty() ? "no cause" : alone.indirect() ? "indirect" : "measured");
        }
        assertThat(kinds).containsExactly("indirect", "measured", "no cause");
    }

    /** The seed chooses its methods and their costs. A third of those then move by up to so many per cent. */
    private static Row row(long seed, Random moves, int percent) {
        Random shape = new Random(seed);
        LongUnaryOperator move = cost -> percent == 0 || moves.nextInt(3) > 0
                ? cost
                : Math.max(1, cost + cost * (moves.nextInt(3 * percent) - percent) / 100);
        Map<Integer, Long> costs = new TreeMap<>();
        for (int method = 0; method < MeteredSuite.METHODS; method++) {
            if (shape.nextBoolean()) {
                costs.put(method, move.applyAsLong(10L << shape.nextInt(14)));
            }
        }
        Row row = new Row(costs.values().stream().reduce(move.applyAsLong(10_000), Long::sum));
        costs.forEach((method, cost) -> row.runs(method, 1, cost));
        return row;
    }

    /** Some of the other tests are new or gone, some move, and the first saves exactly what the subject gains. */
    private Outcome outcome(List<Edit> edits, Row before, Row now, Random random, int others, boolean strict)
            throws Exception {
        MeteredSuite base = new MeteredSuite().test(SUBJECT, before);
        MeteredSuite later = new MeteredSuite().test(SUBJECT, now);
        IntStream.range(0, edits.size()).forEach(method -> later.edit(method, edits.get(method)));
        for (int other = 0; other < others; other++) {
            long seed = random.nextLong();
            int fate = other == 0 ? 0 : random.nextInt(6);
            if (fate != 1) {
                base.test("t" + other, other == 0 ? now : row(seed, random, 0));
            }
            if (fate != 2) {
                later.test("t" + other, other == 0 ? before : row(seed, random, random.nextInt(90)));
            }
        }
        return outcome(judge(base, later, Rerun.NONE, strict));
    }

    private static Outcome outcome(JudgedSuite judged) {
        Predicate<JudgedTest> isSubject = test -> test.cost().method().name().equals(SUBJECT);
        JudgedTest test = judged.tests().stream().filter(isSubject).findFirst().orElseThrow();
        Optional<GrowthCause> cause = Stream.concat(judged.causes().stream(), judged.notices().stream())
                .filter(each -> each.tests().stream().anyMatch(isSubject))
                .findFirst();
        return new Outcome(
                test.checks(),
                test.contributors().stream().map(change -> change.key().name()).toList(),
                cause.map(each -> each.change().key().name()),
                cause.filter(each -> each.unmeasured().contains(test.cost().method()))
                        .isPresent());
    }

    @Test
    void theOutermostMethodThatGrewIsTheCause() throws Exception {
        MeteredSuite base = new MeteredSuite()
                .test(SUBJECT, new Row(2_000).runs(0, 1, 1_000).runs(1, 1, 500));
        Row looping = new Row(52_000).runs(0, 1, 51_000).runs(1, 100, 50_000);

        Outcome outcome = outcome(judge(base, edited(Edit.SAME_CALLS, Edit.NEW_CALL, looping), Rerun.NONE, false));

        assertThat(outcome.cause()).contains("m0");
        assertThat(outcome.contributors()).isEmpty();
    }

    @Test
    void aCalleeThatCostsMorePerCallAlsoAddsWork() throws Exception {
        MeteredSuite base = new MeteredSuite()
                .test(SUBJECT, new Row(2_000).runs(0, 1, 1_000).runs(1, 1, 500));
        Row grown = new Row(52_000).runs(0, 1, 51_000).runs(1, 1, 50_500);

        Outcome outcome = outcome(judge(base, edited(Edit.SAME_CALLS, Edit.NEW_CALL, grown), Rerun.NONE, false));

        assertThat(outcome.cause()).contains("m0");
        assertThat(outcome.contributors()).containsExactly("m1");
    }

    @Test
    void anExtractedMethodIsNotBlamedForNoise() throws Exception {
        MeteredSuite base = new MeteredSuite().edit(1, Edit.ABSENT).test(SUBJECT, new Row(10_000).runs(0, 1, 5_000));
        Row noisy = new Row(11_000).runs(0, 1, 5_003).runs(1, 1, 4_000);

        assertThat(judge(base, edited(Edit.NEW_CALL, Edit.NONE, noisy), Rerun.NONE, false)
                        .notices())
                .isEmpty();
    }

    @Test
    void growthElsewhereFailsOnlyIfItRepeatsAtBothCommits() throws Exception {
        MeteredSuite lucky = new MeteredSuite().test(SUBJECT, new Row(17_000).runs(0, 1, 50));
        MeteredSuite unlucky = new MeteredSuite().test(SUBJECT, new Row(40_000).runs(0, 1, 50));
        MeteredSuite now = edited(Edit.NEW_CALL, Edit.NONE, new Row(40_000).runs(0, 1, 50));
        Rerun failed = new Rerun.OfBothCommits(Map.of());

        assertThat(judge(lucky, now, rerun(lucky, now), false).exitCode(false)).isEqualTo(ExitCode.LIMIT_BREACHED);
        assertThat(judge(lucky, now, rerun(unlucky, now), false).exitCode(false))
                .isEqualTo(ExitCode.WITHIN_LIMITS);
        assertThat(judge(lucky, now, rerun(lucky, lucky), false).exitCode(false))
                .isEqualTo(ExitCode.WITHIN_LIMITS);
        assertThat(judge(lucky, now, failed, false).exitCode(false)).isEqualTo(ExitCode.NOT_COMPARABLE);
    }

    @Test
    void measuredGrowthStillFailsIfItCannotBeCountedAgain() throws Exception {
        MeteredSuite base = new MeteredSuite().test(SUBJECT, new Row(17_000).runs(0, 1, 50));
        MeteredSuite now = edited(Edit.NEW_CALL, Edit.NONE, new Row(40_000).runs(0, 1, 23_050));

        assertThat(judge(base, now, new Rerun.OfBothCommits(Map.of()), false).exitCode(false))
                .isEqualTo(ExitCode.LIMIT_BREACHED);
    }

    private static MeteredSuite edited(Edit first, Edit second, Row subject) {
        return new MeteredSuite().edit(0, first).edit(1, second).test(SUBJECT, subject);
    }

    private Rerun rerun(MeteredSuite base, MeteredSuite now) throws IOException {
        SuiteCost later = now.read(folder);
        return Rerun.OfBothCommits.of(
                List.of(JudgedTest.unchecked(later.tests().get(0), Optional.empty())),
                later,
                SuiteBaseline.of(base.read(folder)));
    }

    private JudgedSuite judge(MeteredSuite base, MeteredSuite now, Rerun rerun, boolean strict) throws Exception {
        SuiteCost before = base.read(folder);
        Map<String, LongFunction<Map<MethodKey, Counts>>> rows = new HashMap<>();
        before.tests().forEach(row -> rows.put(BaseCommit.nameOf(row), runs -> SuiteCost.methodTotals(List.of(row))));
        return SuiteGate.judge(
                now.read(folder),
                Optional.of(SuiteBaseline.of(before)),
                new BaseCommit("main", rows, row -> false, row -> false),
                rerun,
                List.of(),
                strict);
    }
}
