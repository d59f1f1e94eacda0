package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.console.UsageException;
import dev.postage.report.jvm.JavaArguments;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.ThreadFilter;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for running and counting a program that is given after {@code --}. */
final class ProgramOptions {

    private static final List<Long> USUAL = List.of(1L, 1_000L, 2_000L);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--at",
            paramLabel = "N",
            split = ",",
            description = "How many messages the runs handle, two or more ascending numbers. The first run shows the"
                    + " start, the last two are compared. Default: 1,1000,2000.")
    private List<Long> at = USUAL;

    @Option(
            names = "--delivery",
            paramLabel = "SPEC",
            description =
                    "package.Class#method that handles a message, or @package.Annotation on it; may be given several"
                            + " times. Without it whole runs are compared.")
    private List<String> deliveryPoints = new ArrayList<>();

    @Option(
            names = "--inside",
            paramLabel = "METHOD",
            description =
                    "package.Class#method: count only this method and what it calls, not the loop around it; may be given"
                            + " several times.")
    private List<String> inside = new ArrayList<>();

    @Option(
            names = "--follow",
            description = "With --inside: also count the tasks that these methods hand to executors and new threads.")
    private boolean follow;

    @Option(
            names = "--exclude",
            paramLabel = "GLOB",
            description = "Classes to leave uncounted; may be given several times.")
    private List<String> excluded = new ArrayList<>();

    @Option(
            names = "--threads",
            paramLabel = "GLOB",
            description =
                    "Threads whose work counts, by name; may be given several times. Default: all but the JVM's own, with"
                            + " --delivery those that handle messages, with their pools.")
    private List<String> threads = new ArrayList<>();

    @Option(
            names = "--env",
            paramLabel = "NAME[=VALUE]",
            description =
                    "A variable for the program, with the value given or the one set here; may be given several times. It"
                            + " gets no others but those for folders, language and time zone.")
    private List<String> variables = new ArrayList<>();

    @Option(
            names = "--stdin",
            paramLabel = "FILE",
            description = "The program's standard input, which each run reads from the start. Default: none.")
    private Optional<String> standardInput = Optional.empty();

    /** The sizes of the runs; {@link #plan} validates them. */
    List<Long> at() {
        return at;
    }

    /**
     * How the program is run.
     *
     * @param words what was typed after {@code --}
     */
    ScenarioPlan plan(List<String> words, Console console) {
        String name = new JavaArguments(words)
                .entry()
                .orElseThrow(() -> new UsageException(
                        "no main class or jar given. After '--', give the arguments that you would pass to 'java', as in: "
                                + example()));
        Program program = new Program(words, console.directory(), inputs());
        if (!program.mentions(ScenarioPlan.DELIVERIES)) {
            throw new UsageException(
                    "the program's arguments contain no {n}: put it where the program is told how many messages to handle");
        }
        checkAscending();
        checkInputs(program, console);
        if (follow && inside.isEmpty()) {
            throw new UsageException("--follow needs --inside with the method whose tasks are followed, as in:"
                    + " --inside com.example.Import#row --follow");
        }
        return new ScenarioPlan(name, program, deliveryPoints, inside, excluded, chosenThreads(), Clock.WORK, follow);
    }

    /** N, for runs whose last two sizes must be N and 2N. Call {@link #plan} first. */
    long middle() {
        long smaller = at.get(at.size() - 2);
        if (at.get(at.size() - 1) != 2 * smaller) {
            throw new UsageException(
                    "--at " + String.join(",", at.stream().map(String::valueOf).toList())
                            + " does not work here: the last number must be twice the one before, as in 1,1000,2000");
        }
        return smaller;
    }

    /** Rejects these options for a command that has no program. */
    void requireNone() {
        command.commandLine().getParseResult().matchedOptions().stream()
                .filter(option ->
                        option.userObject() instanceof Field field && field.getDeclaringClass() == ProgramOptions.class)
                .findFirst()
                .ifPresent(option -> {
                    throw new UsageException(option.longestName()
                            + " only applies to a program after '--'; for a scenario, set it in the configuration");
                });
    }

    /** An example of this command with a program. */
    String example() {
        String releases = command.name().equals("upgrade") ? " org.yaml:snakeyaml 2.1 2.3" : "";
        return command.qualifiedName() + releases + " -- -cp app.jar com.example.Main {n}";
    }

    private ThreadFilter chosenThreads() {
        return threads.isEmpty() && inside.isEmpty() && !deliveryPoints.isEmpty()
                ? ThreadFilter.delivering()
                : ThreadFilter.of(threads);
    }

    private Inputs inputs() {
        try {
            return Inputs.of(variables, standardInput);
        } catch (IllegalArgumentException e) {
            throw new UsageException("--env " + e.getMessage());
        }
    }

    private void checkInputs(Program program, Console console) {
        for (long number : at) {
            Inputs inputs = program.filled(Map.of(ScenarioPlan.DELIVERIES, Long.toString(number)))
                    .inputs();
            try {
                inputs.environment(console.environment());
                inputs.file(console.directory());
            } catch (LaunchException e) {
                throw new UsageException(e.getMessage());
            }
        }
    }

    private void checkAscending() {
        boolean ascending = at.size() >= 2 && at.get(0) >= 1;
        for (int i = 1; i < at.size(); i++) {
            ascending &= at.get(i - 1) < at.get(i);
        }
        if (!ascending) {
            throw new UsageException(
                    "--at " + String.join(",", at.stream().map(String::valueOf).toList())
                            + " is invalid: give two or more ascending numbers from 1 up, such as 1,1000,2000");
        }
    }
}
