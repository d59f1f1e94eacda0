package dev.postage.report.launch;

import dev.postage.report.launch.process.Command;
import dev.postage.report.launch.process.ProcessException;
import dev.postage.report.launch.process.ProcessResult;
import dev.postage.report.launch.process.TimeLimit;
import dev.postage.report.runs.FailureKind;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The steps that counted and uncounted runs share: filling the queue, running the program, and explaining a failure.
 *
 * @param messaging empty if there is no broker
 * @param limit how long one run may take
 * @param cleanup ends a run that is under way when the command ends
 */
public record ScenarioLauncher(Optional<Messaging> messaging, Duration limit, Cleanup cleanup) {
    /** The exit code after SIGKILL. */
    private static final int KILLED = 128 + 9;

    /** A function that may start programs. */
    @FunctionalInterface
    public interface Action<T, R> {
        R apply(T input) throws LaunchException, InterruptedException;
    }

    /**
     * Passes the scenario's program to the action, with its placeholders filled in and its messages waiting in a queue
     * if it needs one.
     *
     * @throws LaunchException if there is no broker although one is needed, or if the feeder or the action fails
     */
    public <R> R withProgram(ScenarioPlan plan, long deliveries, Action<Program, R> action)
            throws LaunchException, InterruptedException {
        Optional<String> obstacle = BenchmarkCase.obstacle(plan);
        if (obstacle.isPresent()) {
            throw new LaunchException(obstacle.get());
        }
        Program program = plan.programFor(deliveries);
        if (!plan.needsBroker()) {
            return action.apply(program);
        }
        Messaging available = messaging.orElseThrow(() -> new LaunchException("scenario '" + plan.name()
                + "' needs a broker, but none is configured. Add 'brokers' and 'feeder' to the configuration"));
        Program connected =
                program.filled(Map.of(ScenarioPlan.BROKER, available.broker().uri()));
        return plan.needsQueue()
                ? available.withQueue(
                        deliveries, queue -> action.apply(connected.filled(Map.of(ScenarioPlan.QUEUE, queue))))
                : action.apply(connected);
    }

    /**
     * Runs a command until it exits or the time limit passes.
     *
     * @param copy receives all of its output
     * @throws LaunchException if it cannot be started
     */
    public ProcessResult run(Command command, PrintStream copy) throws LaunchException, InterruptedException {
        return Processes.run(command, copy, limit, cleanup);
    }

    /**
     * Checks that a run succeeded.
     *
     * @param hints appended to the error message; may be empty
     * @throws LaunchException if the program failed or timed out; it blames the broker if that has died
     */
    public void requireSuccess(ScenarioPlan plan, long deliveries, ProcessResult result, String hints)
            throws LaunchException, InterruptedException {
        if (result.succeeded()) {
            return;
        }
        Optional<ProcessException> brokerFailure =
                messaging.isPresent() ? messaging.get().broker().failure() : Optional.empty();
        if (brokerFailure.isPresent()) {
            throw Processes.failure(brokerFailure.get());
        }
        List<String> lastLines = result.lastLines();
        FailureKind kind = result.timedOut() ? FailureKind.TIME_LIMIT : FailureReason.kind(lastLines);
        if (plan.isTest()) {
            throw new LaunchException(testFailureKind(result).orElse(kind), testFailure(result) + hints, lastLines);
        }
        String advice = MainClassHint.of(plan.program().classPath(), lastLines)
                .or(() -> HeapCap.hint(result.command().words(), lastLines))
                .or(() -> FlagConflictHint.of(result.command(), lastLines))
                .orElseGet(() -> InputHint.of(result.command(), lastLines));
        throw new LaunchException(kind, describe(plan, deliveries) + failure(result) + hints + advice, lastLines);
    }

    /** Names a run at the start of an error message. */
    public static String describe(ScenarioPlan plan, long deliveries) {
        return "'" + plan.name() + "' with " + deliveries + (deliveries == 1 ? " delivery" : " deliveries")
                + (plan.sizes().isEmpty() ? "" : " of size " + plan.sizes().largest());
    }

    private static Optional<FailureKind> testFailureKind(ProcessResult result) {
        return ScenarioPlan.TEST_EXIT_CODES.entrySet().stream()
                .filter(code -> !result.timedOut()
                        && code.getValue().equals(result.exitCode().orElseThrow()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private String testFailure(ProcessResult result) {
        if (result.timedOut()) {
            return "the JVM that measures the test" + TimeLimit.EXCEEDED + TimeLimit.seconds(limit)
                    + ". Check that the test does not hang, or lower 'messages' in @MessageCost";
        }
        return result.lastLines().stream()
                .filter(line -> line.startsWith(ScenarioPlan.TEST_FAILURE))
                .map(line -> line.substring(ScenarioPlan.TEST_FAILURE.length()))
                .findFirst()
                .orElseGet(() -> "the JVM that measures the test" + failure(result));
    }

    private String failure(ProcessResult result) {
        if (result.timedOut()) {
            return TimeLimit.EXCEEDED + TimeLimit.seconds(limit)
                    + " and was killed. Check that it does not hang, or raise the time limit";
        }
        int exitCode = result.exitCode().orElseThrow();
        return exitCode == KILLED
                ? " was killed (exit code " + KILLED
                        + "), probably because the system ran out of memory. Each measured JVM has a 1 GB heap"
                        + " by default: give"
                        + " the machine or container more memory, set a smaller heap with -Xmx, or measure fewer"
                        + " scenarios at once"
                : " failed with exit code " + exitCode + ": " + FailureReason.of(result.lastLines());
    }
}
