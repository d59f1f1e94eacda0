package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default limits catch a new or wider shared lock that hardly changes any other count. */
@Tag("ci")
final class SharedLockGateIT {
    private static final String SOURCE = """
            import java.util.concurrent.locks.*;
            public class Till {
                static final Object STOCK = new Object(), AUDIT = new Object();
                static final Lock RENAMED = new ReentrantLock();
                static int sold; static final ReadWriteLock RATES = new ReentrantReadWriteLock();
                static void handle() {
                    %s
                }
                static void price() { for (int i = 0; i < 5_000; i++) sold += i; }
                public static void main(String[] arguments) {
                    for (int i = Integer.parseInt(arguments[0]); i > 0; i--) handle();
                }
            }
            """;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void saveBaseline() throws IOException {
        count("price();\nsynchronized (STOCK) { sold++; }", "--save-baseline=main")
                .ends(0);
    }

    @Test
    void namesANewLockAndItsLine() throws IOException {
        assertThat(failure("price();\nsynchronized (STOCK) { sold++; }\nsynchronized (AUDIT) { sold++; }"))
                .contains("Threads can now block on the shared lock Till.AUDIT, at Till.handle(Till.java:9).");
    }

    @Test
    void namesALockThatWasOnlyWidened() throws IOException {
        assertThat(failure("synchronized (STOCK) {\nprice();\nsold++; }"))
                .contains("More work runs under the shared lock Till.STOCK, taken at Till.handle(Till.java:7).");
    }

    @Test
    void passesAnotherKindOfLockWithAnotherNameAndGivesANoticeForANewReadLock() throws IOException {
        String handler = "price();\nRENAMED.lock(); try { sold++; } finally { RENAMED.unlock(); }\n"
                + "RATES.readLock().lock(); RATES.readLock().unlock();";

        assertThat(count(handler, "--baseline=main").ends(0).out())
                .contains("Threads can now contend for the read lock Till.RATES", "The likely cause is Till.handle");
    }

    private static String failure(String handler) throws IOException {
        return count(handler, "--baseline=main").ends(3).out().lines().limit(5).collect(Collectors.joining("\n"));
    }

    private static CommandLineRun count(String handler, String option) throws IOException {
        Path source = Files.writeString(folder.resolve("Till.java"), SOURCE.formatted(handler));
        String classes = folder.resolve("classes").toString();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", classes, source.toString()))
                .isZero();
        return CommandLineRun.of(
                folder, "count", "--at=4,8", "--delivery=Till#handle", option, "--", "-cp", "classes", "Till", "{n}");
    }
}
