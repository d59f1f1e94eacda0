package dev.postage.report.verdict.cause;

import static dev.postage.report.runs.NoiseThresholds.PARTIAL_SUITE_NOISE_PERCENT;
import static dev.postage.report.runs.NoiseThresholds.SIGNIFICANCE_PERCENT;
import static dev.postage.report.runs.NoiseThresholds.SLIGHT_CHANGE_PERCENT;

import dev.postage.report.cost.MetricId;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Tells growth that a change caused from growth that only coincides with it. A lazily filled cache costs whichever test
 * comes first, so a few tests of a large suite grow in any other order, and a popular method is run by some of them. How
 * often that happens shows in the tests that ran no changed code, and in those that became cheaper.
 *
 * @param unaffected the tests that ran no changed code
 * @param wholeSuite whether every test of the baseline ran
 */
record NoiseFilter(List<OwnGrowth> unaffected, boolean wholeSuite) {
    boolean confirms(Suspect suspect) {
        List<OwnGrowth> tests = suspect.tests();
        List<OwnGrowth> grown =
                tests.stream().filter(test -> !test.grown().isEmpty()).toList();
        boolean heavier = suspect.isHeavier(grown);
        if (suspect.accountsFor(grown, 0.5) || (heavier && 2 * grown.size() > tests.size())) {
            return true;
        }
        double least = !wholeSuite && grown.stream().allMatch(OwnGrowth::hasMoreOneTimeWork)
                ? PARTIAL_SUITE_NOISE_PERCENT / 100.0
                : 0;
        double rate = Math.max(least, noiseRate(tests, NoiseFilter::beyondLimits));
        long rose = count(tests, NoiseFilter::slightly, 1);
        if (rate > 0 && !heavier && 2 * rose <= tests.size()) {
            // noise clusters in the tests of one feature, so its rate alone can't convict code that looks no heavier
            return false;
        }
        return atLeast(grown.size(), tests.size(), rate) <= SIGNIFICANCE_PERCENT / 100.0
                || atLeast(rose, tests.size(), Math.max(least, noiseRate(tests, NoiseFilter::slightly)))
                        <= SIGNIFICANCE_PERCENT / 100.0;
    }

    /**
     * The share of a suspect's tests that would rise without any change. Noise makes about as many tests fall as rise. This
     * is the highest of three estimates: from the suspect's tests, from the unaffected ones, and from both.
     *
     * @param direction is 1 for a test that rose, -1 for one that fell, and else 0
     */
    private double noiseRate(List<OwnGrowth> tests, ToIntFunction<OwnGrowth> direction) {
        double fell = count(tests, direction, -1);
        double othersRose = count(unaffected, direction, 1);
        double both = (fell + othersRose + count(unaffected, direction, -1)) / (tests.size() + 2 * unaffected.size());
        return Math.max(both, Math.max(fell / tests.size(), othersRose / (unaffected.size() + 1)));
    }

    private static long count(List<OwnGrowth> tests, ToIntFunction<OwnGrowth> direction, int wanted) {
        return tests.stream()
                .filter(test -> direction.applyAsInt(test) == wanted)
                .count();
    }

    private static int beyondLimits(OwnGrowth test) {
        return !test.grown().isEmpty() ? 1 : test.fellBeyondLimits() ? -1 : 0;
    }

    private static int slightly(OwnGrowth test) {
        double most = MetricId.standard().stream()
                .mapToDouble(test::relativeGrowth)
                .reduce(0, (one, other) -> Math.abs(one) >= Math.abs(other) ? one : other);
        return Math.abs(most) < SLIGHT_CHANGE_PERCENT / 100.0 ? 0 : (int) Math.signum(most);
    }

    /** The upper tail of the binomial distribution. Its terms are logarithms, which thousands of trials don't underflow. */
    private static double atLeast(long hits, int trials, double rate) {
        if (hits == 0 || rate >= 1) {
            return 1;
        }
        double tail = 0;
        double term = trials * StrictMath.log1p(-rate);
        for (int k = 1; k <= trials; k++) {
            term += StrictMath.log((trials - k + 1.0) / k * rate / (1 - rate));
            tail += k >= hits ? StrictMath.exp(term) : 0;
        }
        return tail;
    }
}
