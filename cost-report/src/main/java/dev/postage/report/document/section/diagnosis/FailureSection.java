package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.size.SizeDiagnosis;
import dev.postage.report.document.section.size.SizeSections;
import dev.postage.report.document.section.table.ItemTables;
import dev.postage.report.document.section.table.LimitSections;
import dev.postage.report.document.section.table.MethodTables;
import dev.postage.report.document.section.table.Sides;
import dev.postage.report.document.section.table.TimeTables;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.Headline;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.result.Judgement.Word;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import java.math.BigDecimal;
import java.util.List;

/** Opens the report of a breach: what got worse, where, and what to do next. */
public final class FailureSection {
    private FailureSection() {}

    /**
     * The broken limits and their causes. Only a verbose report shows SQL statements in full.
     *
     * @param headed false if the verdict just above is the heading of the only failure
     */
    public static Section of(Result report, boolean verbose, boolean headed) {
        List<Measured> broken = report.measured().stream()
                .filter(measured -> !Breaches.ranked(measured).isEmpty())
                .toList();
        List<Measured> ranked = Block.Series.ranked(broken, FailureSection::growth);
        Content content = new Content().series("scenario", ranked, each -> breach(report, each, verbose, headed));
        List<String> advice = Breaches.in(report).stream()
                .flatMap(measured -> Advice.toAccept(report, measured).stream())
                .distinct()
                .toList();
        if (!advice.isEmpty()) {
            advice.forEach(content.gap()::paragraph);
        }
        return new Section(Text.of("Broken limits").in(Tone.BAD), "", false, Prominence.PROBLEM, content.blocks());
    }

    private static BigDecimal growth(Measured measured) {
        LimitCheck worst = Breaches.ranked(measured).getFirst();
        return Severity.factor(worst.actual(), worst.before());
    }

    private static Content breach(Result report, Measured measured, boolean verbose, boolean headed) {
        List<LimitCheck> broken = Breaches.ranked(measured);
        Content limits = Diagnosis.libraries(report, measured)
                .add(Diagnosis.of(measured))
                .gap()
                .add(LimitSections.broken(broken, Sides.of(report, measured), SizeSections.atSize(measured)))
                .add(Diagnosis.sideEffects(measured));
        Breaches.widened(broken).ifPresent(limits::explanation);
        limits.add(where(report, measured, verbose));
        return headed
                ? new Content().add(new Block.Subsection(measured.name(), Headline.of(measured), limits.blocks()))
                : new Content().indented(limits);
    }

    /**
     * The paths, statements or types responsible for a breach, and its source lines. If no line can be blamed, the
     * methods that grew most.
     */
    public static Content where(Result report, Measured measured, boolean verbose) {
        if (measured.verdict() != Word.BREACH) {
            return new Content();
        }
        return SizeDiagnosis.gain(measured)
                .add(LeakHolders.paths(measured))
                .add(new ItemTables(verbose).explainBreach(measured, Sides.of(report, measured)))
                .add(brokeOnlyTime(measured) ? TimeTables.explainBreach(measured) : new Content())
                .add(needsMethods(measured) ? MethodTables.explainBreach(measured) : new Content())
                .add(
                        SizeDiagnosis.explainsAll(measured)
                                ? SizeDiagnosis.furtherLines(measured)
                                : LineSections.culprits(measured));
    }

    /** The details of a failure that {@link #where} leaves out. */
    public static Section details(Result report) {
        Content content = new Content();
        Breaches.in(report).forEach(measured -> {
            Content details = new Content()
                    .add(brokeOnlyTime(measured) ? new Content() : TimeTables.explainBreach(measured))
                    .add(needsMethods(measured) ? new Content() : MethodTables.explainBreach(measured))
                    .add(MethodTables.ownMethodsAndTypes(measured));
            Advice.toSeeCallers(report, measured).ifPresent(details::paragraph);
            if (!details.isEmpty()) {
                content.subsection(measured.name(), details);
            }
        });
        return content.toSection("More on the broken limits", Tone.STRONG, Prominence.DETAIL);
    }

    private static boolean brokeOnlyTime(Measured measured) {
        return MetricFormatter.broken(measured).equals(List.of(MetricId.time()));
    }

    private static boolean needsMethods(Measured measured) {
        if (SizeDiagnosis.explainsAll(measured)
                || MetricFormatter.broken(measured).stream()
                        .allMatch(metric ->
                                metric.type().isPeak() || metric.type().isAboutTheJit())) {
            return false;
        }
        Culprits culprits = measured.culprits();
        // lines that are merely expensive say less than a method that is known to have grown
        return culprits.lines().isEmpty()
                || culprits.incomplete()
                || (!culprits.compared() && !measured.grown().isEmpty());
    }
}
