package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.Main;
import dev.postage.report.launch.process.LinuxProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** However and whenever {@code postage compare} is stopped, it leaves no process and no file. */
@Tag("ci")
final class CompareStoppedIT {

    /** Holds up the run with the given number: 1 at the working tree, 2 at the base, and 3 to confirm the growth. */
    private static final String TEST = """
            public class TillTest {
                @org.junit.BeforeClass public static void start() throws Exception {
                    var runs = java.nio.file.Path.of("%s");
                    java.nio.file.Files.createTempFile(runs, "run", "");
                    if (runs.toFile().list().length == %d) Thread.sleep(600_000);
                }
                @org.junit.Test public void adds() { Till.add(); }
            }
            """;

    private static final String TILL =
            "class Till { static Object kept; static void add() { for (int i = 0; i < %d; i++) kept = new int[4]; } }";

    enum Phase {
        CHECKING_OUT(0),
        BUILDING(0),
        TESTING(1),
        READING_COUNTS(0),
        TESTING_THE_BASE(2),
        COUNTING_AGAIN(3);

        final int heldRun;

        Phase(int heldRun) {
            this.heldRun = heldRun;
        }
    }

    @TempDir
    private Path folder;

    /**
     * A signal with a minus goes to the whole process group, as Ctrl-C does. Gradle's later runs have the same
     * processes as its first, so only Maven is stopped in those.
     */
    @ParameterizedTest
    @CsvSource({
        "true, CHECKING_OUT, TERM",
        "false, BUILDING, -KILL",
        "false, TESTING, TERM",
        "true, READING_COUNTS, TERM",
        "true, TESTING_THE_BASE, KILL",
        "true, COUNTING_AGAIN, -INT"
    })
    void leavesNothingBehind(boolean maven, Phase phase, String signal) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(maven, "");
        shop.write(
                "src/test/java/TillTest.java",
                TEST.formatted(Files.createDirectory(folder.resolve("runs")), phase.heldRun));
        shop.write("src/main/java/Till.java", TILL.formatted(ShopProject.FEW));
        shop.commit();
        shop.write("src/main/java/Till.java", TILL.formatted(10_000));
        Process command = start(shop.warmCache());
        Awaitility.await()
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofMillis(20))
                .failFast(() -> !command.isAlive())
                .until(() -> hasReached(phase, command));

        String target = (signal.startsWith("-") ? "-" : "") + command.pid();
        shop.sh("kill -s " + signal.replace("-", "") + " -- " + target);

        assertThat(command.waitFor(2, TimeUnit.MINUTES)).isTrue();
        if (signal.endsWith("KILL")) {
            // only the shell that Postage has left for this case can still act
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> survivors().isEmpty() && isEmpty("temporary"));
        }
        assertThat(survivors()).isEmpty();
        assertThat(folder.resolve("temporary")).isEmptyDirectory();
    }

    private boolean hasReached(Phase phase, Process command) {
        int runs = folder.resolve("runs").toFile().list().length;
        long jvms = command.descendants()
                .filter(each -> each.info().command().orElse("").endsWith("/java"))
                .count();
        return switch (phase) {
            // a busy machine can miss every one of Git's short runs
            case CHECKING_OUT ->
                jvms > 0
                        || command.children()
                                .anyMatch(
                                        each -> each.info().command().orElse("").endsWith("/git"));
            case BUILDING -> jvms > 0;
            case READING_COUNTS -> runs > 0 && jvms == 0;
            case TESTING, TESTING_THE_BASE, COUNTING_AGAIN -> runs == phase.heldRun;
        };
    }

    private boolean isEmpty(String name) {
        return folder.resolve(name).toFile().list().length == 0;
    }

    /** The commands of the processes that have inherited a variable from the command, whoever their parent is now. */
    private List<String> survivors() {
        return ProcessHandle.allProcesses()
                .filter(process -> {
                    try {
                        return folder.toString()
                                .equals(new LinuxProcess(process).environment().get("STOPPED_IN"));
                    } catch (IOException ended) {
                        return false;
                    }
                })
                .map(process -> process.info().commandLine().orElse(""))
                .toList();
    }

    /** In a process group of its own. */
    private Process start(String cache) throws IOException {
        // a shell lets what it starts in the background ignore the signal
        List<String> words = new ArrayList<>(List.of("env", "--default-signal=INT", "setsid"));
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(CommandLineProcess.FLAGS);
        words.add("-Djava.io.tmpdir=" + Files.createDirectory(folder.resolve("temporary")));
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName(), "compare", "main"));
        ProcessBuilder command = new ProcessBuilder(words)
                .directory(folder.resolve("shop").toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("printed").toFile());
        command.environment().remove("GITHUB_STEP_SUMMARY");
        command.environment().put("POSTAGE_CACHE", cache);
        command.environment().put("STOPPED_IN", folder.toString());
        return command.start();
    }
}
