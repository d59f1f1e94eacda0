package dev.postage.report.cli;

import dev.postage.plugin.BuildServer;
import dev.postage.report.check.accept.AcceptFiles;
import dev.postage.report.check.junit.BaselinePolicy;
import dev.postage.report.check.junit.TestCheck;
import dev.postage.report.check.junit.TestEntry;
import dev.postage.report.check.junit.TestMeter;
import dev.postage.report.check.junit.TestMeters;
import dev.postage.report.check.junit.TestOutcome;
import dev.postage.report.console.Console;
import dev.postage.report.console.JobAnnotations;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.TestOutput;
import dev.postage.report.document.text.UntestedJdk;
import dev.postage.report.files.OutputFile;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.UserJdk;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Verdict;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/**
 * The hidden command through which {@code @MessageCost} has a test measured and judged. It reads one {@link TestRequest}
 * after another from standard input. It answers each with the test's message and a line with the exit code, and ends on an error.
 */
@Command(name = "test-method", hidden = true, description = "Measures a test with @MessageCost, which calls this.")
final class TestMethodCommand implements Callable<Integer> {
    /** The exit code after SIGTERM. */
    private static final int ENDED = 128 + 15;

    /** Start the lines that are not part of a test's message. */
    private static final String PROGRESS = "\0progress ";

    private static final String EXIT_CODE = "\0exit ";

    private final Console console;
    private final TestMeters meters;
    private final InputStream in;
    private final Set<String> printedWarnings = new HashSet<>();

    /** @param in holds the requests */
    TestMethodCommand(Console console, Cleanup cleanup, InputStream in) {
        this.console = console;
        this.meters = new TestMeters(console.environment(), cleanup, where -> send(PROGRESS + where));
        this.in = in;
    }

    @Override
    public Integer call() throws LaunchException, IOException, InterruptedException {
        UserJdk.launcher().orElse(ProcessHandle.current()).parent().ifPresent(TestMethodCommand::endWith);
        BufferedReader requests = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        for (var next = TestRequest.read(requests); next.isPresent(); next = TestRequest.read(requests)) {
            TestRequest asked = next.get();
            if (asked.isAnnouncement()) {
                meter(asked).prepare(policy(asked));
            } else {
                send(EXIT_CODE + (asked.removals().isEmpty() ? check(asked) : remove(asked)));
            }
        }
        return 0;
    }

    private void send(String line) {
        console.out().println(line);
        console.out().flush();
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

    private TestMeter meter(TestRequest asked) throws LaunchException, IOException {
        return meters.of(asked.plan(console.environment()), asked.messages(), asked.mode());
    }

    private BaselinePolicy policy(TestRequest asked) throws IOException {
        return new BaselinePolicy(asked.test(), asked.mode(), asked.baselines(), console.isOnBuildServer());
    }

    private int check(TestRequest asked) throws LaunchException, IOException, InterruptedException {
        TestMeter meter = meter(asked);
        TestCheck.CheckedTest result = meters.check(policy(asked), meter).run(asked.obsolete());
        Result document = result.document();
        if (asked.json().isPresent()) {
            Files.createDirectories(asked.json().get().toAbsolutePath().getParent());
            OutputFile.write(asked.json().get(), ReportDocument.of(document).json());
        }
        JobAnnotations annotations = new JobAnnotations(console);
        console.out().print(annotations.plain(TestOutput.render(document, console.isVerbose())));
        if (result.outcome().isPresent()) {
            printBaselineNotes(result.outcome().get(), document.exitCode() == 0, asked.directory());
        } else {
            console.out()
                    .println(
                            "  Unchanged in a shared JVM, so these are the numbers of its last run in a JVM of its own.");
        }
        Console.quote(
                console.out(),
                meter.lastLines().stream().map(annotations::plain).toList());
        TestOutput.settings(result.settings(), !asked.test().settings().isEmpty())
                .ifPresent(console.out()::println);
        UntestedJdk.notes(document).stream().filter(printedWarnings::add).forEach(console.out()::println);
        console.out().print(annotations.of(document));
        return exitCode(result);
    }

    /** Tells the test JVM if another attempt may help. */
    private static int exitCode(TestCheck.CheckedTest test) {
        int usual = test.document().exitCode();
        return switch (test.outcome().map(TestOutcome::result).orElse(null)) {
            case Failed failed -> ScenarioPlan.TEST_EXIT_CODES.getOrDefault(failed.kind(), usual);
            case Judged _ -> usual;
            case null -> usual;
        };
    }

    private void printBaselineNotes(TestOutcome outcome, boolean passed, Path project) {
        boolean missing = outcome.result() instanceof Judged judged && judged.verdict() instanceof Verdict.NoBaseline;
        Stream.of(
                        outcome.alone().map(TestOutput::alone),
                        outcome.renamed().map(old -> TestOutput.renamed(old.name(), passed)),
                        outcome.replaced()
                                .map(old -> TestOutput.replaced(
                                        old.name(), old.recorded().figures())),
                        outcome.saved()
                                .map(file -> (AcceptFiles.isOne(file) ? "Accepted in " : "Baseline saved to ")
                                        + project.relativize(file) + ". Commit that file."),
                        BuildServer.variable(console.environment())
                                .filter(_ -> missing)
                                .map(variable -> "No baseline was saved, because the variable " + variable
                                        + " marks this machine as a build server."))
                .flatMap(Optional::stream)
                .forEach(console.out()::println);
    }
}
