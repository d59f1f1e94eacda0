package dev.postage.report.launch;

import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.runs.Redaction;
import dev.postage.report.runs.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records the work that a scenario was given: its arguments, system properties and variables, and the content of the
 * files that those name. Use it after the runs, which show which of those files are output. Not thread-safe.
 */
public final class WorkloadReader {
    /** A larger folder is hardly the input of one scenario, and would take long to read. */
    private static final int MAX_FILES = 100_000;

    /** The JDK's own properties name the files of the machine, such as its certificates. */
    private static final Pattern JDK_PROPERTY = Pattern.compile("-D(javax?|jdk|sun|com\\.sun|user)\\..*");

    private final ScenarioPlan plan;
    private final long deliveries;
    private final Instant start;
    private final Path directory;
    private final List<Path> code;
    private final SortedMap<String, String> digests = new TreeMap<>();
    private final Map<String, String> fileNames = new HashMap<>();

    /**
     * @param deliveries those of the largest run, whose files count if their names contain the number
     * @param start a time before the first run
     */
    public WorkloadReader(ScenarioPlan plan, long deliveries, Instant start) {
        this.plan = plan;
        this.deliveries = deliveries;
        this.start = start;
        this.directory = plan.program().directory().toAbsolutePath().normalize();
        this.code = plan.program().classPath().locations();
    }

    /**
     * Reads it, once. It is unknown for a test or a benchmark, whose arguments are part of its name.
     *
     * @param mayUsePorts whether the program has been seen to deal with anything outside its process
     * @throws LaunchException if an input file cannot be read
     */
    public Workload read(boolean mayUsePorts) throws LaunchException {
        if (plan.isTest() || BenchmarkCase.isOne(plan)) {
            return Workload.UNKNOWN;
        }
        try {
            JavaArguments java = new JavaArguments(plan.program().words());
            addArguments(NamedValue.ofArguments(java.arguments()), mayUsePorts);
            addProperties(java.options());
            addInputs(plan.program().inputs());
            if (plan.load().isPresent()) {
                addLoad(plan.load().get().command());
            }
        } catch (IOException | UncheckedIOException e) {
            throw new LaunchException("cannot read an input file of " + plan.name() + ": " + e.getMessage());
        }
        return new Workload(digests, fileNames);
    }

    private void addArguments(List<NamedValue> arguments, boolean mayUsePorts) throws IOException {
        boolean afterHost = false;
        for (int i = 0; i < arguments.size(); i++) {
            NamedValue argument = arguments.get(i);
            String input = Integer.toString(i + 1);
            add(input, argument);
            if ((mayUsePorts || afterHost) && ValueDigest.mayBePort(argument)) {
                digests.put(input, Workload.PORT + digests.get(input));
            }
            afterHost = Addresses.isCertain(argument.value());
        }
    }

    /** A harmless value is a condition of the measurement already. */
    private void addProperties(List<String> options) throws IOException {
        for (String option : options) {
            String[] parts = option.split("=", 2);
            if (parts.length == 2
                    && parts[0].matches("-D\\S+")
                    && !JDK_PROPERTY.matcher(option).matches()
                    && !Redaction.option(option).equals(option)) {
                add(parts[0], new NamedValue(parts[0], "", parts[1]));
            }
        }
    }

    private void addInputs(Inputs inputs) throws IOException {
        for (String name : inputs.variables().keySet()) {
            String value = inputs.variables().get(name).orElse("{env:" + name + "}");
            if (!Redaction.value(name, value).equals(value)) {
                add("$" + name, new NamedValue(name, "", value));
            }
        }
        // also without one, so that a workload is never empty
        digests.put(Workload.STANDARD_INPUT, ValueDigest.SECRET);
        if (inputs.standardInput().isPresent()) {
            add(
                    Workload.STANDARD_INPUT,
                    new NamedValue("", "", inputs.standardInput().get()));
        }
    }

    /** Only the project's own files count, such as a script or the body of a request. Tools differ between machines. */
    private void addLoad(String command) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String word : command.split("[\\s'\"=<@]+", -1)) {
            pathOf(word)
                    .filter(path -> path.startsWith(directory) && Files.isRegularFile(path))
                    .ifPresent(files::add);
        }
        digests.put(Workload.LOAD, digestOf(files));
    }

    private void add(String input, NamedValue setting) throws IOException {
        Optional<Path> path = Redaction.suggestsSecret(setting.name()) ? Optional.empty() : pathOf(setting.value());
        if (path.isEmpty()) {
            digests.put(input, ValueDigest.of(setting));
            return;
        }
        digests.put(input, isData(path.get()) ? digestOf(filesIn(path.get())) : Workload.ANY);
        fileNames.put(input, String.valueOf(path.get().getFileName()));
    }

    /** The file or folder that a value names; empty if there is none. */
    private Optional<Path> pathOf(String value) {
        String name = value.replaceFirst("^(@|file:)", "").replace(ScenarioPlan.DELIVERIES, Long.toString(deliveries));
        if (!plan.sizes().isEmpty()) {
            name = name.replace(ScenarioPlan.SIZE, Long.toString(plan.sizes().largest()));
        }
        try {
            Path path = directory.resolve(name).normalize();
            return !name.isEmpty() && Files.exists(path) ? Optional.of(path) : Optional.empty();
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /** Changes to the program are what a baseline is for, and a folder outside the project belongs to the machine. */
    private boolean isData(Path path) {
        if (code.stream().anyMatch(location -> location.startsWith(path))) {
            return false;
        }
        return Files.isRegularFile(path) || (path.startsWith(directory) && !path.equals(directory));
    }

    /** Sorted, and without hidden files, which editors and desktops leave behind. */
    private static List<Path> filesIn(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> below = Files.walk(path.toRealPath())) {
            return below.filter(file -> Files.isRegularFile(file)
                            && !file.getFileName().toString().startsWith("."))
                    .limit(MAX_FILES + 1)
                    .sorted(Comparator.comparing(file -> file.toString().replace('\\', '/')))
                    .toList();
        }
    }

    private String digestOf(List<Path> files) throws IOException {
        if (files.size() > MAX_FILES) {
            return Workload.ANY;
        }
        for (Path file : files) {
            if (!Files.isRegularFile(file) || wasWrittenByRuns(file)) {
                return Workload.ANY;
            }
        }
        FileDigest digest = new FileDigest();
        for (Path file : files) {
            digest.add(file);
        }
        return digest.finish();
    }

    private boolean wasWrittenByRuns(Path file) throws IOException {
        Instant written = Files.getLastModifiedTime(file).toInstant();
        return written.isAfter(start) && !written.isAfter(Instant.now());
    }
}
