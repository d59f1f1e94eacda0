package dev.postage.report.document.section;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.comparison.AcceptSections;
import dev.postage.report.document.section.comparison.ComparisonSection;
import dev.postage.report.document.section.diagnosis.Advice;
import dev.postage.report.document.section.diagnosis.Diagnosis;
import dev.postage.report.document.section.diagnosis.FailureSection;
import dev.postage.report.document.section.diagnosis.GrowthSections;
import dev.postage.report.document.section.scenario.OtherMetrics;
import dev.postage.report.document.section.size.SizeDiagnosis;
import dev.postage.report.document.section.size.SizeSections;
import dev.postage.report.document.section.table.Sides;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.ExactnessFormatter;
import dev.postage.report.document.text.FormattedLimitCheck;
import dev.postage.report.document.text.Headline;
import dev.postage.report.document.text.LineFormatter;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.ServerTestNotes;
import dev.postage.report.result.Judgement.Word;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.LimitCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The report on a single test, which has sentences in place of the main tables. */
public final class TestSections {
    private TestSections() {}

    /**
     * The broken limits and their causes, or else the cost of a message, followed by any caveats.
     *
     * @param verbose whether the details follow
     */
    public static List<Section> of(Result report, boolean verbose) {
        Content content = new Content();
        report.measured().forEach(measured -> content.add(result(report, measured, verbose)));
        report.measured().forEach(measured -> content.indented(GrowthSections.notices(measured)));
        content.indented(OtherMetrics.repeatedStatements(report, false)
                .items(Tone.WARNING, ServerTestNotes.notes(report))
                .add(Notes.warnings(report)));
        List<Section> sections = new ArrayList<>(List.of(content.toUntitledSection("Result", Prominence.LEAD)));
        if (verbose) {
            sections.addAll(List.of(
                    OtherMetrics.inWords(report)
                            .add(Notes.background(report))
                            .toUntitledSection("Other metrics", Prominence.DETAIL),
                    ComparisonSection.of(report, Prominence.DETAIL),
                    FailureSection.details(report),
                    SizeSections.points(report),
                    OtherMetrics.items(report, true)));
        }
        return sections;
    }

    /** For example {@code TillTest#adds: 19.0 instructions, 1.0 objects, 80.0 bytes per message}. */
    public static String costLine(String name, List<MetricId> metrics, Function<MetricId, Amount> cost) {
        return name + ": " + MetricFormatter.list(MetricFormatter.primary(metrics), cost.andThen(Numbers::perMessage))
                + " per message";
    }

    private static Content result(Result report, Measured measured, boolean verbose) {
        boolean breach = measured.verdict() == Word.BREACH;
        Content content = Breaches.ranked(measured).isEmpty() ? new Content() : limits(report, measured);
        if (breach) {
            content.add(FailureSection.where(report, measured, verbose));
            Advice.toAccept(report, measured).ifPresent(content::paragraph);
        }
        AcceptSections.of(report).forEach(section -> section.content().forEach(content::add));
        if (!breach || verbose) {
            // two windows of a server's run always differ a little
            boolean ofServer = report.rows().metadata(measured).fingerprint().countsRequests();
            content.paragraph(costLine(measured.name(), measured.metrics(), measured.steady()::of)
                    + SizeSections.atSize(measured) + " (" + ExactnessFormatter.word(measured) + ")");
            if (verbose || !ofServer) {
                content.labelled(
                        "", ExactnessFormatter.windows(measured).stream().toList());
            }
            measured.scaling()
                    .ifPresent(details -> content.indented(SizeSections.formulas(details, Sides.of(report, measured))));
        }
        return content;
    }

    /** Build tools repeat the first line in their summary, so it says what is worst, and by how much. */
    private static Content limits(Result report, Measured measured) {
        List<LimitCheck> strictest = Breaches.strictest(Breaches.ranked(measured));
        List<Text> sentences = strictest.stream()
                .map(check -> Text.of(breach(check, SizeSections.atSize(measured))))
                .toList();
        // the sentence on a worse class also names its line
        int first = SizeDiagnosis.sentences(measured).isEmpty() ? 1 : 0;
        Content content = new Content();
        sentences.subList(0, first).forEach(worst -> content.paragraph(worst.plain() + Headline.workAndTime(measured)));
        content.add(Diagnosis.libraries(report, measured));
        measured.culprits().lines().stream()
                .flatMap(line -> LineFormatter.netChange(measured, line).stream())
                .findFirst()
                .ifPresent(net -> content.paragraph("Net change per message: " + net));
        content.add(Diagnosis.of(measured))
                .items(Noun.Special.BROKEN_LIMIT, sentences.subList(first, sentences.size()))
                .add(Diagnosis.sideEffects(measured));
        Breaches.widened(strictest).ifPresent(content::explanation);
        return content;
    }

    private static String breach(LimitCheck check, String atSize) {
        FormattedLimitCheck numbers = FormattedLimitCheck.of(check);
        Measure measure = check.limit().measure();
        if (check.classes().isPresent()) {
            return "The growth in " + MetricWords.name(measure.id()) + " is " + numbers.now() + ", but the limit is "
                    + numbers.allowed() + (check.limit().needsBaseline() ? " (the baseline)" : "");
        }
        String baseline = check.limit().needsBaseline() && numbers.before().equals(numbers.allowed())
                ? " (the baseline)"
                : " (baseline: " + numbers.before() + ")";
        return MetricWords.named(measure.id(), numbers.now())
                + (measure.isOfWholeRun() ? " in a whole run" : " per message") + atSize
                + " exceeds the limit of "
                + numbers.allowed() + (check.before().isPresent() ? baseline : "");
    }
}
