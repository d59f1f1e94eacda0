package dev.postage.report.verdict.cause;

import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Lists each failing row under the change that best explains its growth. It never changes a verdict. */
final class Blame {
    /** A loop spends most of its work in callees, so even this share of the growth in its own instructions points to it. */
    private static final double NOTABLE_SHARE = 0.01;

    /** One more line doubles a tiny method, so doubling only suggests a loop if it adds this much. */
    private static final long LOOP_INSTRUCTIONS = 10_000;

    private final ChangeReach reach;

    /** The rows without a cause yet, by the changes that may explain them. */
    private final Map<CodeChange, List<OwnGrowth>> open = new LinkedHashMap<>();

    Blame(ChangeReach reach) {
        this.reach = reach;
    }

    /** Adds a failing row, once, with the changes that may explain it. */
    void add(OwnGrowth row, Collection<CodeChange> leads) {
        leads.forEach(
                change -> open.computeIfAbsent(change, key -> new ArrayList<>()).add(row));
    }

    /** The causes of the rows that were added, starting with the one that explains most. */
    List<GrowthCause> causes(Function<CodeChange, Suspect> evidence) {
        List<Suspect> suspects =
                new ArrayList<>(open.keySet().stream().map(evidence).toList());
        List<GrowthCause> causes = new ArrayList<>();
        while (!suspects.isEmpty()) {
            causes.add(blameFirst(ranked(suspects)));
            suspects.removeIf(suspect -> open.get(suspect.change()).isEmpty());
        }
        return List.copyOf(causes);
    }

    private List<CodeChange> ranked(List<Suspect> suspects) {
        List<CodeChange> heavier =
                suspects.stream().filter(this::worksHarder).map(Suspect::change).toList();
        Map<CodeChange, Double> scores = new HashMap<>();
        suspects.forEach(suspect -> scores.put(
                suspect.change(), correlation(suspect) * plausibility(suspect, heavier) * activity(suspect)));
        return suspects.stream()
                .map(Suspect::change)
                .sorted(Comparator.comparing((CodeChange change) -> -scores.get(change))
                        .thenComparing(CodeChange::kind))
                .toList();
    }

    /** The Ochiai coefficient of fault localisation, without the factor that all suspects share. */
    private double correlation(Suspect suspect) {
        double grown = open.get(suspect.change()).size();
        return grown
                / Math.sqrt(grown
                        + suspect.tests().stream()
                                .filter(row -> !row.grewAtAll())
                                .count());
    }

    /** A weight for what the method itself is seen to do. Only the order of the resulting scores has a meaning. */
    private double plausibility(Suspect suspect, List<CodeChange> heavier) {
        CodeChange change = suspect.change();
        if (heavier.stream()
                .anyMatch(callee -> callee.kind() == CodeChange.Kind.CHANGED && change.redirectsTo(callee))) {
            // fewer tests run a caller, so it would otherwise look like the better match
            return 0;
        }
        if (heavier.contains(change) && !onlyRunsMoreOften(change, heavier)) {
            return (change.callsMore() ? 2 : 1.5) + Math.min(1, share(suspect));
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

    /** Whether the method's own cost has doubled, or is a notable part of the growth. */
    private boolean worksHarder(Suspect suspect) {

        return share(suspect) >= NOTABLE_SHARE || hasDoubled(suspect.change(), selfGrowth(suspect));
    }

    static boolean hasDoubled(CodeChange change, Counts selfGrowth) {
        long before = change.costBefore().map(Counts::instructions).orElse(0L);
        return before > 0 && selfGrowth.instructions() > Math.max(before, LOOP_INSTRUCTIONS);
    }

    /** A method in the body of a new loop grows most, but the loop is to blame. */
    private boolean onlyRunsMoreOften(CodeChange change, List<CodeChange> heavier) {
        return !change.callsMore()
                && change.kind() == CodeChange.Kind.CHANGED
                && heavier.stream().anyMatch(caller -> !caller.equals(change) && reach.calls(caller, change.key()));
    }

    /** Of two similar suspects, prefers the one that ran more: by 3 % for each factor of ten. */
    private double activity(Suspect suspect) {
        return 1 + 0.03 * Math.log10(1.0 + selfCost(suspect.change()).instructions());
    }

    /** The part of its rows' growth that happened in the method itself, in the metric that grew most. */
    private double share(Suspect suspect) {
        List<OwnGrowth> rows = open.get(suspect.change());
        return Suspect.brokenMetrics(rows)
                .max(Comparator.comparingDouble(metric -> rows.stream()
                        .mapToDouble(row -> row.relativeGrowth(metric))
                        .sum()))
                .map(metric -> Suspect.share(selfGrowth(suspect), rows, metric))
                .orElse(0.0);
    }

    /** An estimate, because the baseline has only the method's total, part of whose growth may belong to rows that pass. */
    private Counts selfGrowth(Suspect suspect) {
        CodeChange change = suspect.change();
        Counts now = selfCost(change);
        return suspect.selfGrowth()
                .map(total -> total.combine(now, Math::min))
                .or(() -> change.costBefore().map(now::minus))
                .orElse(change.kind() == CodeChange.Kind.ADDED ? now : Counts.ZERO);
    }

    private Counts selfCost(CodeChange change) {
        return open.get(change).stream()
                .map(row -> reach.of(row.test().cost()).getOrDefault(change, Counts.ZERO))
                .reduce(Counts.ZERO, Counts::plus);
    }

    private GrowthCause blameFirst(List<CodeChange> ranked) {
        List<OwnGrowth> grown = open.get(ranked.get(0)).stream()
                .sorted(Comparator.comparingDouble(row -> -row.largestGrowth()))
                .toList();
        Set<MethodKey> names = names(grown);
        List<CodeChange> alternatives = ranked.stream()
                .skip(1)
                .filter(other -> names(open.get(other)).containsAll(names))
                .toList();
        open.values().forEach(rows -> rows.removeIf(row -> names.contains(row.method())));
        return new GrowthCause(
                ranked.get(0), grown.stream().map(OwnGrowth::test).toList(), alternatives);
    }

    private static Set<MethodKey> names(List<OwnGrowth> rows) {
        return rows.stream().map(OwnGrowth::method).collect(Collectors.toSet());
    }
}
