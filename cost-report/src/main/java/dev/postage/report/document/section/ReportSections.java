package dev.postage.report.document.section;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Page;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Lists the sections of a report in their order. A new section is added here and appears in every format. */
public final class ReportSections {
    /** How many tests of a suite its main table lists by default. */
    public static final int MAX_TESTS = 40;

    private ReportSections() {}

    /** The report without links to flame graphs, and with all tests of a suite in one table. */
    public static Page page(ReportDocument report) {
        return page(report, scenario -> List.of(), new Verbosity(false, true));
    }

    /** The report with links to flame graphs, which {@code flameLinks} looks up by scenario name. */
    public static Page page(ReportDocument report, Function<String, List<Text>> flameLinks, Verbosity verbosity) {
        return page(report, flameLinks, verbosity, true);
    }

    /** The report without the tests that a terminal has no room for. */
    public static Page forTerminal(ReportDocument report, Verbosity verbosity) {
        return page(report, scenario -> List.of(), verbosity, false);
    }

    private static Page page(
            ReportDocument report, Function<String, List<Text>> flameLinks, Verbosity verbosity, boolean withRest) {
        List<Section> sections = report.hasOnlySuites()
                ? new ArrayList<>(List.of(UpgradeSections.jars(report), UpgradeSections.warnings(report)))
                : scenarios(report, flameLinks, verbosity.verbose());
        report.suites().forEach(suite -> sections.addAll(new SuiteSections(suite).sections(verbosity, withRest)));
        return new Page(
                ReportSummary.headline(report),
                ReportSummary.verdictCounts(report),
                ReportSummary.tone(report),
                report.exitCode(),
                ReportSummary.conditions(report),
                sections);
    }

    private static List<Section> scenarios(
            ReportDocument report, Function<String, List<Text>> flameLinks, boolean verbose) {
        List<Section> sections = new ArrayList<>(List.of(
                LineSections.culprits(report),
                UpgradeSections.jars(report),
                ComparisonSection.of(report),
                CostSection.of(report, verbose),
                SelfCheckSections.oneLine(report, verbose),
                NotesSection.of(report),
                SelfCheckSections.of(report, verbose)));
        sections.addAll(ChangeSections.sinceBaseline(report));
        sections.add(LimitSections.broken(report));
        sections.addAll(UnjudgedSections.of(report));
        sections.addAll(List.of(
                UpgradeSections.shrunk(report),
                TimingSection.of(report),
                UpgradeSections.warnings(report),
                OwnerSection.of(report),
                BreakdownSection.of(report, flameLinks),
                ReferenceSections.glossary(),
                LimitSections.notBroken(report),
                SelfCheckSections.coverage(report),
                ReferenceSections.fingerprint(report)));
        return sections;
    }
}
