package dev.postage.report.document;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.accept.AcceptLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A broken limit on growth, which commit messages can accept.
 *
 * @param row the name of the test, endpoint or scenario
 * @param causes the names of the changes that have a part in it; empty if none is known
 */
record Excess(String row, List<String> causes, MetricId metric, LimitCheck check) {

    Excess(String row, List<String> causes, LimitCheck check) {
        this(row, causes, check.limit().measure().id(), check);
    }

    /** Those of a suite, by the {@link TestSuite.Check} or {@link LargeGrowth} that they stand for. */
    static Map<Record, Excess> of(TestSuite suite) {
        Map<Record, Excess> all = new LinkedHashMap<>();
        Map<TestSuite.TestName, List<String>> causes = causes(suite);
        for (TestSuite.Check check : suite.limits(Outcome.BROKEN)) {
            check.limit()
                    .filter(Limit::needsBaseline)
                    .map(limit ->
                            new LimitCheck(limit, check.actual(), check.baseline(), check.allowed(), Outcome.BROKEN))
                    .map(broken -> new Excess(check.name(), causes.getOrDefault(check.test(), List.of()), broken))
                    .ifPresent(excess -> all.put(check, excess));
        }
        suite.checked().outside().stream().filter(LargeGrowth::fails).forEach(growth -> all.put(growth, of(growth)));
        return all;
    }

    /** Those of a scenario, by their {@link LimitCheck}. */
    static Map<Record, Excess> of(Measured measured) {
        Map<Record, Excess> all = new LinkedHashMap<>();
        for (LimitCheck check : measured.judgement().limits(Outcome.BROKEN)) {
            if (measured.verdict() == Judgement.Word.BREACH && check.limit().needsBaseline()) {
                all.put(check, new Excess(measured.name(), causes(measured.culprits(), check), check));
            }
        }
        return all;
    }

    private static Excess of(LargeGrowth growth) {
        // it is as noisy as a scenario's background, whatever the metric
        Limit limit = Limit.defaultsFor(List.of(BackgroundCost.METRIC)).get(0);
        return new Excess(
                "background threads",
                growth.site()
                        .map(site -> List.of(AcceptLine.nameOf(site.className(), site.method())))
                        .orElse(List.of()),
                growth.metric(),
                new LimitCheck(limit, growth.now(), Optional.of(growth.before()), Optional.empty(), Outcome.BROKEN));
    }

    private static Map<TestSuite.TestName, List<String>> causes(TestSuite suite) {
        Map<TestSuite.TestName, List<String>> causes = new HashMap<>();
        BiConsumer<TestSuite.TestName, ChangedCode> add =
                (test, code) -> causes.computeIfAbsent(test, any -> new ArrayList<>())
                        .add(AcceptLine.nameOf(code.className(), code.method()));
        suite.causes().forEach(cause -> cause.tests().forEach(test -> add.accept(test, cause.code())));
        for (TestSuite.Test test : suite.tests()) {
            TestSuite.TestName name =
                    new TestSuite.TestName(test.name(), test.method().descriptor());
            test.contributors().forEach(code -> add.accept(name, code));
        }
        return causes;
    }

    /** The methods whose lines would break the limit on their own, or else that of the first line. */
    private static List<String> causes(Culprits culprits, LimitCheck check) {
        List<LineCost> lines = culprits.compared() && !culprits.incomplete() ? culprits.lines() : List.of();
        List<LineCost> large = lines.stream()
                .filter(line -> breaksAlone(growthOfMethod(line, lines), check))
                .toList();
        return (large.isEmpty() ? lines.stream().limit(1) : large.stream())
                .map(line -> AcceptLine.nameOf(line.className(), Optional.of(line.method())))
                .toList();
    }

    private static Counts growthOfMethod(LineCost line, List<LineCost> all) {
        return all.stream()
                .filter(other -> other.className().equals(line.className())
                        && other.method().equals(line.method()))
                .map(LineCost::counts)
                .reduce(Counts.ZERO, Counts::plus);
    }

    private static boolean breaksAlone(Counts growth, LimitCheck check) {
        Amount before = check.before().orElseThrow();
        long total = before.difference() + check.limit().measure().id().of(growth);
        return check.allowed()
                .filter(allowed -> !allowed.permits(new Amount(total, before.messages())))
                .isPresent();
    }
}
