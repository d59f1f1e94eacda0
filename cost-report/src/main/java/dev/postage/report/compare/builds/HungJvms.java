package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Facts;
import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.builds.BuildResult.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Ends the test JVMs of a {@link MixedCopy} just before their time limit. Unlike the build's own timeout, which some
 * versions of Surefire fail to enforce, this can tell which test was running.
 */
public final class HungJvms {
    /** Starts the message of the outcome that stands for such a JVM. The frames of its threads follow. */
    private static final String STOPPED = "stopped at the time limit";

    private static final Pattern TEST_JVM = Pattern.compile("surefire(booter|args)|ForkedBooter|Gradle Test Executor");
    private static final int DUMP_SECONDS = 10;

    private HungJvms() {}

    /** Does nothing unless the build has a time limit. Only looks at processes that this command has started. */
    static void stop(BuildExchange exchange, Path module) throws IOException, InterruptedException {
        if (!exchange.isSet("mixed")) {
            return;
        }
        long limit = Long.parseLong(exchange.values("mixed").getFirst());
        Instant due = Instant.now().minusSeconds(limit - DUMP_SECONDS);
        for (ProcessHandle jvm : ProcessHandle.current().descendants().toList()) {
            ProcessHandle.Info info = jvm.info();
            if (info.command().filter(file -> file.endsWith("java")).isPresent()
                    && info.commandLine().filter(TEST_JVM.asPredicate()).isPresent()
                    && info.startInstant().filter(due::isAfter).isPresent()) {
                String row =
                        module + "\tstopped\t" + frames(jvm, exchange.folder().resolve("threads")) + "\n";
                Files.writeString(exchange.factsFile(), row, StandardOpenOption.APPEND);
                jvm.destroyForcibly();
            }
        }
    }

    /** Separated by tabs; empty if the JVM has no {@code jcmd} beside it, or does not answer. */
    private static String frames(ProcessHandle jvm, Path dump) throws InterruptedException {
        String jcmd = Path.of(jvm.info().command().orElse("java"))
                .resolveSibling("jcmd")
                .toString();
        try {
            Process process = new ProcessBuilder(jcmd, Long.toString(jvm.pid()), "Thread.print")
                    .redirectErrorStream(true)
                    .redirectOutput(dump.toFile())
                    .start();
            process.waitFor(DUMP_SECONDS, TimeUnit.SECONDS);
            process.destroyForcibly();
            return Files.readAllLines(dump).stream()
                    .map(String::strip)
                    .filter(line -> line.startsWith("at "))
                    .collect(Collectors.joining("\t"));
        } catch (IOException _) {
            return "";
        }
    }

    /** One failure without a class or a name for each JVM that was ended. */
    static List<Outcome> outcomes(Facts facts) {
        return facts.withKey("stopped")
                .map(row -> new Outcome(
                        row.module(), "", "", Status.FAILED, STOPPED + "\n" + String.join("\n", row.values()), true))
                .toList();
    }
}
