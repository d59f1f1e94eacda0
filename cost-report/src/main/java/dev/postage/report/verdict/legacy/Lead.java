package dev.postage.report.verdict.legacy;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.change.ChangeReach;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A suspect with its failing rows that have no cause yet, and a score for how well it explains them. Not thread-safe. */
final class Lead {
    /** By the last {@link #score}. */
    static final Comparator<Lead> LIKELIEST_FIRST = Comparator.comparingDouble((Lead lead) -> -lead.score)
            .thenComparing(lead -> lead.change().kind())
            .thenComparingInt(lead -> lead.order);

    /** A loop spends most of its work in callees, so even this share of the growth in its own instructions points to it. */
    private static final double NOTABLE_SHARE = 0.01;

    /** One more line doubles a tiny method, so doubling only suggests a loop if it adds this much. */
    private static final long LOOP_INSTRUCTIONS = 10_000;

    private final Suspect suspect;
    private final ChangeReach reach;
    private final int order;
    private final long steadyTests;
    private final Map<MethodKey, OwnGrowth> rows = new LinkedHashMap<>();

    /** What the method itself cost in the rows. */
    private Counts selfCost = Counts.ZERO;

    /** The part of the rows' growth that happened in the method itself, in the metric that grew most. */
    private double share;

    private double score;

    /** @param order decides between equal scores; unique */
    Lead(Suspect suspect, ChangeReach reach, int order) {
        this.suspect = suspect;
        this.reach = reach;
        this.order = order;
        this.steadyTests =
                suspect.tests().stream().filter(row -> !grewAtAll(row)).count();
    }

    CodeChange change() {
        return suspect.change();
    }

    Collection<OwnGrowth> rows() {
        return rows.values();
    }

    void add(OwnGrowth row) {
        rows.put(row.method(), row);
    }

    void remove(OwnGrowth row) {
        rows.remove(row.method());
    }

    /** Must be called after the rows have changed. */
    void weigh() {
        List<OwnGrowth> open = List.copyOf(rows());
        selfCost = open.stream()
                .map(row -> reach.of(row.test().cost()).getOrDefault(change(), Counts.ZERO))
                .reduce(Counts.ZERO, Counts::plus);
        share = Suspect.brokenMetrics(open)
                .max(Comparator.comparingDouble(metric -> open.stream()
                        .mapToDouble(row -> row.relativeGrowth(metric))
                        .sum()))
                .map(metric -> Suspect.share(selfGrowth(), open, metric))
                .orElse(0.0);
    }

    /** Whether the method's own cost has doubled, or is a notable part of the growth. */
    boolean worksHarder() {
        return !rows.isEmpty() && (share >= NOTABLE_SHARE || hasDoubled(change(), selfGrowth()));
    }

    static boolean hasDoubled(CodeChange change, Counts selfGrowth) {
        long before = change.costBefore().map(Counts::instructions).orElse(0L);
        return before > 0 && selfGrowth.instructions() > Math.max(before, LOOP_INSTRUCTIONS);
    }

    /** An estimate, because the baseline has only the method's total, part of whose growth may belong to rows that pass. */
    private Counts selfGrowth() {
        return suspect.selfGrowth()
                .map(total -> total.combine(selfCost, Math::min))
                .or(() -> change().costBefore().map(selfCost::minus))
                .orElse(change().kind() == CodeChange.Kind.ADDED ? selfCost : Counts.ZERO);
    }

    /**
     * Sets the score. Only the order of scores has a meaning.
     *
     * @param heavierCallee whether it was only edited to call another lead, which works harder
     * @param heavierCaller whether another lead calls it and works harder
     */
    void score(boolean heavierCallee, boolean heavierCaller) {
        // fewer tests run a caller, so it would otherwise look like the better match
        score = heavierCallee ? 0 : correlation() * plausibility(heavierCaller) * activity();
    }

    /** The Ochiai coefficient of fault localisation, without the factor that all suspects share. */
    private double correlation() {
        double grown = rows.size();
        return grown / Math.sqrt(grown + steadyTests);
    }

    /** A weight for what the method itself is seen to do. */
    private double plausibility(boolean heavierCaller) {
        CodeChange change = change();
        // a method in the body of a new loop grows most, but the loop is to blame
        boolean onlyRunsMoreOften = heavierCaller && !change.callsMore() && change.kind() == CodeChange.Kind.CHANGED;
        if (worksHarder() && !onlyRunsMoreOften) {
            return (change.callsMore() ? 2 : 1.5) + Math.min(1, share);
        }
        if (!suspect.ran()) {
            return 0.7;
        }
        if (change.callsMore()) {
            return 1.4;
        }
        return suspect.selfGrowth()
                        .filter(growth -> !growth.any(more -> more > 0))
                        .isPresent()
                ? 0.7
                : 1;
    }

    /** Of two similar suspects, prefers the one that ran more: by 3 % for each factor of ten. */
    private double activity() {
        return 1 + 0.03 * Math.log10(1.0 + selfCost.instructions());
    }

    private static boolean grewAtAll(OwnGrowth row) {
        return !row.grown().isEmpty() || MetricId.standard().stream().anyMatch(metric -> row.growth(metric) > 0);
    }
}
