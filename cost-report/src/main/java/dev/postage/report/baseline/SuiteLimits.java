package dev.postage.report.baseline;

import static dev.postage.report.runs.NoiseThresholds.FIRST_RUN_PERCENT;
import static dev.postage.report.runs.NoiseThresholds.MIN_RUNS_FOR_WRITE_LIMITS;
import static dev.postage.report.runs.NoiseThresholds.REQUEST_PERCENT;
import static dev.postage.report.runs.NoiseThresholds.TEST_INSTRUCTIONS_FLOOR;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.TestCost;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;

/**
 * The default limits of a suite's rows. The strict ones are saved with each row. Unless the gate is strict too, breaking them only
 * earns a notice, and the wider {@link #failing} limits decide the verdict.
 */
public final class SuiteLimits {
    /**
     * A suite has no spread, so it only gets default limits on metrics that do not depend on timing or on which test ran before.
     */
    private static final Set<MetricType> STABLE =
            Set.of(MetricType.SQL_STATEMENTS, MetricType.SQL_COMMITS, MetricType.HTTP_CALLS, MetricType.FILE_SYNCS);

    /** The metrics that only get a default limit if a test runs often enough to even out buffering. */
    private static final Set<MetricType> STABLE_OVER_MANY_RUNS = Set.of(
            MetricType.SOCKET_WRITES,
            MetricType.SOCKET_BYTES_WRITTEN,
            MetricType.FILE_WRITES,
            MetricType.FILE_BYTES_WRITTEN);

    /**
     * A baseline does not list these, so other values need a new version of its format. They come from
     * the replay in {@code docs/results/suites.md}. The floor on bytes leaves room
     * for pooled buffers. Copying includes one-time work, and has doubled in an ordinary commit. The limits on I/O have no data behind them.
     */
    private static final List<DefaultLimit> FAILING = DefaultLimit.parseAll(List.of(
            "instructions<=+75%+2000",
            "objects<=+75%+100",
            "bytes<=+75%+100000",
            "bytes.direct<=+75%+20000000",
            "bytes.copied<=+300%+20000000",
            "sql.statements<=+0%+0.2",
            "sql.commits<=+0%+0.2",
            "http.calls<=+0%+0.2",
            "file.syncs<=+5%+0.1",
            "socket.writes<=+75%+10",
            "socket.writes.delayed<=+75%+10",
            "socket.connections<=+75%+3",
            "file.writes<=+75%+10",
            "file.reads<=+75%+100",
            "file.operations<=+75%+100",
            "file.bytes.read<=+75%+1000000",
            "file.bytes.written<=+75%+1000000",
            "socket.bytes.read<=+75%+1000000",
            "socket.bytes.written<=+75%+1000000",
            "exceptions<=+75%+100",
            "waits.micros<=+75%+4000"));

    /** The tighter limit on instructions for a test whose cost does not depend on timing. */
    private static final BigDecimal REPEATABLE_PERCENT = BigDecimal.valueOf(30);

    private SuiteLimits() {}

    /** The limits on these metrics that fail this row in a gate which is not strict. */
    public static List<DefaultLimit> failing(TestCost test, List<MetricId> metrics) {
        return failing(metrics).stream()
                .map(limit -> limit.metric() == Metric.INSTRUCTIONS && !test.dependsOnTiming()
                        ? new DefaultLimit(limit.metric(), REPEATABLE_PERCENT, limit.floor())
                        : limit)
                .toList();
    }

    /** The limits on these metrics that fail any row. */
    public static List<DefaultLimit> failing(List<MetricId> metrics) {
        return FAILING.stream()
                .filter(limit -> metrics.contains(limit.metric()))
                .toList();
    }

    /** The limits of a test that runs once. */
    static List<DefaultLimit> ofSingleRun(List<MetricId> metrics) {
        return currentDefaults(metrics, Phase.COLD, 1).stream()
                .map(limit -> limit.metric() == Metric.INSTRUCTIONS ? withFloor(limit) : limit)
                .toList();
    }

    private static DefaultLimit withFloor(DefaultLimit limit) {
        return new DefaultLimit(limit.metric(), limit.percent(), BigDecimal.valueOf(TEST_INSTRUCTIONS_FLOOR));
    }

    /** The limits of a row's first runs ({@link Phase#COLD}) or later runs. */
    static List<DefaultLimit> of(TestCost test, Phase phase, List<MetricId> metrics) {
        return currentDefaults(metrics, phase, test.runs(phase).runs()).stream()
                .map(limit -> adjusted(limit, test))
                .toList();
    }

    private static DefaultLimit adjusted(DefaultLimit limit, TestCost test) {
        if (limit.metric() == Metric.INSTRUCTIONS && test.details().isPresent()) {
            return withFloor(limit);
        }
        return limit.metric() == Metric.BLOCKS && test.row().isRequest() && !isExactListener(test)
                ? new DefaultLimit(limit.metric(), BigDecimal.valueOf(REQUEST_PERCENT), limit.floor())
                : limit;
    }

    /** A listener's row leaves out the framework, so all its messages may well allocate the same. */
    private static boolean isExactListener(TestCost test) {
        return !test.method().className().isEmpty()
                && test.later()
                        .filter(runs -> runs.lowest().blocks() == runs.highest().blocks())
                        .isPresent();
    }

    /** Whether it counts operations such as SQL statements, of which the same request makes the same number in any run. */
    public static boolean isOperation(MetricId metric) {
        return STABLE.contains(metric.type());
    }

    /** The default limits that this release saves for this many first runs ({@link Phase#COLD}) or later runs. */
    public static List<DefaultLimit> currentDefaults(List<MetricId> metrics, Phase phase, long runs) {
        BigDecimal least = phase == Phase.COLD ? BigDecimal.valueOf(FIRST_RUN_PERCENT) : BigDecimal.ZERO;
        return DefaultLimit.current(metrics).stream()
                .filter(limit -> isStable(limit.metric().type(), runs))
                .map(limit -> new DefaultLimit(limit.metric(), limit.percent().max(least), limit.floor()))
                .toList();
    }

    private static boolean isStable(MetricType type, long runs) {
        return !type.isBuiltIn()
                || STABLE.contains(type)
                || (runs >= MIN_RUNS_FOR_WRITE_LIMITS && STABLE_OVER_MANY_RUNS.contains(type));
    }
}
