package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Thread pools that are still filling up, and code that cannot be instrumented, in a service under load. */
@Tag("ci")
final class DeployedServiceIT {

    /** It starts a thread for each of its first 200 tasks, and gives each a buffer. */
    private static final String POOL = """
            ThreadLocal<byte[]> buffer = ThreadLocal.withInitial(() -> new byte[16_384]); \
            Executor pool = Executors.newFixedThreadPool(200); \
            server.setExecutor(task -> pool.execute(() -> { buffer.get(); task.run(); }));""";

    /** Keeps a large array for every tenth order, up to a number of orders. */
    private static final String BUFFERS =
            "var all = System.getProperties(); int i = (Integer) all.merge(0, 1, (a, b) -> (Integer) a + 1);"
                    + " if (i %% 10 == 0 && i <= %d) all.put(i, new char[20_000]);";

    private static final String TABLE =
            "class Table { static int[] large() { return new int[] {" + "999,".repeat(7_500) + "}; } }";

    private static final String NO_LEAK = "books:retained.bytes<=32";

    @TempDir
    private Path folder;

    private BookService service;

    @BeforeEach
    void create() {
        service = new BookService(folder);
    }

    @Test
    void poolsThatFillUpAreNoLeakAndUncountedStartupCodeOnlyGetsAWarning() throws Exception {
        // the buffers stop growing a round after the threads
        service.write(BUFFERS.formatted(120), POOL + TABLE + " Table.large();");

        CommandLineRun run = count(30, "--limit", NO_LEAK, "--save-baseline", "main", "--no-lines")
                .ends(0);

        assertThat(run.out()).contains("1 pass, 3 counted (no limits)");
        assertThat(run.err()).contains("Table.large could not be counted", "Saved baseline");
    }

    @Test
    void aLeakBesideSuchAPoolIsNamedWithoutIt() throws Exception {
        service.write("KEPT.add(order);", POOL);

        assertThat(count(30, "--limit", "books:retained.objects<=0.5").ends(3).out())
                .contains("Likely memory leak: static Books.KEPT")
                .doesNotContain("ThreadLocal");
    }

    @Test
    void buffersAndThreadsThatNeverStopGrowingStillFail() throws Exception {
        service.write(BUFFERS.formatted(Integer.MAX_VALUE) + " new Thread(ORDERED::acquireUninterruptibly).start();");

        assertThat(count(200, "--limit", NO_LEAK, "--no-lines").ends(3).out()).contains("char[]", "java.lang.Thread");
    }

    @Test
    void codeThatARequestRunsUncountedSpoilsItsRowAndTheTotal() throws Exception {
        service.write(TABLE + " Table.large();");

        assertThat(count(30, "--limit", "*:objects<=100000", "--no-lines")
                        .ends(4)
                        .out())
                .contains("books POST /orders", "Table#large", "2 pass, 2 cannot tell (not comparable)");
    }

    @Test
    void codeThatAConsumerWithoutARowRunsUncountedSpoilsTheBackground() throws Exception {
        service.write(
                "ORDERED.release();",
                TABLE
                        + " new Thread(() -> { while (true) { ORDERED.acquireUninterruptibly(); Table.large(); } }).start();");

        assertThat(count(30, "--limit", "* POST *:objects<=100000", "--no-lines")
                        .ends(4)
                        .out())
                .contains("books (background)", "Table#large", "2 pass, 2 cannot tell (not comparable)");
    }

    private CommandLineRun count(int messages, String... options) throws IOException {
        return CommandLineRun.of(
                folder,
                Stream.of(
                                List.of("count", "--at", "1," + messages + "," + 2 * messages),
                                List.of(options),
                                List.of("--load", BookService.LOAD, "--", "-jar", BookService.JAR, "{port}"))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }
}
