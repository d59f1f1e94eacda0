package dev.postage.report.measure;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.FieldWriters;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Leaks;
import dev.postage.report.cost.Leaks.Kind;
import dev.postage.report.cost.Leaks.Link;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.heap.LeakFinder;
import dev.postage.report.measure.runner.ScenarioRunner;
import dev.postage.report.measure.runner.ServiceRunner.Step;
import dev.postage.report.runs.LineCost;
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
 * @param runners deletes the dumps, which hold the user's data
 */
record LeakMeasurement(RunnerFactory runners, ScenarioPlan plan, Judged judged) {

    /** Scenarios run in parallel, but the heap may only have room for one analysis. */
    private static final Semaphore ANALYSIS = new Semaphore(1);

    /** Throws a {@link LaunchException} if a run or its dump fails. */
    Leaks holders() throws LaunchException, InterruptedException {
        Extrapolation whole = Extrapolation.of(judged.cost());
        long messages = whole.deliveries();
        long smaller = judged.cost().runs().lower().n();
        if (plan.isService()) {
            return inService(runners.service(plan).plan(), smaller, messages);
        }
        for (long few : whole.shorterLengthsForLeaks()) {
            Leaks scaled = inShortRuns(few, (double) messages / few);
            if (whole.isMatchedBy(scaled)) {
                return scaled;
            }
        }
        return inProgram(smaller, messages, 1);
    }

    private Leaks inShortRuns(long messages, double scale) throws InterruptedException {
        try {
            return inProgram(messages, messages, scale);
        } catch (LaunchException e) {
            return Leaks.failed(e.getMessage());
        }
    }

    private Leaks inProgram(long smaller, long messages, double scale) throws LaunchException, InterruptedException {
        ScenarioRunner runner = runners.byMethod(plan).runner();
        List<Path> dumps = new ArrayList<>();
        for (long n : List.of(smaller, smaller + messages)) {
            Path folder = runners.newFolder();
            runners.listener().runBegins(plan.name(), n);
            Run run = runner.runWithDump(plan, n, folder);
            runners.listener().runEnds(plan.name(), n);
            dumps.add(dump(run, folder, 1));
        }
        return between(dumps.get(0), dumps.get(1), scale, plan.program());
    }

    /** @param service the plan without its start script */
    private Leaks inService(ScenarioPlan service, long warmUp, long messages)
            throws LaunchException, InterruptedException {
        Path folder = runners.newFolder();
        List<Step> steps =
                List.of(new Step(warmUp, SnapshotRequest.MEMORY), new Step(messages, SnapshotRequest.MEMORY));
        runners.listener().runBegins(plan.name(), messages);
        List<ServiceSnapshot> snapshots = runners.serviceRunner(false).runWithDumps(service, steps, folder);
        runners.listener().runEnds(plan.name(), messages);
        Path earlier = dump(snapshots.get(0).process(), folder, 1);
        Path later = dump(snapshots.get(1).process(), folder, 2);
        return between(earlier, later, 1, service.program());
    }

    private Leaks between(Path earlier, Path later, double scale, Program program) throws InterruptedException {
        ANALYSIS.acquire();
        try {
            LeakFinder finder = new LeakFinder(judged, Runtime.getRuntime().maxMemory() / 2);
            return withLines(finder.between(earlier, later, scale), judged.cost(), program);
        } finally {
            ANALYSIS.release();
        }
    }

    private static Path dump(Run run, Path folder, int number) throws LaunchException {
        if (run.live().isEmpty()) {
            throw new LaunchException(
                    run.scope().uncountedMetrics().getOrDefault(LiveMemory.BYTES, "the JVM wrote no heap dump"));
        }
        return folder.resolve(number + ".hprof");
    }

    private static Leaks withLines(Leaks leaks, Cost cost, Program program) {
        Set<MethodKey> executed = cost.methods().entrySet().stream()
                .filter(method -> method.getValue().instructions() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        FieldWriters writers = new FieldWriters(
                new ClassFiles(program.classPath(), cost.runs().fingerprint().javaRelease()), executed);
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

    /**
     * Whether messages may run a line. If a class was measured by line, the branches that messages never take are
     * known.
     */
    private static boolean mayRun(Leaks.Line line, Cost cost) {
        List<Integer> executed = cost.lines().lines().stream()
                .map(MeasuredLine::place)
                .filter(place -> place.className().equals(line.className()))
                .map(LineCost::line)
                .toList();
        return executed.isEmpty() || executed.contains(line.line());
    }
}
