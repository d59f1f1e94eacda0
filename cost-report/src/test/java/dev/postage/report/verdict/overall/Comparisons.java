package dev.postage.report.verdict.overall;

import dev.postage.agent.counts.CountsWriter;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.RecordedBreakdown;
import dev.postage.report.baseline.RecordedScope;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.read.SuiteGate;
import dev.postage.report.read.SuiteReader;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.sample.Sources;
import dev.postage.report.sample.Workload;
import dev.postage.report.sample.Workload.Place;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Compares two versions of a program, a service or a suite. Each report has been through its JSON form. */
public final class Comparisons {
    private static final String SHOP = "class Shop {\nvoid sell() {}\nvoid open() {}\nvoid ship() {} }";
    private static final Map<String, byte[]> COMPILED = new ConcurrentHashMap<>();

    private Comparisons() {}

    /** @param old whether the baseline has no default limits, like the background in one of an earlier release */
    static Result of(List<Cost> before, List<Cost> now, boolean old) throws DocumentException {
        TreeMap<String, Recorded> entries =
                new TreeMap<>(BaselineFile.of("main", before).scenarios());
        if (old) {
            entries.replaceAll((name, entry) -> withoutDefaultLimits(entry));
        }
        Judge judge = new Judge(Optional.of(new BaselineFile("main", true, entries)), List.of());
        List<ScenarioResult> results = now.stream()
                .<ScenarioResult>map(cost -> judge.judge(cost, List.of()))
                .toList();
        return ReportDocument.read(
                        ReportDocument.of(Result.of(new Report(results, false))).json())
                .result();
    }

    static Recorded withoutDefaultLimits(Recorded entry) {
        return new Recorded(
                entry.figures(),
                entry.spread(),
                Optional.empty(),
                new RecordedBreakdown(entry.methods(), entry.types(), TimeEstimate.pricesId(), List.of()),
                new RecordedScope(entry.metadata(), entry.scope().coverage(), Set.of()),
                List.of());
    }

    /** Saves the baseline of a suite, and returns its text. */
    public static String save(Path folder, Workload work, Optional<Place> edited) throws IOException {
        SuiteGate gate = new SuiteGate(folder, List.of(), Optional.empty(), Optional.of("main"), Optional.empty());
        return Files.readString(gate.save(suite(folder, work, edited)).orElseThrow());
    }

    public static Result check(Path folder, Workload work, Optional<Place> edited)
            throws IOException, LimitException, DocumentException {
        SuiteGate gate = new SuiteGate(folder, List.of(), Optional.of("main"), Optional.empty(), Optional.empty());
        return ReportDocument.read(ReportDocument.of(Draft.of(TestSuite.of(
                                        gate.judge(suite(folder, work, edited), Optional.empty()),
                                        false,
                                        Optional.empty()))
                                .finish())
                        .json())
                .result();
    }

    /** What a terminal shows, on one line. */
    static String text(Result report) {
        return TerminalReport.render(report, false).replaceAll("\\s+", " ");
    }

    private static SuiteCost suite(Path folder, Workload work, Optional<Place> edited) throws IOException {
        String source = edited.map(place -> SHOP.replace(place.method() + "() {", place.method() + "() { new Shop();"))
                .orElse(SHOP);
        if (!COMPILED.containsKey(source)) {
            COMPILED.put(source, Sources.classFiles(folder, "Shop", source).get(0));
        }
        CountsWriter.write(work.ofSuite(COMPILED.get(source)), folder.resolve("shop.counts"));
        return SuiteReader.read(folder, List.of("shop.counts"));
    }
}
