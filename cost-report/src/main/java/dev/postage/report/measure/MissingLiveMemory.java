package dev.postage.report.measure;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.MetricId;
import dev.postage.report.measure.runner.ScenarioRunner.Start;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds the JVMs that finished measurements need to have retained memory. One JVM cannot give a difference of two heaps, and a series
 * of two runs measures no heap, because its first run is the cold one. The counts of the added JVMs are not used.
 */
record MissingLiveMemory(List<RunSet> measurements) implements RunStrategy {

    /**
     * Whether the verdict may depend on the retained memory that a cost lacks. With a baseline, that is only so if
     * the counts or the program have changed: code can run exactly the same instructions, and still keep more.
     *
     * @param recording whether the cost may become a baseline
     */
    public static boolean isNeeded(Judged judged, boolean recording) {
        return canAdd(judged)
                && ((recording && judged.cost().runs().oneJvm()) || isLimited(judged) || mayDifferFromBaseline(judged));
    }

    /** Whether the cost lacks retained memory, and further JVMs can measure it. */
    public static boolean canAdd(Judged judged) {
        return !hasRetained(judged.cost().metrics())
                && !isImpossible(judged.cost().runs());
    }

    private static boolean isImpossible(RunSet runs) {
        return (runs.oneJvm() && runs.upper().live().isEmpty())
                || runs.uncountedMetrics().keySet().stream()
                                .filter(MissingLiveMemory::isRetained)
                                .count()
                        > 1;
    }

    private static boolean isLimited(Judged judged) {
        return judged.verdict() instanceof Verdict.NotComparable refused
                && refused.obstacles().stream()
                        .anyMatch(obstacle -> obstacle instanceof Verdict.Obstacle.UnmeasuredMetric lack
                                && isRetained(lack.metric()));
    }

    private static boolean mayDifferFromBaseline(Judged judged) {
        Counts now = judged.cost().figures().steady().retaining(List.of());
        // on another platform, the source lines may yet make the cost comparable
        Optional<Recorded> saved =
                judged.build().isPresent() ? judged.baseline().flatMap(Baseline::entry) : judged.comparable();
        if (saved.isEmpty() || !hasRetained(saved.get().figures().metrics())) {
            return false;
        }
        PlatformChange change = new PlatformChange(
                saved.get().fingerprint(), judged.cost().runs().fingerprint());
        return !change.hasSameProgram()
                || !saved.get().figures().steady().retaining(List.of()).equals(now);
    }

    private static boolean hasRetained(List<MetricId> metrics) {
        return metrics.stream().anyMatch(metric -> metric.type().isRetained());
    }

    private static boolean isRetained(String label) {
        return hasRetained(MetricId.parse(label).stream().toList());
    }

    @Override
    public Step next(List<Run> made) throws RunException {
        List<RunSet> completed = new ArrayList<>();
        int used = 0;
        for (RunSet measurement : measurements) {
            RunSet runs = measurement;
            for (Run run : lacking(measurement).toList()) {
                if (used == made.size()) {
                    return new Next(run.n(), Start.FRESH, true);
                }
                runs = runs.withLiveMemoryOf(made.get(used++));
            }
            completed.add(runs);
        }
        return new Done(completed, used);
    }

    @Override
    public int expectedRuns() {
        return (int) measurements.stream().flatMap(MissingLiveMemory::lacking).count();
    }

    private static Stream<Run> lacking(RunSet runs) {
        return Stream.of(runs.lower(), runs.upper()).filter(run -> run.live().isEmpty());
    }
}
