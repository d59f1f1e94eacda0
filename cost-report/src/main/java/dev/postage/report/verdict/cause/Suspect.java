package dev.postage.report.verdict.cause;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.runs.Counts;
import java.util.List;
import java.util.Optional;

/**
 * A change in the code with the evidence on whether it made tests more expensive. The agent knows what a method costs
 * without its callees, but most growth is in callees, so the best evidence is which tests grew.
 *
 * @param tests those that it can affect and that the baseline has
 * @param ran whether any of them executed it
 * @param selfGrowth how much more it costs without its callees; empty unless the same tests ran as in the baseline
 */
record Suspect(CodeChange change, List<OwnGrowth> tests, boolean ran, Optional<Counts> selfGrowth) {

    /** How well it explains the growth of these tests, which are among its own. Only the order of scores has a meaning. */
    double score(List<OwnGrowth> grown) {
        long steady = tests.stream().filter(test -> !test.grewAtAll()).count();
        // the Ochiai coefficient of fault localisation, without the factor that all suspects share
        return grown.size() / Math.sqrt((double) grown.size() + steady) * plausibility(grown);
    }

    private double plausibility(List<OwnGrowth> grown) {
        if (!ran) {
            return 0.7;
        }
        if (accountsFor(grown, 0.5)) {
            return 2;
        }
        if (change.callsMore()) {
            // a new method is usually called by a changed one, which is the better place to look
            return change.kind() == CodeChange.Kind.ADDED ? 1.2 : 1.4;
        }
        return selfGrowth.filter(growth -> !growth.any(more -> more > 0)).isPresent() ? 0.8 : 1;
    }

    /** Whether the method visibly does more than before, compared with the growth of these tests. */
    boolean isHeavier(List<OwnGrowth> grown) {
        return change.callsMore() || change.kind() == CodeChange.Kind.LIBRARY || accountsFor(grown, 0.05);
    }

    /** Whether the method itself has grown by this share of the tests' growth, in any metric whose limit they break. */
    boolean accountsFor(List<OwnGrowth> grown, double share) {
        return selfGrowth.isPresent()
                && MetricId.standard().stream()
                        .filter(metric -> grown.stream().anyMatch(test -> test.breaks(metric)))
                        .anyMatch(metric -> metric.of(selfGrowth.get()) >= Math.max(1, share * growth(grown, metric)));
    }

    private static double growth(List<OwnGrowth> tests, MetricId metric) {
        return tests.stream()
                .mapToDouble(test -> test.growth(metric) * test.runs())
                .sum();
    }
}
