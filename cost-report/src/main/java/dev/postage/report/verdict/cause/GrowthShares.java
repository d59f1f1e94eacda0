package dev.postage.report.verdict.cause;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Divides the growth that broke one limit of a row among the changes that the row ran.
 *
 * <p>Code accounts for growth if it has grown by at least half as much. The cause is the changed method that adds most,
 * by its own work or by calling others more often, so a caller whose growth is all in a changed callee is not named. A
 * changed library is the cause if it grew as much as its caller, unless that caller has a costly new call or a longer
 * loop.
 */
final class GrowthShares {
    /** A change with a smaller share has no part in the growth. */
    private static final double NOTABLE = 0.05;

    private final MetricId metric;

    /** Both are totals of the runs that the limit covers. */
    private final double growth;

    private final double allowed;

    /** Of all its runs. */
    private final long rowInstructions;

    /** The largest growth first. */
    private final List<ChangeCost> all;

    private final List<ChangeCost> grown;

    /** The grown ones that are not part of another changed method. */
    private final List<ChangeCost> outer;

    private GrowthShares(OwnGrowth row, LimitCheck check, List<ChangeCost> costs) {
        this.metric = check.metric();
        this.growth = row.totalGrowth(check);
        this.allowed = OwnGrowth.allowedGrowth(check) * row.runs();
        this.rowInstructions = row.cost().ownInAllRuns().instructions();
        this.all = costs.stream()
                .sorted(Comparator.comparingDouble(cost -> -added(cost)))
                .toList();
        this.grown = all.stream().filter(cost -> added(cost) > 0).toList();
        this.outer = grown.stream()
                .filter(cost -> costs.stream().noneMatch(cost::isWithin))
                .toList();
    }

    /**
     * Empty unless the changes that a row ran have grown by enough to account for one of its broken limits.
     *
     * @param unmeasured the likeliest change to have made unchanged code more expensive
     */
    static Optional<Attribution> attribute(OwnGrowth row, List<ChangeCost> costs, Optional<CodeChange> unmeasured) {
        return of(row, costs)
                .flatMap(shares -> shares
                        .cause()
                        .map(cause -> new Attribution(
                                cause, true, contributors(row, costs, cause, unmeasured), shares.changes()))
                        .stream())
                .findFirst();
    }

    /** The changes besides the cause that add to any of a row's broken limits. */
    static List<CodeChange> contributors(
            OwnGrowth row, List<ChangeCost> costs, CodeChange cause, Optional<CodeChange> unmeasured) {
        return of(row, costs)
                .flatMap(shares -> shares.contributors(unmeasured))
                .filter(change -> !change.equals(cause))
                .distinct()
                .toList();
    }

    /** One for each broken limit on a metric that methods are measured in, the worst first. */
    private static Stream<GrowthShares> of(OwnGrowth row, List<ChangeCost> costs) {
        return Severity.ranked(row.grown()).stream()
                .filter(check -> isMeasured(check.metric()) && row.totalGrowth(check) > 0)
                .map(check -> new GrowthShares(row, check, costs));
    }

    /** Whether methods are measured in it. */
    static boolean isMeasured(MetricId metric) {
        return metric instanceof Metric || MethodCost.OPERATIONS.contains(metric.label());
    }

    private Optional<CodeChange> cause() {
        return leader(false)
                .map(this::source)
                .or(() -> leader(true))
                .map(leader -> libraryBelow(leader).orElse(leader).change());
    }

    /** Follows the growth from a caller to the changed method below it that adds most of it. */
    private ChangeCost source(ChangeCost caller) {
        return grown.stream()
                .max(Comparator.comparingDouble(callee -> inherited(caller, callee)))
                .filter(callee -> inherited(caller, callee) > ownGrowth(caller))
                .map(this::source)
                .orElse(caller);
    }

    /** What a method adds by itself, or by calling others more often. */
    private double ownGrowth(ChangeCost caller) {
        double direct = grown.stream()
                .filter(callee -> caller.now().spentIn(callee.change().key()) > 0)
                .mapToDouble(callee -> inherited(caller, callee))
                .sum();
        double largest = grown.stream()
                .mapToDouble(callee -> inherited(caller, callee))
                .max()
                .orElse(0);
        return Math.max(0, added(caller) - Math.max(direct, largest));
    }

    /**
     * The growth that a method has only because another one costs more per call. Only direct calls are recorded, but
     * two methods must also overlap if together they cost more than their row, or if both have all of its growth.
     */
    private double inherited(ChangeCost caller, ChangeCost callee) {
        if (caller.isLibrary() || callee.isLibrary() || caller.instructions() <= callee.instructions()) {
            return 0;
        }
        // a method's bytes leave out the fields of its objects, so it can have all the growth and show less
        double whole = metric == Metric.BYTES && 2 * added(caller) > (1 + NOTABLE) * growth
                ? Math.min(growth, added(caller))
                : growth;
        boolean sameGrowth =
                Stream.of(caller, callee).allMatch(cost -> Math.abs(added(cost) - whole) < NOTABLE * whole);
        double overlap = (double) Math.max(
                caller.now().spentIn(callee.change().key()),
                caller.instructions() + callee.instructions() - rowInstructions);
        return callee.addedAtSameCalls(metric) * (sameGrowth ? 1 : Math.min(1, overlap / callee.instructions()));
    }

    private List<CodeChange> changes() {
        return all.stream().map(ChangeCost::change).toList();
    }

    /**
     * The changes that contribute to the growth. The unmeasured change is one if the unexplained part of the growth
     * breaks the limit by itself.
     */
    private Stream<CodeChange> contributors(Optional<CodeChange> unmeasured) {
        double rest = growth - outer.stream().mapToDouble(this::added).sum();
        return Stream.concat(
                grown.stream().filter(this::contributes).map(ChangeCost::change),
                rest > Math.max(allowed, NOTABLE * growth) ? unmeasured.stream() : Stream.empty());
    }

    /** The outermost one that accounts for the growth alone, or else the largest of those that do together. */
    private Optional<ChangeCost> leader(boolean libraries) {
        List<ChangeCost> some =
                outer.stream().filter(cost -> cost.isLibrary() == libraries).toList();
        if (!Shares.accountsFor(some.stream().mapToDouble(this::added).sum(), growth)) {
            return Optional.empty();
        }
        return some.stream()
                .filter(cost -> !libraries && Shares.accountsFor(added(cost), growth))
                .max(Comparator.comparingLong(ChangeCost::instructions))
                .or(() -> some.stream().findFirst());
    }

    /** The changed library that accounts for all the growth of a method which asks no more of it. */
    private Optional<ChangeCost> libraryBelow(ChangeCost caller) {
        if (caller.isLibrary() || caller.asksForMore()) {
            return Optional.empty();
        }
        return grown.stream()
                .filter(cost -> cost.isLibrary() && added(cost) >= added(caller))
                .findFirst();
    }

    /**
     * Whether a changed method adds a notable share of the growth. A method that is merely called more often has its
     * growth from its caller.
     */
    private boolean contributes(ChangeCost cost) {
        return added(cost) >= NOTABLE * growth
                && ownGrowth(cost) >= NOTABLE * growth
                && (cost.costsMorePerCall(metric) || (cost.isNewToRow() && outer.contains(cost)))
                && libraryBelow(cost).isEmpty();
    }

    private double added(ChangeCost cost) {
        return cost.added(metric);
    }
}
