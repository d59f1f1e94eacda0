package dev.postage.report.compare.methods;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.loops.ItemCall;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Answers whether a test saw a read repeat, by making it more often than it called the method with the loop.
 *
 * <p>No count is of that read alone: its statement may also run elsewhere, and a line on its way may make other reads.
 * Each is an upper bound, so all of them must show it. Only the lines of changed files are counted.
 */
record Repeats(List<TestCost> rows) {
    private static final List<String> READS =
            List.of(MetricType.SQL_STATEMENTS.key(), MetricType.HTTP_CALLS.key(), InclusiveCost.MOCK_CALLS);

    boolean wereSeen(ItemCall call) {
        List<ToLongFunction<TestCost>> bounds = new ArrayList<>();
        bounds.add(row -> statements(row, call));
        call.route().lines().forEach(line -> bounds.add(row -> reads(row, line)));
        // a count that is zero everywhere was not taken
        bounds.removeIf(bound -> rows.stream().allMatch(row -> bound.applyAsLong(row) == 0));
        if (!call.tested() || bounds.isEmpty()) {
            return false;
        }
        for (TestCost row : rows) {
            long calls = calls(row, call.route().loop());
            if (calls > 0 && bounds.stream().allMatch(bound -> bound.applyAsLong(row) > calls)) {
                return true;
            }
        }
        return false;
    }

    private static long statements(TestCost row, ItemCall call) {
        return Items.of(row.allRuns().total(), MetricType.SQL_STATEMENTS.key()).entrySet().stream()
                .filter(item -> call.use().statements().contains(item.getKey()))
                .mapToLong(item -> item.getValue())
                .max()
                .orElse(0);
    }

    private static long reads(TestCost row, LineCost line) {
        long most = 0;
        for (InclusiveCost cost : row.inclusive()) {
            Optional<SourceSite> site = SourceSite.in(cost.method().descriptor());
            if (isOf(cost, line) && site.isPresent() && site.get().line() == line.line()) {
                for (String read : READS) {
                    most = Math.max(most, cost.events().getOrDefault(read, 0L));
                }
            }
        }
        return most;
    }

    /** The calls of a line's method. Of overloads, which may call each other, the most frequent counts. */
    private static long calls(TestCost row, LineCost line) {
        return row.inclusive().stream()
                .filter(cost -> isOf(cost, line)
                        && SourceSite.in(cost.method().descriptor()).isEmpty())
                .mapToLong(cost -> cost.entries() - cost.events().getOrDefault(InclusiveCost.DEFERRED, 0L))
                .max()
                .orElse(0);
    }

    private static boolean isOf(InclusiveCost cost, LineCost line) {
        return cost.method().name().equals(line.method())
                && SourceNames.stable(cost.method().className()).equals(SourceNames.stable(line.className()));
    }
}
