package dev.postage.report.baseline;

import static dev.postage.report.runs.NoiseThresholds.BUILT_IN_NOISE_PERCENT;
import static dev.postage.report.runs.NoiseThresholds.RARE_ITEM_FACTOR;
import static dev.postage.report.runs.NoiseThresholds.WHOLE_RUN_DIVISOR;

import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.size.Scaling;
import dev.postage.report.runs.CompiledCode;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Libraries;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.runs.Tally;
import dev.postage.report.runs.TimeEstimate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges a new measurement into an existing entry so that a diff of the file shows only real changes. Without this,
 * every save would change it: each JVM starts a little differently, and some costs vary.
 *
 * @param earlier the entry in the file
 * @param now what was measured
 */
record EntryUpdate(Recorded earlier, Recorded now) {
    /** What is recorded about the program even if its cost is the same. */
    static final Set<String> ALWAYS_RENEWED = Set.of(
            Fingerprint.PACKAGES,
            PlatformChange.PROGRAM_DIGEST,
            PlatformChange.ARGUMENTS_DIGEST,
            Libraries.VERSIONS,
            StoredMetadata.DATE,
            StoredMetadata.WORKLOAD,
            Fingerprint.JDK_CLASSES,
            Fingerprint.INSIDE_RAN,
            StoredMetadata.SOCKET_OPTIONS,
            Fingerprint.TEST_INPUTS,
            StoredMetadata.TEST_SHARED);

    /** The same for what a new measurement may lack. */
    static final Set<String> RENEWED_OR_REMOVED = Stream.concat(
                    Stream.of(StoredMetadata.GATE), CompiledCode.Stored.ENTRIES.stream())
            .collect(Collectors.toUnmodifiableSet());

    /** The entry to save. It always has the metrics and default limits of the new measurement. */
    Recorded merged() {
        Figures before = earlier.figures();
        Figures after = now.figures();
        if (before.messages() != after.messages()
                || !earlier.metadata().changedConditions(now.metadata()).isEmpty()
                || !earlier.scaling().map(Scaling::sizes).equals(now.scaling().map(Scaling::sizes))
                || earlier.isFromOtherRelease(now.fingerprint())
                || earlier.declaredToVary() != now.declaredToVary()) {
            return now;
        }
        boolean same = sameMetrics()
                && sameOwnCode()
                && sameSteadyCost()
                && MetricLines.builtIn(now).stream().allMatch(this::isUnchanged)
                && sameTime();
        Figures figures = new Figures(
                after.messages(),
                same ? before.steady() : after.steady(),
                wholeRun(before.cold(), after.cold()),
                same ? wholeRun(before.run(), after.run()) : after.run(),
                after.metrics());
        if (!same) {
            return new Recorded(
                    figures, now.spread(), now.scaling(), now.breakdown(), now.scope(), now.defaultLimits());
        }
        Optional<Scaling> scaling = CurveNoise.explains(earlier, now) ? earlier.scaling() : now.scaling();
        RecordedScope scope = now.scope().with(keptMetadata());
        return new Recorded(figures, earlier.spread(), scaling, keptBreakdown(), scope, now.defaultLimits());
    }

    /** What to save of a cost that has not changed. */
    private RecordedBreakdown keptBreakdown() {
        // an exact cost has the same methods as before, but the new measurement knows all of them by name
        boolean sameMethods = isExact(now)
                && earlier.breakdown().prices().equals(now.breakdown().prices())
                && earlier.summarizes(now);
        RecordedBreakdown detailed = sameMethods ? now.breakdown() : earlier.breakdown();
        // the same total may be spread over the messages in another way, but counts that vary always are
        boolean keepsMessages = !isExact(now) && earlier.breakdown().messages().isPresent();
        return detailed.withLines(
                        sameLines()
                                ? earlier.breakdown().lines()
                                : now.breakdown().lines())
                .withMessages((keepsMessages ? earlier : now).breakdown().messages());
    }

    /**
     * Whether the saved source lines are still current. An edit that costs nothing still changes the lines, or a later
     * failure would be blamed on it.
     */
    private boolean sameLines() {
        return now.breakdown().lines().isEmpty() || code(earlier).equals(code(now));
    }

    private static List<String> code(Recorded entry) {
        return entry.breakdown().lines().stream()
                .map(line -> line.method() + " " + line.digest())
                .toList();
    }

    private RunMetadata keptMetadata() {
        Map<String, String> renewed = StoredMetadata.write(now.metadata());
        renewed.keySet().removeIf(name -> !ALWAYS_RENEWED.contains(name) && !RENEWED_OR_REMOVED.contains(name));
        Map<String, String> entries = StoredMetadata.write(earlier.metadata());
        entries.keySet().removeAll(RENEWED_OR_REMOVED);
        entries.putAll(renewed);
        return StoredMetadata.read(entries);
    }

    /** Whether both would list the same methods and types by name. Otherwise the earlier lines do not fit the new prefixes. */
    private boolean sameOwnCode() {
        OwnCode before = OwnCode.of(earlier.fingerprint());
        OwnCode after = OwnCode.of(now.fingerprint());
        return Stream.concat(now.methods().keySet().stream().map(MethodKey::className), now.types().keySet().stream())
                .allMatch(name -> before.contains(name) == after.contains(name));
    }

    private boolean sameMetrics() {
        return earlier.figures().metrics().equals(now.figures().metrics());
    }

    /** In the metrics that decide exactness. */
    private boolean sameSteadyCost() {
        if (isExact(earlier) && isExact(now)) {
            Counts before = earlier.figures().steady().exactPart();
            return before.equals(now.figures().steady().exactPart())
                    && withExactMethods(earlier).summarizes(withExactMethods(now));
        }
        return now.figures().metrics().stream()
                .filter(metric -> !metric.type().isBuiltIn())
                .map(Measure::steady)
                .allMatch(measure -> earlier.movedTo(now, measure) == 0
                        // otherwise every later comparison would report growth
                        && now.lowest(measure).difference()
                                <= earlier.highest(measure).difference());
    }

    private static Recorded withExactMethods(Recorded entry) {
        Tally tally = new Tally(entry.figures().steady(), entry.methods(), entry.types());
        return entry.with(tally.exactPart().methods(), entry.types());
    }

    /** Whether a built-in metric and its items differ by no more than noise. */
    private boolean isUnchanged(MetricId metric) {
        Measure measure = Measure.steady(metric);
        // even a rare wait can break a default limit, so saving has to accept it
        boolean waitsMore =
                metric.type().isWaiting() && now.lowest(measure).compareTo(earlier.highestExpected(measure)) > 0;
        if (waitsMore || earlier.movedTo(now, measure) != 0) {
            return false;
        }
        Map<String, Long> before = MetricLines.items(earlier, metric);
        Map<String, Long> after = MetricLines.items(now, metric);
        if (Noise.isExact(earlier, metric) && Noise.isExact(now, metric)) {
            return before.equals(after);
        }
        return keepsMainItems(before, after, metric) && keepsMainItems(after, before, metric);
    }

    /**
     * Whether the saved time estimate is still current. Exact quantities are saved however little they moved, because
     * the user's own limit on time may be that tight.
     */
    private boolean sameTime() {
        MetricId time = MetricId.time();
        boolean exact = Noise.isExact(earlier, time) && Noise.isExact(now, time);
        return exact
                ? TimeEstimate.quantities(earlier.figures().steady())
                        .equals(TimeEstimate.quantities(now.figures().steady()))
                : earlier.movedTo(now, Measure.steady(time)) == 0;
    }

    /** Whether the others have all the frequent items. Rare items may come and go. */
    private boolean keepsMainItems(Map<String, Long> items, Map<String, Long> others, MetricId metric) {
        long rare = RARE_ITEM_FACTOR * Noise.over(now.figures().messages(), metric);
        return items.entrySet().stream().allMatch(item -> item.getValue() <= rare || others.containsKey(item.getKey()));
    }

    private static boolean isExact(Recorded entry) {
        return !entry.spread().affectsExactness();
    }

    /** The built-in metrics of a whole run are renewed together, and only if the run has changed. */
    private Counts wholeRun(Counts before, Counts after) {
        Counts exact = unlessClose(before.exactPart(), after.exactPart());
        boolean same = sameMetrics()
                && exact.equals(before.exactPart())
                && MetricLines.builtIn(now).stream()
                        .filter(metric -> !metric.type().isWaiting())
                        .allMatch(metric -> Math.abs(metric.of(after) - metric.of(before))
                                <= metric.of(before) * BUILT_IN_NOISE_PERCENT / 100);
        return exact.plus((same ? before : after).builtInPart());
    }

    private static Counts unlessClose(Counts before, Counts after) {
        return before.combine(after, (was, is) -> Math.abs(is - was) <= was / WHOLE_RUN_DIVISOR ? was : is);
    }
}
