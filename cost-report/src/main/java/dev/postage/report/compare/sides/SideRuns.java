package dev.postage.report.compare.sides;

import dev.postage.report.compare.sides.SideMeter.Task;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.console.Session;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the runs of either side of a comparison, so that a case does the same number of messages on both. Not thread-safe. */
final class SideRuns {
    private final SideMeter meter;
    private final Function<Side, RunSeries> series;
    private final List<ScopedLimit> limits;
    private final BiFunction<Cost, List<Limit>, Judged> judge;
    private final Map<String, Long> operations = new HashMap<>();

    /** @param judge gives the verdict on a benchmark's cost, with its own limits */
    SideRuns(
            SideMeter meter,
            Function<Side, RunSeries> series,
            List<ScopedLimit> limits,
            BiFunction<Cost, List<Limit>, Judged> judge) {
        this.meter = meter;
        this.series = series;
        this.limits = limits;
        this.judge = judge;
    }

    /**
     * Counts the cases with these names.
     *
     * @param excused the benchmarks whose failure would only be a note, so that their output is of no interest
     */
    Report count(Side side, Predicate<String> names, Predicate<String> excused)
            throws LaunchException, IOException, InterruptedException {
        return measure(side.where(each -> names.test(each.name())), series.apply(side), plan -> plan, excused);
    }

    /** From now on, a benchmark runs no more operations than this cost has. */
    void keepLength(Cost cost) {
        operations.merge(cost.scenario().name(), cost.figures().messages(), Math::min);
    }

    /**
     * Each side chooses the length of a benchmark by its own counts, because the other side's could exceed the budget many
     * times over. This repeats those that the other side has made shorter.
     */
    Report shortened(Side side, Report counted) throws LaunchException, IOException, InterruptedException {
        Set<String> tooLong = counted.judged().stream()
                .filter(judged -> judged.cost().figures().messages() > operations.get(judged.scenario()))
                .filter(judged -> BenchmarkCase.of(side.caseOf(judged.cost()).plan())
                        .filter(BenchmarkCase::choosesLength)
                        .isPresent())
                .map(Judged::scenario)
                .collect(Collectors.toSet());
        if (tooLong.isEmpty()) {
            return counted;
        }
        Map<String, ScenarioResult> results = new LinkedHashMap<>();
        Stream.of(counted, count(side, tooLong::contains, _ -> false))
                .flatMap(report -> report.results().stream())
                .forEach(result -> results.put(result.scenario(), result));
        return new Report(List.copyOf(results.values()), false);
    }

    /** Runs that explain a cost are slower than those that count it, so they get at least a program's time limit. */
    <T> T rerun(Side side, Cost cost, int runs, Task<T> task)
            throws LaunchException, IOException, InterruptedException {
        Duration limit =
                Collections.max(List.of(side.configuration().defaults().timeLimit(), Session.PROGRAM_TIME_LIMIT));
        meter.session().step("finding the lines in " + side.name());
        return meter.run(side.producing(List.of(cost)), limit, (engine, progress) -> {
            progress.begins(runs);
            return task.run(engine, progress);
        });
    }

    /** Activates a side and measures all its cases, with these runs and a change to each plan. */
    Report measure(Side side, RunSeries runs, UnaryOperator<ScenarioPlan> change)
            throws LaunchException, IOException, InterruptedException {
        return measure(side, runs, change, _ -> false);
    }

    private Report measure(Side side, RunSeries runs, UnaryOperator<ScenarioPlan> change, Predicate<String> excused)
            throws LaunchException, IOException, InterruptedException {
        if (side.cases().isEmpty()) {
            side.activation().run();
            return new Report(List.of(), false);
        }
        // a benchmark gets further JVMs only if its verdict is open, so the engine has to know its limits
        boolean gated = BenchmarkCase.isOne(side.cases().getFirst().plan());
        Function<ConfiguredScenario, PlannedScenario> planner = each -> new PlannedScenario(
                each.scenario(), change.apply(plan(each)), gated ? each.limits() : List.of(), List.of());
        meter.session().step("measuring " + (gated ? "the benchmarks of " : "") + side.name());
        Judge forMetrics = new Judge(Optional.empty(), limits);
        return meter.run(side, side.configuration().defaults().timeLimit(), (engine, progress) -> {
            progress.quoteOnly(name -> !gated || !excused.test(name));
            Request request = side.selection().request(planner, runs, Optional.empty(), forMetrics, false);
            return engine.report(request, gated ? judge : Judge.withoutBaseline()::judge, progress);
        });
    }

    /** The plan that repeats the measurement of a cost. */
    ScenarioPlan plan(Side side, Cost cost) {
        return plan(side.caseOf(cost)).withMetrics(MetricId.requested(cost.metrics()));
    }

    /** Once both sides have been counted, a benchmark keeps the smaller number of operations. */
    private ScenarioPlan plan(ConfiguredScenario scenario) {
        ScenarioPlan own = scenario.planned().plan();
        ScenarioPlan plan =
                meter.session().timed(scenario.clock().map(own::timed).orElse(own));
        return Optional.ofNullable(operations.get(scenario.name()))
                .map(fewest -> BenchmarkCase.following(plan, fewest))
                .orElse(plan);
    }
}
