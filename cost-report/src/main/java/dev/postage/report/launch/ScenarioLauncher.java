package dev.postage.report.launch;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits for a scenario's program and says what became of it.
 *
 * @param messaging its broker, if it has one: when that has died, the program is not to blame
 * @param limit how long it may run
 */
record ScenarioLauncher(Optional<Messaging> messaging, Duration limit) {
    /** 128 and the number of the signal that no process can refuse. */
    private static final int KILLED = 128 + 9;

    /**
     * Waits until it has ended well.
     *
     * @throws LaunchException when it fails or does not end in time
     */
    void require(ScenarioPlan plan, long deliveries, ChildProcess child) throws LaunchException, InterruptedException {
        require(plan, deliveries, child, child.await(limit), RunObservations.NONE);
    }

    /**
     * Checks that a program that has ended has ended well.
     *
     * @param observed may explain a failure
     * @throws LaunchException if it failed or did not end in time
     */
    void require(
            ScenarioPlan plan,
            long deliveries,
            ChildProcess child,
            ChildProcess.Ending ending,
            RunObservations observed)
            throws LaunchException, InterruptedException {
        if (ending instanceof ChildProcess.Ending.Exited exited && exited.code() == 0) {
            return;
        }
        List<String> lastLines = child.lastLines();
        if (messaging.isPresent() && messaging.get().brokerDeath().isPresent()) {
            throw messaging.get().brokerDeath().get();
        }
        if (plan.isTest()) {
            throw new LaunchException(fateOfTest(ending, lastLines) + observed.hints(lastLines, true), lastLines);
        }
        throw new LaunchException(
                subject(plan, deliveries)
                        + fate(ending, lastLines)
                        + observed.hints(lastLines, false)
                        + MainClassHint.of(plan.program(), lastLines)
                                .orElseGet(() -> InputHint.of(child.command(), lastLines)),
                lastLines);
    }

    private static String fateOfTest(ChildProcess.Ending ending, List<String> lastLines) {
        if (ending instanceof ChildProcess.Ending.OutOfTime late) {
            return "the JVM that measures the test did not finish within " + TimeLimit.seconds(late.limit())
                    + ". Unless the test waits for something that never comes, lower messages in @MessageCost";
        }
        return lastLines.stream()
                .filter(line -> line.startsWith(ScenarioPlan.TEST_FAILURE))
                .map(line -> line.substring(ScenarioPlan.TEST_FAILURE.length()))
                .findFirst()
                .orElseGet(() -> "the JVM that measures the test" + fate(ending, lastLines));
    }

    private static String fate(ChildProcess.Ending ending, List<String> lastLines) {
        if (ending instanceof ChildProcess.Ending.Exited exited) {
            return exited.code() == KILLED
                    ? " was ended by the system (exit code " + KILLED
                            + "), which does so when memory runs out: give the"
                            + " machine or container more of it than the heap of 1 GB takes, or the program a smaller heap"
                            + " with -Xmx, and measure fewer scenarios at once"
                    : " ended with exit code " + exited.code() + ", expected 0: " + FailureReason.of(lastLines);
        }
        return " did not end within "
                + TimeLimit.seconds(((ChildProcess.Ending.OutOfTime) ending).limit())
                + " and was ended: it may wait for something that never comes, or need a longer time limit";
    }

    /** The begin of sentences about one run. */
    static String subject(ScenarioPlan plan, long deliveries) {
        return "'" + plan.name() + "' with " + deliveries + (deliveries == 1 ? " delivery" : " deliveries");
    }
}
