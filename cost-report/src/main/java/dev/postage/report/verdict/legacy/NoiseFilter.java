package dev.postage.report.verdict.legacy;

import static dev.postage.report.verdict.legacy.LegacyThresholds.CHANCE_GROWTH_PERCENT;
import static dev.postage.report.verdict.legacy.LegacyThresholds.JITTER_PERCENT;
import static dev.postage.report.verdict.legacy.LegacyThresholds.SIGNIFICANCE_PERCENT;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import org.apache.commons.statistics.distribution.BinomialDistribution;

/**
 * Distinguishes growth that a change caused from growth that only coincides with it. A lazily filled cache costs whichever test
 * comes first, so a few tests of a large suite grow in any other order, and a popular method is run by some of them. How
 * often that happens shows in the tests that ran no changed code, and in those that became cheaper.
 */
final class NoiseFilter {
    private final boolean wholeSuite;
    private final int unaffected;
    private final Moves othersBeyondLimits;
    private final Moves othersSlightly;
    private final List<MethodKey> grownOthers;

    /** How many of some tests rose and fell. */
    private record Moves(int rose, int fell) {
        /** @param direction is 1 for a test that rose, -1 for one that fell, and else 0 */
        static Moves of(List<OwnGrowth> tests, ToIntFunction<OwnGrowth> direction) {
            int[] directions = tests.stream().mapToInt(direction).toArray();
            return new Moves(
                    (int) Arrays.stream(directions).filter(each -> each > 0).count(),
                    (int) Arrays.stream(directions).filter(each -> each < 0).count());
        }
    }

    /**
     * @param unaffected the tests that ran no changed code
     * @param wholeSuite whether every test of the baseline ran
     */
    NoiseFilter(List<OwnGrowth> unaffected, boolean wholeSuite) {
        this.wholeSuite = wholeSuite;
        this.unaffected = unaffected.size();
        this.othersBeyondLimits = Moves.of(unaffected, NoiseFilter::beyondLimits);
        this.othersSlightly = Moves.of(unaffected, NoiseFilter::slightly);
        this.grownOthers = unaffected.stream()
                .filter(test -> !test.grown().isEmpty())
                .map(OwnGrowth::method)
                .toList();
    }

    boolean confirms(Suspect suspect) {
        List<OwnGrowth> tests = suspect.tests();
        List<OwnGrowth> grown = suspect.grown();
        boolean heavier = suspect.isHeavier(grown);
        double minRate = !wholeSuite && grown.stream().allMatch(OwnGrowth::hasMoreOneTimeWork)
                ? CHANCE_GROWTH_PERCENT / 100.0
                : 0;
        double rate = Math.max(
                minRate, noiseRate(tests.size(), Moves.of(tests, NoiseFilter::beyondLimits), othersBeyondLimits));
        Moves slight = Moves.of(tests, NoiseFilter::slightly);
        int rose = slight.rose();
        if (rate > 0 && !heavier && 2 * rose <= tests.size()) {
            // noise clusters in the tests of one feature, so its rate alone cannot implicate code that looks no heavier
            return false;
        }
        return isSignificant(grown.size(), tests.size(), rate)
                || isSignificant(
                        rose, tests.size(), Math.max(minRate, noiseRate(tests.size(), slight, othersSlightly)));
    }

    /** Whether this is the only unaffected test that has grown, and they are so many that one is expected by chance. */
    boolean isLoneOutlier(OwnGrowth test) {
        return grownOthers.equals(List.of(test.method())) && unaffected * CHANCE_GROWTH_PERCENT >= 100;
    }

    /**
     * The share of a suspect's tests that would rise without any change. Noise makes about as many tests fall as rise. This
     * is the highest of three estimates: from the suspect's tests, from the unaffected ones, and from both.
     */
    private double noiseRate(int tests, Moves own, Moves others) {
        double fell = own.fell();
        double othersRose = others.rose();
        double both = (fell + othersRose + others.fell()) / (tests + 2 * unaffected);
        return Math.max(both, Math.max(fell / tests, othersRose / (unaffected + 1)));
    }

    private static int beyondLimits(OwnGrowth test) {
        return !test.grown().isEmpty() ? 1 : fellBeyondLimits(test) ? -1 : 0;
    }

    private static int slightly(OwnGrowth test) {
        double most = MetricId.standard().stream()
                .mapToDouble(test::relativeGrowth)
                .reduce(0, (one, other) -> Math.abs(one) >= Math.abs(other) ? one : other);
        return Math.abs(most) < JITTER_PERCENT / 100.0 ? 0 : (int) Math.signum(most);
    }

    /**
     * Whether it is unlikely that at least this many tests grew by chance.
     *
     * @param rate the probability that one test grows by chance, from 0 to 1
     */
    static boolean isSignificant(int grown, int tests, double rate) {
        return BinomialDistribution.of(tests, rate).survivalProbability(grown - 1) < SIGNIFICANCE_PERCENT / 100.0;
    }

    /** Whether it fell by more than one of its limits would let it grow. */
    private static boolean fellBeyondLimits(OwnGrowth test) {
        return test.test().checks().stream()
                .filter(check -> check.before().isPresent() && check.allowed().isPresent())
                .anyMatch(check -> OwnGrowth.value(check.before().orElseThrow()) - OwnGrowth.value(check.actual())
                        > OwnGrowth.allowedGrowth(check));
    }
}
