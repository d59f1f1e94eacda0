package dev.postage.report.verdict.legacy;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change in the code with the evidence on whether it made tests more expensive. The agent knows what a method costs
 * without its callees, but most growth is in callees, so the best evidence is which tests grew.
 *
 * @param tests those that it can affect and that the baseline has
 * @param grown those of its tests that break a limit on growth
 * @param ran whether any of them executed it
 * @param selfGrowth how much more it costs without its callees; empty unless the same tests ran as in the baseline
 */
record Suspect(
        CodeChange change, List<OwnGrowth> tests, List<OwnGrowth> grown, boolean ran, Optional<Counts> selfGrowth) {

    /** Whether half of the growth is in the method itself, or it visibly does more and most of its tests grew. */
    boolean isEvident() {
        return accountsFor(grown, 0.5) || (isHeavier(grown) && 2 * grown.size() > tests.size());
    }

    /** Whether it has a part in its tests' growth, even if another change gets the blame. A new method counts as part of its caller. */
    boolean contributes() {
        boolean edited = isEditedMainCode();
        boolean doubled = selfGrowth.isPresent() && Lead.hasDoubled(change, selfGrowth.get());
        return (edited && ran && (doubled || isEvident()))
                || (change.kind() == CodeChange.Kind.LIBRARY && ran && isEvident())
                || (edited && accountsFor(grown, 0.05));
    }

    /** Whether it may have made other code do more, as a lost cache or an initialiser that builds another collection does. */
    boolean contributesThroughClass(Counts classGrowth) {
        return isEditedMainCode() && (isEvident() || share(classGrowth, grown()) >= 0.05);
    }

    private boolean isEditedMainCode() {
        return change.kind() == CodeChange.Kind.CHANGED && !change.ofTests();
    }

    /** Whether most of several tests grew, or its own cost in this one is enough to be half of that test's growth. */
    boolean showsIn(OwnGrowth test, Counts selfCost) {
        return (grown.size() > 1 && 2 * grown.size() > tests.size())
                || share(selfGrowth.orElse(selfCost).combine(selfCost, Math::min), List.of(test)) >= 0.5;
    }

    /** Whether the method visibly does more than before, compared with the growth of these tests. */
    boolean isHeavier(List<OwnGrowth> grown) {
        return change.callsMore() || change.kind() == CodeChange.Kind.LIBRARY || accountsFor(grown, 0.05);
    }

    /** Whether the method itself has grown by this share of the tests' growth, in any metric whose limit they break. */
    boolean accountsFor(List<OwnGrowth> grown, double share) {
        return selfGrowth.isPresent() && share(selfGrowth.get(), grown) >= share;
    }

    /** The largest share that this much work has in the tests' growth, in the standard metrics whose limits they break. */
    private static double share(Counts work, List<OwnGrowth> grown) {
        return brokenMetrics(grown)
                .mapToDouble(metric -> share(work, grown, metric))
                .max()
                .orElse(0);
    }

    static double share(Counts work, List<OwnGrowth> grown, MetricId metric) {
        return metric.of(work) / Math.max(1, growth(grown, metric));
    }

    static Stream<MetricId> brokenMetrics(List<OwnGrowth> grown) {
        return MetricId.standard().stream().filter(metric -> grown.stream().anyMatch(test -> test.breaks(metric)));
    }

    private static double growth(List<OwnGrowth> tests, MetricId metric) {
        return tests.stream()
                .mapToDouble(test -> test.growth(metric) * test.runs())
                .sum();
    }
}
