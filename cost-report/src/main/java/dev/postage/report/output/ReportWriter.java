package dev.postage.report.output;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.console.Console;
import dev.postage.report.cost.Cost;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.terminal.TerminalReport;
import dev.postage.report.verdict.BaselineUpdate;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.Verdict;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Puts a report where it was asked for. */
public final class ReportWriter {
    public static final String STANDARD_OUTPUT = "-";

    private final Console console;
    private final Baselines baselines;
    private final Wanted wanted;

    /**
     * What was asked for besides the table.
     *
     * @param json where JSON goes
     * @param markdown where markdown goes
     * @param baseline the baseline to save
     * @param renews whether what it says before and after is shown
     */
    public record Wanted(Optional<String> json, Optional<String> markdown, Optional<String> baseline, boolean renews) {}

    /**
     * @param console where the table goes
     * @param baselines where a baseline is saved
     * @param wanted what else is written
     */
    public ReportWriter(Console console, Baselines baselines, Wanted wanted) {
        this.console = console;
        this.baselines = baselines;
        this.wanted = wanted;
    }

    /**
     * Writes table, JSON, markdown, job summary and baseline.
     *
     * @return the exit code
     * @throws IOException if a file cannot be written; what was there before is untouched
     */
    public int write(Report report) throws IOException {
        ReportDocument document = ReportDocument.of(report);
        DocumentWriter writer = new DocumentWriter(console, wanted.json(), wanted.markdown());
        writer.print(document, false);
        PrintStream table = writer.terminal();
        if (wanted.renews()) {
            String name = wanted.baseline().orElseThrow();
            BaselineFile before = baselines.read(name);
            List<BaselineUpdate> renewed = report.judged().stream()
                    .map(judged -> BaselineUpdate.of(before, judged.cost()))
                    .toList();
            table.print(TerminalReport.renewal(name, renewed, console.coloured(table)));
        }
        table.flush();
        writer.writeFiles(document);
        if (wanted.baseline().isPresent()) {
            save(report, wanted.baseline().get());
        }
        return report.exitCode().code();
    }

    private void save(Report report, String name) throws IOException {
        List<Cost> costs = report.judged().stream()
                .filter(ReportWriter::canBeBaseline)
                .map(Judged::cost)
                .toList();
        if (costs.size() < report.results().size()) {
            console.err()
                    .println(
                            "postage: baseline '" + name
                                    + "' is not saved, because a scenario failed, is not exact or was not counted whole: see above");
            return;
        }
        Path file = baselines.write(BaselineFile.of(name, costs).keeping(baselines.read(name)));
        console.err()
                .println("Saved baseline '" + name + "' in "
                        + console.directory().relativize(file.toAbsolutePath()));
    }

    /** Whether the cost can serve as a baseline: it is reproducible and complete. */
    private static boolean canBeBaseline(Judged judged) {
        boolean whole = judged.cost().runs().made().stream()
                .allMatch(run -> run.coverage().failed().isEmpty());
        return whole && !(judged.verdict() instanceof Verdict.NotExact) && !isPartial(judged.verdict());
    }

    /** Whether only part of the work was counted. */
    private static boolean isPartial(Verdict verdict) {
        return verdict instanceof Verdict.NotComparable not
                && not.obstacles().stream().anyMatch(Verdict.Obstacle::ofAPart);
    }
}
