package dev.postage.report.profile;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.code.classpath.OwnPackages;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.console.Session;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.flame.OwnFrames;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.StartScript;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.runs.CallTree;
import java.time.Duration;
import java.util.Optional;

/**
 * What a flame graph or a profile shows: a scenario of the configuration, or a program from the command line.
 *
 * @param plan how it is run
 * @param messages N unless the user gives one
 * @param timeLimit how long one run may take
 * @param broker present if it needs one
 * @param owners who pays for which class
 * @param baselines where its call trees are saved
 */
public record GraphSubject(
        ScenarioPlan plan,
        MessageCount messages,
        Duration timeLimit,
        Optional<Broker> broker,
        Owners owners,
        Baselines baselines) {

    /** A program from the command line. */
    public static GraphSubject ofProgram(ScenarioPlan plan, MessageCount messages) {
        Baselines baselines = new Baselines(plan.program().directory().resolve("baselines"));
        return new GraphSubject(
                plan, messages, Session.PROGRAM_TIME_LIMIT, Optional.empty(), Owners.standard(), baselines);
    }

    /**
     * A scenario of the configuration.
     *
     * @param broker the name or address that the user gave
     * @throws UsageException if there is no such scenario or broker
     */
    public static GraphSubject ofScenario(Configuration configuration, String name, Optional<String> broker) {
        ScenarioSelection selection = ScenarioSelection.all(configuration).named(name);
        return new GraphSubject(
                selection.scenarios().getFirst().plan(),
                MessageCount.exactly(
                        Requests.deliveries(configuration.defaults().messages())),
                configuration.defaults().timeLimit(),
                selection.brokerIfNeeded(broker),
                configuration.owners(),
                Baselines.nextTo(configuration.file()));
    }

    /** The user's code in a tree of this subject. */
    public OwnFrames ownFrames(CallTree tree) {
        return OwnFrames.ofProgram(packages(), tree);
    }

    /** The user's packages and classes, separated by spaces; empty if a start script hides the class path. */
    String packages() {
        return StartScript.of(plan.program()).isPresent() ? "" : String.join(" ", plan.ownPackages(new OwnPackages()));
    }

    /**
     * An engine that can run it.
     *
     * @throws LaunchException if the JVM cannot be measured
     */
    public Engine engine(Session session) throws LaunchException {
        return session.engine(timeLimit, broker, Optional.empty());
    }
}
