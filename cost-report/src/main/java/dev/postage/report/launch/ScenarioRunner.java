package dev.postage.report.launch;

import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a scenario in a fresh JVM and reads what was counted. One thread; several runners may share what they are made of. */
public final class ScenarioRunner {
    private final ChildJvm jvm;
    private final Optional<Messaging> messaging;
    private final Duration limit;
    private final PrintStream copy;
    private final Path folder;
    private final Cleanup cleanup;
    private final SharedRunState base;

    /** What ran last, all runs of which begin with the same classes. */
    private Optional<ScenarioPlan> begun = Optional.empty();

    /**
     * @param jvm what it runs in
     * @param messaging what its queues are filled with; empty when no scenario needs a broker
     * @param limit how long one run may take
     * @param copy gets everything the program prints
     * @param folder for what the agent writes; counts are removed as soon as they are read
     * @param cleanup ends a run that is under way when the command ends
     */
    public ScenarioRunner(
            ChildJvm jvm,
            Optional<Messaging> messaging,
            Duration limit,
            PrintStream copy,
            Path folder,
            Cleanup cleanup) {
        this(jvm, messaging, limit, copy, folder, cleanup, new SharedRunState(jvm, folder, cleanup));
    }

    private ScenarioRunner(
            ChildJvm jvm,
            Optional<Messaging> messaging,
            Duration limit,
            PrintStream copy,
            Path folder,
            Cleanup cleanup,
            SharedRunState base) {
        this.base = base;
        this.jvm = jvm;
        this.messaging = messaging;
        this.limit = limit;
        this.copy = copy;
        this.folder = folder;
        this.cleanup = cleanup;
    }

    /**
     * Another one, for runs at the same time.
     *
     * @param own what its agents write goes here
     */
    public ScenarioRunner beside(Path own) {
        return new ScenarioRunner(jvm, messaging, limit, copy, own, cleanup, base);
    }

    /** The same with a broker. */
    public ScenarioRunner with(Optional<Messaging> broker) {
        return new ScenarioRunner(jvm, broker, limit, copy, folder, cleanup, base);
    }

    /** Does beforehand what the first run of a scenario would have to wait for. Any thread; it needs no broker. */
    public void prepare(ScenarioPlan plan) throws InterruptedException {
        try {
            base.get(plan.clock());
            base.digest().remembered(plan.program());
        } catch (LaunchException | IOException e) {
            // the run tries it again, and tells with its name what is wrong
        }
    }

    /**
     * What runs the same scenarios, with the same broker, uncounted.
     *
     * @param longer how much more time than a counted run they may take
     */
    public PlainRunner uncounted(Duration longer) {
        PlainJvm plain = new PlainJvm(jvm.java(), jvm.environment(), folder);
        return new PlainRunner(plain, messaging, limit.plus(longer), cleanup);
    }

    /**
     * Runs one scenario once.
     *
     * @param deliveries how many it is to handle, at least 1
     * @param start what it begins with
     * @throws LaunchException when queue, program or agent fail, when it does not end in time, or when what it counted
     *     cannot be used; the message names scenario and number
     */
    public Run run(ScenarioPlan plan, long deliveries, Start start) throws LaunchException, InterruptedException {
        if (start == Start.WOVEN) {
            return run(plan, deliveries);
        }
        ProgramClassCache earlier = new ProgramClassCache(jvm, plan, AgentFiles.in(folder));
        if (begun.filter(plan::equals).isPresent()) {
            earlier.offerAgain();
        } else {
            earlier.offer();
            begun = Optional.of(plan);
        }
        Run run = run(plan, deliveries);
        earlier.keep();
        return run;
    }

    private Run run(ScenarioPlan plan, long deliveries) throws LaunchException, InterruptedException {
        if (!plan.needsQueue()) {
            return run(plan, deliveries, new HashMap<>());
        }
        Messaging broker = broker(plan);
        try (Cleanup.Held<String> queue = broker.fill(deliveries)) {
            Run run = run(plan, deliveries, new HashMap<>(Map.of(ScenarioPlan.QUEUE, queue.value())));
            broker.delete(queue);
            return run;
        }
    }

    /**
     * Makes runs that are compared with each other, and so need the same date. If one of them shows that the scenario needs the
     * real date after others have read the fixed one, all are made again.
     *
     * @throws E if the runs throw it
     */
    public <R, E extends Exception> R withOneDate(ScenarioPlan plan, Runs<R, E> runs) throws E, InterruptedException {
        boolean known = base.dates().isReal(plan);
        R result = runs.make();
        return !known && base.dates().isMixed(plan) ? runs.make() : result;
    }

    /** Several runs of one scenario, and what is made of them. */
    @FunctionalInterface
    public interface Runs<R, E extends Exception> {
        R make() throws E, InterruptedException;
    }

    /** What a run begins with. It moves the counts of the start, which therefore have to begin alike to be compared. */
    public enum Start {
        /** Nothing of this measurement: the run weaves the classes that no earlier command has kept, however often it is made. */
        ANEW,
        /** The classes that the run before has woven. */
        WOVEN
    }

    private Run run(ScenarioPlan plan, long deliveries, Map<String, String> values)
            throws LaunchException, InterruptedException {
        values.put(ScenarioPlan.DELIVERIES, Long.toString(deliveries));
        if (plan.needsBroker()) {
            values.put(ScenarioPlan.BROKER, broker(plan).uri());
        }
        Program program = plan.program().filled(values);
        Optional<Run> run = Optional.empty();
        // at most twice: the second attempt has the real date from its start
        while (run.isEmpty()) {
            run = attempt(plan, program, deliveries);
        }
        return run.get();
    }

    /** Empty if the program had the fixed date and turned out to need the real one. */
    private Optional<Run> attempt(ScenarioPlan plan, Program program, long deliveries)
            throws LaunchException, InterruptedException {
        AgentFiles files = AgentFiles.in(folder);
        PatchedJdk pinned = base.get(plan.clock());
        boolean fixable = plan.clock() == Clock.WORK && !pinned.words(program).isEmpty();
        boolean real = !fixable || base.dates().startsReal(plan, program, jvm.environment());
        Command command = jvm.measured(plan, program, deliveries, files, pinned, real);
        try (ChildProcess child = ChildProcess.start(command, copy, cleanup)) {
            ChildProcess.Ending ending = child.await(limit);
            ContactLog log = ContactLog.read(files.contacts());
            if (!real && base.dates().mustRepeat(plan, program, log)) {
                return Optional.empty();
            }
            RunObservations observed = new RunObservations(
                    base.dates().observed(plan, fixable, real, log), log.classesSharingRandomNumbers());
            new ScenarioLauncher(messaging, limit).require(plan, deliveries, child, ending, observed);
            return Optional.of(
                    read(plan, program, deliveries, files.counts(), child).withFingerprint(observed.entries()));
        } finally {
            files.deleteCounts();
        }
    }

    private Messaging broker(ScenarioPlan plan) throws LaunchException {
        return messaging.orElseThrow(() -> new LaunchException("scenario '" + plan.name()
                + "' needs a broker and none is configured: add 'brokers' and 'feeder' to the configuration"));
    }

    private Run read(ScenarioPlan plan, Program program, long deliveries, Path counts, ChildProcess child)
            throws LaunchException, InterruptedException {
        List<String> lastLines = child.lastLines();
        try {
            Run run = RunFile.read(counts, deliveries, plan.threads(), plan.hasDeliveryPoint());
            return RunConditions.added(run, jvm, plan, program, base.get(plan.clock()), base.digest())
                    .withFingerprint(HostConditions.of(program, jvm.environment()));
        } catch (NoSuchFileException e) {
            throw new LaunchException(
                    ScenarioLauncher.subject(plan, deliveries)
                            + " ended with exit code 0 but the agent wrote no counts: "
                            + FailureReason.ofAgent(lastLines)
                                    .orElse("the program must end through main or System.exit"),
                    lastLines);
        } catch (RunException e) {
            throw new LaunchException(
                    ScenarioLauncher.subject(plan, deliveries) + ": "
                            + UnusableCountsHint.why(e, plan, program, InputHint.of(child.command(), lastLines)),
                    lastLines);
        } catch (IOException e) {
            throw new LaunchException(ScenarioLauncher.subject(plan, deliveries) + ": " + e.getMessage(), lastLines);
        }
    }
}
