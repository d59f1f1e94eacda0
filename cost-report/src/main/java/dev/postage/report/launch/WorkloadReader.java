package dev.postage.report.launch;

import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.runs.Redaction;
import dev.postage.report.runs.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /** Matches the name of a setting or a file that holds a secret. Unlike {@code decode}, it must be a whole word. */
    private static final Pattern SECRET_NAME = Pattern.compile(
            "(?i).*(passw|passphrase|secret|credential|token|(?<![a-z])(api-?key|key|auth|pass|pwd)(?![a-z])).*");

    /** Matches the programs that a load command may start, which change with the project. */
    private static final Pattern TOOL = Pattern.compile(".*\\.jar|(mvnw|gradlew)(\\.\\w+)?");

    private final ScenarioPlan plan;
    private final Contacts contacts;
    private final long deliveries;
    private final Instant start;
    private final Path directory;
    private final List<Path> code;
    private final SortedMap<String, String> digests = new TreeMap<>();
    private final Map<String, String> fileNames = new HashMap<>();

    /**
     * What the runs were seen to do.
     *
     * @param usesPorts whether the program may have connected to a port or opened one
     * @param filesRead as the program named them; may be incomplete
     */
    public record Contacts(boolean usesPorts, Set<String> filesRead) {
        /** These and those of another run. */
        public Contacts with(boolean ports, List<String> files) {
            Set<String> all = new HashSet<>(filesRead);
            all.addAll(files);
            return new Contacts(usesPorts || ports, all);
        }
    }

    /**
     * @param deliveries those of the largest run, whose files count if their names contain the number
     * @param start a time before the first run
     */
    public WorkloadReader(ScenarioPlan plan, long deliveries, Instant start, Contacts contacts) {
        this.plan = plan;
        this.contacts = contacts;
        this.deliveries = deliveries;
        this.start = start;
        this.directory = plan.program().directory().toAbsolutePath().normalize();
        this.code = plan.program().classPath().locations();
    }

    /**
     * Reads it, once. It is unknown for a test or a benchmark, whose arguments are part of its name.
     *
     * @throws LaunchException if an input file cannot be read
     */
    public Workload read() throws LaunchException {
        if (plan.isTest() || BenchmarkCase.isOne(plan)) {
            return Workload.UNKNOWN;
        }
        try {
            JavaArguments java = new JavaArguments(plan.program().words());
            Optional<Replay> replay = Replay.of(plan.program());
            if (replay.isPresent()) {
                Path messages = directory.resolve(replay.get().file());
                digests.put(Workload.REPLAY, digestOf(filesIn(messages)));
                fileNames.put(Workload.REPLAY, nameOf(messages));
            } else {
                addArguments(NamedValue.ofArguments(java.arguments()));
            }
            addProperties(java.options());
            addInputs(plan.program().inputs());
            if (plan.load().isPresent()) {
                addLoad(plan.load().get().command());
            }
        } catch (IOException e) {
            throw new LaunchException("cannot read an input file of " + plan.name() + ": " + e.getMessage());
        }
        return new Workload(digests, fileNames);
    }

    private void addArguments(List<NamedValue> arguments) throws IOException {
        boolean afterHost = false;
        for (int i = 0; i < arguments.size(); i++) {
            NamedValue argument = arguments.get(i);
            String input = Integer.toString(i + 1);
            add(input, argument);
            if ((contacts.usesPorts() || afterHost) && ValueDigest.mayBePort(argument)) {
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

    /** The command counts by its numbers, and by the project's files that it reads, such as the body of a request. */
    private void addLoad(String command) throws IOException {
        boolean inVariable = command.contains("{env:");
        digests.put(Workload.LOAD, inVariable ? Workload.ANY : ValueDigest.ofNumbersIn(command));
        List<Path> files = new ArrayList<>();
        for (String word : command.split("[\\s'\"=<@]+", -1)) {
            Optional<Path> path = pathOf(word);
            if (path.isPresent() && isLoadData(path.get())) {
                files.add(path.get());
            }
        }
        digests.put(Workload.LOAD_FILES, inVariable ? Workload.ANY : digestOf(files));
    }

    private boolean isLoadData(Path path) throws IOException {
        return path.startsWith(directory)
                && Files.isRegularFile(path)
                && !TOOL.matcher(nameOf(path)).matches()
                && !SECRET_NAME.matcher(nameOf(path)).matches()
                && !wasWrittenByRuns(path);
    }

    private void add(String input, NamedValue setting) throws IOException {
        Optional<Path> found = pathOf(setting.value());
        if (found.isEmpty() || isOnlyAWord(setting.value(), found.get())) {
            digests.put(input, ValueDigest.of(setting));
            return;
        }
        Path path = found.get();
        boolean secret =
                SECRET_NAME.matcher(setting.name() + " " + nameOf(path)).matches();
        if (secret || !isData(path)) {
            digests.put(input, Workload.ANY);
            return;
        }
        try {
            digests.put(input, digestOf(filesIn(path)));
            fileNames.put(input, nameOf(path));
        } catch (AccessDeniedException | UncheckedIOException _) {
            // the program cannot have read all of it either, as with the volume of a database
            digests.put(input, Workload.ANY);
        }
    }

    /** A word such as {@code test} is also the name of a folder by chance, unless the program has read from it. */
    private boolean isOnlyAWord(String value, Path path) {
        if (!value.matches("[\\w-]+") || !Files.isDirectory(path)) {
            return false;
        }
        return contacts.filesRead().stream()
                .flatMap(name -> pathOf(name).stream())
                .noneMatch(file -> file.startsWith(path));
    }

    private static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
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

    /** Sorted, and without hidden files and folders, which editors and desktops leave behind. */
    static List<Path> filesIn(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        Path folder = path.toRealPath();
        try (Stream<Path> below = Files.walk(folder)) {
            return below.filter(file -> Files.isRegularFile(file) && !isHidden(folder.relativize(file)))
                    .limit(MAX_FILES + 1)
                    .sorted(Comparator.comparing(file -> file.toString().replace('\\', '/')))
                    .toList();
        }
    }

    private static boolean isHidden(Path relative) {
        for (Path name : relative) {
            if (name.toString().startsWith(".")) {
                return true;
            }
        }
        return false;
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
