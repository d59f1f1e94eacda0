package dev.postage.report.check;

import dev.postage.report.console.Session;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a {@link Gate} is to measure, once or after every edit.
 *
 * @param timeLimit for one run
 */
public record Job(Gate gate, Request request, MessageCount messages, Duration timeLimit, Optional<Broker> broker) {

    /**
     * Measures once, and writes the result.
     *
     * @throws LaunchException if the JVM cannot be measured or the broker does not start
     * @throws IOException if a file cannot be written
     */
    public WrittenReport measure() throws LaunchException, IOException, InterruptedException {
        return gate.measure(this);
    }

    /** An engine for it, which ends with the session. */
    Engine engine(Session session) throws LaunchException {
        Optional<Mode> mode = request.judge().baselineWasInterpreted() ? Optional.of(Mode.XINT) : Optional.empty();
        return session.engine(timeLimit, broker, mode);
    }

    List<ScenarioPlan> plans() {
        return request.scenarios().stream().map(PlannedScenario::plan).toList();
    }
}
