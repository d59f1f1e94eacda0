package dev.postage.report.compare.sides;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.compare.methods.ScenarioMethods;
import dev.postage.report.compare.sides.SideMeter.Task;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.LineRun;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.StoppedException;
import dev.postage.report.measure.heap.LeakFinder;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.verdict.BlockedTimeCheck;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures and judges two commits or releases, explains what grew from both call trees, and checks blocked time.
 * Every step visits the earlier side first, so the later one stays active. For one use on one thread.
 */
public final class TwoSides {
    /** Lines take two more JVMs each, and one regression tends to fail many cases. The rest still name methods. */
    private static final int MAX_WITH_LINES = 10;

    /** The table of changed methods may ask for the lines of one case in this many, rounded up. */
    private static final int CASES_PER_TABLE_RUN = 10;

    private final Function<Side, RunSeries> series;
    private final Side before;
    private final Side after;
    private final List<ScopedLimit> limits;
    private final Map<String, Cost> earlier = new HashMap<>();
    private final SideRuns runs;

    /** The results of both sides. Only the later side's verdicts mean anything. */
    public record Reports(Report before, Report after) {}

    /** @param limits the limits of the command line, which apply in addition to those of the cases */
    public TwoSides(
            SideMeter meter, Function<Side, RunSeries> series, Side before, Side after, List<ScopedLimit> limits) {
        this.runs = new SideRuns(meter, series, limits, this::judge);
        this.series = series;
        this.before = before;
        this.after = after;
        this.limits = limits;
    }

    /**
     * Measures and compares the cases that the rounds admit. A program that fails is a result.
     *
     * @param packages the packages whose lines are charged; empty for the program's own
     * @throws LaunchException if a side cannot be activated, or fails while blocked time is being confirmed
     */
    public Reports compare(List<String> packages, Rounds rounds)
            throws LaunchException, IOException, InterruptedException {
        List<ScenarioResult> old = new ArrayList<>();
        List<ScenarioResult> now = new ArrayList<>();
        List<String> waiting = new ArrayList<>(after.selection().names());
        // cases that only the earlier side has are measured with the first round
        Set<String> others = new HashSet<>(before.selection().names());
        waiting.forEach(others::remove);
        while (!waiting.isEmpty()) {
            Set<String> round = Set.copyOf(rounds.next(List.copyOf(waiting)));
            if (round.isEmpty()) {
                break;
            }
            Reports counted = count(name -> round.contains(name) || others.contains(name), rounds);
            old.addAll(counted.before().results());
            now.addAll(counted.after().results());
            waiting.removeAll(round);
            others.clear();
        }
        after.activation().run();
        Map<String, Judged> judged = conclude(costs(new Report(now, false)), packages);
        now.replaceAll(result -> result instanceof Judged ? judged.get(result.scenario()) : result);
        return new Reports(new Report(old, false), new Report(now, false));
    }

    private Reports count(Predicate<String> names, Rounds rounds)
            throws LaunchException, IOException, InterruptedException {
        Report old = runs.count(before, names, _ -> true);
        earlier.putAll(costs(old));
        Report now;
        try {
            now = runs.count(after, names, failed(old)::contains);
        } catch (StoppedException e) {
            rounds.counted(old.results(), verdicts(e.report()));
            throw e;
        }
        Stream.of(old, now)
                .flatMap(report -> report.judged().stream())
                .map(Judged::cost)
                .forEach(runs::keepLength);
        old = runs.shortened(before, old);
        earlier.putAll(costs(old));
        now = runs.shortened(after, now);
        rounds.counted(old.results(), verdicts(now));
        return new Reports(old, now);
    }

    private static Set<String> failed(Report report) {
        return report.results().stream()
                .filter(Failed.class::isInstance)
                .map(ScenarioResult::scenario)
                .collect(Collectors.toSet());
    }

    private List<ScenarioResult> verdicts(Report counted) {
        return counted.results().stream()
                .map(result -> result instanceof Judged done ? judge(done.cost(), after.limitsOf(done.cost())) : result)
                .toList();
    }

    /**
     * Adds the results of {@link #compare(List, Rounds)} to the table of changed methods, measuring a few more by line.
     *
     * @return the results without their waste, because the table has the advice on changed lines
     */
    public Reports tabulate(Reports reports, ScenarioMethods table)
            throws LaunchException, IOException, InterruptedException {
        Function<Judged, Optional<Cost>> sameWork = judged -> earlier(judged.scenario())
                .filter(_ -> judged.comparable().isPresent() && !table.edited().contains(judged.scenario()))
                .filter(old -> workOf(before, old).equals(workOf(after, judged.cost())));
        Predicate<Judged> lacksLines = judged -> series.apply(after).lines() != LineRun.ALWAYS
                && judged.cost().lines().lines().isEmpty()
                && judged.cost().lines().problem().isEmpty();
        List<Judged> cases = new ArrayList<>(reports.after().judged());
        cases.sort(Comparator.comparing(lacksLines::test)
                .thenComparingDouble(judged -> -ScenarioMethods.movement(sameWork.apply(judged), judged.cost())));
        int repeated = 0;
        for (Judged judged : cases) {
            Optional<Cost> old = sameWork.apply(judged);
            Cost now = judged.cost();
            if (lacksLines.test(judged)
                    && repeated * CASES_PER_TABLE_RUN < cases.size()
                    && table.needsLines(old, now)) {
                repeated++;
                old = old.isPresent() ? Optional.of(withOwnLines(before, old.get())) : old;
                now = withOwnLines(after, now);
            }
            table.add(old, now);
        }
        List<ScenarioResult> results = new ArrayList<>(reports.after().results());
        results.replaceAll(result -> result instanceof Judged judged
                ? judged.withLines(judged.cost().lines().withWaste(List.of()))
                : result);
        return new Reports(reports.before(), new Report(results, false));
    }

    /** The settings that decide how much work a case does. */
    private static List<Object> workOf(Side side, Cost cost) {
        ScenarioPlan plan = side.caseOf(cost).plan().atLargestSize();
        return List.of(
                cost.figures().messages(), plan.program().classPath().java().arguments(), plan.sizes(), plan.load());
    }

    private Cost withOwnLines(Side side, Cost cost) throws LaunchException, IOException, InterruptedException {
        ScenarioPlan plan = runs.plan(side, cost).atLargestSize();
        return cost.withLines(runs.rerun(
                side,
                cost,
                1,
                (engine, progress) -> engine.lines(plan, cost, ownCode(cost), Owners.standard(), progress)));
    }

    /** Compares one case that the caller has already counted on both sides, as a search of releases does. */
    public Judged compare(Cost old, Cost now, List<String> packages)
            throws LaunchException, IOException, InterruptedException {
        String name = now.scenario().name();
        earlier.put(name, old);
        runs.keepLength(old);
        return conclude(Map.of(name, now), packages).get(name);
    }

    /** Judges counts alone. Without an earlier cost, the limits on growth are listed as unchecked. */
    public static Judged judge(String base, Optional<Cost> old, Cost now, List<Limit> own, List<ScopedLimit> limits) {
        Optional<BaselineFile> baseline = old.map(cost -> BaselineFile.of(base, List.of(cost)));
        return BlockedTimeCheck.judgeCounts(baseline, now, old.isPresent() ? own : Limit.withDefaults(own), limits);
    }

    private Judged judge(Cost cost, List<Limit> own) {
        return judge(before.name(), earlier(cost.scenario().name()), cost, own, limits);
    }

    private Optional<Cost> earlier(String name) {
        return Optional.ofNullable(earlier.get(name));
    }

    private Map<String, Judged> conclude(Map<String, Cost> later, List<String> packages)
            throws LaunchException, IOException, InterruptedException {
        Map<String, Judged> results = new HashMap<>();
        int explained = 0;
        for (Cost cost : later.values()) {
            Judged judged = judge(cost, after.limitsOf(cost));
            if (series.apply(after).lines() == LineRun.ALWAYS || explained < MAX_WITH_LINES) {
                explained += Culprits.mayExplain(judged) ? 1 : 0;
                judged = explain(judged, packages);
            }
            results.put(judged.scenario(), judged);
        }
        BlockedTimeRuns.Counter repeat =
                (side, change) -> costs(runs.measure(side, series.apply(side).withLines(LineRun.NEVER), change));
        new BlockedTimeRuns(before, after, limits, repeat)
                .check(earlier, later)
                .forEach((name, check) -> results.put(name, check.applyTo(results.get(name))));
        return results;
    }

    private Judged explain(Judged counted, List<String> packages)
            throws LaunchException, IOException, InterruptedException {
        String name = counted.scenario();
        if (earlier.containsKey(name)) {
            earlier.put(name, withLines(before, earlier.get(name), counted, packages));
        }
        Cost cost = withLines(after, counted.cost(), counted, packages);
        LineCosts both = cost.lines().after(earlier(name).map(Cost::lines).orElse(LineCosts.NONE));
        Judged judged = judge(cost.withLines(both), after.limitsOf(cost));
        ScenarioPlan plan = runs.plan(after, cost);
        return LeakFinder.isFor(judged)
                ? runs.rerun(
                        after,
                        cost,
                        plan.isService() ? 1 : 2,
                        (engine, progress) -> engine.withLeaks(judged, plan, progress))
                : judged;
    }

    /** Adds the lines that the report will name. A superlinear cost names them even if no limit is broken. */
    private Cost withLines(Side side, Cost cost, Judged judged, List<String> packages)
            throws LaunchException, IOException, InterruptedException {
        ScenarioPlan plan = runs.plan(side, cost);
        List<String> classes = packages.isEmpty() ? ownCode(cost) : packages;
        boolean needed = Culprits.mayExplain(judged) || cost.diagnosis().sizes().isSuperlinear();
        int jvms =
                (plan.hasDeliveryPoint() ? 1 : 2) * (1 + plan.sizes().smaller().size());
        Task<LineCosts> lines = (engine, progress) -> engine.lines(plan, cost, classes, Owners.standard(), progress);
        Cost steady = needed && series.apply(side).lines() != LineRun.ALWAYS
                ? cost.withLines(runs.rerun(side, cost, jvms, lines))
                : cost;
        Task<LineCosts> cold = (engine, progress) -> engine.coldLines(plan, steady, classes, progress);
        return LineRun.coldStartNeedsExplaining(judged) ? steady.withLines(runs.rerun(side, cost, 1, cold)) : steady;
    }

    /** The agent calls the unnamed package "-". */
    private static List<String> ownCode(Cost cost) {
        Stream<String> named = OwnCode.of(cost.runs().fingerprint()).prefixes().stream();
        return Stream.concat(Stream.of("-"), named.sorted()).toList();
    }

    private static Map<String, Cost> costs(Report report) {
        Map<String, Cost> costs = new LinkedHashMap<>();
        report.judged().forEach(judged -> costs.put(judged.scenario(), judged.cost()));
        return costs;
    }
}
