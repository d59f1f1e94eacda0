package dev.postage.report.cli;

import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.console.Console;
import dev.postage.report.measure.Broker;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options on where scenarios come from and where their messages do. */
final class ConfigOptions {
    private static final String INIT = "postage init -- -cp app.jar com.example.Main {n}";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration. Default: postage.yaml, else fixtures/postage.yaml.")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--class-path",
            paramLabel = "PATH",
            description = "Class path for programs that have none in the configuration.")
    private Optional<String> classPath = Optional.empty();

    @Option(
            names = "--broker",
            paramLabel = "NAME|URL",
            description = "A broker of the configuration, or the address of one that runs. Default: the configuration's"
                    + " first one.")
    private Optional<String> broker = Optional.empty();

    /** The value of {@code --class-path}. */
    Optional<String> classPath() {
        return classPath;
    }

    /**
     * The configuration asked for.
     *
     * @throws ConfigurationException when it is missing or not understood
     */
    Configuration configuration(Console console) throws ConfigurationException {
        Path file = config.isPresent() ? config.get() : Configuration.find(console.directory());
        return Configuration.read(console.directory().resolve(file), classPath);
    }

    /**
     * The same for a command that can do without.
     *
     * @param example what may be typed where there is none
     * @throws ConfigurationException when it is missing or not understood
     */
    Configuration configuration(Console console, String example) throws ConfigurationException {
        if (config.isEmpty()) {
            requireOne(console, example);
        }
        return configuration(console);
    }

    private void requireOne(Console console, String example) {
        try {
            Configuration.find(console.directory());
        } catch (ConfigurationException e) {
            throw new ParameterException(
                    command.commandLine(),
                    e.getMessage() + ". A program needs none:\n  " + example + "\nThis writes one for it:\n  " + INIT);
        }
    }

    /** The broker asked for; what is wrong with it is said by the command. */
    Broker broker(Configuration configuration, CommandLine command) {
        return BrokerChoice.of(configuration, broker, command);
    }

    /** The same if one of these scenarios needs it. */
    Optional<Broker> broker(Configuration configuration, List<ConfiguredScenario> chosen, CommandLine command) {
        boolean needed = chosen.stream().anyMatch(scenario -> scenario.plan().needsBroker());
        return needed ? Optional.of(broker(configuration, command)) : Optional.empty();
    }
}
