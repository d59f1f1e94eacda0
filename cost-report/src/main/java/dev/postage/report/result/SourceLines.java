package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Leaks;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.Gain;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.overall.ScenarioNotices;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cost of a scenario by the code that asked for it. All counts are totals over the messages of the steady cost.
 *
 * @param culprits the lines responsible for a broken limit
 * @param costliest the lines that cost most in each metric, and those that pay for waste
 * @param ownersByCaller the cost by owner, with the work of the JDK charged to its callers
 * @param missing why there are no lines, now or in the baseline
 * @param leaks what holds the retained memory; empty unless a limit on it is broken
 * @param startup the lines responsible for a cold start that has a notice, or that broke a limit along with the steady
 *     cost
 * @param advice the work that could be avoided, most expensive first
 * @param methods all lines of the methods that matter, the most important method first
 * @param gain after a notable gain, the lines that have changed most, with their changes
 * @param ignoresDate whether the program read the date, but neither in these lines nor to learn what day it is
 */
public record SourceLines(
        Culprits culprits,
        List<LineCost> costliest,
        Map<String, Counts> ownersByCaller,
        @JsonUnwrapped Missing missing,
        Optional<Leaks> leaks,
        Optional<Culprits> startup,
        @OmittedIfEmpty List<Waste> advice,
        @OmittedIfEmpty List<MethodLines> methods,
        @OmittedIfEmpty List<LineCost> gain,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean ignoresDate) {
    private static final int MAX_BY_STANDARD_METRIC = 10;
    private static final int MAX_BY_OTHER_METRIC = 3;

    /** A line with no more than one part in 1,000, such as a closing brace, is not expensive in any program. */
    private static final long NEGLIGIBLE = 1_000;

    /**
     * The lines that a scenario lacks.
     *
     * @param oldBaseline whether it is compared with a baseline that has none
     * @param problem why its own could not be measured
     */
    public record Missing(boolean oldBaseline, Optional<String> problem) {}

    /** Empty unless the lines were measured, or that was tried. */
    static Optional<SourceLines> of(Judged judged) {
        LineCosts lines = judged.cost().lines();
        if (lines.equals(LineCosts.NONE)) {
            return Optional.empty();
        }
        Culprits culprits = Culprits.of(judged);
        List<LineCost> costliest = costliest(judged.cost());
        boolean oldBaseline = judged.comparable()
                .filter(before -> before.breakdown().lines().isEmpty())
                .isPresent();
        return Optional.of(new SourceLines(
                culprits,
                costliest,
                lines.steady().owners(),
                new Missing(oldBaseline, lines.problem()),
                lines.inefficiencies().leaks(),
                startup(judged),
                lines.inefficiencies().waste(),
                MethodLines.of(judged, culprits, costliest),
                Gain.metric(judged).isPresent()
                        ? Gain.lines(judged.comparable().orElseThrow(), judged.cost())
                        : List.of(),
                DateUse.isIncidental(judged.cost())));
    }

    private static Optional<Culprits> startup(Judged judged) {
        List<MetricId> metrics =
                new ArrayList<>(Culprits.mayExplain(judged) ? Culprits.brokenAtStartup(judged) : List.of());
        metrics.addAll(ScenarioNotices.grownAtStartup(judged));
        return Optional.of(Culprits.atStartup(judged, metrics))
                .filter(found -> !found.lines().isEmpty());
    }

    private static List<LineCost> costliest(Cost cost) {
        List<LineCost> all = cost.lines().lines().stream()
                // an allocation takes few instructions, and should still describe its line
                .map(line -> line.cost(counts -> counts.instructions() + counts.bytes()))
                .map(line -> line.onPath(
                        List.of(),
                        Stream.ofNullable(
                                        cost.lines().inefficiencies().hotSpots().get(line.position()))
                                .toList()))
                .toList();
        Set<String> wasteful = cost.lines().inefficiencies().waste().stream()
                .map(waste -> waste.payer().position())
                .collect(Collectors.toSet());
        Stream<LineCost> largest = cost.metrics().stream()
                .flatMap(metric -> all.stream()
                        .filter(line -> metric.of(line.counts())
                                > Math.max(0, metric.of(cost.figures().steady()) / NEGLIGIBLE))
                        .sorted(Comparator.comparingLong(line -> -metric.of(line.counts())))
                        .limit(metric instanceof Metric ? MAX_BY_STANDARD_METRIC : MAX_BY_OTHER_METRIC));
        return Stream.concat(largest, all.stream().filter(line -> wasteful.contains(line.position())))
                .distinct()
                .sorted(Comparator.comparingLong(line -> -line.counts().instructions()))
                .toList();
    }
}
