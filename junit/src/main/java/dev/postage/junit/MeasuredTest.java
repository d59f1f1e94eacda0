package dev.postage.junit;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The main class of the measured JVM. It runs one test, once for each message. */
public final class MeasuredTest {
    // Frameworks such as Quarkus load the extension in a class loader of their own, so it is told through system
    // properties.
    /** How many messages the extension is to run. */
    static final String MESSAGES = "dev.postage.junit.messages";

    /** The size of each message, if the test has sizes. */
    static final String SIZE = "dev.postage.junit.size";

    /** Set once a message has failed. */
    static final String STOP = "dev.postage.junit.stop";

    /** Starts the name of a property that holds one of JUnit's configuration parameters. */
    static final String PARAMETER = "dev.postage.junit.parameter.";

    /** JUnit adds each message to this plan. The agent finds it here, and does not count it as memory that the test retains. */
    @SuppressWarnings({"unused", "UnusedVariable"}) // only the agent reads it
    private static TestPlan plan;

    private MeasuredTest() {}

    /**
     * Runs a test, and exits with 0 if every message passed, or else with a code of {@link FailureListener}.
     *
     * @param arguments the test, as JUnit's unique ID or as a method such as {@code com.example.OrderTest#order(int)}; the number
     *     of messages; the size of a message, if the test has sizes; and a file of system properties
     * @throws IOException if the file cannot be read
     */
    public static void main(String[] arguments) throws IOException {
        try (InputStream properties = Files.newInputStream(Path.of(arguments[arguments.length - 1]))) {
            System.getProperties().load(properties);
        }
        long messages = Long.parseLong(arguments[1]);
        System.setProperty(MESSAGES, Long.toString(messages));
        if (arguments.length > 3) {
            System.setProperty(SIZE, arguments[2]);
        }
        // before a framework redirects it
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        FailureListener outcome = new FailureListener(messages);
        try {
            LauncherFactory.create(configuration()).execute(request(arguments[0]), outcome, new PlanListener());
        } catch (RuntimeException | Error e) {
            outcome.launcherFailed(e);
        }
        outcome.failure().forEach(out::println);
        // threads that the test has left behind must not keep the JVM alive
        System.exit(outcome.exitCode());
    }

    static LauncherDiscoveryRequest request(String test) {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(test.startsWith("[") ? selectUniqueId(test) : selectMethod(test))
                .filters(EngineFilter.includeEngines("junit-jupiter"));
        for (String name : System.getProperties().stringPropertyNames()) {
            if (name.startsWith(PARAMETER)) {
                request.configurationParameter(name.substring(PARAMETER.length()), System.getProperty(name));
            }
        }
        // messages are handled one after the other
        return request.configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                .build();
    }

    /**
     * Most execution listeners report tests, and would report each message as one. Those of a library that also manages the
     * launcher's session are part of how it runs tests: Quarkus switches class loaders in them.
     */
    static LauncherConfig configuration() {
        List<CodeSource> frameworks = ServiceLoader.load(LauncherSessionListener.class).stream()
                .flatMap(provider -> library(provider).stream())
                .toList();
        TestExecutionListener[] listeners = ServiceLoader.load(TestExecutionListener.class).stream()
                .filter(provider ->
                        library(provider).filter(frameworks::contains).isPresent())
                .map(ServiceLoader.Provider::get)
                .toArray(TestExecutionListener[]::new);
        return LauncherConfig.builder()
                .enableTestExecutionListenerAutoRegistration(false)
                .addTestExecutionListeners(listeners)
                .build();
    }

    private static Optional<CodeSource> library(ServiceLoader.Provider<?> provider) {
        return Optional.ofNullable(provider.type().getProtectionDomain().getCodeSource());
    }

    private static final class PlanListener implements TestExecutionListener {
        @Override
        public void testPlanExecutionStarted(TestPlan started) {
            plan = started;
        }
    }
}
