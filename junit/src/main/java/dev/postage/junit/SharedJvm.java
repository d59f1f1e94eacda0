package dev.postage.junit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of a measured JVM that several tests share. For each line of its standard input, it runs one test as {@link
 * MeasuredTest} would. Static state stays, so the tests can share a Spring context.
 */
public final class SharedJvm {
    /** Distinguishes the JVM's answers from what the tests print. */
    private static final String MARKER = "postage shared JVM: ";

    /** The agent's runtime, which only exists in a measured JVM. */
    private static final String AGENT = "java.lang.PostageDeliveries";

    private final Class<?> agent = Class.forName(AGENT);

    /** The system properties that the last test has brought along. */
    private Set<String> properties = Set.of();

    private SharedJvm() throws ClassNotFoundException {}

    /**
     * Runs tests until the input ends or says {@code stop}. A line holds the agent's options for a test and the arguments of {@link
     * MeasuredTest#main}, each URL-encoded.
     *
     * @throws ClassNotFoundException if the JVM runs without the agent
     */
    public static void main(String[] arguments) throws ClassNotFoundException {
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.setIn(InputStream.nullInputStream());
        // before a framework redirects it
        PrintStream out = System.out;
        SharedJvm jvm = new SharedJvm();
        try {
            answer(out, "ready");
            for (String line = requests.readLine(); line != null && !line.equals("stop"); line = requests.readLine()) {
                List<String> words = decoded(line);
                FailureListener outcome = jvm.begin(words.get(0), Long.parseLong(words.get(2)), Path.of(words.get(3)));
                // directly in main, as in MeasuredTest: a deeper stack would make every stack trace cost more
                LauncherFactory.create(MeasuredTest.configuration())
                        .execute(MeasuredTest.request(words.get(1)), outcome);
                jvm.end();
                answer(out, outcome.failure().isEmpty() ? "ok passed" : "ok failed");
            }
        } catch (IOException | ReflectiveOperationException | RuntimeException | Error e) {
            e.printStackTrace(out);
            out.flush();
            System.exit(1);
        }
        // threads that the tests have left behind must not keep the JVM alive
        System.exit(0);
    }

    private static void answer(PrintStream out, String text) {
        // a test may have left a line unfinished
        out.print("\n" + MARKER + text + "\n");
        out.flush();
    }

    private static List<String> decoded(String request) {
        return Stream.of(request.split(" ", -1))
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                .toList();
    }

    private FailureListener begin(String agentOptions, long messages, Path propertiesOfTest)
            throws IOException, ReflectiveOperationException {
        replaceProperties(propertiesOfTest);
        System.setProperty(MeasuredTest.MESSAGES, Long.toString(messages));
        agent.getMethod("beginMeasurement", String.class).invoke(null, agentOptions);
        return new FailureListener(messages);
    }

    private void end() throws ReflectiveOperationException {
        agent.getMethod("endMeasurement").invoke(null);
    }

    private void replaceProperties(Path file) throws IOException {
        Properties next = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            next.load(in);
        }
        properties.forEach(System::clearProperty);
        System.clearProperty(MeasuredTest.STOP);
        System.getProperties().putAll(next);
        properties = next.stringPropertyNames();
    }
}
