package dev.postage.report.check.junit;

import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.launch.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the inputs of the tests of one run. It reads each class path only once. Not thread-safe. */
final class InputReader {
    /** Starts the properties that hold JUnit's configuration parameters. */
    private static final String PARAMETER = "dev.postage.junit.parameter.";

    private static final int DIGITS = 16;

    private final Map<String, String> environment;
    private final Map<List<Path>, ClassPathContent> contents = new HashMap<>();

    /** @param environment of the tests */
    public InputReader(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * The inputs of a test.
     *
     * @param testClass its binary name
     * @param program runs the test; its last word is the file of its system properties
     * @param options the JVM options that the program has inherited from the test JVM
     * @throws IOException if the class path or the properties cannot be read
     */
    public TestInputs of(String testClass, Program program, List<String> options) throws IOException {
        ClassPathContent content = content(program);
        List<ProjectClass> classes = ReachableClasses.from(testClass, content);
        Set<String> names = new HashSet<>(content.inResources.settings);
        classes.forEach(type -> names.addAll(type.mentions().settings));
        return new TestInputs(content.digestWith(classes).substring(0, DIGITS), settings(names, program, options));
    }

    private ClassPathContent content(Program program) throws IOException {
        List<Path> locations =
                ClassPath.of(program.words(), program.directory()).locations();
        if (!contents.containsKey(locations)) {
            contents.put(locations, new ClassPathContent(locations));
        }
        return contents.get(locations);
    }

    /** Most variables and properties differ in every build, so they only count if the project or the command line names them. */
    private String settings(Set<String> names, Program program, List<String> options) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(Path.of(program.words().getLast()))) {
            properties.load(in);
        }
        Stream<String> named = Stream.<Map.Entry<?, ?>>concat(
                        environment.entrySet().stream(), properties.entrySet().stream())
                .filter(setting -> names.contains(setting.getKey().toString().replace(PARAMETER, "")))
                .map(setting -> setting.getKey() + "=" + setting.getValue());
        Stream<String> given =
                options.stream().filter(option -> option.startsWith("-D") || option.startsWith("-javaagent:"));
        return Stream.concat(named, given).sorted().collect(Collectors.joining("\n"));
    }
}
