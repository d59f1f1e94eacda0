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
        Map<CodeChange, Double> scores = new HashMap<>();
        suspects.forEach(suspect -> scores.put(suspect.change(), correlation(suspect) * plausibility(suspect)));
        return suspects.stream()
                .map(Suspect::change)
                .sorted(Comparator.comparing((CodeChange change) -> -scores.get(change))
                        .thenComparing(CodeChange::kind))
                .toList();
    }

    /** The Ochiai coefficient of fault localisation, without the factor that all suspects share. Large growth counts as several rows. */
    private double correlation(Suspect suspect) {
        double grown = open.get(suspect.change()).stream()
                .mapToDouble(row -> Math.max(1, Math.log(row.largestGrowth()) / Math.log(2)))
                .sum();
        return grown
                / Math.sqrt(grown
                        + suspect.tests().stream()
                                .filter(row -> !row.grewAtAll())
                                .count());
    }

    /** A weight for what the method itself is seen to do. Only the order of the resulting scores has a meaning. */
    private double plausibility(Suspect suspect) {
        CodeChange change = suspect.change();
        double share = share(suspect);
        if (share >= 0.05) {
            return (change.callsMore() ? 2 : 1.5) + Math.min(1, share);
        }
        if (!suspect.ran()) {
            return 0.7;
        }
        if (change.callsMore()) {
            // a new method that does little itself is usually called by a changed one, which is the better place to
            // look
            return change.kind() == CodeChange.Kind.ADDED ? 1.2 : 1.4;
        }
        if (reach.callsNothing(change)) {
            return 0.5;
        }
        return suspect.selfGrowth()
                        .filter(growth -> !growth.any(more -> more > 0))
                        .isPresent()
                ? 0.8
                : 1;
    }

    /** The part of its rows' growth that happened in the method itself, in the broken metric where that is largest. */
    private double share(Suspect suspect) {
        CodeChange change = suspect.change();
        List<OwnGrowth> rows = open.get(change);
        Counts inRows = rows.stream()
                .map(row -> reach.of(row.test().cost()).getOrDefault(change, Counts.ZERO))
                .reduce(Counts.ZERO, Counts::plus);
        // the baseline has only its total, part of whose growth may belong to rows that pass
        Counts grown = suspect.selfGrowth()
                .map(total -> total.combine(inRows, Math::min))
                .or(() -> change.costBefore().map(inRows::minus))
                .orElse(change.kind() == CodeChange.Kind.ADDED ? inRows : Counts.ZERO);
        return Suspect.share(grown, rows);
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
