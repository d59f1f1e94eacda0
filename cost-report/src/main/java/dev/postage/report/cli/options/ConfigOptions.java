package dev.postage.report.cli.options;

import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.selection.Benchmarks;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.profile.GraphSubject;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that choose the configuration and the broker. */
public final class ConfigOptions {
    private static final String INIT = "postage init -- -cp app.jar com.example.Main {n}";

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration file. Default: postage.yaml, otherwise fixtures/postage.yaml.")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--class-path",
            paramLabel = "PATH",
            description = "The class path for programs that have none configured.")
    private Optional<String> classPath = Optional.empty();

    @Option(
            names = "--broker",
            paramLabel = "NAME|URL",
            description = "The name of a configured broker, or the address of a running one. Default: the first in the"
                    + " configuration.")
    private Optional<String> broker = Optional.empty();

    /** The value of {@code --class-path}. */
    public Optional<String> classPath() {
        return classPath;
    }

    /**
     * Reads the configuration.
     *
     * @throws ConfigurationException if it is missing or invalid
     */
    public Configuration configuration(Console console) throws ConfigurationException {
        Path file = config.isPresent() ? config.get() : Configuration.find(console.directory());
        return Configuration.read(console.directory().resolve(file), classPath);
    }

    /**
     * Reads the configuration for a command that also works without one.
     *
     * @param example the command to suggest if there is none
     * @throws ConfigurationException if it is invalid
     */
    public Configuration configuration(Console console, String example) throws ConfigurationException {
        if (config.isEmpty()) {
            requireOne(console, example);
        }
        return configuration(console);
    }

    private void requireOne(Console console, String example) {
        try {
            Configuration.find(console.directory());
        } catch (ConfigurationException e) {
            throw new UsageException(e.getMessage() + ". To measure a program without a configuration, run:\n  "
                    + example + "\nTo create a configuration for it, run:\n  " + INIT);
        }
    }

    /** The value of {@code --broker}. */
    public Optional<String> broker() {
        return broker;
    }

    /**
     * The scenario or program that {@code SCENARIO [N]} or {@code [N] -- PROGRAM} names.
     *
     * @throws ConfigurationException if a scenario is named and the configuration is invalid
     */
    public GraphSubject subject(PositionalArguments arguments, ProgramOptions program, Console console)
            throws ConfigurationException {
        if (arguments.program().isPresent()) {
            ScenarioPlan plan =
                    Benchmarks.single(program.plan(arguments.program().get(), console), console::note);
            return GraphSubject.ofProgram(
                    program.givenMiddle().isPresent() ? BenchmarkCase.asRequested(plan) : plan, program.messages());
        }
        program.requireNone();
        Configuration configuration = configuration(console, program.example());
        if (arguments.names().isEmpty()) {
            throw new UsageException("no scenario given: name one of "
                    + String.join(", ", ScenarioSelection.all(configuration).names()) + ", or a program, as in: "
                    + program.example());
        }
        return GraphSubject.ofScenario(configuration, arguments.names().getFirst(), broker);
    }
}
