package dev.postage.report.cli;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.files.OutputFile;
import dev.postage.report.junit.RenameDetector;
import dev.postage.report.junit.TestBaselines;
import dev.postage.report.junit.TestEntry;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.render.terminal.TestOutput;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Measures a test for {@code @MessageCost} and judges it by its baseline. The request comes on standard input, and what the test is
 * to print goes to standard output.
 */
@Command(name = "test-method", hidden = true, description = "Measures a test with @MessageCost, which calls this.")
final class TestMethod implements Callable<Integer> {
    /** As if the signal had reached this process too. */
    private static final int ENDED = 128 + 15;

    private final Console console;
    private final Cleanup cleanup;
    private final InputStream in;

    /** @param in holds a {@link TestRequest} */
    TestMethod(Console console, Cleanup cleanup, InputStream in) {
        this.console = console;
        this.cleanup = cleanup;
        this.in = in;
    }

    @Override
    public Integer call() throws LaunchException, IOException, InterruptedException {
        ProcessHandle.current().parent().ifPresent(TestMethod::endWith);
        TestRequest asked = TestRequest.read(in);
        return asked.removals().isEmpty() ? check(asked) : remove(asked);
    }

    /** Builds and people end the JVM of the tests without telling this one. */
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
        TestMeter meter = new TestMeter(asked, console, cleanup);
        Optional<TestEntry> entry = asked.baselines().entry(asked.baseline(), asked.name());
        boolean writes = asked.renews() || (entry.isEmpty() && mayRecord(asked));
        List<String> settings = asked.settings(entry);
        ScenarioResult result = meter.measure(settings, writes);
        if (entry.isEmpty() && result instanceof Judged measured) {
            entry = new RenameDetector(asked.name(), asked.labels(), asked.body(), Recorded.of(measured.cost()))
                    .among(asked.baselines().entries(asked.obsolete()));
            if (!asked.settings(entry).equals(settings)) {
                settings = asked.settings(entry);
                result = meter.measure(settings, writes);
            }
        }
        int exitCode = result instanceof Judged measured ? conclude(asked, measured, entry) : report(asked, result);
        FailureHandler.lastLines(console.out(), meter.lastLines());
        TestOutput.settings(settings, asked.needsSettings()).ifPresent(console.out()::println);
        return exitCode;
    }

    private boolean mayRecord(TestRequest asked) {
        return asked.records() || BuildServer.variable(console.environment()).isEmpty();
    }

    private int conclude(TestRequest asked, Judged measured, Optional<TestEntry> entry) throws IOException {
        boolean records = asked.renews() || (entry.isEmpty() && mayRecord(asked));
        if (records && measured.verdict() instanceof Verdict.Pass) {
            return record(asked, measured, entry);
        }
        String name = asked.name();
        String body = asked.body();
        Optional<Recorded> before =
                entry.map(found -> found.under(measured.cost().runs().fingerprint(), body));
        Judged judged = judge(asked, measured, before);
        int exitCode = report(asked, judged);
        Optional<TestEntry> renamed = entry.filter(found -> !found.name().equals(name));
        if (renamed.isPresent()) {
            console.out().println(TestOutput.renamed(renamed.get().name(), exitCode == 0));
            if (exitCode == 0 && mayRecord(asked)) {
                succeed(asked, measured, renamed.get(), before.orElseThrow());
            }
        }
        if (judged.verdict() instanceof Verdict.NoBaseline) {
            BuildServer.variable(console.environment())
                    .ifPresent(variable -> console.out()
                            .println("Nothing was recorded, because the variable " + variable
                                    + " marks this machine as a build server."));
        }
        return exitCode;
    }

    /** Gives a test that has passed against the entry of its old name an entry of its own. */
    private void succeed(TestRequest asked, Judged measured, TestEntry old, Recorded oldCost) throws IOException {
        if (old.exceeds(measured.cost().figures().steady())) {
            // it may be a new test of the same code, and the renamed one still to come
            write(asked, Recorded.of(measured.cost()), Optional.empty());
        } else {
            // with the old numbers, so that growth within the limits does not add up over renames
            write(asked, oldCost, Optional.of(old));
        }
    }

    private int record(TestRequest asked, Judged measured, Optional<TestEntry> replaced) throws IOException {
        // if a comparison was asked for, the limits on growth are reported as not checked
        int exitCode = report(
                asked,
                asked.compares()
                        ? new Judge(Optional.empty(), List.of())
                                .judge(measured.cost(), Limit.withDefaults(asked.limits()))
                        : measured);
        String name = asked.name();
        replaced.filter(entry -> !entry.name().equals(name)
                        || !entry.recorded()
                                .figures()
                                .steady()
                                .equals(measured.cost().figures().steady()))
                .ifPresent(entry -> console.out()
                        .println(TestOutput.replaced(
                                entry.name(), entry.recorded().figures())));
        write(asked, Recorded.of(measured.cost()), replaced);
        return exitCode;
    }

    private void write(TestRequest asked, Recorded cost, Optional<TestEntry> replaced) throws IOException {
        TestBaselines baselines = asked.baselines();
        Path file = baselines.record(asked.baseline(), asked.name(), cost);
        if (replaced.isPresent() && !replaced.get().name().equals(asked.name())) {
            baselines.remove(replaced.get());
        }
        console.out().println("Recorded in " + asked.directory().relativize(file) + ": commit it.");
    }

    /** Uses the baseline if a limit needs it or none is set, and to say what has grown if a fixed limit is broken. */
    private static Judged judge(TestRequest asked, Judged measured, Optional<Recorded> before) throws IOException {
        List<Limit> limits = asked.limits();
        boolean needed = limits.isEmpty()
                || limits.stream().anyMatch(Limit::needsBaseline)
                || (asked.compares() && before.isPresent());
        if (!needed && (before.isEmpty() || !(measured.verdict() instanceof Verdict.Breach))) {
            return measured;
        }
        TreeMap<String, Recorded> scenarios = new TreeMap<>();
        if (before.isPresent()) {
            scenarios.put(asked.name(), before.get());
        }
        Judged compared = new Judge(Optional.of(new BaselineFile(asked.baseline(), true, scenarios)), List.of())
                .judge(measured.cost(), limits);
        return compared.verdict() instanceof Verdict.NotComparable && !needed ? measured : compared;
    }

    private int report(TestRequest asked, ScenarioResult result) throws IOException {
        Report report = new Report(List.of(result), false);
        ReportDocument document = ReportDocument.of(report);
        if (asked.json().isPresent()) {
            Files.createDirectories(asked.json().get().toAbsolutePath().getParent());
            OutputFile.write(asked.json().get(), document.json());
        }
        console.out().print(TestOutput.render(document));
        console.out().flush();
        return report.exitCode() == ExitCode.IMPROVED ? 0 : report.exitCode().code();
    }
}
