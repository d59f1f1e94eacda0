package dev.postage.report.result;

import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.overall.ExitPolicy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How a row ends, in the order in which the last line counts them. */
public enum RowResult {
    PASS,
    IMPROVED,
    NOTICE,
    ACCEPTED,
    OVER_LIMIT,
    NEW,
    EDITED,
    NOT_CHECKED,
    NO_LIMITS,
    UNDECIDED,
    NOT_EXACT,
    NOT_COMPARABLE,
    NO_BASELINE,
    FAILED;

    /** Whether a row with this result was compared with its limits. */
    public boolean isCompared() {
        return compareTo(OVER_LIMIT) <= 0;
    }

    /** How a scenario, a cost test or a row of a service ends. */
    public static RowResult of(Result.Entry entry) {
        return switch (entry) {
            case Result.Failure _ -> FAILED;
            case Measured measured -> ofMeasured(measured);
        };
    }

    private static RowResult ofMeasured(Measured measured) {
        return switch (measured.verdict()) {
            case PASS, IMPROVED -> withinLimits(measured);
            case NOT_CHECKED -> measured.judgement().limits().isEmpty() ? withinLimits(measured) : NOT_CHECKED;
            case BREACH -> OVER_LIMIT;
            case NO_BASELINE -> NO_BASELINE;
            case NOT_COMPARABLE -> NOT_COMPARABLE;
            case NOT_EXACT ->
                measured.judgement().limits().stream().anyMatch(LimitCheck::undecided) ? UNDECIDED : NOT_EXACT;
        };
    }

    private static RowResult withinLimits(Measured measured) {
        List<LimitCheck> checks = measured.judgement().limits();
        MetricDetails details = measured.metricDetails();
        if (!details.acceptances().isEmpty()) {
            return ACCEPTED;
        }
        if (!details.notices().isEmpty()
                || checks.stream().anyMatch(check -> check.waiver().isPresent())
                || details.movement()
                        .filter(moved -> moved.higher().stream()
                                .anyMatch(metric -> metric.type().isBackground()))
                        .isPresent()) {
            return NOTICE;
        }
        if (measured.verdict() == Judgement.Word.IMPROVED) {
            return IMPROVED;
        }
        return checks.isEmpty() ? NO_LIMITS : PASS;
    }

    /** How each of a suite's rows ends. A later result overrides an earlier one. */
    public static Collection<RowResult> of(TestSuite suite) {
        Map<TestSuite.TestName, RowResult> rows = new HashMap<>();
        suite.tests()
                .forEach(test -> rows.put(
                        new TestSuite.TestName(test.name(), test.method().descriptor()), NO_LIMITS));
        suite.limits(Outcome.UNCHECKED).forEach(check -> rows.put(check.test(), NOT_CHECKED));
        suite.limits(Outcome.HELD).forEach(check -> rows.put(check.test(), PASS));
        suite.notices().forEach(notice -> notice.tests().forEach(test -> rows.put(test, NOTICE)));
        suite.limits().stream()
                .filter(check -> check.isWaivedBy(Waiver.ACCEPTED))
                .forEach(check -> rows.put(check.test(), ACCEPTED));
        if (suite.outcome() == ExitCode.NOT_COMPARABLE && !suite.checked().required() && !onlyCounted(suite)) {
            rows.replaceAll((_, _) -> NOT_COMPARABLE);
        }
        suite.checked()
                .compared()
                .notChecked()
                .forEach(row -> rows.put(new TestSuite.TestName(row.name(), row.descriptor()), of(row.reason())));
        suite.limits(Outcome.BROKEN).forEach(check -> rows.put(check.test(), OVER_LIMIT));
        return rows.values();
    }

    private static boolean onlyCounted(TestSuite suite) {
        return suite.checked().missing().gapRules().contains(ExitPolicy.NO_LIMIT.name());
    }

    private static RowResult of(Unchecked reason) {
        return switch (reason) {
            case NEW -> NEW;
            case EDITED, OTHER_DATA -> EDITED;
            case FAILING, REPAIRED, UNCOUNTED, RANDOM_DATA, WAIVED -> NOT_CHECKED;
        };
    }
}
