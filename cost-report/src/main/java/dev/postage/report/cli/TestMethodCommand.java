package dev.postage.report.cli;

import dev.postage.report.console.BuildServer;
import dev.postage.report.console.Console;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.files.OutputFile;
import dev.postage.report.junit.AnnotatedTest;
import dev.postage.report.junit.BaselinePolicy;
import dev.postage.report.junit.TestEntry;
import dev.postage.report.junit.TestMeter;
import dev.postage.report.junit.TestOutcome;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.output.Annotations;
import dev.postage.report.render.terminal.TestOutput;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/**
 * The hidden command through which {@code @MessageCost} has a test measured and judged. It reads a {@link TestRequest} from
 * standard input, and writes the test's message to standard output.
 */
@Command(name = "test-method", hidden = true, description = "Measures a test with @MessageCost, which calls this.")
final class TestMethodCommand implements Callable<Integer> {
    /** The exit code after SIGTERM. */
    private static final int ENDED = 128 + 15;

    private final Console console;
    private final Cleanup cleanup;
    private final InputStream in;

    /** @param in holds a {@link TestRequest} */
    TestMethodCommand(Console console, Cleanup cleanup, InputStream in) {
        this.console = console;
        this.cleanup = cleanup;
        this.in = in;
    }

    @Override
    public Integer call() throws LaunchException, IOException, InterruptedException {
        ProcessHandle.current().parent().ifPresent(TestMethodCommand::endWith);
        TestRequest asked = TestRequest.read(in);
        return asked.removals().isEmpty() ? check(asked) : remove(asked);
    }

    /** Exits when the test JVM does, because builds and IDEs kill that JVM without signalling this one. */
    private static void endWith(ProcessHandle tests) {
        Thread watcher = new Thread(
                () -> {
                    tests.onExit().join();
                    System.exit(ENDED);
                },
                "tests");
        watcher.setDaemon(true);
        watcher.start();
    }

    private int remove(TestRequest asked) throws IOException {
        for (TestEntry entry : asked.baselines().entries(asked.removals())) {
            asked.baselines().remove(entry);
            console.out()
                    .println(TestOutput.removed(entry.name(), entry.recorded().figures()));
        }
        return 0;
    }

    private int check(TestRequest asked) throws LaunchException, IOException, InterruptedException {
        AnnotatedTest test = asked.test();
        Map<String, String> environment = console.environment();
        Optional<String> buildServer = BuildServer.variable(environment);
        TestMeter meter = new TestMeter(asked.plan(environment), asked.messages(), asked.mode(), environment, cleanup);
        TestOutcome outcome = new BaselinePolicy(test, asked.mode(), asked.baselines(), buildServer.isPresent())
                .check(meter, asked.obsolete());

        ReportDocument document = ReportDocument.of(new Report(List.of(outcome.result()), false));
        if (asked.json().isPresent()) {
            Files.createDirectories(asked.json().get().toAbsolutePath().getParent());
            OutputFile.write(asked.json().get(), document.json());
        }
        Annotations annotations = new Annotations(console);
        console.out().print(annotations.plain(TestOutput.render(document)));
        printBaselineNotes(outcome, document.exitCode() == 0, asked.directory(), buildServer);
        Console.quote(
                console.out(),
                meter.lastLines().stream().map(annotations::plain).toList());
        TestOutput.settings(outcome.settings(), !test.settings().isEmpty()).ifPresent(console.out()::println);
        console.out().print(annotations.of(document));
        console.out().flush();
        return document.exitCode();
    }

    private void printBaselineNotes(TestOutcome outcome, boolean passed, Path project, Optional<String> buildServer) {
        boolean missing = outcome.result() instanceof Judged judged && judged.verdict() instanceof Verdict.NoBaseline;
        Stream.of(
                        outcome.renamed().map(old -> TestOutput.renamed(old.name(), passed)),
                        outcome.replaced()
                                .map(old -> TestOutput.replaced(
                                        old.name(), old.recorded().figures())),
                        outcome.saved().map(file -> "Recorded in " + project.relativize(file) + ": commit it."),
                        buildServer
                                .filter(variable -> missing)
                                .map(variable -> "Nothing was recorded, because the variable " + variable
                                        + " marks this machine as a build server."))
                .flatMap(Optional::stream)
                .forEach(console.out()::println);
    }
}
