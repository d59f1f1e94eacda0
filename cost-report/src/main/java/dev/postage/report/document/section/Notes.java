package dev.postage.report.document.section;

import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.comparison.UpgradeSections;
import dev.postage.report.document.section.diagnosis.PeerSections;
import dev.postage.report.document.section.scenario.MessageSections;
import dev.postage.report.document.section.scenario.SelfCheckSections;
import dev.postage.report.document.section.scenario.ServiceNotes;
import dev.postage.report.document.section.suite.SuiteWarnings;
import dev.postage.report.document.section.table.ServiceRows;
import dev.postage.report.document.text.BaselineNotes;
import dev.postage.report.document.text.ClockNotes;
import dev.postage.report.document.text.CompiledNotes;
import dev.postage.report.document.text.ExactnessFormatter;
import dev.postage.report.document.text.LimitFormatter;
import dev.postage.report.document.text.PlatformNotes;
import dev.postage.report.document.text.SpreadFormatter;
import dev.postage.report.document.text.ThreadNotes;
import dev.postage.report.document.text.TimeNotes;
import dev.postage.report.document.text.UncheckedLimits;
import dev.postage.report.document.text.UncountedMetrics;
import dev.postage.report.document.text.UnitNotes;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.ReplacedLimit;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The notes on scenarios and tests, for every format. */
final class Notes {
    private Notes() {}

    /** The notes that qualify the result: work that was not counted, and limits that did not apply. */
    static Content warnings(Result report) {
        // a failure may have room for only the first few
        return new Content()
                .items(Tone.WARNING, TimeNotes.nativeChanges(report))
                .items(Tone.WARNING, NotCheckedNotes.brief(report))
                .items(Tone.WARNING, ofSuites(report, suite -> suite.outcome() == ExitCode.NOT_COMPARABLE))
                .items(Tone.WARNING, report.suites().isEmpty() ? List.of() : UpgradeSections.warnings(report))
                .items(Tone.WARNING, ofSuites(report, suite -> suite.outcome() != ExitCode.NOT_COMPARABLE))
                .items(Tone.WARNING, UncheckedLimits.notes(report))
                .items(Tone.WARNING, ofEach(report, SpreadFormatter::unknown))
                .items(Tone.WARNING, ofEach(report, MessageSections::gap))
                .items(Tone.WARNING, UncountedMetrics.notes(report))
                .items(Tone.WARNING, CompiledNotes.notices(report))
                .items(Tone.WARNING, ThreadNotes.notes(report))
                .items(Tone.WARNING, ofEach(report, measured -> ServiceNotes.of(report, measured)))
                .items(Tone.WARNING, ThreadNotes.pendingTasks(report))
                .items(Tone.WARNING, ofEachProgram(report, measured -> unsupportedLibraries(report, measured)))
                .items(Tone.WARNING, SelfCheckSections.notes(report))
                .items(Tone.WARNING, ClockNotes.warnings(report))
                .items(Tone.WARNING, report.suites().isEmpty() ? UpgradeSections.warnings(report) : List.of())
                .items(Tone.WARNING, UnitNotes.notes(report))
                .items(Tone.WARNING, ofEachProgram(report, BaselineNotes::otherEnvironment))
                .items(Tone.WARNING, PlatformNotes.notes(report))
                .items(Tone.WARNING, UncheckedLimits.others(report))
                .items(Tone.WARNING, ofEach(report, Notes::loosenedLimits))
                .items(Tone.WARNING, ofEachProgram(report, PeerSections::changedOptions))
                .items(Tone.WARNING, TimeNotes.unpriced(report, row -> !ServiceRows.sumsUpRows(report, row)))
                .items(Tone.PLAIN, TimeNotes.waivers(report))
                .items(Tone.FAINT, ClockNotes.dates(report, true));
    }

    /** The notes on what was compared, and on how far the JVMs were apart. */
    static Content background(Result report) {
        return new Content()
                .items(Tone.FAINT, ExactnessFormatter.meanings(report))
                .items(Tone.FAINT, ofEach(report, SpreadFormatter::notes))
                .items(Tone.FAINT, ofEach(report, SpreadFormatter::coldStarts))
                .items(Tone.FAINT, ClockNotes.dates(report, false))
                .items(Tone.FAINT, UnitNotes.explanation(report))
                .items(Tone.FAINT, sharedJvms(report));
    }

    /** The notes of failed suites come first, because they may explain the failure. */
    private static List<String> ofSuites(Result report, Predicate<TestSuite> chosen) {
        List<TestSuite> suites = report.suites().stream()
                .filter(chosen)
                .sorted(Comparator.comparing(suite -> suite.outcome() == ExitCode.WITHIN_LIMITS))
                .toList();
        return SuiteWarnings.ofAll(report, suites);
    }

    private static List<String> unsupportedLibraries(Result report, Measured measured) {
        return report.rows().metadata(measured).warnings().libraries().stream()
                .map(warning -> measured.name() + ": " + warning)
                .toList();
    }

    private static List<String> ofEach(Result report, Function<Measured, List<String>> notes) {
        return report.measured().stream().map(notes).flatMap(List::stream).toList();
    }

    /** The notes of each program. The rows of a service share one JVM, so a note on it is given once. */
    private static List<String> ofEachProgram(Result report, Function<Measured, List<String>> notes) {
        return ofEach(
                report,
                measured -> ServiceRows.wholeOf(report, measured).isPresent() ? List.of() : notes.apply(measured));
    }

    private static List<String> sharedJvms(Result report) {
        long tests = report.measured().stream()
                .filter(measured ->
                        report.rows().metadata(measured).fingerprint().isOfSharedJvm())
                .count();
        String note = " matched the baseline in a shared JVM. The cold start is not measured there, so the figure shown"
                + " is the baseline's.";
        String subject = tests == 1 ? "One test" : tests + " tests";
        return tests == 0 ? List.of() : List.of(subject + note);
    }

    private static List<String> loosenedLimits(Measured measured) {
        return measured.judgement().replacedLimits().stream()
                .filter(ReplacedLimit::loosened)
                .map(limit -> measured.name() + ": "
                        + LimitFormatter.origin(limit.by().origin()) + " loosens "
                        + LimitFormatter.limit(limit.replaced()) + " of "
                        + LimitFormatter.origin(limit.replaced().origin()) + ".")
                .toList();
    }
}
