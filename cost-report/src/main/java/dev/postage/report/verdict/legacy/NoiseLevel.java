package dev.postage.report.verdict.legacy;

import static dev.postage.report.verdict.legacy.LegacyThresholds.HUGE_GROWTH_FACTOR;
import static dev.postage.report.verdict.legacy.LegacyThresholds.INHERITED_WORK_FACTOR;
import static dev.postage.report.verdict.legacy.LegacyThresholds.JITTER_PERCENT;
import static dev.postage.report.verdict.legacy.LegacyThresholds.LARGE_GROWTH_FACTOR;
import static dev.postage.report.verdict.legacy.LegacyThresholds.MODERATE_GROWTH_PERCENT;
import static dev.postage.report.verdict.legacy.LegacyThresholds.SIMILAR_WORK_FACTOR;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.changes.SavedCode;
import dev.postage.report.cost.code.classes.MethodCode;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How much a test can have grown by chance, judging by the rest of the run. Work that moves to a test, such as filling a
 * cache, is missing from another one, which has either become cheaper or did not run. Not thread-safe.
 */
final class NoiseLevel {
    private final SavedCode code;
    private final List<OwnGrowth> compared;

    /** The own cost of the baseline's entries whose tests did not run. */
    private final Map<String, Counts> absent = new HashMap<>();

    private final Map<MetricId, Savings> savings = new HashMap<>();

    /**
     * How much less the tests cost in one metric than in the baseline, each over all its runs. A test that did not run saves its whole cost.
     *
     * @param ofCompared of the tests that ran
     * @param withOneTimeWork the largest saving of one that also has less one-time work
     * @param ofAbsent of the tests that did not run
     * @param clear of both kinds, without jitter
     */
    private record Savings(
            NavigableSet<Double> ofCompared,
            double withOneTimeWork,
            NavigableSet<Double> ofAbsent,
            NavigableSet<Double> clear) {}

    NoiseLevel(SavedSuite baseline, List<JudgedTest> tests) {
        code = baseline.code();
        compared = OwnGrowth.ofCompared(tests);
        baseline.details()
                .forEach((name, details) -> absent.put(
                        name,
                        baseline.file().scenarios().get(name).figures().steady().minus(details.oneTime())));
        tests.stream()
                .flatMap(test -> Stream.concat(test.firstBefore().stream(), test.laterBefore().stream()))
                .forEach(entry -> absent.remove(entry.name()));
    }

    /**
     * Whether a test breaks a limit by far more than the noise in that metric.
     *
     * @param least the smallest growth that counts, as a share of the test's cost in the baseline
     */
    boolean isFarExceededBy(OwnGrowth test, double least) {
        return test.grown().stream().map(check -> check.limit().measure().id()).anyMatch(metric -> {
            NavigableSet<Double> clear = savings(metric).clear();
            double noise = clear.isEmpty() ? 0 : clear.last();
            return test.knows(metric)
                    && (test.growth(metric) * test.runs() > INHERITED_WORK_FACTOR * noise
                            || doesNewWork(test, metric)
                            || lacksMatchingSaving(test, metric))
                    && test.relativeGrowth(metric) >= Math.max(least, noise > 0 ? MODERATE_GROWTH_PERCENT / 100.0 : 0);
        });
    }

    /**
     * Whether other tests have shed the work that this one gained. Either one has saved about as much, or one has saved more and
     * passed on its one-time work too.
     *
     * @param callsMore whether it ran a new call, which says more than a skipped test that happened to cost as much
     */
    boolean mayHaveInherited(OwnGrowth test, boolean callsMore) {
        return test.grown().stream().map(check -> check.limit().measure().id()).allMatch(metric -> {
            double growth = test.growth(metric) * test.runs();
            boolean first = test.hasMoreOneTimeWork();
            Savings saved = savings(metric);
            return hasSimilar(saved.ofCompared(), growth)
                    || (first
                            && (saved.withOneTimeWork() > growth
                                    || saved.ofAbsent().higher(growth) != null))
                    || ((first || !callsMore) && hasSimilar(saved.ofAbsent(), growth));
        });
    }

    private static boolean hasSimilar(NavigableSet<Double> savings, double growth) {
        return Stream.of(savings.floor(growth), savings.ceiling(growth))
                .filter(Objects::nonNull)
                .anyMatch(saving -> Math.abs(saving - growth) <= growth * LegacyThresholds.MOVED_WORK_PERCENT / 100);
    }

    /** A test cannot inherit more of a method's work than all tests together used to do. */
    private boolean doesNewWork(OwnGrowth test, MetricId metric) {
        return test.relativeGrowth(metric) >= LARGE_GROWTH_FACTOR
                && selfCosts(test).entrySet().stream().anyMatch(method -> {
                    double before = metric.of(code.costOf(method.getKey()));
                    // a method that no test ran may have run during set-up
                    return before > 0
                            && !method.getKey().name().equals(MethodCode.LIBRARY)
                            && metric.of(method.getValue())
                                    > SIMILAR_WORK_FACTOR * before + test.meanBefore(metric) * test.runs();
                });
    }

    /** Without this, deleting or speeding up one huge test would excuse any regression in a small one. */
    private boolean lacksMatchingSaving(OwnGrowth test, MetricId metric) {
        double growth = test.growth(metric) * test.runs();
        return test.relativeGrowth(metric) >= HUGE_GROWTH_FACTOR
                && !test.hasMoreOneTimeWork()
                && Stream.ofNullable(savings(metric).clear().floor(SIMILAR_WORK_FACTOR * growth))
                        .noneMatch(work -> growth <= INHERITED_WORK_FACTOR * work);
    }

    private Savings savings(MetricId metric) {
        return savings.computeIfAbsent(metric, this::findSavings);
    }

    private Savings findSavings(MetricId metric) {
        List<OwnGrowth> known =
                compared.stream().filter(test -> test.knows(metric)).toList();
        Function<OwnGrowth, Double> saving = test -> -test.growth(metric) * test.runs();
        NavigableSet<Double> ofAbsent = absent.values().stream()
                .map(cost -> (double) metric.of(cost))
                .collect(Collectors.toCollection(TreeSet::new));
        NavigableSet<Double> clear = new TreeSet<>(ofAbsent);
        // the jitter of one huge test would otherwise cover for all the others
        known.stream()
                .filter(test -> test.relativeGrowth(metric) <= -JITTER_PERCENT / 100.0)
                .map(saving)
                .forEach(clear::add);
        return new Savings(
                known.stream().map(saving).collect(Collectors.toCollection(TreeSet::new)),
                known.stream()
                        .filter(test -> test.oneTimeGrowth() < 0)
                        .map(saving)
                        .reduce(Double.NEGATIVE_INFINITY, Math::max),
                ofAbsent,
                clear);
    }

    /** What each method and library cost in all runs of a test, without callees. */
    private static Map<MethodKey, Counts> selfCosts(OwnGrowth test) {
        return test.test().cost().details().orElseThrow().uses().stream()
                .collect(Collectors.toMap(TestDetails.Use::code, TestDetails.Use::cost, Counts::plus));
    }
}
