package dev.postage.report.baseline;

import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Measure;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Observations;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Merges a new measurement into an existing entry so that a diff of the file shows only real changes. Without this,
 * every save would change it: each JVM starts a little differently, and some costs vary.
 *
 * @param earlier the entry in the file
 * @param now what was measured
 */
record EntryUpdate(Recorded earlier, Recorded now) {
    /** Whole runs that differ by no more than one part in this many count as unchanged. */
    private static final long TOLERANCE = 1_000;

    /** The entry to save. It always has the metrics and default limits of the new measurement. */
    Recorded merged() {
        Figures before = earlier.figures();
        Figures after = now.figures();
        if (before.messages() != after.messages()
                || !sameConditions()
                || earlier.fingerprint().entries().containsKey(Fingerprint.SAVED_BY)
                || earlier.declaredToVary() != now.declaredToVary()) {
            return now;
        }
        boolean same = before.metrics().equals(after.metrics()) && sameSteadyCost();
        Figures figures = new Figures(
                after.messages(),
                same ? before.steady() : after.steady(),
                unlessClose(before.cold(), after.cold()),
                same ? unlessClose(before.run(), after.run()) : after.run(),
                after.metrics());
        // an exact cost has the same methods as before, but the new measurement knows all of them by name
        Recorded detailed = same && !isExact(now) ? earlier : now;
        return new Recorded(
                figures,
                now.coverage(),
                same ? earlier.fingerprint().with(alwaysRenewed()) : now.fingerprint(),
                detailed.methods(),
                detailed.types(),
                same ? earlier.spread() : now.spread(),
                now.defaultLimits());
    }

    /** Whether an entry of a fingerprint describes the program or the agent's release, which no comparison depends on. */
    static boolean isIncidental(String name) {
        return name.startsWith(Fingerprint.PROGRAM) || name.equals(Fingerprint.AGENT_VERSION);
    }

    /** What is recorded about the program even if its cost is the same. */
    private Map<String, String> alwaysRenewed() {
        Map<String, String> entries = new TreeMap<>(now.fingerprint().entries());
        entries.keySet().retainAll(Set.of(Fingerprint.PACKAGES, Observations.DATE));
        return entries;
    }

    private boolean sameConditions() {
        return earlier.fingerprint().differencesTo(now.fingerprint()).stream()
                .allMatch(difference -> isIncidental(difference.name()));
    }

    private boolean sameSteadyCost() {
        if (isExact(earlier) && isExact(now)) {
            return earlier.figures().steady().equals(now.figures().steady()) && earlier.summarizes(now);
        }
        return now.figures().metrics().stream()
                .map(Measure::steady)
                .allMatch(measure -> earlier.movedTo(now, measure) == 0
                        // otherwise every later comparison would report growth
                        && now.lowest(measure).difference()
                                <= earlier.highest(measure).difference());
    }

    private static boolean isExact(Recorded entry) {
        return entry.spread().lowest().equals(entry.spread().highest());
    }

    private static Counts unlessClose(Counts before, Counts after) {
        return before.combine(after, (was, is) -> Math.abs(is - was) <= was / TOLERANCE ? was : is);
    }
}
