package dev.postage.report.cli;

import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.console.Console;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import java.io.File;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Lists the scenarios of a configuration for the build plugins, one per line. A line is {@code self-contained NAME} if the
 * scenario needs only the configuration and {@code --class-path}, so that a build may reuse its result, and
 * {@code external NAME} if it also uses other files, environment variables or a broker.
 */
@Command(name = "list-scenarios", hidden = true, description = "Lists the scenarios for the Maven and Gradle plugins.")
final class ListScenariosCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ConfigOptions source = new ConfigOptions();

    ListScenariosCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws ConfigurationException {
        for (ConfiguredScenario scenario : source.configuration(console).scenarios()) {
            console.out()
                    .println((isSelfContained(scenario.plan()) ? "self-contained " : "external ") + scenario.name());
        }
        return 0;
    }

    private boolean isSelfContained(ScenarioPlan plan) {
        Program program = plan.program();
        String classPath = source.classPath().orElse("");
        Stream<String> values = program.inputs().variables().values().stream().flatMap(Optional::stream);
        return program.words().contains(classPath)
                && !plan.needsBroker()
                && program.inputs().standardInput().isEmpty()
                && program.inputs().variables().values().stream().allMatch(Optional::isPresent)
                && Stream.concat(program.words().stream(), values)
                        .filter(word -> !word.equals(classPath))
                        .noneMatch(word -> namesFile(word, program));
    }

    /** Finds the file in {@code orders.csv}, {@code --in=orders-{n}.csv}, {@code -javaagent:a.jar=x} and {@code @options}. */
    private static boolean namesFile(String word, Program program) {
        return Stream.of(word.replace(ScenarioPlan.DELIVERIES, "1").split("[=:;,@]"))
                .anyMatch(part -> !part.isEmpty()
                        && (new File(part).isAbsolute()
                                || new File(program.directory().toFile(), part).exists()));
    }
}
