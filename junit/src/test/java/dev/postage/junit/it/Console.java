package dev.postage.junit.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * JUnit's console launcher in a JVM of its own.
 *
 * @param project the folder it runs in
 * @param environment besides the basic variables of this process
 * @param classPath of the launcher and the tests
 */
record Console(Path project, Map<String, String> environment, String classPath) {
    private static final long MOST_SECONDS = 300;
    private static final Pattern INHERITED =
            Pattern.compile("PATH|HOME|USER|TMPDIR|LANG|(LC|XDG|POSTAGE)_.*|JAVA.*_HOME");

    /** What it printed, and its exit code. */
    record Ended(int exitCode, String out) {
        /** The bytes per message of a test, as printed; the whole output if it has no such line. */
        String bytesOf(String test) {
            Matcher line = Pattern.compile(Pattern.quote(test) + ": .* (\\S+) bytes per message")
                    .matcher(out);
            return line.find() ? line.group(1) : out;
        }

        /** The entry of a test method in the launcher's list of failures; fails if there is none. */
        String failureOf(String method) {
            return Stream.of(out.split("\\R  JUnit Jupiter:", -1))
                    .skip(1)
                    .filter(entry -> entry.contains("methodName = '" + method + "'"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(method + " did not fail: " + out));
        }
    }

    /** With the class path of this JVM. */
    Console(Path project, Map<String, String> environment) {
        this(project, environment, System.getProperty("java.class.path"));
    }

    /** On a developer's machine, where a test without a baseline records one, which takes four measured JVMs. */
    static Console local(Path project) {
        return new Console(project, Map.of());
    }

    /** On a build server, where nothing is recorded and a passing test takes one measured JVM. */
    static Console onBuildServer(Path project) {
        return new Console(project, Map.of("TF_BUILD", "True"));
    }

    /** Runs tests, each as the launcher's option names it, with options of the JVM. */
    Ended run(List<String> options, String... selected) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
        command.addAll(options);
        command.addAll(List.of(
                "-cp",
                classPath,
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--disable-banner",
                "--disable-ansi-colors",
                "--details=tree"));
        command.addAll(List.of(selected));
        Path out = Files.createTempFile(project, "console", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile());
        // whichever build server runs this, the tests in that JVM must not recognise it
        builder.environment().keySet().removeIf(name -> !INHERITED.matcher(name).matches());
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            if (!process.waitFor(MOST_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("still running after " + MOST_SECONDS + " s: " + Files.readString(out));
            }
            return new Ended(process.exitValue(), unwrapped(Files.readString(out)));
        } finally {
            process.destroyForcibly();
        }
    }

    /** Joins the lines of each sentence that was wrapped, so that a test need not know where it breaks. */
    private static String unwrapped(String text) {
        String joined = text.replaceAll("(?m)^(( *)\\S(?:(?!  ).){79,})\\R\\2 {4}(?=\\S)(?!.*  )", "$1 ")
                // the launcher indents only the first line of a failure
                .replaceAll("(?m)^( {4}=> .{80,})\\R {4}(?=[^\\s|=])", "$1 ");
        return joined.equals(text) ? text : unwrapped(joined);
    }
}
