package dev.postage.report.cli;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.files.OutputFile;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.Listener;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.Setting;
import dev.postage.report.render.table.TestText;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Measures the body of a test for {@code @MessageCost}, which asks for it on standard input and gets on standard output what the test
 * is to say.
 */
@Command(name = "test-method", hidden = true, description = "Measures a test with @MessageCost, which calls this.")
final class TestMethod implements Callable<Integer> {
    /** As if the signal had reached this process too. */
    private static final int ENDED = 128 + 15;

    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);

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
        ScenarioPlan plan = asked.plan(console.environment());
        BaselineFile before = asked.baselines().read(asked.baseline());
        boolean known = before.scenario(plan.name()) instanceof Baseline.Present;
        Optional<String> server = BuildServer.variable(console.environment());
        boolean recorded = asked.renews() || (!known && (asked.records() || server.isEmpty()));
        ScenarioResult result = measured(asked, plan, recorded);
        if (!(result instanceof Judged measured)) {
            return said(asked, result);
        }

        if (recorded && measured.verdict() instanceof Verdict.Pass) {
            Path file = recorded(asked, BaselineFile.of(before.name(), List.of(measured.cost())));
            // a comparison was asked for, so the limits on growth are reported as not checked
            int code = said(
                    asked,
                    asked.compares()
                            ? new Judge(Optional.empty(), List.of())
                                    .judge(measured.cost(), Limit.withDefaults(asked.limits()))
                            : measured);
            console.out().println("Recorded in " + plan.program().directory().relativize(file) + ": commit it.");
            return code;
        }
        Judged judged = asked.compares() && known
                ? new Judge(Optional.of(before), List.of()).judge(measured.cost(), asked.limits())
                : judged(measured, asked.limits(), before, known);
        int code = said(asked, judged);
        if (judged.verdict() instanceof Verdict.NoBaseline && server.isPresent()) {
            console.out()
                    .println("Nothing was recorded, because the variable " + server.get()
                            + " marks this machine as a build server.");
        }
        return code;
    }

    /** Builds and people end the JVM of the tests without a word to this one. */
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

    /** Others may record tests of the same class meanwhile: all are kept. */
    private static Path recorded(TestRequest asked, BaselineFile costs) throws IOException {
        Path file = asked.baselines().file(costs.name());
        Path lock = Path.of(
                System.getProperty("java.io.tmpdir"), "postage-" + Integer.toHexString(file.hashCode()) + ".lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock held = channel.lock()) {
            if (!held.isValid()) {
                throw new IOException("the lock for " + file + " was lost: run the test again");
            }
            return asked.baselines().write(costs.keeping(asked.baselines().read(costs.name())));
        }
    }

    /** Without limits on growth, which need the baseline. */
    private ScenarioResult measured(TestRequest asked, ScenarioPlan plan, boolean forBaseline)
            throws LaunchException, IOException, InterruptedException {
        JavaHome home = JavaHome.choose(Optional.of(Path.of(System.getProperty("java.home"))), console.environment());
        Setting setting = new Setting(
                Setting.jvm(home, Mode.quickest(home), console.environment()), TIME_LIMIT, Optional.empty());
        List<Limit> plain =
                asked.limits().stream().filter(limit -> !limit.needsBaseline()).toList();
        RunSeries series = asked.proves()
                ? new RunSeries(List.of(1L, asked.messages(), 2 * asked.messages()), false, 1)
                : RunSeries.inOneJvm(asked.messages());
        Request request = new Request(
                List.of(new PlannedScenario(Scenario.of(plan.name(), Expectation.OPEN), plan, plain)),
                forBaseline ? series.withConfirmation() : series,
                1,
                Owners.standard(),
                new Judge(Optional.empty(), List.of()),
                false);
        Engine engine = cleanup.hold(() -> new Engine(setting), Engine::close).value();
        return engine.report(request, new LastLines(console)).results().get(0);
    }

    /**
     * Against the baseline, where a limit needs it or none is set; where a plain limit is broken, it says what has grown.
     */
    private static Judged judged(Judged measured, List<Limit> limits, BaselineFile before, boolean known) {
        boolean grows = limits.isEmpty() || limits.stream().anyMatch(Limit::needsBaseline);
        boolean asks = grows || measured.verdict() instanceof Verdict.Breach;
        if (!asks || (!known && !grows)) {
            return measured;
        }
        Judged compared = new Judge(Optional.of(before), List.of()).judge(measured.cost(), limits);
        boolean useless = compared.verdict() instanceof Verdict.NotComparable && !grows;
        return useless ? measured : compared;
    }

    private int said(TestRequest asked, ScenarioResult result) throws IOException {
        Report report = new Report(List.of(result), false);
        ReportDocument document = ReportDocument.of(report);
        if (asked.json().isPresent()) {
            Files.createDirectories(asked.json().get().toAbsolutePath().getParent());
            OutputFile.write(asked.json().get(), document.json());
        }
        console.out().print(TestText.render(document));
        console.out().flush();
        return report.exitCode() == ExitCode.IMPROVED ? 0 : report.exitCode().code();
    }

    /** Shows what a program printed that failed. */
    private record LastLines(Console console) implements Listener {
        @Override
        public void failed(String scenario, List<String> lastLines) {
            Failures.lastLines(console.out(), lastLines);
        }
    }
}
