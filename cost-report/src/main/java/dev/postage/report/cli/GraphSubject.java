package dev.postage.report.cli;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.cost.Owners;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Broker;
import java.time.Duration;
import java.util.Optional;

/**
 * The one thing that a graph is drawn of: a scenario of the configuration, or a program of the command line.
 *
 * @param plan how it is run
 * @param usual N where none was asked for, at least 2
 * @param wanted N as it was asked for, unchecked
 * @param timeLimit how long one run may take
 * @param broker where its messages come from, if it needs one
 * @param owners who pays for which class
 * @param baselines where call paths are saved
 */
record GraphSubject(
        ScenarioPlan plan,
        long usual,
        Optional<Long> wanted,
        Duration timeLimit,
        Optional<Broker> broker,
        Owners owners,
        Baselines baselines) {}
