package dev.postage.report.read;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.ProductionCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.suite.RowDetails;
import dev.postage.report.cost.suite.RowName;
import dev.postage.report.cost.suite.RowRuns;
import dev.postage.report.cost.suite.RunCosts;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.MetricLabels;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Converts the rows of one counts file to the cost of the main code alone, including the libraries that it calls.
 *
 * <p>The scaffolding that is subtracted is the test code with its work in the JDK, mocks, testing libraries such as
 * MockMvc, the runner's output stream, a test's own JDBC calls, and modules that only tests depend on. Main code that
 * any of these calls still counts, and so do a spy's real method and a test's calls of any other library.
 *
 * <p>Set-up methods, constructors and initialisers of test classes, the callbacks of extensions, and containers such as
 * a {@code @TestFactory} get rows of their own, so that a costly set-up hides nothing in the tests.
 *
 * @param names from {@link CodeReader#add}
 */
record ProductionReader(
        RawCounts counts, CountsDecoder decoder, BiFunction<PointCounts, CodeCounts.Point, TestDetails> names) {
    /** The method of a suspend lambda, which is what a Kotest test is. */
    private static final String KOTEST_BODY = "invokeSuspend";

    /** Subtracts the scaffolding from the rows of the file's tests, and adds rows for the set-up methods. */
    List<TestCost> read(List<TestCost> rows, ProductionCounts production) {
        List<TestCost> all = new ArrayList<>();
        for (int index = 0; index < rows.size(); index++) {
            TestCost row = rows.get(index);
            ProductionCounts.Scaffolding work = production.points().get(index);
            all.add(row.lacksHandedOver() ? row : without(row, counts.points().get(index), work));
        }
        Function<TestCost, String> topClass = row -> row.method().className().split("\\$", 2)[0];
        Map<String, List<TestCost>> byClass = rows.stream().collect(Collectors.groupingBy(topClass));
        Set<String> specs = counts.points().stream()
                .filter(test -> test.method().name().equals(KOTEST_BODY))
                .map(PointCounts::className)
                .collect(Collectors.toSet());
        for (ProductionCounts.SetUp setUp : production.setUps()) {
            if (setUp.details().problem().isEmpty()) {
                TestCost row = row(setUp, "");
                // a spec's constructor declares its tests
                boolean container = specs.contains(setUp.counts().className())
                        && isSharedByTests(row, byClass.getOrDefault(topClass.apply(row), List.of()));
                all.add(container ? row(setUp, ProductionCounts.CONTAINER) : row);
            }
        }
        return all;
    }

    /** Whether a set-up row is the constructor of a test instance that several tests share. */
    private static boolean isSharedByTests(TestCost setUp, List<TestCost> rows) {
        long runs = rows.stream()
                .filter(setUp::prepares)
                .mapToLong(test -> test.allRuns().runs())
                .sum();
        return setUp.name().jvmName().startsWith("<init>")
                && (runs == 0 || (runs > 1 && setUp.later().isEmpty()));
    }

    private TestCost row(ProductionCounts.SetUp setUp, String suffix) {
        PointCounts test = setUp.counts();
        String declaring = test.method().className();
        boolean ofSuperclass = test.sourceName().equals("<init>") && !declaring.equals(test.className());
        String name = test.sourceName() + (ofSuperclass ? " of " + SourceNames.withoutPackage(declaring) : "") + suffix;
        MethodKey method =
                MethodKey.normalised(test.className(), name, test.method().descriptor());
        TestCost whole = new TestCost(
                new RowName(method, name),
                new RowRuns(0, RowReader.single(decoder.of(test.first())), RowReader.later(test, decoder)),
                Optional.of(names.apply(test, setUp.details())),
                RowDetails.SET_UP);
        return without(whole, test, setUp.scaffolding());
    }

    private TestCost without(TestCost row, PointCounts test, ProductionCounts.Scaffolding work) {
        TestDetails details = row.details().orElseThrow();
        List<TestDetails.Use> leftOut = names.apply(
                        test, new CodeCounts.Point(work.first(), work.later(), work.uses(), 0, ""))
                .uses();
        RunCosts first = RowReader.single(minus(row.first().total(), decoder.of(work.first())));
        return row.with(
                row.runs().with(first, later -> without(later, work)),
                Optional.of(details.with(without(details.uses(), leftOut), details.inclusive())),
                Optional.of(withScaffolding(row)));
    }

    private RunCosts without(RunCosts later, ProductionCounts.Scaffolding work) {
        return new RunCosts(
                later.runs(),
                minus(later.total(), decoder.of(work.later())),
                minus(later.lowest(), later.lowest().minus(decoder.of(work.lowestRest()))),
                minus(later.highest(), later.highest().minus(decoder.of(work.highestRest()))));
    }

    /**
     * Subtracts the scaffolding, except in requested metrics and waits: calls count even on mocks, and a test's own
     * waits show how long it has polled.
     */
    private static Counts minus(Counts all, Counts scaffolding) {
        return all.minus(scaffolding.filter(
                        key -> !MetricLabels.isRequested(key) && !key.equals(MetricType.WAITS.key())))
                .positivePart();
    }

    /**
     * Removes the scaffolding from the code that a row ran. Test code stays in the list, because it shows whether the
     * row was edited.
     */
    private static List<TestDetails.Use> without(List<TestDetails.Use> uses, List<TestDetails.Use> scaffolding) {
        Map<MethodKey, Counts> open = scaffolding.stream()
                .collect(Collectors.toMap(TestDetails.Use::code, TestDetails.Use::cost, Counts::plus));
        List<TestDetails.Use> rest = new ArrayList<>();
        for (TestDetails.Use use : uses) {
            if (!open.containsKey(use.code())) {
                rest.add(use);
            } else if (!use.code().name().equals(MethodCode.LIBRARY)) {
                rest.add(new TestDetails.Use(use.code(), use.cost(), true));
            } else {
                Counts remaining = use.cost().minus(open.get(use.code()));
                open.put(use.code(), Counts.ZERO.minus(remaining).positivePart());
                rest.add(new TestDetails.Use(use.code(), remaining, false));
            }
        }
        rest.removeIf(use -> use.cost().instructions() <= 0);
        return rest;
    }

    /** Adds the scaffolding to the costs of a row's methods. In the file, only the row's totals include it. */
    private static TestCost withScaffolding(TestCost row) {
        TestDetails details = row.details().orElseThrow();
        List<InclusiveCost> methods = details.inclusive().stream()
                .map(ProductionReader::withScaffolding)
                .toList();
        return row.with(row.runs(), Optional.of(details.with(details.uses(), methods)), Optional.empty());
    }

    private static InclusiveCost withScaffolding(InclusiveCost cost) {
        if (!cost.events().containsKey(InclusiveCost.SCAFFOLDING)) {
            return cost;
        }
        Map<String, Long> events = new HashMap<>(cost.events());
        events.merge(InclusiveCost.ARRAY_BYTES, events.getOrDefault(InclusiveCost.SCAFFOLDING_ARRAYS, 0L), Long::sum);
        return new InclusiveCost(
                cost.method(),
                cost.entries(),
                cost.instructions() + events.get(InclusiveCost.SCAFFOLDING),
                cost.blocks() + events.getOrDefault(InclusiveCost.SCAFFOLDING_OBJECTS, 0L),
                events);
    }
}
