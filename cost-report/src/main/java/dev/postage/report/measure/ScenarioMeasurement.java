package dev.postage.report.measure;

import dev.postage.report.code.classes.MethodLengths;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.JdkClassDigest;
import dev.postage.report.code.classpath.UncountedCalls;
import dev.postage.report.cost.Compilation;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.OutlierFilter;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.cost.SizeCosts;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.WorkloadReader;
import dev.postage.report.measure.compiled.CompiledMeasurement;
import dev.postage.report.measure.runner.RunObservations;
import dev.postage.report.measure.runner.ScenarioRunner.Start;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.FailureKind;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.RareLeaks;
import dev.postage.report.runs.RetainedMemory;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.Workload;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScenarioResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Measures one scenario: makes the runs that its strategy asks for, subtracts them, and has the cost judged. */
record ScenarioMeasurement(
        NotifyingRunner runs,
        Request request,
        PlannedScenario planned,
        BiFunction<Cost, List<Limit>, Judged> judge,
        RunCheck check) {

    /** A failure is a result too, so that the other scenarios are still measured. */
    ScenarioResult result() throws InterruptedException {
        String name = planned.scenario().name();
        Instant start = Instant.now();
        try {
            Strategies strategies = strategies();
            List<Run> made = new ArrayList<>();
            // whether a retry can help depends on the verdict, which needs all sizes and the peak
            UnaryOperator<Cost> further =
                    planned.plan().sizes().areSeveral() || PeakMeasurement.isAskedFor(planned.plan())
                            ? further(execute(strategies.withoutRetries(), made))
                            : UnaryOperator.identity();
            RunStrategy strategy = strategies.withRetries(measurement -> judged(List.of(measurement), further));
            List<RunSet> measurements = execute(strategy, made);
            Optional<ScenarioResult> spinning = failureIfSpinning(measurements);
            if (spinning.isPresent()) {
                return spinning.get();
            }
            return judgedWithRetainedMemory(withWorkload(withStoredState(measurements, made), start), further);
        } catch (LaunchException e) {
            runs.listener().failed(name, e.lastLines());
            return new Failed(name, e.getMessage(), e.kind());
        } catch (RunException e) {
            return new Failed(name, e.getMessage(), e.kind());
        }
    }

    /** Makes no retries and reports no failure that other scenarios could have caused. Otherwise empty unless all JVMs agree. */
    Optional<ScenarioResult> resultIfExact() throws InterruptedException {
        Instant start = Instant.now();
        try {
            Strategies strategies = strategies();
            List<Run> made = new ArrayList<>();
            List<RunSet> measurements = execute(strategies.withoutRetries(), made);
            Optional<ScenarioResult> spinning = failureIfSpinning(measurements);
            return spinning.isPresent()
                    ? spinning
                    : ifExact(strategies, withWorkload(withStoredState(measurements, made), start));
        } catch (LaunchException | RunException _) {
            return Optional.empty();
        }
    }

    private Optional<ScenarioResult> ifExact(Strategies strategies, List<RunSet> measurements)
            throws LaunchException, RunException, InterruptedException {
        boolean oneJvm = strategies.series().oneJvm();
        if (!oneJvm && strategies.checksItself() && !OutlierFilter.agreed(measurements.getFirst())) {
            return Optional.empty();
        }
        Judged judged = judgedWithRetainedMemory(measurements, further(measurements));
        Cost cost = judged.cost();
        // interference would neither hit all segments of a run alike, nor repeat a baseline
        boolean undisturbed = oneJvm ? cost.repeatable() || judged.repeatsBaseline() : cost.exact();
        return undisturbed ? Optional.of(judged) : Optional.empty();
    }

    private Optional<ScenarioResult> failureIfSpinning(List<RunSet> measurements) {
        List<Run> made = new ArrayList<>();
        measurements.forEach(measurement -> made.addAll(measurement.made()));
        Optional<MethodKey> loop = Spinning.in(made);
        if (loop.isEmpty()) {
            return Optional.empty();
        }
        String name = planned.scenario().name();
        String reason = Spinning.reason(loop.get());
        if (planned.scenario().expectation() == Expectation.VARIES) {
            runs.listener().warning(name + " has unreliable counts, because " + reason);
            return Optional.empty();
        }
        String message = new BenchmarkCase(planned.plan()).cannotBeCounted(reason);
        return Optional.of(new Failed(name, message, FailureKind.SPINNING));
    }

    /** Notes in the runs' observations if they have found what earlier ones stored. */
    private List<RunSet> withStoredState(List<RunSet> measurements, List<Run> made)
            throws LaunchException, InterruptedException {
        ScenarioPlan plan = planned.plan();
        ScenarioPlan random = plan.withOptions(List.of(RunObservations.FRESH_SEEDS));
        boolean reachedOut = runs.runner().hasReachedOut(plan);
        Optional<MetricId> metric = new StoredState(made).find(reachedOut, runs::trial, runs.of(random)::trial);
        if (metric.isEmpty()) {
            return measurements;
        }
        return withMetadata(
                measurements,
                metadata -> metadata.observing(
                        seen -> seen.withStoredMetric(metric.get().label())));
    }

    /** @param start a time before the first run */
    private List<RunSet> withWorkload(List<RunSet> measurements, Instant start) throws LaunchException {
        ScenarioPlan plan = planned.plan();
        long deliveries = measurements.getFirst().upper().n();
        Workload workload =
                new WorkloadReader(plan, deliveries, start, runs.runner().contactsOf(plan)).read();
        return withMetadata(measurements, metadata -> metadata.observing(seen -> seen.withWorkload(workload)));
    }

    private String jdkClasses(Cost cost) throws LaunchException {
        Path home = runs.runner().javaHome();
        List<String> classes =
                cost.methods().keySet().stream().map(MethodKey::className).toList();
        try {
            return JdkClassDigest.of(home, classes);
        } catch (IOException e) {
            throw new LaunchException("cannot read the classes of the JDK in " + home + ": " + e.getMessage());
        }
    }

    private static List<RunSet> withMetadata(List<RunSet> measurements, UnaryOperator<RunMetadata> change) {
        return measurements.stream().map(each -> each.withMetadata(change)).toList();
    }

    private Strategies strategies() throws LaunchException, InterruptedException {
        return Strategies.of(ReplayRuns.chosen(BenchmarkRuns.chosen(request.series(), runs), runs), planned);
    }

    /**
     * Measures the smaller sizes and the peak memory, if there are any to measure, and returns what adds them to a
     * cost.
     */
    private UnaryOperator<Cost> further(List<RunSet> atLargest) throws LaunchException, InterruptedException {
        ScenarioPlan plan = planned.plan();
        SizeCosts sizes = plan.sizes().areSeveral()
                ? new SizeMeasurement(runs.runner().another(), plan, atLargest.getFirst(), runs.listener()).costs()
                : SizeCosts.NONE;
        if (!PeakMeasurement.isAskedFor(plan)) {
            return cost -> cost.withSizes(sizes);
        }
        NotifyingRunner peakRunner = new NotifyingRunner(runs.runner().anotherWithoutOutput(), plan, runs.listener());
        return new PeakMeasurement(peakRunner, atLargest.getFirst()).with(sizes);
    }

    private Judged judgedWithRetainedMemory(List<RunSet> counted, UnaryOperator<Cost> further)
            throws LaunchException, RunException, InterruptedException {
        RunSeries series = request.series();
        List<RunSet> measurements = counted;
        Judged judged = judged(measurements, further);
        if (series.confirmed() || judged.build().isPresent()) {
            Map<String, String> digest = Map.of(Fingerprint.JDK_CLASSES, jdkClasses(judged.cost()));
            measurements = withMetadata(
                    counted, metadata -> metadata.with(metadata.fingerprint().with(digest)));
            judged = judged(measurements, further);
        }
        boolean needsLiveMemory = series.retained()
                ? MissingLiveMemory.canAdd(judged)
                : MissingLiveMemory.isNeeded(judged, series.confirmed());
        if (needsLiveMemory) {
            measurements = execute(new MissingLiveMemory(measurements), new ArrayList<>());
            judged = judged(measurements, further);
        }
        Counts leaks = rareLeaks(judged.cost());
        if (!leaks.equals(Counts.ZERO)) {
            judged = judged(measurements, cost -> further.apply(cost).retaining(leaks));
        }
        return withCompiledCode(judged);
    }

    private Judged withCompiledCode(Judged counted) throws InterruptedException {
        String subject = "compiling " + planned.plan().name();
        Optional<Compilation> compilation = new CompiledMeasurement(
                        runs.runner(),
                        planned.plan(),
                        counted,
                        messages -> runs.listener().runBegins(subject, messages))
                .result(request.series().compiled());
        return compilation
                .map(known -> judge.apply(known.addedTo(counted.cost()), planned.limits()))
                .orElse(counted);
    }

    /** What few of the messages leave behind. It takes one more JVM if anything suggests such a leak. */
    private Counts rareLeaks(Cost cost) throws InterruptedException {
        if (!cost.repeatable()
                || BenchmarkCase.isOne(planned.plan())
                || RetainedMemory.labels(cost.runs()).isEmpty()) {
            return Counts.ZERO;
        }
        RareLeaks leaks = new RareLeaks(cost.runs().lower(), cost.runs().upper());
        try {
            return leaks.areSuspected()
                    ? leaks.confirmedBy(runs.run(new RunStrategy.Next(leaks.between(), Start.FRESH, true), List.of()))
                    : Counts.ZERO;
        } catch (LaunchException e) {
            runs.listener()
                    .warning(planned.scenario().name()
                            + " may leak a few objects, but the run that would show it failed: " + e.getMessage());
            return Counts.ZERO;
        }
    }

    /** @param made the runs so far, to which the new ones are added */
    private List<RunSet> execute(RunStrategy strategy, List<Run> made)
            throws LaunchException, RunException, InterruptedException {
        RunStrategy.Step step = strategy.next(made);
        try {
            check.check(made, runs::trial);
            while (step instanceof RunStrategy.Next next) {
                made.add(runs.run(next, strategy.following(made)));
                check.check(made, runs::trial);
                step = strategy.next(made);
            }
        } finally {
            runs.runner().endWaitingJvms();
        }
        return ((RunStrategy.Done) step).measurements();
    }

    private Judged judged(List<RunSet> measurements, UnaryOperator<Cost> further) {
        return judge.apply(further.apply(cost(planned, measurements, request.owners())), planned.limits());
    }

    static Cost cost(PlannedScenario planned, List<RunSet> measurements, Owners owners) {
        Program program = planned.plan().program();
        ClassFiles classes = new ClassFiles(
                program.classPath(), measurements.getFirst().fingerprint().javaRelease());
        Scenario scenario = planned.plan().isTest() ? planned.scenario().asTest() : planned.scenario();
        Cost cost = Cost.of(scenario, measurements, owners).explained(classes);
        List<String> uncounted = UncountedCalls.in(cost.methods().keySet(), classes);
        Set<MethodKey> uncompiled =
                measurements.getFirst().fingerprint().flags().contains("-XX:-DontCompileHugeMethods")
                        ? Set.of()
                        : classes.longerThan(
                                        MethodLengths.LONGEST_COMPILED,
                                        cost.methods().keySet())
                                .keySet();
        return Compilation.withUncompiled(cost.withUncountedCalls(uncounted), uncompiled);
    }
}
