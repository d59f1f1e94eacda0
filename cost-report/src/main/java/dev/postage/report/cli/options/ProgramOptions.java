package dev.postage.report.cli.options;

import dev.postage.report.code.classpath.IndirectOptions;
import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.config.selection.Benchmarks;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.CountingRules;
import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.Replay;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Secrets;
import dev.postage.report.launch.Sizes;
import dev.postage.report.launch.StartScript;
import dev.postage.report.launch.jmh.BenchmarkSuite;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.runs.ThreadFilter;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for running and counting a program that is given after {@code --}. */
public final class ProgramOptions {

    public static final List<Long> USUAL = List.of(1L, 1_000L, 2_000L);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--at",
            paramLabel = "N",
            split = ",",
            description = "The number of messages in each run, as two or more ascending numbers. The first run gives"
                    + " the cold cost; the difference between the last two gives the cost per message."
                    + " Default: 1,1000,2000; fewer if messages are expensive.")
    private List<Long> givenAt = new ArrayList<>();

    @Option(
            names = "--sizes",
            paramLabel = "SIZE",
            split = ",",
            description =
                    "Four or more values for {size}, such as 10,20,40,80, to show how the cost grows with the size of a"
                            + " message. All other numbers are those of the largest size. --at then defaults to 1,200,400.")
    private List<String> sizes = new ArrayList<>();

    @Option(names = "--predict", paramLabel = "SIZE", description = "With --sizes: also predict the cost at this size.")
    private Optional<String> predicted = Optional.empty();

    @Option(
            names = "--delivery",
            paramLabel = "SPEC",
            description = "package.Class#method or @package.Annotation: the method that handles one message; can"
                    + " be repeated. Postage counts all work on the threads that call it. To count only the method,"
                    + " use --inside.")
    private List<String> deliveryPoints = new ArrayList<>();

    @Option(
            names = "--replay",
            paramLabel = "FILE",
            description =
                    "Call the method of --delivery with each line of this file, file of this folder, or message of"
                            + " this AMQP capture. PROGRAM is then only -cp PATH.")
    private Optional<String> replay = Optional.empty();

    @Option(
            names = "--kind",
            paramLabel = "REGEX",
            description = "With --replay: its first group names the kind of a message.")
    private Optional<String> kind = Optional.empty();

    @Option(
            names = "--inside",
            paramLabel = "METHOD",
            description = "Count only this method (package.Class#method), what it calls and the tasks that it"
                    + " hands over, not the loop around it; can be repeated.")
    private List<String> inside = new ArrayList<>();

    @Option(
            names = "--exclude",
            paramLabel = "GLOB",
            description = "Classes to exclude from counting; can be repeated.")
    private List<String> excluded = new ArrayList<>();

    @Option(
            names = "--threads",
            paramLabel = "GLOB",
            description = "Threads to count, by name; can be repeated. Default: all application threads, or"
                    + " with --delivery only the pools that handle messages.")
    private List<String> threads = new ArrayList<>();

    @Option(
            names = "--env",
            paramLabel = "NAME[=VALUE]",
            description = "Pass an environment variable to the program, with the given value or its current one; can be"
                    + " repeated. By default, the program inherits only PATH, HOME and TMPDIR, and runs in UTC"
                    + " with a UTF-8 locale.")
    private List<String> variables = new ArrayList<>();

    @Option(
            names = "--stdin",
            paramLabel = "FILE",
            description = "A file that each run reads as its standard input. Default: none.")
    private Optional<String> standardInput = Optional.empty();

    /** The sizes of the runs; {@link #plan} validates them. Only the default of a program that is not a service may be lowered. */
    public MessageCount messages() {
        return isGiven("--at") || isGiven("--load") || replay.isPresent()
                ? MessageCount.exactly(at())
                : MessageCount.atMost(at());
    }

    private List<Long> at() {
        if (isGiven("--at")) {
            return givenAt;
        }
        if (isGiven("--load")) {
            return Requests.deliveries(Load.MESSAGES);
        }
        return sizes.isEmpty() ? USUAL : Requests.deliveries(Sizes.MESSAGES);
    }

    private boolean isGiven(String option) {
        return command.commandLine().getParseResult().hasMatchedOption(option);
    }

    /**
     * How the program is run.
     *
     * @param words what was typed after {@code --}
     */
    public ScenarioPlan plan(List<String> words, Console console) {
        if (replay.isEmpty() && kind.isPresent()) {
            throw new UsageException("--kind only applies to the messages of --replay");
        }
        ScenarioPlan plan = replay.isPresent() ? replayed(words, console) : withSizes(withoutSizes(words, console));
        checkInputs(plan, console);
        return plan;
    }

    private ScenarioPlan replayed(List<String> words, Console console) {
        JavaArguments java = new JavaArguments(words);
        if (words.isEmpty()
                || words.getLast().matches("-cp|-classpath|--class-path")
                || java.entry().isPresent()
                || java.classPath().isEmpty()) {
            throw new UsageException(
                    "--replay needs a class path and no main class or jar, as in: " + command.qualifiedName()
                            + " --replay orders.txt --delivery 'com.example.Orders#handle' -- -cp app.jar");
        }
        if (!sizes.isEmpty() || predicted.isPresent() || isGiven("--load")) {
            throw new UsageException("--replay cannot be combined with --sizes or --load");
        }
        checkAscending();
        try {
            Replay chosen = Replay.of(replay.orElseThrow(), deliveryPoints, kind);
            var _ = chosen.kinds(chosen.messages(console.directory()));
            Program program = new Program(
                    Stream.concat(words.stream(), chosen.words().stream()).toList(), console.directory(), inputs());
            CountingRules rules = new CountingRules(
                    deliveryPoints,
                    inside.isEmpty() ? deliveryPoints : inside,
                    excluded,
                    ThreadFilter.of(threads),
                    Clock.WORK,
                    List.of());
            return new ScenarioPlan(chosen.className(), program, rules);
        } catch (IllegalArgumentException | LaunchException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private ScenarioPlan withSizes(ScenarioPlan plan) {
        if (sizes.isEmpty() && predicted.isPresent()) {
            throw new UsageException("--predict needs measurements to predict from: add --sizes 10,20,40,80");
        }
        try {
            Sizes given = sizes.isEmpty()
                    ? Sizes.NONE
                    : Sizes.of(sizes.stream().map(Sizes::parse).toList());
            given.requireUsedBy(plan);
            return plan.withSizes(
                    predicted.map(Sizes::parse).map(given::predicting).orElse(given));
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private ScenarioPlan withoutSizes(List<String> words, Console console) {
        String name = name(words, console)
                .orElseThrow(() -> new UsageException(
                        "no main class or jar given. After '--', give the arguments that you would pass to 'java', as in: "
                                + example() + orForBuild(words)));
        Program program = new Program(words, console.directory(), inputs());
        Optional<Load> load = load(program);
        if (load.isEmpty() && StartScript.of(program).isPresent()) {
            throw new UsageException(
                    words.getFirst() + " is a start script, which only works for a service. Add --load with a"
                            + " shell command that sends {n} requests, or " + StartScript.INSTEAD);
        }
        if (load.isEmpty() && BenchmarkSuite.isStartedBy(program)) {
            return benchmarks(name, program);
        }
        if (load.isEmpty() && !program.mentions(ScenarioPlan.DELIVERIES)) {
            throw new UsageException(
                    program.mentions(Load.PORT)
                            ? "a service needs a load: add --load with a shell command that sends {n} requests"
                            : "the program's arguments contain no {n}: put it where the program expects the number of messages"
                                    + orForBuild(words));
        }
        checkAscending();
        if (load.isPresent()) {
            return service(name, program, load.get());
        }
        return new ScenarioPlan(
                name,
                program,
                new CountingRules(deliveryPoints, inside, excluded, chosenThreads(), Clock.WORK, List.of()));
    }

    /**
     * A hint that ends an error message if the arguments name no Java code, and so may be meant for Maven or Gradle.
     */
    private String orForBuild(List<String> words) {
        boolean forJava = words.isEmpty()
                || new JavaArguments(words)
                        .mainClass()
                        .filter(name -> name.matches("(.*[./])?[A-Z].*"))
                        .isPresent()
                || words.stream().anyMatch(word -> word.matches("-(cp|classpath|jar|p|m)|--(class-path|module).*"));
        return forJava || command.findOption("--tests") == null
                ? ""
                : ". To pass them to your build and count its tests, put --tests before '--'";
    }

    /** The plan stands for the benchmarks that JMH's arguments select; see {@link Benchmarks}. */
    private ScenarioPlan benchmarks(String name, Program jmh) {
        if (!deliveryPoints.isEmpty() || !inside.isEmpty()) {
            throw new UsageException(
                    "--delivery and --inside do not apply to JMH: select benchmarks with a regular expression after its main class or jar");
        }
        checkAscending();
        return new ScenarioPlan(
                name, jmh, new CountingRules(List.of(), List.of(), excluded, chosenThreads(), Clock.WORK, List.of()));
    }

    /** Only the commands that can measure a service have its options. */
    private Optional<Load> load(Program program) {
        return command.mixins().values().stream()
                .flatMap(mixin -> mixin.userObject() instanceof LoadOptions options
                        ? options.of(program).stream()
                        : Stream.empty())
                .findFirst();
    }

    private ScenarioPlan service(String name, Program program, Load load) {
        for (String option : List.of("--inside", "--threads", "--clock")) {
            if (isGiven(option)) {
                throw new UsageException(option
                        + " cannot be combined with --load: a service runs on the real clock, and each request is counted in full."
                        + " To give a method its own row, name it with --delivery");
            }
        }
        return ScenarioPlan.ofService(name, program, deliveryPoints, excluded, load);
    }

    /** N, for runs whose last two sizes must be N and 2N. Call {@link #plan} first. */
    public long middle() {
        List<Long> at = at();
        long smaller = at.get(at.size() - 2);
        if (at.getLast() != 2 * smaller) {
            throw new UsageException(
                    "--at " + String.join(",", at.stream().map(String::valueOf).toList())
                            + " does not work here: the last number must be twice the one before, as in 1,1000,2000");
        }
        return smaller;
    }

    /** The {@link #middle} size, if the user has chosen it. */
    public Optional<Long> givenMiddle() {
        return isGiven("--at") ? Optional.of(middle()) : Optional.empty();
    }

    /** Rejects these options for a command that has no program. */
    public void requireNone() {
        command.commandLine().getParseResult().matchedOptions().stream()
                .filter(option -> option.userObject() instanceof Field field
                        && (field.getDeclaringClass() == ProgramOptions.class
                                || field.getDeclaringClass() == LoadOptions.class))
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

    /** If an argument file names the main class, the first word after it is an argument, which may be a secret. */
    private static Optional<String> name(List<String> words, Console console) {
        Optional<String> script = StartScript.of(new Program(words, console.directory()));
        if (script.isPresent()) {
            return script.map(StartScript::name);
        }
        JavaArguments typed = new JavaArguments(words);
        Secrets secrets = new Secrets(console.directory());
        JavaArguments expanded = new JavaArguments(IndirectOptions.expanded(words, console.directory()));
        secrets.addArguments(expanded.arguments());
        return typed.mainClass()
                        .filter(word -> !secrets.hideIn(word).equals(word))
                        .isPresent()
                ? expanded.entry()
                : typed.entry();
    }

    private Inputs inputs() {
        try {
            return Inputs.of(variables, standardInput);
        } catch (IllegalArgumentException e) {
            throw new UsageException("--env " + e.getMessage());
        }
    }

    private void checkInputs(ScenarioPlan plan, Console console) {
        plan.sizes().smaller().forEach(size -> checkInputs(plan.atSize(size), console));
        for (long number : at()) {
            Inputs inputs = plan.programFor(number).inputs();
            try {
                inputs.environment(console.environment());
                inputs.file(console.directory());
            } catch (LaunchException e) {
                throw new UsageException(e.getMessage());
            }
        }
    }

    private void checkAscending() {
        List<Long> at = at();
        boolean ascending = at.size() >= 2 && at.getFirst() >= 1;
        for (int i = 1; i < at.size(); i++) {
            ascending &= at.get(i - 1) < at.get(i);
        }
        if (!ascending) {
            throw new UsageException(
                    "--at " + String.join(",", at.stream().map(String::valueOf).toList())
                            + " is invalid: give two or more positive numbers in ascending order, such as 1,1000,2000");
        }
    }
}
