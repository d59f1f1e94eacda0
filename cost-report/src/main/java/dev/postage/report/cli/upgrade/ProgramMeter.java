package dev.postage.report.cli.upgrade;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.ScenarioResult;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** Measures a program with the JVM, numbers of messages and time limit that the user chose. */
public interface ProgramMeter {

    /**
     * Measures without checking any limit.
     *
     * @param printed gets what the program prints
     * @throws LaunchException when nothing can be measured; a program that fails is a result
     */
    ScenarioResult measure(ScenarioPlan plan, PrintStream printed) throws LaunchException, InterruptedException;

    /**
     * Charges a cost to source lines.
     *
     * @param classes the packages and classes whose lines are charged
     * @throws LaunchException if the JVM cannot be measured; a program that fails is a result
     */
    LineCosts lines(ScenarioPlan plan, Cost cost, List<String> classes) throws LaunchException, InterruptedException;

    /** Explains why the numbers of a result must not be compared, and which options help. */
    List<String> obstacles(Judged result);

    /** The JDK that runs the program. */
    Path javaHome() throws LaunchException;
}
