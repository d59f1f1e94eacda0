package dev.postage.report.cost.lines;

import dev.postage.report.runs.Counts;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The lines of a baseline from another platform, at this platform's prices: an unchanged line runs as often as it did
 * then, and each of its calls costs what it does now.
 *
 * @param lines all lines of the baseline
 * @param growth what new, edited and removed lines add, and those that run more or less often
 * @param replaced what the edited and removed lines cost, which can only be known at the old prices
 * @param edited whether any line is new, edited or removed
 */
public record RepricedLines(List<RecordedLine> lines, Counts growth, Counts replaced, boolean edited) {

    /** Pairs the lines of a baseline with those that run now. */
    public static RepricedLines of(List<RecordedLine> before, List<MeasuredLine> now) {
        // by identity, because a method may have several equal lines
        IdentityHashMap<RecordedLine, RecordedLine> unchanged = new IdentityHashMap<>();
        for (LineMatcher.Match match : LineMatcher.match(now, before)) {
            match.before()
                    .filter(_ -> !match.changed())
                    .ifPresent(line ->
                            unchanged.put(line, repriced(line, match.now().recorded())));
        }
        List<RecordedLine> lines =
                before.stream().map(line -> unchanged.getOrDefault(line, line)).toList();
        return new RepricedLines(
                lines,
                total(now.stream().map(MeasuredLine::recorded)).minus(total(lines.stream())),
                total(before.stream().filter(line -> !unchanged.containsKey(line))),
                unchanged.size() < Math.max(before.size(), now.size()));
    }

    private static RecordedLine repriced(RecordedLine before, RecordedLine now) {
        double runs = (double) before.instructions() / now.instructions();
        SortedMap<String, Counts> actions = new TreeMap<>(now.actions());
        actions.replaceAll((_, cost) -> cost.map(value -> Math.round(runs * value)));
        return new RecordedLine(before.method(), before.digest(), before.instructions(), actions);
    }

    private static Counts total(Stream<RecordedLine> lines) {
        return lines.map(RecordedLine::total).reduce(Counts.ZERO, Counts::plus);
    }
}
