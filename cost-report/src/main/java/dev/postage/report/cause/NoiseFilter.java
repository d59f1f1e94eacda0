package dev.postage.report.cause;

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
    /** How likely it may be that chance explains the growth, for a change that does more work and for any other. */
    private static final double CHANCE_IF_HEAVIER = 0.05;

    private static final double CHANCE_OTHERWISE = 0.005;

    /** In a part of a suite, tests inherit the caches of those that did not run, and none becomes cheaper in return. */
    private static final double RATE_IN_A_PART = 0.02;

    /** Growth by this share of the baseline breaks no limit, but supports the tests that do. */
    private static final double SLIGHT = 0.01;

    boolean confirms(Suspect suspect) {
        List<OwnGrowth> grown =
                suspect.tests().stream().filter(test -> !test.grown().isEmpty()).toList();
        boolean heavier = suspect.isHeavier(grown);
        if (suspect.accountsFor(grown, 0.5)
                || (heavier && 2 * grown.size() > suspect.tests().size())) {
            return true;
        }
        double leastRate = !wholeSuite && grown.stream().allMatch(OwnGrowth::hasMoreOneTimeWork) ? RATE_IN_A_PART : 0;
        double chance = Math.min(
                chance(suspect, leastRate, NoiseFilter::beyondLimits),
                chance(suspect, leastRate, NoiseFilter::slightly));
        return chance <= (heavier ? CHANCE_IF_HEAVIER : CHANCE_OTHERWISE);
    }

    /**
     * The probability that noise alone makes so many of the suspect's tests rise.
     *
     * @param direction is 1 for a test that rose, -1 for one that fell, and else 0
     */
    private double chance(Suspect suspect, double leastRate, ToIntFunction<OwnGrowth> direction) {
        int tests = suspect.tests().size();
        double rose = count(unaffected, direction, 1);
        double moved = rose + count(unaffected, direction, -1) + count(suspect.tests(), direction, -1);
        double rate = Math.max(moved / (2 * unaffected.size() + tests), rose / (unaffected.size() + 1));
        return atLeast(count(suspect.tests(), direction, 1), tests, Math.max(rate, leastRate));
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
        return Math.abs(most) < SLIGHT ? 0 : (int) Math.signum(most);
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
