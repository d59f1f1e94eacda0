package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ThreadDumpIT {
    @Test
    void showsWhereAJvmIsStuckEvenIfItRefusesJcmd(@TempDir Path folder) throws IOException, InterruptedException {
        Path out = folder.resolve("out.txt");
        ProcessBuilder builder = new ProcessBuilder(
                        TestJdk.tested().java().toString(),
                        "-XX:+DisableAttachMechanism",
                        "-cp",
                        ChildRun.programClassPath(),
                        Stuck.class.getName())
                .redirectOutput(out.toFile());
        // with options from the environment, the JVM would print a line before the program starts
        builder.environment().clear();
        Process process = builder.start();
        try {
            assertThat(process.getErrorStream().read())
                    .as("the program's first byte")
                    .isNotNegative();

            assertThat(ThreadDump.of(process, out))
                    .startsWith("Full thread dump")
                    .contains("ThreadDumpIT$Stuck.main");
        } finally {
            process.destroyForcibly();
        }
    }

    /** Says that it has started, and waits for input that never comes. */
    static final class Stuck {
        private Stuck() {}

        public static void main(String[] arguments) throws IOException {
            System.err.println("started");
            System.exit(System.in.read());
        }
    }
}
