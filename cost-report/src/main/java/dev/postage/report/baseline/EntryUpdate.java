package dev.postage.report.baseline;

import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Observations;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Puts a new measurement in the place of an earlier one so that only those lines of the file change whose cost has: each JVM starts a
 * little differently, and numbers that vary are others each time.
 *
 * @param earlier what the file has
 * @param now what was measured
 */
record EntryUpdate(Recorded earlier, Recorded now) {
    /** Whole runs that are this close are taken for the same: a thousandth. */
    private static final long CLOSE = 1_000;

    Recorded recorded() {
        Figures before = earlier.figures();
        Figures after = now.figures();
        if (before.messages() != after.messages()
                || !sameConditions()
                || earlier.declaredToVary() != now.declaredToVary()) {
            return now;
        }
        boolean same = isSame();
        Figures figures = new Figures(
                after.messages(),
                same ? before.steady() : after.steady(),
                close(before.cold(), after.cold()),
                same ? close(before.run(), after.run()) : after.run());
        if (!same) {
            return new Recorded(figures, now.coverage(), now.fingerprint(), now.methods(), now.types(), now.spread());
        }
        // an exact cost has the same methods, of which more may be known now
        Recorded known = isExact(now) ? now : earlier;
        Fingerprint conditions = earlier.fingerprint().with(alwaysRenewed());
        return new Recorded(figures, now.coverage(), conditions, known.methods(), known.types(), earlier.spread());
    }

    /** What is recorded about the program even if its cost is the same. */
    private Map<String, String> alwaysRenewed() {
        Map<String, String> entries = new TreeMap<>(now.fingerprint().entries());
        entries.keySet().retainAll(Set.of(Fingerprint.PACKAGES, Observations.DATE));
        return entries;
    }

    /** The program and the release of the agent are no conditions, and are kept as they were with a cost that is. */
    private boolean sameConditions() {
        return earlier.fingerprint().differencesTo(now.fingerprint()).stream()
                .allMatch(difference -> difference.name().startsWith(Fingerprint.PROGRAM)
                        || difference.name().equals(Fingerprint.AGENT_VERSION));
    }

    private boolean isSame() {
        if (isExact(earlier) && isExact(now)) {
            return earlier.figures().steady().equals(now.figures().steady())
                    && earlier.methods().equals(earlier.methodsLikeThese(now.methods()))
                    && earlier.types().equals(earlier.typesLikeThese(now.types()));
        }
        return Stream.of(Metric.values())
                .map(metric -> new Measure(Phase.STEADY, metric))
                .allMatch(measure -> earlier.movedTo(now, measure) == 0
                        // else every later comparison would find that it has grown
                        && now.lowest(measure).difference()
                                <= earlier.highest(measure).difference());
    }

    private static boolean isExact(Recorded recorded) {
        return recorded.spread().lowest().equals(recorded.spread().highest());
    }

    private static Counts close(Counts before, Counts after) {
        return new Counts(
                close(before.instructions(), after.instructions()),
                close(before.blocks(), after.blocks()),
                close(before.bytes(), after.bytes()));
    }

    private static long close(long before, long after) {
        return Math.abs(after - before) <= before / CLOSE ? before : after;
    }
}
