package dev.postage.junit;

import java.io.File;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;

/**
 * Has a test measured by a {@code postage} of its own process, and fails as that says.
 *
 * @param wanted what the test says
 * @param context of its run
 */
record Measurement(MessageCost wanted, ExtensionContext context) {
    /** What a build or a person says: {@code skip}, {@code record}, {@code renew}, {@code compare} or {@code prove}. */
    private static final String MODE = "postage.cost";

    private static final List<String> MODES = List.of("skip", "record", "renew", "compare", "prove");
    private static final int MOST_MESSAGES = 100_000;

    /** Why nothing is to be measured; nothing where it is. */
    static Optional<String> unwanted() {
        return mode().equals("skip") ? Optional.of("not measured: " + MODE + " is skip") : Optional.empty();
    }

    private static String mode() {
        String mode = System.getProperty(MODE, "");
        if (!mode.isEmpty() && !MODES.contains(mode)) {
            throw new ExtensionConfigurationException(
                    "-D" + MODE + "=" + mode + " found, expected one of " + String.join(", ", MODES));
        }
        return mode;
    }

    /**
     * Measures.
     *
     * @throws AssertionFailedError when a limit does not hold, or when that cannot be told
     */
    void require() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("postage-junit");
        try {
            TestProgram program =
                    TestProgram.of(context.getRequiredTestClass(), context.getRequiredTestMethod(), folder);
            Answer answer = asked(request(program), folder.resolve("answer"));
            String text = answer.text() + program.note();
            if (answer.exitCode() != 0) {
                throw failure(text);
            }
            System.out.println(text);
            context.publishReportEntry("cost", text);
        } finally {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.deleteIfExists(file);
                }
            }
            Files.deleteIfExists(folder);
        }
    }

    /** Leaves a word in the place of a result for whoever compares with it. */
    void failed(Throwable reason) throws IOException {
        Optional<Path> results = Places.results();
        if (mode().equals("compare") && results.isPresent()) {
            Files.createDirectories(results.get());
            Files.writeString(results.get().resolve(fileName() + ".failed"), "the test fails: " + reason);
        }
    }

    private String fileName() {
        return Places.fileName(context.getRequiredTestClass().getName() + "."
                + context.getRequiredTestMethod().getName());
    }

    /** Where it comes from is of no use to anyone: it points at the test. */
    private AssertionFailedError failure(String text) {
        Class<?> test = context.getRequiredTestMethod().getDeclaringClass();
        AssertionFailedError failure = new AssertionFailedError(text);
        failure.setStackTrace(new StackTraceElement[] {
            new StackTraceElement(
                    test.getName(),
                    context.getRequiredTestMethod().getName(),
                    test.getName().replaceAll(".*\\.|\\$.*", "") + ".java",
                    -1)
        });
        return failure;
    }

    private Properties request(TestProgram program) {
        Class<?> test = context.getRequiredTestClass();
        Method method = context.getRequiredTestMethod();
        String body = method.getDeclaringClass().getName() + "#" + method.getName();
        Properties request = new Properties();
        request.setProperty("name", test.getName() + "#" + method.getName());
        request.setProperty("directory", Path.of("").toAbsolutePath().toString());
        request.setProperty("delivery", body);
        request.setProperty("follow", Boolean.toString(wanted.follow()));
        request.setProperty("real.clock", Boolean.toString(wanted.realClock()));
        request.setProperty("messages", Integer.toString(messages()));
        putAll(request, "word", program.words());
        request.setProperty("inherited", Integer.toString(program.inherited()));
        for (String inside : wanted.inside()) {
            requireMethod(inside, test.getClassLoader());
        }
        putAll(request, "inside", wanted.inside().length == 0 ? List.of(body) : List.of(wanted.inside()));
        putAll(request, "limit", limits());
        request.setProperty("baseline.folder", Places.baselines().toString());
        request.setProperty("baseline.name", Places.fileName(test.getName().replace('$', '.')));

        request.setProperty(
                "baseline.record", Boolean.toString(List.of("record", "compare").contains(mode())));
        request.setProperty("baseline.renew", Boolean.toString(mode().equals("renew")));
        request.setProperty("baseline.compare", Boolean.toString(mode().equals("compare")));
        request.setProperty("prove", Boolean.toString(mode().equals("prove")));
        Places.results()
                .ifPresent(results -> request.setProperty(
                        "json", results.resolve(fileName() + ".json").toString()));
        return request;
    }

    /** A method that is never called counts nothing, and a wrong name is the usual reason. */
    private static void requireMethod(String inside, ClassLoader loader) {
        int hash = inside.indexOf('#');
        String name = inside.substring(hash + 1).replaceAll("\\(.*", "");
        try {
            if (hash > 0
                    && Stream.of(Class.forName(inside.substring(0, hash), false, loader)
                                    .getDeclaredMethods())
                            .noneMatch(method -> method.getName().equals(name))) {
                throw new ExtensionConfigurationException("inside = \"" + inside + "\" found in @MessageCost, and "
                        + inside.substring(0, hash) + " declares no method " + name
                        + ": correct the name, or name the class that declares it");
            }
        } catch (ClassNotFoundException | LinkageError e) {
            throw new ExtensionConfigurationException(
                    "inside = \"" + inside + "\" found in @MessageCost, and there is no class "
                            + inside.substring(0, hash) + " on the class path: name it with its package",
                    e);
        }
    }

    private int messages() {
        int messages = wanted.messages();
        for (int power = 10; power <= MOST_MESSAGES; power *= 10) {
            if (messages == power) {
                return messages;
            }
        }
        throw new ExtensionConfigurationException("messages = " + messages + " found in @MessageCost on "
                + context.getRequiredTestMethod() + ", expected 10, 100, 1000, 10000 or " + MOST_MESSAGES);
    }

    private List<String> limits() {
        Map<String, String> metrics =
                Map.of("blocks", wanted.objects(), "bytes", wanted.bytes(), "instructions", wanted.instructions());
        return Stream.concat(
                        Stream.of("blocks", "bytes", "instructions")
                                .filter(metric -> !metrics.get(metric).isEmpty())
                                .map(metric -> metric + "<=" + metrics.get(metric)),
                        Stream.of(wanted.limits()).map(limit -> limit.replace("objects", "blocks")))
                .toList();
    }

    private static void putAll(Properties request, String name, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            request.setProperty(name + "." + i, values.get(i));
        }
    }

    /** What the command said. */
    private record Answer(int exitCode, String text) {}

    private static Answer asked(Properties request, Path answer) throws IOException, InterruptedException {
        boolean windows =
                System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");
        Path java = Path.of(System.getProperty("java.home"), "bin", windows ? "java.exe" : "java");
        ProcessBuilder command = new ProcessBuilder(
                java.toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                PostageJar.file(System.getenv()).toString(),
                "test-method");
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            // such as the agent of whoever measures coverage
            command.environment().remove(variable);
        }
        File said = answer.toFile();
        Process process = command.redirectErrorStream(true)
                .redirectOutput(Redirect.to(said))
                .start();
        try {
            try (Writer out = new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8)) {
                request.store(out, null);
            }
            int exitCode = process.waitFor();
            return new Answer(exitCode, Files.readString(answer).strip());
        } finally {
            process.destroy();
        }
    }
}
