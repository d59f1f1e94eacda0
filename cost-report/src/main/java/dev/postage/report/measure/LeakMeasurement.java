package dev.postage.report.measure;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Leaks;
import dev.postage.report.cost.Leaks.Kind;
import dev.postage.report.cost.Leaks.Link;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.launch.classpath.ClassFiles;
import dev.postage.report.launch.classpath.FieldWriters;
import dev.postage.report.measure.heap.LeakFinder;
import dev.postage.report.measure.runner.ScenarioRunner;
import dev.postage.report.measure.runner.ServiceRunner.Step;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.ServiceSnapshot;
import dev.postage.report.verdict.Judged;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * Measures retained memory again with heap dumps, to find what holds it. A program takes two JVMs, and a service one.
 *
 * @param call deletes the dumps, which hold the user's data
 */
record LeakMeasurement(RunnerFactory runners, Cleanup call, ScenarioPlan plan, Listener listener) {

    /** Scenarios run in parallel, but the heap may only have room for one analysis. */
    private static final Semaphore ANALYSIS = new Semaphore(1);

    /** Throws a {@link LaunchException} if a run or its dump fails. */
    Leaks of(Judged judged) throws LaunchException, InterruptedException {
        Cost cost = judged.cost();
        Extrapolation whole = Extrapolation.of(cost);
        long messages = whole.deliveries();
        for (long few : plan.isService() ? List.<Long>of() : whole.shorterLengthsForLeaks()) {
            Leaks scaled = inShortRuns(judged, few, (double) messages / few);
            if (whole.isMatchedBy(scaled)) {
                return scaled;
            }
        }
        long smaller = cost.runs().lower().n();
        return find(judged, plan.isService() ? dumpService(smaller, messages) : dumpProgram(smaller, messages), 1);
    }

    private Leaks inShortRuns(Judged judged, long messages, double scale) throws InterruptedException {
        try {
            return find(judged, dumpProgram(messages, messages), scale);
        } catch (LaunchException e) {
            return Leaks.failed(e.getMessage());
        }
    }

    private Leaks find(Judged judged, List<Path> dumps, double scale) throws InterruptedException {
        ANALYSIS.acquire();
        try {
            LeakFinder finder = new LeakFinder(judged, Runtime.getRuntime().maxMemory() / 2);
            return withLines(finder.between(dumps.get(0), dumps.get(1), scale), judged.cost());
        } finally {
            ANALYSIS.release();
        }
    }

    private List<Path> dumpProgram(long smaller, long messages) throws LaunchException, InterruptedException {
        ScenarioRunner runner = runners.counting(List.of(plan), call);
        List<Path> dumps = new ArrayList<>();
        for (long n : List.of(smaller, smaller + messages)) {
            Path folder = TempFolder.make(call);
            listener.runBegins(plan.name(), n);
            Run run = runner.runWithDump(plan, n, folder);
            listener.runEnds(plan.name(), n);
            dumps.add(dump(run, folder, 1));
        }
        return dumps;
    }

    private List<Path> dumpService(long warmUp, long messages) throws LaunchException, InterruptedException {
        Path folder = TempFolder.make(call);
        List<Step> steps =
                List.of(new Step(warmUp, SnapshotRequest.MEMORY), new Step(messages, SnapshotRequest.MEMORY));
        listener.runBegins(plan.name(), messages);
        List<ServiceSnapshot> snapshots = runners.service(false, call).runWithDumps(plan, steps, folder);
        listener.runEnds(plan.name(), messages);
        return List.of(
                dump(snapshots.get(0).process(), folder, 1),
                dump(snapshots.get(1).process(), folder, 2));
    }

    private static Path dump(Run run, Path folder, int number) throws LaunchException {
        if (run.live().isEmpty()) {
            throw new LaunchException(
                    run.uncountedMetrics().getOrDefault(LiveMemory.BYTES, "the JVM wrote no heap dump"));
        }
        return folder.resolve(number + ".hprof");
    }

    private Leaks withLines(Leaks leaks, Cost cost) {
        Set<MethodKey> executed = cost.methods().entrySet().stream()
                .filter(method -> method.getValue().instructions() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        FieldWriters writers = new FieldWriters(new ClassFiles(plan.program().classPath()), executed);
        return new Leaks(
                leaks.holders().stream()
                        .map(holder -> holder.withLines(lines(holder.link(), writers, cost)))
                        .toList(),
                leaks.problem());
    }

    private static List<Leaks.Line> lines(Link link, FieldWriters writers, Cost cost) {
        if (link.kind() != Kind.FIELD && link.kind() != Kind.STATIC) {
            return List.of();
        }
        return writers.of(link.className(), link.name()).stream()
                .map(line -> new Leaks.Line(
                        line.getClassName(),
                        LineCollector.sourceName(line.getMethodName()),
                        line.getFileName(),
                        line.getLineNumber()))
                .filter(line -> mayRun(line, cost))
                .distinct()
                .toList();
    }

    /** If a class was measured by line, the branches that messages never take are known. */
    private static boolean mayRun(Leaks.Line line, Cost cost) {
        List<Integer> executed = cost.lines().lines().stream()
                .map(MeasuredLine::place)
                .filter(place -> place.className().equals(line.className()))
                .map(LineCost::line)
                .toList();
        return executed.isEmpty() || executed.contains(line.line());
    }
}
