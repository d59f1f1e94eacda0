package dev.postage.report.it;

import static dev.postage.report.it.EditedOrders.FAST;
import static dev.postage.report.it.EditedOrders.SLOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One session of {@code --watch}, from the first report to its end in the middle of a run. */
@Tag("ci")
final class WatchIT {
    private static final String ENDLESS = "new java.util.concurrent.CompletableFuture<>().join()";

    @TempDir
    private Path folder;

    private CommandLineProcess watch;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void followsEachCompilation() throws Exception {
        EditedOrders orders = new EditedOrders(folder);
        orders.build(SLOW);
        watch = CommandLineProcess.start(folder, EditedOrders.command("count --watch"));
        try {
            awaitRounds(1);
            assertThat(watch.out()).contains("Orders.handle(Orders.java:13)");

            orders.build("Integer.parseInt(\"no number\")");
            awaitRounds(2);
            assertThat(watch.out() + watch.err()).contains("NumberFormatException");

            orders.build(ENDLESS);
            List<ProcessHandle> outdated = awaitJvms();
            orders.build(FAST);
            awaitRounds(3);
            assertThat(outdated).noneMatch(ProcessHandle::isAlive);
            assertThat(watch.out())
                    .containsSubsequence(
                            "Changed: Orders", "-> 40", "Orders.handle(Orders.java:13) no longer calls String.matches");

            orders.build(ENDLESS);
            List<ProcessHandle> running = awaitJvms();
            watch.process().destroy();
            watch.ends(143);
            assertThat(running).noneMatch(ProcessHandle::isAlive);
        } finally {
            watch.process().destroy();
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void expensiveMessagesGetAPreviewBeforeTheirExactCost() throws Exception {
        EditedOrders orders = new EditedOrders(folder);
        orders.build("sum(6_000)");
        watch = CommandLineProcess.start(folder, EditedOrders.command("count --watch"));
        try {
            awaitRounds(1);
            orders.build("sum(5_000)");
            awaitRounds(2);

            // each round of the loop has nine instructions
            assertThat(watch.out())
                    .containsSubsequence(
                            "(a preview of 200 messages): ",
                            "Orders.sum(Orders.java:",
                            "-9,000 instructions",
                            "Orders: ",
                            " -> ");
        } finally {
            watch.process().destroy();
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void readsTheConfigurationAndTheClassPathAgain() throws Exception {
        new EditedOrders(folder).build(FAST);
        Path jar = Files.createDirectory(folder.resolve("lib")).resolve("codes-1.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        configure("lib/*", "objects<=40");
        watch = CommandLineProcess.start(folder, "check", "--watch");
        try {
            awaitRounds(1);
            Path newer = Files.move(jar, jar.resolveSibling("codes-2.jar"));
            awaitRounds(2);
            assertThat(watch.out()).containsPattern("Changed: .*codes-2.jar").doesNotContain("Failed");

            configure("lib/*", "objects<=");
            awaitRounds(3);
            assertThat(watch.err()).contains("postage.yaml", "objects<=");

            configure("lib/codes-2.jar", "objects<=39");
            awaitRounds(4);
            assertThat(watch.out()).containsSubsequence("Changed: postage.yaml", "Failed");

            Files.delete(newer);
            awaitRounds(5);
            assertThat(watch.err()).contains("codes-2.jar", "does not exist");
        } finally {
            watch.process().destroy();
        }
    }

    private void configure(String library, String limit) throws IOException {
        Files.writeString(folder.resolve("postage.yaml"), """
                schema: 2
                messages: 10
                classPath: [target/classes, "%s"]
                scenarios:
                  - name: orders
                    main: %s
                    arguments: ["{n}"]
                    limits: ["%s"]
                """.formatted(library, EditedOrders.MAIN, limit));
    }

    private void awaitRounds(int count) throws Exception {
        await(() -> watch.err()
                        .lines()
                        .filter(line -> line.startsWith("Waiting for new class files"))
                        .count()
                >= count);
    }

    private List<ProcessHandle> awaitJvms() throws Exception {
        await(() -> !watch.jvms().isEmpty());
        return watch.jvms();
    }

    private void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertThat(watch.process().waitFor(50, TimeUnit.MILLISECONDS))
                    .as(watch.err())
                    .isFalse();
        }
    }
}
