package dev.postage.report.compare.sides;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cli.session.ConsoleProgress;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.verdict.BlockedTimeCheck;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares benchmarks between two commits or releases. There can be many, so each gets one JVM per side if its cost is steady, and
 * source lines only if it fails. For one use on one thread.
 */
public final class BenchmarkComparison {
    /** Lines take two more JVMs each, and one regression tends to fail many cases. The others still name their methods. */
    private static final int MAX_WITH_LINES = 10;

    /** These failures may be due to how Postage ran the benchmark, so failing on both sides does not excuse them. */
    private static final Pattern WRONG_JVM =
            Pattern.compile("(UnsupportedClassVersion|StackOverflow|OutOfMemory)Error|but counted");

    /** Makes one side's files the current ones. */
    @FunctionalInterface
    public interface Switch {
        void run() throws LaunchException, IOException, InterruptedException;
    }

    /**
     * A commit or a release.
     *
     * @param cases the earlier side may have none
     */
    public record Side(String name, List<ConfiguredScenario> cases, Switch activation) {}

    private final SideMeter meter;
    private final Configuration configuration;
    private final Side before;
    private final Side after;
    private final List<ScopedLimit> limits;
    private final Map<String, Cost> earlier = new HashMap<>();
    private final Map<String, String> failedEarlier = new HashMap<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * @param configuration gives the time limit, the number of jobs and the owners
     * @param limits in addition to those of the cases
     */
    public BenchmarkComparison(
            SideMeter meter, Configuration configuration, Side before, Side after, List<ScopedLimit> limits) {
        this.meter = meter;
        this.configuration = configuration;
        this.before = before;
        this.after = after;
        this.limits = limits;
    }

    /** Sentences about the cases that were not checked. */
    public List<String> notes() {
        return notes;
    }

    /**
     * Measures both sides, and ends with the later one. A case that is broken on both sides only gets a note.
     *
     * @param packages those whose lines are charged; empty for the program's own
     */
    public List<ScenarioResult> results(List<String> packages) throws LaunchException, IOException, InterruptedException {
        List<ConfiguredScenario> countable =
                after.cases().stream().filter(this::isCountable).toList();
        measureEarlier(countable.stream().map(ConfiguredScenario::name).toList());
        after.activation().run();
        List<ScenarioResult> results =
                measure(countable).stream().filter(this::isReported).toList();
        return withLines(results, packages);
    }

    private boolean isCountable(ConfiguredScenario benchmark) {
        boolean isGroup = BenchmarkCase.obstacle(benchmark.plan()).isPresent();
        if (isGroup) {
            notes.add(benchmark.name() + " was not checked: a @Group of threads cannot be counted.");
        }
        return !isGroup;
    }

    private void measureEarlier(List<String> names) throws LaunchException, IOException, InterruptedException {
        before.activation().run();
        for (ScenarioResult result : measure(before.cases().stream()
                .filter(old -> names.contains(old.name()))
                .toList())) {
            if (result instanceof Judged judged) {
                earlier.put(result.scenario(), judged.cost());
            } else {
                failedEarlier.put(result.scenario(), ((Failed) result).reason());
            }
        }
    }

    private boolean isReported(ScenarioResult result) {
        String name = result.scenario();
        if (failedEarlier.containsKey(name)) {
            if (result instanceof Failed failed
                    && WRONG_JVM.matcher(failed.reason()).find()) {
                notes.add(name + " also fails with " + before.name() + ", possibly because of how Postage runs it."
                        + " Choose its JDK with --java, set -Xss or -Xmx in its @Fork,"
                        + " or list only the other benchmarks in postage.yaml.");
                return true;
            }
            notes.add(
                    name + " was not checked, because it fails with " + before.name() + ": " + failedEarlier.get(name));
            return result instanceof Judged;
        }
        if (!earlier.containsKey(name)) {
            notes.add(name + " was not measured with " + before.name() + ": there is nothing to compare it with.");
        }
        return true;
    }

    private List<ScenarioResult> measure(List<ConfiguredScenario> cases) throws LaunchException, InterruptedException {
        if (cases.isEmpty()) {
            return List.of();
        }
        Request request = new ScenarioSelection(configuration, cases)
                .request(this::planned, series(), Optional.empty(), new Judge(Optional.empty(), limits), false);
        try (Engine engine = engine();
                ConsoleProgress progress = meter.session().progress()) {
            return engine.report(request, this::judged, progress).results();
        }
    }

    private RunSeries series() {
        List<Long> deliveries = meter.messages().deliveries();
        return SideMeter.quickestSeries(after.cases().get(0).plan(), deliveries);
    }

    private PlannedScenario planned(ConfiguredScenario benchmark) {
        ScenarioPlan plan = meter.session().timed(benchmark.plan());
        ScenarioPlan same = Optional.ofNullable(earlier.get(benchmark.name()))
                .map(cost -> BenchmarkCase.following(plan, cost.figures().messages()))
                .orElse(plan);
        return new PlannedScenario(benchmark.scenario(), same, benchmark.limits());
    }

    /** Without an earlier cost, the limits on growth are listed as unchecked. */
    private Judged judged(Cost cost, List<Limit> own) {
        Optional<BaselineFile> baseline = Optional.ofNullable(
                        earlier.get(cost.scenario().name()))
                .map(old -> BaselineFile.of(before.name(), List.of(old)));
        return BlockedTimeCheck.judgeCounts(
                baseline, cost, baseline.isPresent() ? own : Limit.withDefaults(own), limits);
    }

    private List<ScenarioResult> withLines(List<ScenarioResult> results, List<String> packages)
            throws LaunchException, IOException, InterruptedException {
        List<Judged> failing = new Report(results, false)
                .judged().stream()
                        .filter(Culprits::mayExplain)
                        .limit(MAX_WITH_LINES)
                        .toList();
        before.activation().run();
        for (Judged judged : failing) {
            if (earlier.containsKey(judged.scenario())) {
                earlier.put(judged.scenario(), byLine(before, earlier.get(judged.scenario()), packages));
            }
        }
        after.activation().run();
        List<ScenarioResult> explained = new ArrayList<>(results);
        for (Judged judged : failing) {
            explained.set(
                    results.indexOf(judged),
                    judged(
                            byLine(after, judged.cost(), packages),
                            caseOf(after, judged.cost()).limits()));
        }
        return explained;
    }

    private Cost byLine(Side side, Cost cost, List<String> packages) throws LaunchException, InterruptedException {
        List<String> own = Stream.concat(
                        Stream.of("-"),
                        OwnCode.of(cost.runs().fingerprint()).prefixes().stream()
                                .sorted())
                .toList();
        ScenarioPlan plan = planned(caseOf(side, cost)).plan().withMetrics(MetricId.requested(cost.metrics()));
        return cost.withLines(meter.lines(plan, cost, packages.isEmpty() ? own : packages));
    }

    private static ConfiguredScenario caseOf(Side side, Cost cost) {
        return side.cases().stream()
                .filter(each -> each.name().equals(cost.scenario().name()))
                .findFirst()
                .orElseThrow();
    }

    private Engine engine() throws LaunchException {
        return meter.session().engine(configuration.timeLimit(), Optional.empty(), Optional.empty());
    }
}
