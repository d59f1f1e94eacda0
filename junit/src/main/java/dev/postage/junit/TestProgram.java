package dev.postage.junit;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.StackWalker.Option;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command line that runs a test in another JVM the way this JVM runs it.
 *
 * @param words the arguments of {@code java}
 * @param inherited how many of the first words are {@linkplain JvmOptions#inherited inherited options}
 * @param dropped what this JVM has and the other one lacks, as far as it may change what the test does
 */
record TestProgram(List<String> words, int inherited, List<String> dropped) {
    /** Stands for the number of messages. */
    private static final String MESSAGES = "{n}";

    /** What a JVM sets by itself, and what belongs to the tools that run tests. */
    private static final Pattern OWN =
            Pattern.compile("java\\.(home|library\\.path|io\\.tmpdir|version.*|vendor.*|runtime\\..*"
                    + "|vm\\..*|specification\\..*|class\\..*)|jdk\\..*|sun\\..*|os\\.(name|arch|version)"
                    + "|user\\.(name|home|dir|language|country|script|variant|timezone)"
                    + "|(file|path|line)\\.separator|file\\.encoding|native\\.encoding|std(in|out|err)\\.encoding"
                    + "|surefire\\..*|idea\\..*|org\\.gradle\\..*");

    /**
     * The command line for one test.
     *
     * @param folder where the files that it needs are written
     * @throws IOException if they cannot be written
     */
    static TestProgram of(Class<?> test, Method method, Path folder) throws IOException {
        List<String> classPath = classPath(test);
        Path properties = folder.resolve("properties");
        try (OutputStream out = Files.newOutputStream(properties)) {
            given().store(out, null);
        }
        Optional<Path> mockingAgent = mockingAgent(classPath);
        JvmOptions options =
                JvmOptions.of(ManagementFactory.getRuntimeMXBean().getInputArguments(), mockingAgent.isPresent());
        List<String> words = new ArrayList<>(options.inherited());
        words.addAll(options.conditions());
        if (mockingAgent.isPresent()) {
            // a baseline has to match the agent's file name, and should not have to match its version
            words.add("-javaagent:" + Files.copy(mockingAgent.get(), folder.resolve("byte-buddy-agent.jar")));
        }
        words.addAll(List.of(
                "-cp",
                String.join(File.pathSeparator, classPath),
                MeasuredTest.class.getName(),
                selector(test, method),
                MESSAGES,
                properties.toString()));
        List<String> dropped = new ArrayList<>(options.dropped());
        if (test.getModule().isNamed() && !inBootLayer(test)) {
            dropped.add("the module layer of " + test.getModule().getName());
        }
        return new TestProgram(words, options.inherited().size(), dropped);
    }

    /** A line to print below the result that names what was dropped; empty if nothing was. */
    String note() {
        return dropped.isEmpty()
                ? ""
                : "\n  Measured without " + String.join(", ", dropped)
                        + ". If the test depends on that, its cost may differ from these numbers.";
    }

    /** Mocking libraries attach ByteBuddy's agent at run time, which a measured JVM does not allow. */
    private static Optional<Path> mockingAgent(List<String> classPath) {
        return Stream.concat(classPath.stream(), entries("jdk.module.path"))
                .map(Path::of)
                .filter(entry -> String.valueOf(entry.getFileName()).startsWith("byte-buddy-agent"))
                .findFirst();
    }

    /** The method as JUnit finds it. */
    private static String selector(Class<?> test, Method method) {
        return test.getName() + "#" + method.getName()
                + Arrays.stream(method.getParameterTypes())
                        .map(Class::getTypeName)
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    private static Properties given() {
        Properties given = new Properties();
        for (String name : System.getProperties().stringPropertyNames()) {
            if (!OWN.matcher(name).matches()) {
                given.setProperty(name, System.getProperty(name));
            }
        }
        return given;
    }

    /**
     * What this JVM has, and the places that JUnit itself comes from: builds load it beside the class path of the tests, which often
     * lacks launcher and engine. Modules stay on the module path, which is an inherited option.
     */
    private static List<String> classPath(Class<?> test) {
        Set<String> entries = new LinkedHashSet<>(entries("java.class.path").toList());
        for (ClassLoader loader = test.getClassLoader(); loader != null; loader = loader.getParent()) {
            if (loader instanceof URLClassLoader urls) {
                Arrays.stream(urls.getURLs()).flatMap(url -> file(url).stream()).forEach(entries::add);
            }
        }
        place(test).ifPresent(entries::add);
        StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE).forEach(frame -> {
            if (frame.getClassName().startsWith("org.junit.")) {
                place(frame.getDeclaringClass()).ifPresent(entries::add);
            }
        });
        return entries.stream()
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .distinct()
                .toList();
    }

    private static Stream<String> entries(String pathProperty) {
        return Stream.of(System.getProperty(pathProperty, "").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty());
    }

    private static boolean inBootLayer(Class<?> type) {
        return ModuleLayer.boot().equals(type.getModule().getLayer());
    }

    private static Optional<String> place(Class<?> type) {
        if (inBootLayer(type)) {
            return Optional.empty();
        }
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null || source.getLocation() == null ? Optional.empty() : file(source.getLocation());
    }

    private static Optional<String> file(URL url) {
        try {
            URI place = url.toURI();
            return "file".equals(place.getScheme()) ? Optional.of(Path.of(place).toString()) : Optional.empty();
        } catch (URISyntaxException | IllegalArgumentException e) {
            // no place that a class path can name
            return Optional.empty();
        }
    }
}
