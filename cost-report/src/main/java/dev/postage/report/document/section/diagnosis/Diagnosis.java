package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.section.size.SizeDiagnosis;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.CompiledNotes;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.JarChange;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.LimitCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The causes and source lines that follow the headline of a failure. */
public final class Diagnosis {
    /** The most specific come first. Only the first sentence precedes the lines. */
    private static final List<Function<Measured, List<Text>>> CAUSES = List.of(
            measured -> CompiledNotes.ofBreach(measured).stream().map(Text::of).toList(),
            HiddenCosts::leakedClasses,
            LeakHolders::of,
            PeerSections::diagnosis,
            StatementChanges::first,
            ThreadGrowth::of);

    private static final int MAX_LIBRARIES = 2;

    private Diagnosis() {}

    /** Names the libraries that have changed, unless the report lists them anyway. It precedes {@link #of}. */
    public static Content libraries(Result report, Measured measured) {
        List<String> changes = measured.metricDetails().changedLibraries().stream()
                .map(JarChange::toString)
                .toList();
        if (changes.isEmpty()
                || report.differences()
                        .filter(differences -> !differences.jars().isEmpty())
                        .isPresent()) {
            return new Content();
        }
        String jars = PlainText.abridged(changes, ", ", MAX_LIBRARIES, "jar");
        return new Content().paragraph("Changed since the baseline: " + jars + ".");
    }

    public static Content of(Measured measured) {
        boolean lockLeads = SharedLocks.lead(measured);
        List<Text> causes = new ArrayList<>(SizeDiagnosis.sentences(measured));
        CAUSES.forEach(cause -> causes.addAll(cause.apply(measured)));
        causes.addAll(lockLeads ? SharedLocks.of(measured) : List.of());
        Blame blame = Blame.of(measured);
        int leading = blame.hasPaths() && isAboutWork(measured) ? 0 : 1;
        return paragraphs(causes.stream().limit(leading).toList())
                .add(SizeDiagnosis.explainsAll(measured) && !blame.hasPaths() ? new Content() : blame.opening())
                .add(paragraphs(causes.stream().distinct().skip(leading).toList()))
                .add(PeakSection.ofBreach(measured))
                .add(Blame.atStartup(measured))
                .add(SizeDiagnosis.outlook(measured));
    }

    /** Whether the lines explain the headline. The sentence on a class may name a line far below the changed one. */
    private static boolean isAboutWork(Measured measured) {
        LimitCheck worst = Breaches.ranked(measured).getFirst();
        boolean inLines = !measured.culprits().incomplete();
        return worst.classes().isPresent()
                || (inLines && worst.limit().measure().id() == Metric.INSTRUCTIONS);
    }

    /** The lesser costs that come with the leading one. They follow the numbers. */
    public static Content sideEffects(Measured measured) {
        return paragraphs(HiddenCosts.of(measured))
                .add(paragraphs(GrowthPattern.of(measured)))
                .add(paragraphs(SharedLocks.lead(measured) ? List.of() : SharedLocks.of(measured)));
    }

    private static Content paragraphs(List<Text> sentences) {
        Content content = new Content();
        sentences.forEach(content::paragraph);
        return content;
    }
}
