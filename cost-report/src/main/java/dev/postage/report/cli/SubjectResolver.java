package dev.postage.report.cli;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.console.Console;
import dev.postage.report.cost.Owners;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Finds what {@code SCENARIO [N]} or {@code [N] -- PROGRAM} names.
 *
 * @param line the command, for error messages
 * @param program options on a program of the command line
 * @param source options on where scenarios come from
 */
record SubjectResolver(CommandLine line, ProgramOptions program, ConfigOptions source) {

    /**
     * The subject asked for.
     *
     * @param words those that belong to no option
     * @throws ConfigurationException when a scenario is named and the configuration is not understood
     */
    GraphSubject of(List<String> words, Console console) throws ConfigurationException {
        PositionalArguments typed = PositionalArguments.of(line, words);
        return typed.program().isPresent()
                ? program(typed.names(), typed.program().get(), console)
                : scenario(typed.names(), console);
    }

    private GraphSubject program(List<String> names, List<String> words, Console console) {
        Optional<Long> number = number(names, 0);
        return new GraphSubject(
                program.plan(words, console),
                program.middle(),
                number,
                ProgramOptions.TIME_LIMIT,
                Optional.empty(),
                Owners.standard(),
                new Baselines(console.directory().resolve("baselines")));
    }

    private GraphSubject scenario(List<String> names, Console console) throws ConfigurationException {
        program.requireNone();
        Configuration configuration = source.configuration(console, program.example());
        if (names.isEmpty()) {
            throw wrong("no scenario found, expected one of "
                    + configuration.scenarios().stream()
                            .map(ConfiguredScenario::name)
                            .collect(Collectors.joining(", "))
                    + ", or a program, as in: " + program.example());
        }
        ConfiguredScenario chosen = new Choice(line).scenario(configuration.scenarios(), names.get(0));
        return new GraphSubject(
                chosen.plan(),
                configuration.messages(),
                number(names, 1),
                configuration.timeLimit(),
                source.broker(configuration, List.of(chosen), line),
                configuration.owners(),
                Baselines.nextTo(configuration.file()));
    }

    /** N, which is the last of the names. */
    private Optional<Long> number(List<String> names, int index) {
        if (names.size() > index + 1) {
            throw wrong("'" + names.get(index + 1) + "' found, expected nothing behind N");
        }
        if (names.size() == index) {
            return Optional.empty();
        }
        String text = names.get(index);
        if (!text.matches("[0-9]{1,18}")) {
            throw wrong("'" + text + "' found, expected N, a number of messages"
                    + (index == 0 ? ": a program stands behind '--' and a scenario alone" : ""));
        }
        return Optional.of(Long.valueOf(text));
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(line, sentence);
    }
}
