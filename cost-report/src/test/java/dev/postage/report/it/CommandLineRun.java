package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.postage.plugin.BuildServer;
import dev.postage.report.cli.TestConsole;
import dev.postage.report.launch.TestedJava;
import dev.postage.report.sample.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * A command that has run in the JVM of the tests, which saves starting one for it. The programs that it measures have JVMs of
 * their own, as always. Tests about the command's own process use {@link CommandLineProcess}.
 */
record CommandLineRun(int exitCode, String out, String err) {
    private static final String TEMPORARY = "java.io.tmpdir";

    CommandLineRun {
        out = Printed.unwrapped(out);
        err = Printed.unwrapped(err);
    }

    /** What runs on the console. */
    @FunctionalInterface
    interface Command {
        int exitCode(TestConsole console) throws Exception;
    }

    /** Runs a command in a folder, and checks that it left no temporary file but the log of a failed build. */
    static CommandLineRun of(Path folder, String... arguments) throws IOException {
        return of(folder, Map.of(), console -> console.execute(arguments));
    }

    /** @param variables are added to the command's environment */
    static CommandLineRun of(Path folder, Map<String, String> variables, Command command) throws IOException {
        Map<String, String> environment = new HashMap<>(System.getenv());
        leaveBuildServer(environment);
        environment.put("JAVA_HOME", TestedJava.home().toString());
        environment.putAll(variables);
        // Reports of tests have no place in the summary of the job that runs them.
        environment.put("GITHUB_STEP_SUMMARY", folder.resolve("summary.md").toString());
        TestConsole console = new TestConsole(folder, environment);
        Path temporary = Files.createDirectories(folder.resolve("temporary"));
        String usual = System.setProperty(TEMPORARY, temporary.toString());
        try {
            int exitCode = assertTimeoutPreemptively(Duration.ofMinutes(5), () -> command.exitCode(console));
            assertThat(temporary.toFile().list()).allMatch(name -> name.matches("postage-build-\\d+\\.log"));
            return new CommandLineRun(exitCode, console.rawOut(), console.rawErr());
        } finally {
            System.setProperty(TEMPORARY, usual);
        }
    }

    /** Removes the variables of the build server that runs the tests, so that commands behave the same everywhere. */
    static void leaveBuildServer(Map<String, String> environment) {
        environment
                .keySet()
                .removeIf(name -> BuildServer.variable(Map.of(name, "true")).isPresent());
    }

    /** Checks the exit code. */
    CommandLineRun ends(int expected) {
        assertThat(exitCode).as(() -> "--- out\n" + out + "--- err\n" + err).isEqualTo(expected);
        return this;
    }
}
