package dev.postage.report.launch.jmh;

import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.code.classpath.IndirectOptions;
import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Sizes;
import dev.postage.report.runs.Redaction;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The benchmarks that a JMH command line selects, as scenarios: one {@link BenchmarkCase} for each set of parameters. */
public final class BenchmarkSuite {
    /** The main class by which JMH's command line is recognised. */
    public static final String JMH_MAIN = "org.openjdk.jmh.Main";

    /** More cases would take hours, and are most likely the product of many parameters. */
    public static final int MAX_CASES = 1_000;

    /** Parameters can be whole documents. */
    private static final int MAX_VALUE_LENGTH = 40;

    private static final int MAX_LISTED = 5;

    private final ScenarioPlan command;
    private final List<Benchmark> benchmarks;

    private BenchmarkSuite(ScenarioPlan command, List<Benchmark> benchmarks) {
        this.command = command;
        this.benchmarks = benchmarks;
    }

    /** Whether a program is JMH. With <code>{n}</code>, the user drives JMH like any other program. */
    public static boolean isStartedBy(Program program) {
        return !program.mentions(ScenarioPlan.DELIVERIES)
                && program.classPath().mainClass().equals(Optional.of(JMH_MAIN));
    }

    /**
     * Finds the benchmarks.
     *
     * @param command starts JMH; the cases get its JVM options, its inputs and its rules for counting
     * @throws IllegalArgumentException if there are none, or they cannot be read; the message is for the user
     */
    public static BenchmarkSuite of(ScenarioPlan command) {
        ClassPath classPath = command.program().classPath();
        List<String> arguments = classPath.java().arguments();
        List<Benchmark> found = JmhCatalog.read(classPath.locations(), arguments);
        if (found.isEmpty()) {
            String withoutValues = arguments.stream()
                    .map(argument -> argument.replaceFirst("(?s)=.+", "=" + Redaction.HIDDEN))
                    .collect(Collectors.joining(" "));
            throw new IllegalArgumentException(
                    "no benchmark matches '" + withoutValues + "'. To list the benchmarks, run JMH with -l");
        }
        if (!command.sizes().isEmpty() && found.stream().noneMatch(BenchmarkSuite::takesSize)) {
            throw new IllegalArgumentException("no benchmark has the @Param that gets {size}. Check its name after -p");
        }
        return new BenchmarkSuite(command, found);
    }

    private static boolean takesSize(Benchmark benchmark) {
        return benchmark.parameters().containsValue(List.of(ScenarioPlan.SIZE));
    }

    /** A suite with only the benchmarks that belong to the classes with these binary names. */
    public BenchmarkSuite inClasses(Set<String> names) {
        return new BenchmarkSuite(
                command,
                benchmarks.stream()
                        .filter(benchmark -> names.contains(benchmark.className()))
                        .toList());
    }

    /** The number of {@link #cases}. */
    public long size() {
        return Math.round(benchmarks.stream().mapToDouble(Benchmark::cases).sum());
    }

    /**
     * All cases, in JMH's order.
     *
     * @throws IllegalArgumentException if there are too many; the message is for the user
     */
    public List<ScenarioPlan> cases() {
        if (size() > MAX_CASES) {
            throw new IllegalArgumentException(
                    "the benchmarks and their parameters make " + size() + " cases, but Postage counts at most "
                            + MAX_CASES + " at once. Select some with a regular expression, or with -p NAME=VALUE");
        }
        return benchmarks.stream()
                .flatMap(benchmark -> benchmark.combinations().stream().map(values -> plan(benchmark, values)))
                .toList();
    }

    /** One case for each benchmark, with the last value of each parameter, which is usually the largest. */
    public List<ScenarioPlan> lastCases() {
        return benchmarks.stream()
                .map(benchmark -> {
                    SortedMap<String, String> last = new TreeMap<>();
                    benchmark.parameters().forEach((name, values) -> last.put(name, values.getLast()));
                    return plan(benchmark, last);
                })
                .toList();
    }

    /**
     * The case for a command that can only measure one.
     *
     * @throws IllegalArgumentException if there are several; the message is for the user
     */
    public ScenarioPlan onlyCase() {
        List<ScenarioPlan> cases = cases();
        if (cases.size() > 1) {
            throw new IllegalArgumentException(
                    "this command measures one benchmark with one set of parameters, but there are "
                            + cases.size() + ": " + listed(cases.stream().map(ScenarioPlan::name))
                            + ". Select one with a regular expression and -p NAME=VALUE");
        }
        return cases.getFirst();
    }

    /** Says where the benchmarks are not run as they ask to be. */
    public List<String> notes() {
        List<String> threaded = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        for (Benchmark benchmark : benchmarks) {
            if (benchmark.threads().group() == 1 && benchmark.threads().count() != 1) {
                threaded.add(benchmark.method());
            }
            dropped.addAll(ForkOptions.of(benchmark.options()).dropped());
        }
        List<String> notes = new ArrayList<>();
        if (!threaded.isEmpty()) {
            notes.add("Counted on one thread, and so without contention: " + listed(threaded.stream()) + ".");
        }
        String options = listed(dropped.stream());
        if (!options.isEmpty()) {
            notes.add("Left out of @Fork's options, because Postage sets up the JVM: " + options + ".");
        }
        return notes;
    }

    private static String listed(Stream<String> names) {
        List<String> all = names.distinct().toList();
        return all.size() <= MAX_LISTED
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, MAX_LISTED)) + " and " + (all.size() - MAX_LISTED) + " more";
    }

    private ScenarioPlan plan(Benchmark benchmark, SortedMap<String, String> values) {
        Program jmh = command.program();
        JavaArguments java = new JavaArguments(IndirectOptions.expanded(jmh.words(), jmh.directory()));
        List<String> words = new ArrayList<>(ForkOptions.of(benchmark.options()).passed());
        words.addAll(java.jar().isPresent() ? java.otherOptions() : java.options());
        java.jar().ifPresent(jar -> words.addAll(List.of("-cp", jar)));
        words.add(BenchmarkCase.MAIN_CLASS);
        words.addAll(arguments(benchmark, values));
        List<String> method = List.of(benchmark.method());
        return new ScenarioPlan(
                        name(benchmark, values),
                        jmh.withWords(words),
                        command.rules().at(method, method))
                .withSizes(takesSize(benchmark) ? command.sizes() : Sizes.NONE);
    }

    private static List<String> arguments(Benchmark benchmark, SortedMap<String, String> values) {
        Benchmark.Batch batch = benchmark.batch();
        List<String> arguments = new ArrayList<>(List.of(
                BenchmarkCase.BENCHMARK + "=" + encoded(benchmark.name()),
                "n=" + ScenarioPlan.DELIVERIES,
                BenchmarkCase.BATCH + "=" + (batch.singleShot() || batch.calls() > 1 ? batch.calls() : 0),
                BenchmarkCase.OPERATIONS + "=" + batch.operations(),
                BenchmarkCase.GROUP + "=" + benchmark.threads().group(),
                BenchmarkCase.LENGTH + "=" + BenchmarkCase.FROM_COUNTS));
        values.forEach((name, value) -> arguments.add(BenchmarkCase.PARAMETER + name + "=" + encoded(value)));
        return arguments;
    }

    /** Keeps a value from being taken for a placeholder, or from being garbled by the locale. */
    private static String encoded(String value) {
        return value.equals(ScenarioPlan.SIZE) ? value : URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    static String name(Benchmark benchmark, SortedMap<String, String> values) {
        String parameters = values.entrySet().stream()
                .filter(parameter -> !parameter.getValue().equals(ScenarioPlan.SIZE))
                .map(parameter -> parameter.getKey() + "=" + shown(benchmark, parameter.getKey(), parameter.getValue()))
                .collect(Collectors.joining(","));
        return benchmark.method() + (parameters.isEmpty() ? "" : "[" + parameters + "]");
    }

    /**
     * A parameter's value as reports show it. A secret is known by its position among the parameter's values, because a
     * digest could confirm a guess.
     */
    private static String shown(Benchmark benchmark, String name, String value) {
        return SecretParameters.isSecret(name, value, benchmark.declared().contains(value))
                ? "#" + (benchmark.parameters().get(name).indexOf(value) + 1)
                : readable(value);
    }

    /** A value that has to be changed gets its hash code, so that names stay unique. */
    private static String readable(String value) {
        String printable = value.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}\\x{10000}-\\x{10FFFF}]", "?");
        return printable.equals(value) && value.length() <= MAX_VALUE_LENGTH
                ? value
                : printable.substring(0, Math.min(printable.length(), MAX_VALUE_LENGTH)) + "~"
                        + Integer.toHexString(value.hashCode());
    }
}
