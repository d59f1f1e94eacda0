package dev.postage.report.cost.size;

import static dev.postage.report.cost.size.Programs.DOUBLING;
import static dev.postage.report.cost.size.Programs.counted;
import static dev.postage.report.cost.size.Programs.curve;
import static dev.postage.report.cost.size.Programs.formula;
import static dev.postage.report.cost.size.Programs.instructions;
import static dev.postage.report.cost.size.Programs.method;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ScalingTest {
    @Test
    void givesWholeNumbersForAQueryPerItem() {
        Curve curve = curve("sql.statements", DOUBLING, List.of(n -> 3 + n));
        assertThat(formula(curve)).isEqualTo("3 constant + 1 linear");
        assertThat(curve.certain()).isTrue();
        assertThat(curve.formula().orElseThrow().at(1000)).isEqualByComparingTo("1003");
    }

    @Test
    void neverCallsBatchesConstant() {
        assertThat(curve("sql.statements", DOUBLING, List.of(n -> 100 + (n + 15) / 16))
                        .complexity())
                .contains(Complexity.LINEAR);
        assertThat(curve("sql.statements", DOUBLING, List.of(n -> 3 + (n + 49) / 50))
                        .formula())
                .isEmpty();
    }

    @Test
    void keepsAnExactConstantAndIgnoresOneBoxedNumber() {
        assertThat(formula(instructions(n -> 1355))).isEqualTo("1355 constant");
        assertThat(formula(curve("bytes", DOUBLING, List.of(counted(0, 0, 16, 16)))))
                .isEqualTo("16 constant");
    }

    @Test
    void setsNoUpperBoundOnSmallCountsThatSoar() {
        assertThat(instructions(counted(37, 75, 265, 4454)).atMost()).isEqualTo(Complexity.EXPONENTIAL);
    }

    @Test
    void callsZeroConstant() {
        assertThat(formula(instructions(n -> 0))).isEqualTo("0 constant");
    }

    @Test
    void findsASmallTermUnderALargeOneInTheSameMethod() {
        assertThat(formula(instructions(n -> 1200 + 85_000 * n + 9 * n * n / 2)))
                .isEqualTo("1200 constant + 85000 linear + 4.5 quadratic");
        assertThat(formula(instructions(n -> 900_000 + 3 * n))).isEqualTo("900000 constant + 3 linear");
    }

    @Test
    void recognisesRecordedCounts() {
        // Arrays.binarySearch, HashMap.resize, TreeMap.put and an insertion sort
        assertThat(instructions(counted(124, 149, 174, 199)).complexity()).contains(Complexity.LOGARITHMIC);
        assertThat(instructions(counted(36, 556, 1777, 4103)).complexity()).contains(Complexity.LINEAR);
        assertThat(instructions(counted(704, 1916, 4952, 12_316)).atLeast()).isEqualTo(Complexity.N_LOG_N);
        assertThat(formula(instructions(counted(779, 2316, 9978, 31_078)))).isEqualTo("4.65 quadratic");
    }

    @Test
    void oneMethodNearAParabolaDoesNotMakeASortQuadratic() {
        LongUnaryOperator nearParabola = counted(540, 1824, 4932, 13_236);
        LongUnaryOperator nLogN = counted(704, 1916, 4952, 12_316);
        assertThat(instructions(nearParabola).complexity()).contains(Complexity.QUADRATIC);
        assertThat(instructions(nearParabola, nLogN).complexity()).contains(Complexity.N_LOG_N);
        assertThat(instructions(n -> 150 * n + n * n, nLogN).complexity()).contains(Complexity.QUADRATIC);
    }

    @Test
    void isOnlyCertainOfALineIfTheCostOfAnItemSettles() {
        // the same strings in a TreeSet and in a HashSet
        assertThat(instructions(counted(8397, 22_553, 46_811, 98_640)).atMost()).isEqualTo(Complexity.N_LOG_N);
        assertThat(instructions(counted(2213, 5000, 10_702, 21_914)).atMost()).isEqualTo(Complexity.LINEAR);
    }

    @Test
    void recognisesClassesBeyondQuadratic() {
        assertThat(formula(instructions(n -> 2 * n * n * n + 7 * n))).isEqualTo("7 linear + 2 cubic");
        assertThat(instructions(n -> n * n * n * n * n)
                        .formula()
                        .orElseThrow()
                        .leading()
                        .parameter())
                .isEqualByComparingTo("5");
        assertThat(formula(curve("instructions", List.of(4L, 8L, 12L, 16L), List.of(n -> 50 + (12L << n)))))
                .isEqualTo("50 constant + 12 exponential");
    }

    @Test
    void doesNotMistakeASecondDigitForAParabola() {
        assertThat(curve("instructions", List.of(4L, 8L, 12L, 16L), List.of(n -> 90 * (n + Math.max(0, n - 10))))
                        .complexity())
                .contains(Complexity.LINEAR);
    }

    @Test
    void hasNoFormulaIfNoClassFits() {
        assertThat(instructions(counted(9000, 200, 14_000, 3000)).formula()).isEmpty();
        assertThat(instructions(n -> n > 50 ? 90_000 : 100).formula()).isEmpty();
        assertThat(instructions(n -> Math.round(100 * Math.pow((double) n, 1.5)))
                        .formula())
                .isEmpty();
    }

    @Test
    void checksTheFormulaAgainstFurtherSizes() {
        List<Long> sizes =
                LongStream.rangeClosed(1, 10).map(i -> 110 - 10 * i).boxed().toList();
        assertThat(formula(curve("bytes", sizes, List.of(n -> 2 * n * n)))).isEqualTo("2 quadratic");
        assertThat(curve("bytes", sizes, List.of(n -> n == 70 ? 0 : 2 * n * n)).formula())
                .isEmpty();
    }

    @Test
    void needsFourSizes() {
        assertThatIllegalArgumentException().isThrownBy(() -> curve("bytes", List.of(1L, 2L, 3L), List.of(n -> n)));
    }

    @Test
    void namesTheLineAndCallBehindTheLeadingTerm() {
        for (long firstWithLines : List.of(10L, 40L)) {
            List<SizeSample> samples = DOUBLING.stream()
                    .map(n -> n < firstWithLines ? order(n).withLines(List.of()) : order(n))
                    .toList();
            Scaling scaling = Scaling.of(samples, List.of("instructions", "sql.statements"));
            assertThat(scaling.curves())
                    .flatExtracting(curve -> curve.contributors().lines())
                    .extracting(source -> source.line().line() + " "
                            + source.line().description() + " " + source.term().coefficient())
                    .containsExactly("31 calls List.contains 5", "32 calls Prices.find 1");
        }
    }

    /** In both lines, the call that grows fastest is the cheaper one. */
    private static SizeSample order(long n) {
        String sql = "sql.statements";
        List<MeasuredLine> lines = List.of(
                line(
                        31,
                        Map.of(
                                "List.contains",
                                new Counts(5 * n * n, 0, 0),
                                "String.format",
                                new Counts(9000 * n, 0, 0))),
                line(32, Map.of("Prices.find", Counts.of(sql, n), "Orders.save", Counts.of(sql, 200))));
        Counts total = lines.stream().map(line -> line.recorded().total()).reduce(Counts.ZERO, Counts::plus);
        return new SizeSample(n, 1, total, Map.of(method("place"), total), lines);
    }

    private static MeasuredLine line(int number, Map<String, Counts> actions) {
        LineCost place =
                LineCost.at("shop.Order", "place", "Order.java", number).with("", new Counts(4, 0, 0));
        return new MeasuredLine(
                place, method("place"), new RecordedLine("Order.place", "0", 4, new TreeMap<>(actions)), Map.of());
    }

    @Test
    void keepsOnlyTheSuperlinearPartOfACallTree() {
        SortedMap<Long, CallTree> trees = new TreeMap<>();
        DOUBLING.forEach(n -> trees.put(
                n,
                new CallTree(List.of(
                        new CallTree.Call(-1, method("place"), new Counts(700, 0, 0)),
                        new CallTree.Call(0, method("distinct"), new Counts(400 * n + 50 * n * n, 10 * n, 0)),
                        new CallTree.Call(0, method("save"), new Counts(90_000 * n, 0, 0))))));
        assertThat(Superlinear.of(trees, 10).calls())
                .containsExactly(
                        new CallTree.Call(-1, method("place"), Counts.ZERO),
                        new CallTree.Call(0, method("distinct"), new Counts(50 * 80 * 80, 0, 0)));
    }
}
