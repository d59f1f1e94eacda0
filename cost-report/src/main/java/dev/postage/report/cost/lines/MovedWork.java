package dev.postage.report.cost.lines;

import dev.postage.report.cost.lines.LineMatcher.Match;
import dev.postage.report.runs.Counts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Follows calls and allocations from one line to another. A refactoring that extracts a method or splits a statement creates new
 * lines, which have not grown by what they merely take over from edited or deleted ones.
 */
final class MovedWork {
    private final List<Match> lines;

    /** By action, the cost that edited and deleted lines have in the baseline but not in this run. */
    private final Map<String, Counts> released = new HashMap<>();

    private MovedWork(List<Match> lines) {
        this.lines = new ArrayList<>(lines);
    }

    /**
     * The same lines in the same order, each with the work that it has taken over.
     *
     * @param deleted the lines of the baseline that match no present line
     */
    static List<Match> follow(List<Match> lines, List<RecordedLine> deleted) {
        MovedWork work = new MovedWork(lines);
        deleted.forEach(line -> line.actions().forEach(work::release));
        lines.stream().filter(Match::changed).forEach(work::releaseSavings);
        work.released.forEach(work::handOver);
        return work.lines;
    }

    private void releaseSavings(Match line) {
        for (String action : line.past().actions().keySet()) {
            release(action, savings(line, action));
        }
    }

    private void release(String action, Counts counts) {
        released.merge(action, counts, Counts::plus);
    }

    /** If several lines do more of an action, it has most likely moved to the one whose growth is closest to it. */
    private void handOver(String action, Counts counts) {
        List<Integer> candidates = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).now().recorded().actions().containsKey(action)
                        && lines.get(i).changed())
                .boxed()
                .sorted(Comparator.comparingLong(i -> distance(lines.get(i).growthOf(action), counts)))
                .toList();
        Counts rest = counts;
        for (int i : candidates) {
            Counts taken = lines.get(i).growthOf(action).positivePart().combine(rest, Math::min);
            lines.set(i, lines.get(i).inheriting(action, taken));
            rest = rest.minus(taken);
        }
        takeFromDonors(action, counts.minus(rest));
    }

    /** Work that has moved is no saving of the line that it left, where it could hide a new cost. */
    private void takeFromDonors(String action, Counts moved) {
        Counts rest = moved;
        for (int i = 0; i < lines.size(); i++) {
            Match line = lines.get(i);
            if (line.changed() && line.past().actions().containsKey(action)) {
                Counts given = savings(line, action).combine(rest, Math::min);
                lines.set(i, line.inheriting(action, Counts.ZERO.minus(given)));
                rest = rest.minus(given);
            }
        }
    }

    private static Counts savings(Match line, String action) {
        return line.growthOf(action).map(value -> Math.max(0, -value));
    }

    private static long distance(Counts one, Counts other) {
        return Math.abs(one.instructions() - other.instructions()) + Math.abs(one.bytes() - other.bytes());
    }
}
