package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.console.LocaleCheck;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.launch.UserJdk;
import dev.postage.report.verdict.ExitCode;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The entry point of the command line. */
public final class Main {
    /** How long a stopped command may take to write its result. A build server kills it soon after. */
    private static final long MAX_WRITING_SECONDS = 10;

    private Main() {}

    /**
     * Runs a command. On Ctrl-C or SIGTERM, it ends its child processes and writes its results so far before the
     * process exits.
     */
    public static void main(String[] arguments) {
        Optional<String> loss = LocaleCheck.loss(arguments);
        if (loss.isPresent()) {
            LineBreaks.of("postage: " + loss.get()).forEach(System.err::println);
            System.exit(ExitCode.WRONG_USAGE.code());
        }
        // picocli would load some thirty classes for converters and closures that no option has
        System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
        System.setProperty("picocli.disable.closures", "true");
        Cleanup cleanup = new Cleanup();
        Thread command = Thread.currentThread();
        CountDownLatch written = new CountDownLatch(1);
        Thread stop = new Thread(
                () -> TempFolder.keepDuring(() -> {
                    command.interrupt();
                    cleanup.close();
                    await(written);
                }),
                "stop");
        Runtime.getRuntime().addShutdownHook(stop);
        endWithLauncher();
        int code;
        try {
            Console console = Console.ofProcess();
            console.progress().start(console);
            code = Postage.execute(console, cleanup, arguments);
            if (code == ExitCode.FAILED.code() || code == ExitCode.WRONG_USAGE.code()) {
                LocaleCheck.damagedFolder().ifPresent(console::note);
            }
        } finally {
            written.countDown();
        }
        // After a signal, leave the exit to it: once the hooks have finished, System.exit would halt with our code.
        if (stop.getState() == Thread.State.NEW) {
            System.exit(code);
        }
    }

    /** A launcher that has continued on this JVM passes signals on, but it cannot do so if it is killed. */
    private static void endWithLauncher() {
        UserJdk.launcher().ifPresent(launcher -> {
            var _ = launcher.onExit().thenRun(() -> System.exit(ExitCode.FAILED.code()));
        });
    }

    private static void await(CountDownLatch written) {
        try {
            written.await(MAX_WRITING_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
