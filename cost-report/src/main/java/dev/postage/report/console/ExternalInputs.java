package dev.postage.report.console;

import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import java.io.File;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out whether a scenario depends on anything that a build tool does not track. */
public final class ExternalInputs {
    private ExternalInputs() {}

    /**
     * Whether a scenario needs only the configuration and this class path: no other file, inherited variable, broker or
     * load.
     */
    public static boolean isSelfContained(ScenarioPlan plan, String classPath) {
        Program program = plan.sizedProgram();
        Stream<String> values = program.inputs().variables().values().stream().flatMap(Optional::stream);
        return program.words().contains(classPath)
                && !plan.needsBroker()
                && !plan.isService()
                && program.referencedVariables().isEmpty()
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
