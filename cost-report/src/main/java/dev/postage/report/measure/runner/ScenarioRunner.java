package dev.postage.report.measure.runner;

import dev.postage.agent.counts.PeakMemory;
import dev.postage.report.code.classpath.IndirectOptions;
import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.FailureReason;
import dev.postage.report.launch.HeapCap;
import dev.postage.report.launch.InputHint;
import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.JvmCommands;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainJvm;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.launch.Processes;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.Replay;
import dev.postage.report.launch.ScenarioLauncher;
import dev.postage.report.launch.ScenarioLauncher.Action;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.launch.WorkloadReader;
import dev.postage.report.launch.process.ChildProcess;
import dev.postage.report.launch.process.Command;
import dev.postage.report.launch.process.ProcessResult;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunFile;
import dev.postage.report.runs.SteadyMessages.Selection;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs a scenario in a fresh JVM with the agent, and reads the counts. Each thread needs its own runner. */
public final class ScenarioRunner {
    private final SharedRunState shared;
    private final ScenarioLauncher launcher;
    private final PrintStream copy;
    private final AgentFiles files;
    private final WaitingJvms waiting;
    private final SingleMessages messages;
    private boolean startsAhead;
    private boolean isolated;
    private final Set<ScenarioPlan> reachingOut = new HashSet<>();
    private final Set<ScenarioPlan> drawingRandomNumbers = new HashSet<>();
    private final Map<ScenarioPlan, WorkloadReader.Contacts> contacts = new HashMap<>();
    private List<Expected> expected = List.of();

    /** The scenario whose classes were last restored from the cache. All of its runs must start with the same ones. */
    private Optional<ScenarioPlan> restored = Optional.empty();

    /** Which instrumented classes a run starts with. This affects the counts of the startup, so compared runs must agree. */
    public enum Start {
        /** Only those that earlier commands have cached. */
        FRESH,
        /** Also those that the previous run instrumented. */
        REUSE
    }

    /** A run that is likely to be asked for with {@link Start#REUSE}. */
    public record Expected(long deliveries, boolean liveMemory) {}

    /** Several runs of one scenario, and what is computed from them. */
    @FunctionalInterface
    public interface Runs<R, E extends Exception> {
        R make() throws E, InterruptedException;
    }

    /**
     * @param copy receives all output of the programs
     * @param folder for the agent's files; no other runner may use it
     */
    public ScenarioRunner(SharedRunState shared, ScenarioLauncher launcher, PrintStream copy, Path folder) {
        this.shared = shared;
        this.launcher = launcher;
        this.copy = copy;
        this.files = AgentFiles.in(folder);
        this.messages = new SingleMessages(shared);
        this.waiting = new WaitingJvms(
                files,
                System::nanoTime,
                (order, own) -> Processes.startHeld(command(order, own, List.of("hold=on")), copy, launcher.cleanup()));
    }

    /**
     * A runner with files of its own, whose runs do not affect the classes that this one's runs start with.
     *
     * @throws LaunchException if its folder cannot be created
     */
    public ScenarioRunner another() throws LaunchException {
        return another(copy);
    }

    /**
     * Like {@link #another()}, but discards what the programs print.
     *
     * @throws LaunchException if its folder cannot be created
     */
    public ScenarioRunner anotherWithoutOutput() throws LaunchException {
        return another(Processes.discarding());
    }

    private ScenarioRunner another(PrintStream output) throws LaunchException {
        ScenarioRunner other = new ScenarioRunner(shared, launcher, output, TempFolder.make(launcher.cleanup()));
        other.isolate(isolated);
        return other;
    }

    /** Sets whether a run fails, without any effect, when its program is about to write a file or use a port. */
    public void isolate(boolean on) {
        isolated = on;
    }

    /** Whether one of its runs of the scenario has written a file or reached another process. */
    public boolean hasReachedOut(ScenarioPlan plan) {
        return reachingOut.contains(plan);
    }

    /** Whether one of those runs has drawn random numbers that only the agent makes repeatable. */
    public boolean hasDrawnRandomNumbers(ScenarioPlan plan) {
        return drawingRandomNumbers.contains(plan);
    }

    /**
     * A runner without the agent, which has a folder of its own.
     *
     * @throws LaunchException if that cannot be created
     */
    public PlainRunner uncounted() throws LaunchException {
        return new PlainRunner(PlainJvm.like(shared.jvm(), TempFolder.make(launcher.cleanup())), launcher);
    }

    /** What its runs of the scenario have shown about ports and input files. */
    public WorkloadReader.Contacts contactsOf(ScenarioPlan plan) {
        return contacts.getOrDefault(plan, new WorkloadReader.Contacts(/* usesPorts= */ false, Set.of()));
    }

    /** The folder of the JDK that runs the programs. */
    public Path javaHome() {
        return shared.jvm().java().home();
    }

    /** Allows JVMs to start while the previous run is still going. To be called before the first run. */
    public void startAhead() {
        startsAhead = true;
    }

    /** Names the runs that follow the next one. The caller must {@link #endWaitingJvms} after the last. */
    public void expect(List<Expected> runs) {
        expected = runs;
    }

    /** Ends the JVMs that were started for runs which will not be made. */
    public void endWaitingJvms() {
        expected = List.of();
        waiting.end();
    }

    /**
     * Makes runs that are compared with each other, and so need the same date. If one of them shows that the scenario needs the
     * real date after others have read the fixed one, all are made again.
     *
     * @throws E if the runs throw it
     */
    public <R, E extends Exception> R withOneDate(ScenarioPlan plan, Runs<R, E> runs) throws E, InterruptedException {
        boolean known = shared.dates().isReal(plan);
        R result = runs.make();
        return !known && shared.dates().isMixed(plan) ? runs.make() : result;
    }

    /**
     * Runs a scenario once.
     *
     * @param deliveries how many messages it is to handle, at least 1
     * @param liveMemory whether to measure what the program keeps alive. That takes a full collection after the last delivery,
     *     which changes the counts of the whole run a little
     * @throws LaunchException if the feeder, the program or the agent fails, if the program times out, or if the counts are
     *     unusable
     */
    public Run run(ScenarioPlan plan, long deliveries, Start start, boolean liveMemory)
            throws LaunchException, InterruptedException {
        return runWithClasses(plan, deliveries, start, options(liveMemory));
    }

    /**
     * Runs a scenario once, and has the agent dump the heap into a folder when it measures the live memory.
     *
     * @throws LaunchException as {@link #run(ScenarioPlan, long, Start, boolean)}
     */
    public Run runWithDump(ScenarioPlan plan, long deliveries, Path dumps)
            throws LaunchException, InterruptedException {
        return runWithClasses(plan, deliveries, Start.FRESH, List.of("retained=on", "dumps=" + dumps));
    }

    /**
     * Runs a scenario once, to measure the peak memory of one message and of some further ones.
     *
     * @param classes the classes whose lines are named, as in {@link #runByLine}
     * @throws LaunchException as {@link #run(ScenarioPlan, long, Start, boolean)}
     */
    public PeakMemory runForPeak(
            ScenarioPlan plan, long deliveries, PeakMemory.Message message, Selection further, List<String> classes)
            throws LaunchException, InterruptedException {
        List<String> options = new ArrayList<>(
                List.of("peak=" + message.number() + ":" + Math.max(1, message.bytes()) + ":" + files.peak()));
        classes.forEach(name -> options.add("own=" + name));
        options.addAll(SingleMessages.options(further, files));
        AgentFiles.delete(files.peak());
        runWithClasses(plan, deliveries, Start.FRESH, options);
        try {
            return PeakMemory.read(files.peak());
        } catch (IOException e) {
            throw new LaunchException("cannot read the peak memory of " + plan.name() + ": " + e.getMessage());
        }
    }

    private static List<String> options(boolean liveMemory) {
        return liveMemory ? List.of("retained=on") : List.of();
    }

    /**
     * Runs a scenario once with some of its classes split by source line. The runner must count by call path.
     *
     * @param classes packages and classes; {@code -} stands for the unnamed package
     * @param warmUp how many deliveries end before call paths are told apart; 0 to do so from the start. Without a
     *     delivery point it must be 0 or half of them, and the paths are then those of the later iterations
     * @param only the messages whose paths are kept; all, if it has none
     * @throws LaunchException as {@link #run(ScenarioPlan, long, Start, boolean)}
     */
    public Run runByLine(ScenarioPlan plan, long deliveries, List<String> classes, long warmUp, Selection only)
            throws LaunchException, InterruptedException {
        List<String> options = new ArrayList<>(SingleMessages.options(only, files));
        classes.forEach(name -> options.add("lines=" + name));
        if (warmUp > 0) {
            options.add(plan.hasDeliveryPoint() ? "warmup=" + warmUp : "iterations=" + deliveries);
        }
        return runWithClasses(plan, deliveries, Start.FRESH, options);
    }

    /** Puts the instrumented classes in place that the run is to start with, and makes it. */
    private Run runWithClasses(ScenarioPlan plan, long deliveries, Start start, List<String> options)
            throws LaunchException, InterruptedException {
        if (start == Start.REUSE) {
            boolean held = mayWait(plan) && waiting.useClasses(files.instrumented());
            return runWithRightDate(plan, deliveries, options, held ? this::releaseWaiting : this::startNow);
        }
        files.deleteInstrumented();
        ProgramClassCache cache = new ProgramClassCache(
                shared.jvm(), plan.isTest() ? SharedJvmPlan.hosting(plan) : forAgent(plan), files.instrumented());
        if (!restored.equals(Optional.of(plan))) {
            if (startsAhead && !plan.needsBroker()) {
                shared.readClassPathAhead(plan);
            }
            cache.restore();
            restored = Optional.of(plan);
        }
        // unless the program has changed, this run will hand on the classes that it finds in the cache
        boolean ahead = !expected.isEmpty() && mayWait(plan) && waiting.useClasses(cache.restored());
        Run run = runWithRightDate(plan, deliveries, options, ahead ? this::startWithNext : this::startNow);
        cache.store();
        return run;
    }

    /**
     * Whether a JVM may be started in advance and wait for its turn. A queue is only created for the run that is due,
     * and a waiting JVM needs its standard input for the signal.
     */
    private boolean mayWait(ScenarioPlan plan) {
        Inputs inputs = plan.program().inputs();
        return startsAhead
                && !plan.isTest()
                && !plan.needsBroker()
                && inputs.standardInput().isEmpty()
                && inputs.variables().keySet().stream().noneMatch(IndirectOptions::isVariable)
                && new JavaArguments(plan.program().words()).startsPassively();
    }

    private Run runWithRightDate(
            ScenarioPlan plan, long deliveries, List<String> options, Action<RunOrder, Optional<Run>> attempt)
            throws LaunchException, InterruptedException {
        return launcher.withProgram(plan, deliveries, program -> {
            Optional<Run> run = Optional.empty();
            // at most twice: the second attempt has the real date from its start
            while (run.isEmpty()) {
                boolean real = !isFixable(plan, program)
                        || shared.dates().startsReal(plan, program, shared.jvm().environment());
                run = attempt.apply(new RunOrder(plan, program, deliveries, options, real));
            }
            return run.get();
        });
    }

    private boolean isFixable(ScenarioPlan plan, Program program) throws LaunchException, InterruptedException {
        return shared.jdk(plan.rules().clock()).hasWorkClock(program);
    }

    private Optional<Run> startNow(RunOrder order) throws LaunchException, InterruptedException {
        return finish(order, files, launcher.run(command(order, files, List.of()), copy));
    }

    private Optional<Run> startWithNext(RunOrder order) throws LaunchException, InterruptedException {
        waiting.prepare(after(order, 1));
        return startNow(order);
    }

    private Optional<Run> releaseWaiting(RunOrder order) throws LaunchException, InterruptedException {
        try (WaitingJvms.Jvm jvm = waiting.take(order)) {
            ChildProcess process = jvm.process().value();
            process.release();
            waiting.prepare(after(order, WaitingJvms.MAX_JVMS));
            return finish(order, jvm.files(), process.await(launcher.limit()));
        }
    }

    private List<RunOrder> after(RunOrder order, int most) {
        return expected.stream()
                .limit(most)
                .map(run -> order.with(run.deliveries(), options(run.liveMemory())))
                .toList();
    }

    private Command command(RunOrder order, AgentFiles own, List<String> further)
            throws LaunchException, InterruptedException {
        ChildJvm jvm = shared.jvm();
        PatchedJdk jdk = shared.jdk(order.plan().rules().clock());
        List<String> options = new ArrayList<>(order.options());
        options.addAll(messages.options(order, own));
        options.addAll(further);
        if (isolated) {
            options.add("isolated=on");
        }
        String agent = new AgentArguments(jvm.agent(), forAgent(order.plan()), own, jdk)
                .flag(order.deliveries(), order.realDate(), options);
        Program capped =
                order.program().withOptions(HeapCap.ofMeasured(order.plan(), order.program(), jvm.environment()));
        Program staged = Replay.staged(order.program(), files.counts().getParent());
        return JvmCommands.measured(jvm, order.plan(), staged, jdk.options(capped), agent);
    }

    private static ScenarioPlan forAgent(ScenarioPlan plan) {
        return BenchmarkCase.of(plan).map(BenchmarkCase::forAgent).orElse(plan);
    }

    /** Empty if the program had the fixed date and turned out to need the real one. */
    private Optional<Run> finish(RunOrder order, AgentFiles own, ProcessResult result)
            throws LaunchException, InterruptedException {
        ScenarioPlan plan = order.plan();
        try {
            ContactLog log = ContactLog.read(own.contacts());
            log.deleteTemporaryFiles(order.program().directory());
            boolean needsRealDate = !order.realDate() && shared.dates().mustRepeat(plan, order.program(), log);
            if (log.reachedOut()) {
                reachingOut.add(plan);
            }
            if (!log.randomClasses().isEmpty()) {
                drawingRandomNumbers.add(plan);
            }
            contacts.put(plan, contactsOf(plan).with(log.reachedOtherProcesses(), log.filesRead()));
            if (isolated && log.reachedOut()) {
                throw new LaunchException(plan.name() + " may share a file or port with other scenarios");
            }
            if (needsRealDate) {
                return Optional.empty();
            }
            RunObservations observed = new RunObservations(
                    shared.dates().observed(plan, isFixable(plan, order.program()), order.realDate(), log),
                    log.randomClasses(),
                    log.reachedOut());
            launcher.requireSuccess(
                    plan, order.deliveries(), result, observed.hints(result.lastLines(), plan.isTest()));
            Run run = read(order, own, result);
            return Optional.of(observed.addTo(run));
        } finally {
            own.deleteCounts();
        }
    }

    private Run read(RunOrder order, AgentFiles own, ProcessResult result)
            throws LaunchException, InterruptedException {
        ScenarioPlan plan = order.plan();
        Program program = order.program();
        long deliveries = order.deliveries();
        String name = ScenarioLauncher.describe(plan, deliveries);
        List<String> lastLines = result.lastLines();
        try {
            Run run = RunFile.read(own.counts(), deliveries, plan.rules().threads(), plan.hasDeliveryPoint());
            return RunConditions.addTo(
                    SingleMessages.addedTo(run, plan, own),
                    shared,
                    plan,
                    program,
                    Optional.of(shared.jdk(plan.rules().clock())));
        } catch (NoSuchFileException _) {
            throw new LaunchException(
                    FailureReason.kind(lastLines),
                    name + " exited normally, but the agent wrote no counts: "
                            + FailureReason.ofAgent(lastLines)
                                    .orElse("the program must exit by returning from main or calling System.exit"),
                    lastLines);
        } catch (RunException e) {
            String reason = UnusableCountsHint.why(e, plan, program, InputHint.of(result.command(), lastLines));
            throw new LaunchException(e.kind(), name + ": " + reason, lastLines);
        } catch (IOException e) {
            throw new LaunchException(name + ": " + e.getMessage(), lastLines);
        }
    }
}
