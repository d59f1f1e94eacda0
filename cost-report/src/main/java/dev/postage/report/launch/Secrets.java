package dev.postage.report.launch;

import dev.postage.agent.counts.NameMask;
import dev.postage.report.code.classpath.IndirectOptions;
import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.files.SecretMask;
import dev.postage.report.runs.Redaction;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Collects the values that a program is given and that could be secrets, to hide them wherever Postage quotes the program or
 * its command line. Quotes must stay readable, so addresses, short words, dates and existing files are shown as well as the values that
 * {@link Redaction} keeps. Not thread-safe.
 */
public final class Secrets {
    private static final Pattern PLAIN =
            Pattern.compile("[-./]?[A-Za-z]{1,7}[-/]?|--[a-z-]+=?|.{0,3}|\\d{4}-\\d\\d-\\d\\d(T[\\d:.]+Z?)?");

    /** A program may print just one part of a URL or of a list of settings. */
    private static final Pattern SETTING = Pattern.compile("(?<![\\w.-])([\\w.-]++)=([^\\s,;&]+)");

    /** Matches an assignment, as in a properties, YAML or JSON file, or among options. */
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?<![\\w.-])(?=([\\w.-]++)[\"']?[ \\t]*+[=:][ \\t]*+(?:[\"']([^\"'\\n]++)|([^\\s\"']++)))");

    private static final Pattern PASSWORD = Pattern.compile("(?:://[^\\s:/]*:|jdbc:oracle:\\w+:\\w+/)(\\S+)@");
    private static final Pattern JVM_OPTION = Pattern.compile("-(D|X|javaagent:|agent).*", Pattern.DOTALL);

    /** The properties with which build tools select and configure tests. */
    private static final Pattern TEST_SETTING = Pattern.compile("(it\\.)?test|((dev\\.)?postage|junit)\\..*");

    /** A test inherits hundreds of values, and hiding every version and size among them would garble its messages. */
    private static final Pattern COMMONPLACE = Pattern.compile(".{0,5}|\\d+\\.\\d.*");

    /** The variables that name the project, its branches and the machine, which messages must be able to name too. */
    private static final Pattern PUBLIC_VARIABLE =
            Pattern.compile("(GITHUB|RUNNER|CI|BUILDKITE|CIRCLE|BITBUCKET|GIT|LC)_.*|(BRANCH|JOB(_BASE)?|HOST|LOG"
                    + "|USER)_?NAME|USER|LANG");

    private static final int MAX_INPUT_BYTES = 16 * 1024;

    private final Path directory;
    private final Set<String> found = new HashSet<>();

    /** The values of variables that show no sign of being secrets. They may also be part of a path or a test's name. */
    private final Set<String> possible = new HashSet<>();

    /** @param directory what file names are relative to */
    public Secrets(Path directory) {
        this.directory = directory;
    }

    /** The secrets in the arguments of a Postage command, also if the {@code --} before the program is missing. */
    public static Secrets inCommandLine(List<String> words, Path directory) {
        Secrets secrets = new Secrets(directory);
        int end = words.contains("--") ? words.indexOf("--") : words.size();
        for (int i = 0; i < end; i++) {
            String word = words.get(i);
            String option = word.startsWith("-") || i == 0 ? word : words.get(i - 1) + "=" + word;
            if (JVM_OPTION.matcher(word).matches()) {
                secrets.addOption(word);
            } else if (option.startsWith("--env=")
                    && option.substring("--env=".length()).contains("=")) {
                secrets.addArguments(List.of(option.substring("--env=".length())));
            } else if (option.startsWith("--load=") || option.startsWith("--ready=")) {
                secrets.found.addAll(CommandSecrets.in(option.substring(option.indexOf('=') + 1)));
            } else if (option.startsWith("--prepare=")) {
                secrets.addCommand(option.substring(option.indexOf('=') + 1));
            } else if (option.startsWith("--broker=")) {
                secrets.addParts(option.substring(option.indexOf('=') + 1));
            }
        }
        return secrets.addJavaArguments(words.subList(Math.min(end + 1, words.size()), words.size()));
    }

    /** The secrets that a tool may print: any value that it inherits could be one, whatever its variable is called. */
    public static Secrets inEnvironment(Map<String, String> environment, Path directory) {
        Secrets secrets = new Secrets(directory);
        IndirectOptions.inVariables(environment).forEach(secrets::addOption);
        Secrets others = new Secrets(directory);
        environment.forEach((name, value) -> {
            if (Redaction.suggestsSecret(name)) {
                secrets.addInherited(name, value);
            } else if (!PUBLIC_VARIABLE.matcher(name).matches() && !secrets.isFile(value)) {
                others.addInherited(name, value);
                NameMask.tokensIn(value).stream()
                        .filter(token -> !directory.toString().contains(token))
                        .forEach(secrets.found::add);
            }
            secrets.addCredentials(value);
        });
        secrets.possible.addAll(others.found);
        return secrets;
    }

    /**
     * @param environment this process's environment
     * @throws LaunchException if an input of the program is missing
     */
    static Secrets of(Program program, Map<String, String> environment) throws LaunchException {
        Secrets secrets = new Secrets(program.directory()).addJavaArguments(program.words());
        Map<String, String> values = program.inputs().environment(environment);
        IndirectOptions.inVariables(values).forEach(secrets::addOption);
        program.inputs().variables().keySet().forEach(name -> secrets.add(name, values.get(name)));
        program.inputs().others().forEach(secrets::addInherited);
        program.inputs().file(program.directory()).ifPresent(secrets::addInput);
        return secrets;
    }

    /** Whether a value could be a secret, or an address that does not belong in a committed file. The name is empty if it has none. */
    public boolean isSecret(String name, String value) {
        return isUnknown(name, value)
                && (Redaction.suggestsSecret(name)
                        || !PLAIN.matcher(QueueName.removedFrom(value)).matches());
    }

    /** Whether a value is not known to be harmless. Unlike {@link #isSecret}, this holds for a short word too. */
    public boolean isUnknown(String name, String value) {
        return !value.isBlank()
                && !value.equals(ScenarioPlan.SIZE)
                && !Redaction.value(name, value).equals(value)
                && !isFile(value);
    }

    /** The text without the secrets that were found. */
    public String hideIn(String text) {
        return mask().apply(text);
    }

    /** Hides less than {@link #hideIn}, for the name of a test, or output that is still to be parsed. */
    public String hideCredentialsIn(String text) {
        return new SecretMask(found).applyToKnown(text);
    }

    SecretMask mask() {
        Set<String> all = new HashSet<>(found);
        all.addAll(possible);
        return new SecretMask(all);
    }

    /** Adds arguments of the forms {@code VALUE}, {@code NAME=VALUE} and {@code --NAME VALUE}. */
    public Secrets addArguments(List<String> arguments) {
        NamedValue.ofArguments(arguments).forEach(argument -> add(argument.name(), argument.value()));
        return this;
    }

    /** Adds the values and credentials in a shell command. */
    public Secrets addCommand(String command) {
        found.addAll(CommandSecrets.in(command));
        return addParts(command);
    }

    /** Adds the values in a URL or a list of settings. */
    public Secrets addParts(String text) {
        SETTING.matcher(text).results().forEach(setting -> addWhole(setting.group(1), setting.group(2)));
        PASSWORD.matcher(text).results().forEach(url -> addWhole("password", url.group(1)));
        return this;
    }

    /** Adds the passwords of URLs, and the values whose names suggest a secret. */
    public void addCredentials(String text) {
        ASSIGNMENT
                .matcher(text)
                .results()
                .filter(setting -> Redaction.suggestsSecret(setting.group(1)))
                .forEach(setting ->
                        addInherited(setting.group(1), Objects.requireNonNullElse(setting.group(2), setting.group(3))));
        PASSWORD.matcher(text).results().forEach(url -> addInherited("password", url.group(1)));
    }

    private Secrets addJavaArguments(List<String> words) {
        JavaArguments java = new JavaArguments(IndirectOptions.expanded(words, directory));
        java.options().stream().filter(JVM_OPTION.asMatchPredicate()).forEach(this::addOption);
        if (words.contains(BenchmarkCase.MAIN_CLASS)) {
            // a benchmark prints its parameters as it gets them: decoded
            addArguments(java.arguments().stream()
                    .filter(argument -> argument.startsWith(BenchmarkCase.PARAMETER))
                    .map(argument -> URLDecoder.decode(argument, StandardCharsets.UTF_8))
                    .toList());
        }
        if (words.contains(Replay.MAIN_CLASS)) {
            // its arguments only name a method and a file
            return this;
        }
        if (!words.contains(ScenarioPlan.TEST_MAIN_CLASS)) {
            return addArguments(java.arguments());
        }
        addTestProperties(new File(words.getLast()));
        return this;
    }

    private void addOption(String option) {
        NamedValue setting = NamedValue.ofOption(option);
        add(setting.name(), setting.value());
    }

    private void addTestProperties(File file) {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file.toPath())) {
            properties.load(in);
        } catch (IOException _) {
            // a shared JVM starts without a test, and its output is not quoted
            return;
        }
        properties.stringPropertyNames().stream()
                .filter(TEST_SETTING.asMatchPredicate().negate())
                .forEach(name -> addInherited(name, properties.getProperty(name)));
    }

    private void addInput(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            new String(in.readNBytes(MAX_INPUT_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(line -> add("", line));
        } catch (IOException _) {
            // the program cannot read it either
            return;
        }
    }

    private void addInherited(String name, String value) {
        if (Redaction.suggestsSecret(name)
                ? value.length() > 3
                : !COMMONPLACE.matcher(value).matches()) {
            add(name, value);
        }
    }

    private void add(String name, String value) {
        addWhole(name, value);
        addParts(value);
    }

    private void addWhole(String name, String value) {
        value.lines()
                .map(String::strip)
                .filter(line -> isSecret(name, line))
                .forEach(line -> found.addAll(Addresses.secretParts(name, line).orElse(List.of(line))));
    }

    private boolean isFile(String name) {
        File file = new File(name);
        return (file.isAbsolute() ? file : new File(directory.toAbsolutePath().toFile(), name)).exists();
    }
}
