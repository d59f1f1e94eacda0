package dev.postage.report.document.section;

import dev.postage.report.document.layout.Page;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.comparison.AcceptSections;
import dev.postage.report.document.section.comparison.ChangeSections;
import dev.postage.report.document.section.comparison.ChangedMethodSections;
import dev.postage.report.document.section.comparison.ComparisonSection;
import dev.postage.report.document.section.comparison.FindingView;
import dev.postage.report.document.section.comparison.GainSections;
import dev.postage.report.document.section.comparison.UpgradeSections;
import dev.postage.report.document.section.diagnosis.FailureSection;
import dev.postage.report.document.section.diagnosis.GrowthSections;
import dev.postage.report.document.section.diagnosis.PeakSection;
import dev.postage.report.document.section.diagnosis.PeerSections;
import dev.postage.report.document.section.diagnosis.StatementChanges;
import dev.postage.report.document.section.diagnosis.ThreadGrowth;
import dev.postage.report.document.section.diagnosis.UnjudgedSections;
import dev.postage.report.document.section.scenario.BreakdownSection;
import dev.postage.report.document.section.scenario.CostSection;
import dev.postage.report.document.section.scenario.ExpensiveLines;
import dev.postage.report.document.section.scenario.MessageSections;
import dev.postage.report.document.section.scenario.OtherMetrics;
import dev.postage.report.document.section.scenario.OwnerSection;
import dev.postage.report.document.section.scenario.ReferenceSections;
import dev.postage.report.document.section.scenario.SelfCheckSections;
import dev.postage.report.document.section.scenario.TestedLineSections;
import dev.postage.report.document.section.scenario.TimingSection;
import dev.postage.report.document.section.size.SizeSections;
import dev.postage.report.document.section.suite.SuiteFailures;
import dev.postage.report.document.section.suite.SuiteNotices;
import dev.postage.report.document.section.suite.SuiteSections;
import dev.postage.report.document.section.suite.SuiteSummary;
import dev.postage.report.document.section.table.LimitSections;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.UntestedJdk;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Finding;
import dev.postage.report.result.PatchCoverage;
import dev.postage.report.result.Result;
import dev.postage.report.result.RowResult;
import dev.postage.report.result.RunawayTest;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Lists the sections of a report in their order. A new section is added here and appears in every format. */
public final class ReportSections {
    private ReportSections() {}

    /** The report without lists that have a row for every test. */
    public static Page forComment(Result report) {
        List<Section> lines = report.differences().isEmpty()
                ? List.of(new ExpensiveLines(report).forPage(leadIf(failures(report) == 0)))
                : List.of();
        return page(report, _ -> List.of(), lines, Verbosity.BRIEF, false);
    }

    /**
     * The whole report, with source code, and the links to flame graphs that {@code flameLinks} looks up by scenario
     * name.
     */
    public static Page page(Result report, Function<String, List<Text>> flameLinks, List<Section> source) {
        return page(report, flameLinks, source, Verbosity.BRIEF, true);
    }

    /** The report without the tests that a terminal has no room for. */
    public static Page forTerminal(Result report, Verbosity verbosity) {
        return page(report, _ -> List.of(), List.of(), verbosity, false);
    }

    private static Page page(
            Result report,
            Function<String, List<Text>> flameLinks,
            List<Section> lines,
            Verbosity verbosity,
            boolean withRest) {
        boolean passed = failures(report) == 0;
        List<Section> sections =
                new ArrayList<>(List.of(RunawaySection.of(report), GrowthSections.notices(report, passed)));
        FindingView.of(report).forEach(view -> sections.addAll(view.sections()));
        PatchCoverage coverage = PatchCoverage.of(report);
        sections.addAll(new ChangedMethodSections(report, coverage).sections());
        sections.addAll(notices(report, verbosity));
        sections.addAll(lines);
        List<TestedLineSections> tested = TestedLineSections.of(report);
        boolean all = withRest || verbosity.verbose();
        tested.forEach(suite -> sections.addAll(List.of(
                suite.hotMethods(), suite.loops(all), suite.lines(all, withRest), suite.repeatedStatements(all))));
        sections.add(Notes.warnings(report)
                .items(Tone.WARNING, UntestedJdk.notes(report))
                .toUntitledSection("Notes", Prominence.FINDING));
        // ahead of the tables, which can use up the room that a comment has for folds
        sections.add(UpgradeSections.jars(report));
        if (!report.scenarios().isEmpty()) {
            sections.addAll(scenarios(report, flameLinks, verbosity));
        }
        sections.add(SuiteFailures.of(report, verbosity));

        sections.add(SuiteSummary.table(report.suites(), leadOrListing(passed && !comparesCommits(report))));
        Prominence costs = leadOrListing(verbosity.allTests()
                || (passed
                        && !hasNotices(report)
                        && tested.isEmpty()
                        && !comparesCommits(report)
                        && report.suites().size() == 1));
        for (TestSuite suite : report.suites()) {
            sections.addAll(new SuiteSections(report, suite, verbosity).sections(costs, withRest));
        }
        sections.add(
                NotCheckedNotes.details(report, verbosity.isComplete() ? Prominence.FINDING : Prominence.BREAKDOWN));
        sections.add(RuleSection.of(report, verbosity));
        sections.addAll(StatementChanges.sections(report));
        sections.add(UpgradeSections.background(report));
        sections.addAll(AcceptSections.of(report));
        if (passed && !tested.isEmpty()) {
            sections.add(TestedLineSections.nextStep());
        }
        Opening opening = new VerdictSentence(report, coverage).opening();
        Guidance guidance = new Guidance(report, coverage, opening);
        return new Page(
                opening.sentence(),
                new Page.Guidance(guidance.parts(), guidance.nothingToDo()),
                ReportSummary.verdictCounts(report),
                report.exitCode(),
                ReportSummary.conditions(report),
                sections);
    }

    /** A failure needs the whole screen, so it folds the notices away. */
    private static List<Section> notices(Result report, Verbosity verbosity) {
        SuiteNotices notices = new SuiteNotices(report);
        boolean passed = failures(report) == 0;
        Prominence prominence = passed && report.differences().isPresent()
                ? leadOrListing(verbosity.allTests())
                : leadIf(verbosity.allTests());
        Section details = notices.details(prominence, verbosity.maxTests());
        return passed ? List.of(notices.brief(), details) : List.of(details);
    }

    private static List<Section> scenarios(
            Result report, Function<String, List<Text>> flameLinks, Verbosity verbosity) {
        boolean verbose = verbosity.verbose();
        boolean tableLeads = !hasBreach(report) && !report.measured().isEmpty();
        boolean comparisonLeads = failures(report) == 0 && ComparisonSection.canLead(report);
        boolean alone = report.outcome() == ExitCode.LIMIT_BREACHED
                && failures(report) == 1
                && PatchCoverage.of(report).rows().isEmpty()
                && report.findings().isEmpty();
        List<Section> sections = new ArrayList<>(List.of(FailureSection.of(report, verbose, !alone)));
        sections.addAll(UnjudgedSections.of(report));
        sections.addAll(List.of(
                ThreadGrowth.withinLimits(report),
                SizeSections.formulas(report, leadIf(tableLeads)),
                ComparisonSection.of(report, leadIf(comparisonLeads)),
                GainSections.lines(report, leadIf(failures(report) == 0)),
                CostSection.of(report, leadIf(tableLeads && !comparisonLeads), verbosity.isCrowded()),
                OtherMetrics.repeatedStatements(report, verbosity.isCrowded())
                        .toUntitledSection("Repeated SQL statements", Prominence.FINDING),
                PeakSection.of(report),
                TimingSection.of(report),
                FailureSection.details(report)));
        sections.addAll(MessageSections.of(report, failures(report) == 0));
        sections.addAll(ChangeSections.sinceBaseline(report));
        sections.addAll(List.of(
                SizeSections.points(report),
                UpgradeSections.shrunk(report),
                OtherMetrics.all(report),
                OtherMetrics.items(report, verbose),
                PeerSections.details(report, verbose),
                Notes.background(report).toUntitledSection("How it was measured", Prominence.DETAIL),
                SelfCheckSections.of(report, verbose),
                OwnerSection.of(report),
                BreakdownSection.of(report, flameLinks),
                ReferenceSections.glossary(),
                LimitSections.notBroken(report),
                SelfCheckSections.coverage(report),
                ReferenceSections.fingerprint(report)));
        return sections;
    }

    /** How many scenarios, suites and changes in the code fail the report. */
    public static long failures(Result report) {
        return report.failed().size()
                + report.measured().stream()
                        .filter(measured -> measured.verdict().exitCode() != ExitCode.WITHIN_LIMITS)
                        .count()
                + SuiteFailures.count(report)
                + report.findings().stream().filter(Finding::fails).count();
    }

    /** Whether any change made a suite more expensive without failing a test. */
    public static boolean hasNotices(Result report) {
        return report.suites().stream()
                .anyMatch(suite ->
                        !suite.notices().isEmpty() || !suite.checked().outside().isEmpty());
    }

    /** Whether the report compares two commits, and has found nothing that the author should look at. */
    public static boolean isHarmless(Result report) {
        return (comparesCommits(report) || !report.findings(ChangedMethod.class).isEmpty())
                && report.exitCode() == 0
                && !hasNotices(report)
                && RunawayTest.in(report).isEmpty()
                && report.findings().stream().noneMatch(Finding::needsAttention)
                && report.acceptances().isEmpty()
                && report.largeGrowth().findAny().isEmpty()
                && report.measured().stream().noneMatch(row -> RowResult.of(row) == RowResult.NOTICE);
    }

    /** Whether the report compares the ordinary tests of two commits. */
    public static boolean comparesCommits(Result report) {
        return report.differences().isPresent() && !report.suites().isEmpty();
    }

    private static boolean hasBreach(Result report) {
        return !Breaches.in(report).isEmpty()
                || report.suites().stream().anyMatch(suite -> suite.outcome() == ExitCode.LIMIT_BREACHED);
    }

    private static Prominence leadIf(boolean condition) {
        return condition ? Prominence.LEAD : Prominence.DETAIL;
    }

    private static Prominence leadOrListing(boolean leads) {
        return leads ? Prominence.LEAD : Prominence.LISTING;
    }
}
