package dev.postage.report.cost.lines;

import dev.postage.report.cost.lines.LineMatcher.Match;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the lines whose cost has changed most, in either direction. A deleted line has no number any more, so the
 * deleted lines of a method are added up under its name.
 */
public final class LineChanges {
    private static final int MAX_LINES = 5;

    /** A line is left out if its change is less than this share of the largest. */
    private static final double MINOR = 0.03;

    /** The totals that changes are weighed against. */
    private final Counts scale;

    private LineChanges(Counts scale) {
        this.scale = scale;
    }

    /**
     * At most five lines with their changes, the largest first.
     *
     * @param before over as many messages as {@code now}
     */
    public static List<LineCost> between(List<RecordedLine> before, List<MeasuredLine> now) {
        Counts later = sum(now.stream().map(MeasuredLine::recorded).toList());
        return new LineChanges(sum(before).combine(later, Math::max)).largest(before, now);
    }

    private static Counts sum(List<RecordedLine> lines) {
        return lines.stream().map(RecordedLine::total).reduce(Counts.ZERO, Counts::plus);
    }

    private List<LineCost> largest(List<RecordedLine> before, List<MeasuredLine> now) {
        List<LineCost> changes = new ArrayList<>();
        // by identity, because a method may have several equal lines
        Set<RecordedLine> matched = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Match match : LineMatcher.match(now, before)) {
            RecordedLine line = match.now().recorded();
            match.before().ifPresent(matched::add);
            changes.add(change(match.now().place(), match.before().orElseGet(line::withoutCost), line));
        }
        Map<String, RecordedLine> deleted = new LinkedHashMap<>();
        before.stream()
                .filter(line -> !matched.contains(line))
                .forEach(line -> deleted.merge(line.method(), line, LineChanges::joined));
        deleted.forEach((method, line) -> changes.add(change(placeOf(method), line, line.withoutCost())));

        double most = changes.stream()
                .mapToDouble(line -> weight(line.counts()))
                .max()
                .orElse(0);
        return changes.stream()
                .filter(line -> weight(line.counts()) > MINOR * most)
                .sorted(Comparator.comparingDouble(line -> -weight(line.counts())))
                .limit(MAX_LINES)
                .toList();
    }

    private static RecordedLine joined(RecordedLine one, RecordedLine other) {
        RecordedLine sum = new RecordedLine(one.method(), "", one.instructions() + other.instructions(), one.actions());
        for (Map.Entry<String, Counts> action : other.actions().entrySet()) {
            sum = sum.plus(action.getKey(), action.getValue());
        }
        return sum;
    }

    private static LineCost placeOf(String method) {
        int dot = method.lastIndexOf('.');
        return LineCost.at(method.substring(0, Math.max(0, dot)), method.substring(dot + 1), "", 0);
    }

    /** Described by the action that has changed most, unless the line's own instructions have changed more. */
    private LineCost change(LineCost place, RecordedLine before, RecordedLine now) {
        String heaviest = Actions.NONE;
        double most = weight(new Counts(now.instructions() - before.instructions(), 0, 0));
        Set<String> actions = new TreeSet<>(before.actions().keySet());
        actions.addAll(now.actions().keySet());
        for (String action : actions) {
            double weight = weight(now.action(action).minus(before.action(action)));
            if (weight > most) {
                heaviest = action;
                most = weight;
            }
        }
        String description = Actions.describe(heaviest);
        boolean gone = !description.isEmpty() && !now.actions().containsKey(heaviest);
        Counts change = now.total().minus(before.total());
        return place.with(gone ? "no longer " + description : description, change.retaining(List.of()));
    }

    private double weight(Counts change) {
        return (double) Math.abs(change.instructions()) / Math.max(1, scale.instructions())
                + (double) Math.abs(change.blocks()) / Math.max(1, scale.blocks())
                + (double) Math.abs(change.bytes()) / Math.max(1, scale.bytes());
    }
}
