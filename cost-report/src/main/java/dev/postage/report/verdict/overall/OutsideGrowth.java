package dev.postage.report.verdict.overall;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.suite.OutsideWork;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LargeGrowth.Part;
import dev.postage.report.verdict.LargeGrowth.Site;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.cause.Base;
import dev.postage.report.verdict.cause.BaseCommit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the {@link OutsideWork} of a suite with its baseline's. Like a row, the remainder fails only if changed code
 * can explain its growth.
 *
 * <p>The remainder only gets a notice if timers, mocks or class loading can explain its growth, or if a new or edited
 * test uses the changed classes, threads or sockets. Any other new or edited test makes its limit four times as high.
 * Startup never gets more than a notice.
 */
public final class OutsideGrowth {
    public static final Rule<Background> BACKGROUND_TOTAL = new Rule<>(
            "background total",
            "Unless its methods are compared by call, the total of the background threads fails"
                    + " beyond its limit if a change"
                    + " can have caused that, and timers, mocks or other tests cannot.",
            it -> it.growth().isBeyondDoubt(it.rows())
                    && !it.growth().code.isMostlyScaffolding(it.growth().now.remainder()));

    /** Background work after a change that can have added to it. */
    public record Background(OutsideGrowth growth, List<JudgedTest> rows) {}

    private final SuiteCost suite;
    private final OutsideWork before;
    private final OutsideWork now;
    private final OutsideCode code;

    private OutsideGrowth(SuiteCost suite, SavedSuite baseline) {
        this.suite = suite;
        this.before = baseline.outside().orElseThrow();
        this.now = suite.outside().orElseThrow();
        this.code = new OutsideCode(suite, baseline);
    }

    /** Empty if either side lacks the figures. */
    static List<LargeGrowth> of(JudgedSuite judged, SavedSuite baseline, Base base) {
        if (baseline.outside().isEmpty() || judged.cost().outside().isEmpty()) {
            return List.of();
        }
        OutsideGrowth growth = new OutsideGrowth(judged.cost(), baseline);
        boolean byMethods = base instanceof BaseCommit && growth.code.isComparedByCall();
        return Stream.concat(
                        byMethods ? Stream.empty() : growth.remainder(judged.tests()),
                        growth.startup(judged.comparability().platform().isPresent()))
                .toList();
    }

    /** What a new save records. The totals differ in every run, so they are only replaced after a large change. */
    public static Optional<OutsideWork> renewed(SavedSuite baseline, SuiteCost suite) {
        boolean whole = baseline.isMostlyIn(suite);
        if (baseline.outside().isEmpty() || suite.outside().isEmpty()) {
            return baseline.outside().or(() -> suite.outside().filter(_ -> whole));
        }
        OutsideWork before = baseline.outside().get();
        OutsideWork now = suite.outside().get();
        if (hasGrown(before, now)
                || new OutsideGrowth(suite, baseline).startup(false).findAny().isPresent()) {
            return Optional.of(whole ? now : now.max(before));
        }
        return Optional.of(whole && hasGrown(now, before.scaledTo(now, true)) ? now : before);
    }

    private static boolean hasGrown(OutsideWork before, OutsideWork now) {
        return !grown(LimitProfile.STARTUP, before.startup(), now.startup()).isEmpty()
                || !grown(LimitProfile.SUITE_REMAINDER, before.remainder(), now.remainder())
                        .isEmpty();
    }

    private static List<MetricId> grown(LimitProfile profile, Counts before, Counts now) {
        return MetricId.standard().stream()
                .filter(metric -> LargeGrowth.exceeds(profile, metric, total(metric, before), total(metric, now)))
                .toList();
    }

    /** More tests keep growth from being mentioned only if no change can explain it. */
    private OutsideWork expected(Optional<Site> cause) {
        return before.scaledTo(now, cause.isEmpty() || !suite.hasTests());
    }

    private Stream<LargeGrowth> startup(boolean otherPlatform) {
        Optional<Site> cause = code.causeAtStartup();
        int platformPercent = otherPlatform ? NoiseThresholds.PLATFORM_PERCENT : 0;
        Counts expected = expected(cause).startup().map(total -> total + total / 100 * platformPercent);
        if (cause.isEmpty() && code.mayHaveOtherTestTools(expected, now.startup())) {
            return Stream.empty();
        }
        List<MetricId> grown = grown(LimitProfile.STARTUP, expected, now.startup());
        if (grown.isEmpty() && cause.isPresent() && !otherPlatform) {
            grown = largeBesideRows();
        }
        return describe(Part.STARTUP, OutsideWork::startup, grown, false, cause);
    }

    private Stream<LargeGrowth> describe(
            Part part, Function<OutsideWork, Counts> work, List<MetricId> grown, boolean fails, Optional<Site> site) {
        Counts earlier = work.apply(before);
        Counts later = work.apply(now);
        return grown.stream()
                .map(metric ->
                        new LargeGrowth(part, metric, total(metric, earlier), total(metric, later), fails, site));
    }

    /**
     * The metrics in which startup has grown a lot compared with the rows. In a small suite, the start of the test
     * framework would hide even a set-up that now costs more than all tests together.
     */
    private List<MetricId> largeBesideRows() {
        Counts expected = before.scaledTo(now, true).startup();
        Counts rows = suite.tests().stream()
                .filter(row -> !row.isHandler())
                .map(TestCost::ownInAllRuns)
                .reduce(expected.map(total -> total / NoiseThresholds.START_AND_END_DIVISOR), Counts::plus);
        return grown(LimitProfile.STARTUP, rows, rows.plus(now.startup()).minus(expected));
    }

    private Stream<LargeGrowth> remainder(List<JudgedTest> rows) {
        Optional<Site> cause = code.causeInBackground();
        List<MetricId> grown =
                grown(LimitProfile.SUITE_REMAINDER, expected(cause).remainder(), now.remainder());
        boolean fails = cause.isPresent() && BACKGROUND_TOTAL.appliesTo(new Background(this, rows));
        return describe(Part.REMAINDER, OutsideWork::remainder, grown, fails, cause.or(code::busiestInBackground));
    }

    /** Whether neither timers, class loading nor other tests can explain the growth of the remainder. */
    private boolean isBeyondDoubt(List<JudgedTest> rows) {
        List<TestCost> otherTests = rows.stream()
                .filter(row -> row.isTest() && (row.runsBefore() == 0 || row.edited()))
                .map(JudgedTest::cost)
                .toList();
        // a test can also reach the background in ways that its code does not show
        int factor = otherTests.isEmpty() ? 1 : NoiseThresholds.INHERITED_WORK_FACTOR;
        Counts expected = before.scaledTo(now, otherTests.isEmpty()).remainder().map(total -> factor * total);
        // a thread moves here from startup as soon as it runs any of the project's code
        Counts moved = before.startup().minus(now.startup()).positivePart();
        return otherTests.stream().noneMatch(code::mayFeedBackground)
                && !grown(
                                LimitProfile.SUITE_REMAINDER,
                                expected,
                                now.remainder().minus(now.doubtful()).minus(moved))
                        .isEmpty();
    }

    private static Amount total(MetricId metric, Counts counts) {
        return new Amount(metric.of(counts), 1);
    }
}
