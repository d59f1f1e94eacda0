package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.render.markdown.MarkdownReport;
import dev.postage.report.render.terminal.TerminalReport;
import dev.postage.report.upgrade.ClientProgram;
import dev.postage.report.upgrade.ReleaseHistory;
import dev.postage.report.upgrade.ReleaseMeasurements;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Shows what a message cost with several releases of a library. */
record UpgradeHistory(
        LibraryOptions library, UpgradeOutputOptions output, Console console, Cleanup cleanup, CommandLine line) {
    private static final int MINORS = 10;

    /**
     * Measures them.
     *
     * @return 0, or 1 when one of the releases could not be measured: what others cost is no fault
     */
    int shown(PositionalArguments typed, ProgramOptions program, JvmOptions jvm)
            throws LaunchException, IOException, InterruptedException {
        List<String> names = typed.names();
        if (typed.program().isEmpty() || names.isEmpty() || names.size() > 2) {
            throw new ParameterException(
                    line,
                    names.size() + " words found before '--', expected GROUP:ARTIFACT, with releases or without, and a"
                            + " program behind it, as in: postage upgrade --history org.yaml:snakeyaml 2.0,2.1,2.2 -- -cp"
                            + " classes com.example.Main {n}");
        }
        ScenarioPlan asked = program.plan(typed.program().get(), console).called(ClientProgram.VERSION);
        ScenarioPlan plan = jvm.clock().map(asked::timed).orElse(asked);
        List<String> named = names.size() == 2 ? List.of(names.get(1).split(",", -1)) : List.of();
        ReleaseMeasurements releases = library.releases(
                names.get(0),
                named,
                plan,
                new UpgradeMeter(line, jvm, series(plan, program.at()), console, cleanup),
                console,
                cleanup);
        List<String> versions = named.isEmpty() ? releases.minors(MINORS) : named;
        ReportDocument document = ReleaseHistory.of(releases, versions);
        String name = names.get(0).replaceFirst("[^:]*:", "");
        console.out().print(TerminalReport.history(name, document, console.coloured(console.out())));
        console.out().flush();
        output.write(document, MarkdownReport.history(name, document), console);
        output.draw(name, document, console);
        return document.exitCode();
    }

    /** Where deliveries are told apart, one JVM says as much as several as long as its parts agree. */
    private static RunSeries series(ScenarioPlan plan, List<Long> at) {
        boolean quick = plan.hasDeliveryPoint()
                && at.size() == 3
                && at.get(2) == 2 * at.get(1)
                && Long.toString(at.get(1)).matches("10+");
        return quick ? RunSeries.inOneJvm(at.get(1)) : new RunSeries(at, false, 1);
    }
}
