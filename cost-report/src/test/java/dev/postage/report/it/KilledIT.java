package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Messages;
import dev.postage.report.launch.programs.Restless;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line when it is killed and can end nothing any more. */
@Tag("ci")
final class KilledIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();

    @TempDir
    private Path folder;

    @Test
    void nothingOfAKilledCommandStaysBehind() throws Exception {
        CommandLineProcess killed = CommandLineProcess.start(folder, count(Restless.class, "hang"));
        List<ProcessHandle> programs = Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                // the measured one has started another one
                .until(() -> measured(killed.process()), found -> found.size() == 2);
        // whom to end is looked at five times a second
        TimeUnit.SECONDS.sleep(1);
        killed.process().destroyForcibly().waitFor();
        for (ProcessHandle program : programs) {
            program.onExit().get(1, TimeUnit.MINUTES);
        }
        assertThat(folder.resolve("temporary")).isEmptyDirectory();
    }

    @Test
    void theNextCommandDeletesAFolderThatNobodyElseCould() throws Exception {
        Path abandoned = Files.createDirectories(folder.resolve("temporary/postage-0123456789abcdef"));
        Files.createFile(abandoned.resolve("in-use"));

        CommandLineRun.of(folder, count(Messages.class, "plain")).ends(0);

        assertThat(abandoned).doesNotExist();
    }

    private static String[] count(Class<?> program, String argument) {
        return new String[] {
            "count", "--varies", "--at", "1,2", "--", "-cp", CLASSES, program.getName(), argument, "{n}"
        };
    }

    /** The measured program and what it started. */
    private static List<ProcessHandle> measured(Process command) {
        return command.descendants()
                .filter(each -> holds(each, Restless.class.getName()) || holds(each, "trap '' TERM"))
                .toList();
    }

    private static boolean holds(ProcessHandle process, String word) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"))
                    .contains(word);
        } catch (IOException ended) {
            return false;
        }
    }
}
