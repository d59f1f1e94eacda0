package dev.postage.report.document.section;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.BaselineNotes;
import dev.postage.report.document.text.ClockNotes;
import dev.postage.report.document.text.HandoverNotes;
import dev.postage.report.document.text.LibraryNotes;
import dev.postage.report.document.text.LimitFormatter;
import dev.postage.report.document.text.SpreadFormatter;
import dev.postage.report.document.text.TimeNotes;
import dev.postage.report.document.text.UncheckedLimits;
import dev.postage.report.document.text.UncountedMetrics;
import dev.postage.report.document.text.UnitNotes;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.verdict.ReplacedLimit;
import java.util.List;
import java.util.function.Function;

/** The caveats below the cost table: numbers that vary, work that was not counted, and limits that did not apply. */
final class NotesSection {
    private NotesSection() {}

    static Section of(ReportDocument report) {
        return new Content()
                .items(Tone.WARNING, ofEach(report, SpreadFormatter::notes))
                .items(Tone.WARNING, UncountedMetrics.notes(report))
                .items(Tone.WARNING, TimeNotes.unpriced(report))
                .items(Tone.WARNING, HandoverNotes.notes(report))
                .items(Tone.WARNING, LibraryNotes.notes(report))
                .items(Tone.WARNING, SelfCheckSections.notes(report))
                .items(Tone.FAINT, sharedJvms(report))
                .items(Tone.FAINT, ClockNotes.dates(report))
                .items(Tone.WARNING, ClockNotes.warnings(report))
                .items(Tone.WARNING, ofEach(report, SpreadFormatter::coldStarts))
                .items(Tone.WARNING, UnitNotes.notes(report))
                .items(Tone.WARNING, ofEach(report, BaselineNotes::otherEnvironment))
                .items(Tone.WARNING, ofEach(report, BaselineNotes::otherJavaBuild))
                .items(Tone.WARNING, UncheckedLimits.notes(report))
                .items(Tone.WARNING, UncheckedLimits.others(report))
                .items(Tone.WARNING, ofEach(report, NotesSection::loosenedLimits))
                .toUntitledSection("Notes", Prominence.FINDING);
    }

    private static List<String> ofEach(ReportDocument report, Function<Measured, List<String>> notes) {
        return report.measured().stream().map(notes).flatMap(List::stream).toList();
    }

    private static List<String> sharedJvms(ReportDocument report) {
        long tests = report.measured().stream()
                .filter(measured ->
                        report.condition(measured, Fingerprint.SHARED_JVM).isPresent())
                .count();
        return tests == 0
                ? List.of()
                : List.of(
                        (tests == 1 ? "One test" : tests + " tests")
                                + " matched the baseline in a shared JVM. The cold start is not measured there, so the figure shown is the baseline's.");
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
