package dev.postage.report.verdict.cause;

import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.change.GrowthSize;
import dev.postage.report.verdict.change.OwnGrowth;

/** The rules for growth that no changed code accounts for. */
final class GrowthElsewhere {
    /** A saved baseline cannot be counted again, so a change without a visible link needs this many times the cost. */
    private static final int STRIKING_FACTOR = 2;

    static final Rule<GrownRow> SAME_CODE = new Rule<>(
            "same code",
            "Growth is waived if no change can have reached the row.",
            it -> it.suspects().isEmpty() && !ranUnknownCode(it));

    static final Rule<GrownRow> WEAK_LINK = new Rule<>(
            "weak link",
            "Growth is waived if no change has a visible link to the row, unless one could reach it, and it costs "
                    + STRIKING_FACTOR + " times as much or makes more queries.",
            it -> (isStriking(it.row()) ? it.suspects() : it.linked()).isEmpty());

    static final Rule<GrownRow> SMALL = new Rule<>(
            "small elsewhere",
            "Without `--strict`, small growth outside the changed code gets no notice.",
            it -> it.size() == GrowthSize.SMALL && !it.suite().strict());

    static final Rule<GrownRow> UNREPEATED = new Rule<>(
            "unrepeated",
            "Small growth outside the changed code is waived, unless it repeats in a strict gate's `--rerun`, or a"
                    + " service has a new call or a costlier cheapest request.",
            it -> it.size() == GrowthSize.SMALL
                    && !(it.suite().strict()
                            && it.suite().rerun().covers(it.row().test()))
                    && !hasUnmeasuredChange(it));

    static final Rule<GrownRow> INLINED_CONSTANT = new Rule<>(
            "inlined constant",
            "If a test has inlined a changed constant, growth that the main code cannot account for is waived.",
            it -> it.changes().isRecompiled(it.row())
                    && !it.changes().inlinesChange(it.row())
                    && !it.mayHaveGrownIn(inMainCode(it)));

    static final Rule<GrownRow> TEST_LOOP = new Rule<>(
            "test's own loop",
            "Growth that only the test code can account for is waived.",
            it -> it.size() == GrowthSize.LARGE && !it.mayHaveGrownIn(outsideTestCode(it)));

    static final Rule<GrownRow> NO_SECOND_RUN = new Rule<>(
            "no second run",
            "Growth outside the changed code is not checked if the row cannot be counted again.",
            it -> it.suite().rerun().missed(it.row().test()));

    static final Rule<GrownRow> ELSEWHERE =
            new Rule<>("elsewhere", "Any other growth counts, and the report names the likeliest change.", _ -> true);

    private GrowthElsewhere() {}

    static Waiver waiverOfWeakLink(GrownRow grown) {
        return ranUnknownCode(grown) ? Waiver.UNKNOWN_CODE : Waiver.SAME_CODE;
    }

    private static boolean ranUnknownCode(GrownRow grown) {
        return grown.changes()
                .reach()
                .ranUnknownCode(grown.row().cost(), grown.changes().baseline().code());
    }

    private static boolean isStriking(OwnGrowth row) {
        return row.breaksLimitOnOperations() || row.largestGrowth() >= STRIKING_FACTOR;
    }

    private static Counts inMainCode(GrownRow grown) {
        return grown.cost().costsOf(method -> !grown.changes().reach().isTestCode(method)).values().stream()
                .map(MethodCost::basis)
                .reduce(Counts.ZERO, Counts::plus);
    }

    private static Counts outsideTestCode(GrownRow grown) {
        return grown.cost().details().orElseThrow().uses().stream()
                .filter(use -> grown.changes().reach().isTestCode(use.code()) && !use.scaffolding())
                .map(TestDetails.Use::cost)
                .reduce(grown.cost().ownInAllRuns(), Counts::minus);
    }

    /**
     * Whether a change without method totals may explain a row's growth. The agent does not total the methods of a
     * service. A new call or a uniform rise is then the only evidence.
     */
    private static boolean hasUnmeasuredChange(GrownRow grown) {
        OwnGrowth row = grown.row();
        return grown.cost().inclusive().isEmpty()
                && grown.changes().ranBy(row).stream()
                        .anyMatch(change -> change.callsMore()
                                || row.grown().stream().anyMatch(check -> RequestMix.cheapestGrew(row, check)));
    }
}
