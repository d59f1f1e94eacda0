package dev.postage.report.measure.runner;

import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.agent.library.ClassPrefixes;
import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.launch.JvmCommands;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.RunningService;
import dev.postage.report.launch.ScenarioLauncher;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Sizes;
import dev.postage.report.launch.process.Command;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunFile;
import dev.postage.report.runs.ServiceSnapshot;
import dev.postage.report.runs.ThreadFilter;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a service in a fresh JVM with the agent, and takes a snapshot after each run of its load. Its seeds and its clock are real,
 * because it talks to the outside world.
 *
 * @param copy receives all output of the service and the load
 * @param folder for the agent's files; no other runner may use it
 */
public record ServiceRunner(SharedRunState shared, ScenarioLauncher launcher, PrintStream copy, Path folder) {

    /** The agent is to answer requests for snapshots, and to write none by itself. */
    private static final long SNAPSHOT_SECONDS = 1_000_000;

    /** The warm-up lasts until the first snapshot. Without it, a framework's first request would use up all call paths. */
    private static final List<String> BY_PATH = List.of("tree=on", "warmup=" + Integer.MAX_VALUE);

    /**
     * One run of the load.
     *
     * @param n at least 1
     * @param snapshot {@link SnapshotRequest#ALL} or {@link SnapshotRequest#MEMORY}
     * @param size empty for the scenario's largest size, or if it has none
     */
    public record Step(long n, SnapshotRequest snapshot, OptionalLong size) {
        /** A step at the largest size, if there are sizes. */
        public Step(long n, SnapshotRequest snapshot) {
            this(n, snapshot, OptionalLong.empty());
        }

        OptionalLong sizeIn(Sizes sizes) {
            return size.isPresent() || sizes.isEmpty() ? size : OptionalLong.of(sizes.largest());
        }
    }

    /**
     * Starts the service, takes the steps, and stops it.
     *
     * @param lineClasses the packages and classes to split by source line
     * @param withBackground whether the work outside requests gets call paths too, if this runner records any
     * @param warnings is told about work that may be missing
     * @return a snapshot for each step
     * @throws LaunchException if the service, the load or the agent fails
     */
    public List<ServiceSnapshot> run(
            ScenarioPlan plan,
            List<Step> steps,
            List<String> lineClasses,
            boolean withBackground,
            Consumer<String> warnings)
            throws LaunchException, InterruptedException {
        List<String> options = new ArrayList<>(withBackground ? List.of("tree=background") : List.of());
        lineClasses.forEach(name -> options.add("lines=" + name));
        return runWith(options, plan, steps, Optional.empty(), warnings);
    }

    /**
     * Like {@link #run}, and has the agent dump the heap into a folder at each {@link SnapshotRequest#MEMORY}. It repeats no warnings.
     *
     * @throws LaunchException if the service, the load or the agent fails
     */
    public List<ServiceSnapshot> runWithDumps(ScenarioPlan plan, List<Step> steps, Path dumps)
            throws LaunchException, InterruptedException {
        return runWith(List.of("dumps=" + dumps), plan, steps, Optional.of(dumps), _ -> {});
    }

    /**
     * The call paths of the startup and of a first run of the load. Requests get no rows, because only they would then have paths.
     *
     * @param lineClasses the packages and classes to split by source line
     * @throws LaunchException if the service, the load or the agent fails
     */
    public CallTree startup(ScenarioPlan plan, long n, List<String> lineClasses)
            throws LaunchException, InterruptedException {
        List<String> options = new ArrayList<>(List.of("tree=on", "apart=off"));
        lineClasses.forEach(name -> options.add("lines=" + name));
        return whileRunning(plan, options, (service, _) -> {
            service.load(n, new Step(n, SnapshotRequest.ALL).sizeIn(plan.sizes()));
            service.stop();
            try {
                return RunFile.read(files().counts(), n, ThreadFilter.standard(), false)
                        .activity()
                        .paths()
                        .whole(false);
            } catch (RunException | IOException e) {
                throw new LaunchException(e.getMessage());
            }
        });
    }

    private List<ServiceSnapshot> runWith(
            List<String> further, ScenarioPlan plan, List<Step> steps, Optional<Path> dumps, Consumer<String> warnings)
            throws LaunchException, InterruptedException {
        List<String> options = new ArrayList<>(List.of("requests=threads", "snapshots=" + SNAPSHOT_SECONDS));
        options.addAll(shared.jvm().agent().byPath() ? BY_PATH : List.of("retained=on"));
        plan.rules().deliveryPoints().forEach(deliveryPoint -> options.add("delivery=" + deliveryPoint));

        ownCode(plan).forEach(name -> options.add("own=" + name));
        options.addAll(further);
        return whileRunning(plan, options, (service, program) -> {
            IdleWait idle = new IdleWait(service, files().counts(), warnings);
            List<RawCounts> counts = new LoadSender(service, idle, plan.sizes(), files().counts(), dumps).take(steps);
            Set<String> timers = idle.timers();
            service.stop();
            return read(counts, steps, plan, program).stream()
                    .map(snapshot -> snapshot.withoutRows(timers))
                    .toList();
        });
    }

    /** If no package is known, the agent goes by the main class. */
    private List<String> ownCode(ScenarioPlan plan) {
        Set<String> packages = OwnCode.of(shared.codeFingerprint(plan)).prefixes();
        return packages.isEmpty()
                ? List.of()
                : Stream.concat(
                                Stream.of(ClassPrefixes.UNNAMED_PACKAGE),
                                packages.stream().sorted())
                        .toList();
    }

    /** What to do with a service once it is ready. */
    private interface Use<T> {
        T of(RunningService service, Program program) throws LaunchException, InterruptedException;
    }

    private <T> T whileRunning(ScenarioPlan plan, List<String> options, Use<T> use)
            throws LaunchException, InterruptedException {
        files().deleteCounts();
        files().deleteInstrumented();
        ProgramClassCache cache = new ProgramClassCache(shared.jvm(), plan, files().instrumented());
        cache.restore();
        int port = RunningService.freePort();
        Program program = plan.program().filled(Map.of(Load.PORT, Integer.toString(port)));
        Command command = JvmCommands.measured(shared.jvm(), plan, program, List.of(), agentFlag(plan, options));
        try (RunningService service = new RunningService(
                command, plan.load().orElseThrow(), port, shared.jvm().environment(), launcher, copy)) {
            service.awaitReady();
            return use.of(service, program);
        } finally {
            cache.store();
        }
    }

    private String agentFlag(ScenarioPlan plan, List<String> further) {
        List<String> options = new ArrayList<>(List.of("out=" + files().counts(), "woven=" + files().instrumented()));
        plan.rules().excluded().forEach(pattern -> options.add("exclude=" + pattern));
        plan.rules().countedMetrics().forEach(label -> options.add("metrics=" + label));
        options.addAll(further);
        return JavaArguments.agentFlag(shared.jvm().agent().jar(), options);
    }

    private List<ServiceSnapshot> read(List<RawCounts> counts, List<Step> steps, ScenarioPlan plan, Program program)
            throws LaunchException {
        List<ServiceSnapshot> snapshots = new ArrayList<>();
        long n = 0;
        try {
            for (RawCounts raw : counts) {
                n += steps.get(snapshots.size()).n();
                Run whole = Run.whole(n, raw, plan.rules().threads());
                Run process = RunConditions.addTo(whole, shared, plan, program, Optional.empty());
                snapshots.add(ServiceSnapshot.of(raw, process));
            }
            return snapshots;
        } catch (RunException | IOException e) {
            throw new LaunchException(e.getMessage());
        }
    }

    private AgentFiles files() {
        return AgentFiles.in(folder);
    }
}
