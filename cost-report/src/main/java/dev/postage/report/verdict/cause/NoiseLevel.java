package dev.postage.report.verdict.cause;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.SavedCode;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.JudgedTest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * How much a test can have grown by chance, judging by the rest of the run. Work that moves to a test, such as filling a
 * cache, is missing from another one, which has either become cheaper or did not run. Not thread-safe.
 */
final class NoiseLevel {
    /** A test can inherit work from several others, so growth must be this many times the noise. */
    private static final int MARGIN = 4;

    /** If there is any noise, growth by less than this share of a test's cost may be more of it. */
    private static final double MODERATE = 0.25;

    /** From this growth on, as a multiple of a test's cost, the work must have existed in the baseline to be noise. */
    private static final double LARGE = 10;

    /** From this growth on, another test must also have shed a similar amount. */
    private static final double HUGE = 100;

    /** Amounts of work are similar if they differ by at most this factor. */
    private static final int SIMILAR = 2;

    private final SavedCode code;
    private final List<OwnGrowth> compared;

    /** The own cost of the baseline's entries whose tests did not run. */
    private final Map<String, Counts> absent = new HashMap<>();

    private final Map<MetricId, Double> levels = new HashMap<>();

    NoiseLevel(SavedSuite baseline, List<JudgedTest> tests) {
        code = baseline.code();
        compared = tests.stream()
                .filter(JudgedTest::comparesOwnCost)
                .map(OwnGrowth::of)
                .toList();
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
            double noise = levels.computeIfAbsent(metric, key -> shed(key).max().orElse(0));
            return test.knows(metric)
                    && (test.growth(metric) * test.runs() > MARGIN * noise
                            || doesNewWork(test, metric)
                            || lacksSource(test, metric))
                    && test.relativeGrowth(metric) >= Math.max(least, noise > 0 ? MODERATE : 0);
        });
    }

    /** A test cannot inherit more of a method's work than all tests together used to do. */
    private boolean doesNewWork(OwnGrowth test, MetricId metric) {
        return test.relativeGrowth(metric) >= LARGE
                && test.selfCosts().entrySet().stream().anyMatch(method -> {
                    double before = metric.of(code.costOf(method.getKey()));
                    // a method that no test ran may have run during set-up
                    return before > 0
                            && metric.of(method.getValue()) > SIMILAR * before + test.meanBefore(metric) * test.runs();
                });
    }

    /** Without this, deleting or speeding up one huge test would excuse any regression in a small one. */
    private boolean lacksSource(OwnGrowth test, MetricId metric) {
        double growth = test.growth(metric) * test.runs();
        return test.relativeGrowth(metric) >= HUGE
                && !test.hasMoreOneTimeWork()
                && shed(metric).noneMatch(work -> growth <= MARGIN * work && work <= SIMILAR * growth);
    }

    /** The work that each test has shed, in all its runs. */
    private DoubleStream shed(MetricId metric) {
        DoubleStream falls = compared.stream()
                // the jitter of one huge test would otherwise cover for all the others
                .filter(test -> test.knows(metric) && test.relativeGrowth(metric) <= -NoiseFilter.SLIGHT)
                .mapToDouble(test -> -test.growth(metric) * test.runs());
        return DoubleStream.concat(falls, absent.values().stream().mapToDouble(metric::of));
    }
}
