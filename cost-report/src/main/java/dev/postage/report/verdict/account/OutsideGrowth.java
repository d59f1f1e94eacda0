package dev.postage.report.verdict.account;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.OutsideWork;
import dev.postage.report.cost.RowKind;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.CodeDiff;
import dev.postage.report.cost.code.MethodCode;
import dev.postage.report.cost.code.ProjectCode;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LargeGrowth.Part;
import dev.postage.report.verdict.LargeGrowth.Site;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the {@link OutsideWork} of a suite with its baseline's. Like a row, the remainder fails only if changed code can explain its growth. */
public final class OutsideGrowth {
    private final JudgedSuite judged;
    private final SavedSuite baseline;
    private final OutsideWork before;
    private final OutsideWork now;
    private final ProjectCode code;
    private final Map<MethodKey, Counts> inRows;

    private OutsideGrowth(JudgedSuite judged, SavedSuite baseline) {
        this.judged = judged;
        this.baseline = baseline;
        this.before = baseline.outside().orElseThrow();
        this.now = judged.cost().outside().orElseThrow();
        this.code = judged.cost().code();
        this.inRows = judged.cost().methodCosts();
    }

    /** Empty if either side lacks the figures. */
    static List<LargeGrowth> of(JudgedSuite judged, SavedSuite baseline) {
        Optional<OutsideWork> now = judged.cost().outside();
        if (baseline.outside().isEmpty()
                || now.isEmpty()
                || !hasGrown(baseline.outside().get().scaledTo(now.get()), now.get())) {
            return List.of();
        }
        OutsideGrowth growth = new OutsideGrowth(judged, baseline);
        return Stream.concat(growth.remainder(), growth.startup()).toList();
    }

    /** What a new save records. The totals differ in every run, so they are only replaced after a large change. */
    public static Optional<OutsideWork> renewed(SavedSuite baseline, SuiteCost suite) {
        boolean whole = baseline.isMostlyIn(suite);
        if (baseline.outside().isEmpty() || suite.outside().isEmpty()) {
            return baseline.outside().or(() -> suite.outside().filter(any -> whole));
        }
        OutsideWork before = baseline.outside().get();
        OutsideWork now = suite.outside().get();
        if (hasGrown(before, now)) {
            return Optional.of(whole ? now : now.max(before));
        }
        return Optional.of(whole && hasGrown(now, before.scaledTo(now)) ? now : before);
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

    private Stream<LargeGrowth> startup() {
        Counts expected = before.scaledTo(now).startup();
        int platformPercent = judged.platform().isPresent() ? NoiseThresholds.PLATFORM_PERCENT : 0;
        Optional<Site> cause = cause(method -> !code.otherThreads().containsKey(method));
        return grown(LimitProfile.STARTUP, expected.map(total -> total + total / 100 * platformPercent), now.startup())
                .stream()
                .map(metric -> new LargeGrowth(
                        Part.STARTUP,
                        metric,
                        total(metric, before.startup()),
                        total(metric, now.startup()),
                        false,
                        cause));
    }

    private Stream<LargeGrowth> remainder() {
        Counts expected = before.scaledTo(now).remainder();
        Optional<Site> cause = cause(code.otherThreads()::containsKey);
        // a thread moves here from startup as soon as it runs any of the project's code
        Counts moved = before.startup().minus(now.startup()).positivePart();
        Counts certain = now.remainder().minus(now.doubtful()).minus(moved);
        boolean fails = cause.isPresent()
                && hasSameTests()
                && !grown(LimitProfile.SUITE_REMAINDER, expected, certain).isEmpty();
        Optional<Site> site = cause.or(this::busiestInBackground);
        return grown(LimitProfile.SUITE_REMAINDER, expected, now.remainder()).stream()
                .map(metric -> new LargeGrowth(
                        Part.REMAINDER,
                        metric,
                        total(metric, before.remainder()),
                        total(metric, now.remainder()),
                        fails,
                        site));
    }

    /** Other tests may well give the background more to do. */
    private boolean hasSameTests() {
        return judged.tests().stream()
                .filter(row -> row.cost().row().kind() == RowKind.TEST)
                .allMatch(row -> row.runsBefore() > 0 && !row.edited());
    }

    /** The likeliest of the changed methods that ran outside the rows, or else a changed library. */
    private Optional<Site> cause(Predicate<MethodKey> eligible) {
        return CodeDiff.between(baseline.code(), code).stream()
                .filter(change -> !change.ofTests())
                .filter(change -> change.kind() == CodeChange.Kind.LIBRARY
                        || (eligible.test(change.key()) && outsideRows(change.key()) > 0))
                .max(Comparator.comparing((CodeChange change) -> change.kind() != CodeChange.Kind.LIBRARY)
                        .thenComparing(CodeChange::callsMore)
                        .thenComparingLong(change -> outsideRows(change.key())))
                .map(Site::of);
    }

    private Optional<Site> busiestInBackground() {
        return code.methods().stream()
                .map(MethodCode::key)
                .filter(code.otherThreads()::containsKey)
                .max(Comparator.comparingLong(this::outsideRows))
                .map(Site::of);
    }

    private long outsideRows(MethodKey method) {
        return code.executed().getOrDefault(method, 0L)
                - inRows.getOrDefault(method, Counts.ZERO).instructions();
    }

    private static Amount total(MetricId metric, Counts counts) {
        return new Amount(metric.of(counts), 1);
    }
}
